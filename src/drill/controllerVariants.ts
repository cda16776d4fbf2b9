/** If a data machine leads the controller or the metadata, a fault is tried on that machine and on another. */
import { assertDefined } from "../base/assert.ts";
import { withOption } from "../data/scenarios/config/optionPaths.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { listControllerMembers, listMemberMachines } from "../model/protocol/controller/controllerMembers.ts";
import { configOfSetup, nameMember } from "./clusterSetup.ts";
import type { ClusterSetup, FailureTask } from "./drillTypes.ts";
import { findFollowerTarget, findLeaderTarget, listInitialRoles } from "./faultTargets.ts";

export type VictimRole = "leader" | "follower";

/** The same cluster, with a member of the controller even on the machine that `oddMembers` or `voters` would leave out. */
export function withEveryEligibleMember(config: RunConfig): RunConfig {
  const { controller, metadata } = config.cluster;
  return {
    ...config,
    cluster: {
      ...config.cluster,
      controller: controller && { ...controller, oddMembers: false },
      metadata: metadata && { ...metadata, voters: undefined },
    },
  };
}

/** The data machines that can lead the controller. Of an even number, any may be the one that has no member. */
function listPossibleLeaders(config: RunConfig): readonly string[] {
  return listMemberMachines(withEveryEligibleMember(config)).map((id) => nameMember(config, id));
}

/** The machines at which a task aims if it can. */
export function listPreferredVictims(
  config: RunConfig,
  { leadsController }: Pick<FailureTask, "leadsController">,
): readonly string[] {
  return leadsController === true ? listPossibleLeaders(config) : [];
}

function findVictim(config: RunConfig, task: FailureTask, role: VictimRole): string {
  const [shards, preferredVictims] = [listInitialRoles(config), listPreferredVictims(config, task)];
  if (role === "leader") return findLeaderTarget(shards, config, preferredVictims).member;
  return findFollowerTarget(shards, config, findLeaderTarget(shards, config), preferredVictims).member;
}

/** Setups that differ only in which replica leads at first. Failovers could lead to any of them. */
function listLeaderChoices(setup: ClusterSetup, { cluster, shards }: RunConfig): readonly ClusterSetup[] {
  const count = shards === undefined ? cluster.replicaCount : 0;
  return [setup, ...Array.from({ length: count }, (_, index) => withOption(setup, "cluster.leader", `r${index + 1}`))];
}

/** The controller's leader at the start, if it is on a data machine. */
function nameFirstMember(config: RunConfig): string | undefined {
  const { address } = assertDefined(listControllerMembers(config)[0], "a member");
  const machine = listMemberMachines(config).find((id) => id === address);
  return machine && nameMember(config, machine);
}

/** The task's setup with the controller's leader where the task wants it; undefined if the layout does not allow that. */
function placeFirstMember(task: FailureTask, role: VictimRole): ClusterSetup | undefined {
  const { setup, seed, leadsController } = task;
  for (const choice of listLeaderChoices(setup, configOfSetup(setup, seed))) {
    const config = configOfSetup(choice, seed);
    const [victim, possible] = [findVictim(config, task, role), listPossibleLeaders(config)];
    // The machine before the victim goes first, so that the victim keeps its member if one machine must go without.
    const otherCandidates = [
      ...possible.slice(possible.indexOf(victim) + 1),
      ...possible.slice(0, Math.max(0, possible.indexOf(victim))),
    ];
    const firstMember = leadsController ? possible.find((name) => name === victim) : otherCandidates.at(-1);
    const option = config.cluster.controller ? "cluster.controller.firstMember" : "cluster.metadata.firstMember";
    if (firstMember !== undefined) return withOption(choice, option, firstMember);
    if (!leadsController && nameFirstMember(config) !== victim) return choice;
  }
  return undefined;
}

/** The task itself, or its variants with and without the controller's leader on the machine that fails. */
export function listControllerVariants(task: FailureTask, role: VictimRole | undefined): readonly FailureTask[] {
  if (role === undefined || listMemberMachines(configOfSetup(task.setup)).length === 0) return [task];
  return [false, true].flatMap((leadsController) => {
    const setup = placeFirstMember({ ...task, leadsController }, role);
    return setup === undefined ? [] : [{ ...task, setup, leadsController }];
  });
}
