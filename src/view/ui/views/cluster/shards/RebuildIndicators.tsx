/** Shows under-replicated shards, and the progress of their replacement replicas. */
import type { CSSProperties } from "react";
import type { QuorumHealth } from "../../../../../model/protocol/shards/healing.ts";
import { describeRepairStatus } from "../../../../narration/shards/shardRepairText.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";

/** Says how many replicas a shard has left, and when it will get a new one. */
export function UnderReplicatedLabel({ shard, strength }: { readonly shard: number; readonly strength: QuorumHealth }) {
  const repairLabel = useViewState(
    ({ sharded, virtualNow }) => sharded && describeRepairStatus(sharded, shard, virtualNow),
  );
  return (
    <span className="shards-state show-if-fits warning">
      <span>
        <b className="block">
          {strength.connectedVoters} of {strength.voterCount}
        </b>{" "}
        {repairLabel}
      </span>
    </span>
  );
}

/** `fractionDone` is the fraction of data copied, or undefined for a rebuild that has not started. */
export function RebuildProgress({ fractionDone }: { readonly fractionDone: number | undefined }) {
  return (
    <span
      className="shards-arriving place-centre stack gap-0 fill-parent"
      style={{ "--done": fractionDone ?? 0 } as CSSProperties}
    >
      <span aria-hidden="true" />
      <span className="sr-only">{fractionDone === undefined ? "the target for a new replica" : "a new replica, "}</span>
      {fractionDone === undefined ? null : <b className="nowrap warning">{Math.round(fractionDone * 100)}%</b>}
    </span>
  );
}
