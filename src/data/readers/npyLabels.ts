/** Reads ids and texts from NumPy arrays of strings or integers. */
import { toDataView, tryDecodeUtf8 } from "./bytes.ts";
import type { NpyArray } from "./npy.ts";

/** Number of bytes for a character in an array of NumPy's type `U`. */
const BYTES_PER_CHARACTER = 4;

function characters(view: DataView, offset: number, length: number, isLittle: boolean): string | undefined {
  let text = "";
  for (let step = 0; step < length; step += 1) {
    const code = view.getUint32(offset + step * BYTES_PER_CHARACTER, isLittle);
    // NumPy fills short texts with zeros.
    if (code === 0) break;
    if (code > 0x10ffff) return undefined;
    text += String.fromCodePoint(code);
  }
  return text;
}

function readInteger(
  view: DataView,
  offset: number,
  kind: string,
  size: number,
  isLittle: boolean,
): string | undefined {
  const isSigned = kind === "i";
  if (size === 1) return String(isSigned ? view.getInt8(offset) : view.getUint8(offset));
  if (size === 2) return String(isSigned ? view.getInt16(offset, isLittle) : view.getUint16(offset, isLittle));
  if (size === 4) return String(isSigned ? view.getInt32(offset, isLittle) : view.getUint32(offset, isLittle));
  if (size === 8) return String(isSigned ? view.getBigInt64(offset, isLittle) : view.getBigUint64(offset, isLittle));
  return undefined;
}

/**
 * The reader of the texts or whole numbers in an array with one axis; undefined for other types or an incomplete array.
 */
export function createNpyLabelReader({ bytes, type = "", isLittleEndian: isLittle, axes, dataOffset }: NpyArray) {
  const [, kind = "", length = ""] = /^([USiu])(\d+)$/.exec(type) ?? [];
  const size = Number(length) * (kind === "U" ? BYTES_PER_CHARACTER : 1);
  if (kind === "" || dataOffset + size * (axes[0] ?? 0) !== bytes.length) return undefined;
  const view = toDataView(bytes);
  return (row: number): string | undefined => {
    const offset = dataOffset + row * size;
    if (kind === "U") return characters(view, offset, Number(length), isLittle);
    if (kind !== "S") return readInteger(view, offset, kind, size, isLittle);
    const zero = bytes.subarray(offset, offset + size).indexOf(0);
    return tryDecodeUtf8(bytes, { start: offset, end: offset + (zero < 0 ? size : zero) });
  };
}
