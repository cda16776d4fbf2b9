/** Describes the preview of a search across shards: which shards cannot answer, why, and what that costs. */
import { plural } from "../../../base/formatText.ts";
import { shardName } from "../../../model/protocol/shards/shards.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatList } from "../../store/format.ts";
import type { MachineFault, PreviewPart, ShardPreview } from "../../store/shards/shardPreview.ts";
import { spellNumber } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";

/** More shards than this are counted instead of named. */
const MAX_NAMED_SHARDS = 6;

function listAbsentParts({ parts }: ShardPreview): readonly PreviewPart[] {
  return parts.filter(({ outcome }) => outcome !== "answered");
}

function formatShards(parts: readonly PreviewPart[]): string {
  if (parts.length > MAX_NAMED_SHARDS) return `${parts.length} shards`;
  return `${parts.length === 1 ? "Shard" : "Shards"} ${formatList(parts.map(({ shard }) => shardName(shard)))}`;
}

/** "m4 and m5 are down, and m6 is unreachable"; empty if the client can use all machines of these shards. */
function describeFaults(parts: readonly PreviewPart[]): string {
  const faults = parts
    .flatMap((part) => part.faults)
    .sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  const describe = (state: MachineFault["state"]): string => {
    const names = [...new Set(faults.filter((fault) => fault.state === state).map(({ name }) => name))];
    return `${formatList(names)} ${names.length === 1 ? "is" : "are"} ${state}`;
  };
  return [...new Set(faults.map(({ state }) => state))].map(describe).join(", and ");
}

function describeAbsence(absentParts: readonly PreviewPart[]): string {
  if (absentParts.every(({ isWaiting }) => isWaiting)) return `${formatShards(absentParts)} cannot answer yet`;
  const isOmitted = absentParts.every(({ outcome }) => outcome === "omitted");
  return `${formatShards(absentParts)} ${isOmitted ? "would be silently left out" : "would not answer"}`;
}

function describeCost(preview: ShardPreview): string {
  const { outcome, parts, missing = [], trueNearest = [] } = preview;
  if (outcome === "none") {
    const hasAnyAnswer = parts.some((part) => part.outcome === "answered");
    return hasAnyAnswer ? "Partial answers are off, so the search would fail." : "The search would fail.";
  }
  const count = missing.filter(({ why }) => why === "silent" || why === "omitted").length;
  const verb = listAbsentParts(preview).every(({ isWaiting }) => isWaiting) ? "delays" : "costs";
  if (trueNearest.length === 1) return count === 0 ? "The best result is elsewhere." : `That ${verb} the best result.`;
  return `That ${verb} ${count === 0 ? "none" : spellNumber(count)} of the best ${spellNumber(trueNearest.length)}.`;
}

/** "5 of 6 shards". */
export function formatAnsweringShards(preview: ShardPreview, count: number): string {
  return `${preview.parts.length - listAbsentParts(preview).length} of ${plural(count, "shard")}`;
}

/** Follows "Preview:". `count` includes the shards that the search does not query. */
export function describeShardPreview(preview: ShardPreview, count: number): string {
  const absentParts = listAbsentParts(preview);
  const source = `${displayName(preview.client)} would hear from ${formatAnsweringShards(preview, count)}.`;
  if (absentParts.length === 0) {
    const faults = describeFaults(preview.parts);
    return faults === "" ? source : `${source} ${faults}, but other replicas answer.`;
  }
  const faults = describeFaults(absentParts);
  const explainedPart = absentParts.find(({ reason }) => reason !== undefined);
  const shardPrefix = explainedPart && absentParts.length > 1 ? `In ${shardName(explainedPart.shard)}, ` : "";
  const reason = explainedPart ? ` ${shardPrefix}${explainedPart.reason}` : "";
  return `${describeAbsence(absentParts)}${faults && `: ${faults}`}.${reason} ${describeCost(preview)}`;
}

/** The headline for a preview that lacks shards. A wait is usually too brief for one. */
export function narrateShardPreview(preview: ShardPreview): Story | undefined {
  const absentParts = listAbsentParts(preview);
  if (absentParts.every(({ isWaiting }) => isWaiting)) return undefined;
  return { headline: `${describeAbsence(absentParts)}.`, reason: describeCost(preview) };
}
