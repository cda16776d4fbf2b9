/** Searches that start on the map: from an item, or from a point between items. */
import type { Point } from "../../layout/geometry.ts";
import { playOf } from "../../store/course.ts";
import { list } from "../../store/format.ts";
import type { TypedQuestion } from "../../store/interfaceState.ts";
import { showsShards } from "../../store/shownShard.ts";
import type { MapModel } from "./mapModel.ts";
import type { MapScene } from "./mapScene.ts";

/** A person's choice on the map: an item, or a position between items. */
export type ChosenPlace =
  | { readonly kind: "item"; readonly position: number }
  | { readonly kind: "place"; readonly around: readonly number[]; readonly at: Point };

function questionFrom(model: MapModel, chosen: ChosenPlace): TypedQuestion {
  const asked = { text: "", problem: undefined };
  if (chosen.kind === "item") {
    const { position } = chosen;
    const label = `similar to ${model.nameAt(position)}`;
    return { ...asked, label, itemId: model.ids[position], vector: model.rowOf(position).slice() };
  }
  const middle = new Float32Array(model.dimension);
  for (const position of chosen.around) {
    for (const [at, value] of model.rowOf(position).entries()) middle[at] = (middle[at] ?? 0) + value;
  }
  return {
    ...asked,
    label: `between ${list(chosen.around.map((position) => model.nameAt(position)))}`,
    itemId: undefined,
    vector: middle,
  };
}

/** Starts a search from the map, which shows its answer. An open search panel shows the details. */
export function askFrom({ model, store: chosenIn, services }: MapScene, chosen: ChosenPlace): void {
  const { store } = services;
  const state = store.getState();
  if (showsShards(state) && playOf(state) !== undefined) {
    // A search would be a command of the run, and the run belongs to the lesson.
    chosenIn.setState({ dropped: undefined });
    state.notify("In a lesson only its own shops search.");
    return;
  }
  const question = questionFrom(model, chosen);
  const dropped = chosen.kind === "place" ? { ...chosen.at, vector: question.vector } : undefined;
  chosenIn.setState({ dropped });
  store.getState().ask(question);
  store.setState({ panel: "search" });
}
