/** A text alternative to the shard map: each shard with its search results and lost items. */
import { plural } from "../../../../../base/formatText.ts";
import { REPLICA_ITEM_STATES } from "../../../../../model/protocol/replication/replicaContents.ts";
import { shardName } from "../../../../../model/protocol/shards/shards.ts";
import {
  describeNeighbourResult,
  describeShardProbe,
  type ShardMapSearch,
} from "../../../../narration/shards/shardMapText.ts";
import { formatCount } from "../../../../store/format.ts";
import { useServices } from "../../../shared/hooks/appContext.ts";
import type { MapModel } from "../mapModel.ts";
import type { MapScene } from "../mapScene.ts";
import { searchFromMap } from "../searchFromMap.ts";

const LOST_CODE = REPLICA_ITEM_STATES.indexOf("lost");
const MAX_LISTED_LOST_ITEMS = 20;

interface ShardItems {
  itemCount: number;
  readonly lostPositions: number[];
}

function itemsOf(model: MapModel, shards: number): readonly ShardItems[] {
  const itemsByShard = Array.from({ length: shards }, (): ShardItems => ({ itemCount: 0, lostPositions: [] }));
  for (const [position, code] of model.itemStatesOf("all").entries()) {
    const items = itemsByShard[model.shards?.[position] ?? 0];
    if (code === 0 || items === undefined) continue;
    if (code === LOST_CODE) items.lostPositions.push(position);
    else items.itemCount += 1;
  }
  return itemsByShard;
}

interface ItemRowProps {
  readonly scene: MapScene;
  readonly id: string;
  readonly state: string;
}

function ItemRow({ scene, id, state }: ItemRowProps) {
  const { model } = scene;
  const position = model.positions.get(id);
  const runSearch = () => {
    if (position !== undefined) searchFromMap(scene, { kind: "item", position });
  };
  return (
    <li>
      <button
        type="button"
        className="map-item row full-width text-main small-font rounded tap-target pad-x-1"
        onClick={runSearch}
      >
        <span className="map-item-name truncate grow">{model.payloads[position ?? -1]?.name ?? id}</span>{" "}
        <span className="muted">{state}</span>
      </button>
    </li>
  );
}

interface ShardMapListProps {
  readonly scene: MapScene;
  readonly search: ShardMapSearch | undefined;
  readonly shards: number;
}

export function ShardMapList({ scene, search, shards }: ShardMapListProps) {
  const services = useServices();
  const { model } = scene;
  return (
    <section className="map-list column gap-1 box pad-y-2 pad-x-3" aria-label="Shard list">
      <ul className="scroll-y grow">
        {itemsOf(model, shards).map(({ itemCount, lostPositions }, shard) => (
          <li key={shardName(shard)}>
            <button
              type="button"
              className="map-item row full-width text-main small-font rounded tap-target pad-x-1"
              aria-description="Shows this shard’s replicas"
              onClick={() => services.store.getState().showShard(shard)}
            >
              <b>{shardName(shard)}</b>{" "}
              <span className="grow">
                {plural(itemCount, "item")}
                {lostPositions.length === 0 ? "" : `, ${formatCount(lostPositions.length)} lost`}
              </span>{" "}
              {search === undefined ? null : <span className="muted">{describeShardProbe(shard, search)}</span>}
            </button>
            <ul className="pad-x-4">
              {search?.nearest.map((neighbour) =>
                neighbour.shard === shard ? (
                  <ItemRow
                    key={neighbour.id}
                    scene={scene}
                    id={neighbour.id}
                    state={describeNeighbourResult(neighbour, search)}
                  />
                ) : null,
              )}
              {lostPositions.slice(0, MAX_LISTED_LOST_ITEMS).map((position) => (
                <ItemRow key={`lost ${position}`} scene={scene} id={model.ids[position] ?? ""} state="lost" />
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </section>
  );
}
