/**
 * The runs of a comparison before they are computed: the open run's commands under the settings of each column. A
 * column's run begins with a copy of the open run at the beginning of the span. If only one of the two runs has a
 * leader, the column's run begins at virtual time 0.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { configAfter } from "../cluster/configAfter.ts";
import type { Command, TimedCommand } from "../protocol/commands.ts";
import type { ComparedSettings, ComparisonOrder } from "../protocol/comparison.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../protocol/config.ts";
import { convertedCommand, convertedConfig, isOtherCluster } from "../protocol/converted.ts";
import { clusterOfSize, leaderlessOf, tooSmallRegion } from "../protocol/inForce.ts";
import type { RunInputs } from "../protocol/session.ts";
import type { RewrittenCommand } from "./aims.ts";

/** A run to be compared, before it is computed. */
export interface Candidate {
  readonly key: string;
  readonly name: string;
  readonly inputs: RunInputs;
  /** For each command, the replica that it hit in the open run; undefined if it hits the same replica in both runs. */
  readonly was: readonly (ReplicaId | undefined)[];
  /** True if the run begins with a copy of the open run at the beginning of the span, and not at virtual time 0. */
  readonly startsHere: boolean;
}

type SettingsOrder = Extract<ComparisonOrder, { kind: "settings" }>;

/** Kinds of commands that change the settings by which the columns of a comparison differ. */
const CHOICES: ReadonlySet<string> = new Set<Command["kind"]>(["setMode", "setQuorum", "setPolicy"]);

function isChoice({ timed: { command } }: RewrittenCommand): boolean {
  const { kind } = command.kind === "leftOut" ? command.step : command;
  return CHOICES.has(kind);
}

/** The parts of a column's run that differ between clusters with and without a leader. */
interface ColumnOfKind {
  /** The settings of a column that have an effect in its kind of cluster. */
  readonly telling: (column: ComparedSettings) => Partial<ComparedSettings>;
  /** The form in which the column's run takes a command of an open run of the same kind. */
  readonly given: (aimed: RewrittenCommand) => TimedCommand;
}

const COLUMNS: Readonly<Record<ClusterKind, ColumnOfKind>> = {
  led: { telling: (column) => column, given: ({ timed }) => timed },
  leaderless: {
    // A cluster without a leader has no read policy.
    telling: ({ mode, writeQuorum, readQuorum }) => ({ mode, writeQuorum, readQuorum }),
    given: asItHit,
  },
};

function asItHit({ timed, was }: RewrittenCommand): TimedCommand {
  return convertedCommand(timed, () => was);
}

function telling(column: ComparedSettings): Partial<ComparedSettings> {
  return COLUMNS[kindOfCluster(column)].telling(column);
}

/** Key of the run under a column's settings. Columns with equal keys share one run. */
export function runKeyOf(column: ComparedSettings): string {
  const { mode, writeQuorum, readQuorum, readPolicy, stalenessBound } = telling(column);
  return `${mode} ${writeQuorum} ${readQuorum} ${readPolicy} ${stalenessBound}`;
}

/**
 * Commands that give `cluster` the column's settings; it has the column's mode already. A region with fewer replicas
 * than the quorums need would refuse them, so the replicas of all regions count then.
 */
function choicesFor(column: ComparedSettings, cluster: ClusterConfig): readonly Command[] {
  const { writeQuorum, readQuorum } = column;
  const { readPolicy = cluster.readPolicy, stalenessBound = cluster.stalenessBound } = telling(column);
  const isNarrow = tooSmallRegion({ ...cluster, writeQuorum, readQuorum }) !== undefined;
  const hasQuorums = writeQuorum === cluster.writeQuorum && readQuorum === cluster.readQuorum;
  const hasPolicy = readPolicy === cluster.readPolicy && stalenessBound === cluster.stalenessBound;
  const settings = { ...leaderlessOf(cluster), quorumOf: "all" } as const;
  return [
    ...(isNarrow ? [{ kind: "setLeaderless", settings } as const] : []),
    ...(hasQuorums && !isNarrow ? [] : [{ kind: "setQuorum", writeQuorum, readQuorum } as const]),
    ...(hasPolicy ? [] : [{ kind: "setPolicy", readPolicy, stalenessBound } as const]),
  ];
}

/** True if only one of the two runs has a leader: the open run, or the run of `column`. */
function isOther({ inputs }: SettingsOrder, { mode }: ComparedSettings): boolean {
  return isOtherCluster(inputs.config.cluster.mode, mode);
}

/** True if the run of `column` begins with a copy of the open run, and not at virtual time 0. */
export function startsHere(order: SettingsOrder, column: ComparedSettings): boolean {
  return order.since === "here" && !isOther(order, column);
}

function givenTo(order: SettingsOrder, column: ComparedSettings, aimed: RewrittenCommand): TimedCommand {
  return isOther(order, column) ? asItHit(aimed) : COLUMNS[kindOfCluster(column)].given(aimed);
}

/**
 * The run under the settings of `column` from the beginning of the span on, where the open run has taken `taken`
 * commands. If only one of the two runs has a leader, these commands are converted, as on the page when somebody
 * chooses that mode.
 */
function fromHere(
  order: SettingsOrder,
  aimed: readonly RewrittenCommand[],
  taken: number,
  inForce: ClusterConfig,
  column: ComparedSettings,
): Candidate {
  const { inputs, from } = order;
  const given = (anew: RewrittenCommand) => givenTo(order, column, anew);
  const isConverted = isOther(order, column);
  const earlier = aimed.slice(0, taken);
  const before = isConverted ? earlier.map(given) : earlier.map(({ timed }) => timed);
  const behind = aimed.slice(taken).filter((anew) => !isChoice(anew));
  const config = isConverted ? convertedConfig(column.mode, inputs.config, before) : inputs.config;
  const reached = isConverted
    ? clusterOfSize(
        before.reduce((now, { command }) => configAfter(now, command), config).cluster,
        inForce.replicaCount,
      )
    : inForce;
  const choices: readonly Command[] = [
    ...(isConverted ? [] : [{ kind: "setMode", mode: column.mode } as const]),
    ...choicesFor(column, reached),
  ];
  return {
    key: runKeyOf(column),
    name: column.mode,
    inputs: {
      ...inputs,
      config,
      commands: [...before, ...choices.map((command) => ({ at: from, command })), ...behind.map(given)],
    },
    was: [
      ...earlier.map(({ was }) => (isConverted ? was : undefined)),
      ...choices.map(() => undefined),
      ...behind.map(({ was }) => was),
    ],
    startsHere: !isConverted,
  };
}

/** The run under the settings of `column` from virtual time 0 on. */
function fromBeginning(order: SettingsOrder, aimed: readonly RewrittenCommand[], column: ComparedSettings): Candidate {
  const { inputs } = order;
  const { config } = inputs;
  const kept = aimed.filter((anew) => !isChoice(anew));
  return {
    key: runKeyOf(column),
    name: column.mode,
    inputs: {
      ...inputs,
      config: convertedConfig(column.mode, { ...config, cluster: { ...config.cluster, ...telling(column) } }, []),
      commands: kept.map((anew) => givenTo(order, column, anew)),
    },
    was: kept.map(({ was }) => was),
    startsHere: false,
  };
}

/**
 * The runs of all columns of a comparison. `aimed` are the open run's commands. At the beginning of the span, that run
 * has taken `taken` of them and has the settings `inForce`.
 */
export function candidateRuns(
  order: SettingsOrder,
  aimed: readonly RewrittenCommand[],
  taken: number,
  inForce: ClusterConfig,
): readonly Candidate[] {
  return order.columns.map((column) =>
    order.since === "here" ? fromHere(order, aimed, taken, inForce, column) : fromBeginning(order, aimed, column),
  );
}
