/** The shard map's footer: its symbols, and notes on how to read the 2D projection. */
import { useStore } from "zustand";
import { REPLICA_ITEM_STATES } from "../../../../../model/protocol/replication/replicaContents.ts";
import type { ShardMapSearch } from "../../../../narration/shards/shardMapText.ts";
import { formatCount } from "../../../../store/format.ts";
import { ItemStateIcon } from "../ItemStateIcon.tsx";
import { ITEM_STATE_LABELS } from "../itemStateIcons.ts";
import { ArrangementProgress } from "../MapFooter.tsx";
import type { MapScene } from "../mapScene.ts";

interface ShardMapFooterProps {
  readonly scene: MapScene;
  readonly search: ShardMapSearch | undefined;
  readonly isBySimilarity: boolean;
  /** True if the shard legend already shows which shards are queried. */
  readonly hasShardLegend: boolean;
}

export function ShardMapFooter({ scene, search, isBySimilarity, hasShardLegend }: ShardMapFooterProps) {
  useStore(scene.store, (state) => state.version);
  const { dimension } = scene.model;
  const hasLost = scene.model.itemStatesOf("all").includes(REPLICA_ITEM_STATES.indexOf("lost"));
  const isMissed = search?.nearest.some(({ fault }) => fault === "notAsked") === true;
  const showsProbed = search !== undefined && !hasShardLegend;
  const allSigns = [
    ["border", "shard boundary", true],
    ["asked", "asked", showsProbed],
    ["unasked", "not queried", showsProbed],
    ["missed", "near, but not queried", isMissed],
  ] as const;
  const legendItems = allSigns.filter(([, , isUsed]) => isBySimilarity && isUsed);
  return (
    <div className="map-foot muted" data-over="">
      {isBySimilarity || hasLost ? (
        <ul className="map-regions gap-4 flex wrap" aria-label="Map legend">
          {legendItems.map(([symbol, text]) => (
            <li key={symbol} className="row" data-sign={symbol}>
              {text}
            </li>
          ))}
          {hasLost ? (
            <li className="row">
              <ItemStateIcon itemState="lost" />
              {ITEM_STATE_LABELS.lost}
            </li>
          ) : null}
        </ul>
      ) : null}
      {hasShardLegend && search !== undefined ? (
        <p>
          <span className="map-numbers">The map projects {formatCount(dimension)} dimensions onto two.</span> On a flat
          map, points can look closer than they are.
        </p>
      ) : null}
      <ArrangementProgress scene={scene} />
      <p className="map-regions-note">
        {isBySimilarity
          ? `In all ${formatCount(dimension)} dimensions, each shard is one contiguous area.`
          : "Each letter is an item, labelled with its shard."}
      </p>
    </div>
  );
}
