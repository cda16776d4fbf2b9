/** Says how much of a replica's data its searches reflect: the state and the texts of the index indicator. */
import { formatCount, plural } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { type Micros, micros, millis, minTime, seconds, timeBetween, toSeconds, ZERO } from "../../../base/units.ts";
import { hasIndexOrRefresh, indexSettingsOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { ReplicaFrame } from "../../../model/protocol/replication/replicaFrame.ts";
import type { IndexRebuild } from "../../../model/protocol/replication/step.ts";
import { hasOpenQuestion, selectLessonProgress } from "../lessons/lessonProgress.ts";

export interface IndexState {
  readonly kind: "current" | "awaitingRefresh" | "rebuilding" | "unavailable";
  /** What the replica stores, such as "240 stored". */
  readonly stored: string;
  /** What searches see of it, such as "120 indexed, 3 s left". */
  readonly searchable: string;
  /** Each replaces both texts on a small card: `brief` has about sixteen characters, and `word` about ten. */
  readonly brief: string;
  readonly word: string;
  /** The filled part of the bar, from 0 to 1; undefined if the progress is withheld. */
  readonly share: number | undefined;
}

/**
 * What the indicator leaves out so that it does not answer a lesson's question. With "outcome" it gives the time of the
 * next refresh, but not its effect, and no progress of a rebuild. With "time" it also omits the time of the refresh.
 */
export type Withheld = "outcome" | "time" | undefined;

/** The indicator withholds facts from the start of a lesson until the user has answered the question. */
export function selectWithheld(state: Parameters<typeof selectLessonProgress>[0]): Withheld {
  const progress = selectLessonProgress(state);
  if (progress === undefined || progress.step === "watching" || progress.step === "answered") return undefined;
  if (!hasOpenQuestion(state)) return undefined;
  const asksTime = progress.lesson.scenes
    .slice(progress.sceneIndex)
    .some(({ ask }) => ask?.measure.of === "searchTime");
  return asksTime ? "time" : "outcome";
}

const COUNTDOWN_STEP = millis(100);

/** Rounds up, so that a countdown does not show zero before it ends. */
function formatTimeLeft(remaining: Micros): string {
  const rounded = micros(Math.ceil(remaining / COUNTDOWN_STEP) * COUNTDOWN_STEP);
  if (rounded < seconds(10)) return `${toSeconds(rounded).toFixed(1)} s`;
  return formatDuration(seconds(Math.ceil(toSeconds(rounded))));
}

function timeUntil(end: Micros, now: Micros): Micros {
  return timeBetween(minTime(now, end), end);
}

export const REBUILDING_LABEL = "indexing";

function describeRebuild(rebuild: IndexRebuild, vectors: number, now: Micros, withheld: Withheld): IndexState {
  const { startedAt, readyAt, items, pausedAt } = rebuild;
  const common = { kind: "rebuilding", stored: `${formatCount(vectors)} stored`, word: REBUILDING_LABEL } as const;
  if (withheld !== undefined)
    return { ...common, searchable: "rebuilding the index", brief: REBUILDING_LABEL, share: undefined };
  const remaining = timeUntil(readyAt, pausedAt ?? now);
  const shareLeft = remaining === 0 ? 0 : Math.min(1, remaining / timeBetween(startedAt, readyAt));
  // Writes that arrive during a rebuild are indexed at once.
  const brief = `${formatCount(Math.max(0, vectors - Math.ceil(items * shareLeft)))} indexed`;
  const searchable = `${brief}, ${pausedAt === undefined ? `${formatTimeLeft(remaining)} left` : "paused"}`;
  return { ...common, searchable, brief, share: 1 - shareLeft };
}

/** Texts that are short enough for a narrow card as they are. */
function shortTexts(searchable: string, word: string): Pick<IndexState, "searchable" | "brief" | "word"> {
  return { searchable, brief: searchable, word };
}

/** Counts writes instead of items, because an update leaves the number of items as it is. */
function describeWait(writes: number, remaining: Micros, interval: Micros, withheld: Withheld): IndexState {
  const common = { kind: "awaitingRefresh", stored: `${plural(writes, "write")} stored` } as const;
  if (withheld === "time") return { ...common, ...shortTexts("refresh pending", "pending"), share: undefined };
  // A paused or busy replica refreshes late.
  if (remaining === 0) return { ...common, ...shortTexts("refresh is due", "due"), share: 1 };
  const time = formatTimeLeft(remaining);
  const searchable = `${withheld === undefined ? "searchable" : "next refresh"} in ${time}`;
  return {
    ...common,
    searchable,
    brief: `refresh in ${time}`,
    word: time,
    share: Math.max(0, 1 - remaining / interval),
  };
}

/** Undefined if the replica is down, or if the run has neither an index nor a refresh interval. */
export function describeIndexState(
  { replicaId, alive, status, unsearchableWrites = 0 }: ReplicaFrame,
  { config: { cluster }, virtualNow }: Pick<Frame, "config" | "virtualNow">,
  withheld?: Withheld,
): IndexState | undefined {
  if (!alive || !hasIndexOrRefresh(cluster)) return undefined;
  const { searchIndex, refreshInterval = ZERO } = cluster;
  const { indexRebuild, refresh, vectorCount, isQuarantined, needsCatchUp } = status;
  if (indexRebuild !== undefined) return describeRebuild(indexRebuild, vectorCount, virtualNow, withheld);
  const count = formatCount(vectorCount);
  const stored = `${count} stored`;
  if (isQuarantined || needsCatchUp)
    return { kind: "unavailable", stored, ...shortTexts("not searchable", "not ready"), share: 0 };
  if (refresh !== undefined && unsearchableWrites > 0)
    return describeWait(unsearchableWrites, timeUntil(refresh.dueAt, virtualNow), refreshInterval, withheld);
  const current = { kind: "current", stored, share: 1 } as const;
  if (refresh !== undefined && withheld !== undefined)
    return { ...current, ...shortTexts("no refresh due", "refreshed") };
  if (searchIndex !== undefined && indexSettingsOf(cluster, replicaId) === undefined)
    return { ...current, ...shortTexts("exact search", "exact") };
  return { ...current, ...shortTexts(`${count} searchable`, "searchable") };
}

/** For example "240 stored, 120 indexed, 3.0 s left". */
export function formatIndexState({ stored, searchable }: IndexState): string {
  return `${stored}, ${searchable}`;
}
