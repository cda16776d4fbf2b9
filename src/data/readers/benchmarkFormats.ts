/**
 * Readers of formats from nearest-neighbour benchmarks. In .fvecs and .bvecs each row begins with the number of its
 * values; .fbin and similar files begin with the numbers of rows and columns. All numbers are little-endian.
 */

import { decodeNumbers, type NumpyDtype, numberType } from "./binaryNumbers.ts";
import { toDataView } from "./bytes.ts";
import { readMatrix } from "./npy.ts";
import { TableBuilder } from "./tableBuilder.ts";
import {
  formatCountedNoun,
  formatRowLocation,
  type ReadTable,
  rejectFile,
  type VectorReadOptions,
} from "./vectorTable.ts";

/** Size in bytes of a count in these formats. */
const COUNT_BYTES = 4;

/** Largest believable dimension. A larger number shows that the file has another format. */
const MAX_PLAUSIBLE_DIMENSION = 1 << 20;

function checkCount(count: number, location: string, offset: number): void {
  if (count >= 1 && count <= MAX_PLAUSIBLE_DIMENSION) return;
  rejectFile(
    `${location} would have ${count} numbers according to byte ${offset}: the content does not match the file extension.`,
  );
}

/** Reads .fvecs and .bvecs files, whose numbers have the NumPy type `name`. */
export function readVecs(name: NumpyDtype, bytes: Uint8Array, parseOptions: VectorReadOptions): ReadTable {
  const type = numberType(name);
  const view = toDataView(bytes);
  const table = new TableBuilder(parseOptions);
  let dimension = 0;
  for (let offset = 0; offset < bytes.length; offset += COUNT_BYTES + dimension * type.byteSize) {
    const [location, start] = [formatRowLocation(table.rows + 1), offset + COUNT_BYTES];
    const count = start > bytes.length ? dimension || 1 : view.getInt32(offset, true);
    if (dimension > 0 && count !== dimension)
      rejectFile(
        `${location} has ${formatCountedNoun(count, "number")} according to byte ${offset}; the rows before it have ${dimension}.`,
      );
    checkCount(count, location, offset);
    dimension = count;
    const end = start + count * type.byteSize;
    if (end > bytes.length) rejectFile(`${location} is cut off at byte ${bytes.length}: the file is truncated.`);
    if (!table.skipsNextRow())
      table.add({ location, values: decodeNumbers(bytes.subarray(start, end), type) }, end / bytes.length);
  }
  return table.finish();
}

/** Reads .fbin and similar files, whose numbers have the NumPy type `name`. */
export function readBin(name: NumpyDtype, bytes: Uint8Array, parseOptions: VectorReadOptions): ReadTable {
  const dataOffset = 2 * COUNT_BYTES;
  if (bytes.length < dataOffset)
    rejectFile(`The file ends at byte ${bytes.length}, within its header: it is truncated.`);
  const view = toDataView(bytes);
  const [rows, dimension] = [view.getUint32(0, true), view.getUint32(COUNT_BYTES, true)];
  if (rows > 0) checkCount(dimension, formatRowLocation(1), COUNT_BYTES);
  const array = { bytes, type: name, isLittleEndian: true, axes: [rows, dimension], isColumnMajor: false, dataOffset };
  return readMatrix(array, parseOptions);
}
