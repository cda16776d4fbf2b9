/** Narrates the load diagram. It uses only measurements at the playhead, so it stays true after undo and seeking. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { WorkloadConfig } from "../../../model/protocol/config/config.ts";
import type { LoadCounts, LoadHistory } from "../../../model/protocol/overload/overload.ts";
import { formatCount, formatNames } from "../../store/format.ts";
import type { Story } from "../storyTypes.ts";

/** A single second varies too much for a headline. */
const RECENT_SECONDS = 3;
/** Less than 1, because some answers arrive in the second after their request. */
const HEALTHY_ANSWER_FRACTION = 0.9;

const NO_LIMIT = "A search takes no time in this run, so a healthy replica can answer any number of searches.";

export interface OverloadNarration extends Pick<Story, "headline" | "reason" | "note"> {
  readonly phase: "idle" | "unlimited" | "calm" | "outage" | "failing" | "recovered";
}

/** Rates per second. */
interface RecentLoad extends LoadCounts {
  readonly capacity: number;
  /** The number of queued requests whose clients have given up. */
  readonly abandonedCount: number;
}

function measureRecentLoad({ samples, queues }: LoadHistory): RecentLoad {
  const recent = samples.slice(-RECENT_SECONDS);
  const mean = (name: keyof LoadCounts) =>
    recent.reduce((sum, sample) => sum + sample[name], 0) / Math.max(1, recent.length);
  return {
    requests: mean("requests"),
    // The text compares attempts with capacity, so both are the values that the chart shows.
    attempts: recent.at(-1)?.attempts ?? 0,
    skipped: mean("skipped"),
    dropped: mean("dropped"),
    answered: mean("answered"),
    capacity: recent.at(-1)?.capacity ?? Number.POSITIVE_INFINITY,
    abandonedCount: queues.reduce((sum, { abandoned }) => sum + abandoned, 0),
  };
}

function explainLoad({ requests, attempts, capacity, dropped, abandonedCount }: RecentLoad): string | undefined {
  if (capacity === 0) return "No replica could process searches in the last second.";
  if (abandonedCount === 0 && dropped > 0)
    return "The replicas drop searches that have waited too long, and work on newer searches.";
  if (abandonedCount === 0)
    return attempts > capacity ? "More searches arrive than the replicas can process." : undefined;
  const waste = "Replicas are working on searches whose clients have given up.";
  if (requests > capacity) return `The load is above capacity. ${waste}`;
  if (attempts > capacity) return `Retries keep the load above capacity. ${waste}`;
  return "The load is within capacity now, but clearing the backlog of abandoned searches can take a minute or more.";
}

const describeReplicas = (ids: readonly ReplicaId[], state: string) =>
  `${formatNames(ids)} ${ids.length === 1 ? "is" : "are"} ${state}`;

function describeOutage(stoppedIds: readonly ReplicaId[], pausedIds: readonly ReplicaId[]): string {
  if (pausedIds.length === 0) return describeReplicas(stoppedIds, "down");
  return describeReplicas(stoppedIds, pausedIds.length === stoppedIds.length ? "paused" : "down or paused");
}

/** False if searches take no time. The seconds in which no replica could search say nothing about that. */
function hasCapacityLimit({ samples }: LoadHistory): boolean {
  const sample = samples.findLast(({ capacity }) => capacity !== 0);
  return sample === undefined || sample.capacity !== undefined;
}

function narrateFailure(load: RecentLoad, restartedIds: readonly ReplicaId[] | undefined): OverloadNarration {
  const amount = load.answered < load.requests / 2 ? "most" : "some";
  const isMetastable = load.abandonedCount > 0 && load.requests <= load.capacity && load.attempts > load.capacity;
  return {
    phase: "failing",
    headline: `${restartedIds === undefined ? "Every replica is up" : describeReplicas(restartedIds, "back")}, but ${amount} searches fail.`,
    reason: explainLoad(load) ?? "In the last few seconds, clients sent more searches than were answered in time.",
    ...(isMetastable && { note: "An overload that sustains itself is called a metastable failure." }),
  };
}

/** `stoppedIds` are the replicas that are down or paused now, which the samples show up to a second later. */
export function narrateOverload(
  history: LoadHistory,
  stoppedIds: readonly ReplicaId[],
  pausedIds: readonly ReplicaId[] = [],
): OverloadNarration {
  const load = measureRecentLoad(history);
  const isFallingBehind =
    history.samples.length >= RECENT_SECONDS && load.answered < Math.floor(load.requests * HEALTHY_ANSWER_FRACTION);
  const isFailing = load.abandonedCount > 0 || isFallingBehind;
  const isLimited = hasCapacityLimit(history);
  // Whether the capacity is limited is known only from the first sample on.
  if (stoppedIds.length > 0 && history.samples.length > 0) {
    return {
      phase: isLimited ? "outage" : "unlimited",
      headline: `${describeOutage(stoppedIds, pausedIds)}${isFailing ? ", and searches are failing" : ""}.`,
      reason:
        isLimited || load.capacity === 0
          ? (explainLoad(load) ?? "The cluster has less capacity for the same load.")
          : NO_LIMIT,
    };
  }
  if (load.requests === 0)
    return {
      phase: "idle",
      headline: "There is no load to show.",
      reason: "No recent reads or searches have been measured.",
    };
  if (!isLimited && load.abandonedCount === 0)
    return {
      phase: "unlimited",
      headline: isFailing ? "Searches fail, but not because of the load." : "This cluster has no capacity limit.",
      reason: NO_LIMIT,
    };
  const restartedIds = history.samples.findLast((sample) => sample.stopped.length > 0)?.stopped;
  if (isFailing) return narrateFailure(load, restartedIds);
  const reason =
    explainLoad(load) ?? "The load is within capacity, so searches are answered before their clients give up.";
  return restartedIds === undefined
    ? { phase: "calm", headline: "The replicas keep up with the load.", reason }
    : { phase: "recovered", headline: `${describeReplicas(restartedIds, "back")}, and searches succeed.`, reason };
}

/** Warns while `maxOpen` sheds load, because the chart then understates the demand. */
export function describeClientLimit(
  history: LoadHistory,
  { maxOpen, retries = 0 }: WorkloadConfig,
): string | undefined {
  if (measureRecentLoad(history).skipped === 0) return undefined;
  const effect = retries > 0 ? "can hide a retry storm" : "lowers the load";
  return `Clients skip requests at their limit of ${formatCount(maxOpen)} in flight (workload.maxInFlight). This ${effect}.`;
}
