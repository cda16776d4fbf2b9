/** The explanation of an event: its tested causes or a paragraph, and a list of its steps, which lead to their events. */

import { formatClock } from "../../../../base/formatTime.ts";
import type { Micros } from "../../../../base/units.ts";
import type { Reason } from "../../../../model/protocol/events/chronicle.ts";
import { withNamesAsOf } from "../../../names/shownNames.ts";
import { formatExplanation } from "../../../narration/events/causalExplanation.ts";
import { describeClaim } from "../../../narration/events/claimText.ts";
import type { NarrationContext } from "../../../narration/events/eventText.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { CauseList } from "./CauseList.tsx";
import type { WhyResult } from "./useExplanation.ts";
import type { CausesResult } from "./useOutcomeCauses.ts";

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

function EventChain({ answer, context, onGo, onFurther }: WhyAnswerProps) {
  if (answer === undefined) return <p className="note">Tracing the events…</p>;
  if (answer.explanation === undefined) return <p className="note">No chain of events was found in this run.</p>;
  const { reason, searchedBack } = answer.explanation;
  return (
    <>
      <Steps reasons={[reason]} context={context} onGo={onGo} />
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
    </>
  );
}

interface WhyAnswerProps extends Pick<StepsProps, "context" | "onGo"> {
  /** Undefined until the answer has arrived. */
  readonly answer: WhyResult | undefined;
  /** Undefined unless the question is about an outcome. */
  readonly causes: CausesResult | undefined;
  readonly onClose: () => void;
  /** Called to extend the search for causes to before the time where it stopped. */
  readonly onFurther: (before: Micros) => void;
}

/** Shows why an event happened, or a loading message. */
export function WhyAnswer(props: WhyAnswerProps) {
  const { answer, causes, context, onClose } = props;
  const explanation = answer?.explanation;
  return (
    <section className="stack pad-y-1" aria-label="Why" aria-live="polite">
      <div className="row wrap justify-between">
        <h3 className="medium">Why?</h3>
        <Button kind="quiet" onClick={onClose}>
          {causes?.isDone === false ? "Cancel" : "Close"}
        </Button>
      </div>
      {causes !== undefined ? (
        <CauseList result={causes} />
      ) : (
        explanation && <p>{withNamesAsOf(explanation.reason.at, () => formatExplanation(explanation, context))}</p>
      )}
      <details open={causes === undefined || causes.obstacle !== undefined}>
        <summary className="small-font">{causes === undefined ? "Step by step" : "Details"}</summary>
        <EventChain {...props} />
      </details>
    </section>
  );
}
