/** Shows actual and previewed moves of replicas between machines in the shard grid. */
import type { CSSProperties } from "react";
import type { MachineId, MoveEvent, Placement, ReplicaMove } from "../../../../../model/protocol/shards/shards.ts";
import type { RebalancePlan } from "../../../../narration/shards/rebalancePlan.ts";
import { describeMoveProgress } from "../../../../narration/shards/replicaMoveText.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";

interface MovePathProps {
  readonly move: Pick<ReplicaMove, "from" | "to" | "fractionDone"> | MoveEvent;
  readonly machines: readonly MachineId[];
}

/** A line from the source machine to the destination, with a progress marker during the move. */
export function MovePath({ move, machines }: MovePathProps) {
  const [from, to] = [machines.indexOf(move.from), machines.indexOf(move.to)];
  if (from < 0 || to < 0) return null;
  const progress = "fractionDone" in move ? move.fractionDone : 1;
  const style = { "--from": Math.min(from, to), "--to": Math.max(from, to), "--at": from + (to - from) * progress };
  return (
    <span className="shards-move" style={style as CSSProperties}>
      {"fractionDone" in move ? <span /> : null}
    </span>
  );
}

/** Marks the destination cell, with the progress unless the move is only a preview. */
export function MoveDestination({ move, isPlanned }: { readonly move: ReplicaMove; readonly isPlanned: boolean }) {
  const text = useViewState(({ sharded }) => (sharded === undefined ? "" : describeMoveProgress(sharded, move)));
  return (
    <span
      className="shards-arriving place-centre stack gap-0 fill-parent"
      style={{ "--done": move.fractionDone } as CSSProperties}
    >
      <span aria-hidden="true" />
      {isPlanned ? (
        <span className="sr-only">a replica would move here</span>
      ) : (
        <b className={text.includes(" for ") ? "shards-awaited warning" : "nowrap warning"}>{text}</b>
      )}
    </span>
  );
}

const PLACEMENT_TEXT: Readonly<Record<Placement, string>> = {
  emptiest: "least loaded machine",
  ring: "consistent hashing",
  modulo: "hash modulo machines",
};
const PLACEMENTS = ["emptiest", "ring", "modulo"] as const;

/** A bar chart of how many replicas each placement strategy would move. */
export function MovesByPlacementChart({
  plan,
  placement,
}: {
  readonly plan: RebalancePlan;
  readonly placement: Placement;
}) {
  const { movesByStrategy, totalReplicas } = plan;
  return (
    <dl className="shards-bars gap-4 stack">
      {PLACEMENTS.map((strategy) => (
        <div key={strategy} data-own={strategy === placement ? "" : undefined}>
          <dt className={strategy === placement ? "strong text-main" : "muted"}>{PLACEMENT_TEXT[strategy]}</dt>
          <dd className="row bold large">
            <span style={{ width: `${(80 * movesByStrategy[strategy]) / totalReplicas}%` }} aria-hidden="true" />
            {Number(movesByStrategy[strategy].toFixed(1))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
