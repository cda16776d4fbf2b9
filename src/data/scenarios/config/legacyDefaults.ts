/**
 * Keeps saved runs reproducible when defaults change. The app always writes every option that affects a run's history,
 * so a saved run that lacks one predates it and gets the legacy behaviour.
 */
import { seconds } from "../../../base/units.ts";
import { offsetProblem, parseDuration } from "../../formats/duration.ts";
import type { EncodedAction } from "../actions/actionSchema.ts";
import { currentSpelling, isRandomFaults, otherSpellingAt } from "../parsing/aliases.ts";
import type { ScenarioFile, WorkloadFile } from "../schema.ts";
import type { ShardsFile } from "../shards/shardsSchema.ts";
import { workloadRates } from "./defaults.ts";

/** Which defaults omitted options take: all legacy values ("before"), an earlier model's, or the current ones. */
export type DefaultsEra = "before" | "model7" | "model10" | "model11" | "now";

/** The legacy values of the options that are newer than model 11. */
const MODEL_11_CLUSTER = { membershipChecks: "partial" } as const satisfies ScenarioFile["cluster"];
const MODEL_11_CASSANDRA = { declareDownAfter: "0s", repairQuorum: "write" } as const;

/** The legacy values of the options that are newer than model 10. */
const MODEL_10_CLUSTER = { siblingLookup: "newerOnly", ...MODEL_11_CLUSTER } as const satisfies ScenarioFile["cluster"];

/** The legacy values of the options that are newer than model 7. */
const MODEL_7_WORKLOAD = { onLateReply: "stopAvoiding" } as const satisfies WorkloadFile;
const MODEL_7_CLUSTER = {
  restartQuorum: "countOnly",
  wipedLeader: "stalls",
  ...MODEL_10_CLUSTER,
} as const satisfies ScenarioFile["cluster"];

/** For each option, the value that reproduces the behaviour from before it existed. */
const LEGACY_WORKLOAD = {
  dealing: "together",
  askAgainAfter: "0s",
  silence: "constant",
  embedding: "onlyLetters",
  findLeaderAfter: "0s",
  leaderProbes: "whenOverdue",
  readFailover: "once",
  ...MODEL_7_WORKLOAD,
} as const satisfies WorkloadFile;

const LEGACY_CLUSTER = {
  quorumCheck: "silence",
  visitTime: "0s",
  copying: "repeated",
  recovery: "waitForLeader",
  rollingRestart: "unchecked",
  ...MODEL_7_CLUSTER,
} as const satisfies ScenarioFile["cluster"];
const LEGACY_SHARDS = { routing: "next", onJoin: "wait" } as const satisfies ShardsFile;

/** True if a `cluster` or `workload` option with this value asks for the behaviour from before the option existed. */
export function isLegacyValue(option: string, value: unknown): boolean {
  return Object.entries({ ...LEGACY_CLUSTER, ...LEGACY_WORKLOAD }).some(
    ([key, legacyValue]) => key === option && legacyValue === value,
  );
}

type HistoryKey = keyof typeof LEGACY_WORKLOAD;

/** Workload options that the app writes even when they have their default value. */
export const ALWAYS_WRITTEN_OPTIONS = Object.keys(LEGACY_WORKLOAD) as readonly HistoryKey[];

/** A link that a script has built may omit any option, and relies on the defaults of the model that it names. */
export function eraOfModel(model: number): DefaultsEra {
  if (model < 7) return "before";
  if (model === 7) return "model7";
  // Models 8 to 10 have the same defaults.
  if (model <= 10) return "model10";
  return model === 11 ? "model11" : "now";
}

/** A link names its model, which implies the newest option. Without that option, a short run still fits a QR code. */
export function omitImpliedOptions(file: ScenarioFile, model: number): ScenarioFile {
  const { membershipChecks, ...cluster } = file.cluster ?? {};
  return eraOfModel(model) === "now" && membershipChecks === "complete" ? { ...file, cluster } : file;
}

/** Only the app writes `inclusive`. A file without it is handwritten and gets the current defaults. */
export function eraOfFile({ inclusive }: Pick<ScenarioFile, "inclusive">): DefaultsEra {
  return inclusive === true ? "before" : "now";
}

/** Longest duration, and longest item id in characters, of an action before the option `reach` existed. */
const LEGACY_MAX_DURATION = seconds(600);
const LEGACY_MAX_ID_LENGTH = 64;

/** True when an action exceeds the limits of older versions, which ignored it: a replay has to ignore it too. */
function exceedsLegacyLimits(action: EncodedAction): boolean {
  if (action.do === "write" || action.do === "delete") return action.id.length > LEGACY_MAX_ID_LENGTH;
  const { at, every, for: duration, ...actionFields } = action;
  return Object.values(actionFields).some(
    (value) =>
      typeof value === "string" &&
      offsetProblem(value) === undefined &&
      Math.abs(parseDuration(value)) > LEGACY_MAX_DURATION,
  );
}

/**
 * In handwritten, unsharded scenarios a crash kills only the process, so the machine still refuses requests. In sharded
 * clusters and legacy documents, a crashed machine is silent.
 */
export function defaultToProcessCrashes(actions: readonly EncodedAction[]): EncodedAction[] {
  return actions.map((action) => {
    const isCrash = action.do === "crash" || (isRandomFaults(action) && action.fault === "crash");
    return isCrash && action.silent === undefined ? { ...action, silent: false } : action;
  });
}

/** Omits the options that the file gives under another spelling, because a file must not have both. */
function legacyWorkloadFor(workloadOptions: Readonly<Record<string, unknown>> = {}): WorkloadFile {
  return Object.fromEntries(
    Object.entries(LEGACY_WORKLOAD).filter(([key]) => {
      const alias = otherSpellingAt(["workload", key]);
      return alias === undefined || workloadOptions[alias] === undefined;
    }),
  );
}

/** A digest implies the version by itself, so this concerns only an exported file from which it was removed. */
function withLegacyTexts(workload: WorkloadFile = {}): WorkloadFile {
  const { dataset } = workload;
  if (typeof dataset !== "object" || dataset.embedder === undefined || dataset.digest !== undefined) return workload;
  return { ...workload, dataset: { textVersion: 1, ...dataset } };
}

/** Fills in the omitted options whose default depends on the file's era. */
export function applyEraDefaults(file: ScenarioFile, era: DefaultsEra): ScenarioFile {
  if (era === "now") {
    const { actions, shards } = file;
    return actions === undefined || shards !== undefined
      ? file
      : { ...file, actions: defaultToProcessCrashes(actions) };
  }
  if (era === "model11") {
    const cluster = { ...MODEL_11_CLUSTER, ...file.cluster };
    const leaderless = cluster.preset === "cassandra" && { ...MODEL_11_CASSANDRA, ...cluster.leaderless };
    return { ...applyEraDefaults(file, "now"), cluster: { ...cluster, ...(leaderless && { leaderless }) } };
  }
  if (era === "model10") return { ...applyEraDefaults(file, "now"), cluster: { ...MODEL_10_CLUSTER, ...file.cluster } };
  if (era === "model7") {
    return {
      ...applyEraDefaults(file, "now"),
      cluster: { ...MODEL_7_CLUSTER, ...file.cluster },
      workload: { ...MODEL_7_WORKLOAD, ...workloadRates(file), ...file.workload },
    };
  }
  // If the file has a `workload`, rates that it does not name are zero.
  const reach = file.reach ?? (file.actions?.some(exceedsLegacyLimits) === true ? "narrow" : undefined);
  const hasAction = (verb: EncodedAction["do"]) =>
    file.actions?.some((action) => currentSpelling(action.do) === verb) === true;
  const clocks = file.clocks ?? (hasAction("clock") ? "sinceZero" : undefined);
  const faults = file.faults ?? (hasAction("isolate") || hasAction("randomFaults") ? "together" : undefined);
  return {
    ...file,
    ...(reach === undefined ? {} : { reach }),
    ...(clocks === undefined ? {} : { clocks }),
    cluster: { ...LEGACY_CLUSTER, ...file.cluster },
    ...(faults === undefined ? {} : { faults }),
    ...(file.shards === undefined ? {} : { shards: { ...LEGACY_SHARDS, ...file.shards } }),
    workload: { ...legacyWorkloadFor(file.workload), ...workloadRates(file), ...withLegacyTexts(file.workload) },
  };
}
