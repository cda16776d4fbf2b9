/**
 * Announces the story to screen readers at most every two seconds, along with key events while the event list is open.
 * Outdated text is cleared, because a screen reader could otherwise read it later as if it were still true.
 */
import { useEffect, useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { ClusterEvent } from "../../../../model/protocol/events/events.ts";
import { describeEvent, getEventImportance } from "../../../narration/events/eventText.ts";
import { getEventContext } from "../../../store/clusterKind.ts";
import { hasLessonText } from "../../../store/lessons/lessonText.ts";
import type { RunState } from "../../../store/runState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { useServices } from "../../shared/hooks/appContext.ts";
import { getCurrentStory } from "../../shared/hooks/shownStory.ts";
import type { UserRequests } from "./requestAnnouncements.ts";

/**
 * Drops noise such as repeated failed elections. `announced` holds the replicas whose election has been announced since
 * the last command or new leader, and is updated in place.
 */
export function filterAnnounceableEvents(
  keyEvents: readonly ClusterEvent[],
  announced: Set<ReplicaId>,
): readonly ClusterEvent[] {
  return keyEvents.filter((event) => {
    const { fact } = event;
    if (fact.kind === "becameLeader" || fact.kind === "commandDone") announced.clear();
    // Skip anomalies that the settings allow. Their consequences are announced instead.
    if (fact.kind === "verdictBroken" && !fact.promised) return false;
    if (event.source !== "replica") return true;
    // A candidate that gives up is not announced, because its election was.
    if (fact.kind === "steppedDown" && fact.was !== "leader") return false;
    if (fact.kind !== "electionStarted") return true;
    const isNew = !announced.has(event.replicaId);
    announced.add(event.replicaId);
    return isNew;
  });
}

const ANNOUNCE_INTERVAL_MS = 2_000;

/** An announcement keeps only the newest sentences. */
const MAX_SENTENCES = 3;

export function findKeyEventsSince(feed: readonly ClusterEvent[], sequence: number): readonly ClusterEvent[] {
  return feed.filter((event) => event.sequence > sequence && getEventImportance(event) === "turn");
}

/** Combines several sentences into one announcement for screen readers. */
export function joinAnnouncement(sentences: readonly string[]): string {
  const omittedCount = sentences.length - MAX_SENTENCES;
  const text = sentences.slice(-MAX_SENTENCES).join(". ");
  return omittedCount > 0 ? `${plural(omittedCount, "more event")}, then: ${text}.` : `${text}.`;
}

/** Describes key events and the user's own requests. Falls back to simpler sentences if the code fails to load. */
async function buildSentences(
  keyEvents: readonly ClusterEvent[],
  state: () => ViewState,
  before: UserRequests,
  current: UserRequests,
): Promise<readonly string[]> {
  try {
    // Loaded lazily, because it needs the catalogue for item names.
    const { describeFinishedRequests, describeKeyEvents } = await import("./eventAnnouncements.ts");
    // The user's own requests go last, so that they survive truncation.
    return [...describeKeyEvents(keyEvents, state), ...describeFinishedRequests(before, current)];
  } catch {
    return keyEvents.map((event) => describeEvent(event, getEventContext(state())));
  }
}

/** Identifies the run, branch and shard, each of which numbers its events separately. */
function getHistoryKey({ runId, extent, sharded }: Pick<RunState, "runId" | "extent" | "sharded">): string {
  return `${runId} ${extent.branch} ${sharded?.selectedShard}`;
}

/** True if the run, branch, shard or search query has changed. */
function hasContextChanged(next: ViewState, before: ViewState): boolean {
  return next.query !== before.query || getHistoryKey(next) !== getHistoryKey(before);
}

/** The story as shown on the page. Empty in a presented lesson or puzzle, which announces its own text. */
function getStoryText(state: ViewState): string {
  const story = state.isPresenting && hasLessonText(state) ? undefined : getCurrentStory(state);
  return story === undefined ? "" : [story.headline, story.reason, story.question].filter(Boolean).join(" ");
}

/** The shard overview has no event list. */
function isEventListOpen(state: ViewState): boolean {
  return state.layout.sidePanel === "events";
}

/** The invisible element with announcements for screen readers. */
export function LiveRegion() {
  const { store } = useServices();
  const [text, setText] = useState("");
  useEffect(() => {
    let heardTo = store.getState().eventFeed.at(-1)?.sequence ?? -1;
    let historyKey = getHistoryKey(store.getState());
    let requests: UserRequests = store.getState();
    let storyText = getStoryText(store.getState());
    const announced = new Set<ReplicaId>();
    const timer = setInterval(() => {
      const { eventFeed, receipts, searches } = store.getState();
      const newKey = getHistoryKey(store.getState());
      const newest = eventFeed.at(-1)?.sequence ?? heardTo;
      const isSame = newKey === historyKey;
      const keyEvents =
        isSame && isEventListOpen(store.getState())
          ? filterAnnounceableEvents(findKeyEventsSince(eventFeed, heardTo), announced)
          : [];
      const [before, after] = [requests, { receipts, searches }];
      historyKey = newKey;
      heardTo = newest;
      requests = after;
      const hasOwn = isSame && (before.receipts !== receipts || before.searches !== searches);
      const newText = getStoryText(store.getState());
      const announcement = newText === storyText ? "" : newText;
      storyText = newText;
      if (keyEvents.length === 0 && !hasOwn) return setText(announcement);
      setText("");
      const asOf = store.getState();
      void buildSentences(keyEvents, store.getState, before, after).then((sentences) => {
        const isValid = sentences.length > 0 && !hasContextChanged(store.getState(), asOf);
        setText(isValid ? `${announcement} ${joinAnnouncement(sentences)}`.trim() : announcement);
      });
    }, ANNOUNCE_INTERVAL_MS);
    const leave = store.subscribe((state, previous) => {
      if (hasContextChanged(state, previous)) setText("");
    });
    return () => {
      clearInterval(timer);
      leave();
    };
  }, [store]);
  return (
    <div className="sr-only" aria-live="polite">
      {text}
    </div>
  );
}
