/**
 * The present search as the map shows it: a cross and its nearest items, by all numbers of their vectors. If a person
 * has moved the cross, they are the items that are nearest on the map.
 */
import type { SearchComparison } from "../../../model/protocol/searchComparison.ts";
import type { Point } from "../../layout/geometry.ts";
import { nearestTo } from "../../layout/mapLayout.ts";
import { besideFirst } from "../../layout/mapNeighbours.ts";
import type { TypedQuestion } from "../../store/interfaceState.ts";
import type { MapModel, ShownHoldings } from "./mapModel.ts";
import type { Dropped } from "./mapStore.ts";
import { standingWords } from "./standingWords.ts";

/** Number of nearest items that the map highlights. */
export const LIT = 5;

/** Id of the text beside the search field. The map draws a line from there to the position of the words. */
export const WORDS_END = "map-hint";

export interface LitItem {
  readonly position: number;
  readonly name: string;
  /** A text about the fault of this item on the displayed replicas; empty if it has no fault. */
  readonly note: string;
  readonly tone: "ink" | "amberText";
}

/** The cross of a search and its nearest items. Positions are in map units. */
export interface AskedOnMap {
  readonly cross: Point;
  readonly lit: readonly LitItem[];
  /** True if the search is a text. A dotted line then connects the text with the cross. */
  readonly isOfWords: boolean;
}

export interface MapQuestion {
  readonly question: TypedQuestion;
  readonly comparison: SearchComparison | undefined;
  readonly dropped: Dropped | undefined;
}

/** The point to which a person has moved the cross; undefined after another search. */
export function droppedIn({ question, dropped }: Omit<MapQuestion, "comparison">): Dropped | undefined {
  return dropped?.vector === undefined || dropped.vector === question.vector ? dropped : undefined;
}

/** The position of an item on the map, in map units. */
export function placeAt({ places }: MapModel, position: number): Point {
  return { x: places[2 * position] ?? 0, y: places[2 * position + 1] ?? 0 };
}

/**
 * Positions in the data set of the `count` items nearest to a point on the map, at most `reach` map units away. Items
 * that the displayed replicas (`shown`) neither have nor should have are left out.
 */
export function nearestPlaces(
  model: MapModel,
  shown: ShownHoldings,
  { x, y }: Point,
  count: number,
  reach?: number,
): readonly number[] {
  const standings = model.standingsOf(shown);
  // More items are requested, because those that no replica has or should have are removed afterwards.
  const found = nearestTo(model.tree, model.places, [x, y], count + 20, reach);
  return found.filter((position) => (standings[position] ?? 0) > 0).slice(0, count);
}

/** True when the approximate index of the displayed replica did not find an item that the replica has. */
function isPassedOver(comparison: SearchComparison, shown: ShownHoldings, id: string): boolean {
  const answer = comparison.answers.find(({ replicaId }) => replicaId === shown);
  return answer?.alive === true && answer.neighbours.every((neighbour) => neighbour.id !== id);
}

/** The present search for the map: its cross, and the nearest items with their faults; undefined without a search. */
export function askedOnMap(model: MapModel, shown: ShownHoldings, asked: MapQuestion): AskedOnMap | undefined {
  if (!model.isLaidOut || model.size === 0) return undefined;
  const { question, comparison } = asked;
  const dropped = droppedIn(asked);
  const litAt = (position: number): LitItem => {
    const note = standingWords(model, shown, position);
    const id = model.ids[position] ?? "";
    const passedOver =
      note === "" && dropped === undefined && comparison !== undefined && isPassedOver(comparison, shown, id);
    const isOld = note === "" && model.reembedded.size > 0 && !model.reembedded.has(position);
    const told = isOld ? "still has its old embedding" : passedOver ? "was passed over by its search" : note;
    return { position, name: model.nameAt(position), note: told, tone: told === "" ? "ink" : "amberText" };
  };
  if (dropped !== undefined) {
    return { cross: dropped, lit: nearestPlaces(model, shown, dropped, LIT).map(litAt), isOfWords: false };
  }
  if (question.vector === undefined || comparison === undefined) return undefined;
  const near = comparison.truth.slice(0, LIT).flatMap(({ id }) => model.positions.get(id) ?? []);
  const own = question.itemId === undefined ? undefined : model.positions.get(question.itemId);
  const exact = model.isOfColours ? model.placeOf(question.vector) : undefined;
  if (exact === undefined && own === undefined && near.length === 0) return undefined;
  const cross =
    own !== undefined
      ? placeAt(model, own)
      : exact !== undefined
        ? { x: exact[0], y: exact[1] }
        : besideFirst(near.map((position) => placeAt(model, position)));
  return { cross, lit: near.map(litAt), isOfWords: question.text !== "" };
}
