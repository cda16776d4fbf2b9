/** The SVG coordinate space for curves in lesson questions, shared by the main page and students' phones. */
export const CURVE_VIEW_BOX = { width: 600, height: 120 } as const;
