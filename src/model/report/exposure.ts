/** Measures for how long the shards of a store had fewer copies than they should, and how near they were to a stop. */
import { between, later, type Micros, micros, toSeconds, ZERO } from "../../base/units.ts";
import { membersNow } from "../cluster/group.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { Strength } from "../protocol/healing.ts";
import type { Report } from "../protocol/report.ts";
import { strengthOf } from "../shards/strength.ts";
import type { Observer } from "../watch/observers.ts";

interface Span extends Strength {
  readonly from: Micros;
  readonly to: Micros;
  /** Number of voters that run, together or not. A new copy that still learns, or a removed one, is none. */
  readonly running: number;
}

/** Records the strength of one shard over time. */
export class Exposure {
  readonly #state: ClusterState;
  readonly #changes: Omit<Span, "to">[] = [];
  /** Instant of a fact that may have changed the strength. The next event finds all its effects in place. */
  #changedAt: Micros | undefined;

  constructor(state: ClusterState) {
    this.#state = state;
    this.#changedAt = state.now;
  }

  readonly observer: Observer = {
    replica: () => this.#look(),
    client: () => this.#look(),
    fact: ({ source, fact, at }) => {
      // A command is reported before it takes effect.
      if (source === "world") this.#look();
      if (source === "world" || fact.kind === "membersCommitted") this.#changedAt = at;
    },
  };

  spans(): readonly Span[] {
    this.#look();
    return this.#changes.map((change, at) => ({ ...change, to: this.#changes[at + 1]?.from ?? this.#state.now }));
  }

  #look(): void {
    const from = this.#changedAt;
    if (from === undefined) return;
    this.#changedAt = undefined;
    const { voters } = membersNow(this.#state);
    const running = this.#state.members.filter(({ id, alive }) => alive && voters.includes(id)).length;
    this.#changes.push({ ...strengthOf(this.#state), running, from });
  }
}

/** Seconds that at least one of the spans covers. */
function covered(spans: readonly Span[]): number {
  let [end, total] = [ZERO, 0];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    if (to > end) total += between(later(from, end), to);
    end = later(end, to);
  }
  return toSeconds(micros(total));
}

/** The figures of a whole store, from the records of its shards. */
export function exposureOf(shards: readonly Exposure[]): NonNullable<Report["exposure"]> {
  const spans = shards.map((shard) => shard.spans().filter(({ from, to }) => to > from));
  const all = spans.flat();
  const isAtBrink = ({ together, needed }: Span) => together === needed;
  return {
    underreplicatedSeconds: covered(all.filter(({ together, voters }) => together < voters)),
    oneDeathFromStopSeconds: covered(all.filter(isAtBrink)),
    oneDeathFromStopShards: spans.filter((own) => own.some(isAtBrink)).length,
    lastCopySeconds: covered(all.filter(({ running }) => running === 1)),
  };
}
