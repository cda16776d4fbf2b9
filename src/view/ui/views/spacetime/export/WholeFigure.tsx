/** The whole message diagram on one sheet, with its title, a key to its symbols, and the run's settings. */
import type { ReactNode } from "react";
import { type DiagramLayout, layoutDiagram } from "../../../../layout/messageDiagram/diagramLayout.ts";
import { type ExportedDiagram, FigurePart, layoutParagraph, Sheet, TextBlock } from "./Sheet.tsx";

const MARGIN = 20;
const GAP = 10;
const MIN_WIDTH = 600;
const WIDTH_PER_COLUMN = 130;

/** Explains only the symbols that occur. */
function describeSymbols({ rows, lifelines, bars, walls, arrows, ticks }: DiagramLayout): string {
  const fates = new Set(arrows.map(({ arrow }) => arrow.fate));
  const members = lifelines.flatMap(({ member }) => member ?? []);
  const sentences = [
    ticks.length > 0 ? "Time runs downwards." : "Time runs downwards, not to scale.",
    bars.length > 0 && "Bar: a client waits.",
    rows.some(({ marks }) => marks.some(({ tone }) => tone === "logged")) && "Dashed box: logged, but not applied yet.",
    members.some(({ role }) => role === "leader") && "Thick line: leader.",
    members.some(({ state }) => state !== "up") && "Broken line: down or paused.",
    members.some(({ term }) => term > 1) && "Colour: term.",
    arrows.some(({ arrow }) => arrow.isMinor) && "Grey arrow: a less important message.",
    walls.length > 0 && "Zigzag: partition.",
    fates.has("lost") && "Cross: lost message.",
    fates.has("inFlight") && "Dashed arrow: still in flight.",
  ];
  return sentences.filter(Boolean).join(" ").replaceAll(": ", ":\u00a0");
}

export function WholeFigure({ diagram }: { readonly diagram: ExportedDiagram }): ReactNode {
  const { content, palette, pixelsPerMs } = diagram;
  const layout = layoutDiagram(content, {
    width: Math.max(MIN_WIDTH, content.columns.length * WIDTH_PER_COLUMN),
    pixelsPerMs,
  });
  const title = layoutParagraph([diagram.title], layout.width, 20);
  const foot = layoutParagraph([describeSymbols(layout), ...diagram.footLines], layout.width, 13);
  const figureY = MARGIN + title.height + GAP;
  const footY = figureY + layout.headHeight + layout.height + GAP;
  return (
    <Sheet
      diagram={diagram}
      description={content.steps.map(({ caption }) => caption).join("\n")}
      width={Math.ceil(layout.width + 2 * MARGIN)}
      height={Math.ceil(footY + foot.height + MARGIN)}
    >
      <TextBlock paragraph={title} x={MARGIN} y={MARGIN} colour={palette.ink} weight={700} />
      <FigurePart diagram={diagram} layout={layout} x={MARGIN} y={figureY} />
      <TextBlock paragraph={foot} x={MARGIN} y={footY} colour={palette.ink2} />
    </Sheet>
  );
}
