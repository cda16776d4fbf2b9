/**
 * Announces the story and its question to screen readers, at most every two real seconds, and turning points while the
 * list of events is open. Outdated text is removed, because a screen reader could read it later as if it were true.
 */
import { useEffect, useState } from "react";
import type { ReplicaId } from "../../../base/ids.ts";
import type { ClusterEvent } from "../../../model/protocol/events.ts";
import type { RunFacts } from "../../store/runFacts.ts";
import { showsShards } from "../../store/shownShard.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { sentenceOf, weightOf } from "../../store/words.ts";
import { useServices } from "../appContext.ts";
import { storyToTell } from "../shownStory.ts";
import type { OwnRequest } from "./ownNews.ts";

/**
 * The turning points to announce: all but elections that a replica repeats without success. `told` has the replicas
 * whose election was announced since the last command or new leader; this function updates it.
 */
export function newsOf(turns: readonly ClusterEvent[], told: Set<ReplicaId>): readonly ClusterEvent[] {
  return turns.filter((event) => {
    const { fact } = event;
    if (fact.kind === "becameLeader" || fact.kind === "commandDone") told.clear();
    // The breaking of a promise that these settings never gave is not announced, because its consequences are.
    if (fact.kind === "verdictBroken" && !fact.promised) return false;
    if (event.source !== "replica") return true;
    // A candidate that gives up is not announced, because its election was.
    if (fact.kind === "steppedDown" && fact.was !== "leader") return false;
    if (fact.kind !== "electionStarted") return true;
    const isNew = !told.has(event.replicaId);
    told.add(event.replicaId);
    return isNew;
  });
}

/** Shortest real time in milliseconds between two announcements. */
const PAUSE = 2_000;

/** Limit of sentences in one announcement; the newest ones are used. */
const MOST = 3;

/** The turning points in the feed after the event with this number. */
export function turnsSince(feed: readonly ClusterEvent[], sequence: number): readonly ClusterEvent[] {
  return feed.filter((event) => event.sequence > sequence && weightOf(event) === "turn");
}

/** Combines several sentences into one announcement for screen readers. */
export function announcement(sentences: readonly string[]): string {
  const left = sentences.length - MOST;
  const said = sentences.slice(-MOST).join(". ");
  return left > 0 ? `${left} more events, then: ${said}.` : `${said}.`;
}

/** Sentences about turning points and a person's own requests; simpler ones if their code could not be loaded. */
async function sentencesOf(
  turns: readonly ClusterEvent[],
  state: () => ViewState,
  before: OwnRequest,
  now: OwnRequest,
): Promise<readonly string[]> {
  try {
    // This code is late because it needs the catalogue, for the names of items.
    const { requestNews, tellTurns } = await import("./tellTurns.ts");
    // Sentences about the person's own requests are last, because the last ones are announced when there are too many.
    return [...tellTurns(turns, state), ...requestNews(before, now)];
  } catch {
    return turns.map((event) => sentenceOf(event, state().lanes));
  }
}

/** A text that identifies the run, its branch and the shown shard. Events are numbered separately in each. */
function placeOf({ runId, travelled, store }: Pick<RunFacts, "runId" | "travelled" | "store">): string {
  return `${runId} ${travelled.branch} ${store?.shown}`;
}

/** True when `now` shows another run, branch or question than `before`. */
function isElsewhere(now: ViewState, before: ViewState): boolean {
  return now.question !== before.question || placeOf(now) !== placeOf(before);
}

/** The story in the words on the page. A presentation announces its own. */
function storyWords(state: ViewState): string {
  const story = state.presents ? undefined : storyToTell(state);
  return story === undefined ? "" : [story.sentence, story.reason, story.question].filter(Boolean).join(" ");
}

/** True while a person has opened the list of events. The picture of all shards has none. */
function readsEvents(state: ViewState): boolean {
  return state.sheetOpen && state.panel === "events" && !showsShards(state);
}

/** The invisible element with announcements for screen readers. */
export function LiveRegion() {
  const { store } = useServices();
  const [text, setText] = useState("");
  useEffect(() => {
    let heardTo = store.getState().feed.at(-1)?.sequence ?? -1;
    let place = placeOf(store.getState());
    let asked: OwnRequest = store.getState();
    let story = storyWords(store.getState());
    const told = new Set<ReplicaId>();
    const timer = setInterval(() => {
      const { feed, receipts, searches } = store.getState();
      const now = placeOf(store.getState());
      const newest = feed.at(-1)?.sequence ?? heardTo;
      const isSame = now === place;
      const turns = isSame && readsEvents(store.getState()) ? newsOf(turnsSince(feed, heardTo), told) : [];
      const [before, after] = [asked, { receipts, searches }];
      place = now;
      heardTo = newest;
      asked = after;
      const hasOwn = isSame && (before.receipts !== receipts || before.searches !== searches);
      const shown = storyWords(store.getState());
      const news = shown === story ? "" : shown;
      story = shown;
      if (turns.length === 0 && !hasOwn) return setText(news);
      setText("");
      const asOf = store.getState();
      void sentencesOf(turns, store.getState, before, after).then((sentences) => {
        const isValid = sentences.length > 0 && !isElsewhere(store.getState(), asOf);
        setText(isValid ? `${news} ${announcement(sentences)}`.trim() : news);
      });
    }, PAUSE);
    const leave = store.subscribe((state, previous) => {
      if (isElsewhere(state, previous)) setText("");
    });
    return () => {
      clearInterval(timer);
      leave();
    };
  }, [store]);
  return (
    <div className="only-read" aria-live="polite">
      {text}
    </div>
  );
}
