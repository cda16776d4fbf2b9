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
  readonly storedText: string;
  /** What searches see of it, such as "120 indexed, 3 s left". */
  readonly searchableText: string;
  /**
   * Each replaces both texts in a small box: `shortText` has about sixteen characters, and `shortestText` about ten.
   */
  readonly shortText: string;
  readonly shortestText: string;
  /** The filled part of the bar, from 0 to 1; undefined if the progress is withheld. */
  readonly progress: number | undefined;
}

/**
 * What the indicator leaves out so that it does not answer a lesson's question. With "outcome" it gives the time of the
 * next refresh, but not its effect, and no progress of a rebuild. With "time" it also omits the time of the refresh.
 */
export type HiddenSpoiler = "outcome" | "time" | undefined;

/** The indicator withholds facts from the start of a lesson until the user has answered the question. */
export function selectWithheld(state: Parameters<typeof selectLessonProgress>[0]): HiddenSpoiler {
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

function describeRebuild(rebuild: IndexRebuild, vectors: number, now: Micros, withheld: HiddenSpoiler): IndexState {
  const { startedAt, readyAt, itemCount, pausedAt } = rebuild;
  const common = {
    kind: "rebuilding",
    storedText: `${formatCount(vectors)} stored`,
    shortestText: REBUILDING_LABEL,
  } as const;
  if (withheld !== undefined)
    return { ...common, searchableText: "rebuilding the index", shortText: REBUILDING_LABEL, progress: undefined };
  const remaining = timeUntil(readyAt, pausedAt ?? now);
  const shareLeft = remaining === 0 ? 0 : Math.min(1, remaining / timeBetween(startedAt, readyAt));
  // Writes that arrive during a rebuild are indexed at once.
  const shortText = `${formatCount(Math.max(0, vectors - Math.ceil(itemCount * shareLeft)))} indexed`;
  const searchableText = `${shortText}, ${pausedAt === undefined ? `${formatTimeLeft(remaining)} left` : "paused"}`;
  return { ...common, searchableText, shortText, progress: 1 - shareLeft };
}

/** Texts that are short enough for a narrow box as they are. */
function shortTexts(
  searchableText: string,
  shortestText: string,
): Pick<IndexState, "searchableText" | "shortText" | "shortestText"> {
  return { searchableText, shortText: searchableText, shortestText };
}

/** Counts writes instead of items, because an update leaves the number of items as it is. */
function describeRefreshWait(writes: number, remaining: Micros, interval: Micros, withheld: HiddenSpoiler): IndexState {
  const common = { kind: "awaitingRefresh", storedText: `${plural(writes, "write")} stored` } as const;
  if (withheld === "time") return { ...common, ...shortTexts("refresh pending", "pending"), progress: undefined };
  // A paused or busy replica refreshes late.
  if (remaining === 0) return { ...common, ...shortTexts("refresh is due", "due"), progress: 1 };
  const time = formatTimeLeft(remaining);
  const searchableText = `${withheld === undefined ? "searchable" : "next refresh"} in ${time}`;
  return {
    ...common,
    searchableText,
    shortText: `refresh in ${time}`,
    shortestText: time,
    progress: Math.max(0, 1 - remaining / interval),
  };
}

/** Undefined if the replica is down or a stand-in, or if the run has neither an index nor a refresh interval. */
export function describeIndexState(
  { replicaId, alive, status, membership, unsearchableWrites = 0 }: ReplicaFrame,
  { config: { cluster }, virtualNow }: Pick<Frame, "config" | "virtualNow">,
  withheld?: HiddenSpoiler,
): IndexState | undefined {
  if (!alive || membership === "standIn" || !hasIndexOrRefresh(cluster)) return undefined;
  const { searchIndex, refreshInterval = ZERO } = cluster;
  const { indexRebuild, refresh, vectorCount, isQuarantined, needsCatchUp } = status;
  if (indexRebuild !== undefined) return describeRebuild(indexRebuild, vectorCount, virtualNow, withheld);
  const count = formatCount(vectorCount);
  const storedText = `${count} stored`;
  if (isQuarantined || needsCatchUp)
    return { kind: "unavailable", storedText, ...shortTexts("not searchable", "not ready"), progress: 0 };
  if (refresh !== undefined && unsearchableWrites > 0)
    return describeRefreshWait(unsearchableWrites, timeUntil(refresh.dueAt, virtualNow), refreshInterval, withheld);
  const current = { kind: "current", storedText, progress: 1 } as const;
  if (refresh !== undefined && withheld !== undefined)
    return { ...current, ...shortTexts("no refresh due", "refreshed") };
  if (searchIndex !== undefined && indexSettingsOf(cluster, replicaId) === undefined)
    return { ...current, ...shortTexts("exact search", "exact") };
  return { ...current, ...shortTexts(`${count} searchable`, "searchable") };
}

/** For example "240 stored, 120 indexed, 3.0 s left". */
export function formatIndexState({ storedText, searchableText }: IndexState): string {
  return `${storedText}, ${searchableText}`;
}
