/** The explanation of an event: a paragraph, and a list of its steps. Each step leads to its event. */

import { formatClock } from "../../../../base/formatTime.ts";
import type { Micros } from "../../../../base/units.ts";
import type { Explanation, Reason } from "../../../../model/protocol/events/chronicle.ts";
import { withNamesAsOf } from "../../../names/shownNames.ts";
import { formatExplanation } from "../../../narration/events/causalExplanation.ts";
import { describeClaim } from "../../../narration/events/claimText.ts";
import type { NarrationContext } from "../../../narration/events/eventText.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import type { WhyResult } from "./useExplanation.ts";

interface StepsProps {
  readonly reasons: readonly Reason[];
  readonly context: NarrationContext;
  readonly onGo: (reason: Reason) => void;
}

/** Reasons as a list, each with its own reasons below it. */
function Steps({ reasons, context, onGo }: StepsProps) {
  return (
    <ul className="pad-x-2">
      {reasons.map((reason, position) => {
        const { claim, event, messageId, at, causes, isRepeated } = reason;
        const words = withNamesAsOf(at, () => describeClaim(claim, context));
        return (
          <li key={`${event} ${messageId} ${position}`} className="small">
            {event === undefined ? (
              <span className="small">{words}</span>
            ) : (
              <button
                type="button"
                className="why-go row small full-width rounded tap-target"
                onClick={() => onGo(reason)}
              >
                {at === undefined ? null : <span className="flex-none faint text-right">{formatClock(at)}</span>}
                <span>{isRepeated ? `${words} (see above)` : words}</span>
              </button>
            )}
            {causes.length === 0 ? null : (
              <>
                <span className="pad-x-4 faint small-font block">because</span>
                <Steps reasons={causes} context={context} onGo={onGo} />
              </>
            )}
          </li>
        );
      })}
    </ul>
  );
}

function ExplanationText({
  explanation,
  context,
  onGo,
  onFurther,
}: { readonly explanation: Explanation } & Pick<WhyAnswerProps, "context" | "onGo" | "onFurther">) {
  const { searchedBack } = explanation;
  return (
    <>
      <p>{withNamesAsOf(explanation.reason.at, () => formatExplanation(explanation, context))}</p>
      {searchedBack === undefined ? null : (
        <p className="note">
          Traced back to {formatClock(searchedBack.to)}. Earlier causes are not shown.
          {searchedBack.canGoFurther ? (
            <>
              {" "}
              <LinkButton onPress={() => onFurther(searchedBack.to)}>Look further back</LinkButton>
            </>
          ) : (
            " There are too many events to trace further back."
          )}
        </p>
      )}
      <details open>
        <summary className="small-font">Step by step</summary>
        <Steps reasons={[explanation.reason]} context={context} onGo={onGo} />
      </details>
    </>
  );
}

interface WhyAnswerProps extends Pick<StepsProps, "context" | "onGo"> {
  /** Undefined until the answer has arrived. */
  readonly answer: WhyResult | undefined;
  readonly onClose: () => void;
  /** Called to extend the search for causes to before the time where it stopped. */
  readonly onFurther: (before: Micros) => void;
}

/** Shows why an event happened, or a loading message. */
export function WhyAnswer({ answer, context, onGo, onClose, onFurther }: WhyAnswerProps) {
  return (
    <section className="stack pad-y-1" aria-label="Why" aria-live="polite">
      <div className="row wrap justify-between">
        <h3 className="medium">Why?</h3>
        <Button kind="quiet" onClick={onClose}>
          Close
        </Button>
      </div>
      {answer === undefined ? <p className="note">Tracing causes…</p> : null}
      {answer !== undefined && answer.explanation === undefined ? (
        <p className="note">No cause was found in this run.</p>
      ) : null}
      {answer?.explanation ? (
        <ExplanationText explanation={answer.explanation} context={context} onGo={onGo} onFurther={onFurther} />
      ) : null}
    </section>
  );
}
