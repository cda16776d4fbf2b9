/** A new replica in the world: its empty disk, its links and its place. Only a configuration makes it a member. */
import { type Address, type ReplicaId, replicaId } from "../../base/ids.ts";
import { newLink } from "../network/link.ts";
import { linkKey, replaceCuts } from "../network/network.ts";
import type { RunConfig } from "../protocol/config.ts";
import { BLANK_SNAPSHOT } from "./disk.ts";
import { reportWorld } from "./facts.ts";
import { membersNow, remainingIn } from "./group.ts";
import { worldOf } from "./kinds.ts";
import { type ClusterState, newMember } from "./state.ts";
import { liveLeader } from "./world.ts";

/** The configuration in which the replica `id` has the region and the links of `beside`, and is near that one. */
function placedBeside(config: RunConfig, id: ReplicaId, beside: ReplicaId): RunConfig {
  const { cluster, network } = config;
  const regions = cluster.regions.map((region) =>
    region.replicas.includes(beside) ? { ...region, replicas: [...region.replicas, id] } : region,
  );
  const inPlace = (address: Address) => (address === beside ? id : address);
  const own = network.overrides
    .filter(({ from, to }) => from === beside || to === beside)
    .map(({ from, to, quality }) => ({ from: inPlace(from), to: inPlace(to), quality }));
  const overrides = [...network.overrides, ...own];
  return { ...config, cluster: { ...cluster, regions }, network: { ...network, overrides } };
}

/** A voter of the region with the fewest voters; undefined in a cluster without regions. */
function inSmallestRegion(state: ClusterState): ReplicaId | undefined {
  const { voters } = membersNow(state);
  const regions = state.config.cluster.regions.map(({ replicas }) => replicas.filter((id) => voters.includes(id)));
  return regions.filter(({ length }) => length > 0).toSorted((a, b) => a.length - b.length)[0]?.[0];
}

/** Links a newcomer with everybody. Each link has its own random stream, so nobody else's latencies change. */
function link(state: ClusterState, id: ReplicaId): void {
  const { network, config, members, clients } = state;
  for (const { id: other } of [...members, ...clients]) {
    network.links.set(linkKey(id, other), newLink(config.seed, id, other));
    network.links.set(linkKey(other, id), newLink(config.seed, other, id));
  }
  // In a divided network the operator starts a replica on the side of the leader.
  const leader = liveLeader(state)?.id;
  const divisions = network.divisions.map((division) => ({
    ...division,
    groups: division.groups.map((side) => (leader !== undefined && side.includes(leader) ? [...side, id] : side)),
  }));
  replaceCuts(network, { ...network, divisions });
}

/** Adds a replica with the next number to the world, and returns that number. The caller has it started. */
export function addNewcomer(state: ClusterState, beside = inSmallestRegion(state)): ReplicaId {
  const id = replicaId(state.members.length + 1);
  link(state, id);
  const { cluster } = state.config;
  const elders = remainingIn(state).map((member) => member.id);
  const disk = worldOf(cluster).firstDisk(BLANK_SNAPSHOT, cluster);
  state.members = [...state.members, newMember(id, disk, state.now, elders)];
  if (beside !== undefined) state.config = placedBeside(state.config, id, beside);
  reportWorld(state, state.now, { kind: "replicaAdded", replicaId: id });
  return id;
}
