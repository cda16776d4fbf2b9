/** Lets a client write to a particular replica. A follower refuses this and names the leader. */
import type { ReplicaId } from "../../../base/ids.ts";
import { contentFor } from "../../../data/dataset.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import type { AppServices } from "../appContext.ts";

/** Lets the client beside `to`, or else the first client, write an item of the data set: a different item each time. */
export async function writeHere(services: AppServices, to: ReplicaId): Promise<void> {
  const { config, clients, receipts } = services.store.getState();
  const client = clients.find(({ home }) => home === to) ?? clients[0];
  if (config === undefined || client === undefined) return;
  const { items } = contentFor(config.workload);
  const item = items[receipts.length % items.length];
  const next = item?.drafts.at(-1);
  if (item === undefined || next === undefined) return;
  const draft = { kind: "put", id: item.id, values: next.embedding, payload: next.payload } as const;
  await giveCommand(services, { kind: "write", client: client.clientId, draft, to });
}
