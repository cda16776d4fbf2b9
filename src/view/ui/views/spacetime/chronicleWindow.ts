/** Keeps the latest events before a time, and asks the session only for those that it lacks. */
import { type Micros, micros, millis, seconds } from "../../../../base/units.ts";
import type { Chronicle, ChronicleMessage } from "../../../../model/protocol/events/chronicle.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { SessionReader } from "../../../../model/protocol/session.ts";
import type { ChroniclePart } from "../../../narration/messageDiagram/chronicleSelection.ts";

const MAX_EVENTS_PER_QUERY = 4_000;
const FIRST_SPAN = millis(100);
/** The factor by which a span grows when it had too few events, and shrinks when it had too many. */
const SPAN_FACTOR = 4;
/** How far back the window reaches at most. After a longer jump, it begins afresh. */
const MAX_DURATION = seconds(30);

/** A message that is in flight where two chronicles meet is in both of them. */
function mergeMessages(chronicles: readonly Chronicle[]): readonly ChronicleMessage[] {
  const messages = new Map<number, ChronicleMessage>();
  for (const message of chronicles.flatMap((chronicle) => chronicle.messages))
    messages.set(message.id, { ...message, sentIn: messages.get(message.id)?.sentIn ?? message.sentIn });
  return [...messages.values()];
}

function countEvents(chronicles: readonly Chronicle[], end: Micros): number {
  return chronicles.reduce((sum, { events }) => sum + events.findLastIndex(({ at }) => at <= end) + 1, 0);
}

export class ChronicleWindow {
  readonly #session: SessionReader;
  /** Each chronicle begins where the previous one ends. */
  #cached: { readonly key: string; readonly chronicles: readonly Chronicle[] } = { key: "", chronicles: [] };

  constructor(session: SessionReader) {
    this.#session = session;
  }

  /** Reaches back from `to` until it has `eventCount` events of the frame's run. Some later events may follow. */
  async load(
    { runId, extent, preview, sharded, isPlaying }: Frame,
    to: Micros,
    eventCount: number,
  ): Promise<ChroniclePart> {
    const key = JSON.stringify([runId, extent.branch, preview, sharded?.selectedShard]);
    const cached = key === this.#cached.key ? this.#cached.chronicles : [];
    const chronicles = await this.#extendForwards(
      cached.filter(({ from }) => from < to),
      to,
    );
    let first = chronicles[0] ?? (await this.#queryBefore(to, FIRST_SPAN));
    if (chronicles.length === 0) chronicles.push(first);
    const needsMore = (from: Micros, kept: readonly Chronicle[]): boolean =>
      to - from < MAX_DURATION && countEvents(kept, to) < eventCount;
    while (first.from > 0 && needsMore(first.from, chronicles)) {
      const earlier = await this.#queryBefore(first.from, Math.min(MAX_DURATION, SPAN_FACTOR * (to - first.from)));
      if (earlier.to !== first.from) break;
      first = earlier;
      chronicles.unshift(first);
    }
    for (let second = chronicles[1]; second && !needsMore(second.from, chronicles.slice(1)); second = chronicles[1]) {
      first = second;
      chronicles.shift();
    }
    this.#cached = { key, chronicles };
    // The last instant is never kept, because a command may yet be given in it.
    const needsInstant = !isPlaying && chronicles.at(-1)?.to === to;
    const all = needsInstant ? [...chronicles, await this.#queryBefore(micros(to + 1), 1)] : chronicles;
    return { ...first, events: all.flatMap(({ events }) => events), messages: mergeMessages(all) };
  }

  /** Returns nothing if the gap up to `to` is too large to fill. */
  async #extendForwards(chronicles: readonly Chronicle[], to: Micros): Promise<Chronicle[]> {
    const from = chronicles.at(-1)?.to;
    if (from === undefined || to - from > MAX_DURATION) return [];
    if (from >= to) return [...chronicles];
    const next = await this.#session.query("chronicle", { from, to, limit: MAX_EVENTS_PER_QUERY });
    return next.isTruncated ? [] : [...chronicles, next];
  }

  async #queryBefore(to: Micros, span: number): Promise<Chronicle> {
    const from = micros(Math.max(0, to - Math.ceil(span)));
    const chronicle = await this.#session.query("chronicle", { from, to, limit: MAX_EVENTS_PER_QUERY });
    return chronicle.isTruncated && span > 1 ? await this.#queryBefore(to, span / SPAN_FACTOR) : chronicle;
  }
}
