/** Size of the picture of a curve, in the units of its SVG path. The page and the phones of a class draw it. */
export const CURVE_FIELD = { width: 600, height: 120 } as const;
