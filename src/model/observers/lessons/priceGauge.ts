/** The gauge of the price that a client reads, for the questions of lessons. */
import type { ClientId } from "../../../base/ids.ts";
import type { Message } from "../../protocol/network/messages.ts";
import type { RequestId } from "../../protocol/replication/log.ts";
import type { Observer } from "../combineObservers.ts";
import type { GaugeSpan, ObservingGauge } from "./gauge.ts";

const CENTS_PER_EURO = 100;

/** The price in euros of the product in a reply; 0 if the reply holds no product. */
function readPrice(reply: Message): number {
  if (reply.kind !== "clientReply" || reply.answer.kind !== "answered") return 0;
  const { answer } = reply.answer;
  const payload = answer.kind === "item" ? answer.item?.payload : undefined;
  return payload?.kind === "product" ? payload.priceCents / CENTS_PER_EURO : 0;
}

/**
 * Measures the price in the last read of the item `id` that `reader` began within the span. The price is 0 if that read
 * has no answer yet, timed out or found no such product.
 */
export function createPriceGauge({ from, to }: GaugeSpan, reader: ClientId, id: string): ObservingGauge {
  let lastRead: RequestId | undefined;
  let price: number | null = null;
  const observer: Observer = {
    client: (client, { at, input, effects }) => {
      if (client !== reader || at < from || at >= to) return;
      for (const effect of effects) {
        if (effect.kind === "send") {
          const { message } = effect;
          if (input.kind !== "ask" || message.kind !== "readRequest") continue;
          if (message.question.kind === "get" && message.question.id === id) [lastRead, price] = [message.requestId, 0];
        } else if (effect.event.kind === "answered" && effect.event.requestId === lastRead && input.kind === "message")
          price = readPrice(input.message);
      }
    },
  };
  return { observer, read: () => price };
}
