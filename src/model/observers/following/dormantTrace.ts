/** Reduces a trace to its lasting part, and restarts it from the cluster's state. See `tracingSchedule.ts`. */
import type { ClusterState } from "../../cluster/state.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
import { FAULTS } from "../../protocol/faults/faultTable.ts";
import { compareVersions, type Item } from "../../protocol/item.ts";
import { versionOf } from "../../replica/log.ts";
import { monitorOf } from "../monitor.ts";
import { copyTrace, createItemTrace, type ItemTrace } from "./itemTrace.ts";
import { type FoundWrite, isEntryOf, NO_REQUEST, payloadOf, resolveWrite } from "./versionRecords.ts";

/** A copy with the versions, the finished operations and the steps. Anything may happen to the item after them. */
export function freezeTrace(trace: ItemTrace): ItemTrace {
  const { id, records, stamps, latest, operations, steps, stepCount, step, hasLaterFault } = copyTrace(trace);
  for (const [requestId, operationTrace] of operations) {
    const { operation } = operationTrace;
    if (operation.outcome === "pending") operations.delete(requestId);
    else if (operation.kind === "read") operationTrace.operation = { ...operation, isOutdated: true };
  }
  return { ...createItemTrace(id), records, stamps, latest, operations, steps, stepCount, step, hasLaterFault };
}

function toInitialWrite({ version, payload }: Item): FoundWrite {
  return { requestId: NO_REQUEST, version, payload };
}

function listWritesOnDisk(id: string, { disk }: ReplicaRecord): readonly FoundWrite[] {
  const storedVersions = disk.leaderlessDisk?.versions.get(id) ?? [];
  return [
    ...disk.snapshot.items.filter((item) => item.id === id).map(toInitialWrite),
    ...storedVersions.map(({ requestId, version, item }) => ({ requestId, version, payload: item?.payload })),
    ...disk.entries
      .filter((entry) => isEntryOf(id, entry))
      .map((entry) => ({ requestId: entry.requestId, version: versionOf(entry), payload: payloadOf(entry) })),
  ];
}

/** Adds the versions that exist now to a copy of `frozen`, oldest first. The caller has to read the disks. */
export function restartTrace(frozen: ItemTrace, state: ClusterState): ItemTrace {
  const trace = copyTrace(frozen);
  const { id, records } = trace;
  const lastStepAt = trace.steps.get(trace.stepCount)?.at ?? -1;
  trace.hasLaterFault ||= state.commands.some(
    ({ at, command }) => at > lastStepAt && (command.kind === "aimed" || command.kind in FAULTS),
  );
  const truth = monitorOf(state).truth.latestById.get(id);
  const acknowledged = truth && {
    requestId: truth.write?.requestId ?? NO_REQUEST,
    version: truth.version,
    payload: truth.item?.payload,
  };
  // A snapshot does not name a version's request, so a log that does has to come first.
  const writes = [acknowledged ?? [], ...state.replicas.map((replica) => listWritesOnDisk(id, replica))]
    .flat()
    .sort((a, b) => compareVersions(a.version, b.version) || b.requestId - a.requestId);
  for (const write of writes) {
    const record = resolveWrite(records, write);
    if (write !== acknowledged) continue;
    record.isAcknowledged = true;
    if (truth?.write?.isLost) record.loss = "lost";
  }
  if (truth !== undefined)
    trace.latest = truth.item ?? trace.latest ?? state.workload.catalogue.find((item) => item.id === id)?.drafts[0];
  return trace;
}
