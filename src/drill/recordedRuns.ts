/** What real clusters did in the drill's failures. `npm run docs:generate` copies the figures from the recordings. */
import * as z from "zod/mini";
import { deepEqual } from "../base/equality.ts";
import { formatCount, plural } from "../base/formatText.ts";
import { groupBy } from "../base/groupBy.ts";
import type { FailureId } from "../data/databases/failures.ts";
import { PRESETS } from "../data/databases/presets.ts";
import { withOption } from "../data/scenarios/config/optionPaths.ts";
import { expandSettings } from "../data/scenarios/databases/databaseSettings.ts";
import { countNodes } from "../data/scenarios/databases/nodeCount.ts";
import { memberCount, type RunConfig } from "../model/protocol/config/config.ts";
import { leaderlessConfigOf, restartTimeOf } from "../model/protocol/config/effectiveConfig.ts";
import { formatRange } from "./cellResult.ts";
import { checkSetup, scenarioOfSetup } from "./clusterSetup.ts";
import { prepareSetup } from "./drillPlan.ts";
import { formatOutage } from "./drillText.ts";
import type { CellResult, ClusterSetup, Range, Recovery } from "./drillTypes.ts";
import recordings from "./recordedRuns.json" with { type: "json" };
import { configWithoutVectors, presetOfSetup } from "./setupChanges.ts";

const recoverySchema = z.enum(["alone", "afterRepair", "never"]);
const searchesSchema = z.tuple([recoverySchema, z.nullable(z.number()), z.number()]);
const runsSchema = z.array(z.tuple([recoverySchema, z.number(), z.number(), z.optional(searchesSchema)]));

export interface RecordedRun {
  /** The version, with any conditions in which the run differed from the setup. */
  readonly server: string;
  readonly busyMachine: boolean;
  /** True if the run can show a defect that a later version of the server fixed. */
  readonly isFixed: boolean;
  readonly recovery: Recovery;
  readonly outageSeconds: number;
  readonly lost: number;
  /** Undefined if searches were not judged. `wrongSeconds` is null if answers stayed wrong. */
  readonly searches:
    | { readonly recovery: Recovery; readonly wrongSeconds: number | null; readonly unsearchable: number }
    | undefined;
}

type Recording = (typeof recordings)[number];

/** A real pause below this length is the machine's noise. */
const LEAST_OUTAGE_SECONDS = 0.2;

export function findRange(values: readonly number[]): Range {
  return { min: Math.min(...values), max: Math.max(...values) };
}

function describeRuns(runs: readonly RecordedRun[]): string {
  const outcomes = groupBy(runs, ({ recovery }) => recovery).map((group) => {
    const [{ recovery }] = group;
    if (recovery !== "alone") return recovery === "never" ? "writes did not resume" : "writes stopped until the repair";
    const outage = findRange(group.map(({ outageSeconds }) => outageSeconds));
    return outage.max < LEAST_OUTAGE_SECONDS
      ? "writes did not stop"
      : `writes stopped for ${formatRange(outage, formatOutage)} s`;
  });
  const lostWrites = findRange(runs.map((run) => run.lost));
  return `${outcomes.join(" or ")}, and ${lostWrites.max === 0 ? "none were" : `${formatRange(lostWrites, formatCount)} ${lostWrites.max === 1 ? "was" : "were"}`} lost`;
}

/** Spells out what the drill assumes, so that it makes no difference whether the setup does. */
function compile(setup: ClusterSetup): RunConfig {
  const config = configWithoutVectors(prepareSetup(setup));
  const [{ cluster }, members] = [config, memberCount(config)];
  const metadata = cluster.metadata && {
    ...cluster.metadata,
    voters: Math.min(cluster.metadata.voters ?? members, members),
  };
  // A run from an earlier release lacks these options of its preset, and still describes the same real cluster.
  const { declareDownAfter: _, repairQuorum: __, ...leaderless } = leaderlessConfigOf(cluster);
  const restartTime = restartTimeOf(cluster);
  return { ...config, cluster: { ...cluster, restartTime, leaderless, ...(metadata && { metadata }) } };
}

/** Undefined if the other options need the former shards. */
function replaceShards(
  setup: ClusterSetup,
  replace: (shards: ClusterSetup["shards"]) => ClusterSetup["shards"],
): ClusterSetup | undefined {
  const { file } = expandSettings(scenarioOfSetup(withOption(setup, "workload.dataset", undefined)));
  const checkResult = checkSetup({ ...file, shards: replace(file.shards) });
  return checkResult.ok ? checkResult.value : undefined;
}

/** One shard with the usual nodes and options is the same real cluster as a setup without shards. */
function normalize(setup: ClusterSetup): RunConfig {
  const config = compile(setup);
  const unshardedSetup = config.shards?.count === 1 && replaceShards(setup, () => undefined);
  if (!unshardedSetup) return config;
  const unshardedConfig = compile(unshardedSetup);
  const oneShard = replaceShards(setup, () => ({ count: 1, machines: countNodes(unshardedConfig) }));
  return oneShard && deepEqual(compile(oneShard), config) ? unshardedConfig : config;
}

const configs = new Map<Recording, RunConfig | undefined>();
/** The page asks again for every cell whenever a result arrives. */
const matches = new WeakMap<ClusterSetup, Readonly<Record<"exact" | "oneShard", readonly Recording[]>>>();

function readConfig(recording: Recording): RunConfig | undefined {
  if (!configs.has(recording)) {
    const checkResult = checkSetup(recording.setup);
    configs.set(recording, checkResult.ok ? normalize(checkResult.value) : undefined);
  }
  return configs.get(recording);
}

function findRecordings(setup: ClusterSetup): readonly Recording[] {
  const [config, database] = [normalize(setup), presetOfSetup(setup)?.database];
  // Compiling the setups of all databases would block the page.
  const presets = PRESETS.filter((preset) => preset.database === database);
  return recordings.filter(
    (recording) =>
      presets.some(({ name }) => name === recording.setup.cluster.preset) && deepEqual(readConfig(recording), config),
  );
}

function findWithOneShard(setup: ClusterSetup): readonly Recording[] {
  const { count = 1, machines } = configWithoutVectors(setup).shards ?? {};
  const oneShard = count > 1 && replaceShards(setup, (shards) => ({ ...shards, count: 1, machines }));
  return oneShard
    ? findRecordings(oneShard).map((recording) => ({
        ...recording,
        server: `${recording.server}, with one shard`,
      }))
    : [];
}

/** The real runs of this failure with this setup, however it is spelled, or else with one shard on the same nodes. */
export function listRecordedRuns(setup: ClusterSetup, failure: FailureId): readonly RecordedRun[] {
  const matched = matches.get(setup) ?? { exact: findRecordings(setup), oneShard: findWithOneShard(setup) };
  matches.set(setup, matched);
  const bestMatches = matched.exact.some(({ failures }) => failure in failures) ? matched.exact : matched.oneShard;
  return bestMatches.flatMap(({ server, busyMachine, fixed, failures }) =>
    runsSchema.parse(Reflect.get(failures, failure) ?? []).map(([recovery, outageSeconds, lost, searches]) => ({
      server,
      busyMachine,
      isFixed: fixed?.includes(failure) ?? false,
      recovery,
      outageSeconds,
      lost,
      searches: searches && { recovery: searches[0], wrongSeconds: searches[1], unsearchable: searches[2] },
    })),
  );
}

/** One sentence for each version of the server that was recorded. */
export function describeRecordedRuns(setup: ClusterSetup, { worst, lostWrites }: CellResult): readonly string[] {
  return groupBy(listRecordedRuns(setup, worst.failure), ({ server }) => server).map((runs) => {
    const busyRunCount = runs.filter(({ busyMachine }) => busyMachine).length;
    const load =
      busyRunCount === 0 ? "" : `${busyRunCount < runs.length ? `, ${busyRunCount} of them` : ""} on a busy machine`;
    const miss = lostWrites.max === 0 && runs.some(({ lost }) => lost > 0) ? " The simulation misses that loss." : "";
    return `On real servers (${runs[0].server}, ${plural(runs.length, "run")}${load}), ${describeRuns(runs)}.${miss}`;
  });
}
