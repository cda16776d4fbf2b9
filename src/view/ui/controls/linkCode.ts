import { encode } from "uqr";

/** Most characters of a link with a QR code. More would make its squares too small for the back of a room. */
export const MOST_LETTERS = 500;

/** Squares of light border around a QR code. ISO/IEC 18004 requires four, and cameras need them. */
const QUIET_ZONE = 4;

/** A QR code. `path` has its dark squares as SVG path data, in an area of `size` by `size` squares with the border. */
export interface LinkCode {
  readonly size: number;
  readonly path: string;
}

/** The QR code for an address; undefined when the address is too long. */
export function linkCode(address: string): LinkCode | undefined {
  if (address.length > MOST_LETTERS) return undefined;
  const { size, data } = encode(address, { ecc: "L", border: QUIET_ZONE });
  const path = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : []))).join("");
  return { size, path };
}
