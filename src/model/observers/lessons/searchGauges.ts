/** Gauges of one client's searches, for the questions of lessons. */
import type { ClientId } from "../../../base/ids.ts";
import { type Micros, timeBetween, toMillis } from "../../../base/units.ts";
import type { ClusterState } from "../../cluster/state.ts";
import type { Neighbour } from "../../protocol/item.ts";
import type { Observer } from "../combineObservers.ts";
import { ReadQuality } from "../search/readQuality.ts";
import type { GaugeSpan, ObservingGauge } from "./gauge.ts";

/** Judges the answers of a run once, for all gauges that need the judgement. */
export interface AnswerJudge {
  /** Observer that must get every event before the gauges do. */
  readonly observer: Observer;
  /** True if the last event of a client was an answer that is stale, or lacks something that its search passed over. */
  isWrong(): boolean;
}

/** Makes a judge for the answers of a run, which tells whether the last one was wrong. */
export function createAnswerJudge(state: ClusterState): AnswerJudge {
  const quality = new ReadQuality(state);
  let [previousCount, wrongCount] = [0, 0];
  const observer: Observer = {
    client: (id, record, flight) => {
      quality.observer.client?.(id, record, flight);
      [previousCount, wrongCount] = [wrongCount, quality.wrong];
    },
  };
  return { observer, isWrong: () => wrongCount > previousCount };
}

/**
 * An observer that calls `callback` with the time since each search's first attempt; with undefined if the search
 * failed.
 */
function whenSearchEnds(
  { from, to }: GaugeSpan,
  clientId: ClientId,
  callback: (latency: Micros | undefined) => void,
): Observer {
  return {
    request: ({ at, step, kind, client, startedAt }) => {
      if (client !== clientId || kind !== "searches" || at < from || at >= to) return;
      if (step === "succeeded") callback(timeBetween(startedAt, at));
      else if (step === "failed") callback(undefined);
    },
  };
}

/** Gauge of the number of a client's searches that ended as `measure` names. */
export function countSearches(
  { from, to }: GaugeSpan,
  measure: "answers" | "wrongAnswers" | "emptyAnswers" | "unanswered",
  client: ClientId,
  judge: AnswerJudge | undefined,
): ObservingGauge {
  const counts = { unanswered: 0, emptyAnswers: 0, answers: 0, wrongAnswers: 0 };
  const observer: Observer = {
    ...whenSearchEnds({ from, to }, client, (latency) => {
      if (latency === undefined) counts.unanswered += 1;
    }),
    client: (id, { at, effects }) => {
      if (id !== client || at < from || at >= to) return;
      for (const effect of effects) {
        if (effect.kind !== "report") continue;
        const { event } = effect;
        if (event.kind !== "answered" || event.question !== "search") continue;
        counts.answers += 1;
        if (event.found === 0) counts.emptyAnswers += 1;
        if (judge?.isWrong()) counts.wrongAnswers += 1;
      }
    },
  };
  return { observer, read: () => counts[measure] };
}

/** An observer that calls `callback` with the items that each search of a client found; with none if no answer came. */
function whenAnswered(
  { from, to }: GaugeSpan,
  client: ClientId,
  callback: (neighbours: readonly Neighbour[]) => void,
): Observer {
  return {
    client: (id, { at, input, effects }) => {
      if (id !== client || at < from || at >= to) return;
      for (const effect of effects) {
        if (effect.kind !== "report") continue;
        const { event } = effect;
        if (event.kind === "unanswered" && event.question === "search" && !effect.willRetry) callback([]);
        if (event.kind !== "answered" || input.kind !== "message" || input.message.kind !== "clientReply") continue;
        const { answer } = input.message;
        if (answer.kind === "answered" && answer.answer.kind === "neighbours") callback(answer.answer.neighbours);
      }
    },
  };
}

/** Gauge of the number of items in the answer to a client's last search; 0 for an empty answer, and for none at all. */
export function countFoundItems(span: GaugeSpan, client: ClientId): ObservingGauge {
  let items: number | null = null;
  const observer = whenAnswered(span, client, ({ length }) => {
    items = length;
  });
  return { observer, read: () => items };
}

/** Gauge of the position of one item in the answer to a client's last search, from 1; 0 if the item is missing. */
export function rankInAnswer(span: GaugeSpan, client: ClientId, itemId: string): ObservingGauge {
  let rank: number | null = null;
  const observer = whenAnswered(span, client, (neighbours) => {
    rank = neighbours.findIndex(({ id }) => id === itemId) + 1;
  });
  return { observer, read: () => rank };
}

/** Gauge of the milliseconds from a client's last search to its answer. A search without an answer has no time. */
export function timeOfSearch(span: GaugeSpan, client: ClientId): ObservingGauge {
  let time: number | null = null;
  const observer = whenSearchEnds(span, client, (latency) => {
    time = latency === undefined ? null : toMillis(latency);
  });
  return { observer, read: () => time };
}
