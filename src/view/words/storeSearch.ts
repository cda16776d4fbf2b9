/** Describes the answer to a search in all shards of a store. */
import { between } from "../../base/units.ts";
import { type MergedAnswer, type Probe, shardName } from "../../model/protocol/shards.ts";
import type { StoreSize, StoreWorth } from "../../model/protocol/worth.ts";
import { duration, list, percent, plural } from "../store/format.ts";

/** A sentence about the speed of a store of this size; `worth` is undefined until it has been measured. */
export function worthSentence({ shards, machines }: StoreSize, worth: StoreWorth | undefined): string {
  const size = `${plural(shards, "shard")} on ${plural(machines, "machine")}`;
  if (worth === undefined) return `${size}: being measured …`;
  const { savesPerSecond, searchTime } = worth;
  return `${size}: ${savesPerSecond} saves a second, and a search takes ${Math.round(searchTime)} ms.`;
}

/** The shards that answered, and the time: "27 ms: the slowest decides", "5 of 6 shards, D silent". */
export function answeredWords({ parts, near, askedAt, endedAt, outcome }: MergedAnswer): string {
  const silent = parts.filter((part) => part.outcome !== "answered").map(({ shard }) => shardName(shard));
  const time = duration(between(askedAt, endedAt));
  if (outcome === "skipped") return "not asked: the shop had too much to do";
  if (silent.length === 0 && near !== undefined && parts.length < near.length)
    return `${time}: ${parts.length} of ${near.length} shards asked`;
  if (silent.length === 0) return parts.length === 1 ? time : `${time}: the slowest decides`;
  const heard = `${parts.length - silent.length} of ${parts.length} shards, ${list(silent)} silent`;
  return outcome === "none" ? `no answer: ${list(silent)} silent` : heard;
}

/** Reasons why an item in an answer is wrong, or why an item is missing. */
export const FAULT_WORDS = {
  outdated: "an old version",
  ghost: "was deleted before",
  silent: "its shard was silent",
  notAsked: "its shard was not asked",
  missing: "its copy did not have it yet",
  skipped: "the index passed over it",
} as const;

/** The quality of an answer for the customer: "right", "an old version in B", "5 of 6 shards, D silent". */
export function worthWords(answer: MergedAnswer): string {
  if (answer.outcome !== "whole") return answeredWords(answer);
  const [wrong] = answer.neighbours.flatMap(({ fault, shard }) => (fault === undefined ? [] : [{ why: fault, shard }]));
  const fault = wrong ?? answer.missing?.[0];
  return fault === undefined ? "right" : `${GONE_WRONG[fault.why]} in ${shardName(fault.shard)}`;
}

const GONE_WRONG = {
  outdated: "an old version",
  ghost: "something deleted",
  silent: "something missing",
  notAsked: "something missed",
  missing: "something missing",
  skipped: "something passed over",
} as const;

/** The cost and quality of searches that ask only the `asked` nearest shards, measured in the last searches. */
export function probeSentence(asked: number, { read, recall }: Probe): string {
  const who = asked === 1 ? "The nearest shard has" : `The ${asked} nearest shards have`;
  return `${who} ${percent(Math.round(read * 100) / 100)} of the products, and ${percent(Math.round(recall * 100) / 100)} of the true neighbours.`;
}
