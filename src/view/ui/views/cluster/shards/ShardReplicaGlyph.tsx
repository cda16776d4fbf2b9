/** A replica in the shard grid, redrawn in every key frame. */
import { type CSSProperties, useEffect, useEffectEvent, useRef } from "react";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { GLYPH_RADIUS_RATIO } from "../../../../layout/shards/shardRow.ts";
import { electionTimeoutRemaining, shapeOfRole } from "../../../drawing/figures/replicaViewModel.ts";
import type { TermHues } from "../../../drawing/figures/termHues.ts";
import { useServices } from "../../../shared/hooks/appContext.ts";
import { createReplicaDisc, DISC_OUTER_RADIUS } from "./replicaDisc.ts";

const VIEW_BOX_SIDE = DISC_OUTER_RADIUS / GLYPH_RADIUS_RATIO;

interface ShardReplicaGlyphProps {
  readonly shard: number;
  /** The replica's index within its shard. */
  readonly slot: number;
  readonly hues: TermHues;
  /** True if the displayed search queried this replica. */
  readonly isQueried: boolean;
  /** The offset in columns from which the replica slides in after a move. Negative means from the left. */
  readonly slideColumns: number;
}

/** Shows the replica's term, or its item count in a leaderless cluster. */
export function ShardReplicaGlyph({ shard, slot, hues, isQueried, slideColumns }: ShardReplicaGlyphProps) {
  const { frames } = useServices();
  const field = useRef<SVGGElement>(null);
  const getHue = useEffectEvent(hues);
  useEffect(() => {
    const { current: element } = field;
    if (element === null) return undefined;
    const drawDisc = createReplicaDisc(element);
    const draw = ({ sharded, virtualNow }: Frame, isKeyFrame: boolean) => {
      const replica = sharded?.shards[shard]?.replicas[slot];
      if (replica === undefined || !isKeyFrame) return;
      const { alive, status } = replica;
      const isPeer = status.role === "peer";
      const shape = shapeOfRole(replica);
      const isWaiting = alive && !isPeer && shape !== "leader" && sharded?.shards[shard]?.controller === undefined;
      drawDisc({
        shape,
        hue: isPeer ? "settled" : getHue(status.currentTerm),
        label: String(isPeer ? status.vectorCount : status.currentTerm),
        countdown: isWaiting ? electionTimeoutRemaining(replica, virtualNow) : undefined,
      });
    };
    const stop = frames.subscribe(draw);
    return () => {
      stop();
      element.replaceChildren();
    };
  }, [frames, shard, slot]);
  return (
    <svg
      className="shards-replica full-width relative block"
      data-slides={slideColumns === 0 ? undefined : ""}
      style={{ "--slide": slideColumns } as CSSProperties}
      viewBox={`${-VIEW_BOX_SIDE / 2} ${-VIEW_BOX_SIDE / 2} ${VIEW_BOX_SIDE} ${VIEW_BOX_SIDE}`}
      aria-hidden="true"
    >
      <g ref={field} />
      {isQueried ? <path d={`M-10 ${DISC_OUTER_RADIUS + 5}H10`} stroke="var(--ink)" strokeWidth={2.5} /> : null}
    </svg>
  );
}
