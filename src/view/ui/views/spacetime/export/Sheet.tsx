/** The parts that an exported figure and a slide have in common. */
import type { ReactNode } from "react";
import type { Box, Point } from "../../../../layout/geometry.ts";
import type { DiagramContent } from "../../../../layout/messageDiagram/diagramContent.ts";
import type { DiagramLayout } from "../../../../layout/messageDiagram/diagramLayout.ts";
import { estimateTextWidth, wrapText } from "../../../../layout/messageDiagram/diagramText.ts";
import type { Palette } from "../../../drawing/figures/palette.ts";
import type { TermHues } from "../../../drawing/figures/termHues.ts";
import { DiagramBody, DiagramHeads } from "../../../drawing/messageDiagram/DiagramFigure.tsx";

/** Everything that the files are made from. */
export interface ExportedDiagram {
  readonly content: DiagramContent;
  readonly title: string;
  readonly pixelsPerMs?: number | undefined;
  /** The run and its settings. */
  readonly footLines: readonly string[];
  readonly palette: Palette;
  readonly hueOf: TermHues;
}

export interface Paragraph {
  readonly lines: readonly string[];
  readonly size: number;
  readonly height: number;
}

/** The distance between two lines, in em. */
const LEADING = 1.3;

/** Wraps each text on its own, and also breaks words that are wider than `width`. */
export function layoutParagraph(texts: readonly string[], width: number, size: number): Paragraph {
  const piece = new RegExp(`.{1,${Math.floor(width / size)}}`, "gsu");
  const lines = texts
    .flatMap((text) => wrapText(text, width, size))
    .flatMap((line) => (estimateTextWidth(line, size) > width ? (line.match(piece) ?? []) : line));
  return { lines, size, height: lines.length * size * LEADING };
}

interface TextBlockProps extends Point {
  readonly paragraph: Paragraph;
  readonly colour: string;
  readonly weight?: number;
}

/** `x` and `y` are the top left corner. */
export function TextBlock({ paragraph: { lines, size }, x, y, colour, weight = 450 }: TextBlockProps): ReactNode {
  return lines
    .map((text, index) => ({ text, baseline: y + size * (1 + index * LEADING) }))
    .map(({ text, baseline }) => (
      <text key={baseline} x={x} y={baseline} fill={colour} fontSize={size} fontWeight={weight}>
        {text}
      </text>
    ));
}

interface FigurePartProps extends Point {
  readonly diagram: ExportedDiagram;
  readonly layout: DiagramLayout;
  readonly scale?: number;
  readonly firstRow?: number;
}

/** The column heads, and below them the rows from `firstRow` on. */
export function FigurePart({ diagram, layout, x, y, scale = 1, firstRow = 0 }: FigurePartProps): ReactNode {
  const { rows, width, height, headHeight } = layout;
  const figure = { layout, palette: diagram.palette, hueOf: diagram.hueOf };
  const top = rows[firstRow]?.top ?? 0;
  const status = rows[Math.max(0, firstRow - 1)]?.step.status;
  return (
    <g transform={`translate(${x} ${y}) scale(${scale})`}>
      {status && <DiagramHeads {...figure} status={status} />}
      {/* biome-ignore lint/a11y/noSvgWithoutTitle: this only crops the rows, and the sheet has the title. */}
      <svg y={headHeight} width={width} height={height - top} viewBox={`0 ${top} ${width} ${height - top}`}>
        <DiagramBody {...figure} range={{ top, bottom: height }} />
      </svg>
    </g>
  );
}

interface SheetProps extends Pick<Box, "width" | "height"> {
  readonly diagram: ExportedDiagram;
  /** The text alternative. */
  readonly description: string;
  readonly children: ReactNode;
}

export function Sheet({ diagram: { title, palette }, description, width, height, children }: SheetProps): ReactNode {
  return (
    <svg
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      fontFamily={palette.font}
      textRendering="geometricPrecision"
    >
      <title>{title}</title>
      <desc>{description}</desc>
      <rect width={width} height={height} fill={palette.surface} />
      {children}
    </svg>
  );
}
