/** The write outages for the timeline. A frame lists only those up to the playhead, so later ones are remembered. */
import type { Micros } from "../../../base/units.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { WriteOutage } from "../../../model/protocol/requests/requests.ts";
import type { FrameBatch } from "../frameCollector.ts";

export interface TimelineOutage extends WriteOutage {
  /** Replaces the length in the label. Empty for a label without a length. */
  readonly figure?: string;
  /** True if this is the wait of one client, which other clients may have shared. */
  readonly isOneWait?: boolean;
}

export interface OutageHistory {
  /** The outages of the cluster, or of the shard that is open. */
  readonly overall: readonly TimelineOutage[];
  /** Empty except in the shard overview. */
  readonly byShard: readonly (readonly TimelineOutage[])[];
  /** The number of older outages that `overall` lacks. */
  readonly omittedCount: number;
  /** Set if the outages are not known all the way to the end of the run. */
  readonly knownUntil: Micros | undefined;
}

export const NO_OUTAGES: OutageHistory = { overall: [], byShard: [], omittedCount: 0, knownUntil: undefined };

function isLaterOnSameBranch(previous: Frame, { frame, branchPoint }: FrameBatch): boolean {
  const isSameBranch =
    branchPoint === undefined && previous.runId === frame.runId && previous.extent.branch === frame.extent.branch;
  return isSameBranch && previous.virtualNow > frame.virtualNow && previous.virtualNow <= frame.extent.end;
}

/** Returns a function that must be given every batch, in order. */
export function createOutageCollector(): (batch: FrameBatch, isOverview: boolean) => OutageHistory {
  let furthest: Frame | undefined;
  return (batch, isOverview) => {
    const { frame } = batch;
    const isReal = frame.preview === undefined;
    const source = isReal && furthest !== undefined && isLaterOnSameBranch(furthest, batch) ? furthest : frame;
    if (isReal) furthest = source;
    const { sharded, virtualNow } = source;
    const { requests } =
      (isOverview ? sharded : frame.sharded && sharded?.shards[frame.sharded.selectedShard]) ?? source;
    return {
      overall: requests.writeOutages,
      byShard: isOverview && sharded !== undefined ? sharded.shards.map((shard) => shard.requests.writeOutages) : [],
      omittedCount: requests.omittedOutages,
      knownUntil: virtualNow < frame.extent.end ? virtualNow : undefined,
    };
  };
}
