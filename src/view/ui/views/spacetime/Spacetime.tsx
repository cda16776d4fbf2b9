/** The space-time view: a message diagram with its toolbar, event list and causal explanations. Loaded lazily. */

import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { assertDefined } from "../../../../base/assert.ts";
import { micros } from "../../../../base/units.ts";
import type {
  ChronicleEvent,
  ChronicleMessage,
  Reason,
  WhyQuestion,
} from "../../../../model/protocol/events/chronicle.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { seekTo } from "../../../controllers/timeline/seek.ts";
import type { RunSegment } from "../../../layout/events/spacetime.ts";
import type { DiagramHit } from "../../../layout/events/spacetimeLayout.ts";
import type { NarrationContext } from "../../../narration/events/eventText.ts";
import type { DiagramSelection } from "../../../store/openViews.ts";
import { getShownShard } from "../../../store/shards/shardSelection.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { type AppServices, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { createNarrationContext, useNarrationContext } from "../../shared/hooks/narrationContext.ts";
import { CompactCluster } from "../parts/compactCluster/CompactCluster.tsx";
import { DiagramView } from "./diagramView.ts";
import { EventList } from "./EventList.tsx";
import { describeDiagramEvent, describeMessageTiming } from "./eventText.ts";
import { createSpacetimeStore, type SpacetimeStore } from "./spacetimeStore.ts";
import { Toolbar } from "./Toolbar.tsx";
import { WhyAnswer } from "./WhyAnswer.tsx";
import "./spacetime.css";

/** "Look further back" multiplies the time range searched for causes by this factor. */
const LOOKBACK_FACTOR = 5;

/** Sends each question "why?" to the session, and stores its answer. A later question replaces an earlier one. */
function useExplanations(services: AppServices, diagram: SpacetimeStore): void {
  const why = useViewState((state) => state.why);
  useEffect(() => {
    if (why === undefined) {
      diagram.setState({ answer: { kind: "none" } });
      return;
    }
    let isLate = false;
    diagram.setState({ answer: { kind: "asking" } });
    void notifyOnError(services, () => services.session.query("why", why)).then((explanation) => {
      if (isLate) return;
      diagram.setState({ answer: explanation === undefined ? { kind: "unknown" } : { kind: "told", explanation } });
    });
    return () => {
      isLate = true;
    };
  }, [services, diagram, why]);
}

/** Moves the playhead to the time right after an event. */
function goTo(services: AppServices, event: ChronicleEvent): Promise<void> {
  const shard = getShownShard(services.store.getState());
  return seekTo(services, event.id > 0 ? { shard, event: event.id } : { shard, at: event.at, sequence: -event.id });
}

/** The message that caused an event; undefined if there is none, or if it is not loaded. */
function messageBehind({ trigger }: ChronicleEvent, { messages }: RunSegment): ChronicleMessage | undefined {
  return trigger.kind === "message" ? messages.find(({ id }) => id === trigger.messageId) : undefined;
}

/** Returns the selection's description, its "why?" query and the events that the user can jump to. */
function describeSelection(chosen: DiagramSelection, passage: RunSegment, context: NarrationContext) {
  if (chosen.kind === "event") {
    const event = passage.events.find(({ id }) => id === chosen.event);
    if (event === undefined) return undefined;
    const question: WhyQuestion = { kind: "event", at: event.at, event: event.id };
    const words = describeDiagramEvent(event, messageBehind(event, passage), context);
    return { words, question, goals: [{ event, label: "Jump to event" }] };
  }
  const message = passage.messages.find(({ id }) => id === chosen.flight);
  if (message === undefined) return undefined;
  const { id: flight, sentAt, sentIn, arrivedIn, lost } = message;
  const question: WhyQuestion = {
    kind: "message",
    at: lost !== undefined && lost.at > sentAt ? lost.at : sentAt,
    flight,
  };
  const ends = passage.events.filter(({ id }) => id === sentIn || id === arrivedIn);
  const goals = ends.map((event) => ({
    event,
    label: event.id === sentIn ? "Jump to send" : "Jump to arrival",
  }));
  return { words: describeMessageTiming(message), question, goals };
}

/** The selected event or message, with buttons for it. */
function SelectionDetails({ diagram }: { readonly diagram: SpacetimeStore }) {
  const services = useServices();
  const chosen = useViewState((state) => state.spacetimeSelection);
  const passage = useStore(diagram, (state) => state.passage);
  const context = useNarrationContext();
  const askWhy = useViewState((state) => state.askWhy);
  const about = chosen && describeSelection(chosen, passage, context);
  if (about === undefined) return null;
  return (
    <section className="pad-y-1 stack border-below" aria-label="Selection">
      <p>{about.words}</p>
      <div className="buttons">
        <Button kind="main" onClick={() => askWhy(about.question)}>
          Why?
        </Button>
        {about.goals.map(({ event, label }) => (
          <Button key={label} onClick={() => void goTo(services, event)}>
            {label}
          </Button>
        ))}
      </div>
    </section>
  );
}

function describeHover(pointed: DiagramHit | undefined, diagram: SpacetimeStore, services: AppServices): string {
  if (pointed === undefined) return "";
  if (pointed.kind === "message") return describeMessageTiming(pointed.arrow.message);
  const { event } = pointed;
  return describeDiagramEvent(
    event,
    messageBehind(event, diagram.getState().passage),
    createNarrationContext(services.store.getState),
  );
}

const PAN_KEYS: Readonly<Record<string, number>> = {
  ArrowLeft: -0.15,
  ArrowUp: -0.15,
  ArrowRight: 0.15,
  ArrowDown: 0.15,
  PageUp: -0.8,
  PageDown: 0.8,
};

/** Creates the drawn part of the diagram, and handles its keys. */
function useDiagram(services: AppServices, diagram: SpacetimeStore) {
  const surface = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const hint = useRef<HTMLParagraphElement>(null);
  const [view, setView] = useState<DiagramView>();
  useEffect(() => {
    const made = new DiagramView({
      services,
      diagram,
      surface: assertDefined(surface.current, "the diagram's surface"),
      canvas: assertDefined(canvas.current, "the diagram's canvas"),
      onPoint: (pointed) => {
        if (hint.current !== null) hint.current.textContent = describeHover(pointed, diagram, services);
      },
      onChoose: (pointed) => choose(services, diagram, pointed),
    });
    setView(made);
    return () => made.destroy();
  }, [services, diagram]);
  const onKey = (event: KeyboardEvent) => {
    const pan = PAN_KEYS[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (pan !== undefined) view?.panBy(pan);
    else if (event.key === "+" || event.key === "=") view?.zoomBy(1.6);
    else if (event.key === "-") view?.zoomBy(1 / 1.6);
    else if (event.key === "End") diagram.setState({ isFollowing: true });
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return { surface, canvas, hint, view, onKey };
}

function select({ store }: AppServices, diagram: SpacetimeStore, spacetimeSelection: DiagramSelection): void {
  diagram.setState({ isFollowing: false });
  store.getState().selectInSpacetime(spacetimeSelection);
}

/** Selects the thing that was clicked. The playhead moves to an event; a message is also highlighted on the stage. */
function choose(services: AppServices, diagram: SpacetimeStore, pointed: DiagramHit): void {
  if (pointed.kind === "event") {
    select(services, diagram, { kind: "event", at: pointed.event.at, event: pointed.event.id });
    void goTo(services, pointed.event);
    return;
  }
  const { id: messageId, from, to, sentAt } = pointed.arrow.message;
  select(services, diagram, { kind: "message", at: sentAt, flight: messageId });
  services.store.getState().select({ kind: "message", messageId, from, to, sentAt });
}

/** Scrolls the event being explained into view, or else the selection with which the diagram opens. */
function useRevealExplainedEvent(diagram: SpacetimeStore, view: DiagramView | undefined): void {
  const { store } = useServices();
  const explainedAt = useViewState(({ why }) => why?.at);
  useEffect(() => {
    const at = explainedAt ?? store.getState().spacetimeSelection?.at;
    const { from, to } = diagram.getState().window;
    if (at !== undefined && (at < from || at > to)) view?.show(at);
  }, [store, diagram, view, explainedAt]);
}

/**
 * The space-time diagram: a line for each replica and client along the timeline, and arrows for messages. React renders
 * the containers and texts; {@link DiagramView} draws.
 */
export default function Spacetime({ isNarrow }: { readonly isNarrow: boolean }) {
  const services = useServices();
  const [diagram] = useState(createSpacetimeStore);
  const { surface, canvas, hint, view, onKey } = useDiagram(services, diagram);
  const answer = useStore(diagram, (state) => state.answer);
  const askWhy = useViewState((state) => state.askWhy);
  const hasStage = useViewState(({ view }) => view === "both") && !isNarrow;
  useExplanations(services, diagram);
  useRevealExplainedEvent(diagram, view);
  const context = useNarrationContext();
  const go = ({ event, at }: Reason) => {
    if (event === undefined || at === undefined) return;
    select(services, diagram, { kind: "event", at, event });
    view?.show(at);
  };
  return (
    <section className="spacetime stack gap-0 border-above" aria-label="Space-time diagram">
      {hasStage ? null : <CompactCluster />}
      <Toolbar diagram={diagram} view={view} isNarrow={isNarrow} />
      <div className="relative">
        <div
          className="spacetime-surface fill-parent"
          ref={surface}
          role="slider"
          tabIndex={0}
          aria-label="Visible part of the space-time diagram"
          aria-valuemin={0}
          aria-valuemax={0}
          aria-valuenow={0}
          aria-description="Arrow keys pan, plus and minus zoom, and End returns to the playhead. The events are listed after the diagram."
          onKeyDown={onKey}
        >
          <canvas className="fill-parent full-width full-height" ref={canvas} />
        </div>
        <p className="spacetime-hint small raised" ref={hint} aria-hidden="true" />
      </div>
      <div className="scroll-y border-above pad-y-2 pad-x-3">
        <SelectionDetails diagram={diagram} />
        <WhyAnswer
          answer={answer}
          context={context}
          onGo={go}
          onClose={() => askWhy(undefined)}
          onFurther={(before) => {
            const { why } = services.store.getState();
            if (why !== undefined) askWhy({ ...why, lookback: micros((why.at - before) * LOOKBACK_FACTOR) });
          }}
        />
        <EventList
          diagram={diagram}
          context={context}
          onChoose={(event) => {
            select(services, diagram, { kind: "event", at: event.at, event: event.id });
            view?.show(event.at);
          }}
        />
      </div>
    </section>
  );
}
