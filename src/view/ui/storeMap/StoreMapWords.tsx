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
  /** The words of the search if it is one of a lesson's script; otherwise empty. */
  readonly toldWords: string;
}

/** The title before the first search. */
function calmTitle(isNear: boolean): readonly [string, string] {
  return isNear
    ? ["Each shard is a region.", "A search asks the nearest."]
    : ["Each shard is everywhere.", "A search has to ask them all."];
}

/** The texts above the map in a lesson: the words and the result of one search, beside the lesson's average of many. */
function ToldWords({ search, words }: { readonly search: SearchOnMap; readonly words: string }) {
  const [first, second] = searchTitle(search);
  return (
    <div className="map-told map-result box large pad-x-3 pad-y-2" data-over="">
      <p className="bold">{words === "" ? "One of the searches" : `One search: “${words}”`}</p>
      <h2>
        {first} <span className="block">{second}</span>
      </h2>
    </div>
  );
}

/** The texts above the map of all shards: a title about the last search, and a hint beside the search field. */
export function StoreMapWords({ scene, search, isNear, isTold, toldWords }: StoreMapWordsProps) {
  const question = useView((state) => state.question);
  const own = useView(ownSearch);
  const dropped = useStore(scene.store, (state) => state.dropped);
  const isPlace = droppedIn({ question, dropped }) !== undefined;
  const shop = search === undefined ? "" : `${withCapital(shopName(search.answer.client))} has searched. `;
  const words = own && (isPlace ? "A place without words." : `“${own.label}”`);
  const title = search === undefined ? calmTitle(isNear) : searchTitle(search);
  if (isTold && search !== undefined) return <ToldWords search={search} words={toldWords} />;
  if (isTold) return <h2 className="only-read">{title.join(" ")}</h2>;
  const hint = question.problem ?? words ?? `${shop}Your words get a place too.`;
  return <MapHead title={title} hint={<MapHint scene={scene} words={hint} hasCross={own !== undefined} />} />;
}
