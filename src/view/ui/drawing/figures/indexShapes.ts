/** The hourglass of a write that awaits a refresh, as SVG path data around the origin. */
export const HOURGLASS_PATH = "M-4-5.5H4L-4 5.5H4Z";
