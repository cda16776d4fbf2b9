/** The selected row or arrow in words, with the buttons that explain it and lead to its ends. */
import { X } from "lucide-react";
import type { ReactNode } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import type { DiagramContent } from "../../../layout/messageDiagram/diagramContent.ts";
import { describeArrow, describeRow, nameArrow } from "../../../narration/messageDiagram/rowText.ts";
import type { DiagramSelection } from "../../../store/openViews.ts";
import { TooltipButton } from "../../shared/controls/ActionButton.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { buildQuestion, chooseArrow, findArrow, findStep, goTo } from "./diagramSelection.ts";

interface SelectionDetailsProps {
  readonly selection: DiagramSelection;
  readonly content: DiagramContent | undefined;
}

export function SelectionDetails({ selection, content }: SelectionDetailsProps): ReactNode {
  const services = useServices();
  const { askWhy, selectInSpacetime } = services.store.getState();
  const isElsewhere = useViewState(({ virtualNow }) => virtualNow !== selection.at);
  const [step, arrow] = [findStep(content, selection), findArrow(content, selection)];
  const { steps = [], arrows = [] } = content ?? {};
  const stepArrows = arrows.filter(
    ({ start, end }) => step !== undefined && [steps[start.step ?? -1], steps[end.step ?? -1]].includes(step),
  );
  const fallback = `The selected ${selection.kind} at ${formatClock(selection.at)} is outside the diagram.`;
  const ends = [
    { label: "Jump to send", end: arrow?.start },
    { label: "Jump to arrival", end: arrow?.fate === "arrived" ? arrow.end : undefined },
  ];
  return (
    <section className="pad-y-1 stack gap-1" aria-label="Selection">
      <p>{arrow ? describeArrow(arrow) : step ? describeRow(step) : fallback}</p>
      <div className="row wrap">
        <Button kind="main" onClick={() => askWhy(buildQuestion(selection, content))}>
          Why?
        </Button>
        {selection.kind === "event" && isElsewhere ? (
          <Button onClick={() => goTo(services, selection.at, selection.event)}>Jump to event</Button>
        ) : null}
        {ends.map(({ label, end }) =>
          end === undefined ? null : (
            <Button key={label} onClick={() => goTo(services, end.at, steps[end.step ?? -1]?.id)}>
              {label}
            </Button>
          ),
        )}
        {stepArrows.map((stepArrow) => (
          <LinkButton key={stepArrow.id} onPress={() => chooseArrow(services, stepArrow)}>
            {nameArrow(stepArrow)}
          </LinkButton>
        ))}
        <TooltipButton name="Clear the selection" kind="icon" onClick={() => selectInSpacetime(undefined)}>
          <X size={16} aria-hidden="true" />
        </TooltipButton>
      </div>
    </section>
  );
}
