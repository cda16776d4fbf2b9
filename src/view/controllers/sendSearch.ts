/** Sends the user's search from a simulated client, so it is part of the run, takes virtual time and can fail. */
import { searchTextField } from "../../model/protocol/commands.ts";
import { selectSearchingClient, withSearchSource } from "../store/search/searchPanel.ts";
import type { SearchQuery } from "../store/uiState.ts";
import { notifyOnError } from "./notifyOnError.ts";
import type { AppServices } from "./services.ts";
import { tryCommand } from "./tryCommand.ts";

/**
 * With shards, the page returns to the overview and a paused run resumes, because the overview has no preview to show
 * meanwhile. Without shards the run stays paused, so that the user can step through the search.
 */
export async function sendSearch(services: AppServices, { vector, text, label }: SearchQuery): Promise<void> {
  const { store, session } = services;
  const state = store.getState();
  const { config, searchK, playing, notify } = state;
  const client = selectSearchingClient(state);
  if (vector === undefined || client === undefined || config === undefined) return;
  const k = searchK ?? config.workload.k;
  await notifyOnError(services, async () => {
    const outcome = await tryCommand(services, { kind: "search", client, values: vector, k, ...searchTextField(text) });
    if (!outcome.taken) return notify(outcome.problem.message);
    const { at } = outcome;
    if (state.sharded === undefined)
      return store.setState((now) => ({ ...withSearchSource(now, { shop: client, sent: { at } }), showsRanks: false }));
    // One shard has only a part of the answer.
    state.showShard(undefined);
    store.setState({ watched: { shop: client }, storeSearch: { client, at, label }, showsRanks: false });
    if (!playing) await session.play();
  });
}
