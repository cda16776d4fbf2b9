/** Cuts a message diagram off after one of its steps. */
import type { ArrowEnd, DiagramArrow, DiagramContent } from "./diagramContent.ts";

/** The diagram as it was after its first `stepCount` steps (at least one). It keeps all of its columns. */
export function truncateDiagram(content: DiagramContent, stepCount: number): DiagramContent {
  const nextStep = content.steps[stepCount];
  if (nextStep === undefined) return content;
  const steps = content.steps.slice(0, stepCount);
  const now = steps.at(-1)?.at ?? content.now;
  const hasHappened = ({ at, step }: ArrowEnd): boolean => (step === undefined ? at <= now : step < stepCount);
  // The last step's caption reports the losses up to the next step, so the figure has to show them.
  const hasEnded = ({ fate, end }: DiagramArrow): boolean =>
    fate === "lost" ? end.at < nextStep.at : hasHappened(end);
  const arrows = content.arrows
    .filter(({ start }) => hasHappened(start))
    .map(
      (arrow): DiagramArrow =>
        hasEnded(arrow) ? arrow : { ...arrow, fate: "inFlight", end: { at: arrow.end.at, step: undefined } },
    );
  const operations = content.operations
    .filter(({ firstStep = 0 }) => firstStep < stepCount)
    .map((operation) => ((operation.lastStep ?? 0) < stepCount ? operation : { ...operation, lastStep: undefined }));
  return { ...content, steps, arrows, operations, now };
}
