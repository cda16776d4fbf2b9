/** The address at which others reach this page, and the run or lesson that they open there. */

import { linkFragment } from "../../../data/link/link.ts";
import { builtIn } from "../../../data/scenarios/lessons.ts";
import type { Chapter } from "../../store/course.ts";
import type { Lesson } from "../../store/interfaceState.ts";
import { chapterLesson } from "../course/chapters.ts";
import { contentOfLesson } from "../course/lessonContent.ts";
import { isReachable } from "../ownAddress.ts";
import { isPuzzleLesson, puzzleAddress } from "./puzzleLessons.ts";

function parsed(text: string): URL | undefined {
  try {
    return new URL(text);
  } catch {
    return undefined;
  }
}

/** The address in a typed text if phones can reach it, otherwise the problem with it. */
export function pageAt(typed: string): { readonly page: string } | { readonly problem: string } {
  const text = typed.trim();
  const whole = /^[a-z][a-z\d+.-]*:\/\//i.test(text) ? text : `http://${text}`;
  const address = /\s/.test(text) ? undefined : parsed(whole);
  if (address === undefined || !/^https?:$/.test(address.protocol)) {
    return { problem: "This is no address of a page. One looks like http://192.168.1.20:4173/." };
  }
  if (address.username !== "" || address.password !== "") {
    return { problem: "This address holds a name or a password, which everybody could read from the code." };
  }
  const page = `${address.origin}${address.pathname}`;
  if (isReachable(page)) return { page };
  return {
    problem: `On a phone, “${address.hostname}” is the phone itself. Type the name or number of this computer.`,
  };
}

/** The query that opens a lesson by its name; undefined when the page has no such lesson. */
export function queryOf(lesson: Lesson | undefined): string | undefined {
  if (lesson === undefined) return undefined;
  const { name, inputs } = lesson;
  const chapter = chapterLesson(name);
  const scenario = builtIn(name);
  const known = "problem" in chapter ? (scenario.ok ? scenario.value : undefined) : chapter;
  if (known === undefined) return undefined;
  const query = new URLSearchParams({ [known === chapter ? "lesson" : "scenario"]: name });
  const { seed } = inputs.config;
  if (seed !== known.inputs.config.seed) query.set("seed", String(seed));
  return `?${query}`;
}

/** The part of a link from "#" on, with the complete lesson for a class, but without the lecturer's notes. */
function lessonFragment(lesson: Lesson, chapter: Chapter): string {
  const scenes = chapter.scenes.map((scene) => ({ ...scene, notes: "" }));
  const fragment = linkFragment(contentOfLesson(lesson, { ...chapter, scenes }));
  return `#${fragment}`;
}

/** The run or lesson that a QR code or a frame opens: its part of the address, and a description. */
export interface Target {
  readonly rest: string;
  readonly opens: string;
  /** True for a lesson, false for a run at an instant. */
  readonly isLesson: boolean;
}

/**
 * The run or lesson that a shared link opens. A lesson with questions opens from its beginning, and so does a built-in
 * scenario if `fragment` has more than `most` characters. Otherwise `fragment` opens the run at the present instant.
 */
export function targetOf(fragment: string, lesson: Lesson | undefined, most = Number.POSITIVE_INFINITY): Target {
  const moment = { rest: fragment, opens: "this moment of the run", isLesson: false };
  if (lesson === undefined) return moment;
  const { chapter, title } = lesson;
  if (isPuzzleLesson(lesson)) return { rest: puzzleAddress(lesson), opens: `“${title}”, unsolved`, isLesson: true };
  if (chapter === undefined && fragment.length <= most) return moment;
  const rest = queryOf(lesson) ?? (chapter && lessonFragment(lesson, chapter));
  return rest === undefined ? moment : { rest, opens: `“${title}” from its beginning`, isLesson: true };
}
