/** Reader of NumPy's format .npz: a ZIP archive with an array of vectors, and perhaps arrays of ids and texts. */
import { unzipSync } from "fflate";
import { isSigned, viewOf } from "./bytes.ts";
import { listed, quoted } from "./cells.ts";
import { checksumOf } from "./checksum.ts";
import { MAX_UNPACKED } from "./gzip.ts";
import { bitNotes, matrixRows, type NpyArray, npyArray } from "./npy.ts";
import { textsOf } from "./npyTexts.ts";
import { isNumberName } from "./numbers.ts";
import { SAMPLE_ROWS, type Sheet, type SheetField } from "./sheet.ts";
import { errorLine, MAX_DIMENSION, type ReadChoices, refuse } from "./table.ts";

/** Signatures in a ZIP archive: of the end of its directory, and of each entry in the directory. */
const DIRECTORY_END = 0x06054b50;
const ENTRY = 0x02014b50;
/** Lengths in bytes of the end of the directory, and of each entry, without names and comments. */
const END_BYTES = 22;
const ENTRY_BYTES = 46;

/** The checksums of the files in a ZIP archive, in its order. Empty above 4 GB, where they are stored differently. */
function checksumsIn(bytes: Uint8Array): readonly number[] {
  const view = viewOf(bytes);
  let end = bytes.length - END_BYTES;
  while (end > 0 && view.getUint32(end, true) !== DIRECTORY_END) end -= 1;
  const sums: number[] = [];
  for (let at = view.getUint32(end + 16, true); at + ENTRY_BYTES <= end && view.getUint32(at, true) === ENTRY; ) {
    sums.push(view.getUint32(at + 16, true));
    at += ENTRY_BYTES + view.getUint16(at + 28, true) + view.getUint16(at + 30, true) + view.getUint16(at + 32, true);
  }
  return sums;
}

function arraysIn(bytes: Uint8Array): ReadonlyMap<string, NpyArray> {
  let size = 0;
  const order: string[] = [];
  let files: Record<string, Uint8Array>;
  try {
    files = unzipSync(bytes, {
      filter: ({ name, originalSize }) => {
        order.push(name);
        const wanted = name.endsWith(".npy");
        if (wanted) size += originalSize;
        return wanted && size <= MAX_UNPACKED;
      },
    });
  } catch (error) {
    const why = errorLine(error);
    refuse(`The file of ${bytes.length} bytes is no whole ZIP archive (${why}): it is truncated or damaged.`);
  }
  if (size > MAX_UNPACKED) refuse(`The arrays in the file have more than ${MAX_UNPACKED / (1 << 30)} GB.`);
  const arrays = new Map<string, NpyArray>();
  const checksums = checksumsIn(bytes);
  for (const [name, content] of Object.entries(files)) {
    const checksum = checksums[order.lastIndexOf(name)];
    if (checksum !== undefined && checksumOf(content) !== checksum) {
      refuse(`${name} in the file is not what its checksum says: the file is damaged.`);
    }
    if (!isSigned(content, "\x93NUMPY")) refuse(`${name} in the file is no NumPy file.`);
    arrays.set(name.slice(0, -".npy".length), npyArray(content));
  }
  return arrays;
}

/** The table of a matrix: its rows, beside the arrays that have one value for each of them. */
function sheetOf(name: string, matrix: NpyArray, arrays: ReadonlyMap<string, NpyArray>, choices: ReadChoices): Sheet {
  const [dimension = 0, rows = 1] = matrix.axes.toReversed();
  const beside = [...arrays].filter(([, each]) => each !== matrix && each.axes.length === 1 && each.axes[0] === rows);
  const labels = beside.map(([own, array]) => ({ name: own, array, textAt: textsOf(array) }));
  const columns = labels.filter(({ textAt }) => textAt !== undefined);
  const unread = labels.filter(({ array, textAt }) => textAt === undefined && !isNumberName(array.type));
  const cellsOf = (values: unknown, row: number) => [...columns.map(({ textAt }) => textAt?.(row)), values];
  // The rules need only the length of the rows, and the matrix is not checked before it is chosen.
  const example = new Float64Array(Math.max(1, Math.min(dimension, MAX_DIMENSION))).fill(0.5);
  const fields = columns.map((column): SheetField => ({ names: [column.name], place: "beside" }));
  return {
    header: [...columns.map((column) => column.name), name],
    fields: [...fields, { names: [name], place: "row" }],
    width: columns.length + 1,
    sample: Array.from({ length: Math.min(SAMPLE_ROWS + 1, rows) }, (_, row) => cellsOf(example, row)),
    form: "matrix",
    rows,
    feed({ table, take }) {
      for (const values of matrixRows(matrix, choices, table)) take(cellsOf(values, table.rows), table.rows / rows);
      const noteOn = ({ name, array }: (typeof unread)[number]) =>
        `Array ${quoted(name)} holds values of type ${quoted(array.type ?? "")}, which were left out.`;
      return [...bitNotes(matrix), ...unread.map(noteOn)];
    },
  };
}

/** A table for each matrix of numbers in the archive, and for the array that a person named. */
export function npzSheets(bytes: Uint8Array, choices: ReadChoices): readonly Sheet[] {
  const arrays = arraysIn(bytes);
  const matrices = [...arrays].filter(
    ([name, { type, axes }]) => name === choices.vectorColumns || (isNumberName(type) && axes.length === 2),
  );
  if (matrices.length > 0) return matrices.map(([name, matrix]) => sheetOf(name, matrix, arrays, choices));
  const columns = [...arrays.keys()];
  if (columns.length === 0)
    refuse("The file is a ZIP archive without arrays of NumPy: unpack it, and open the file inside.");
  refuse(`The file has no array that is a matrix of numbers: ${listed(columns)}.`, { columns });
}
