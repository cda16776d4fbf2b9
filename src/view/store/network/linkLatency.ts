/** The latency that a link has in addition to its settings, because one of its ends was moved away. */
import type { Address } from "../../../base/ids.ts";
import { addTime, type Micros, ZERO } from "../../../base/units.ts";
import type { RunState } from "../runState.ts";

/** A client moves with its replica, as in `model/cluster/extraLatency.ts`. */
export function extraLatencyOfLink(
  { replicas, clients }: Pick<RunState, "replicas" | "clients">,
  from: Address,
  to: Address,
): Micros {
  const [source, target] = [from, to].map((end) => {
    const address = clients.find(({ clientId }) => clientId === end)?.homeReplica ?? end;
    return replicas.find(({ replicaId }) => replicaId === address);
  });
  return source === target
    ? ZERO
    : addTime(source?.conditions.extraLatency ?? ZERO, target?.conditions.extraLatency ?? ZERO);
}
