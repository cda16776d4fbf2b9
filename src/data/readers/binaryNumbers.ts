/** Decodes binary floats and integers, identified by their NumPy dtype. */
import { toDataView } from "./bytes.ts";

export interface NumberType {
  /** Size of a number in bytes. */
  readonly byteSize: number;
  readonly read: (view: DataView, offset: number) => number;
}

/** The smallest positive float16 number, 2^-24. All others are whole multiples of it. */
const MIN_HALF = 1 / (1 << 24);

function decodeFloat16(bits: number): number {
  const sign = bits & 0x8000 ? -1 : 1;
  const exponent = (bits >> 10) & 0x1f;
  const fraction = bits & 0x3ff;
  if (exponent === 31) return fraction === 0 ? sign * Number.POSITIVE_INFINITY : Number.NaN;
  // The smallest float16 numbers (subnormal ones) have no leading 1 before the fraction.
  if (exponent === 0) return sign * fraction * MIN_HALF;
  return sign * (fraction + 1_024) * (1 << (exponent - 1)) * MIN_HALF;
}

/** Number formats by NumPy's names: a letter for the kind, and the size in bytes. */
const types = {
  f2: (isLittleEndian) => ({
    byteSize: 2,
    read: (view, offset) => decodeFloat16(view.getUint16(offset, isLittleEndian)),
  }),
  f4: (isLittleEndian) => ({ byteSize: 4, read: (view, offset) => view.getFloat32(offset, isLittleEndian) }),
  f8: (isLittleEndian) => ({ byteSize: 8, read: (view, offset) => view.getFloat64(offset, isLittleEndian) }),
  i1: (_little) => ({ byteSize: 1, read: (view, offset) => view.getInt8(offset) }),
  u1: (_little) => ({ byteSize: 1, read: (view, offset) => view.getUint8(offset) }),
} satisfies Record<string, (isLittleEndian: boolean) => NumberType>;

export type NumpyDtype = keyof typeof types;

/** True if vectors can have numbers of this NumPy type. */
export function isSupportedDtype(name: string | undefined): name is NumpyDtype {
  return name !== undefined && Object.hasOwn(types, name);
}

/** The size of a number of this NumPy type, and the function that reads it. */
export function numberType(name: NumpyDtype, isLittleEndian = true): NumberType {
  return types[name](isLittleEndian);
}

export function decodeNumbers(bytes: Uint8Array, { byteSize, read }: NumberType): Float64Array {
  const view = toDataView(bytes);
  const values = new Float64Array(Math.floor(bytes.length / byteSize));
  for (let index = 0; index < values.length; index += 1) values[index] = read(view, index * byteSize);
  return values;
}
