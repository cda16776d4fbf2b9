/** Lets a client write to a particular replica. A follower refuses this and names the leader. */
import type { ReplicaId } from "../../../../../base/ids.ts";
import { datasetForWorkload } from "../../../../../data/datasets/dataset.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { sendItemRequest } from "../../../../controllers/following/itemRequests.ts";
import { intention } from "../../../../controllers/intentions/intention.ts";
import { createPriceChange, suggestPrice } from "../../../../store/following/priceChange.ts";

/**
 * Sends a write from the replica's own client, or else the first client. It changes the followed product's price or,
 * without one, cycles through the dataset's items.
 */
export const writeToReplica = intention(async (turn, to: ReplicaId): Promise<void> => {
  const { config, clients, receipts, followedItem } = turn.store.getState();
  const client = clients.find(({ homeReplica }) => homeReplica === to) ?? clients[0];
  if (config === undefined || client === undefined) return;
  const change = followedItem && createPriceChange(followedItem, suggestPrice(followedItem.prices));
  if (change !== undefined) {
    await sendItemRequest(turn, { kind: "write", client: client.clientId, draft: change, to });
    return;
  }
  const { items } = datasetForWorkload(config.workload);
  const item = items[receipts.length % items.length];
  const next = item?.drafts.at(-1);
  if (item === undefined || next === undefined) return;
  const draft = { kind: "put", id: item.id, values: next.embedding, payload: next.payload } as const;
  await dispatchCommand(turn, { kind: "write", client: client.clientId, draft, to });
});
