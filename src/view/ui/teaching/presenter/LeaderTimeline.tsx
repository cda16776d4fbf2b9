/** A thin timeline of recent leaders and write outages. It ends at the playhead, so that it cannot give away an answer. */

import { useMemo } from "react";
import { earlier, type Micros, toSeconds } from "../../../../base/units.ts";
import type { Leadership } from "../../../../model/protocol/frame.ts";
import { shownName } from "../../../names/shownNames.ts";
import { GREY_HUE, stableTermHues } from "../../drawing/figures/termHues.ts";
import { axisKindOf } from "../../drawing/timeAxis/axisKinds.ts";
import {
  buildOutageBars,
  listOutageLabels,
  type OutageBar,
  selectVisibleOutages,
} from "../../drawing/timeAxis/outageBars.ts";
import { useView } from "../../shared/hooks/appContext.ts";
import { useGreyTerms } from "./useGreyTerms.ts";

/** How much simulated time the timeline covers. */
const WINDOW_SECONDS = 12;

/**
 * Returns a segment for each recent leader, with its position and width in percent and a label that is true at `now`.
 */
export function layoutTermSegments(leaderships: readonly Leadership[], now: Micros) {
  const end = toSeconds(now);
  const begin = Math.max(0, end - WINDOW_SECONDS);
  const placeOf = (at: number) => (100 * (at - begin)) / (end - begin);
  return leaderships.flatMap(({ replicaId, term, from, to }) => {
    const isOver = to !== undefined && to <= now;
    const [left, right] = [Math.max(begin, toSeconds(from)), isOver ? toSeconds(to) : end];
    if (right <= left) return [];
    const say = `${shownName(replicaId)} ${isOver ? "led" : "leads"} term ${term}`;
    return [{ term, from, say, leads: !isOver, left: placeOf(left), width: placeOf(right) - placeOf(left) }];
  });
}

type TermSegment = ReturnType<typeof layoutTermSegments>[number];

/** A past overlap between two leaders gets separate lanes only if it is at least this wide. */
const MIN_OVERLAP_PERCENT = 2;

function areConcurrent(one: TermSegment, other: TermSegment): boolean {
  const right = Math.min(one.left + one.width, other.left + other.width);
  return one !== other && ((one.leads && other.leads) || right - Math.max(one.left, other.left) >= MIN_OVERLAP_PERCENT);
}

/** Adds each segment's top and height in percent. Concurrent leaders share the height. */
export function assignTermLanes(terms: readonly TermSegment[]) {
  const lanes: number[] = [];
  for (const part of terms) {
    const taken = lanes.filter((_, at) => areConcurrent(part, terms[at] ?? part));
    let free = 0;
    while (taken.includes(free)) free += 1;
    lanes.push(free);
  }
  const share = 100 / (Math.max(0, ...lanes) + 1);
  return terms.map((part, at) =>
    terms.some((other) => areConcurrent(part, other))
      ? { ...part, top: share * (lanes[at] ?? 0), height: share }
      : { ...part, top: 0, height: 100 },
  );
}

/** Narrower segments have no label. */
const MIN_LABELLED_PERCENT = 20;

/** Returns the longest period without a leader, or undefined if it is too narrow for a label. */
export function findLongestLeaderGap(terms: ReturnType<typeof layoutTermSegments>) {
  const ends = [...terms.map(({ left }) => left), 100];
  const gaps = ends.map((right, at) => {
    const before = terms.slice(0, at).map(({ left, width }) => left + width);
    return { left: Math.max(0, ...before), width: right - Math.max(0, ...before), next: terms[at] };
  });
  const { left, width, next } = gaps.reduce((widest, gap) => (gap.width > widest.width ? gap : widest));
  if (width < MIN_LABELLED_PERCENT) return undefined;
  // Mention a newly elected leader here, because its own segment is still too narrow for a label.
  const follows = next !== undefined && next.width < MIN_LABELLED_PERCENT ? `, then ${next.say}` : "";
  return { left, width, say: next === undefined ? "no leader" : `no leader${follows}` };
}

/** Returns a segment for each recent outage, cut off at `now`. Positions and widths are in percent. */
export function layoutOutageSegments(bars: readonly OutageBar[], now: Micros) {
  const end = toSeconds(now);
  const begin = Math.max(0, end - WINDOW_SECONDS);
  const placeOf = (at: Micros) => (100 * Math.max(0, toSeconds(at) - begin)) / (end - begin);
  return bars.flatMap((bar) => {
    const to = earlier(bar.to ?? now, now);
    const [left, right] = [placeOf(bar.from), placeOf(to)];
    return right > left
      ? { from: bar.from, left, width: right - left, labels: listOutageLabels({ ...bar, to }, now) }
      : [];
  });
}

interface OutageStripProps {
  readonly bars: readonly OutageBar[];
  readonly now: Micros;
  /** The strip's vertical position and height, as CSS lengths. */
  readonly top: string;
  readonly height: string;
}

function OutageStrip({ bars, now, top, height }: OutageStripProps) {
  return layoutOutageSegments(bars, now).map(({ from, left, width }) => (
    <span key={from} className="present-outage" style={{ left: `${left}%`, width: `${width}%`, top, height }} />
  ));
}

/** The row below the leaders. Only the widest outage is labelled, because text is large on a projector. */
function OutageRow({ bars, now }: Pick<OutageStripProps, "bars" | "now">) {
  const segments = layoutOutageSegments(bars, now);
  const [widest] = segments.toSorted((a, b) => b.width - a.width);
  if (widest === undefined) return <div className="present-outages" />;
  const { left, width, labels } = widest;
  const index = segments.indexOf(widest);
  const [previous, next] = [segments[index - 1], segments[index + 1]];
  const freeFrom = previous === undefined ? 0 : previous.left + previous.width;
  const inside = { left, width, side: "inside" };
  const before = { left: freeFrom, width: left - freeFrom, side: "before" };
  const after = { left: left + width, width: (next?.left ?? 100) - left - width, side: "after" };
  const place = [before, after].reduce((best, other) => (other.width > best.width ? other : best), inside);
  return (
    <div className="present-outages relative" role="img" aria-label={labels[0]}>
      <OutageStrip bars={bars} now={now} top="0" height="100%" />
      <span
        className="present-outage-label strong"
        data-side={place.side}
        style={{ left: `${place.left}%`, width: `${place.width}%` }}
      >
        <span>{labels[0]}</span>
      </span>
    </div>
  );
}

interface ShardTermsProps {
  readonly leaders: readonly (readonly Leadership[])[];
  readonly outages: readonly (readonly OutageBar[])[];
  readonly now: Micros;
}

/** Draws one unlabelled row per shard. */
function ShardTerms({ leaders, outages, now }: ShardTermsProps) {
  const share = 100 / leaders.length;
  const hues = leaders.map(stableTermHues);
  const parts = leaders.flatMap((spans, shard) => layoutTermSegments(spans, now).map((part) => ({ ...part, shard })));
  return (
    <div className="present-terms relative" aria-hidden="true">
      {parts.map(({ shard, term, from, left, width }) => (
        <span
          key={`${shard} ${term} ${from}`}
          className="present-term"
          data-hue={hues[shard]?.(term)}
          style={{ left: `${left}%`, width: `${width}%`, top: `${shard * share}%`, height: `calc(${share}% - 1px)` }}
        />
      ))}
      {outages.map((bars, shard) => (
        <OutageStrip key={shard} bars={bars} now={now} top={`${shard * share}%`} height={`calc(${share}% - 1px)`} />
      ))}
    </div>
  );
}

/** Renders the timeline followed by the simulated clock. */
export function LeaderTimeline() {
  const shards = useView(({ allShards }) => allShards?.leaders);
  const now = useView((state) => state.virtualNow);
  const history = useView(selectVisibleOutages);
  const clientCount = useView(({ clients }) => clients.length);
  const outages = useMemo(() => buildOutageBars(history, clientCount), [history, clientCount]);
  return (
    <div className="present-timeline grow small">
      {shards === undefined ? <Terms now={now} /> : <ShardTerms leaders={shards} outages={outages.byShard} now={now} />}
      <OutageRow bars={outages.overall} now={now} />
    </div>
  );
}

/** The leaders of one cluster, with a text where there is enough space. */
function Terms({ now }: { readonly now: Micros }) {
  const leaderships = useView(({ lanes }) => lanes.leaderships);
  const hasLeaders = useView((state) => state.config !== undefined && axisKindOf(state).hasTerms);
  const terms = layoutTermSegments(leaderships, now);
  const gap = hasLeaders ? findLongestLeaderGap(terms) : undefined;
  const parts = assignTermLanes(terms);
  const hues = stableTermHues(leaderships);
  const greyTerms = useGreyTerms();
  return (
    <div
      className="present-terms relative"
      aria-hidden="true"
      data-leaderless={hasLeaders ? undefined : ""}
      data-lanes={parts.some(({ height }) => height < 100) ? "" : undefined}
    >
      {gap === undefined ? null : (
        <span className="present-term" style={{ left: `${gap.left}%`, width: `${gap.width}%` }}>
          <span className="block pad-x-3 strong unbroken">{gap.say}</span>
        </span>
      )}
      {parts.map(({ term, from, say, left, width, top, height }) => (
        <span
          key={`${term} ${from}`}
          className="present-term"
          data-hue={greyTerms.includes(term) ? GREY_HUE : hues(term)}
          style={{ left: `${left}%`, width: `${width}%`, top: `${top}%`, height: `${height}%` }}
        >
          <span className="block pad-x-3 strong unbroken">{say}</span>
        </span>
      ))}
    </div>
  );
}
