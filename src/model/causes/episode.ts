/**
 * Finds the part of a run that leads to an outcome. It begins at the last healthy moment, because an earlier failover
 * decides which replica a later fault hits: that makes it a cause in logic, but teaches nothing.
 */
import { addTime, type Micros, maxTime, micros, millis, minTime, NEVER, seconds, ZERO } from "../../base/units.ts";
import { remainingReplicas } from "../cluster/membership.ts";
import type { Run } from "../cluster/run.ts";
import type { ClusterState } from "../cluster/state.ts";
import { liveLeader } from "../cluster/world.ts";
import { copyRun } from "../history/copyRun.ts";
import { addObserver } from "../observers/combineObservers.ts";
import { monitorOf } from "../observers/monitor.ts";
import { hasLeader } from "../protocol/config/clusterTraits.ts";
import type { ExecutedCommand } from "./actionCandidates.ts";
import { LOSS, type Outcome, OutcomeWatcher } from "./outcome.ts";
import type { Replayer, Work } from "./replayer.ts";

/** An episode reaches at most this far before its outcome, and this far after it. */
export const MAX_EPISODE_REACH = seconds(120);
const FIRST_LOOKBACK = seconds(8);
const LOOKBACK_FACTOR = 4;
const SAMPLE_INTERVAL = millis(100);
/** Under load some write is always under way, so replicas count as agreeing if they lag by less than this. */
const MAX_HEALTHY_LAG = seconds(1);
/** An episode begins this long before the health ends, so that a changed setting can take effect first. */
const LEAD_TIME = seconds(1);

export interface Episode {
  readonly start: Micros;
  /** A copy of the run from no later than `start`. */
  readonly origin: Run;
  /** True if the cluster had been unhealthy for longer than the limit, so that `start` is no healthy moment. */
  readonly isCutShort: boolean;
  /** By this time, the outcome had happened. */
  readonly outcomeAt: Micros;
  /** When the cluster was healthy again, or else the limit or the playhead. `run` and `watcher` stand there. */
  readonly end: Micros;
  readonly run: Run;
  readonly watcher: OutcomeWatcher;
  /** True if the limit ended the episode. */
  readonly isUnfinished: boolean;
  /** The commands that found their target, by their index. It may begin before `start`. */
  readonly executed: ReadonlyMap<number, ExecutedCommand>;
}

/** The term in which all replicas work together, or 0 without a leader. Undefined while a fault disturbs them. */
function findUndisturbedTerm(state: ClusterState): number | undefined {
  const { network, group, config } = state;
  const replicas = remainingReplicas(state);
  const isDisturbed = replicas.some(
    ({ alive, conditions, disk }) =>
      !alive || conditions.paused || conditions.refusesWrites || (disk.damaged ?? disk.leaderlessDisk?.damaged),
  );
  if (isDisturbed || network.partitions.length + network.linkFaults.length + (group?.requests.length ?? 0) > 0)
    return undefined;
  // Correcting a clock does not correct the timestamps that it has given.
  if (!hasLeader(config.cluster)) return monitorOf(state).verdicts?.withdrawals.clocks ? undefined : 0;
  const term = liveLeader(state)?.status.currentTerm;
  return replicas.every(({ status }) => status.currentTerm === term) ? term : undefined;
}

/** Samples a run, and tells at which recent moment it was healthy. */
class HealthGauge {
  #span: { readonly term: number; readonly since: Micros } | undefined;

  sample(state: ClusterState, at: Micros): Micros | undefined {
    const term = findUndisturbedTerm(state);
    const lag = term === undefined ? NEVER : Math.max(...monitorOf(state).lanesAt(state, at).lag);
    if (term === undefined || lag > MAX_HEALTHY_LAG) this.#span = undefined;
    else if (term !== this.#span?.term) this.#span = { term, since: at };
    if (this.#span === undefined || at - lag < this.#span.since) return undefined;
    return maxTime(this.#span.since, micros(at - lag - LEAD_TIME));
  }
}

function recordCommands(state: ClusterState): Episode["executed"] {
  const executed = new Map<number, ExecutedCommand>();
  addObserver(state, {
    fact: ({ fact }) => {
      const index = state.commands.length - 1;
      if ((fact.kind !== "commandDone" && fact.kind !== "commandIgnored") || executed.has(index)) return;
      const { command } = fact;
      const isResolved = command.kind !== "aimed" && command.kind !== "nextMessage" && command.kind !== "leftOut";
      // The run also issues commands of its own, such as random faults.
      const isGiven = fact.kind === "commandIgnored" || (fact.by ?? "script") === "script";
      if (isResolved && isGiven && state.commands[index]?.at === state.now)
        executed.set(index, { command, leader: liveLeader(state)?.id, link: "link" in fact ? fact.link : undefined });
    },
  });
  return executed;
}

/** Follows the run from `from` on. Returns "earlier" if the episode begins before that. */
function* scan(replayer: Replayer, outcome: Outcome, from: Micros, now: Micros): Work<Episode | "earlier" | undefined> {
  const origin = yield* replayer.restore(from);
  const run = copyRun(origin, replayer.dataset);
  const watcher = new OutcomeWatcher(run.state, outcome);
  const gauge = new HealthGauge();
  const executed = recordCommands(run.state);
  const isRead = outcome.victim !== undefined && outcome.guarantee !== LOSS;
  let at = from;
  let healthyAt: Micros | undefined;
  // Samples are regular, except that they skip idle time, and that one comes just before each command.
  const step = function* (): Work<Micros | undefined> {
    const beforeCommand = (replayer.timeline.inputs.commands[run.commands.length]?.at ?? NEVER) - 1;
    at = micros(Math.min(Math.max(at + SAMPLE_INTERVAL, run.dueAt), now, beforeCommand > at ? beforeCommand : NEVER));
    yield* replayer.advance(run, at);
    return gauge.sample(run.state, at);
  };
  // A violation without a victim is the first one only from its own time on.
  while (!watcher.hasOutcome() || (outcome.victim === undefined && at <= outcome.at)) {
    if (at >= now || (isRead && watcher.endedAt !== undefined)) return undefined;
    const moment = yield* step();
    if (!watcher.hasOutcome() && !(isRead && at > outcome.at)) healthyAt = moment ?? healthyAt;
  }
  const outcomeAt = at;
  const earliest = micros(outcomeAt - MAX_EPISODE_REACH);
  if (healthyAt === undefined && from > maxTime(earliest, ZERO)) return "earlier";
  const start = maxTime(healthyAt ?? ZERO, earliest);
  const latest = addTime(outcomeAt, MAX_EPISODE_REACH);
  let hasRecovered = false;
  while (!hasRecovered && at < minTime(now, latest)) hasRecovered = ((yield* step()) ?? ZERO) > outcomeAt;
  const [isCutShort, isUnfinished] = [start > (healthyAt ?? ZERO), !hasRecovered && at < now];
  return { start, origin, isCutShort, outcomeAt, end: at, isUnfinished, run, watcher, executed };
}

/** Undefined if the run does not have the outcome before `now`. */
export function* findEpisode(replayer: Replayer, outcome: Outcome, now: Micros): Work<Episode | undefined> {
  for (let lookback: number = FIRST_LOOKBACK; ; lookback *= LOOKBACK_FACTOR) {
    const episode = yield* scan(replayer, outcome, micros(Math.max(ZERO, outcome.at - lookback)), now);
    if (episode !== "earlier") return episode;
  }
}
