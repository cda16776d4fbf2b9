/** Chooses what a shared URL opens, and validates the address at which other devices reach the app. */

import { linkFragment } from "../../../../data/link/link.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { loadBuiltInScenario } from "../../../../data/scenarios/loadBuiltIn.ts";
import type { GuidedLesson } from "../../../store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import { isLoadedPuzzle } from "../../files/scenarios/loadedPuzzle.ts";
import { isReachableByOthers } from "../../shared/browser/pageUrl.ts";
import { loadBuiltInLesson } from "../../teaching/lessons/builtInLessons.ts";
import { serializeLesson } from "../../teaching/lessons/lessonSerialization.ts";
import { buildPuzzleLink } from "../../teaching/puzzle/puzzleLoading.ts";

function tryParseUrl(text: string): URL | undefined {
  try {
    return new URL(text);
  } catch {
    return undefined;
  }
}

/** Normalizes a typed URL, or says why phones could not use it. */
export function parsePublicUrl(typedText: string): { readonly page: string } | { readonly problem: string } {
  const text = typedText.trim();
  const absoluteUrl = /^[a-z][a-z\d+.-]*:\/\//i.test(text) ? text : `http://${text}`;
  const address = /\s/.test(text) ? undefined : tryParseUrl(absoluteUrl);
  if (address === undefined || !/^https?:$/.test(address.protocol)) {
    return { problem: "Enter a web address, such as http://192.168.1.20:4173/." };
  }
  if (address.username !== "" || address.password !== "") {
    return { problem: "Remove the username and password. Anyone could read them from the QR code." };
  }
  const page = `${address.origin}${address.pathname}`;
  if (isReachableByOthers(page)) return { page };
  return {
    problem: `On a phone, “${address.hostname}” means the phone itself. Enter this computer’s hostname or IP address.`,
  };
}

/** Returns the query string that opens a built-in lesson or scenario by name, or undefined if it is not built in. */
export function buildBuiltInQuery(scenario: LoadedScenario | undefined): string | undefined {
  if (scenario === undefined) return undefined;
  const { name, inputs } = scenario;
  const lesson = loadBuiltInLesson(name);
  const builtIn = loadBuiltInScenario(name);
  const knownLesson = "problem" in lesson ? (builtIn.ok ? builtIn.value : undefined) : lesson;
  if (knownLesson === undefined) return undefined;
  const query = new URLSearchParams({ [knownLesson === lesson ? "lesson" : "scenario"]: name });
  const { seed } = inputs.config;
  if (seed !== knownLesson.inputs.config.seed) query.set("seed", String(seed));
  return `?${query}`;
}

/** Encodes a whole lesson as a URL fragment, without the lecturer's notes. */
function lessonFragment(scenario: LoadedScenario, lesson: GuidedLesson): string {
  const scenes = lesson.scenes.map((scene) => ({ ...scene, notes: "" }));
  const fragment = linkFragment(serializeLesson(scenario, { ...lesson, scenes }));
  return `#${fragment}`;
}

/** `urlSuffix` is the query or fragment to append to the page's URL, and `description` describes it for the user. */
export interface ShareTarget {
  readonly urlSuffix: string;
  readonly description: string;
  /** True if it opens a lesson, puzzle or scenario from the start, rather than a run at its current time. */
  readonly isLesson: boolean;
}

/**
 * Lessons and puzzles open from the start, as does a built-in scenario whose `fragment` exceeds `maxLength`. Otherwise
 * `fragment` opens the run at its current time.
 */
export function chooseShareTarget(
  fragment: string,
  scenario: LoadedScenario | undefined,
  maxLength = Number.POSITIVE_INFINITY,
): ShareTarget {
  const momentTarget = { urlSuffix: fragment, description: "this moment of the run", isLesson: false };
  if (scenario === undefined) return momentTarget;
  const { lesson, title } = scenario;
  if (isLoadedPuzzle(scenario))
    return { urlSuffix: buildPuzzleLink(scenario), description: `“${title}”, unsolved`, isLesson: true };
  if (lesson === undefined && fragment.length <= maxLength) return momentTarget;
  const urlSuffix = buildBuiltInQuery(scenario) ?? (lesson && lessonFragment(scenario, lesson));
  return urlSuffix === undefined
    ? momentTarget
    : { urlSuffix, description: `“${title}” from the beginning`, isLesson: true };
}

/** Like {@link chooseShareTarget}, but leaves out the search if only that makes the link too long for a QR code. */
export function chooseQrTarget(
  content: RunContent,
  scenario: LoadedScenario | undefined,
  maxLength: number,
): ShareTarget {
  const fullFragment = `#${linkFragment(content)}`;
  const { search, ...otherSelection } = content.selected ?? {};
  if (fullFragment.length <= maxLength || search === undefined)
    return chooseShareTarget(fullFragment, scenario, maxLength);
  const selected = Object.values(otherSelection).some((value) => value !== undefined) ? otherSelection : undefined;
  const short = `#${linkFragment({ ...content, selected })}`;
  const target = chooseShareTarget(short.length <= maxLength ? short : fullFragment, scenario, maxLength);
  return target.urlSuffix === short
    ? { ...target, description: `${target.description}, but has no room for your search` }
    : target;
}
