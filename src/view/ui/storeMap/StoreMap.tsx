/**
 * The map of all shards. Where items live with their neighbours, each shard is a region, and the map shows which
 * regions the last search asked.
 */
import { useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import type { MergedAnswer } from "../../../model/protocol/shards.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { hasOpenQuestion, isOnMap, playOf } from "../../store/course.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { asksOnlyHomes, searchOnMap } from "../../words/storeMap.ts";
import { useServices, useView } from "../appContext.ts";
import { useDigits } from "../controls/useDigits.ts";
import type { LargeMap } from "../map/largeMap.ts";
import { MapSurface } from "../map/MapSurface.tsx";
import { MapTools } from "../map/MapTools.tsx";
import type { MapScene } from "../map/mapScene.ts";
import { NearestNames } from "../map/NearestNames.tsx";
import { useMapScene } from "../map/useMapScene.ts";
import { NearShards } from "../shards/NearShards.tsx";
import { useAsking } from "../shards/useAsking.ts";
import { useHeldAnswer } from "../shards/useHeldAnswer.ts";
import { ownSearch, useShownAnswer } from "../shards/useShownAnswer.ts";
import { useMedia } from "../useMedia.ts";
import { CRAMPED, LOW, PHONE } from "../windows.ts";
import { ShardKey } from "./ShardKey.tsx";
import { StoreMapFoot } from "./StoreMapFoot.tsx";
import { StoreMapList } from "./StoreMapList.tsx";
import { StoreMapWords } from "./StoreMapWords.tsx";
import { StoreLook } from "./storeLook.ts";
import { useTightColumn } from "./useTightColumn.ts";
import "../map/map.css";
import "./storeMap.css";

/**
 * Lets a person search from the map, and choose with the keys 1 to 9 how many shards a search asks. Both change the
 * run, so a lesson leaves this out.
 */
function MapOrders() {
  const services = useServices();
  useAsking("map");
  useDigits((digit) => {
    const { by, count } = services.store.getState().store?.config ?? { by: "hash", count: 0 };
    if (by === "hash" || digit > count) return false;
    void giveCommand(services, { kind: "setNprobe", nprobe: digit === count ? undefined : digit });
    return true;
  });
  return null;
}

/** The words of the search with this answer, if the script of the lesson has it; otherwise empty. */
function wordsInScript({ lesson }: ViewState, { client, askedAt }: MergedAnswer): string {
  const texts = (lesson?.inputs.commands ?? []).flatMap(({ at, command }) =>
    command.kind === "search" && command.client === client && at === askedAt ? (command.text ?? []) : [],
  );
  return texts[0] ?? "";
}

function StoreScreen({ scene }: { readonly scene: MapScene }) {
  const [map, setMap] = useState<LargeMap>();
  const look = useMemo(() => new StoreLook(scene), [scene]);
  const showsList = useStore(scene.store, (state) => state.showsList);
  useStore(scene.store, (state) => state.version);
  const config = useView(({ store }) => store?.config);
  const isOwn = useView((state) => ownSearch(state) !== undefined);
  const isTold = useView((state) => playOf(state) !== undefined);
  const isScene = useView((state) => isTold && isOnMap(state));
  // The search would give away the answer to a question of a lesson.
  const isHidden = useView(hasOpenQuestion);
  const answer = useShownAnswer();
  useHeldAnswer();
  const nprobe = config?.nprobe;
  const search = useMemo(
    () => (answer === undefined || isHidden ? undefined : searchOnMap(answer, nprobe)),
    [answer, isHidden, nprobe],
  );
  const isNear = config?.by === "nearness";
  const toldWords = useView((state) => (isTold && search !== undefined ? wordsInScript(state, search.answer) : ""));
  const hasKey = isScene && isNear;
  const isFar = hasKey && search !== undefined && !asksOnlyHomes(search);
  const shown = useMemo(() => ({ search, isOwn, isNear, hasKey, isFar }), [search, isOwn, isNear, hasKey, isFar]);
  useEffect(() => look.show(shown), [look, shown]);
  // A lesson shows its own search from near, where a border and the products on both sides of it can be told apart.
  const { x, y } = (toldWords === "" || isFar ? undefined : look.middleOf(scene.model, shown)) ?? {};
  useEffect(() => map?.lookAt(x === undefined || y === undefined ? undefined : { x, y }), [map, x, y]);
  const section = useRef<HTMLElement>(null);
  // The words of a lesson stand beside the map, and those of a presentation below it.
  const isNarrow = useMedia(useView(({ presents }) => (presents ? `${PHONE}, ${LOW}` : CRAMPED)));
  const isTight = useTightColumn(section) || isNarrow;
  const digits = isNear && !isTold ? "1 to 9 say how many shards a search asks." : "";
  return (
    <section
      ref={section}
      className="map cover"
      aria-label="Map of all shards"
      data-listed={showsList ? "" : undefined}
      data-scene={isScene ? (isTight ? "tight" : "wide") : undefined}
    >
      <StoreMapWords scene={scene} search={search} isNear={isNear} isTold={isTold} toldWords={toldWords} />
      <MapSurface scene={scene} look={look} map={map} onMap={setMap} digits={digits} key={String(isTold)} />
      <NearestNames scene={scene} isOwn={isOwn} asked={(model) => look.asked(model, shown)} isTold={isScene} />
      {isScene ? null : <MapTools scene={scene} map={map} />}
      {isTold ? null : (
        <>
          <MapOrders />
          <div className="map-servers map-probe box pad-x-3" data-over="">
            <NearShards />
          </div>
        </>
      )}
      {hasKey ? <ShardKey scene={scene} search={search} shards={config?.count ?? 0} isTight={isTight} /> : null}
      <StoreMapFoot scene={scene} search={search} isNear={isNear} hasKey={hasKey} />
      <StoreMapList scene={scene} search={search} shards={config?.count ?? 0} />
    </section>
  );
}

export default function StoreMap() {
  const scene = useMapScene();
  return scene === undefined ? null : <StoreScreen scene={scene} />;
}
