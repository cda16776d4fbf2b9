/** The moves of the search for a lost write: which steps can follow a sequence of faults. */
import { hasController, hasLeader } from "../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { replicasToAcknowledge } from "../model/protocol/config/effectiveConfig.ts";
import type { LossStep, MemberRole } from "./drillTypes.ts";

interface OpenFaults {
  /** In the order in which they crashed. */
  readonly crashed: readonly string[];
  /** Empty if the network is whole. */
  readonly isolated: readonly string[];
}

export function findOpenFaults(steps: readonly LossStep[]): OpenFaults {
  let crashed: readonly string[] = [];
  let isolated: readonly string[] = [];
  for (const step of steps) {
    if (step.kind === "partition") isolated = step.members;
    else if (step.kind === "heal") isolated = [];
    else if (step.kind === "crash") crashed = [...crashed, step.member];
    else crashed = crashed.filter((member) => member !== step.member);
  }
  return { crashed, isolated };
}

function involves(step: LossStep, member: string): boolean {
  return step.kind === "partition" ? step.members.includes(member) : step.kind !== "heal" && step.member === member;
}

/** Members with the same role that took part in the same steps are interchangeable, so one stands for all. */
function pickRepresentatives(steps: readonly LossStep[], roles: readonly MemberRole[]): readonly MemberRole[] {
  const keys = roles.map(({ member, role }) => [role, ...steps.map((step) => involves(step, member))].join());
  return roles.filter((_, index) => keys.indexOf(keys[index] ?? "") === index);
}

/** The leader, or any replica of a leaderless cluster, with just enough others to acknowledge a write. */
function findWriteQuorum({ cluster }: RunConfig, runningRoles: readonly MemberRole[]): readonly string[] {
  const size = replicasToAcknowledge(cluster);
  const isLeaderUp = !hasLeader(cluster) || runningRoles[0]?.role === "leader";
  const leavesSomething = size < cluster.replicaCount || hasController(cluster);
  return isLeaderUp && leavesSomething && size > 1 && size <= runningRoles.length
    ? runningRoles.slice(0, size).map(({ member }) => member)
    : [];
}

const ROLE_ORDER: readonly MemberRole["role"][] = ["leader", "inSync", "follower"];

/** The steps that change something after `steps`. `roles` are those at the time of the next step. */
export function listNextSteps(
  config: RunConfig,
  steps: readonly LossStep[],
  roles: readonly MemberRole[],
  includesDiskLoss: boolean,
): readonly LossStep[] {
  const { crashed, isolated } = findOpenFaults(steps);
  const sortedRoles = roles.toSorted((a, b) => ROLE_ORDER.indexOf(a.role) - ROLE_ORDER.indexOf(b.role));
  const runningRoles = sortedRoles.filter(({ member }) => !crashed.includes(member));
  const targets = pickRepresentatives(steps, runningRoles).map(({ member }) => member);
  const groups = [...targets.map((member) => [member]), findWriteQuorum(config, runningRoles)].filter(
    (members) => members.length > 0 && members.join() !== isolated.join(),
  );
  return [
    ...groups.map((members): LossStep => ({ kind: "partition", members })),
    ...targets.map((member): LossStep => ({ kind: "crash", member })),
    ...crashed.map((member): LossStep => ({ kind: "restart", member })),
    ...(isolated.length > 0 ? [{ kind: "heal" } as const] : []),
    ...(includesDiskLoss ? [...targets, ...crashed] : []).map((member): LossStep => ({ kind: "wipe", member })),
  ];
}
