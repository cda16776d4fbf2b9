import { nameOf } from "../../base/ids.ts";
import type { Receipt } from "../../model/protocol/receipt.ts";
import { duration, names } from "../store/format.ts";
import { votersAmong } from "../store/roster.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { versionWordsIn } from "../store/words.ts";
import { namesOf } from "./wording.ts";

/** The displayed outcome of a write. Each has its own sign, so that colour is never the only difference. */
export type ReceiptState = "pending" | "acknowledged" | "unknown" | "failed" | "rolledBack" | "lost";

/** The displayed outcome of a write. A rollback replaces an earlier outcome, unless some disk has the write again. */
export function stateOf({ outcome, rolledBack, copies }: Receipt): ReceiptState {
  if (outcome === "lost") return "lost";
  return rolledBack.length > 0 && copies.length === 0 ? "rolledBack" : outcome;
}

const outcomeWords: Record<ReceiptState, string> = {
  pending: "pending",
  acknowledged: "acknowledged",
  unknown: "outcome unknown, not failed",
  failed: "failed: nothing was written",
  rolledBack: "rolled back",
  lost: "acknowledged, then lost",
};

/** The outcome of a write in words, such as "acknowledged after 21 ms, redirected once". */
export function receiptOutcome(receipt: Receipt): string {
  const { latency, redirects } = receipt;
  const state = stateOf(receipt);
  const took = latency === undefined || state !== "acknowledged" ? "" : ` after ${duration(latency)}`;
  const detour = redirects === 0 ? "" : `, redirected ${redirects === 1 ? "once" : `${redirects} times`}`;
  return `${outcomeWords[state]}${took}${detour}`;
}

/** A write in words, such as "c1 puts Rain jacket". */
export function requestWords({ clientId, operation }: Receipt): string {
  const what = operation.kind === "put" ? `puts ${operation.payload.name}` : `deletes ${operation.id}`;
  return `${nameOf(clientId)} ${what}`;
}

/**
 * The copies of a write in words, such as "2 of 3 copies, r3 pending". The text begins with "back with" if a lost write
 * has come back, which happens only in a cluster without a leader.
 */
export function copyWords(
  { copies, rolledBack, version, outcome }: Receipt,
  present: readonly ReplicaSummary[],
): string {
  if (version === undefined) return "no replica has it on its disk yet";
  const replicas = votersAmong(present);
  const held = replicas.filter(({ replicaId }) => copies.includes(replicaId));
  const without = replicas.filter(({ replicaId }) => !copies.includes(replicaId) && !rolledBack.includes(replicaId));
  const isBack = outcome === "lost" && version.stamp !== undefined && copies.length > 0;
  const parts = [`${isBack ? "back with " : ""}${held.length} of ${replicas.length} copies`];
  if (without.length > 0 && outcome !== "lost") parts.push(`${namesOf(without)} pending`);
  if (rolledBack.length > 0) parts.push(`rolled back on ${names(rolledBack)}`);
  return parts.join(", ");
}

/** The place of a write in the log, such as "entry 42 of term 3"; empty before some replica has it. */
export function entryWords({ version }: Receipt): string {
  return version === undefined ? "" : versionWordsIn(version);
}
