/** Reader of NumPy's format .npy, versions 1 to 3. */
import { TableBuilder } from "./builder.ts";
import { decodedText, viewOf } from "./bytes.ts";
import { quoted } from "./cells.ts";
import { isNumberName, numberType } from "./numbers.ts";
import { checkSize, type ReadChoices, type ReadTable, refuse, rowPlace } from "./table.ts";

export interface NpyArray {
  readonly bytes: Uint8Array;
  /** Type of the values in NumPy's notation, such as `f4` for float32; undefined if the header names no type. */
  readonly type: string | undefined;
  readonly littleEndian: boolean;
  /** Length of the array along each axis. */
  readonly axes: readonly number[];
  readonly byColumns: boolean;
  /** Position in the file of the first value. */
  readonly data: number;
}

/** The header of a .npy file, with the file's bytes. The numbers are not read yet. */
export function npyArray(bytes: Uint8Array): NpyArray {
  const view = viewOf(bytes);
  const major = bytes[6] ?? 0;
  const start = major === 1 ? 10 : 12;
  const isCut = `The file ends at byte ${bytes.length}, within its header: it is truncated.`;
  if (bytes.length < start) refuse(isCut);
  if (major < 1 || major > 3) refuse(`Version ${major} of the NumPy format, at byte 6, is not supported.`);
  const data = start + (major === 1 ? view.getUint16(8, true) : view.getUint32(8, true));
  if (data > bytes.length) refuse(isCut);
  const text = decodedText(bytes, { start, end: data }) ?? refuse(`The header at byte ${start} is not text.`);
  const [, mark, quotedType, type = quotedType] = /'descr'\s*:\s*(?:'([<>=|]?)([^']*)'|([^,]*))/.exec(text) ?? [];
  const order = /'fortran_order'\s*:\s*(True|False)/.exec(text)?.[1];
  const shape = /'shape'\s*:\s*\(([\d\s,L]*)\)/.exec(text)?.[1];
  if (order === undefined || shape === undefined) refuse("The header gives no shape and order.");
  const axes = [...shape.matchAll(/\d+/g)].map(([digits]) => Number(digits));
  return { bytes, type, littleEndian: mark !== ">", axes, byColumns: order === "True", data };
}

/** Refuses an array that is not a complete matrix of numbers, or too large. Returns its size and type of numbers. */
function matrixIn(array: NpyArray, choices: ReadChoices) {
  const { bytes, data, axes } = array;
  if (array.type === undefined) refuse("The header at byte 10 names no number type.");
  if (!isNumberName(array.type))
    refuse(`The number type ${quoted(array.type)} is not supported: f2, f4, f8, i1 and u1 are.`);
  const type = numberType(array.type, array.littleEndian);
  if (![1, 2].includes(axes.length))
    refuse(`The array has ${axes.length} axes; a matrix is wanted, a row for each vector.`);
  // An array with one axis is one vector: a single query is often saved in this form.
  const [dimension = 0, rows = 1] = axes.toReversed();
  if (dimension === 0) refuse("Row 1 has no numbers.");
  checkSize(rows, dimension, choices);
  const end = data + rows * dimension * type.size;
  if (bytes.length < end) {
    const row = array.byColumns ? "" : `, in row ${Math.floor((bytes.length - data) / dimension / type.size) + 1}`;
    refuse(`The file ends at byte ${bytes.length}${row}, and should at ${end}: it is truncated.`);
  }
  if (bytes.length > end) refuse(`The file goes on behind its last row, which ends at byte ${end}.`);
  return { rows, dimension, type };
}

/** The rows of a matrix, except those that `table` passes over. The list of numbers is used again. */
export function* matrixRows(array: NpyArray, choices: ReadChoices, table: TableBuilder): Generator<Float64Array> {
  const { rows, dimension, type } = matrixIn(array, choices);
  const { size, read } = type;
  const view = viewOf(array.bytes);
  const values = new Float64Array(dimension);
  const [rowStep, columnStep] = array.byColumns ? [size, size * rows] : [size * dimension, size];
  for (let row = 0; row < rows; row += 1) {
    if (table.passesOver()) continue;
    const start = array.data + row * rowStep;
    for (let column = 0; column < dimension; column += 1) values[column] = read(view, start + column * columnStep);
    yield values;
  }
}

/** Reads a matrix that is the whole file. */
export function readMatrix(array: NpyArray, choices: ReadChoices): ReadTable {
  const [rows = 1] = array.axes;
  const table = new TableBuilder(choices, rows);
  for (const values of matrixRows(array, choices, table))
    table.add({ place: rowPlace(table.rows + 1), values }, table.rows / rows);
  return table.finish();
}

/** A note for an array of bytes. The file does not say if a byte is one number or eight bits of a binary vector. */
export function bitNotes({ type = "" }: NpyArray): readonly string[] {
  return type.endsWith("1") ? ["Each byte was taken for one number, not for eight bits."] : [];
}

export function readNpy(bytes: Uint8Array, choices: ReadChoices): ReadTable {
  const array = npyArray(bytes);
  const { table, notes = [] } = readMatrix(array, choices);
  return { table, notes: [...notes, ...bitNotes(array)] };
}
