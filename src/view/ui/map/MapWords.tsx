/** An explanation of the map in two short sentences, and a field for words that get a position on it. */
import { X } from "lucide-react";
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { isLoaded } from "../../../model/protocol/dataset.ts";
import { shownDataset, suggestionsFor } from "../../page/questions.ts";
import { NO_QUESTION } from "../../store/interfaceState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useView } from "../appContext.ts";
import { IconButton } from "../controls/IconButton.tsx";
import { SearchField } from "../panels/search/SearchField.tsx";
import { droppedIn, WORDS_END } from "./askedOnMap.ts";
import { ModelsLegend } from "./MapFoot.tsx";
import type { MapScene } from "./mapScene.ts";

/** True if the run has a person's own vectors. A text cannot get a position among them. */
function hasOwnData({ config }: ViewState): boolean {
  return config !== undefined && isLoaded(config.workload.dataset);
}

/** The search field above the map. Its text is searched after a pause in typing, or immediately with Enter. */
function WordsField() {
  const dataset = useView(shownDataset);
  const field = dataset === "colours" ? "A colour that gets a place" : "Words that get a place";
  const example = suggestionsFor(dataset)[1];
  // Bare words would look like those of the search that the map shows.
  const names = { form: "Words on the map", field, placeholder: example && `Try: ${example}` };
  return <SearchField className="map-field large" names={names} describedBy={WORDS_END} />;
}

interface MapHeadProps {
  readonly title: readonly [string, string];
  /** The text beside the search field. */
  readonly hint: ReactNode;
}

/** The upper part of a map: a title of two sentences, and the search field with a hint beside it. */
export function MapHead({ title: [first, second], hint }: MapHeadProps) {
  const isOwn = useView(hasOwnData);
  return (
    <div className="map-told" data-over="">
      <h2 className="map-title bold">
        {first} <span className="block">{second}</span>
      </h2>
      <div className="row gap-3 wrap pad-y-3">
        {isOwn ? null : <WordsField />}
        {hint}
      </div>
    </div>
  );
}

interface MapHintProps {
  readonly scene: MapScene;
  readonly words: string;
  /** True when a person has put the cross on the map, and can remove it. */
  readonly hasCross: boolean;
}

/** The text beside the search field: what the cross on the map stands for, and a button that removes it. */
export function MapHint({ scene, words, hasCross }: MapHintProps) {
  const { store } = scene.services;
  const clear = () => {
    scene.store.setState({ dropped: undefined });
    store.getState().ask(NO_QUESTION);
    store.setState({ storeSearch: undefined });
  };
  return (
    <p className="map-hint large" id={WORDS_END}>
      {/* The dotted line to the cross begins at the end of this element. */}
      <span className="row gap-1">
        {words}
        {hasCross ? <IconButton name="Take the cross away" Icon={X} onClick={clear} /> : null}
      </span>
    </p>
  );
}

/** The explanation above the map of a cluster, with the search field. */
export function MapWords({ scene }: { readonly scene: MapScene }) {
  const question = useView((state) => state.question);
  const dropped = useStore(scene.store, (state) => state.dropped);
  const isOwn = useView(hasOwnData);
  useStore(scene.store, (state) => state.version);
  const { model } = scene;
  const { itemId, problem } = question;
  const own = itemId === undefined ? undefined : model.positions.get(itemId);
  const isPlace = droppedIn({ question, dropped }) !== undefined;
  const calm = isOwn ? "Press a point: the nearest light up." : "Your words get a place too.";
  const item = own === undefined ? "this item" : model.nameAt(own);
  const words = isPlace
    ? "A place without words, and the five nearest to it."
    : (problem ?? (itemId === undefined ? calm : `The place of ${item}.`));
  const isPlane = model.isLaidOut && !model.isArranged && !model.isOfColours;
  return (
    <MapHead
      title={["An embedding is a place.", isPlane ? "Far apart means unlike." : "Near means alike."]}
      hint={<MapHint scene={scene} words={words} hasCross={isPlace || itemId !== undefined} />}
    />
  );
}

/** The words of a customer in a lesson. Their room is kept free from the start, so that the map does not move. */
export function LessonMapWords({ scene }: { readonly scene: MapScene }) {
  const text = useView((state) => state.question.text);
  return (
    <div className="map-told" data-told="" data-over="">
      <p className="map-hint large strong" id={WORDS_END}>
        <span>{text === "" ? "" : `“${text}”`}</span>
      </p>
      <ModelsLegend scene={scene} />
    </div>
  );
}
