/** Stores how far the user has got in the lessons that they have not finished. */
import * as z from "zod/mini";
import type { Guess } from "../../model/protocol/lessons/lessonScenes.ts";
import { trySetLocalItem } from "./safeLocalStorage.ts";
import { loadStoredJson } from "./storedJson.ts";

const STORAGE_KEY = "replicascope-places";

/** More than the catalog has lessons. */
const MAX_PLACES = 200;

export interface LessonPlace {
  readonly sceneIndex: number;
  /** Whether the user has yet to pass the scene's question. */
  readonly step: "coming" | "answered";
  readonly guesses: readonly (Guess | undefined)[];
}

const placeSchema = z.object({
  sceneIndex: z.int().check(z.minimum(0)),
  step: z.enum(["coming", "answered"]),
  /** JSON has null instead of undefined. */
  guesses: z.array(z.nullish(z.union([z.number(), z.array(z.number())]))),
});

/** Each lesson's digest with its place, newest first. */
const placesSchema = z.array(z.tuple([z.string(), placeSchema]));

export function loadLessonPlace(digest: string): LessonPlace | undefined {
  const place = new Map(loadStoredJson(STORAGE_KEY, placesSchema)).get(digest);
  return place && { ...place, guesses: place.guesses.map((guess) => guess ?? undefined) };
}

/** Undefined forgets the place. Returns false if the browser could not store the change. */
export function saveLessonPlace(digest: string, place: LessonPlace | undefined): boolean {
  const others = (loadStoredJson(STORAGE_KEY, placesSchema) ?? []).filter(([other]) => other !== digest);
  const places = place === undefined ? others : [[digest, place], ...others];
  return trySetLocalItem(STORAGE_KEY, JSON.stringify(places.slice(0, MAX_PLACES)));
}
