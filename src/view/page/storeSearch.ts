/** A person's search in a store of shards. A shop really sends it, so it is part of the run and takes virtual time. */
import { keptWords } from "../../model/protocol/commands.ts";
import type { TypedQuestion } from "../store/interfaceState.ts";
import { attempt } from "./attempt.ts";
import type { AppServices } from "./services.ts";
import { tryCommand } from "./tryCommand.ts";

/**
 * Lets a shop search in all shards, and plays the run, because the answer takes time. It is the shop of the open
 * window, or else the first one. `isOfPage` is true when the page asks by itself, without a person.
 */
export async function searchAllShards(
  services: AppServices,
  { vector, text, label }: TypedQuestion,
  isOfPage = false,
): Promise<void> {
  const { store, session } = services;
  const { clients, config, searchK, playing, notify, watched } = store.getState();
  // The open window may belong to a shop of an earlier run.
  const client = (clients.find(({ clientId }) => clientId === watched?.shop) ?? clients[0])?.clientId;
  if (vector === undefined || client === undefined || config === undefined) return;
  const k = searchK ?? config.workload.k;
  await attempt(services, async () => {
    const search = { kind: "search", client, values: vector, k, ...keptWords(text) } as const;
    const outcome = await tryCommand(services, search, { isOfPage });
    if (!outcome.taken) return notify(outcome.problem.message);
    store.setState({ storeSearch: { client, at: outcome.at, label } });
    if (!playing) await session.play();
  });
}
