/**
 * The embedding map of a sharded cluster, built on `..`. When items are sharded by similarity, each shard
 * is a region, and the map shows which regions the last search queried.
 */

import { useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import type { MergedAnswer } from "../../../../../model/protocol/shards/shards.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { analyzeShardedSearch, probesOnlyRelevantShards } from "../../../../narration/shards/shardMapText.ts";
import { hasOpenQuestion, isSceneOnMap, selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { CRAMPED_VIEWPORT, PHONE_VIEWPORT, SHORT_VIEWPORT } from "../../../shared/browser/breakpoints.ts";
import { ClockedSection } from "../../../shared/controls/ClockedSection.tsx";
import { CloseViewButton } from "../../../shared/controls/CloseViewButton.tsx";
import { useDigitKeys } from "../../../shared/controls/useDigitKeys.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../../shared/hooks/useMediaQuery.ts";
import { NprobeControl } from "../../cluster/shards/NprobeControl.tsx";
import { CompactCluster } from "../../parts/compactCluster/CompactCluster.tsx";
import type { InteractiveMap } from "../interactiveMap.ts";
import { MapSurface } from "../MapSurface.tsx";
import { MapToolbar } from "../MapToolbar.tsx";
import type { MapScene } from "../mapScene.ts";
import { NearestNames } from "../NearestNames.tsx";
import { useMapScene } from "../useMapScene.ts";
import { ShardLegend } from "./ShardLegend.tsx";
import { ShardMapFooter } from "./ShardMapFooter.tsx";
import { ShardMapHeader } from "./ShardMapHeader.tsx";
import { ShardMapList } from "./ShardMapList.tsx";
import { ShardMapRenderer } from "./shardMapRenderer.ts";
import { useColumnOverflow } from "./useColumnOverflow.ts";
import { isQueryMapped, useMappedSearch } from "./useMappedSearch.ts";
import "../map.css";
import "./shardMap.css";

/** Sets nprobe with keys 1 to 9. That changes the run, so lessons omit this. */
function MapCommands() {
  const services = useServices();
  useDigitKeys((digit) => {
    const { by, count } = services.store.getState().sharded?.config ?? { by: "hash", count: 0 };
    if (by === "hash" || digit > count) return false;
    void dispatchCommand(services, { kind: "setNprobe", nprobe: digit === count ? undefined : digit });
    return true;
  });
  return null;
}

/** The query text if this answer belongs to a search in the lesson's script. Otherwise empty. */
function scriptedQueryText({ scenario }: ViewState, { client, startedAt }: MergedAnswer): string {
  const texts = (scenario?.inputs.commands ?? []).flatMap(({ at, command }) =>
    command.kind === "search" && command.client === client && at === startedAt ? (command.text ?? []) : [],
  );
  return texts[0] ?? "";
}

function ShardMapContent({ scene }: { readonly scene: MapScene }) {
  const [map, setMap] = useState<InteractiveMap>();
  const renderer = useMemo(() => new ShardMapRenderer(scene), [scene]);
  const showsList = useStore(scene.store, (state) => state.showsList);
  useStore(scene.store, (state) => state.version);
  const config = useViewState(({ sharded }) => sharded?.config);
  const isUserSearch = useViewState(isQueryMapped);
  const isInLesson = useViewState((state) => selectLessonProgress(state) !== undefined);
  const isScene = useViewState((state) => isInLesson && isSceneOnMap(state));
  // The search would give away the answer to a question of a lesson.
  const isHidden = useViewState(hasOpenQuestion);
  const answer = useMappedSearch();
  const nprobe = config?.nprobe;
  const search = useMemo(
    () => (answer === undefined || isHidden ? undefined : analyzeShardedSearch(answer, nprobe)),
    [answer, isHidden, nprobe],
  );
  const isBySimilarity = config?.by === "nearness";
  const scriptedQuery = useViewState((state) =>
    isInLesson && search !== undefined ? scriptedQueryText(state, search.answer) : "",
  );
  const hasShardLegend = isScene && isBySimilarity;
  const isZoomedOut = hasShardLegend && search !== undefined && !probesOnlyRelevantShards(search);
  const mapState = useMemo(
    () => ({ search, isUserSearch, isBySimilarity, hasShardLegend, isZoomedOut }),
    [search, isUserSearch, isBySimilarity, hasShardLegend, isZoomedOut],
  );
  useEffect(() => renderer.setState(mapState), [renderer, mapState]);
  // Zoom in on a scripted search to show the items on both sides of a shard border. Stay zoomed out if it also queries
  // shards without any of its neighbours, since those would be out of view.
  const { x, y } = (scriptedQuery === "" || isZoomedOut ? undefined : renderer.middleOf(scene.model, mapState)) ?? {};
  useEffect(() => map?.lookAt(x === undefined || y === undefined ? undefined : { x, y }), [map, x, y]);
  const body = useRef<HTMLDivElement>(null);
  // A lesson's text is beside the map, whereas a presentation's is below it.
  const isNarrow = useMediaQuery(
    useViewState(({ isPresenting }) => (isPresenting ? `${PHONE_VIEWPORT}, ${SHORT_VIEWPORT}` : CRAMPED_VIEWPORT)),
  );
  const isCramped = useColumnOverflow(body) || isNarrow;
  const digits = isBySimilarity && !isInLesson ? "Keys 1 to 9 set how many shards a search queries." : "";
  return (
    <ClockedSection className="map fill-parent" aria-label="Map of all shards" data-listed={showsList ? "" : undefined}>
      <div className="compact-bar">
        <CompactCluster />
        {isScene ? null : <CloseViewButton />}
      </div>
      <div className="map-body" ref={body} data-scene={isScene ? (isCramped ? "tight" : "wide") : undefined}>
        <ShardMapHeader
          scene={scene}
          search={search}
          isBySimilarity={isBySimilarity}
          isInLesson={isInLesson}
          scriptedQuery={scriptedQuery}
        />
        <MapSurface
          scene={scene}
          renderer={renderer}
          map={map}
          onMap={setMap}
          shortcutHint={digits}
          key={String(isInLesson)}
        />
        <NearestNames
          scene={scene}
          isUserSearch={isUserSearch}
          getOverlay={(model) => renderer.getOverlay(model, mapState)}
          isInLesson={isScene}
        />
        {isScene ? null : <MapToolbar scene={scene} map={map} />}
        {isInLesson ? null : (
          <>
            <MapCommands />
            <div className="map-probe box pad-x-3" data-over="">
              <NprobeControl />
            </div>
          </>
        )}
        {hasShardLegend ? (
          <ShardLegend scene={scene} search={search} shardCount={config?.count ?? 0} isCramped={isCramped} />
        ) : null}
        <ShardMapFooter scene={scene} search={search} isBySimilarity={isBySimilarity} hasShardLegend={hasShardLegend} />
        <ShardMapList scene={scene} search={search} shardCount={config?.count ?? 0} />
      </div>
    </ClockedSection>
  );
}

export default function ShardMap() {
  const scene = useMapScene();
  return scene === undefined ? null : <ShardMapContent scene={scene} />;
}
