// Checks that the stage highlights the replica named in an answer, and does not give it away before the vote.

import { act, waitFor } from "@testing-library/react";
import { beforeEach, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { nameOf } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { lessonNames } from "../../../../../src/data/lessons/catalog.ts";
import { formatAnswerExplanation, formatSceneAnswer } from "../../../../../src/data/scenarios/lessons/lessonAnswers.ts";
import {
  getCurrentScene,
  getSceneAnswer,
  type LessonPhase,
} from "../../../../../src/view/store/lessons/lessonProgress.ts";
import type { LoadedLesson } from "../../../../../src/view/store/lessons/lessonState.ts";
import { getHighlightedMember } from "../../../../../src/view/ui/teaching/lessons/LessonMarkers.tsx";
import { findStepSearch } from "../../../../../src/view/ui/teaching/lessons/searchReveal.ts";
import { Stage } from "../../../../../src/view/ui/views/cluster/stage/Stage.tsx";
import { isLongSuite } from "../../../../support/cases.ts";
import { lessonNamed, lessonStops } from "../../../../support/lessonStops.ts";
import { mockDesktopViewport } from "../../../../support/mockViewport.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

beforeEach(mockDesktopViewport);

type LabelsByName = ReadonlyMap<string, readonly string[]>;

/** Returns an element's visible words, ignoring numbers and ids. */
function wordsIn(node: Node): readonly string[] {
  if (node instanceof Element && node.matches("[hidden], [display=none], .sr-only")) return [];
  // Every follower has a pile and a lag, and is normally in sync. Only a filled pile or a long lag is a clue.
  if (node instanceof Element && node.matches(".stage-pile")) return /\d/.test(node.textContent) ? ["queue"] : [];
  if (node instanceof Text && /^(lag \d|in sync$)/.test(node.data) && !node.parentElement?.matches(".stage-long-lag"))
    return [];
  if (node instanceof Text) return node.data.match(/\b[a-z]{3,}\b/g) ?? [];
  return [...node.childNodes].flatMap(wordsIn);
}

/** These give nothing away, because every leader or follower has them from the first scene. */
const ROLE_WORDS = ["leader", "vectors", "follower"];

function readReplicaLabels(): LabelsByName {
  const servers = [...document.querySelectorAll<HTMLElement>(".stage-replica")];
  return new Map(
    servers.map((one) => [`r${one.dataset.replica}`, wordsIn(one).filter((word) => !ROLE_WORDS.includes(word))]),
  );
}

/** Returns the labels that appear only on the replicas in `named`. */
function findUniqueLabels(signs: LabelsByName, named: readonly string[]): readonly string[] {
  const common = [...signs].flatMap(([name, own]) => (named.includes(name) ? [] : own));
  return named.flatMap(
    (name) => signs.get(name)?.flatMap((sign) => (common.includes(sign) ? [] : `${name} ${sign}`)) ?? [],
  );
}

const serversIn = (text: string): readonly string[] => [...new Set(text.match(/\br\d\b/g))];
const clientsIn = (text: string): readonly string[] => [...new Set(text.match(/\bc\d\b/g))];

/** Returns a function that shows one step of the lesson. */
async function renderLessonStage(scenario: LoadedLesson) {
  const { stopAt } = await lessonStops(scenario);
  const { frame: first } = await stopAt(0, "said");
  const { store, emit } = await renderPart(<Stage />, { frame: first, shows: "plain" });
  return async (at: number, step: LessonPhase) => {
    const { lessonProgress, frame } = await stopAt(at, step);
    act(() => store.patchState({ scenario, lessonProgress }));
    await emit(frame);
    return lessonProgress;
  };
}

/** For each question, collects any clues shown before the vote and the highlight shown after it. */
async function marksOfCluster(scenario: LoadedLesson) {
  const show = await renderLessonStage(scenario);
  const found = [];
  for (const [at, { ask, picture }] of scenario.lesson.scenes.entries()) {
    if (ask === undefined) continue;
    const asking = await show(at, "asking");
    const [signs, ringed] = [readReplicaLabels(), getHighlightedMember(asking)];
    const answered = await show(at, "answered");
    const truth = assertDefined(getSceneAnswer(answered), "an answer");
    const named = serversIn(`${formatSceneAnswer(ask, truth)} ${formatAnswerExplanation(ask, truth)}`);
    // A replica that the question mentions may show what the question says about it.
    const asked = serversIn(`${getCurrentScene(asking)?.say} ${ask.words}`);
    const unasked = named.filter((name) => !asked.includes(name));
    const ring = ringed !== undefined && unasked.includes(nameOf(ringed)) ? [`${nameOf(ringed)} ring`] : [];
    // In these diagrams, an answer that names no replica is shown by the chart.
    const isCharted = (picture === "load" || picture === "backups") && named.length === 0;
    if (picture !== "map" && !isCharted)
      await waitFor(() => expect(document.querySelector(".lesson-highlight[data-shows]")).not.toBeNull());
    const marked = getHighlightedMember(answered);
    const hasSearch = findStepSearch({ scenario }, answered) !== undefined;
    found.push({
      ask,
      // A history has rows for clients, and shows no replicas.
      named: picture === "history" ? clientsIn(formatAnswerExplanation(ask, truth)) : named,
      marked: marked && nameOf(marked),
      hasSearch,
      signs,
      early: [...ring, ...findUniqueLabels(signs, unasked)],
    });
  }
  return found;
}

/** One lesson of each kind: highlight ring, search, map, leaderless and membership change. */
const QUICK_CASES = ["who-leads", "just-saved", "what-is-an-embedding", "deleted-shoe", "never-starts"];

it.each(isLongSuite ? lessonNames.filter((name) => lessonNamed(name).inputs.config.shards === undefined) : QUICK_CASES)(
  "%s highlights its answer only after the reveal",
  async (name) => {
    const questions = await marksOfCluster(lessonNamed(name));
    expect(questions.length).toBeGreaterThan(0);
    for (const { ask, named, marked, hasSearch, signs, early } of questions) {
      expect(signs.size).toBeGreaterThanOrEqual(Math.min(3, lessonNamed(name).inputs.config.cluster.replicaCount));
      expect(early, ask.words).toEqual([]);
      if (named.length > 0) expect(named, ask.words).toContain(marked);
      expect(hasSearch, ask.words).toBe("client" in ask.measure && ask.measure.of !== "price");
    }
  },
);

it("detects a question whose answer is already visible on the stage", async () => {
  const scenario = lessonNamed("kept-letter");
  const scenes = scenario.lesson.scenes.map((scene) =>
    scene.ask === undefined ? scene : { ...scene, at: seconds(5.9), say: "r3 is about to restart." },
  );
  const [late] = await marksOfCluster({ ...scenario, lesson: { ...scenario.lesson, scenes } });
  expect(late?.early).toContain("r1 hints");
});
