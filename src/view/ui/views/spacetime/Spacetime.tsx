/** The message diagram with its toolbar, the selection's details and the answer to "Why?". Loaded lazily. */
import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from "react";
import { deepEqual } from "../../../../base/equality.ts";
import { addTime, micros, millis } from "../../../../base/units.ts";
import type { Explanation, Reason, WhyQuestion } from "../../../../model/protocol/events/chronicle.ts";
import type { OutcomeCauses } from "../../../../model/protocol/events/outcomeCauses.ts";
import type { EventsAndMessages } from "../../../narration/messageDiagram/routineFolding.ts";
import { selectFollowedId } from "../../../store/following/followedItem.ts";
import type { DiagramSelection } from "../../../store/openViews.ts";
import { getShownShard } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useNarrationContext } from "../../shared/hooks/narrationContext.ts";
import { buildQuestion, goTo, isDrawn } from "./diagramSelection.ts";
import { ScrollingFigure } from "./ScrollingFigure.tsx";
import { SelectionDetails } from "./SelectionDetails.tsx";
import { Toolbar } from "./Toolbar.tsx";
import { type DiagramRequest, useDiagramContent } from "./useDiagramContent.ts";
import { AT_PLAYHEAD, useDiagramPosition } from "./useDiagramPosition.ts";
import { useExplanation } from "./useExplanation.ts";
import { useOutcomeCauses } from "./useOutcomeCauses.ts";
import { WhyAnswer } from "./WhyAnswer.tsx";
import "./spacetime.css";

/** "Look further back" multiplies the time range searched for causes by this factor. */
const LOOKBACK_FACTOR = 5;
/** A page that opens at an event goes on for this long, to show what the event led to. */
const TIME_AFTER_TARGET = millis(30);

/** The followed item, unless another shard holds it. */
function selectDiagramItem(state: ViewState): string | undefined {
  const shard = getShownShard(state);
  return (state.followedItem?.shard ?? shard) === shard ? selectFollowedId(state) : undefined;
}

function listPinned(selection: DiagramSelection | undefined, explanation: Explanation | undefined): EventsAndMessages {
  const { events = [], messages = [] } = explanation ?? {};
  return {
    events: new Set([...events.map(({ id }) => id), ...(selection?.kind === "event" ? [selection.event] : [])]),
    messages: new Set([...messages.map(({ id }) => id), ...(selection?.kind === "message" ? [selection.flight] : [])]),
  };
}

/** The row or arrow that an answer is about. Without one, it is the first cause that has a row. */
function findSubject(question: WhyQuestion, explanation: Explanation | undefined): DiagramSelection | undefined {
  if (question.kind === "event" || question.kind === "message") return question;
  const event = explanation?.events.find(({ id }) => id === explanation.reason.event) ?? explanation?.events.at(-1);
  return event && { kind: "event", at: event.at, event: event.id };
}

/** A read is explained by its answer, whereas a lost write is best read from its beginning. */
function findOpeningStep({
  steps: { steps },
  request,
}: NonNullable<OutcomeCauses["victim"]>): DiagramSelection | undefined {
  const answer = steps.findLast(
    ({ step }) => step.kind === "client" && step.operation.kind === "read" && step.operation.requestId === request,
  );
  const step = answer ?? steps[0];
  return step && { kind: "event", at: step.at, event: step.id };
}

export default function Spacetime({ isNarrow }: { readonly isNarrow: boolean }): ReactNode {
  const services = useServices();
  const { store } = services;
  const { askWhy, selectInSpacetime } = store.getState();
  const context = useNarrationContext();
  const causes = useOutcomeCauses();
  const isSearching = causes?.isDone === false;
  const victim = causes?.isDone ? causes.causes?.victim : undefined;
  const followedId = useViewState((state) => victim?.item.id ?? selectDiagramItem(state));
  const itemName = useViewState(({ followedItem }) => (victim?.item ?? followedItem)?.latest?.payload.name);
  const selection = useViewState((state) => state.spacetimeSelection);
  const why = useViewState((state) => state.why);
  const answer = useExplanation();
  const explanation = answer?.explanation;
  const [{ pageEnds, target, ...position }, move] = useDiagramPosition();
  const scope = position.isWidened ? "everything" : position.scope;
  const [pixelsPerMs, setPixelsPerMs] = useState<number>();
  const [itemId, until] = [scope === "item" ? followedId : undefined, pageEnds.at(-1)];
  // Only the heartbeats explain when a timeout begins.
  const showsRoutine = pixelsPerMs !== undefined;
  const request = useMemo(
    (): DiagramRequest => ({ itemId, victim, until, showsRoutine, pinned: listPinned(target, explanation) }),
    [itemId, victim, until, showsRoutine, target, explanation],
  );
  const { answer: loaded, problem } = useDiagramContent(request);
  const isLoading = loaded === undefined || isSearching || loaded.request.victim !== victim;
  const content = isLoading ? undefined : loaded.content;
  const showsVictim = victim !== undefined && itemId !== undefined;

  useEffect(() => {
    if (victim !== undefined) move({ pageEnds: [], target: findOpeningStep(victim), scope: "item", isWidened: false });
  }, [victim, move]);

  const hasOwnSubject = isSearching || victim !== undefined;
  useEffect(() => {
    if (answer === undefined || hasOwnSubject) return;
    // During playback, the explained event would scroll away.
    const { isPlaying, virtualNow } = store.getState();
    move({ target: findSubject(answer.question, answer.explanation), ...(isPlaying && { pageEnds: [virtualNow] }) });
  }, [answer, hasOwnSubject, move, store]);

  // A link may select something that the diagram does not show.
  const reveal = useEffectEvent((chosen: DiagramSelection): void => {
    if (!isDrawn(content, chosen)) move({ target: chosen });
  });
  useEffect(() => selection && reveal(selection), [selection]);

  // A target that is missing is looked for on the page that ends with it, and then among all events.
  const isMissing = !isLoading && loaded.request === request && target && !isDrawn(content, target);
  useEffect(() => {
    if (!isMissing || target === undefined || target.at > store.getState().virtualNow) return;
    const end = addTime(target.at, TIME_AFTER_TARGET);
    if (until !== end) move({ pageEnds: [end] });
    else if (itemId !== undefined) move({ isWidened: true });
  }, [isMissing, target, until, itemId, move, store]);

  const showReason = ({ event, at }: Reason): void => {
    if (event === undefined || at === undefined) return;
    selectInSpacetime({ kind: "event", at, event });
    move({ target: { kind: "event", at, event } });
    if (at > store.getState().virtualNow) goTo(services, at, event);
  };
  const isBehindPlayhead = useViewState(({ virtualNow }) => until !== undefined && until < virtualNow);
  const showPages = (ends: typeof pageEnds): void => move({ pageEnds: ends, target: undefined });
  const isExplained = selection !== undefined && deepEqual(why, buildQuestion(selection, content));
  const firstAt = content?.steps[0]?.at;
  return (
    <section className="spacetime column gap-0 border-above" aria-label="Message diagram">
      <Toolbar
        content={content}
        title={itemId === undefined ? "Messages in the cluster" : (itemName ?? itemId)}
        scope={followedId === undefined ? undefined : scope}
        onScope={(chosen) => move({ ...AT_PLAYHEAD, scope: chosen, isWidened: false })}
        pixelsPerMs={pixelsPerMs}
        onScale={setPixelsPerMs}
        isNarrow={isNarrow}
      />
      <div className="spacetime-parts" data-causes={causes === undefined ? undefined : ""}>
        {content === undefined ? (
          <p className="spacetime-empty note grow" role="status">
            {problem !== undefined
              ? `The diagram could not be drawn: ${problem}`
              : isLoading
                ? "Drawing the diagram…"
                : "There are no steps yet. They appear here after your first write or read."}
          </p>
        ) : (
          <ScrollingFigure
            content={content}
            pixelsPerMs={pixelsPerMs}
            explanation={showsVictim ? undefined : explanation}
            target={target}
            isTurningPage={loaded?.request.until !== until}
            onScrollBack={() =>
              !showsVictim && store.getState().isPlaying && until === undefined && showPages([content.now])
            }
            earlier={
              loaded?.hasEarlier && firstAt !== undefined ? (
                <Button className="spacetime-page" onClick={() => showPages([...pageEnds, firstAt])}>
                  Earlier steps
                </Button>
              ) : null
            }
            later={
              isBehindPlayhead ? (
                <Button className="spacetime-page" onClick={() => showPages(pageEnds.slice(0, -1))}>
                  {pageEnds.length > 1 ? "Later steps" : "Back to the playhead"}
                </Button>
              ) : null
            }
          />
        )}
        {selection === undefined && why === undefined ? null : (
          <div className="spacetime-details scroll-y flex-none border-above pad-x-3">
            {selection && !isExplained && <SelectionDetails selection={selection} content={content} />}
            {why && (
              <WhyAnswer
                answer={answer}
                causes={causes}
                context={context}
                onGo={showReason}
                onClose={() => askWhy(undefined)}
                onFurther={(before) => askWhy({ ...why, lookback: micros((why.at - before) * LOOKBACK_FACTOR) })}
              />
            )}
          </div>
        )}
      </div>
    </section>
  );
}
