/**
 * Combines the shards' verdicts for the page and the report. A sharded cluster guarantees only what every shard
 * guarantees.
 */
import { shardName } from "../protocol/shards/shards.ts";

/** The fields of a shard's verdict that determine the combined verdict. */
interface ShardVerdict {
  readonly promised: boolean;
  readonly withdrawnBy: string;
  readonly brokenPromise: boolean;
  readonly count: number;
  readonly at: number | null | undefined;
  readonly message: string;
}

function severity({ brokenPromise, count }: ShardVerdict): number {
  return brokenPromise ? 2 : Math.min(count, 1);
}

/**
 * Combines the shards' verdicts on one guarantee: the worst verdict, with the violations of all shards. A violated
 * guarantee ranks worst, then any anomaly, then the earlier one. It is guaranteed only if every shard guarantees it;
 * otherwise the first such shard supplies the reason.
 */
export function worstVerdict<Verdict extends ShardVerdict>(ofShards: readonly Verdict[]): Verdict | undefined {
  const [worst] = ofShards.toSorted((a, b) => severity(b) - severity(a) || (a.at ?? 0) - (b.at ?? 0));
  if (worst === undefined) return undefined;
  const name = shardName(ofShards.indexOf(worst));
  return {
    ...worst,
    promised: ofShards.every(({ promised }) => promised),
    // After a violation, use the reason from the shard that the message names.
    withdrawnBy: (worst.count > 0 && worst.withdrawnBy) || firstWithdrawalReason(ofShards),
    count: ofShards.reduce((sum, { count }) => sum + count, 0),
    message: worst.message === "" ? "" : `shard ${name}: ${worst.message}`,
  };
}

/** The reason from the first shard without the guarantee. A name fits several shards, so the shard is added. */
function firstWithdrawalReason(ofShards: readonly ShardVerdict[]): string {
  const first = ofShards.findIndex(({ promised }) => !promised);
  const reason = ofShards[first]?.withdrawnBy ?? "";
  return /\b[rm]\d/.test(reason) ? `${reason} in shard ${shardName(first)}` : reason;
}
