/** The key of the map in a lesson: each shard with its colour, its kinds of products, and if the search asks it. */
import { useStore } from "zustand";
import { shardName } from "../../../model/protocol/shards.ts";
import { askedWords, type SearchOnMap } from "../../words/storeMap.ts";
import type { MapScene } from "../map/mapScene.ts";
import { ON_SHARD, shardColour } from "./shardColours.ts";
import { kindsOfShard } from "./storeLook.ts";

/** Largest number of shards that have a line each. More shards have only their letters. */
const MOST_LINES = 8;

interface ShardKeyProps {
  readonly scene: MapScene;
  readonly search: SearchOnMap | undefined;
  readonly shards: number;
  /** True if the map has no room for a column of texts. */
  readonly isTight: boolean;
}

export function ShardKey({ scene, search, shards, isTight }: ShardKeyProps) {
  useStore(scene.store, (state) => state.version);
  const isShort = isTight || shards > MOST_LINES;
  return (
    <ul className="map-key large" aria-label="Shards on the map" data-short={isShort ? "" : undefined}>
      {Array.from({ length: shards }, (_, shard) => {
        const isAsked = search?.asked.includes(shard);
        const colour = shardColour(shard);
        const paint = isAsked === false ? {} : { background: colour, color: ON_SHARD };
        return (
          <li key={shardName(shard)} className={isAsked === false ? "row quiet" : "row"}>
            <span className="map-key-letter bold fixed" style={{ borderColor: colour, ...paint }}>
              {shardName(shard)}
            </span>{" "}
            <span className={isShort ? "only-read" : "one-line"}>{kindsOfShard(scene.model, shard)}</span>{" "}
            {search === undefined ? null : (
              <span className={isAsked && !isShort ? "bold fixed" : "only-read"}>{askedWords(shard, search)}</span>
            )}
          </li>
        );
      })}
    </ul>
  );
}
