/** Sentences about a command of the script that is ignored because a person has already chosen that setting. */
import { nameOf } from "../../base/ids.ts";
import type { LeftOut, PartName, Setting } from "../../model/protocol/commands.ts";
import type { LinkQuality, SearchIndexConfig } from "../../model/protocol/config.ts";
import { partsOf } from "../../model/protocol/settings.ts";
import {
  gameDayFaultWords,
  latencyWords,
  nprobeWords,
  POLICY_NAMES,
  ROUTING_WORDS,
  RULE_WORDS,
} from "./commandWords.ts";
import { count, duration, list, percent } from "./format.ts";
import { leaderlessValue } from "./leaderlessWords.ts";

/** A setting and its value as text: "the mode", "quorum". */
interface SetWords {
  readonly thing: string;
  readonly value: string;
}

function indexValue(index: SearchIndexConfig | undefined): string {
  if (index === undefined) return "exact";
  return `approximate, with M ${index.m}, efConstruction ${index.efConstruction} and ef ${index.ef}`;
}

/** The texts for a setting with a single value; undefined for a setting with several parts. */
function wholeWords(setting: Setting): SetWords | undefined {
  switch (setting.kind) {
    case "setMode":
      return { thing: "the mode", value: setting.mode };
    case "setDegrade":
      return { thing: "whether synchronous may degrade", value: setting.synchronousDegrades ? "yes" : "no" };
    case "setRule":
      return { thing: `the rule “${RULE_WORDS[setting.rule]}”`, value: setting.on ? "on" : "off" };
    case "setSearchIndex":
      return { thing: "search", value: indexValue(setting.index) };
    case "setNprobe":
      return { thing: "the shards that a search asks", value: nprobeWords(setting.nprobe) };
    case "setRouting":
      return { thing: "the copy that is asked", value: ROUTING_WORDS[setting.routing] };
    case "setAskAgain": {
      const value = setting.askAgainAfter === 0 ? "never" : `after ${duration(setting.askAgainAfter)}`;
      return { thing: "asking a second copy", value };
    }
    case "setLeaderless":
      return { thing: "how replicas are kept alike", value: leaderlessValue(setting.settings) };
    case "setGameDay": {
      const { plan } = setting;
      const value = plan === undefined ? "none" : `“${gameDayFaultWords(plan.fault)} every ${duration(plan.every)}”`;
      return { thing: "the game day", value };
    }
    default:
      return undefined;
  }
}

const PART_WORDS: Readonly<Record<PartName, string>> = {
  writeQuorum: "W",
  readQuorum: "R",
  readPolicy: "the read policy",
  stalenessBound: "the staleness bound",
  electionTimeout: "the election timeout",
  heartbeatInterval: "the heartbeat",
  processingCost: "the work for an operation",
  diskSync: "the sync time of disks",
  latency: "the latency",
  loss: "the loss",
  duplication: "the duplication",
  reordering: "the reordering",
  bandwidth: "the bandwidth",
  writesPerSecond: "writes",
  readsPerSecond: "reads",
  searchesPerSecond: "searches",
};

type PartValues = Readonly<Partial<Record<PartName, string>>>;

function qualityValues(quality: LinkQuality): PartValues {
  const { loss, duplication, reordering, bandwidth } = quality;
  return {
    latency: latencyWords(quality),
    loss: percent(loss),
    duplication: percent(duplication),
    reordering: percent(reordering),
    bandwidth: bandwidth === undefined ? "unlimited" : `${count(bandwidth / 1_000)} kB/s`,
  };
}

function valuesOf(setting: Setting): PartValues {
  switch (setting.kind) {
    case "setQuorum":
      return { writeQuorum: count(setting.writeQuorum), readQuorum: count(setting.readQuorum) };
    case "setPolicy":
      return { readPolicy: POLICY_NAMES[setting.readPolicy], stalenessBound: duration(setting.stalenessBound) };
    case "setTimings": {
      const { electionTimeout, heartbeatInterval } = setting;
      const election = `${duration(electionTimeout.min)} to ${duration(electionTimeout.max)}`;
      return { electionTimeout: election, heartbeatInterval: duration(heartbeatInterval) };
    }
    case "setCosts":
      return { processingCost: duration(setting.processingCost), diskSync: duration(setting.diskSync) };
    case "setNetwork":
    case "setLink":
      return setting.quality === undefined ? {} : qualityValues(setting.quality);
    case "setRates": {
      const { writesPerSecond, readsPerSecond, searchesPerSecond } = setting.rates;
      return {
        writesPerSecond: `${writesPerSecond} a second`,
        readsPerSecond: `${readsPerSecond} a second`,
        searchesPerSecond: `${searchesPerSecond} a second`,
      };
    }
    default:
      return {};
  }
}

/** The sentence for a command that changes several parts, of which some take effect and others keep their values. */
function partsSentence(step: Setting, chosen: readonly PartName[], holds: Setting): string {
  const [wanted, held] = [valuesOf(step), valuesOf(holds)];
  const valueIn = (values: PartValues, part: PartName) => values[part] ?? "that of the network";
  const changed = partsOf(step).filter((part) => wanted[part] !== held[part]);
  const left = changed.filter((part) => chosen.includes(part));
  const set = changed.filter((part) => !chosen.includes(part));
  const told = (parts: readonly PartName[]) =>
    list(parts.map((part) => `${PART_WORDS[part]} to ${valueIn(wanted, part)}`));
  const where = step.kind === "setLink" ? ` on the link from ${nameOf(step.from)} to ${nameOf(step.to)}` : "";
  // Two different values may look the same in words.
  const out = left.length === 0 ? chosen : left;
  const kept = list(
    out.map((part) => (out.length === 1 ? valueIn(held, part) : `${PART_WORDS[part]} at ${valueIn(held, part)}`)),
  );
  const instead = `What was chosen by hand holds: ${kept}`;
  if (set.length === 0) return `The story would have set ${told(out)}${where} here. ${instead}`;
  return `The story sets ${told(set)}${where} here. It would also have set ${told(out)}. ${instead}`;
}

/** A sentence about the ignored command and the value that stays, without a full stop at its end. */
export function leftOutSentence({ step, parts = partsOf(step) }: LeftOut, holds: Setting | undefined): string {
  const words = wholeWords(step);
  if (words === undefined) return partsSentence(step, parts, holds ?? step);
  const { thing, value } = words;
  const held = holds === undefined ? undefined : wholeWords(holds)?.value;
  if (held === undefined) return `The story leaves out a step here: it would have set ${thing} to ${value}`;
  if (held === value) return `The story sets ${thing} to ${value} here: that was chosen by hand already`;
  return `The story would have set ${thing} to ${value} here. What was chosen by hand holds: ${held}`;
}
