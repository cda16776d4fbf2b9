/** Gauges of one replica's Raft log and of its repair, for the questions of lessons. */
import { type LogIndex, type ReplicaId, slotOf } from "../../../base/ids.ts";
import type { ClusterState } from "../../cluster/state.ts";
import { liveLeader } from "../../cluster/world.ts";
import type { LogMeasureName } from "../../protocol/lessons/lessonScenes.ts";
import { lastLogIndex } from "../../replica/log.ts";
import type { Observer } from "../combineObservers.ts";
import type { GaugeSpan, ObservingGauge } from "./gauge.ts";

/** Counts positions instead of messages, because every heartbeat repeats a request until its rejection arrives. */
function countRejections({ from, to }: GaugeSpan, replica: ReplicaId): ObservingGauge {
  const positions = new Set<LogIndex>();
  const observer: Observer = {
    replica: (id, { at, effects }) => {
      if (id !== replica || at < from || at >= to) return;
      for (const effect of effects) {
        if (effect.kind === "send" && effect.message.kind === "appendReply" && !effect.message.success)
          positions.add(effect.message.rejectedIndex);
      }
    },
  };
  return { observer, read: () => positions.size };
}

function countDeletedEntries(
  { from, to }: GaugeSpan,
  replica: ReplicaId,
  measure: "truncated" | "undone",
): ObservingGauge {
  let count = 0;
  const observer: Observer = {
    fact: (event) => {
      if (event.source !== "replica" || event.replicaId !== replica || event.at < from || event.at >= to) return;
      const { fact } = event;
      if (fact.kind === "rolledBack") count += measure === "undone" ? fact.undone : fact.to - fact.from + 1;
    },
  };
  return { observer, read: () => count };
}

function readIndex(
  state: ClusterState,
  replica: ReplicaId,
  measure: "nextIndex" | "commitIndex" | "lastIndex",
): number | null {
  if (measure === "nextIndex")
    return liveLeader(state)?.status.progress.find(({ replicaId }) => replicaId === replica)?.nextIndex ?? null;
  const record = state.replicas[slotOf(replica)];
  if (record === undefined) return null;
  return measure === "commitIndex" ? record.status.commitIndex : lastLogIndex(record.disk);
}

export function createLogGauge(
  state: ClusterState,
  span: GaugeSpan,
  measure: LogMeasureName,
  replica: ReplicaId,
): ObservingGauge {
  if (measure === "rejections") return countRejections(span, replica);
  if (measure === "truncated" || measure === "undone") return countDeletedEntries(span, replica, measure);
  return { observer: {}, read: () => readIndex(state, replica, measure) };
}
