/** The embedding map's header: a short explanation, and a search field whose query is plotted on the map. */

import { X } from "lucide-react";
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { getExampleQueries, isSearchedByItem, selectDataset } from "../../../controllers/search/searchQueries.ts";
import { EMPTY_QUERY } from "../../../store/search/searchState.ts";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { SpacesNote } from "./MapFooter.tsx";
import { MapSearchField } from "./MapSearchField.tsx";
import type { MapScene } from "./mapScene.ts";
import { activeDroppedMarker, MAP_HINT_ID } from "./queryOverlay.ts";

/** The search field above the map. Its text is searched after a pause in typing, or immediately with Enter. */
function QueryField() {
  const dataset = useViewState(selectDataset);
  const field = dataset === "colours" ? "Colour to place on the map" : "Text to place on the map";
  const example = getExampleQueries(dataset)[1];
  // Without the prefix, the placeholder would look like the current query.
  const names = {
    form: "Search the map",
    field,
    placeholder: example === undefined ? "Type a query" : `Try: ${example}`,
  };
  return <MapSearchField className="map-field large" names={names} describedBy={MAP_HINT_ID} />;
}

interface MapHeaderProps {
  readonly title: readonly [string, string];
  /** The text beside the search field. */
  readonly hint: ReactNode;
}

/** The upper part of a map: a title of two sentences, and the search field with a hint beside it. */
export function MapHeader({ title: [first, second], hint }: MapHeaderProps) {
  return (
    <div className="map-narration" data-over="">
      <h2 className="map-title bold">
        {first} <span className="block">{second}</span>
      </h2>
      <div className="row gap-3 wrap pad-y-3">
        <QueryField />
        {hint}
      </div>
    </div>
  );
}

interface MapHintProps {
  readonly scene: MapScene;
  readonly text: string;
  /** Whether the user placed the query marker, and can therefore remove it. */
  readonly hasCross: boolean;
}

/** The text beside the search field: what the cross on the map stands for, and a button that removes it. */
export function MapHint({ scene, text, hasCross }: MapHintProps) {
  const { store } = scene.services;
  const clear = () => {
    scene.store.setState({ droppedMarker: undefined });
    store.getState().chooseQuery(EMPTY_QUERY);
  };
  return (
    <p className="map-hint large" id={MAP_HINT_ID}>
      {/* The dotted line to the cross begins at the end of this element. */}
      <span className="row gap-1">
        {text}
        {hasCross ? <IconButton name="Clear the query" Icon={X} onClick={clear} /> : null}
      </span>
    </p>
  );
}

/** The explanation above the map of a cluster, with the search field. */
export function ClusterMapHeader({ scene }: { readonly scene: MapScene }) {
  const query = useViewState((state) => state.query);
  const droppedMarker = useStore(scene.store, (state) => state.droppedMarker);
  const isOwn = useViewState(isSearchedByItem);
  useStore(scene.store, (state) => state.version);
  const { model } = scene;
  const { itemId, problem } = query;
  const itemPosition = itemId === undefined ? undefined : model.indexById.get(itemId);
  const isPlace = activeDroppedMarker({ query, droppedMarker }) !== undefined;
  const idleHint = isOwn ? "Select a point to see its neighbours." : "Your query is placed on the map too.";
  const item = itemPosition === undefined ? "this item" : model.nameAt(itemPosition);
  const hint = isPlace
    ? "The point you picked and its five nearest items."
    : (problem ?? (itemId === undefined ? idleHint : `The embedding of ${item}.`));
  const isPlane = model.isLaidOut && !model.isArranged && !model.isColourMap;
  return (
    <MapHeader
      title={["An embedding is a point.", isPlane ? "Distant points differ." : "Nearby points are similar."]}
      hint={<MapHint scene={scene} text={hint} hasCross={isPlace || itemId !== undefined} />}
    />
  );
}

/** Shows a lesson's search query. Its space is reserved from the start so that the map does not shift. */
export function LessonMapHeader({ scene }: { readonly scene: MapScene }) {
  const text = useViewState((state) => state.query.text);
  return (
    <div className="map-narration" data-told="" data-over="">
      <p className="map-hint large strong" id={MAP_HINT_ID}>
        <span>{text === "" ? "" : `“${text}”`}</span>
      </p>
      <SpacesNote scene={scene} />
    </div>
  );
}
