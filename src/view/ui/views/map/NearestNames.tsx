/** The names of the items that are nearest to the search, as text. On a phone the text is visible below the map. */

import { useStore } from "zustand";
import { formatList } from "../../../store/format.ts";
import { selectMarkedResult } from "../../../store/search/searchPanel.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import type { MapRenderer } from "./mapRenderer.ts";
import type { MapScene } from "./mapScene.ts";

interface NearestNamesProps {
  readonly scene: MapScene;
  readonly getOverlay: MapRenderer["getOverlay"];
  readonly isInLesson: boolean;
  /** Whether the user started the search. Only then are the names announced to screen readers. */
  readonly isUserSearch: boolean;
}

/** The names as a text such as "Nearest: Kids bike helmet." In a lesson only screen readers get it. */
export function NearestNames({ scene, getOverlay, isInLesson, isUserSearch }: NearestNamesProps) {
  // The nearest items depend on these values, so React has to render again when one of them changes.
  useViewState((state) => state.query);
  useViewState((state) => state.comparison);
  useStore(scene.store);
  const highlights = getOverlay(scene.model)?.highlights ?? [];
  const notes = highlights.filter(({ note }) => note !== "").map(({ name, note }) => `${name} ${note}.`);
  const names = highlights.length === 0 ? "" : `Nearest: ${formatList(highlights.map(({ name }) => name))}.`;
  const markedPosition = scene.model.indexById.get(useViewState(selectMarkedResult) ?? "");
  const mark = markedPosition === undefined ? "" : `Marked: ${scene.model.nameAt(markedPosition)}. `;
  return (
    <p className={isInLesson ? "sr-only" : "map-nearest"}>
      {/* Only the names are in the live region, because the items' replication states change constantly. */}
      <span role="status">{mark + (isUserSearch ? names : "")}</span> {isUserSearch ? "" : names} {notes.join(" ")}
    </p>
  );
}
