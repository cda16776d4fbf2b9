/** One copy of a shard, drawn in each frame like a replica of half the size with only its term inside. */
import { type CSSProperties, useEffect, useRef } from "react";
import type { Frame } from "../../../model/protocol/frame.ts";
import { GLYPH_SHARE } from "../../layout/shardRow.ts";
import { glyph } from "../../layout/stageSizes.ts";
import { useServices } from "../appContext.ts";
import { glyphFigure } from "../draw/glyphFigure.ts";
import { countdownOf, shapeOfRole } from "../draw/replicaStory.ts";

/** Sizes for a disc with a radius of 20 units. The style sheet sets the size of its field. */
const SIZES = { ...glyph(0.5), detail: "plain" } as const;
const SIDE = SIZES.reach / GLYPH_SHARE;

interface CopyGlyphProps {
  readonly shard: number;
  /** Position of the copy in its shard, from 0. */
  readonly slot: number;
  /** True when the displayed search has asked this copy. */
  readonly isAsked: boolean;
  /** Number of columns to the copy's former machine, from which it glides here; negative to the left, 0 if it stays. */
  readonly slide: number;
}

/** The glyph of a copy. In a cluster without a leader, the number inside is that of the copy's items. */
export function CopyGlyph({ shard, slot, isAsked, slide }: CopyGlyphProps) {
  const { frames } = useServices();
  const field = useRef<SVGGElement>(null);
  useEffect(() => {
    const { current: element } = field;
    if (element === null) return undefined;
    const figure = glyphFigure(element);
    figure.resize(SIZES);
    const draw = ({ store, virtualNow }: Frame) => {
      const copy = store?.shards[shard]?.copies[slot];
      if (copy === undefined) return;
      const { alive, status } = copy;
      const isPeer = status.role === "peer";
      const shape = shapeOfRole(copy);
      const isWaiting = alive && !isPeer && shape !== "leader";
      const name = String(isPeer ? status.vectorCount : status.currentTerm);
      figure.draw({
        shape,
        term: status.currentTerm,
        name,
        countdown: isWaiting ? countdownOf(copy, virtualNow) : undefined,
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
      className="shards-copy wide relative block"
      data-slides={slide === 0 ? undefined : ""}
      style={{ "--slide": slide } as CSSProperties}
      viewBox={`${-SIDE / 2} ${-SIDE / 2} ${SIDE} ${SIDE}`}
      aria-hidden="true"
    >
      <g ref={field} />
      {isAsked ? <path d={`M-10 ${SIZES.reach + 5}H10`} stroke="var(--ink)" strokeWidth={2.5} /> : null}
    </svg>
  );
}
