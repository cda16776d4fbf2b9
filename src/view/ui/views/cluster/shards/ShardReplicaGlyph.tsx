/** A replica in the shard grid: a half-size version of the stage's glyph, redrawn on every frame. */
import { type CSSProperties, useEffect, useEffectEvent, useRef } from "react";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { GLYPH_RADIUS_RATIO } from "../../../../layout/shards/shardRow.ts";
import { computeGlyphSizes } from "../../../../layout/stage/stageSizes.ts";
import { createReplicaGlyph } from "../../../drawing/figures/replicaGlyph.ts";
import { electionTimeoutRemaining, shapeOfRole } from "../../../drawing/figures/replicaViewModel.ts";
import type { TermHues } from "../../../drawing/figures/termHues.ts";
import { useServices } from "../../../shared/hooks/appContext.ts";

/** Sizes for a disc with a radius of 20 units. The style sheet sets the size of its field. */
const GLYPH_SIZES = { ...computeGlyphSizes(0.5), detail: "plain" } as const;
const VIEW_BOX_SIDE = GLYPH_SIZES.outerRadius / GLYPH_RADIUS_RATIO;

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
    const figure = createReplicaGlyph(element);
    figure.resize(GLYPH_SIZES);
    const draw = ({ sharded, virtualNow }: Frame, isKeyFrame: boolean) => {
      const replica = sharded?.shards[shard]?.replicas[slot];
      if (replica === undefined || !isKeyFrame) return;
      const { alive, status } = replica;
      const isPeer = status.role === "peer";
      const shape = shapeOfRole(replica);
      const isWaiting = alive && !isPeer && shape !== "leader" && sharded?.shards[shard]?.controller === undefined;
      const name = String(isPeer ? status.vectorCount : status.currentTerm);
      figure.draw({
        shape,
        term: status.currentTerm,
        hue: getHue(status.currentTerm),
        name,
        countdown: isWaiting ? electionTimeoutRemaining(replica, virtualNow) : undefined,
      });
      if (isPeer) figure.element.dataset.hue = "settled";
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
      {isQueried ? <path d={`M-10 ${GLYPH_SIZES.outerRadius + 5}H10`} stroke="var(--ink)" strokeWidth={2.5} /> : null}
    </svg>
  );
}
