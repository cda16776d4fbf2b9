/** Warnings about a controller that does not behave as the scenario's author probably expects. */

import { CONTROLLER, isReplica } from "../../../base/ids.ts";
import { memberCount, type RunConfig } from "../../../model/protocol/config/config.ts";
import { listControllerMembers } from "../../../model/protocol/controller/controllerMembers.ts";
import { parseDuration, serializeDuration } from "../../formats/duration.ts";
import type { EncodedAction } from "../actions/actionSchema.ts";
import { findReplicaBounds } from "../actions/addedReplicas.ts";
import { resolveListedGroups } from "../actions/partitionGroups.ts";
import { formatScenarioProblem, problemAt } from "../validation/scenarioProblem.ts";

export function warnAboutLongLease({ cluster: { controller } }: RunConfig): readonly string[] {
  if (controller?.lease === undefined || controller.lease < controller.failoverAfter) return [];
  const message = `${serializeDuration(controller.lease)} is not shorter than "failoverAfter" (${serializeDuration(controller.failoverAfter)}), so an isolated leader can still lead when its successor is appointed. Shorten the lease.`;
  return [formatScenarioProblem(problemAt(["cluster", "controller", "lease"], message))];
}

/** Returns a function that counts the replicas, or machines, that the cluster has had when an action first happens. */
function createMemberCounter(actions: readonly EncodedAction[], config: RunConfig): (action: EncodedAction) => number {
  if (config.shards === undefined) return findReplicaBounds(memberCount(config), actions).at;
  const startOf = ({ at, every }: EncodedAction): number => parseDuration(at ?? every ?? "0s");
  const joinTimes = actions.filter((action) => action.do === "addMachine").map(startOf);
  return (action) => memberCount(config) + joinTimes.filter((joinTime) => joinTime <= startOf(action)).length;
}

/** An unlisted controller joins the unlisted replicas, so it is alone if the groups list every replica. */
export function warnAboutUnlistedController(actions: readonly EncodedAction[], config: RunConfig): readonly string[] {
  if (config.cluster.controller === undefined) return [];
  const members = listControllerMembers(config).map(({ address }) => address);
  const countMembersAt = createMemberCounter(actions, config);
  return actions.flatMap((action, position) => {
    if (action.do !== "partition") return [];
    const groups = resolveListedGroups(action.groups, config);
    const listedMembers = groups.flat();
    // The page writes `alone`, and may name the controller only to record where the unlisted members were.
    const isPinned =
      action.alone !== true && groups.some((group) => group.includes(CONTROLLER) && group.some(isReplica));
    if (isPinned && members.length > 0 && members.every(isReplica)) {
      const message =
        'cannot choose the side of the controller, whose members stay with their machines. Remove "controller" from the group.';
      return [formatScenarioProblem(problemAt(["actions", position, "groups"], message))];
    }
    if (listedMembers.includes(CONTROLLER) || listedMembers.filter(isReplica).length < countMembersAt(action))
      return [];
    if (members.length > 0 && members.every((member) => listedMembers.includes(member))) return [];
    const message = `lists every ${config.shards === undefined ? "replica" : "machine"} but not the controller, so no side can reach ${members.length === 0 ? "the controller" : "its members on other machines"}. Add "controller" to a group, or give it a group of its own.`;
    return [formatScenarioProblem(problemAt(["actions", position, "groups"], message))];
  });
}
