/** Steps of explanations for clusters without a leader, each as one sentence without a full stop. */
import { nameOf } from "../../base/ids.ts";
import { formatClock } from "../../base/instants.ts";
import { type Micros, micros, millis } from "../../base/units.ts";
import type { Claim } from "../../model/protocol/chronicle.ts";
import type { PeerClaim, Remedy } from "../../model/protocol/peerChronicle.ts";
import { count, duration, list, names, plural } from "./format.ts";
import { itemWords, type NameContext } from "./itemWords.ts";

type Said<Kind extends PeerClaim["kind"]> = Extract<PeerClaim, { readonly kind: Kind }>;

const MILLISECOND = millis(1);

const KINDS: Readonly<Record<PeerClaim["kind"], true>> = {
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

/** True when a claim is about a cluster without a leader. */
export function isPeerClaim(claim: Claim): claim is PeerClaim {
  return claim.kind in KINDS;
}

function aheadWords(clockAhead: Micros): string {
  if (clockAhead === 0) return "";
  const off = duration(micros(Math.abs(clockAhead)));
  return `, when its clock was ${off} ${clockAhead > 0 ? "fast" : "slow"},`;
}

function stampedWords({ which, who, takenAt, stamp, clockAhead }: Said<"stamped">): string {
  const took = `${nameOf(who)} took the ${which} write at ${formatClock(takenAt)}${aheadWords(clockAhead)}`;
  // The time stamp of a coordinator is always higher than all that it has given or received.
  const above = stamp > takenAt + clockAhead + MILLISECOND ? ", above the highest stamp that it knew" : "";
  return `${took} and stamped it ${formatClock(stamp)}${above}`;
}

function outstampedWords({ where }: Said<"outstamped">): string {
  const place = where.length === 0 ? "" : `, so ${names(where)} ${where.length === 1 ? "keeps" : "keep"} that one`;
  return `an older write of the same item has the later time stamp${place}`;
}

function copiedWords({ who, needed }: Said<"copied">): string {
  const had = who.length === 0 ? "no disk kept it" : `${names(who)} had it on disk`;
  return `${had} when the client was told that it was safe: W was ${needed}`;
}

const DISK_LOSSES: Readonly<Record<Said<"diskLost">["how"], string>> = {
  wiped: "with its disk",
  crashed: "in a crash, before it was safe on its disk",
  damaged: "with a damaged record",
};

function countedWords({ who, question }: Said<"counted">): string {
  const alone = who.length === 1 ? " alone" : "";
  return `the answer is made of what ${names(who)}${alone} ${question === "get" ? "held" : "found"}: R was ${who.length}`;
}

function missedByWords({ id, who, holders, wasRead }: Said<"missedBy">, context: NameContext): string {
  const newest = wasRead ? "the version that the client had read before" : "the newest acknowledged write";
  const had = holders.length === 0 ? "" : `; ${names(holders)} had it`;
  const lacked = who.length === 1 ? `${names(who)} did not have` : `neither ${names(who, "nor")} had`;
  return `${lacked} ${newest} of ${itemWords(id, context)}${had}`;
}

function mixedWords({ models: { asked, others, items } }: Said<"modelsMixed">): string {
  const [own, other] = asked === 1 ? ["first", "second"] : ["second", "first"];
  return `the question was embedded by the ${own} model, and ${count(others)} of ${plural(items, "item")} by the ${other}: nearness across the two means nothing`;
}

function remedyWords(remedy: Remedy): string {
  switch (remedy.kind) {
    case "rightClocks":
      return "right clocks";
    case "askBeforeWriting":
      return `“Ask before writing”${remedy.overlap ? " with W + R above the number of replicas" : ""}`;
    case "overlap":
      return `W + R above ${remedy.replicas}`;
    case "blockingRepair":
      return `reads that repair before the client hears${remedy.replicas === undefined ? "" : `, with W + R above ${remedy.replicas},`}`;
    case "moreCopies":
      return `W = ${remedy.copies}`;
    case "longerMemory":
      return "deletes that are remembered for longer than a replica is away";
  }
}

/** One step of an explanation for a cluster without a leader, as a sentence without a full stop. */
export function peerClaimWords(claim: PeerClaim, context: NameContext): string {
  switch (claim.kind) {
    case "outstamped":
      return outstampedWords(claim);
    case "stamped":
      return stampedWords(claim);
    case "copied":
      return copiedWords(claim);
    case "diskLost":
      return `${nameOf(claim.who)} lost it ${DISK_LOSSES[claim.how]}`;
    case "counted":
      return countedWords(claim);
    case "missedBy":
      return missedByWords(claim, context);
    case "unconfirmed":
      return "nobody was asked whether what they found is still so, since “Confirm search results” is off: deleted and outdated items can stay in the answer";
    case "modelsMixed":
      return mixedWords(claim);
    case "lacked":
      return `${nameOf(claim.who)} does not have the newest write of ${itemWords(claim.id, context)}`;
    case "keptFor":
      return `${nameOf(claim.who)} keeps it for ${nameOf(claim.to)} and hands it over once it hears from it`;
    case "cameBack":
      return `${nameOf(claim.from)} still had ${itemWords(claim.id, context)}, and a delete is remembered for ${duration(claim.remembered)} only`;
    case "remedies":
      return `${list(claim.remedies.map(remedyWords), "or")} would have prevented it`;
  }
}
