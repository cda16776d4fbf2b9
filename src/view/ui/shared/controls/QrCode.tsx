import type { QrCodeShape } from "./encodeQrCode.ts";

interface QrCodeProps {
  readonly code: QrCodeShape;
  readonly name: string;
  readonly className: string;
}

/** A QR code, dark on light in both themes. */
export function QrCode({ code: { size, path }, name, className }: QrCodeProps) {
  return (
    <svg className={className} viewBox={`0 0 ${size} ${size}`} shapeRendering="crispEdges" role="img" aria-label={name}>
      <rect width={size} height={size} fill="var(--code-paper)" />
      <path d={path} fill="var(--code-ink)" />
    </svg>
  );
}
