/** Counts, for each replica, the answers that showed a client its own write. */
import type { ClientId, ReplicaId } from "../../base/ids.ts";
import type { Observer } from "../observers/combineObservers.ts";
import { compareVersions, type Version } from "../protocol/item.ts";
import type { StoreAnswer } from "../protocol/network/messages.ts";

function itemsInAnswer(answer: StoreAnswer): readonly { readonly id: string; readonly version: Version }[] {
  if (answer.kind === "neighbours") return answer.neighbours;
  return answer.item === undefined ? [] : [answer.item];
}

export class OwnWriteCounter {
  /** The last acknowledged version, by client and item. */
  readonly #acknowledged = new Map<string, Version>();
  readonly #foundCounts = new Map<ReplicaId, number>();

  readonly observer: Observer = {
    client: (client, { input, effects }) => {
      const reply = input.kind === "message" && input.message.kind === "clientReply" ? input.message.answer : undefined;
      for (const effect of effects) {
        if (effect.kind !== "report") continue;
        const { event } = effect;
        if (event.kind === "writeAcknowledged")
          this.#acknowledged.set(`${client} ${event.operation.id}`, event.version);
        if (event.kind !== "answered" || reply?.kind !== "answered" || !this.#hasOwn(client, reply.answer)) continue;
        this.#foundCounts.set(reply.answeredBy, this.foundAt(reply.answeredBy) + 1);
      }
    },
  };

  foundAt(replica: ReplicaId): number {
    return this.#foundCounts.get(replica) ?? 0;
  }

  #hasOwn(client: ClientId, answer: StoreAnswer): boolean {
    return itemsInAnswer(answer).some(({ id, version }) => {
      const acknowledgedVersion = this.#acknowledged.get(`${client} ${id}`);
      return acknowledgedVersion !== undefined && compareVersions(acknowledgedVersion, version) === 0;
    });
  }
}
