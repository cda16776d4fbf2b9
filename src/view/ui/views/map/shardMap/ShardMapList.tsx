/** A text alternative to the shard map: each shard with its search results and lost items. */
import { plural } from "../../../../../base/formatText.ts";
import { REPLICA_ITEM_STATES } from "../../../../../model/protocol/replication/replicaContents.ts";
import { shardName } from "../../../../../model/protocol/shards/shards.ts";
import { showShard } from "../../../../controllers/viewNavigation.ts";
import {
  describeNeighbourResult,
  describeShardProbe,
  type ShardMapSearch,
} from "../../../../narration/shards/shardMapText.ts";
import { formatCount } from "../../../../store/format.ts";
import type { MapModel } from "../../../drawing/vectors/mapModel.ts";
import { useServices } from "../../../shared/hooks/appContext.ts";
import type { MapScene } from "../mapScene.ts";
import { searchFromMap } from "../searchFromMap.ts";

const LOST_CODE = REPLICA_ITEM_STATES.indexOf("lost");
const MAX_LISTED_LOST_ITEMS = 20;

interface ShardItems {
  itemCount: number;
  readonly lostIndices: number[];
}

function tallyItems(model: MapModel, shards: number): readonly ShardItems[] {
  const itemsByShard = Array.from({ length: shards }, (): ShardItems => ({ itemCount: 0, lostIndices: [] }));
  for (const [itemIndex, stateCode] of model.itemStatesOf("all").entries()) {
    const items = itemsByShard[model.shardByItem?.[itemIndex] ?? 0];
    if (stateCode === 0 || items === undefined) continue;
    if (stateCode === LOST_CODE) items.lostIndices.push(itemIndex);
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
  const itemIndex = model.indexById.get(id);
  const runSearch = () => {
    if (itemIndex !== undefined) searchFromMap(scene, { kind: "item", position: itemIndex });
  };
  return (
    <li>
      <button
        type="button"
        className="map-item row full-width text-main small-font rounded tap-target pad-x-1"
        onClick={runSearch}
      >
        <span className="map-item-name truncate grow">{model.payloads[itemIndex ?? -1]?.name ?? id}</span>{" "}
        <span className="muted">{state}</span>
      </button>
    </li>
  );
}

interface ShardMapListProps {
  readonly scene: MapScene;
  readonly search: ShardMapSearch | undefined;
  readonly shardCount: number;
}

export function ShardMapList({ scene, search, shardCount }: ShardMapListProps) {
  const services = useServices();
  const { model } = scene;
  return (
    <section className="map-list column gap-1 box pad-y-2 pad-x-3" aria-label="Shard list">
      <ul className="scroll-y grow">
        {tallyItems(model, shardCount).map(({ itemCount, lostIndices }, shard) => (
          <li key={shardName(shard)}>
            <button
              type="button"
              className="map-item row full-width text-main small-font rounded tap-target pad-x-1"
              aria-description="Shows this shard’s replicas"
              onClick={() => void showShard(services, shard)}
            >
              <b>{shardName(shard)}</b>{" "}
              <span className="grow">
                {plural(itemCount, "item")}
                {lostIndices.length === 0 ? "" : `, ${formatCount(lostIndices.length)} lost`}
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
              {lostIndices.slice(0, MAX_LISTED_LOST_ITEMS).map((itemIndex) => (
                <ItemRow key={`lost ${itemIndex}`} scene={scene} id={model.ids[itemIndex] ?? ""} state="lost" />
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </section>
  );
}
