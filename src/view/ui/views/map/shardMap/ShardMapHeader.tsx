/** The shard map's header: a summary of the last search, and a search field. */
import { useStore } from "zustand";
import { capitalize } from "../../../../../base/formatText.ts";
import { formatShardMapTitle, type ShardMapSearch } from "../../../../narration/shards/shardMapText.ts";
import { formatClientName } from "../../../../narration/storyPhrases.ts";
import { useView } from "../../../shared/hooks/appContext.ts";
import { MapHeader, MapHint } from "../MapHeader.tsx";
import type { MapScene } from "../mapScene.ts";
import { activeDroppedMarker } from "../queryOverlay.ts";
import { isQueryMapped } from "./useMappedSearch.ts";

interface ShardMapHeaderProps {
  readonly scene: MapScene;
  readonly search: ShardMapSearch | undefined;
  /** True if items are sharded by similarity, false if by hash. */
  readonly isNear: boolean;
  /** True in a lesson, where the user cannot search. */
  readonly isTold: boolean;
  /** The query text of a lesson's scripted search. Otherwise empty. */
  readonly toldWords: string;
}

/** The title before the first search. */
function defaultTitle(isBySimilarity: boolean): readonly [string, string] {
  return isBySimilarity
    ? ["Each shard covers one area.", "A search queries the nearest."]
    : ["Each shard spans the whole map.", "A search must query them all."];
}

/** Shows one search's query and result, whereas the lesson itself reports an average over many. */
function LessonSearchSummary({ search, words }: { readonly search: ShardMapSearch; readonly words: string }) {
  const [first, second] = formatShardMapTitle(search);
  return (
    <div className="map-narration map-result box large pad-x-3 pad-y-2" data-over="">
      <p className="bold">{words === "" ? "A recent search" : `Search: “${words}”`}</p>
      <h2>
        {first} <span className="block">{second}</span>
      </h2>
    </div>
  );
}

export function ShardMapHeader({ scene, search, isNear, isTold, toldWords }: ShardMapHeaderProps) {
  const query = useView((state) => state.query);
  const mappedQuery = useView(isQueryMapped) ? query : undefined;
  const dropped = useStore(scene.store, (state) => state.dropped);
  const isDroppedPoint = activeDroppedMarker({ query, dropped }) !== undefined;
  const searcher = search === undefined ? "" : `${capitalize(formatClientName(search.answer.client))} searched. `;
  const text = mappedQuery && (isDroppedPoint ? "A point you picked on the map." : `“${mappedQuery.label}”`);
  const title = search === undefined ? defaultTitle(isNear) : formatShardMapTitle(search);
  if (isTold && search !== undefined) return <LessonSearchSummary search={search} words={toldWords} />;
  if (isTold) return <h2 className="only-read">{title.join(" ")}</h2>;
  const hint = query.problem ?? text ?? `${searcher}Your query is placed on the map too.`;
  return <MapHeader title={title} hint={<MapHint scene={scene} words={hint} hasCross={mappedQuery !== undefined} />} />;
}
