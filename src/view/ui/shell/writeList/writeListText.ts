/** The sentences in the list of lost and unsuccessful writes. The causes are worded as in the failover drill. */

import { capitalize, plural } from "../../../../base/formatText.ts";
import { groupBy } from "../../../../base/groupBy.ts";
import { LOSS_WORDING, PHASE_WORDING } from "../../../../drill/causeWording.ts";
import type { PhaseKind } from "../../../../model/protocol/requests/causes.ts";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import {
  type FailedWrite,
  type ListedWrite,
  type LostWrite,
  MAX_LISTED_WRITES,
} from "../../../../model/protocol/writes/writeList.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatItem, type ItemNameContext } from "../../../narration/itemNames.ts";
import { formatProductValue } from "../../../narration/search/productNotes.ts";
import { formatCount } from "../../../store/format.ts";
import type { LossFigures } from "../../../store/writes/lostWrites.ts";

/** For example "Set Linen shirt (p-042) to €19.90, from c1 to shard B". */
export function describeListedWrite(
  { client, item, payload, shard }: ListedWrite,
  context: ItemNameContext,
  isSharded: boolean,
): string {
  const name = formatItem(item, context, payload?.kind === "colour" ? undefined : payload?.name);
  const value = payload === undefined ? "" : formatProductValue(payload);
  const action = payload === undefined ? `Delete ${name}` : value === "" ? `Write ${name}` : `Set ${name} to ${value}`;
  return `${action}, from ${displayName(client)}${isSharded ? ` to shard ${shardName(shard)}` : ""}`;
}

const NO_OBSTACLE = "enough replicas were reachable, but no acknowledgement arrived in time";

/** The drill describes whole outages that are over, but a single write can fail in the middle of one. */
const SINGLE_WRITE_CLAUSES: Readonly<Partial<Record<PhaseKind, string>>> = {
  election: "the client could reach no leader, and a new one had yet to be elected",
  findingLeader: "the client was still looking for the leader",
  metadataTimeout: "every write needs the leader of the metadata, and there was none",
  metadataElection: "every write needs the leader of the metadata, which had yet to be elected",
  followerDrop: "writes were waiting for a silent follower",
  followerTimeout: "writes were waiting for a silent follower",
  writeInFlight: NO_OBSTACLE,
  nextWrite: NO_OBSTACLE,
  unknown: "no acknowledgement arrived in time",
};

function findFailureClause({ outcome, cause, config }: FailedWrite): string {
  if (outcome === "skipped") return "the client already had too many requests waiting";
  const clause =
    SINGLE_WRITE_CLAUSES[cause] ?? PHASE_WORDING[cause]({ ...config, controllerName: "the controller" }).clause;
  return cause === "leaderTimeout" ? `the leader was unreachable, and ${clause}` : clause;
}

export function explainFailure(write: FailedWrite): string {
  return `${capitalize(findFailureClause(write))}.`;
}

/** Undefined if all the writes have the same cause. */
export function describeCommonestCause(writes: readonly FailedWrite[]): string | undefined {
  const [largestGroup, secondGroup] = groupBy(writes, findFailureClause).toSorted((a, b) => b.length - a.length);
  if (largestGroup === undefined || secondGroup === undefined) return undefined;
  return `The most common cause (${largestGroup.length} of the ${writes.length} below): ${findFailureClause(largestGroup[0])}.`;
}

export function explainLoss({ outcome, cause }: LostWrite): string {
  if (outcome === "stranded")
    return "Only replicas that are down, paused or cut off have it, so a failover would lose it.";
  const reason = cause === "unknown" ? [] : `${capitalize(LOSS_WORDING[cause].clause("a write"))}.`;
  const state = outcome === "doomed" ? "It is still on a disk, but will be rolled back." : [];
  return [reason, state].flat().join(" ") || "No replica will keep it.";
}

export function describeLosses({ lost, omittedLate, atRisk }: LossFigures): string {
  const risk = `${atRisk === 1 ? "is" : "are"} at risk`;
  if (lost === 0)
    return atRisk === 0
      ? "No acknowledged write is lost at this moment."
      : `${plural(atRisk, "acknowledged write")} ${risk}.`;
  const lateSuffix =
    omittedLate > 0 ? `, plus ${formatCount(omittedLate)} that the drill counts as acknowledged late` : "";
  const riskSuffix = atRisk > 0 ? ` ${formatCount(atRisk)} more ${risk}.` : "";
  return `${plural(lost, "acknowledged write is", "acknowledged writes are")} lost${lateSuffix}.${riskSuffix}`;
}

/** Accounts for the difference between a counter and its list. Undefined if there is none. */
export function describeUnlisted(total: number, listedCount: number): string | undefined {
  if (total <= listedCount) return undefined;
  const rest = plural(total - listedCount, "more write is", "more writes are");
  return listedCount === MAX_LISTED_WRITES
    ? `The list shows only the newest ${formatCount(listedCount)}. ${rest} not shown.`
    : `${rest} counted but not listed, because the simulator no longer has a record of the oldest writes.`;
}
