/** Reports that a scenario uses a feature which its cluster lacks, and suggests what to write instead. */

import type { Command, SelectorCommand } from "../../../model/protocol/commands.ts";
import { featureOfCommand, featureOfKind } from "../../../model/protocol/config/commandFeatures.ts";
import { DEFAULT_CLUSTER } from "../../../model/protocol/config/defaults.ts";
import type { FeatureGap } from "../../../model/protocol/config/features.ts";
import { type ClusterShape, findFeatureGap, findShardingConflict } from "../../../model/protocol/config/features.ts";
import type { Feature } from "../../../model/protocol/config/featureTable.ts";
import { mode } from "../parsing/valueCodecs.ts";
import { type JsonPath, problemAt, type ScenarioProblem } from "./scenarioProblem.ts";

/** The parts of a scenario file that decide which features it has. */
export interface ScenarioShape {
  readonly cluster?:
    | (Omit<ClusterShape["cluster"], "mode"> & { readonly mode?: Parameters<typeof mode.read>[0] | undefined })
    | undefined;
  readonly shards?: object | undefined;
}

export function shapeOfScenario({ cluster, shards }: ScenarioShape): ClusterShape {
  return {
    cluster: { ...cluster, mode: cluster?.mode === undefined ? DEFAULT_CLUSTER.mode : mode.read(cluster.mode) },
    shards,
  };
}

/** Reports the option at `path` if the scenario's cluster lacks the feature that the option needs. */
export function findFeatureProblem(
  feature: Feature,
  file: ScenarioShape,
  path: JsonPath,
  advice: string,
): ScenarioProblem | undefined {
  const gap = findFeatureGap(feature, shapeOfScenario(file));
  return gap && problemAt(path, `${gap.reason} ${gap.cause === "conflictRule" ? DEFAULT_ADVICE.conflictRule : advice}`);
}

type Advice = Readonly<Record<FeatureGap["cause"], string>>;

const DEFAULT_ADVICE: Advice = {
  raft: 'Remove this action, or use mode "leaderless".',
  primaryBackup: 'Remove this action or "cluster.controller".',
  leaderless: "Use a mode with a leader, or remove this action.",
  unsharded: 'Remove this action, or add "shards".',
  sharded: 'Remove this action or "shards".',
  conflictRule: 'Set "conflictRule" to "lastWrite".',
  standIns: 'Remove this action or "cluster.standIns".',
};

/** Advice for the commands that have a close alternative. */
const ALTERNATIVES: ReadonlyMap<string, Partial<Advice>> = new Map<Command["kind"], Partial<Advice>>([
  ["setPolicy", { leaderless: "Set the read quorum R instead." }],
  [
    "setDegrade",
    {
      leaderless: "Set the write quorum W instead.",
      primaryBackup: 'Set "cluster.controller.minInSync" to limit that.',
    },
  ],
  ["setLeaderless", { primaryBackup: 'Remove this action, or use mode "leaderless" without "cluster.controller".' }],
  ["setMembership", { leaderless: "Add or remove replicas directly." }],
  [
    "forceNewCluster",
    {
      leaderless: "Add or remove replicas directly.",
      primaryBackup: 'Use the action "promote".',
      sharded: 'Use "restart" on one of its machines, or remove "shards".',
    },
  ],
  ["setNprobe", { unsharded: 'Remove this action, or add "shards" with "by": "nearness".' }],
  ["addMachine", { unsharded: "Add a replica instead." }],
  ["removeMachine", { unsharded: "Remove a replica instead." }],
  ["read", { sharded: 'Use "search" or "workload.readsPerSecond" instead.' }],
  ["distance", { sharded: 'Slow the links of a machine with "link", or use "zones".' }],
  ["addReplica", { sharded: 'Change "cluster.replicas", or spread the replicas with "addMachine".' }],
  ["removeReplica", { sharded: 'Change "cluster.replicas", or empty a machine with "removeMachine".' }],
  ["changeMembers", { sharded: 'Change "cluster.replicas", or move replicas with "addMachine" and "removeMachine".' }],
  [
    "replaceReplica",
    { sharded: 'Set "shards.healAfter" to replace failed replicas, or move healthy replicas with "removeMachine".' },
  ],
]);

const CONTROLLER_ADVICE = 'Set "cluster.controller" in a mode with a leader, or remove this action.';

function describeGap(kind: string, { cause, reason }: FeatureGap): string {
  if (featureOfKind(kind) === "controller") return `${reason} ${CONTROLLER_ADVICE}`;
  return `${reason} ${ALTERNATIVES.get(kind)?.[cause] ?? DEFAULT_ADVICE[cause]}`;
}

/** The reason why the cluster lacks the command's feature, with advice. Undefined if the cluster has the feature. */
export function explainUnsupportedStep(step: Command | SelectorCommand, config: ClusterShape): string | undefined {
  const feature = featureOfCommand(step);
  const gap = feature && findFeatureGap(feature, config);
  return gap && describeGap(step.kind === "aimed" ? step.verb.kind : step.kind, gap);
}

/** Refuses an action of a sharded scenario by its name alone. Most actions have the name of their command. */
export function explainUnsupportedVerb(verb: string, file: ScenarioShape): string | undefined {
  const kind = verb === "setMembers" ? "changeMembers" : verb;
  const feature = featureOfKind(kind);
  const gap = feature && file.shards && findShardingConflict(feature, shapeOfScenario(file));
  return gap && describeGap(kind, gap);
}
