/** One landscape page with a step's caption and the figure so far. Lengths are points. */
import type { ReactNode } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { Box } from "../../../../layout/geometry.ts";
import type { DiagramContent } from "../../../../layout/messageDiagram/diagramContent.ts";
import { layoutDiagram } from "../../../../layout/messageDiagram/diagramLayout.ts";
import { truncateDiagram } from "../../../../layout/messageDiagram/truncateDiagram.ts";
import { type ExportedDiagram, FigurePart, layoutParagraph, type Paragraph, Sheet, TextBlock } from "./Sheet.tsx";

/** The size of a widescreen slide, as in `slides.css`. */
const PAGE = { width: 960, height: 540 };
const FOOT: Box = { x: 24, y: 514, width: 912, height: 16 };

type SlideAreas = Readonly<Record<"title" | "caption" | "figure", Box>>;

const TEXT_BESIDE: SlideAreas = {
  title: { x: 24, y: 20, width: 256, height: 90 },
  caption: { x: 24, y: 120, width: 256, height: 380 },
  figure: { x: 300, y: 16, width: 640, height: 492 },
};
const TEXT_ABOVE: SlideAreas = {
  title: { x: 24, y: 12, width: 912, height: 30 },
  caption: { x: 24, y: 44, width: 912, height: 54 },
  figure: { x: 16, y: 102, width: 928, height: 408 },
};

/** At this scale, the figure's smallest text has 15 points. Only a figure that is too wide gets less. */
const MIN_SCALE = 1.15;
const MAX_SCALE = 1.5;
const MIN_TEXT_SIZE = 8;

/** What stays the same on all slides of a diagram. */
export interface SlideFrame extends SlideAreas {
  readonly scale: number;
}

/** The caption stands beside the figure, unless the columns need the whole width. */
export function chooseSlideFrame(content: DiagramContent): SlideFrame {
  const { width, height, headHeight } = layoutDiagram(content, {
    width: Math.floor(TEXT_BESIDE.figure.width / MAX_SCALE),
  });
  const areas = width * MIN_SCALE <= TEXT_BESIDE.figure.width ? TEXT_BESIDE : TEXT_ABOVE;
  const scaleForAllRows = areas.figure.height / (headHeight + height);
  return { ...areas, scale: Math.min(Math.max(MIN_SCALE, scaleForAllRows), MAX_SCALE, areas.figure.width / width) };
}

function shrinkToFit(text: string, box: Box, size: number): Paragraph {
  const paragraph = layoutParagraph([text], box.width, size);
  return paragraph.height <= box.height || size <= MIN_TEXT_SIZE ? paragraph : shrinkToFit(text, box, size - 1);
}

interface SlideProps {
  readonly diagram: ExportedDiagram;
  readonly frame: SlideFrame;
  /** The index of the slide's step. */
  readonly index: number;
}

export function Slide({ diagram, frame, index }: SlideProps): ReactNode {
  const { content, title, footLines, palette } = diagram;
  const { figure, scale } = frame;
  const { caption = "", at = content.now } = content.steps[index] ?? {};
  const options = { width: Math.floor(figure.width / scale), finalContent: content };
  const layout = layoutDiagram(truncateDiagram(content, index + 1), options);
  const overflow = layout.headHeight + layout.height - figure.height / scale;
  const firstRow = Math.min(index, layout.rows.filter(({ top }) => top < Math.floor(overflow)).length);
  const position = `${index + 1} of ${content.steps.length}, at ${formatClock(at)}`;
  const foot = [position, ...(firstRow > 0 ? ["Only the latest steps are shown"] : []), ...footLines].join(" · ");
  return (
    <Sheet diagram={diagram} description={caption} {...PAGE}>
      <TextBlock paragraph={shrinkToFit(title, frame.title, 22)} {...frame.title} colour={palette.ink} weight={700} />
      <TextBlock paragraph={shrinkToFit(caption, frame.caption, 20)} {...frame.caption} colour={palette.ink} />
      <FigurePart diagram={diagram} layout={layout} {...figure} scale={scale} firstRow={firstRow} />
      <TextBlock paragraph={shrinkToFit(foot, FOOT, 11)} {...FOOT} colour={palette.ink2} />
    </Sheet>
  );
}
