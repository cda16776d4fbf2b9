/** A small picture of a chapter's cluster just before its first question. */
import type { ReactNode } from "react";
import { type LessonMoment, type MomentGrid, type MomentReplica, moments } from "../../../data/course/moment.ts";
import { along, type Point } from "../../layout/geometry.ts";
import { ringAngle } from "../../layout/ring.ts";
import { hueOf } from "../draw/hues.ts";

/** Size of the picture in the units of its SVG elements, which are about one CSS pixel. */
const SIZE = { width: 164, height: 108 } as const;

/** Half the width and half the height of the ellipse on which the replicas are, in the units of {@link SIZE}. */
const RING = { across: 62, down: 33 } as const;

/** Radius of a replica in pixels: `LARGE` for up to four replicas, `SMALL` for more. */
const LARGE = 15;
const SMALL = 12;

/** Places of `count` replicas on the ellipse. The group is vertically centred, even if no replica is at the bottom. */
function placesOf(count: number): readonly Point[] {
  const angles = Array.from({ length: count }, (_, slot) => ringAngle(slot, count));
  const lowest = Math.max(...angles.map((angle) => -Math.cos(angle)));
  const middle = SIZE.height / 2 + (RING.down * (1 - lowest)) / 2;
  return angles.map((angle) => ({
    x: SIZE.width / 2 + RING.across * Math.sin(angle),
    y: middle - RING.down * Math.cos(angle),
  }));
}

/** The place for the label of a link: beside the link, away from the centre. Labels are wider than high. */
function outside({ x, y }: Point): Point {
  const [across, down] = [x - SIZE.width / 2, y - SIZE.height / 2];
  const share = 12 / Math.max(1, Math.hypot(across, down));
  return { x: x + 2 * across * share, y: y + down * share };
}

interface ReplicaProps {
  readonly replica: MomentReplica;
  readonly place: Point;
  readonly radius: number;
}

interface DiscProps {
  readonly is: string;
  readonly term: number;
  readonly radius: number;
  readonly children?: ReactNode;
}

/** A replica or copy: a disc in the colour of its term, or a cross after a crash, in a ring that shows its role. */
function Disc({ is, term, radius, children }: DiscProps) {
  const isDown = is === "down";
  const arm = radius * 0.4;
  return (
    <g data-hue={is === "peer" ? "settled" : hueOf(term)}>
      <circle r={radius * 1.3} data-is={is} strokeWidth="2" strokeDasharray={isDown ? 4 : undefined} />
      {isDown ? (
        <path strokeWidth={radius / 4} d={`M${-arm} ${-arm}L${arm} ${arm}M${-arm} ${arm}L${arm} ${-arm}`} />
      ) : (
        <circle className="moment-disc" r={radius} />
      )}
      {children}
    </g>
  );
}

function Replica({ replica: { is, term, lag }, place, radius }: ReplicaProps) {
  return (
    <g transform={`translate(${place.x.toFixed(1)} ${place.y.toFixed(1)})`}>
      <Disc is={is} term={term} radius={radius}>
        {/* Clusters without a leader have no terms. */}
        {is === "down" || is === "peer" ? null : <text className="centred bold">{term}</text>}
      </Disc>
      {lag === "" ? null : (
        <g transform={`translate(0 ${radius + 5})`}>
          <rect x="-16" y="-9" width="32" height="17" rx="3" fill="var(--amber)" stroke="none" />
          <text className="centred strong" style={{ fill: "var(--on-amber)" }}>
            {lag}
          </text>
        </g>
      )}
    </g>
  );
}

function Picture({ replicas, links, messages }: LessonMoment) {
  const places = placesOf(replicas.length);
  const radius = replicas.length > 4 ? SMALL : LARGE;
  const placeOf = (id: number) => places[id - 1] ?? { x: 0, y: 0 };
  const pairs = replicas.flatMap((_, from) =>
    replicas.slice(from + 1).map((_, more) => [from + 1, from + more + 2] as const),
  );
  return (
    <svg className="moment wide line-below block" viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} aria-hidden="true">
      {pairs.map(([from, to]) => {
        const is = links.find((link) => link.from === from && link.to === to)?.is;
        const [a, b] = [placeOf(from), placeOf(to)];
        const label = outside(along(a, b, 0.5));
        return (
          <g key={`${from} ${to}`}>
            <line x1={a.x} y1={a.y} x2={b.x} y2={b.y} strokeDasharray={is === "cut" ? "1.5 5" : undefined} />
            {is === undefined || is === "cut" ? null : (
              <text className="centred" x={label.x} y={label.y}>
                {is}
              </text>
            )}
          </g>
        );
      })}
      {messages.map(({ from, to, way, term }) => {
        // A message starts at the edge of its sender.
        const { x, y } = along(placeOf(from), placeOf(to), 0.36 + way * 0.3);
        return (
          <rect
            key={`${from} ${to} ${way}`}
            className="moment-disc"
            data-hue={hueOf(term)}
            x={x - 4}
            y={y - 4}
            width="8"
            height="8"
          />
        );
      })}
      {replicas.map((replica, slot) => (
        <Replica key={placeOf(slot + 1).x + slot} replica={replica} place={placeOf(slot + 1)} radius={radius} />
      ))}
    </svg>
  );
}

/** The picture of a store: a row for each shard, a column for each machine, and a disc for each copy. */
function Grid({ machines, shards }: MomentGrid) {
  const [across, down] = [SIZE.width / (machines + 0.5), SIZE.height / (shards.length + 0.5)];
  const radius = Math.min(across, down) * 0.36;
  return (
    <svg className="moment line-below block" viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} aria-hidden="true">
      {shards.map((copies, shard) => {
        const y = (shard + 0.75) * down;
        return (
          <g key={y}>
            <line x1={across * 0.4} x2={SIZE.width - across * 0.4} y1={y} y2={y} />
            {copies.map(({ machine, is, term }) => (
              <g key={machine} transform={`translate(${((machine - 0.25) * across).toFixed(1)} ${y.toFixed(1)})`}>
                <Disc is={is} term={term} radius={radius} />
              </g>
            ))}
          </g>
        );
      })}
    </svg>
  );
}

/** The picture of the chapter `name` before its first question; nothing for a lesson without a picture. */
export function MomentFigure({ name }: { readonly name: string }) {
  const moment = moments[name];
  if (moment === undefined) return null;
  return "shards" in moment ? <Grid {...moment} /> : <Picture {...moment} />;
}
