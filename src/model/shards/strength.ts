/** Counts the copies of a shard that work together, and those that it needs. */
import { majorityOf, type ReplicaId } from "../../base/ids.ts";
import { membersNow } from "../cluster/group.ts";
import type { Seen } from "../cluster/observer.ts";
import { isCutBetween } from "../network/network.ts";
import { kindOfCluster } from "../protocol/config.ts";
import type { Strength } from "../protocol/healing.ts";
import { requiredCopies } from "../protocol/inForce.ts";

/**
 * The strength of a shard now, or without the copies `stopped`. With a leader it needs a majority in every mode, since the
 * leader may be the next to die.
 */
export function strengthOf(cluster: Seen, stopped: readonly ReplicaId[] = []): Strength {
  const { members, network, config } = cluster;
  const { voters } = membersNow(cluster);
  const running = members.filter(
    ({ id, alive, conditions }) => alive && !conditions.paused && voters.includes(id) && !stopped.includes(id),
  );
  const reached = running.map(
    ({ id: one }) =>
      running.filter(({ id }) => id === one || !(isCutBetween(network, one, id) || isCutBetween(network, id, one)))
        .length,
  );
  const { mode, synchronousDegrades } = config.cluster;
  const forWrite = mode === "synchronous" && synchronousDegrades ? 1 : requiredCopies(config.cluster, voters.length);
  const forElection = kindOfCluster(config.cluster) === "led" ? majorityOf(voters.length) : 1;
  return { voters: voters.length, together: Math.max(0, ...reached), needed: Math.max(forWrite, forElection) };
}
