/** Reader of NumPy's format .npy, versions 1 to 3. */

import { isSupportedDtype, numberType } from "./binaryNumbers.ts";
import { toDataView, tryDecodeUtf8 } from "./bytes.ts";
import { quoteCell } from "./cellParsing.ts";
import type { RowSink } from "./sheet.ts";
import { TableBuilder } from "./tableBuilder.ts";
import { checkSize, formatRowLocation, type ReadTable, rejectFile, type VectorReadOptions } from "./vectorTable.ts";

export interface NpyArray {
  readonly bytes: Uint8Array;
  /** Type of the values in NumPy's notation, such as `f4` for float32; undefined if the header names no type. */
  readonly type: string | undefined;
  readonly isLittleEndian: boolean;
  /** Length of the array along each axis. */
  readonly axes: readonly number[];
  readonly isColumnMajor: boolean;
  /** Position in the file of the first value. */
  readonly dataOffset: number;
}

/** The header of a .npy file, with the file's bytes. The numbers are not read yet. */
export function parseNpyHeader(bytes: Uint8Array): NpyArray {
  const view = toDataView(bytes);
  const major = bytes[6] ?? 0;
  const start = major === 1 ? 10 : 12;
  const truncationMessage = `The file ends at byte ${bytes.length}, within its header: it is truncated.`;
  if (bytes.length < start) rejectFile(truncationMessage);
  if (major < 1 || major > 3) rejectFile(`Version ${major} of the NumPy format, at byte 6, is not supported.`);
  const dataOffset = start + (major === 1 ? view.getUint16(8, true) : view.getUint32(8, true));
  if (dataOffset > bytes.length) rejectFile(truncationMessage);
  const text =
    tryDecodeUtf8(bytes, { start, end: dataOffset }) ?? rejectFile(`The header at byte ${start} is not text.`);
  const [, byteOrderMark, quotedType, type = quotedType] =
    /'descr'\s*:\s*(?:'([<>=|]?)([^']*)'|([^,]*))/.exec(text) ?? [];
  const fortranOrder = /'fortran_order'\s*:\s*(True|False)/.exec(text)?.[1];
  const shape = /'shape'\s*:\s*\(([\d\s,L]*)\)/.exec(text)?.[1];
  if (fortranOrder === undefined || shape === undefined) rejectFile("The header gives no shape and order.");
  const axes = [...shape.matchAll(/\d+/g)].map(([digits]) => Number(digits));
  return {
    bytes,
    type,
    isLittleEndian: byteOrderMark !== ">",
    axes,
    isColumnMajor: fortranOrder === "True",
    dataOffset,
  };
}

/** Refuses an array that is not a complete matrix of numbers, or too large. Returns its size and type of numbers. */
function validateMatrix(array: NpyArray, choices: VectorReadOptions) {
  const { bytes, dataOffset, axes } = array;
  if (array.type === undefined) rejectFile("The header at byte 10 names no number type.");
  if (!isSupportedDtype(array.type))
    rejectFile(`The number type ${quoteCell(array.type)} is not supported. Convert the array to f2, f4, f8, i1 or u1.`);
  const type = numberType(array.type, array.isLittleEndian);
  if (![1, 2].includes(axes.length))
    rejectFile(`The array has ${axes.length} axes. Reshape it to a matrix with one row per vector.`);
  // An array with one axis is one vector: a single query is often saved in this form.
  const [dimension = 0, rows = 1] = axes.toReversed();
  if (dimension === 0) rejectFile("Row 1 has no numbers.");
  checkSize(rows, dimension, choices);
  const end = dataOffset + rows * dimension * type.byteSize;
  if (bytes.length < end) {
    const row = array.isColumnMajor
      ? ""
      : `, in row ${Math.floor((bytes.length - dataOffset) / dimension / type.byteSize) + 1}`;
    rejectFile(`The file ends at byte ${bytes.length}${row}, but should end at ${end}: it is truncated.`);
  }
  if (bytes.length > end) rejectFile(`The file has extra data after its last row, which ends at byte ${end}.`);
  return { rows, dimension, type };
}

/** Yields the rows that `table` does not skip. The same buffer is reused for every row. */
export function* matrixRows(
  array: NpyArray,
  choices: VectorReadOptions,
  table: RowSink["table"],
): Generator<Float64Array> {
  const { rows, dimension, type } = validateMatrix(array, choices);
  const { byteSize, read } = type;
  const view = toDataView(array.bytes);
  const values = new Float64Array(dimension);
  const [rowStep, columnStep] = array.isColumnMajor ? [byteSize, byteSize * rows] : [byteSize * dimension, byteSize];
  for (let row = 0; row < rows; row += 1) {
    if (table.skipsNextRow()) continue;
    const start = array.dataOffset + row * rowStep;
    for (let column = 0; column < dimension; column += 1) values[column] = read(view, start + column * columnStep);
    yield values;
  }
}

/** Reads a matrix that is the whole file. */
export function readMatrix(array: NpyArray, choices: VectorReadOptions): ReadTable {
  const [rows = 1] = array.axes;
  const table = new TableBuilder(choices, rows);
  for (const values of matrixRows(array, choices, table))
    table.add({ location: formatRowLocation(table.rows + 1), values }, table.rows / rows);
  return table.finish();
}

/** A note for an array of bytes. The file does not say if a byte is one number or eight bits of a binary vector. */
export function byteVectorNotes({ type = "" }: NpyArray): readonly string[] {
  return type.endsWith("1") ? ["Each byte was read as one number, not as eight bits."] : [];
}

export function readNpy(bytes: Uint8Array, choices: VectorReadOptions): ReadTable {
  const array = parseNpyHeader(bytes);
  const { table, notes = [] } = readMatrix(array, choices);
  return { table, notes: [...notes, ...byteVectorNotes(array)] };
}
