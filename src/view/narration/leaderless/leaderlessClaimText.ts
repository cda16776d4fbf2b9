/** Describes each step (claim) of a "Why?" explanation in a leaderless cluster. */

import { plural } from "../../../base/formatText.ts";
import { formatClock, formatDuration } from "../../../base/formatTime.ts";
import { type Micros, micros, millis } from "../../../base/units.ts";
import type { Claim } from "../../../model/protocol/events/chronicle.ts";
import type { LeaderlessClaim, Remedy } from "../../../model/protocol/leaderless/leaderlessChronicle.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatCount, formatList, formatNames } from "../../store/format.ts";
import { formatItem, type ItemNameContext } from "../itemNames.ts";
import { nameStandIns } from "../storyPhrases.ts";

type ClaimOfKind<Kind extends LeaderlessClaim["kind"]> = Extract<LeaderlessClaim, { readonly kind: Kind }>;

const MILLISECOND = millis(1);

const LEADERLESS_CLAIM_KINDS: Readonly<Record<LeaderlessClaim["kind"], true>> = {
  outstamped: true,
  stamped: true,
  copied: true,
  diskLost: true,
  counted: true,
  missedBy: true,
  unconfirmed: true,
  modelsMixed: true,
  lacked: true,
  keptFor: true,
  cameBack: true,
  remedies: true,
};

export function isLeaderlessClaim(claim: Claim): claim is LeaderlessClaim {
  return claim.kind in LEADERLESS_CLAIM_KINDS;
}

function describeClockSkew(clockAhead: Micros): string {
  if (clockAhead === 0) return "";
  const skewText = formatDuration(micros(Math.abs(clockAhead)));
  return `, when its clock was ${skewText} ${clockAhead > 0 ? "fast" : "slow"},`;
}

function describeStampedClaim({ which, actor, takenAt, stamp, clockAhead }: ClaimOfKind<"stamped">): string {
  const acceptedText = `${displayName(actor)} accepted the ${which} write at ${formatClock(takenAt)}${describeClockSkew(clockAhead)}`;
  // The time stamp of a coordinator is always higher than all that it has given or received.
  const timestampSuffix = stamp > takenAt + clockAhead + MILLISECOND ? ", later than any timestamp it had seen" : "";
  return `${acceptedText} and timestamped it ${formatClock(stamp)}${timestampSuffix}`;
}

function describeOutstampedClaim({ where }: ClaimOfKind<"outstamped">): string {
  const consequenceText =
    where.length === 0 ? "" : `, so ${formatNames(where)} ${where.length === 1 ? "keeps" : "keep"} the older write`;
  return `an older write of the same item has a later timestamp${consequenceText}`;
}

function describeCopiedClaim({ actor, needed, standIns }: ClaimOfKind<"copied">): string {
  const holdersText = actor.length === 0 ? "no disk kept it" : `${formatNames(actor)} had it on disk`;
  const hintsText = standIns === undefined ? "" : `, and ${nameStandIns(standIns)} as a hint,`;
  return `${holdersText}${hintsText} when it was acknowledged with W = ${needed}`;
}

const DISK_LOSSES: Readonly<Record<ClaimOfKind<"diskLost">["cause"], string>> = {
  wiped: "when its disk was wiped",
  crashed: "in a crash, before it was synced to disk",
  damaged: "when a record was corrupted",
};

function describeCountedClaim({ actor, question }: ClaimOfKind<"counted">): string {
  const aloneSuffix = actor.length === 1 ? " alone" : "";
  return `the answer is based on what ${formatNames(actor)}${aloneSuffix} ${question === "get" ? "held" : "found"}: R was ${actor.length}`;
}

function describeMissedBy({ id, actor, holders, wasRead }: ClaimOfKind<"missedBy">, context: ItemNameContext): string {
  const newest = wasRead ? "the version that the client had read before" : "the latest acknowledged write";
  const holdersText = holders.length === 0 ? "" : `; ${formatNames(holders)} had it`;
  const lackedText =
    actor.length === 1 ? `${formatNames(actor)} did not have` : `neither ${formatNames(actor, "nor")} had`;
  return `${lackedText} ${newest} of ${formatItem(id, context)}${holdersText}`;
}

function describeMixedModels({
  models: { queryModel, otherModelCount, itemCount },
}: ClaimOfKind<"modelsMixed">): string {
  const [ownOrdinal, otherOrdinal] = queryModel === 1 ? ["first", "second"] : ["second", "first"];
  return `the query was embedded by the ${ownOrdinal} model, and ${formatCount(otherModelCount)} of ${plural(itemCount, "item")} by the ${otherOrdinal}: vectors from different models cannot be compared`;
}

function describeRemedy(remedy: Remedy): string {
  switch (remedy.kind) {
    case "overlap":
      return `W + R above ${remedy.replicas}`;
    case "strictQuorum":
      return "a strict quorum";
    case "blockingRepair":
      return `blocking read repair${remedy.replicas === undefined ? "" : `, with W + R above ${remedy.replicas},`}`;
  }
}

/** One step of an explanation for a leaderless cluster, as a sentence without a full stop. */
export function describeLeaderlessClaim(claim: LeaderlessClaim, context: ItemNameContext): string {
  switch (claim.kind) {
    case "outstamped":
      return describeOutstampedClaim(claim);
    case "stamped":
      return describeStampedClaim(claim);
    case "copied":
      return describeCopiedClaim(claim);
    case "diskLost":
      return `${displayName(claim.actor)} lost it ${DISK_LOSSES[claim.cause]}`;
    case "counted":
      return describeCountedClaim(claim);
    case "missedBy":
      return describeMissedBy(claim, context);
    case "unconfirmed":
      return "the results may include deleted or stale items, because “Confirm search results” is off";
    case "modelsMixed":
      return describeMixedModels(claim);
    case "lacked":
      return `${displayName(claim.actor)} does not have the latest write of ${formatItem(claim.id, context)}`;
    case "keptFor":
      return `${displayName(claim.actor)} holds it as a hint until it is delivered to ${displayName(claim.to)}`;
    case "cameBack":
      return `${displayName(claim.from)} still had ${formatItem(claim.id, context)}, and tombstones are kept for only ${formatDuration(claim.tombstoneGrace)}`;
    case "remedies":
      return `${formatList(claim.remedies.map(describeRemedy), "or")} would have prevented it`;
  }
}
