/**
 * Totals over all shards. The frame loop needs them synchronously, so this file is part of the first download. Put
 * other selectors for sharded clusters in `shardedSelectors.ts`, which is not.
 */

import { replicaId, slotOf } from "../../../base/ids.ts";
import type { Counters, Frame, ShardedClusterFrame } from "../../../model/protocol/frame.ts";
import { machineAt, shardName } from "../../../model/protocol/shards/shards.ts";
import type { LaneMark, RunState } from "../runState.ts";
import { createTimelineMark } from "../timeline/timeSeries.ts";

function marksOf({ commands }: ShardedClusterFrame): readonly LaneMark[] {
  return commands.flatMap(({ at, command, shard, script, isRandom }, sequence) => {
    const isAimed = command.kind === "aimed";
    const resolved = isAimed ? { ...command.verb, replicaId: command.was ?? replicaId(1) } : command;
    if (resolved.kind === "leftOut" || resolved.kind === "nextMessage") return [];
    const origin = isRandom ? { by: "gameDay" as const } : script === true ? { by: "script" as const } : {};
    const mark = createTimelineMark({
      at,
      sequence,
      source: "world",
      fact: { kind: "commandDone", command: resolved, ...origin },
    });
    const label = resolved.kind === "addMachine" ? "joins" : resolved.kind === "removeMachine" ? "leaves" : mark?.label;
    return mark === undefined ? [] : [{ ...mark, clusterWide: { shard, isAimed }, ...(label && { label }) }];
  });
}

/** Computes cluster-wide values for the fields that a frame reports for only one shard. */
export function aggregateShards(
  frame: Pick<Frame, "counters" | "runId" | "virtualNow" | "extent">,
  sharded: ShardedClusterFrame,
  before: Pick<RunState, "runId" | "extent" | "allShards">,
): Pick<Frame, "counters" | "doomedWrites" | "pendingLosses" | "stranded" | "verdicts" | "disconnectedLinks"> &
  Pick<RunState, "allShards"> {
  const { counters, virtualNow, extent } = frame;
  const sum = (select: (counters: Counters) => number) =>
    sharded.shards.reduce((total, shard) => total + select(shard.counters), 0);
  // After rewinding, a frame lacks later history, so keep what is already known.
  const isSame = before.runId === frame.runId && before.extent.branch === extent.branch;
  const previous = isSame && virtualNow < extent.end ? before.allShards : undefined;
  const leaders = sharded.shards.map(({ leaderships, replicas }, shard) =>
    leaderships.map((span) => {
      const { replicaId: replica, from } = span;
      const rebuild = sharded.rebuilt.find((event) => event.shard === shard && event.lostReplica === replica);
      const machine = replicas[slotOf(replica)]?.machine ?? rebuild?.from ?? replica;
      return { ...span, machine: machineAt(sharded.completedMoves, { shard, replica }, from, machine) };
    }),
  );
  const strandedCount = sharded.shards.reduce((total, shard) => total + (shard.stranded?.count ?? 0), 0);
  return {
    counters: {
      ...counters,
      writesAcknowledged: sum(({ writesAcknowledged }) => writesAcknowledged),
      acknowledgedWritesLost: sum(({ acknowledgedWritesLost }) => acknowledgedWritesLost),
      eventsProcessed: sum(({ eventsProcessed }) => eventsProcessed),
    },
    doomedWrites: sharded.shards.reduce((total, { doomedWrites }) => total + doomedWrites, 0),
    pendingLosses: sharded.shards.reduce((total, { pendingLosses }) => total + pendingLosses, 0),
    stranded: strandedCount === 0 ? undefined : { count: strandedCount, holders: [] },
    verdicts: sharded.verdicts,
    disconnectedLinks: sharded.disconnectedLinks,
    allShards: {
      worstShards: findWorstShards(sharded),
      ...(previous ?? { leaders, marks: marksOf(sharded) }),
    },
  };
}

/**
 * Names the shards that violated a guarantee, or else those that lost acknowledged writes, or else those with any
 * anomaly.
 */
function findWorstShards({ shards }: ShardedClusterFrame): readonly string[] {
  const namesWhere = (isBad: (shard: ShardedClusterFrame["shards"][number]) => boolean) =>
    shards.flatMap((shard, index) => (isBad(shard) ? [shardName(index)] : []));
  const violating = namesWhere((shard) => shard.violatedVerdicts.some(({ brokenPromise }) => brokenPromise));
  if (violating.length > 0) return violating;
  const lossy = namesWhere((shard) => shard.counters.acknowledgedWritesLost + shard.doomedWrites > 0);
  return lossy.length > 0 ? lossy : namesWhere((shard) => shard.violatedVerdicts.length > 0);
}
