/** Opens a shard, or a search result on the map. */
import type { ReplicaId } from "../../base/ids.ts";
import { predictRead } from "../store/search/readPrediction.ts";
import { selectSearchingClient, selectSentSearch } from "../store/search/searchPanel.ts";
import { isShardOverview } from "../store/shards/shardSelection.ts";
import { intention } from "./intentions/intention.ts";
import type { AppServices } from "./services.ts";

/** The shown shard decides which machine a command means, so it changes only after the commands that wait. */
export const showShard = intention(async ({ store }, shard: number | undefined) => store.getState().showShard(shard), {
  isBlind: true,
});

/** The replica whose results the search panel shows. Undefined if they are merged from several shards. */
function findShownReplica({ store, frames }: Pick<AppServices, "store" | "frames">): ReplicaId | undefined {
  const state = store.getState();
  if (isShardOverview(state)) return undefined;
  const client = state.sharded ? undefined : selectSearchingClient(state);
  const usual =
    client && frames.latest ? predictRead(frames.latest, client) : state.replicas.find(({ alive }) => alive);
  return state.search.replicaId ?? selectSentSearch(state)?.answeredBy ?? usual?.replicaId;
}

/** Opens the map of the replica that the search panel shows, and marks one result of the query on it. */
export function showOnMap(services: Pick<AppServices, "store" | "frames">, itemId: string): void {
  services.store.getState().markOnMap(itemId, findShownReplica(services));
}
