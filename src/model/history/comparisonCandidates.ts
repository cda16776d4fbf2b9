/**
 * Builds the inputs of each run in a comparison: the open run's commands under one column's settings. A run forks from
 * the open run at the start of the span, or starts at time 0 if its cluster type differs.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { configAfterCommand } from "../cluster/configAfterCommand.ts";
import type { Command, TimedCommand } from "../protocol/commands.ts";
import { type ComparedSettings, type ComparisonRequest, changesComparedSetting } from "../protocol/comparison.ts";
import { hasController, protocolOf } from "../protocol/config/clusterTraits.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster, type RunConfig } from "../protocol/config/config.ts";
import {
  convertCommand,
  convertConfig,
  limitCommandToReplicas,
  removeController,
  removeControllerFromCommands,
} from "../protocol/config/convertClusterType.ts";
import { clusterOfSize, leaderlessConfigOf, tooSmallRegion } from "../protocol/config/effectiveConfig.ts";
import type { RunInputs } from "../protocol/session.ts";
import type { RewrittenCommand } from "./retargetCommands.ts";

/** A run to be compared, before it is computed. */
export interface ComparisonCandidate {
  readonly key: string;
  readonly name: string;
  readonly inputs: RunInputs;
  /** For each command, the replica that it hit in the open run; undefined if it hits the same replica in both runs. */
  readonly originalTargets: readonly (ReplicaId | undefined)[];
  /** True if the run begins with a copy of the open run at the beginning of the span, and not at virtual time 0. */
  readonly startsHere: boolean;
}

type SettingsComparisonRequest = Extract<ComparisonRequest, { kind: "settings" }>;

/** The parts of a column's run that differ between clusters with and without a leader. */
interface ClusterTypeHooks {
  /** The settings of a column that have an effect in its cluster type. */
  readonly effectiveSettings: (column: ComparedSettings) => Partial<ComparedSettings>;
  /** The form in which the column's run takes a command of an open run of the same kind. */
  readonly adapt: (rewritten: RewrittenCommand) => TimedCommand;
}

const HOOKS_BY_CLUSTER_TYPE: Readonly<Record<ClusterKind, ClusterTypeHooks>> = {
  led: { effectiveSettings: ({ controller: _, ...column }) => column, adapt: ({ timedCommand }) => timedCommand },
  leaderless: {
    // A leaderless cluster has no read policy.
    effectiveSettings: ({ mode, writeQuorum, readQuorum }) => ({ mode, writeQuorum, readQuorum }),
    adapt: withResolvedTarget,
  },
};

function withResolvedTarget({ timedCommand, originalTarget }: RewrittenCommand): TimedCommand {
  return convertCommand(timedCommand, () => originalTarget);
}

function effectiveSettings(column: ComparedSettings): Partial<ComparedSettings> {
  return HOOKS_BY_CLUSTER_TYPE[kindOfCluster(column)].effectiveSettings(column);
}

/** Key of the run under a column's settings. Columns with equal keys share one run. */
export function runKeyOf(column: ComparedSettings): string {
  const { mode, writeQuorum, readQuorum, readPolicy, stalenessBound } = effectiveSettings(column);
  return `${protocolOf(column)} ${mode} ${writeQuorum} ${readQuorum} ${readPolicy} ${stalenessBound}`;
}

/**
 * The commands that apply a column's settings, apart from its mode. Regional quorums are turned off if a region is too
 * small for W or R.
 */
function settingCommandsFor(column: ComparedSettings, cluster: ClusterConfig): readonly Command[] {
  const { writeQuorum, readQuorum } = column;
  const { readPolicy = cluster.readPolicy, stalenessBound = cluster.stalenessBound } = effectiveSettings(column);
  const hasTooSmallRegion = tooSmallRegion({ ...cluster, writeQuorum, readQuorum }) !== undefined;
  const hasQuorums = writeQuorum === cluster.writeQuorum && readQuorum === cluster.readQuorum;
  const hasPolicy = readPolicy === cluster.readPolicy && stalenessBound === cluster.stalenessBound;
  const settings = { ...leaderlessConfigOf(cluster), quorumOf: "all" } as const;
  return [
    ...(hasTooSmallRegion ? [{ kind: "setLeaderless", settings } as const] : []),
    ...(hasQuorums && !hasTooSmallRegion ? [] : [{ kind: "setQuorum", writeQuorum, readQuorum } as const]),
    ...(hasPolicy ? [] : [{ kind: "setPolicy", readPolicy, stalenessBound } as const]),
  ];
}

/** True if the open run and the run of `column` use different protocols. */
function hasOtherClusterType({ inputs }: SettingsComparisonRequest, column: ComparedSettings): boolean {
  return protocolOf(inputs.config.cluster) !== protocolOf(column);
}

function convertForColumn(column: ComparedSettings, config: RunConfig, commands: readonly TimedCommand[]): RunConfig {
  const convertedConfig = convertConfig(column.mode, config, commands);
  return hasController(column) ? convertedConfig : removeController(convertedConfig);
}

function dropControllerCommands(candidate: ComparisonCandidate): ComparisonCandidate {
  const commands = removeControllerFromCommands(candidate.inputs.commands);
  return {
    ...candidate,
    inputs: { ...candidate.inputs, commands: commands.filter((timedCommand) => timedCommand !== undefined) },
    originalTargets: candidate.originalTargets.filter((_, position) => commands[position] !== undefined),
  };
}

/** True if the run of `column` begins with a copy of the open run, and not at virtual time 0. */
export function startsFromOpenRun(request: SettingsComparisonRequest, column: ComparedSettings): boolean {
  return request.since === "here" && !hasOtherClusterType(request, column);
}

function adaptCommand(
  request: SettingsComparisonRequest,
  column: ComparedSettings,
  rewritten: RewrittenCommand,
): TimedCommand {
  if (!hasOtherClusterType(request, column)) return HOOKS_BY_CLUSTER_TYPE[kindOfCluster(column)].adapt(rewritten);
  const timed = withResolvedTarget(rewritten);
  const { standIns, replicaCount } = request.inputs.config.cluster;
  // Without the stand-ins, a partition still divides the replicas. Their own faults are reported as ignored.
  return { ...timed, command: (standIns && limitCommandToReplicas(timed.command, replicaCount)) || timed.command };
}

/**
 * The run that adopts the column's settings at the start of the span, after `appliedCount` commands. If the cluster
 * type differs, those commands are converted.
 */
function candidateFromSpanStart(
  request: SettingsComparisonRequest,
  rewrittenCommands: readonly RewrittenCommand[],
  appliedCount: number,
  inForce: ClusterConfig,
  column: ComparedSettings,
): ComparisonCandidate {
  const { inputs, from } = request;
  const adapt = (rewritten: RewrittenCommand) => adaptCommand(request, column, rewritten);
  const isConverted = hasOtherClusterType(request, column);
  const earlierCommands = rewrittenCommands.slice(0, appliedCount);
  const commandsBefore = isConverted
    ? earlierCommands.map(adapt)
    : earlierCommands.map(({ timedCommand }) => timedCommand);
  const laterCommands = rewrittenCommands
    .slice(appliedCount)
    .filter(({ timedCommand }) => !changesComparedSetting(timedCommand));
  const config = isConverted ? convertForColumn(column, inputs.config, commandsBefore) : inputs.config;
  const clusterAtStart = isConverted
    ? clusterOfSize(
        commandsBefore.reduce((current, { command }) => configAfterCommand(current, command), config).cluster,
        inForce.replicaCount,
      )
    : inForce;
  const choices: readonly Command[] = [
    ...(isConverted ? [] : [{ kind: "setMode", mode: column.mode } as const]),
    ...settingCommandsFor(column, clusterAtStart),
  ];
  return {
    key: runKeyOf(column),
    name: column.mode,
    inputs: {
      ...inputs,
      config,
      commands: [...commandsBefore, ...choices.map((command) => ({ at: from, command })), ...laterCommands.map(adapt)],
    },
    originalTargets: [
      ...earlierCommands.map(({ originalTarget }) => (isConverted ? originalTarget : undefined)),
      ...choices.map(() => undefined),
      ...laterCommands.map(({ originalTarget }) => originalTarget),
    ],
    startsHere: !isConverted,
  };
}

/** The run under the settings of `column` from virtual time 0 on. */
function candidateFromRunStart(
  request: SettingsComparisonRequest,
  rewrittenCommands: readonly RewrittenCommand[],
  column: ComparedSettings,
): ComparisonCandidate {
  const { inputs } = request;
  const { config } = inputs;
  const keptCommands = rewrittenCommands.filter(({ timedCommand }) => !changesComparedSetting(timedCommand));
  return {
    key: runKeyOf(column),
    name: column.mode,
    inputs: {
      ...inputs,
      config: convertForColumn(column, { ...config, cluster: { ...config.cluster, ...effectiveSettings(column) } }, []),
      commands: keptCommands.map((rewritten) => adaptCommand(request, column, rewritten)),
    },
    originalTargets: keptCommands.map(({ originalTarget }) => originalTarget),
    startsHere: false,
  };
}

/**
 * The runs of all columns of a comparison. `rewrittenCommands` are the open run's commands. At the beginning of the
 * span, that run has taken `appliedCount` of them and has the settings `inForce`.
 */
export function candidateRuns(
  request: SettingsComparisonRequest,
  rewrittenCommands: readonly RewrittenCommand[],
  appliedCount: number,
  inForce: ClusterConfig,
): readonly ComparisonCandidate[] {
  return request.columns.map((column) => {
    const candidate =
      request.since === "here"
        ? candidateFromSpanStart(request, rewrittenCommands, appliedCount, inForce, column)
        : candidateFromRunStart(request, rewrittenCommands, column);
    return hasController(column) ? candidate : dropControllerCommands(candidate);
  });
}
