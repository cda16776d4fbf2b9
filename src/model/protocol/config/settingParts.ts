/**
 * Splits settings into parts that can be overridden separately. If two commands set the same part, the later command
 * wins.
 */
import { deepEqual } from "../../../base/equality.ts";
import type { Command, RateName, SelectorCommand, Setting, SettingPart } from "../commands.ts";
import { type LinkQuality, qualityBetween, type RunConfig } from "./config.ts";

/** The names of the rates, in the order in which they are shown. */
const RATE_NAMES = ["writesPerSecond", "readsPerSecond", "searchesPerSecond"] as const satisfies readonly RateName[];

const QUALITY_PARTS = ["latency", "loss", "duplication", "reordering", "bandwidth"] as const;

/** The parts of each setting with several parts. A form sends all of them, even if the user has changed only one. */
const PARTS: Readonly<Partial<Record<Setting["kind"], readonly SettingPart[]>>> = {
  setQuorum: ["writeQuorum", "readQuorum"],
  setPolicy: ["readPolicy", "stalenessBound"],
  setTimings: ["electionTimeout", "heartbeatInterval"],
  setCosts: ["processingCost", "diskSync"],
  setNetwork: QUALITY_PARTS,
  setLink: QUALITY_PARTS,
  setRates: RATE_NAMES,
};

/** The names of a setting's parts, in the order in which they are shown; empty for a setting without parts. */
export function partsOf({ kind }: Pick<Setting, "kind">): readonly SettingPart[] {
  return PARTS[kind] ?? [];
}

/** True for a command that changes a setting, and false for others, such as a crash or a partition. */
export function isSetting(command: Command | SelectorCommand): command is Setting {
  return command.kind.startsWith("set");
}

function settingKey(setting: Setting): string {
  switch (setting.kind) {
    case "setRule":
      return `rule ${setting.rule}`;
    case "setLink":
      return `link ${setting.from}>${setting.to}`;
    default:
      return setting.kind;
  }
}

/** Keys for everything that a command sets, or only for `parts`. Commands that set the same value share a key. */
export function settingNames(setting: Setting, parts = partsOf(setting)): readonly string[] {
  const name = settingKey(setting);
  return partsOf(setting).length === 0 ? [name] : parts.map((part) => `${name} ${part}`);
}

type IsKept = (part: SettingPart) => boolean;

function mergeQuality(step: LinkQuality, current: LinkQuality, isKept: IsKept): LinkQuality {
  const { latency, latencyByClass } = isKept("latency") ? current : step;
  const { bandwidth } = isKept("bandwidth") ? current : step;
  return {
    latency,
    ...(latencyByClass === undefined ? {} : { latencyByClass }),
    loss: (isKept("loss") ? current : step).loss,
    duplication: (isKept("duplication") ? current : step).duplication,
    reordering: (isKept("reordering") ? current : step).reordering,
    ...(bandwidth === undefined ? {} : { bandwidth }),
  };
}

/** The command `step`, in which the values of the given `parts` are replaced by the current values from `config`. */
export function withCurrentParts(
  step: Setting,
  { cluster, network, workload }: RunConfig,
  parts: readonly SettingPart[],
): Setting {
  const isKept: IsKept = (part) => parts.includes(part);
  switch (step.kind) {
    case "setQuorum": {
      const { writeQuorum } = isKept("writeQuorum") ? cluster : step;
      const { readQuorum } = isKept("readQuorum") ? cluster : step;
      return { kind: "setQuorum", writeQuorum, readQuorum };
    }
    case "setPolicy": {
      const { readPolicy } = isKept("readPolicy") ? cluster : step;
      const { stalenessBound } = isKept("stalenessBound") ? cluster : step;
      return { kind: "setPolicy", readPolicy, stalenessBound };
    }
    case "setTimings": {
      const { electionTimeout } = isKept("electionTimeout") ? cluster : step;
      const { heartbeatInterval } = isKept("heartbeatInterval") ? cluster : step;
      return { kind: "setTimings", electionTimeout, heartbeatInterval };
    }
    case "setCosts": {
      const { processingCost } = isKept("processingCost") ? cluster : step;
      const { diskSync } = isKept("diskSync") ? cluster : step;
      return { kind: "setCosts", processingCost, diskSync };
    }
    case "setNetwork":
      return { kind: "setNetwork", quality: mergeQuality(step.quality, network.quality, isKept) };
    case "setLink": {
      const { from, to, quality = network.quality } = step;
      const current = qualityBetween(network, from, to);
      return { kind: "setLink", from, to, quality: mergeQuality(quality, current, isKept) };
    }
    case "setRates": {
      const { writesPerSecond } = isKept("writesPerSecond") ? workload : step.rates;
      const { readsPerSecond } = isKept("readsPerSecond") ? workload : step.rates;
      const { searchesPerSecond } = isKept("searchesPerSecond") ? workload : step.rates;
      return { kind: "setRates", rates: { writesPerSecond, readsPerSecond, searchesPerSecond } };
    }
    default:
      return step;
  }
}

/** The parts of a command's setting that would change a run with the configuration `config`. */
export function partsChanged(setting: Setting, config: RunConfig): readonly SettingPart[] {
  const completeSetting = withCurrentParts(setting, config, []);
  return partsOf(setting).filter((part) => !deepEqual(withCurrentParts(setting, config, [part]), completeSetting));
}

/**
 * The rest of `step`, a setting from a scenario's script, without the `parts` that the user has set (by default all).
 * These keep their values from `config`. Undefined if the user has set everything that the step would change.
 */
export function withoutUserSetParts(step: Setting, config: RunConfig, parts = partsOf(step)): Setting | undefined {
  if (partsOf(step).length === 0) return undefined;
  const changed = partsChanged(step, config);
  if (!changed.some((part) => parts.includes(part))) return step;
  return changed.every((part) => parts.includes(part)) ? undefined : withCurrentParts(step, config, parts);
}
