/**
 * The shard map's legend in a lesson: each shard's colour, its product categories and whether the search queries it.
 */
import { useStore } from "zustand";
import { shardName } from "../../../../../model/protocol/shards/shards.ts";
import { describeShardProbe, type ShardMapSearch } from "../../../../narration/shards/shardMapText.ts";
import type { MapScene } from "../mapScene.ts";
import { SHARD_TEXT_COLOUR, shardColour } from "./shardColours.ts";
import { describeShardCategories } from "./shardMapRenderer.ts";

/** With more shards than this, the legend shows only their letters. */
const MAX_DETAILED_SHARDS = 8;

interface ShardLegendProps {
  readonly scene: MapScene;
  readonly search: ShardMapSearch | undefined;
  readonly shardCount: number;
  /** True if a text column does not fit beside the map. */
  readonly isCramped: boolean;
}

export function ShardLegend({ scene, search, shardCount, isCramped }: ShardLegendProps) {
  useStore(scene.store, (state) => state.version);
  const isBrief = isCramped || shardCount > MAX_DETAILED_SHARDS;
  return (
    <ul className="map-key large" aria-label="Shards on the map" data-short={isBrief ? "" : undefined}>
      {Array.from({ length: shardCount }, (_, shard) => {
        const isProbed = search?.probedShards.includes(shard);
        const colour = shardColour(shard);
        const paint = isProbed === false ? {} : { background: colour, color: SHARD_TEXT_COLOUR };
        return (
          <li key={shardName(shard)} className={isProbed === false ? "row muted" : "row"}>
            <span className="map-key-letter bold flex-none" style={{ borderColor: colour, ...paint }}>
              {shardName(shard)}
            </span>{" "}
            <span className={isBrief ? "sr-only" : "truncate"}>{describeShardCategories(scene.model, shard)}</span>{" "}
            {search === undefined ? null : (
              <span className={isProbed && !isBrief ? "bold flex-none" : "sr-only"}>
                {describeShardProbe(shard, search)}
              </span>
            )}
          </li>
        );
      })}
    </ul>
  );
}
