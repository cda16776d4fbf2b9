/** The texts at the top of the map of a store: the result of the search, and a field for another one. */
import { useStore } from "zustand";
import { withCapital } from "../../../base/wording.ts";
import { type SearchOnMap, searchTitle } from "../../words/storeMap.ts";
import { shopName } from "../../words/wording.ts";
import { useView } from "../appContext.ts";
import { droppedIn } from "../map/askedOnMap.ts";
import { MapHead, MapHint } from "../map/MapWords.tsx";
import type { MapScene } from "../map/mapScene.ts";
import { ownSearch } from "../shards/useShownAnswer.ts";

interface StoreMapWordsProps {
  readonly scene: MapScene;
  readonly search: SearchOnMap | undefined;
  /** True if each shard has items that are near each other, false if items are spread over the shards by hash. */
  readonly isNear: boolean;
  /** True in a lesson, where a person cannot search. */
  readonly isTold: boolean;
}

/** The title before the first search, and while a lesson asks a question about it. */
function calmTitle(isNear: boolean): readonly [string, string] {
  return isNear
    ? ["Each shard is a region.", "A search asks the nearest."]
    : ["Each shard is everywhere.", "A search has to ask them all."];
}

/**
 * The texts above the map of all shards: a title about the last search, and beside the search field a hint, which is
 * left out in a lesson.
 */
export function StoreMapWords({ scene, search, isNear, isTold }: StoreMapWordsProps) {
  const question = useView((state) => state.question);
  const own = useView(ownSearch);
  const dropped = useStore(scene.store, (state) => state.dropped);
  const isPlace = droppedIn({ question, dropped }) !== undefined;
  const shop = search === undefined ? "" : `${withCapital(shopName(search.answer.client))}’s search. `;
  const words = own && (isPlace ? "A place without words." : `“${own.label}”`);
  return (
    <MapHead
      title={search === undefined ? calmTitle(isNear) : searchTitle(search)}
      hint={
        isTold ? null : (
          <MapHint
            scene={scene}
            words={question.problem ?? words ?? `${shop}Your words get a place too.`}
            hasCross={own !== undefined}
          />
        )
      }
    />
  );
}
