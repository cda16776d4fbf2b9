/** Reader of NumPy's format .npz: a ZIP archive with an array of vectors, and perhaps arrays of ids and texts. */
import { type FileEntry, Uint8ArrayReader, Uint8ArrayWriter, ZipReader } from "@zip.js/zip.js/lib/zip-core-custom.js";
import { isSupportedDtype } from "./binaryNumbers.ts";
import { hasSignature } from "./bytes.ts";
import { formatColumnNames, quoteCell } from "./cellParsing.ts";
import { MAX_DECOMPRESSED_BYTES } from "./gzip.ts";
import { byteVectorNotes, matrixRows, type NpyArray, parseNpyHeader } from "./npy.ts";
import { createNpyLabelReader } from "./npyLabels.ts";
import { SAMPLE_ROWS, type Sheet, type SheetField } from "./sheet.ts";
import { firstErrorLine, MAX_DIMENSION, rejectFile, type VectorReadOptions } from "./vectorTable.ts";

/** The page already reads files in a worker. Any name is safe, because nothing is unpacked to disk. */
const ZIP_OPTIONS = { checkCrc32: true, useWebWorkers: false, filenameValidation: "tolerant" } as const;

async function readArray(entry: FileEntry): Promise<NpyArray> {
  const content = await entry
    .getData(new Uint8ArrayWriter())
    .catch((error: unknown) => rejectFile(`${entry.filename} in the file is damaged (${firstErrorLine(error)}).`));
  if (!hasSignature(content, "\x93NUMPY")) rejectFile(`${entry.filename} in the file is not a NumPy array.`);
  return parseNpyHeader(content);
}

async function readArrays(bytes: Uint8Array): Promise<ReadonlyMap<string, NpyArray>> {
  const entries = await new ZipReader(new Uint8ArrayReader(bytes), ZIP_OPTIONS).getEntries().catch((error: unknown) => {
    const reason = firstErrorLine(error);
    rejectFile(
      `The file of ${bytes.length} bytes is not a complete ZIP archive (${reason}): it is truncated or damaged.`,
    );
  });
  const files = entries.filter((entry) => !entry.directory).filter(({ filename }) => filename.endsWith(".npy"));
  if (files.reduce((sum, file) => sum + file.uncompressedSize, 0) > MAX_DECOMPRESSED_BYTES)
    rejectFile(`The arrays in the file have more than ${MAX_DECOMPRESSED_BYTES / (1 << 30)} GB.`);
  const arrays = new Map<string, NpyArray>();
  for (const file of files) arrays.set(file.filename.slice(0, -".npy".length), await readArray(file));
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
export async function readNpzSheets(bytes: Uint8Array, choices: VectorReadOptions): Promise<readonly Sheet[]> {
  const arrays = await readArrays(bytes);
  const matrices = [...arrays].filter(
    ([name, { type, axes }]) => name === choices.vectorColumns || (isSupportedDtype(type) && axes.length === 2),
  );
  if (matrices.length > 0) return matrices.map(([name, matrix]) => sheetOf(name, matrix, arrays, choices));
  const columns = [...arrays.keys()];
  if (columns.length === 0)
    rejectFile("The file is a ZIP archive without NumPy arrays: unpack it, and open the file inside.");
  rejectFile(`The file has no array that is a matrix of numbers: ${formatColumnNames(columns)}.`, { columns });
}
