/** The shard map's header: a summary of the last search, and a search field. */
import { useStore } from "zustand";
import { capitalize } from "../../../../../base/formatText.ts";
import { formatShardMapTitle, type ShardMapSearch } from "../../../../narration/shards/shardMapText.ts";
import { formatClientName } from "../../../../narration/storyPhrases.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { MapHeader, MapHint } from "../MapHeader.tsx";
import type { MapScene } from "../mapScene.ts";
import { activeDroppedMarker } from "../queryOverlay.ts";
import { isQueryMapped } from "./useMappedSearch.ts";

interface ShardMapHeaderProps {
  readonly scene: MapScene;
  readonly search: ShardMapSearch | undefined;
  /** True if items are sharded by similarity, false if by hash. */
  readonly isBySimilarity: boolean;
  /** True in a lesson, where the user cannot search. */
  readonly isInLesson: boolean;
  /** The query text of a lesson's scripted search. Otherwise empty. */
  readonly scriptedQuery: string;
}

/** The title before the first search. */
function defaultTitle(isBySimilarity: boolean): readonly [string, string] {
  return isBySimilarity
    ? ["Each shard covers one area.", "A search queries the nearest."]
    : ["Each shard spans the whole map.", "A search must query them all."];
}

/** Shows one search's query and result, whereas the lesson itself reports an average over many. */
function LessonSearchSummary({ search, text }: { readonly search: ShardMapSearch; readonly text: string }) {
  const [first, second] = formatShardMapTitle(search);
  return (
    <div className="map-narration map-result box large pad-x-3 pad-y-2" data-over="">
      <p className="bold">{text === "" ? "A recent search" : `Search: “${text}”`}</p>
      <h2>
        {first} <span className="block">{second}</span>
      </h2>
    </div>
  );
}

export function ShardMapHeader({ scene, search, isBySimilarity, isInLesson, scriptedQuery }: ShardMapHeaderProps) {
  const query = useViewState((state) => state.query);
  const mappedQuery = useViewState(isQueryMapped) ? query : undefined;
  const droppedMarker = useStore(scene.store, (state) => state.droppedMarker);
  const isDroppedPoint = activeDroppedMarker({ query, droppedMarker }) !== undefined;
  const searcher = search === undefined ? "" : `${capitalize(formatClientName(search.answer.client))} searched. `;
  const text = mappedQuery && (isDroppedPoint ? "A point you picked on the map." : `“${mappedQuery.label}”`);
  const title = search === undefined ? defaultTitle(isBySimilarity) : formatShardMapTitle(search);
  if (isInLesson && search !== undefined) return <LessonSearchSummary search={search} text={scriptedQuery} />;
  if (isInLesson) return <h2 className="sr-only">{title.join(" ")}</h2>;
  const hint = query.problem ?? text ?? `${searcher}Your query is placed on the map too.`;
  return <MapHeader title={title} hint={<MapHint scene={scene} text={hint} hasCross={mappedQuery !== undefined} />} />;
}
