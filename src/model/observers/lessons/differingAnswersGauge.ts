/** The gauge that compares the search results of two clients, for the questions of lessons. */
import type { ClientId } from "../../../base/ids.ts";
import type { Message } from "../../protocol/network/messages.ts";
import type { RequestId } from "../../protocol/replication/log.ts";
import type { Observer } from "../combineObservers.ts";
import type { GaugeSpan, ObservingGauge } from "./gauge.ts";

/** The ids of the items in a reply to a search, as a text that does not depend on their ranking. */
function readItemSet(reply: Message): string | undefined {
  if (reply.kind !== "clientReply" || reply.answer.kind !== "answered") return undefined;
  const { answer } = reply.answer;
  return answer.kind === "neighbours" ? JSON.stringify(answer.neighbours.map(({ id }) => id).sort()) : undefined;
}

/** Records a client's last answer to each query that it sent within the span. A query is a vector and its `k`. */
function recordAnswers({ from, to }: GaugeSpan, clientId: ClientId) {
  const openQueries = new Map<RequestId, string>();
  const answers = new Map<string, string>();
  const observe: NonNullable<Observer["client"]> = (client, { at, input, effects }) => {
    if (client !== clientId || at < from || at >= to) return;
    for (const effect of effects) {
      if (effect.kind === "send") {
        const { message } = effect;
        if (input.kind !== "ask" || message.kind !== "readRequest" || message.question.kind !== "search") continue;
        const { k, query } = message.question;
        openQueries.set(message.requestId, `${k} ${query.digestLow} ${query.digestHigh}`);
      } else if (effect.event.kind === "answered" && input.kind === "message") {
        const [query, items] = [openQueries.get(effect.event.requestId), readItemSet(input.message)];
        if (query !== undefined && items !== undefined) answers.set(query, items);
        openQueries.delete(effect.event.requestId);
      } else if (effect.event.kind === "unanswered" && !effect.willRetry) openQueries.delete(effect.event.requestId);
    }
  };
  return { observe, answers };
}

/**
 * Counts the queries for which two clients last received different sets of items. It has no value unless both clients
 * received an answer to the same query, so that clients that were not compared never appear to agree.
 */
export function createDifferingAnswersGauge(span: GaugeSpan, clients: readonly [ClientId, ClientId]): ObservingGauge {
  const [first, second] = [recordAnswers(span, clients[0]), recordAnswers(span, clients[1])];
  const observer: Observer = {
    client: (client, record, flight) => {
      first.observe(client, record, flight);
      second.observe(client, record, flight);
    },
  };
  const read = (): number | null => {
    const sharedAnswers = [...first.answers].filter(([query]) => second.answers.has(query));
    return sharedAnswers.length === 0
      ? null
      : sharedAnswers.filter(([query, items]) => second.answers.get(query) !== items).length;
  };
  return { observer, read };
}
