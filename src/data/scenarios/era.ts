/**
 * The meaning of missing keys in older files. The app writes each key that changes the history of runs: a saved run
 * without one is older than the key, and has to behave as runs did before.
 */
import { seconds } from "../../base/units.ts";
import { MODEL_VERSION } from "../../model/protocol/config.ts";
import type { ActionFile } from "./actionSchema.ts";
import { ratesOf } from "./defaults.ts";
import { durationOf, offsetProblem } from "./duration.ts";
import type { ScenarioFile, WorkloadFile } from "./schema.ts";
import type { ShardsFile } from "./shardsFile.ts";

/** "before": missing keys mean the behaviour from before they existed. "now": they have today's defaults. */
export type Era = "before" | "now";

/** Keys of `workload` that change the history of runs, with the behaviour from before each key existed. */
const FORMER_WORKLOAD = {
  dealing: "together",
  askAgainAfter: "0s",
  silence: "constant",
  embedding: "onlyLetters",
  findLeaderAfter: "0s",
} as const satisfies WorkloadFile;

/** The same for keys of `cluster`. */
const FORMER_CLUSTER = {
  quorumCheck: "silence",
  visitTime: "0s",
  copying: "repeated",
} as const satisfies ScenarioFile["cluster"];
/** The same for keys of `shards`. */
const FORMER_SHARDS = { routing: "next" } as const satisfies ShardsFile;

type HistoryKey = keyof typeof FORMER_WORKLOAD;

/** Keys that the app always writes, even when they have their default. */
export const HISTORY_KEYS = Object.keys(FORMER_WORKLOAD) as readonly HistoryKey[];

/** The era of a document of this model version. Documents of the current version have all keys. */
export function eraOfModel(model: number): Era {
  return model < MODEL_VERSION ? "before" : "now";
}

/** The era of a file. One without `inclusive`, which only the app writes, is a person's, and means today's defaults. */
export function eraOfFile({ inclusive }: Pick<ScenarioFile, "inclusive">): Era {
  return inclusive === true ? "before" : "now";
}

/** Longest duration, and longest item id in characters, of an action before the key `reach` existed. */
const FORMER_REACH = seconds(600);
const FORMER_ID_LENGTH = 64;

/** True when an action exceeds the limits of older versions, which ignored it: a replay has to ignore it too. */
function goesFar(action: ActionFile): boolean {
  if (action.do === "write" || action.do === "delete") return action.id.length > FORMER_ID_LENGTH;
  const { at, every, for: lasts, ...own } = action;
  return Object.values(own).some(
    (value) =>
      typeof value === "string" && offsetProblem(value) === undefined && Math.abs(durationOf(value)) > FORMER_REACH,
  );
}

/**
 * The actions of a file for one cluster that a person wrote: the machine of a replica that crashes refuses requests,
 * as after the end of a process. A machine of a store, and every crash in an older document, is silent.
 */
export function withOwnCrashes(actions: readonly ActionFile[]): ActionFile[] {
  return actions.map((action) => {
    const isCrash = action.do === "crash" || (action.do === "gameDay" && action.fault === "crash");
    return isCrash && action.silent === undefined ? { ...action, silent: false } : action;
  });
}

/** The file with its missing keys added, where their absence had another meaning at the time of the file. */
export function withFormerMeaning(file: ScenarioFile, era: Era): ScenarioFile {
  if (era === "now") {
    const { actions, shards } = file;
    return actions === undefined || shards !== undefined ? file : { ...file, actions: withOwnCrashes(actions) };
  }
  // If the file has a `workload`, rates that it does not name are zero.
  const reach = file.reach ?? (file.actions?.some(goesFar) === true ? "narrow" : undefined);
  const has = (...verbs: readonly ActionFile["do"][]) => file.actions?.some((one) => verbs.includes(one.do)) === true;
  const clocks = file.clocks ?? (has("clock") ? "sinceZero" : undefined);
  const faults = file.faults ?? (has("isolate", "gameDay") ? "together" : undefined);
  return {
    ...file,
    ...(reach === undefined ? {} : { reach }),
    ...(clocks === undefined ? {} : { clocks }),
    cluster: { ...FORMER_CLUSTER, ...file.cluster },
    ...(faults === undefined ? {} : { faults }),
    ...(file.shards === undefined ? {} : { shards: { ...FORMER_SHARDS, ...file.shards } }),
    workload: { ...FORMER_WORKLOAD, ...ratesOf(file), ...file.workload },
  };
}
