/** Draws the ring: shards outside, machines inside, and each arc as an arrow that points at its owner. */
import type { ReactNode } from "react";
import { MAX_LABELLED_RING_POINTS } from "../../../../model/protocol/shards/ringLimits.ts";
import { machineName } from "../../../../model/protocol/shards/shards.ts";
import type { HashRing, RingArc, RingLayout } from "./hashRing.ts";
import { spreadLabels } from "./spreadLabels.ts";

/** Distances from the centre, in the units of the view box. */
const RADIUS = { machineLabel: 108, machineLine: 126, bar: 133, ring: 146, shardLine: 170, shardLabel: 183 } as const;

/** Fractions of the circle: between labels, between an arrow and a machine's point, and the shortest arrow. */
const SHARD_LABEL_GAP = 0.03;
const MACHINE_LABEL_GAP = 0.066;
const ARROW_GAP = 0.009;
const MIN_ARROW_LENGTH = 0.035;

function toPoint(position: number, radius: number = RADIUS.ring): string {
  const angle = 2 * Math.PI * position;
  return `${(radius * Math.sin(angle)).toFixed(1)} ${(-radius * Math.cos(angle)).toFixed(1)}`;
}

/** Uses two halves, because one SVG arc cannot draw a full circle. */
function traceArc(from: number, to: number): string {
  const curve = `A${RADIUS.ring} ${RADIUS.ring} 0 0 1 `;
  return `M${toPoint(from)}${curve}${toPoint((from + to) / 2)}${curve}${toPoint(to)}`;
}

function isOnArc({ from, position: to }: RingArc, position: number): boolean {
  return (position > from && position <= to) || position - 1 > from;
}

function describeRing({ arcs, reassignedArcs, shards }: HashRing): string {
  const describeArc = (arc: RingArc) => {
    const names = shards.filter(({ position }) => isOnArc(arc, position)).map(({ name }) => name);
    return `${Math.round(100 * (arc.position - arc.from))}% of the ring, with ${names.join(", ") || "no shards"}.`;
  };
  return [
    "The arcs of the hash ring, clockwise.",
    ...arcs.map((arc) => `${machineName(arc.machine)} owns ${describeArc(arc)}`),
    ...reassignedArcs.map((arc) => `${machineName(arc.machine)} took over ${describeArc(arc)}`),
  ].join(" ");
}

function CentreText({ ring: { arcs, shards, reassignedArcs } }: { readonly ring: HashRing }) {
  const movedCount = shards.filter(({ hasMoved }) => hasMoved).length;
  const hasChanged = reassignedArcs.length > 0 || movedCount > 0;
  return (
    <>
      <text className="bold" y={-14}>
        {hasChanged ? `${movedCount} of ${shards.length}` : shards.length}
      </text>
      <text y={14}>{hasChanged ? "moved" : `shard${shards.length === 1 ? "" : "s"}`}</text>
      {arcs.length > MAX_LABELLED_RING_POINTS ? (
        <text y={40} fontSize="0.75em">
          {arcs.length} virtual nodes
        </text>
      ) : null}
    </>
  );
}

/** Of many virtual nodes, only the first after each shard gets a name, as far as the names fit. */
function selectLabelledArcs({ arcs, shards }: HashRing): readonly RingArc[] {
  if (arcs.length <= MAX_LABELLED_RING_POINTS) return arcs;
  const owners = arcs.filter((arc) => shards.some(({ position }) => isOnArc(arc, position)));
  return owners.length <= MAX_LABELLED_RING_POINTS ? owners : [];
}

/** The circle, the arcs that changed owner, and a tick for each point. */
export function RingOutline({
  ring,
  tickLength,
}: {
  readonly ring: RingLayout;
  readonly tickLength: number;
}): ReactNode {
  const [inner, outer] = [RADIUS.ring - tickLength / 2, RADIUS.ring + tickLength / 2];
  return (
    <>
      {ring.reassignedArcs.map(({ from, position }) => (
        <path key={position} className="hash-ring-taken" d={traceArc(from, position)} />
      ))}
      <circle className="hash-ring-circle" r={RADIUS.ring} />
      <path
        className="hash-ring-line"
        d={ring.arcs.map(({ position }) => `M${toPoint(position, inner)}L${toPoint(position, outer)}`).join("")}
      />
    </>
  );
}

export function RingFigure({ ring }: { readonly ring: HashRing }) {
  const { arcs, shards } = ring;
  const labelledArcs = selectLabelledArcs(ring);
  const barWidth = labelledArcs.length === arcs.length ? 8 : 4;
  return (
    <svg className="hash-ring-figure" viewBox="-200 -200 400 400" role="img" aria-label={describeRing(ring)}>
      <RingOutline ring={ring} tickLength={12} />
      {labelledArcs.map(({ from, position }) => (
        <g key={position} transform={`rotate(${360 * position})`}>
          <rect x={-barWidth / 2} y={-RADIUS.ring - 13} width={barWidth} height={26} />
          {position - from < MIN_ARROW_LENGTH ? null : (
            <path transform={`rotate(${-360 * ARROW_GAP}) translate(0 ${-RADIUS.ring})`} d="M5 0L-8 -7V7Z" />
          )}
        </g>
      ))}
      {spreadLabels(labelledArcs, MACHINE_LABEL_GAP).map(({ machine, position, labelAt }) => (
        <g key={position}>
          <path
            className="hash-ring-line"
            d={`M${toPoint(position, RADIUS.bar)}L${toPoint(labelAt, RADIUS.machineLine)}`}
          />
          <text className="bold" transform={`translate(${toPoint(labelAt, RADIUS.machineLabel)})`}>
            {machineName(machine)}
          </text>
        </g>
      ))}
      {spreadLabels(shards, SHARD_LABEL_GAP).map(({ name, position, labelAt, hasMoved }) => (
        <g key={name}>
          <path className="hash-ring-line" d={`M${toPoint(position)}L${toPoint(labelAt, RADIUS.shardLine)}`} />
          <circle className="hash-ring-dot" r={4.5} transform={`translate(${toPoint(position)})`} />
          <g transform={`translate(${toPoint(labelAt, RADIUS.shardLabel)})`} data-moved={hasMoved ? "" : undefined}>
            {hasMoved ? <circle r={16} /> : null}
            <text>{name}</text>
          </g>
        </g>
      ))}
      <CentreText ring={ring} />
    </svg>
  );
}
