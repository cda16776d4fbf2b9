/** The legend of the map of a store, and a sentence about the regions. */
import { useStore } from "zustand";
import { HOLDINGS } from "../../../model/protocol/holdings.ts";
import { count } from "../../store/format.ts";
import type { SearchOnMap } from "../../words/storeMap.ts";
import { Arranging } from "../map/MapFoot.tsx";
import type { MapScene } from "../map/mapScene.ts";
import { Sign } from "../map/Sign.tsx";
import { SIGN_NAMES } from "../map/signs.ts";

interface StoreMapFootProps {
  readonly scene: MapScene;
  readonly search: SearchOnMap | undefined;
  readonly isNear: boolean;
  /** True if a key says which shards are asked. */
  readonly hasKey: boolean;
}

export function StoreMapFoot({ scene, search, isNear, hasKey }: StoreMapFootProps) {
  useStore(scene.store, (state) => state.version);
  const { dimension } = scene.model;
  const hasLost = scene.model.standingsOf("all").includes(HOLDINGS.indexOf("lost"));
  const isMissed = search?.nearest.some(({ fault }) => fault === "notAsked") === true;
  const showsAsked = search !== undefined && !hasKey;
  const known = [
    ["border", "border of two shards", true],
    ["asked", "asked", showsAsked],
    ["unasked", "not asked", showsAsked],
    ["missed", "near, and not asked", isMissed],
  ] as const;
  const signs = known.filter(([, , isUsed]) => isNear && isUsed);
  return (
    <div className="map-foot quiet" data-over="">
      {isNear || hasLost ? (
        <ul className="map-regions gap-4 line wrap" aria-label="Signs of the map">
          {signs.map(([sign, words]) => (
            <li key={sign} className="row" data-sign={sign}>
              {words}
            </li>
          ))}
          {hasLost ? (
            <li className="row">
              <Sign holding="lost" />
              {SIGN_NAMES.lost}
            </li>
          ) : null}
        </ul>
      ) : null}
      {hasKey && search !== undefined ? (
        <p>
          <span className="map-numbers">A place has {count(dimension)} numbers, and the map keeps two.</span> On a flat
          map, dots can look nearer than they are.
        </p>
      ) : null}
      <Arranging scene={scene} />
      <p className="map-regions-note">
        {isNear
          ? `In all ${count(dimension)} numbers each shard is one region.`
          : "Each letter is a product, and names its shard."}
      </p>
    </div>
  );
}
