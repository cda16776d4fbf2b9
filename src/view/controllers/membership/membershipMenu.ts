/** Builds the menu items for membership changes. Each item explains the impact of its change. */

import { type ReplicaId, replicaId } from "../../../base/ids.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { restartTimeOf } from "../../../model/protocol/config/effectiveConfig.ts";
import { meetsQuorum, quorumRulesAmong } from "../../../model/protocol/replication/quorumRules.ts";
import {
  describeMembershipImpact,
  describeRestartImpact,
  type VoterChange,
} from "../../narration/membership/membershipImpact.ts";
import {
  createCancelButton,
  createForceClusterButton,
  createMembershipButton,
  createRealTimeButton,
  createRemoveButton,
  createReplaceButton,
} from "../../narration/storyButtons.ts";
import type { StoryButton } from "../../narration/storyTypes.ts";
import { selectSupports } from "../../store/featureSupport.ts";
import { formatNames } from "../../store/format.ts";
import { describeRequestGoal } from "../../store/membership/membershipText.ts";
import {
  filterVoters,
  isVotingMember,
  listReplicaIds,
  replicaLimitError,
} from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { dispatchCommand } from "../dispatchCommand.ts";
import type { AppServices } from "../services.ts";

/** An item in a menu or dialog. `note` describes the impact of the change. */
export interface MembershipMenuItem {
  readonly id: string;
  readonly name: string;
  readonly note: string | undefined;
  readonly perform: (services: AppServices) => Promise<void>;
}

export type MembershipMenuState = Pick<
  ViewState,
  "config" | "controller" | "disconnectedLinks" | "membership" | "replicas" | "sharded"
>;

/** Selects only the state that the menu needs, to avoid unnecessary renders. */
export function selectMembershipMenuState({
  config,
  controller,
  disconnectedLinks,
  membership,
  replicas,
  sharded,
}: ViewState): MembershipMenuState {
  return { config, controller, disconnectedLinks, membership, replicas, sharded };
}

/** Turns a story button into a menu item. */
function createItem(id: string, { label, action }: StoryButton, note?: string): MembershipMenuItem {
  return {
    id,
    name: label,
    note,
    perform: async (services) => {
      if (action.kind === "sendCommands")
        await dispatchCommand(services, action.commands[0], { ...action, extraCommands: action.commands.slice(1) });
    },
  };
}

/** Creates an item that changes the voters. Its note gives the impact, or says that the replica limit is reached. */
function createChangeItem(
  facts: MembershipMenuState,
  id: string,
  step: StoryButton,
  change: VoterChange,
): MembershipMenuItem {
  const { config, replicas } = facts;
  const limitError =
    step.action.kind === "sendCommands" ? replicaLimitError(replicas, step.action.commands[0]) : undefined;
  return createItem(id, step, limitError ?? (config && describeMembershipImpact(config.cluster, facts, change)));
}

/**
 * Items that replace or remove a replica, cancel its pending membership request, or force it to form a cluster alone.
 */
export function buildReplicaMembershipItems(
  replica: ReplicaSummary,
  facts: MembershipMenuState,
): readonly MembershipMenuItem[] {
  const { config, membership, replicas } = facts;
  if (config === undefined || !selectSupports(facts, "manualMembership")) return [];
  const { replicaId: id, alive, role } = replica;
  const voters = filterVoters(replicas);
  const rules = quorumRulesAmong(config.cluster, listReplicaIds(voters));
  const canElect = meetsQuorum(rules.electionQuorum(), listReplicaIds(voters.filter((voter) => voter.alive)));
  const forceItems =
    alive && isVotingMember(replica) && !canElect && selectSupports(facts, "forceNewCluster")
      ? [
          createItem(
            "alone",
            { ...createForceClusterButton(id), label: "Force one-replica cluster" },
            "Writes held only by other replicas will be lost.",
          ),
        ]
      : [];
  const request = membership?.requests.find(
    (entry) => entry.kind === "members" && [...entry.joining, ...entry.leaving].includes(id),
  );
  if (request !== undefined) {
    const isFinal = request.kind === "members" && request.leaving.includes(id) && !isVotingMember(replica);
    return isFinal
      ? []
      : [
          ...forceItems,
          createItem(
            "callOff",
            { ...createCancelButton(request.number), label: "Cancel change" },
            `Cancels the request to ${describeRequestGoal(request)}.`,
          ),
        ];
  }
  if (!isVotingMember(replica)) return [];
  const replace = createChangeItem(facts, "replace", createReplaceButton(id), { joiningCount: 1, leavingIds: [id] });
  const changes = membership?.requests.filter((entry) => entry.kind === "members") ?? [];
  const planned = [...voters.map((voter) => voter.replicaId), ...changes.flatMap(({ joining }) => joining)];
  const isLast = planned.every((voter) => voter === id || changes.some(({ leaving }) => leaving.includes(voter)));
  if (isLast) return [replace];
  const remove = createChangeItem(facts, "remove", createRemoveButton(id), { joiningCount: 0, leavingIds: [id] });
  // With a controller, a leaving leader always transfers its leadership first.
  if (!alive || role !== "leader" || hasController(config.cluster)) return [...forceItems, replace, remove];
  const transferButton = createMembershipButton("Transfer leadership and remove", {
    kind: "removeReplica",
    replicaId: id,
    handOver: true,
  });
  return [
    ...forceItems,
    replace,
    createItem("handOverRemove", transferButton, remove.note),
    { ...remove, note: `${remove.note} Writes stop during an election.` },
  ];
}

/** A rolling restart with every safeguard enabled. */
export function createRollingRestart(
  cluster: Pick<ClusterConfig, "restartTime">,
): Extract<Command, { kind: "restartAll" }> {
  return { kind: "restartAll", lasts: restartTimeOf(cluster), caughtUp: true, leaderLast: true, handOver: true };
}

/** Cluster-wide items: add a replica, and start a rolling restart. */
export function buildClusterMembershipItems(facts: MembershipMenuState): readonly MembershipMenuItem[] {
  const { config } = facts;
  if (config === undefined || !selectSupports(facts, "manualMembership")) return [];
  const restartButton = createRealTimeButton("Rolling restart", createRollingRestart(config.cluster));
  return [
    createChangeItem(facts, "add", createMembershipButton("Add a replica", { kind: "addReplica" }), {
      joiningCount: 1,
      leavingIds: [],
    }),
    createItem("restartAll", restartButton, describeRestartImpact(config.cluster, facts)),
  ];
}

/**
 * Builds the item that resizes the cluster to `count` voters. `lastId` is the number of replica ids used so far.
 * Crashed replicas are removed first, then the newest, and the leader last.
 */
export function buildResizeItem(
  facts: MembershipMenuState,
  count: number,
  lastId: number,
): MembershipMenuItem | undefined {
  const voters = filterVoters(facts.replicas);
  if (
    !selectSupports(facts, "manualMembership") ||
    count === voters.length ||
    (facts.membership?.requests.length ?? 0) > 0
  )
    return undefined;
  const rank = ({ alive, role }: ReplicaSummary) => (!alive ? 2 : role === "leader" ? 0 : 1);
  const ranked = voters
    .toSorted((a, b) => rank(a) - rank(b) || a.replicaId - b.replicaId)
    .map((voter) => voter.replicaId);
  const newIds = Array.from({ length: Math.max(0, count - voters.length) }, (_, index) =>
    replicaId(lastId + index + 1),
  );
  const ascending = (ids: readonly ReplicaId[]) => ids.toSorted((a, b) => a - b);
  const leavingIds = ascending(ranked.slice(count));
  const step = createMembershipButton("From now on", {
    kind: "changeMembers",
    voters: ascending([...ranked.slice(0, count), ...newIds]),
  });
  const entry = createChangeItem(facts, "resize", step, { joiningCount: newIds.length, leavingIds });
  const [affected, verb] = newIds.length > 0 ? [newIds, "join"] : [leavingIds, "leave"];
  return {
    ...entry,
    note: `${formatNames(affected)} ${verb}${affected.length === 1 ? "s" : ""} while this run continues. ${entry.note}`,
  };
}
