/** A what-if question with its draggable values. Once a value changes, the headline shows the answer. */
import { splitWhatIfQuestion } from "../../../../data/scenarios/lessons/whatIfRuns.ts";
import { selectActiveWhatIf } from "../../../store/lessons/whatIfState.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useRootAttribute } from "../../shared/hooks/useRootAttribute.ts";
import { DraggableNumber } from "./DraggableNumber.tsx";

/** Explains how to start or, after a change, links back to the real run. */
function Hint({ isSeveral }: { readonly isSeveral: boolean }) {
  const services = useServices();
  const isMoved = useViewState((state) => selectActiveWhatIf(state) !== undefined);
  const isPresenting = useViewState((state) => state.isPresenting);
  const isSuggested = useViewState(({ whatIf }) => whatIf?.suggested !== undefined);
  const toggle = (): void =>
    isMoved ? services.store.getState().resetWhatIf() : services.store.getState().answerWhatIf();
  const keys = `Press < or >.${isSeveral ? " N switches numbers." : ""}`;
  const hint = isPresenting ? keys : `Drag ${isSeveral ? "a" : "the"} number.`;
  return (
    <p className="what-if-below small muted">
      {isMoved || isSuggested ? (
        <LinkButton onPress={toggle}>{isMoved ? "Back to the original run" : "Show the answer"}</LinkButton>
      ) : null}
      {isMoved ? null : isSuggested ? " or drag the number." : hint}
    </p>
  );
}

const LEADING_PUNCTUATION = /^[?,.]/;

/** Browsers may break a line after any control, so each number is kept together with the punctuation that follows it. */
function QuestionPieces({ pieces }: { readonly pieces: readonly (string | number)[] }) {
  return pieces.map((piece, index) =>
    typeof piece === "string" ? (
      piece.replace(LEADING_PUNCTUATION, "")
    ) : (
      <span key={piece} className="nowrap">
        <DraggableNumber index={piece} />
        {LEADING_PUNCTUATION.exec(String(pieces[index + 1]))?.[0]}
      </span>
    ),
  );
}

export function WhatIfPrompt() {
  const question = useViewState(({ whatIf }) => whatIf?.question);
  // Tests and benchmarks wait for this attribute, which changes when a preview is shown.
  useRootAttribute(
    "preview",
    useViewState(({ preview }) => preview),
  );
  useRootAttribute("whatIf", question === undefined ? undefined : "");
  if (question === undefined) return null;
  return (
    <div className="what-if">
      <p className="what-if-question strong">
        <QuestionPieces pieces={splitWhatIfQuestion(question)} />
      </p>
      <Hint isSeveral={question.numbers.length > 1} />
    </div>
  );
}
