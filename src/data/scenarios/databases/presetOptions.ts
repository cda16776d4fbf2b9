/**
 * Expands `cluster.preset` into ordinary options. A checked file stays as its author wrote it, so that `--set` can
 * replace the preset, and so that warnings name only the author's own options.
 */

import { protocolOf } from "../../../model/protocol/config/clusterTraits.ts";
import { type Preset, presetNamed } from "../../databases/presets.ts";
import { parseDuration } from "../../formats/duration.ts";
import { workloadRates } from "../config/defaults.ts";
import { readOption, withoutOptions } from "../config/optionPaths.ts";
import type { ScenarioFile, WorkloadFile } from "../schema.ts";
import { formatScenarioProblem, problemAt, type ScenarioProblem, valueAt } from "../validation/scenarioProblem.ts";
import { shapeOfScenario } from "../validation/unsupportedFeatures.ts";

type ClusterFile = NonNullable<ScenarioFile["cluster"]>;
type ControllerFile = NonNullable<ClusterFile["controller"]>;

/** An option that a program sets to `undefined` counts as omitted. */
function override<Options extends object>(base: Options, overrides: Options | undefined): Options {
  return { ...base, ...Object.fromEntries(Object.entries(overrides ?? {}).filter(([, value]) => value !== undefined)) };
}

/** True if the given options select another protocol, in which the preset's options would be invalid or misleading. */
function changesProtocol(preset: Preset, overrides: ClusterFile): boolean {
  const protocol = (cluster: ClusterFile) => protocolOf(shapeOfScenario({ cluster }).cluster);
  return protocol(override<ClusterFile>(preset.cluster, overrides)) !== protocol(preset.cluster);
}

/** The author cannot omit a preset's lease, so a lease of zero removes it. A region makes the controller separate. */
function mergeController(base: ControllerFile, overrides: ControllerFile | undefined): ControllerFile {
  const { lease, ...otherOptions } = override(
    overrides?.region === undefined ? base : withoutOptions(base, ["members"]),
    overrides,
  );
  return lease === undefined || parseDuration(lease) === 0 ? otherOptions : { ...otherOptions, lease };
}

function mergeCluster({ cluster }: Preset, overrides: ClusterFile): ClusterFile {
  const { writeQuorum, controller, leaderless, metadata, rules }: ClusterFile = cluster;
  const { replicas = cluster.replicas } = overrides;
  return {
    ...override<ClusterFile>(cluster, overrides),
    ...(writeQuorum && { writeQuorum: overrides.writeQuorum ?? Math.min(writeQuorum, replicas) }),
    ...(controller && { controller: mergeController(controller, overrides.controller) }),
    ...(leaderless && { leaderless: override(leaderless, overrides.leaderless) }),
    ...(metadata && { metadata: override(metadata, overrides.metadata) }),
    ...(rules && { rules: override(rules, overrides.rules) }),
  };
}

/** The values that mean the same as omitting an option. A scenario needs them to turn off what its preset has set. */
export const NEUTRAL_WORKLOAD_OPTIONS = { retries: 0, loadBalancing: "nearest" } as const;

/** The options that belong to a database's clients, and so do not carry over to another database. */
export const CLIENT_OPTIONS = ["hedgeAfter", "retries", "retryBackoff", "retryBudget", "loadBalancing"].map(
  (name) => `workload.${name}`,
);

/** How the database's usual clients search. None of them hedges. */
export function listClientOptions({ workload }: Preset, { shards }: { readonly shards?: unknown }): WorkloadFile {
  return { hedgeAfter: "0s", ...(shards === undefined && workload) };
}

/** The file's `workload`, completed by the options of the preset's clients. */
export function mergeWorkload(preset: Preset, file: ScenarioFile): WorkloadFile {
  const workloadOptions: WorkloadFile = file.workload ?? workloadRates(file);
  const presetOptions = listClientOptions(preset, file);
  const disabledOptions = Object.entries(NEUTRAL_WORKLOAD_OPTIONS).flatMap(([name, neutral]) =>
    name in presetOptions && readOption(workloadOptions, name) === neutral ? name : [],
  );
  return withoutOptions(override(presetOptions, workloadOptions), disabledOptions);
}

/** The same scenario without `cluster.preset`. */
export function expandPreset(file: ScenarioFile): ScenarioFile {
  const { preset: name, ...options } = file.cluster ?? {};
  if (name === undefined) return file;
  const preset = presetNamed(name);
  if (changesProtocol(preset, options)) {
    return { ...file, cluster: override<ClusterFile>({ replicas: preset.cluster.replicas }, options) };
  }
  const cluster = mergeCluster(preset, options);
  const workload = mergeWorkload(preset, file);
  if (file.shards === undefined) return { ...file, cluster, workload };
  // A shard that loses its only replica has nothing to rebuild it from.
  const shards = withoutOptions(preset.shards ?? {}, cluster.replicas === 1 ? ["healAfter"] : []);
  return { ...file, cluster, workload, shards: override<typeof file.shards>(shards, file.shards) };
}

/** The preset that the scenario names, unless the scenario selects another protocol. */
export function findAppliedPreset({ cluster }: Pick<ScenarioFile, "cluster">): Preset | undefined {
  const preset = cluster?.preset && presetNamed(cluster.preset);
  return preset && !changesProtocol(preset, cluster) ? preset : undefined;
}

export function warnAboutPreset({ cluster }: ScenarioFile): readonly string[] {
  if (cluster?.preset === undefined) return [];
  const preset = presetNamed(cluster.preset);
  if (!changesProtocol(preset, cluster)) return [];
  const option = changesProtocol(preset, { mode: cluster.mode }) ? "mode" : "controller";
  const message = `supplies only the replica count, because "${option}" selects a protocol that ${preset.title} does not use. Remove "${option}" or "preset".`;
  return [formatScenarioProblem(problemAt(["cluster", "preset"], message))];
}

/** Formats a problem of the expanded file. If the author did not write the option, says where it comes from. */
export function formatExpandedProblem(file: ScenarioFile, problem: ScenarioProblem): string {
  const text = formatScenarioProblem(problem);
  if (valueAt(file, problem.path) !== undefined || valueAt(expandPreset(file), problem.path) === undefined) return text;
  return `${text.replace(/\.$/, "")}. The preset "${file.cluster?.preset}" sets this option, and you can override it.`;
}
