/** The parts of a frame that are about the whole store. The rest of the frame is about the one shard that is shown. */
import { present } from "../../base/assert.ts";
import { type Address, isClient } from "../../base/ids.ts";
import { between, NEVER, seconds } from "../../base/units.ts";
import { membershipOf } from "../cluster/group.ts";
import type { ClusterState } from "../cluster/state.ts";
import { liveLeader } from "../cluster/world.ts";
import { isCutBetween } from "../network/network.ts";
import type { TimedCommand } from "../protocol/commands.ts";
import type { CutLink, FlightFrame, Frame, ShardFrame } from "../protocol/frame.ts";
import type { Verdict } from "../protocol/verdict.ts";
import { flightsOf } from "../watch/frame.ts";
import { lossesOf } from "../watch/losses.ts";
import { monitorOf } from "../watch/monitor.ts";
import { isPaused } from "./machines.ts";
import { missingCopies } from "./missing.ts";
import { shownMoves } from "./moves.ts";
import { effortAt, waitingAt } from "./processors.ts";
import type { ShardedStore } from "./store.ts";
import { strengthOf } from "./strength.ts";
import { worstVerdict } from "./verdicts.ts";

/** Number of answers to searches in a frame: the newest ones. */
const ANSWERS_SHOWN = 8;

/** Commands for a single write, search or message. They get no mark on the time axis. */
const UNMARKED: ReadonlySet<TimedCommand["command"]["kind"]> = new Set([
  "write",
  "search",
  "retry",
  "message",
  "nextMessage",
]);

/** The frame's part about one shard, and all verdicts on it. */
function shardFrame(
  { clusters, state }: ShardedStore,
  shard: number,
): { readonly frame: ShardFrame; readonly verdicts: readonly Verdict[] } {
  const cluster = present(clusters[shard], "a shard");
  const machines = present(state.table[shard], "the machines of a shard");
  const monitor = monitorOf(cluster);
  const losses = lossesOf(cluster, monitor);
  const verdicts = monitor.judged(cluster, losses);
  const frame = {
    copies: cluster.members.map(({ id, alive, status, conditions }, slot) => ({
      machine: machines[slot],
      membership: membershipOf(cluster, id),
      alive,
      status: { ...status, conditions },
    })),
    strength: strengthOf(cluster),
    leader: liveLeader(cluster)?.id,
    leaderships: monitor.leaderships.slice(),
    counters: { ...cluster.counters, acknowledgedWritesLost: monitor.lostWrites },
    savedLately: (state.savedAt[shard] ?? []).filter((at) => between(at, state.now) <= seconds(1)).length,
    doomedWrites: losses.doomed.size,
    broken: verdicts.filter(({ count }) => count > 0),
  };
  return { frame, verdicts };
}

function verdictsOfAll(ofShards: readonly (readonly Verdict[])[]): readonly Verdict[] {
  const names = (ofShards[0] ?? []).map(({ name }) => name);
  return names.flatMap((name) => worstVerdict(ofShards.flat().filter((verdict) => verdict.name === name)) ?? []);
}

/** Cuts between all machines and clients, whether a shard uses the link or not. */
function cutLinks({ clusters, state: { network: cuts, machines } }: ShardedStore): readonly CutLink[] {
  if (cuts.groups.length === 0 && cuts.linkCuts.length === 0) return [];
  const clients = (clusters[0]?.clients ?? []).map(({ id }) => id);
  const all: readonly Address[] = [...machines.map(({ id }) => id), ...clients];
  return all.flatMap((from) =>
    all
      .filter((to) => from !== to && !(isClient(from) && isClient(to)) && isCutBetween(cuts, from, to))
      .map((to) => ({ from, to })),
  );
}

/**
 * The messages between copies of one shard. A shard's row in the picture has no clients, and messages that have arrived
 * and wait for their machine are drawn there.
 */
function flightsInRow(cluster: ClusterState, playbackRate: number): readonly FlightFrame[] {
  const waiting = new Set(
    cluster.queue
      .unordered()
      .flatMap((one) => (one.kind === "message" && (one.arrivedAt ?? NEVER) < cluster.now ? [one.id] : [])),
  );
  return flightsOf(cluster, monitorOf(cluster), playbackRate).filter(
    ({ id, from, to }) => !isClient(from) && !isClient(to) && !waiting.has(id),
  );
}

/** The parts of a frame about the whole store. `shown` is the number of the shard that the rest of it is about. */
export function storeParts(
  store: ShardedStore,
  shown: number,
  playbackRate: number,
  inputs: readonly TimedCommand[] = [],
): Pick<Frame, "virtualNow" | "runHash" | "config" | "shardFlights" | "store"> {
  const { config, now, machines, lastMachine, arrived, answers, served, table, commands, network, restarts } =
    store.state;
  const shards = table.map((_, shard) => shardFrame(store, shard));
  return {
    virtualNow: now,
    runHash: store.hash(),
    // The frame shows the seed and the cluster of the run; each shard has its own, derived from them.
    config: {
      ...present(store.clusters[shown], "the shard that is shown").config,
      seed: config.seed,
      cluster: config.cluster,
    },
    shardFlights: store.clusters.map((cluster) => flightsInRow(cluster, playbackRate)),
    store: {
      config: config.shards,
      shown,
      machines: machines.map((machine) => {
        const { id, processor, isUp, isLeaving, conditions } = machine;
        const { lately: busy } = effortAt(processor, now, isUp);
        const { slowFactor } = conditions;
        const waiting = waitingAt(processor, now);
        return { id, busy, waiting, isUp, isLeaving, isPaused: isPaused(machine, now), slowFactor };
      }),
      lastMachine,
      moves: shownMoves(store.state),
      arrived: arrived.slice(),
      missing: missingCopies(store),
      rebuilds: store.state.healing.rebuilds,
      rebuilt: store.state.healing.rebuilt.slice(),
      ...(restarts && { restarts: { open: restarts.open, turn: restarts.turn, phase: restarts.phase } }),
      shards: shards.map(({ frame }) => frame),
      verdicts: verdictsOfAll(shards.map(({ verdicts }) => verdicts)),
      cuts: cutLinks(store),
      groups: network.groups,
      // Only the inputs of the run say which commands are the script's.
      commands: commands.flatMap((taken, at) => (UNMARKED.has(taken.command.kind) ? [] : [inputs[at] ?? taken])),
      answers: answers.slice(-ANSWERS_SHOWN),
      lastLacking: store.state.lastLacking,
      served,
    },
  };
}
