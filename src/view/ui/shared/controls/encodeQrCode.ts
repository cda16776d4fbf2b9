import { encode } from "uqr";

/** A longer URL would make the QR code too dense to scan from the back of a lecture hall. */
export const MAX_QR_URL_LENGTH = 500;

/** Squares of light border around a QR code. ISO/IEC 18004 requires four, and cameras need them. */
const QUIET_ZONE = 4;

/** A QR code. `path` has its dark squares as SVG path data, in an area of `size` by `size` squares with the border. */
export interface QrCodeShape {
  readonly size: number;
  readonly path: string;
}

/** Encodes a URL as a QR code. Returns undefined if the URL is too long. */
export function encodeQrCode(url: string): QrCodeShape | undefined {
  if (url.length > MAX_QR_URL_LENGTH) return undefined;
  const { size, data } = encode(url, { ecc: "L", border: QUIET_ZONE });
  const path = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : []))).join("");
  return { size, path };
}
