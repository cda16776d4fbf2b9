/** Counts requests, attempts and timely answers, for the report and for the questions of lessons. */
import { type Micros, minTime, toSeconds } from "../../../base/units.ts";
import { GOODPUT_WINDOW, type LoadCounts } from "../../protocol/overload/overload.ts";
import type { Report } from "../../protocol/report.ts";
import type { RequestStep } from "../../protocol/requests/requests.ts";
import type { Observer } from "../combineObservers.ts";
import type { GaugeSpan, ObservingGauge } from "../lessons/gauge.ts";

const COUNT_BY_STEP: Partial<Record<RequestStep, keyof LoadCounts>> = {
  started: "requests",
  attempted: "attempts",
  skipped: "skipped",
  succeeded: "answered",
};

export function createLoadCounts(): Record<keyof LoadCounts, number> {
  return { requests: 0, attempts: 0, skipped: 0, dropped: 0, answered: 0 };
}

/** Calls `count` for everything that {@link LoadCounts} counts. A client ignores an answer after its timeout. */
export function observeLoad(count: (name: keyof LoadCounts, at: Micros, amount: number) => void): Observer {
  return {
    request: ({ at, kind, step }) => {
      const name = COUNT_BY_STEP[step];
      if (kind !== "writes" && name !== undefined) count(name, at, 1);
    },
    fact: ({ at, fact }) => {
      if (fact.kind === "readsExpired") count("dropped", at, fact.count);
    },
  };
}

export class LoadMeter {
  readonly #counts = createLoadCounts();
  /** The times of the answers in the last two windows at most. */
  #answeredAt: Micros[] = [];

  readonly observer: Observer = observeLoad((name, at, amount) => {
    this.#counts[name] += amount;
    if (name !== "answered") return;
    if ((this.#answeredAt[0] ?? at) < at - 2 * GOODPUT_WINDOW) this.#answeredAt = this.#listRecent(at);
    this.#answeredAt.push(at);
  });

  report(now: Micros): NonNullable<Report["load"]> {
    const { requests, attempts, dropped } = this.#counts;
    const goodput = now === 0 ? 0 : this.#listRecent(now).length / toSeconds(minTime(now, GOODPUT_WINDOW));
    return { requests, attempts, dropped, goodput };
  }

  #listRecent(now: Micros): Micros[] {
    return this.#answeredAt.filter((at) => at >= now - GOODPUT_WINDOW);
  }
}

/** Measures one of the counts per second of the span, rounded to a whole number. */
export function createLoadGauge({ from, to }: GaugeSpan, measure: keyof LoadCounts): ObservingGauge {
  let total = 0;
  const observer = observeLoad((name, at, amount) => {
    if (name === measure && at >= from && at < to) total += amount;
  });
  return { observer, read: () => (to > from ? Math.round(total / (toSeconds(to) - toSeconds(from))) : null) };
}
