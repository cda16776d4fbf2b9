/** A thin line with the leaders of the last seconds. It ends at the playhead, so that it cannot give away an answer. */
import { nameOf } from "../../../base/ids.ts";
import { formatClock } from "../../../base/instants.ts";
import { type Micros, toSeconds } from "../../../base/units.ts";
import type { Leadership } from "../../../model/protocol/frame.ts";
import { useView } from "../appContext.ts";
import { historyHues, hueOf } from "../draw/hues.ts";
import { axisKindOf } from "../time/axisKinds.ts";

/** Length of the line in virtual seconds. */
const SPAN = 12;

/** The last leaders before `now`: place and width in percent of the line, and a text that is true at `now`. */
export function termsUntil(leaderships: readonly Leadership[], now: Micros) {
  const end = toSeconds(now);
  const begin = Math.max(0, end - SPAN);
  const placeOf = (at: number) => (100 * (at - begin)) / (end - begin);
  return leaderships.flatMap(({ replicaId, term, from, to }) => {
    const isOver = to !== undefined && to <= now;
    const [left, right] = [Math.max(begin, toSeconds(from)), isOver ? toSeconds(to) : end];
    if (right <= left) return [];
    const say = `${nameOf(replicaId)} ${isOver ? "led" : "leads"} term ${term}`;
    return [{ term, from, say, leads: !isOver, left: placeOf(left), width: placeOf(right) - placeOf(left) }];
  });
}

type TermPart = ReturnType<typeof termsUntil>[number];

/** Smallest overlap of two leaders that gets two lanes once it is over, in percent of the line. */
const OVERLAP = 2;

function areTogether(one: TermPart, other: TermPart): boolean {
  const right = Math.min(one.left + one.width, other.left + other.width);
  return one !== other && ((one.leads && other.leads) || right - Math.max(one.left, other.left) >= OVERLAP);
}

/** The parts with their places across the line, in percent of its height. Leaders at the same time share the height. */
export function inLanes(terms: readonly TermPart[]) {
  const lanes: number[] = [];
  for (const part of terms) {
    const taken = lanes.filter((_, at) => areTogether(part, terms[at] ?? part));
    let free = 0;
    while (taken.includes(free)) free += 1;
    lanes.push(free);
  }
  const share = 100 / (Math.max(0, ...lanes) + 1);
  return terms.map((part, at) =>
    terms.some((other) => areTogether(part, other))
      ? { ...part, top: share * (lanes[at] ?? 0), height: share }
      : { ...part, top: 0, height: 100 },
  );
}

/** Smallest width of a part that gets a text, in percent of the line. */
const WORDED = 20;

/** The longest part of the line without a leader, with a text; undefined if it is too short for one. */
export function gapIn(terms: ReturnType<typeof termsUntil>) {
  const ends = [...terms.map(({ left }) => left), 100];
  const gaps = ends.map((right, at) => {
    const before = terms.slice(0, at).map(({ left, width }) => left + width);
    return { left: Math.max(0, ...before), width: right - Math.max(0, ...before), next: terms[at] };
  });
  const { left, width, next } = gaps.reduce((widest, gap) => (gap.width > widest.width ? gap : widest));
  if (width < WORDED) return undefined;
  // The next leader has just been elected, and its part is too short for a text.
  const follows = next !== undefined && next.width < WORDED ? `, then ${next.say}` : "";
  return { left, width, say: next === undefined ? "nobody leads" : `nobody led${follows}` };
}

/** The leaders of each shard of a store, as thin lines without text. */
function ShardTerms({ leaders, now }: { readonly leaders: readonly (readonly Leadership[])[]; readonly now: Micros }) {
  const share = 100 / leaders.length;
  const parts = leaders.flatMap((spans, shard) => termsUntil(spans, now).map((part) => ({ ...part, shard })));
  return (
    <div className="present-terms grow relative" aria-hidden="true">
      {parts.map(({ shard, term, from, left, width }) => (
        <span
          key={`${shard} ${term} ${from}`}
          className="present-term"
          data-hue={hueOf(term)}
          style={{ left: `${left}%`, width: `${width}%`, top: `${shard * share}%`, height: `calc(${share}% - 1px)` }}
        />
      ))}
    </div>
  );
}

/** The line with the leaders of the last seconds, and a clock at its end. */
export function TermLine() {
  const shards = useView(({ allShards }) => allShards?.leaders);
  const now = useView((state) => state.virtualNow);
  return (
    <div className="grow row gap-4 small">
      {shards === undefined ? <Terms now={now} /> : <ShardTerms leaders={shards} now={now} />}
      <span role="timer" aria-label="Virtual time">
        {formatClock(now)}
      </span>
    </div>
  );
}

/** The leaders of one cluster, with a text where there is enough space. */
function Terms({ now }: { readonly now: Micros }) {
  const leaderships = useView(({ lanes }) => lanes.leaderships);
  const hasLeaders = useView((state) => state.config !== undefined && axisKindOf(state).hasTerms);
  const terms = termsUntil(leaderships, now);
  const gap = hasLeaders ? gapIn(terms) : undefined;
  const parts = inLanes(terms);
  const hues = historyHues(leaderships);
  return (
    <div
      className="present-terms grow relative"
      aria-hidden="true"
      data-unled={hasLeaders ? undefined : ""}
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
          data-hue={hues(term)}
          style={{ left: `${left}%`, width: `${width}%`, top: `${top}%`, height: `${height}%` }}
        >
          <span className="block pad-x-3 strong unbroken">{say}</span>
        </span>
      ))}
    </div>
  );
}
