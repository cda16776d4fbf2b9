/** The map of a store as a list: the shards, with the search's nearest items in each, and the items that are lost. */
import { HOLDINGS } from "../../../model/protocol/holdings.ts";
import { shardName } from "../../../model/protocol/shards.ts";
import { showShard } from "../../page/shards.ts";
import { count, plural } from "../../store/format.ts";
import { askedWords, resultWords, type SearchOnMap } from "../../words/storeMap.ts";
import { useServices } from "../appContext.ts";
import { askFrom } from "../map/askFromMap.ts";
import type { MapModel } from "../map/mapModel.ts";
import type { MapScene } from "../map/mapScene.ts";

const LOST = HOLDINGS.indexOf("lost");
const MOST_NAMED = 20;

interface ShardItems {
  held: number;
  readonly lost: number[];
}

function itemsOf(model: MapModel, shards: number): readonly ShardItems[] {
  const all = Array.from({ length: shards }, (): ShardItems => ({ held: 0, lost: [] }));
  for (const [position, standing] of model.standingsOf("all").entries()) {
    const items = all[model.shards?.[position] ?? 0];
    if (standing === 0 || items === undefined) continue;
    if (standing === LOST) items.lost.push(position);
    else items.held += 1;
  }
  return all;
}

interface ItemRowProps {
  readonly scene: MapScene;
  readonly id: string;
  readonly state: string;
}

function ItemRow({ scene, id, state }: ItemRowProps) {
  const { model } = scene;
  const position = model.positions.get(id);
  const ask = () => {
    if (position !== undefined) askFrom(scene, { kind: "item", position });
  };
  return (
    <li>
      <button type="button" className="map-item row wide ink fine round target pad-x-1" onClick={ask}>
        <span className="map-item-name one-line grow">{model.payloads[position ?? -1]?.name ?? id}</span>{" "}
        <span className="quiet">{state}</span>
      </button>
    </li>
  );
}

interface StoreMapListProps {
  readonly scene: MapScene;
  readonly search: SearchOnMap | undefined;
  readonly shards: number;
}

export function StoreMapList({ scene, search, shards }: StoreMapListProps) {
  const services = useServices();
  const { model } = scene;
  return (
    <section className="map-list column gap-1 box pad-y-2 pad-x-3" aria-label="Shards of the map">
      <ul className="scroller grow">
        {itemsOf(model, shards).map(({ held, lost }, shard) => (
          <li key={shardName(shard)}>
            <button
              type="button"
              className="map-item row wide ink fine round target pad-x-1"
              aria-description="Shows the copies of this shard"
              onClick={() => void showShard(services, shard)}
            >
              <b>{shardName(shard)}</b>{" "}
              <span className="grow">
                {plural(held, "item")}
                {lost.length === 0 ? "" : `, ${count(lost.length)} lost`}
              </span>{" "}
              {search === undefined ? null : <span className="quiet">{askedWords(shard, search)}</span>}
            </button>
            <ul className="pad-x-4">
              {search?.nearest.map((near) =>
                near.shard === shard ? (
                  <ItemRow key={near.id} scene={scene} id={near.id} state={resultWords(near, search)} />
                ) : null,
              )}
              {lost.slice(0, MOST_NAMED).map((position) => (
                <ItemRow key={`lost ${position}`} scene={scene} id={model.ids[position] ?? ""} state="lost" />
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </section>
  );
}
