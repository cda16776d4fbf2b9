/** Reader of NumPy's format .npz: a ZIP archive with an array of vectors, and perhaps arrays of ids and texts. */
import { crc32 } from "@exodus/bytes/crc.js";
import { unzipSync } from "fflate";
import { isSupportedDtype } from "./binaryNumbers.ts";
import { hasSignature, toDataView } from "./bytes.ts";
import { formatColumnNames, quoteCell } from "./cellParsing.ts";
import { MAX_DECOMPRESSED_BYTES } from "./gzip.ts";
import { byteVectorNotes, matrixRows, type NpyArray, parseNpyHeader } from "./npy.ts";
import { createNpyLabelReader } from "./npyLabels.ts";
import { SAMPLE_ROWS, type Sheet, type SheetField } from "./sheet.ts";
import { firstErrorLine, MAX_DIMENSION, rejectFile, type VectorReadOptions } from "./vectorTable.ts";

/** Signatures in a ZIP archive: of the end of its directory, and of each entry in the directory. */
const DIRECTORY_END = 0x06054b50;
const ENTRY = 0x02014b50;
/** Lengths in bytes of the end of the directory, and of each entry, without names and comments. */
const END_BYTES = 22;
const ENTRY_BYTES = 46;

/** The checksums of the files in a ZIP archive, in its order. Empty above 4 GB, where they are stored differently. */
function checksumsIn(bytes: Uint8Array): readonly number[] {
  const view = toDataView(bytes);
  let end = bytes.length - END_BYTES;
  while (end > 0 && view.getUint32(end, true) !== DIRECTORY_END) end -= 1;
  const sums: number[] = [];
  for (
    let offset = view.getUint32(end + 16, true);
    offset + ENTRY_BYTES <= end && view.getUint32(offset, true) === ENTRY;
  ) {
    sums.push(view.getUint32(offset + 16, true));
    offset +=
      ENTRY_BYTES +
      view.getUint16(offset + 28, true) +
      view.getUint16(offset + 30, true) +
      view.getUint16(offset + 32, true);
  }
  return sums;
}

function readArrays(bytes: Uint8Array): ReadonlyMap<string, NpyArray> {
  let size = 0;
  const entryNames: string[] = [];
  let files: Record<string, Uint8Array>;
  try {
    files = unzipSync(bytes, {
      filter: ({ name, originalSize }) => {
        entryNames.push(name);
        const isArray = name.endsWith(".npy");
        if (isArray) size += originalSize;
        return isArray && size <= MAX_DECOMPRESSED_BYTES;
      },
    });
  } catch (error) {
    const reason = firstErrorLine(error);
    rejectFile(
      `The file of ${bytes.length} bytes is not a complete ZIP archive (${reason}): it is truncated or damaged.`,
    );
  }
  if (size > MAX_DECOMPRESSED_BYTES)
    rejectFile(`The arrays in the file have more than ${MAX_DECOMPRESSED_BYTES / (1 << 30)} GB.`);
  const arrays = new Map<string, NpyArray>();
  const checksums = checksumsIn(bytes);
  for (const [name, content] of Object.entries(files)) {
    const checksum = checksums[entryNames.lastIndexOf(name)];
    if (checksum !== undefined && crc32(content) !== checksum) {
      rejectFile(`${name} in the file does not match its checksum: the file is damaged.`);
    }
    if (!hasSignature(content, "\x93NUMPY")) rejectFile(`${name} in the file is not a NumPy array.`);
    arrays.set(name.slice(0, -".npy".length), parseNpyHeader(content));
  }
  return arrays;
}

/** Builds a sheet from a matrix, with a column for each one-dimensional array of matching length. */
function sheetOf(
  name: string,
  matrix: NpyArray,
  arrays: ReadonlyMap<string, NpyArray>,
  choices: VectorReadOptions,
): Sheet {
  const [dimension = 0, rowCount = 1] = matrix.axes.toReversed();
  const siblings = [...arrays].filter(
    ([, array]) => array !== matrix && array.axes.length === 1 && array.axes[0] === rowCount,
  );
  const labels = siblings.map(([arrayName, array]) => ({
    name: arrayName,
    array,
    textAt: createNpyLabelReader(array),
  }));
  const columns = labels.filter(({ textAt }) => textAt !== undefined);
  const unread = labels.filter(({ array, textAt }) => textAt === undefined && !isSupportedDtype(array.type));
  const cellsOf = (values: unknown, row: number) => [...columns.map(({ textAt }) => textAt?.(row)), values];
  // Column detection needs only the row length. The matrix is validated only if it is chosen.
  const example = new Float64Array(Math.max(1, Math.min(dimension, MAX_DIMENSION))).fill(0.5);
  const fields = columns.map((column): SheetField => ({ names: [column.name], origin: "beside" }));
  return {
    header: [...columns.map((column) => column.name), name],
    fields: [...fields, { names: [name], origin: "row" }],
    width: columns.length + 1,
    sample: Array.from({ length: Math.min(SAMPLE_ROWS + 1, rowCount) }, (_, row) => cellsOf(example, row)),
    form: "matrix",
    rowCount,
    feed({ table, addRow }) {
      for (const values of matrixRows(matrix, choices, table))
        addRow(cellsOf(values, table.rows), table.rows / rowCount);
      const describeSkipped = ({ name, array }: (typeof unread)[number]) =>
        `Array ${quoteCell(name)} holds values of type ${quoteCell(array.type ?? "")}, which were left out.`;
      return [...byteVectorNotes(matrix), ...unread.map(describeSkipped)];
    },
  };
}

/** Returns one sheet per numeric matrix in the archive, and one for the array that the user named. */
export function readNpzSheets(bytes: Uint8Array, choices: VectorReadOptions): readonly Sheet[] {
  const arrays = readArrays(bytes);
  const matrices = [...arrays].filter(
    ([name, { type, axes }]) => name === choices.vectorColumns || (isSupportedDtype(type) && axes.length === 2),
  );
  if (matrices.length > 0) return matrices.map(([name, matrix]) => sheetOf(name, matrix, arrays, choices));
  const columns = [...arrays.keys()];
  if (columns.length === 0)
    rejectFile("The file is a ZIP archive without NumPy arrays: unpack it, and open the file inside.");
  rejectFile(`The file has no array that is a matrix of numbers: ${formatColumnNames(columns)}.`, { columns });
}
