/** Tells the replicas of a leaderless cluster or shard whether they reach the metadata's leader, and whom to leave out. */
import { deepEqual } from "../../base/equality.ts";
import { type Address, type ReplicaId, replicaId } from "../../base/ids.ts";
import type { ControllerGroupView } from "../protocol/controller/controller.ts";
import type { MetadataEvent, MetadataFacts } from "../protocol/leaderless/metadata.ts";
import { areConnected, findLocalMajority, type GroupReview, type MachineOf, type Machines } from "./controllerGroup.ts";
import { setConditions } from "./faults.ts";
import { reportWorldEvent } from "./reportEvents.ts";
import type { ClusterState } from "./state.ts";
import type { ReplicaRecord } from "./world.ts";

function translateEvent(event: NonNullable<GroupReview["event"]>): MetadataEvent {
  const member = replicaId(event.member);
  return event.kind === "controllerStopped"
    ? { kind: "metadataStopped", member, canElect: event.canElect }
    : { kind: "metadataResumed", member, isElected: event.isElected };
}

function listEvents(
  { view, event }: GroupReview,
  previousView: ControllerGroupView | undefined,
  { ids }: Machines,
): readonly MetadataEvent[] {
  const [previouslyExcluded, nowExcluded] = [previousView?.excluded ?? [], view.excluded ?? []];
  const returnedReplicas = previouslyExcluded.filter((id) => !nowExcluded.includes(id) && ids.includes(id));
  return [
    ...(event === undefined ? [] : [translateEvent(event)]),
    ...nowExcluded
      .filter((id) => !previouslyExcluded.includes(id))
      .map((member): MetadataEvent => ({ kind: "memberExcluded", member })),
    ...returnedReplicas.map((member): MetadataEvent => ({ kind: "memberReadmitted", member })),
  ];
}

function informReplica(state: ClusterState, replica: ReplicaRecord, { connected, excluded }: MetadataFacts): void {
  const { lacksMetadata: _, excluded: __, isStarting: wasStarting, ...faults } = replica.conditions;
  const excludedPeers = excluded.filter((id) => id !== replica.id);
  const isStarting = state.config.cluster.metadata?.neededToStart === true && (wasStarting || !replica.alive);
  const exclusions = connected.includes(replica.id)
    ? excludedPeers.length > 0 && { excluded: excludedPeers }
    : { lacksMetadata: true, ...(isStarting && { isStarting }) };
  const conditions = { ...faults, ...exclusions };
  if (!deepEqual(conditions, replica.conditions)) setConditions(state, replica, conditions);
}

/** Applies the group's latest review to one cluster or shard. */
export function followMetadata(
  state: ClusterState,
  machines: Machines,
  review: GroupReview,
  machineOf: MachineOf,
): void {
  const { view } = review;
  const ids = state.replicas.map(({ id }) => id);
  const listConnected = (leader: Address | undefined): readonly ReplicaId[] =>
    ids.filter((id) => {
      const machine = machineOf(id);
      return leader !== undefined && machine !== undefined && areConnected(machines, leader, machine);
    });
  // Like a command, an event is reported before it takes effect, so that observers can settle the time up to now.
  for (const event of listEvents(review, state.metadata?.group, machines)) reportWorldEvent(state, state.now, event);
  state.metadata = {
    group: view,
    connected: listConnected(view.leader),
    connectedAfterElection: view.election && listConnected(view.election.successor),
    excluded: ids.filter((id) => view.excluded?.some((machine) => machine === machineOf(id))),
    unreachable: ids.filter((id) => view.unreachable?.some((machine) => machine === machineOf(id))),
    majority: findLocalMajority(view, ids, machineOf),
  };
  for (const replica of state.replicas) informReplica(state, replica, state.metadata);
}
