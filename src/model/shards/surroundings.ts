/** Connects a shard with the machines that it shares with other shards, and with its clients' routers. */
import { present } from "../../base/assert.ts";
import { type ClientId, isClient, type ReplicaId, slotOf } from "../../base/ids.ts";
import { between, type Micros, seconds, ZERO } from "../../base/units.ts";
import { memberOf } from "../cluster/absorb.ts";
import type { Surroundings } from "../cluster/observer.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { ClientRecord, Flight } from "../cluster/world.ts";
import { bytesOfChange } from "../protocol/bytes.ts";
import type { DiskChange } from "../protocol/log.ts";
import { workTime } from "../replica/machine.ts";
import { RunMonitor } from "../watch/monitor.ts";
import { beginJudging, judgePart, noteItemChanging } from "./judging.ts";
import { machineOf } from "./machines.ts";
import { addWork, forgetLoad, lateBy, type Processor, presentWorkLeft } from "./processors.ts";
import { nextPart, type Part, partOf, type RouterState } from "./router.ts";
import { noteWork } from "./routing.ts";
import type { StoreState, WholeStore } from "./state.ts";

/** The functions by which one shard's cluster asks about its machines, and tells routers of its clients' events. */
export function surroundingsOf({ state, clusters }: WholeStore, shard: number): Surroundings {
  const cluster = present(clusters[shard], "a shard");
  return {
    catalogue: state.workload.catalogue,
    reached: (flight) => reached(state, shard, cluster, flight),
    lateBy: (copy, at) => (state.table.length > 1 ? lateBy(processorOf(state, shard, copy), at) : ZERO),
    holdsBack: (copy, at) => (state.table.length > 1 ? presentWorkLeft(processorOf(state, shard, copy), at) : ZERO),
    client: (id, record) => hear(state, shard, cluster, id, record),
    written: (copy, change) => noteWritten(state, shard, copy, change),
  };
}

function processorOf(state: StoreState, shard: number, copy: ReplicaId): Processor {
  const machine = present(state.table[shard]?.[slotOf(copy)], "a copy's machine");
  return present(machineOf(state, machine), "a machine").processor;
}

/** Adds data that a copy writes while it moves to the bytes that the move has to send. */
function noteWritten({ moves }: StoreState, shard: number, copy: ReplicaId, change: DiskChange): void {
  if (moves.length === 0) return;
  const move = moves.find((one) => one.shard === shard && one.copy === copy);
  if (move === undefined) return;
  const bytes = bytesOfChange(change);
  move.left += bytes;
  move.total += bytes;
}

/** Instant at which a message gets its turn on the copy's machine, which is busy with it from then on. */
function reached(state: StoreState, shard: number, cluster: ClusterState, flight: Flight): Flight["deliverAt"] {
  const { to, deliverAt, arrivedAt, message } = flight;
  if (isClient(to) || arrivedAt !== undefined) return deliverAt;
  const { conditions } = memberOf(cluster, to);
  // A paused copy has its own queue.
  if (conditions.paused) return deliverAt;
  const processor = processorOf(state, shard, to);
  forgetLoad(processor, state.now);
  const took = workTime(cluster.config.cluster, to, conditions, message);
  const beganAt = addWork(processor, deliverAt, took);
  if (message.kind === "readRequest" && state.config.shards.routing === "leastBusy") {
    const asked = partOf(state.router, shard, message.requestId)?.asked.find(({ copy }) => copy === to);
    if (asked !== undefined) asked.work = { waited: between(deliverAt, beganAt), took };
  }
  // If the store has only one shard, its copies have their machines to themselves, and make messages wait.
  return state.table.length === 1 ? deliverAt : beganAt;
}

/** Handles an event of a client in one shard: the shard's part in a question may have begun or ended. */
function hear(
  { router, routing, table, savedAt }: StoreState,
  shard: number,
  { monitor: observing, config, counters }: ClusterState,
  id: ClientId,
  { at, input, effects }: ClientRecord,
): void {
  const monitor = observing instanceof RunMonitor ? observing : undefined;
  const end = (part: Part | undefined, outcome: Part["outcome"]) => {
    // A write that was given up stays that way, even if it is acknowledged later.
    if (part?.outcome === "open") Object.assign(part, { outcome, endedAt: at, endedIn: counters.eventsProcessed });
  };
  for (const effect of effects) {
    if (effect.kind === "send") {
      const { message, to } = effect;
      if (message.kind !== "readRequest" && message.kind !== "writeRequest") continue;
      const { requestId } = message;
      const part = input.kind === "ask" ? nextPart(router, shard, id) : partOf(router, shard, requestId);
      if (part === undefined) continue;
      part.requestId = requestId;
      part.asked.push({ copy: to, at });
      if (input.kind !== "ask" || monitor === undefined || message.kind !== "readRequest") continue;
      const { question } = message;
      if (question.kind === "search") part.judged = beginJudging(monitor.truth, question.query, question.k);
      continue;
    }
    const { event } = effect;
    switch (event.kind) {
      case "skipped":
        end(nextPart(router, shard, id), "skipped");
        break;
      case "answered": {
        const part = partOf(router, shard, event.requestId);
        const reply =
          input.kind === "message" && input.message.kind === "clientReply" ? input.message.answer : undefined;
        if (part !== undefined && reply?.kind === "answered" && reply.answer.kind === "neighbours") {
          part.neighbours = reply.answer.neighbours;
          if (part.judged && monitor) judgePart(part.judged, monitor, config.cluster, part.neighbours, reply);
        }
        const asked = part?.asked.find(({ copy }) => input.kind === "message" && copy === input.from);
        const machine = asked && table[shard]?.[slotOf(asked.copy)];
        if (asked?.work && machine !== undefined) noteWork(routing, id, machine, { ...asked.work, at, shard });
        end(part, "answered");
        break;
      }
      case "writeAcknowledged":
        noteSaved(present(savedAt[shard], "the saves of a shard"), at);
        if (monitor !== undefined) noteTruthChanging(router, shard, monitor, event.operation.id);
        end(partOf(router, shard, event.requestId), "answered");
        break;
      case "writeFailed":
        end(partOf(router, shard, event.requestId), "answered");
        break;
      case "writeUnknown":
      case "unanswered":
        end(partOf(router, shard, event.requestId), "silent");
        break;
      default:
    }
  }
}

/** Adds the instant of a save to those of its shard, and forgets those that are more than a second older. */
function noteSaved(instants: Micros[], at: Micros): void {
  instants.push(at);
  while (between(instants[0] ?? at, at) > seconds(1)) instants.shift();
}

/** Keeps an item's newest acknowledged version for all open searches, because a newer one is being acknowledged. */
function noteTruthChanging({ open }: RouterState, shard: number, { truth }: RunMonitor, id: string): void {
  for (const { parts } of open) {
    const judged = parts.find((part) => part.shard === shard)?.judged;
    if (judged !== undefined) noteItemChanging(judged, truth, id);
  }
}
