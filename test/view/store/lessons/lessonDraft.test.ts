// Adding, moving and deleting scenes in a lesson draft, and reporting missing texts.
import { expect, it } from "vitest";
import { micros, seconds } from "../../../../src/base/units.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { SceneQuestion } from "../../../../src/model/protocol/lessons/lessonScenes.ts";
import {
  createLessonDraft,
  type LessonDraft,
  listMissingTexts,
  retimeScene,
  roundSceneTime,
  withoutScene,
  withScene,
  withSceneAt,
  withSceneMoved,
} from "../../../../src/view/store/lessons/lessonDraft.ts";

const inputs = { config: defaultRun(1), commands: [] };
const times = ({ scenes }: LessonDraft) => scenes.map(({ at }) => at);
const three = [2, 6, 4].reduce((made, at) => withSceneAt(made, seconds(at)), createLessonDraft("one", "One", inputs));

it("inserts a scene chronologically and selects it", () => {
  expect(times(three)).toEqual([seconds(2), seconds(4), seconds(6)]);
  expect(three).toMatchObject({ place: 1, until: seconds(16) });
});

it("rounds a scene's time to before future commands and after executed commands", () => {
  const at = micros(5_028_400);
  expect(roundSceneTime(inputs, at)).toBe(5_028_000);
  expect(roundSceneTime(inputs, seconds(5))).toBe(4_999_000);
  expect(roundSceneTime(inputs, micros(0))).toBe(0);
  expect(roundSceneTime({ ...inputs, commands: [{ at, command: { kind: "heal" } }] }, at)).toBe(5_029_000);
});

it("reorders a scene, but not beyond either end", () => {
  const later = withSceneMoved(three, 1, 1);
  expect(times(later)).toEqual([seconds(2), seconds(6), seconds(4)]);
  expect(later.place).toBe(2);
  expect(withSceneMoved(later, 2, 1)).toBe(later);
  expect(withSceneMoved(later, 0, -1)).toBe(later);
});

it("selects a remaining scene after a deletion", () => {
  const last = withoutScene({ ...three, place: 2 }, 2);
  expect(last.place).toBe(1);
  expect(withoutScene({ ...three, place: 2 }, 0).place).toBe(1);
  expect(withoutScene(withoutScene(last, 0), 0)).toMatchObject({ place: 0, scenes: [] });
});

it("shifts the reveal time when a scene is moved", () => {
  const [scene] = three.scenes;
  if (scene === undefined) throw new Error("There is no scene.");
  const asked: SceneQuestion = {
    kind: "pick",
    tempting: 1,
    words: "Who?",
    hint: "",
    measure: { of: "leader" },
    because: "",
    until: seconds(5),
    after: "",
    provided: [],
    again: undefined,
  };
  const moved = retimeScene({ ...scene, ask: asked }, seconds(2), seconds(3));
  expect(moved).toMatchObject({ at: seconds(3), ask: { until: seconds(6) } });
  expect(listMissingTexts(withScene(three, 0, moved))).toEqual([
    "Scene 1 is missing its sentence, why people give the tempting answer, the sentence after the answer.",
    "Scene 2 is missing its sentence.",
    "Scene 3 is missing its sentence.",
    "The lesson is missing the question for the catalog, the takeaway, something to try.",
  ]);
});
