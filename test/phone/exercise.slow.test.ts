// Tests a class exercise from the phone's submission to the projector's summary.
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { validateLesson } from "../../src/cli/validateLesson.ts";
import type { ExercisePress, OfferedExercise, Roster } from "../../src/data/classroom/classMessages.ts";
import { lecturerRequestSchema } from "../../src/data/classroom/classMessages.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { findLessonFile } from "../../src/data/lessons/lessonIndex.ts";
import { buildPressReplay, inputsWithPress, toMeasurementPlan } from "../../src/data/scenarios/lessons/exerciseRuns.ts";
import { checkScenario, compileScenario } from "../../src/data/scenarios/scenario.ts";
import { replay } from "../../src/model/history/replay.ts";
import { buildExerciseScreen } from "../../src/phone/exerciseScreen.ts";
import {
  advanceExercise,
  applyExerciseEvent,
  buildExerciseRequest,
  chooseExerciseAction,
  createExerciseState,
  type ExerciseState,
  getUnsentAction,
  startPractice,
  toggleExercisePlayback,
} from "../../src/phone/exerciseState.ts";
import { simulateExercise } from "../../src/phone/run/simulateExercise.ts";
import { isLectureId } from "../../src/view/store/lessons/lectureState.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import {
  getProjectedExercise,
  getSampleSubmissions,
  getSubmissionKey,
  handleExerciseInput,
} from "../../src/view/ui/teaching/presenter/classExercise.ts";
import {
  buildPhoneExercise,
  computeExerciseOutcomes,
  recordSubmissions,
} from "../../src/view/ui/teaching/presenter/exerciseHost.ts";
import { groupExerciseResults, summarizeExercise } from "../../src/view/ui/teaching/presenter/exerciseResults.ts";
import { buildLectureView } from "../../src/view/ui/teaching/presenter/lectureView.ts";
import {
  parseSavedLecture,
  restoreExercises,
  serializeLecture,
} from "../../src/view/ui/teaching/presenter/savedLecture.ts";
import { caseCount } from "../support/cases.ts";
import { measureExercisesInline, planInline } from "../support/inlineServices.ts";
import { initialLessonProgress, lessonNamed } from "../support/lessonStops.ts";

const scenario = lessonNamed("one-press");
const begun = await initialLessonProgress(scenario);

/** Creates a presentation with a class session, paused at the exercise. */
function setUpExercise() {
  const [store, id] = [createViewStore(), "a-lecture"];
  if (!isLectureId(id)) throw new Error("This is no id of a lecture.");
  const classSession = {
    connection: "open",
    addresses: ["http://laptop/v"],
    phoneCount: 3,
    isDoorOpen: true,
    showsCode: false,
  } as const;
  const lecture = {
    id,
    isBlack: false,
    beganAt: 0,
    timedLesson: undefined,
    timetableStart: undefined,
    votes: {},
    classSession,
  };
  store.patchState({ scenario, lessonProgress: { ...begun, sceneIndex: 1, step: "said" }, lecture });
  const offered = (): OfferedExercise => {
    const sent = lecturerRequestSchema.parse(
      JSON.parse(JSON.stringify({ kind: "turn", turn: buildPhoneExercise(store.getState()) })),
    );
    return assertDefined(sent.kind === "turn" ? (sent.turn ?? undefined) : undefined, "an offered turn");
  };
  return { store, offered, turn: () => assertDefined(getProjectedExercise(store.getState()), "a turn") };
}

function rosterOf(turn: string, presses: readonly ExercisePress[]): Roster {
  const phone = { first: null, second: null, isConnected: true, isHere: true, check: null };
  const phones = presses.map((press, at) => ({ ...phone, tag: `phone ${at}`, number: at + 1, press }));
  return { question: null, turn, isDoorOpen: true, phones };
}

/** Generates submissions that cover every action and the whole time range, including step 0. */
function spreadPresses(count: number): readonly ExercisePress[] {
  return Array.from({ length: count }, (_, at) =>
    at % 4 === 3 ? { action: null, step: 0 } : { action: at % 4, step: (at * 37) % 80 },
  );
}

it("gives the same hash and metrics on the phone, in the chart and on the stage", async () => {
  const { offered, turn } = setUpExercise();
  const { scheduled } = turn();
  const presses = spreadPresses(caseCount(80, 5));
  const ofPage = await measureExercisesInline(
    presses.map((press) => inputsWithPress(scheduled, press)),
    toMeasurementPlan(scheduled),
  );
  const unpressed = simulateExercise({ turn: offered(), press: undefined }).readings;
  for (const [at, press] of presses.slice(0, caseCount(80, 2)).entries()) {
    const { readings, hash } = simulateExercise({ turn: offered(), press });
    expect({ readings, hash }).toEqual(ofPage[at]);
    // The phone showed these readings before the student acted.
    expect(readings.slice(0, press.step)).toEqual(unpressed.slice(0, press.step));
    const { inputs, scenes, until } = buildPressReplay(scheduled, press, scenario.lesson.until);
    const end = assertDefined((await planInline(inputs, scenes, until)).at(-1), "the outcome");
    expect(end.provided).toEqual(readings.at(-1));
    expect(replay(inputs, datasetByName("products"), assertDefined(end.at, "its instant")).hash()).toBe(hash);
  }
  expect(new Set(ofPage.slice(0, 5).map(({ hash }) => hash)).size).toBe(5);
});

it("simulates each submission once, keeps a phone's first one, and hides results until the reveal", async () => {
  const { store, offered, turn } = setUpExercise();
  const press = { action: 0, step: 20 };
  recordSubmissions(store, rosterOf(turn().id, [press, press]));
  recordSubmissions(store, rosterOf(turn().id, [{ action: 2, step: 0 }]));
  const measureExercises = vi.fn(measureExercisesInline);
  const stop = computeExerciseOutcomes({ store, measureExercises });
  await vi.waitFor(() => expect(groupExerciseResults(turn())).toMatchObject([{ press, runCount: 2 }]));
  stop();
  expect(measureExercises.mock.calls.map(([runs]) => runs.length)).toEqual([1 + getSampleSubmissions(turn()).length]);
  expect(buildLectureView(store.getState())).toMatchObject({
    title: turn().task,
    actions: offered().actions.map(({ say }) => say),
    next: "Reveal",
    room: { answered: 2, here: 3 },
  });
  expect(handleExerciseInput(store, "nextScene")).toBe(true);
  expect(groupExerciseResults(turn())[0]?.values).toEqual(simulateExercise({ turn: offered(), press }).readings.at(-1));
  expect(buildLectureView(store.getState())?.premise).toMatch(/^“Orders lost” includes .* before you acted\.$/);
  expect(buildLectureView(store.getState())?.title).toBe(
    "Every action means fewer orders lost, but more orders unsuccessful.",
  );
  expect([offered().isOpen, handleExerciseInput(store, "nextScene")]).toEqual([false, false]);
  expect([handleExerciseInput(store, "sceneBefore"), offered().isOpen]).toEqual([true, true]);
});

it("cannot be revealed before the Reveal button appears", () => {
  const { store, offered } = setUpExercise();
  store.patchState({ isAwaitingView: true });
  expect(buildLectureView(store.getState())?.next).toBe("Skip ahead");
  expect([handleExerciseInput(store, "nextScene"), offered().isOpen]).toEqual([false, true]);
});

it("keeps its submissions and stays closed after a reload", () => {
  const { store, turn } = setUpExercise();
  recordSubmissions(store, rosterOf(turn().id, spreadPresses(5)));
  handleExerciseInput(store, "nextScene");
  const lecture = assertDefined(store.getState().lecture, "a lecture");
  const left = assertDefined(parseSavedLecture(serializeLecture(store.getState(), lecture, 0), 0), "a saved lecture");
  expect(restoreExercises(left)).toEqual({ [turn().id]: { presses: turn().presses, outcomes: {}, isRevealed: true } });
});

it("reports a simulation failure only once", async () => {
  const { store } = setUpExercise();
  const measureExercises = vi.fn(() => Promise.reject(new Error("no thread")));
  const stop = computeExerciseOutcomes({ store, measureExercises });
  await vi.waitFor(() => expect(store.getState().notice?.text).toContain("no thread"));
  store.getState().clearTemporaryNotice();
  stop();
  expect(measureExercises).toHaveBeenCalledTimes(1);
});

it("compares the actions at equal times, whenever the students took them", () => {
  const { store, turn } = setUpExercise();
  const presses = [
    { action: 0, step: 0 },
    { action: 0, step: 1 },
    { action: 1, step: 79 },
  ];
  recordSubmissions(store, rosterOf(turn().id, presses));
  expect(summarizeExercise(turn())).toMatchObject({ more: "19 runs to go.", actions: [] });
  const summarize = (refused: readonly number[]) => {
    const samples = getSampleSubmissions(turn()).map((press) => [
      getSubmissionKey(press),
      press.action === null ? [30, 5] : [press.step / 4, refused[press.action]],
    ]);
    // The early submissions are better on both measures.
    const outcomes = { ...Object.fromEntries(samples), "0 0": [2, 2], "0 1": [2, 2], "1 79": [26, 9] };
    store.getState().exerciseOutcomesComputed(turn().id, outcomes);
    return summarizeExercise(turn());
  };
  const { title, actions } = summarize([20, 15, 40]);
  expect(title).toBe("Every action means fewer orders lost, but more orders unsuccessful.");
  expect([actions[0], actions[3]]).toEqual([
    "Kill r1: 10 orders lost, 20 orders unsuccessful",
    "No action: 30 orders lost, 5 orders unsuccessful",
  ]);
  expect(groupExerciseResults(turn()).map(({ runCount }) => runCount)).toEqual([2, 1]);
  expect(summarize([20, 2, 40]).title).toBe("“Kill r1” means fewer orders lost, but more orders unsuccessful.");
  expect(summarize([2, 2, 5]).title).toBe("Orders lost: 2 to 26. Orders unsuccessful: 2 to 9.");
});

it("draws the cluster on the phone, and never submits a practice run", () => {
  const turn = setUpExercise().offered();
  const simulate = (player: ExerciseState) => ({
    ...player,
    simulation: simulateExercise(assertDefined(buildExerciseRequest(player), "a request")),
  });
  const sides = (player: ExerciseState) =>
    buildExerciseScreen(player, turn, false).cluster.map((side) =>
      side.map(({ name, role }) => `${name} ${role}`).join(", "),
    );
  const earlier = createExerciseState({ turn: "earlier", press: { action: 2, step: 3 } });
  const ready = simulate(applyExerciseEvent(earlier, { kind: "turn", turn, press: null }));
  expect(sides(ready)).toEqual(["r1 leader, c1 client", "r2 follower, r3 follower, c2 client, c3 client"]);
  const practised = advanceExercise(simulate(chooseExerciseAction(startPractice(ready), 0)));
  expect(sides(practised)[0]).toBe("r1 down, c1 client");
  expect(sides({ ...practised, step: turn.steps })).toHaveLength(1);
  expect(getUnsentAction(practised)).toBeUndefined();
  expect(getUnsentAction(chooseExerciseAction(toggleExercisePlayback(practised), 1))?.press).toEqual({
    action: 1,
    step: 0,
  });
  const submitted = chooseExerciseAction(toggleExercisePlayback(ready), 1);
  expect(startPractice(submitted)).toBe(submitted);
});

it("lets a phone act once, at the step on screen, and resends until the server confirms", () => {
  const turn = setUpExercise().offered();
  const told = (player: ExerciseState, press: ExercisePress | null, isOpen = true) =>
    applyExerciseEvent(player, { kind: "turn", turn: { ...turn, isOpen }, press });
  const computed = (player: ExerciseState) => ({
    ...player,
    simulation: simulateExercise(assertDefined(buildExerciseRequest(player), "a wish")),
  });
  const ticked = (player: ExerciseState, ticks: number): ExerciseState =>
    ticks === 0 ? player : ticked(advanceExercise(player), ticks - 1);
  const ready = computed(told(createExerciseState(undefined), null));
  expect(chooseExerciseAction(ticked(ready, 5), 0)).toBe(ready);
  const paused = toggleExercisePlayback(ticked(toggleExercisePlayback(ready), 25));
  const pressed = chooseExerciseAction(chooseExerciseAction(ticked(paused, 10), 1), 2);
  const press = { action: 1, step: 25 };
  expect(getUnsentAction(pressed)).toEqual({ turn: turn.id, press });
  expect(ticked(pressed, 5).step).toBe(25);
  expect(getUnsentAction(told(pressed, press))).toBeUndefined();
  // First the server restarts, and then the browser discards the tab.
  expect(getUnsentAction(told(told(pressed, press), null))?.press).toEqual(press);
  const back = computed(told(createExerciseState(pressed.ownAction), null));
  expect(getUnsentAction(back)?.press).toEqual(press);
  expect(buildExerciseScreen(back, turn, false).subtitle).toMatch(
    /^At the end, orders lost:\s\d+, orders unsuccessful:\s\d+\.$/,
  );
  const late = told(back, null, false);
  expect(getUnsentAction(late)).toBeUndefined();
  expect(buildExerciseScreen(late, { ...turn, isOpen: false }, false).footer).toContain("not on the projector");
  const idle = ticked(toggleExercisePlayback(ready), 200);
  expect([getUnsentAction(idle)?.press, idle.step]).toEqual([{ action: null, step: 0 }, turn.steps]);
});

function changedLesson(part: string, other: string) {
  const checked = checkScenario(JSON.parse(JSON.stringify(findLessonFile("one-press")).replace(part, other)));
  return checked.ok ? compileScenario(checked.value) : checked;
}

it.each([
  ['"span":"8s"', '"span":"61s"', /span.*from 1s to 60s/],
  ['"of":"refused","label"', '"of":"lost","label"', /two different measures/],
  ['"do":"crash","replica":"r1"', '"do":"crash","replica":"leader"', /must name a replica/],
  ['{"say":"Kill r1"', `${'{"say":"Heal","do":[{"do":"heal"}]},'.repeat(2)}{"say":"Kill r1"`, /at most 4/],
])("rejects an exercise in which %s is replaced by %s", (part, other, problem) => {
  expect(changedLesson(part, other)).toMatchObject({ ok: false, problem: expect.stringMatching(problem) });
});

it("reports an action that affects neither metric", () => {
  const made = changedLesson('"mode":"quorum"}]},{"say":"Wait for all', '"mode":"async"}]},{"say":"Wait for all');
  expect(made.ok && validateLesson(made.value, []).faults).toEqual([
    "scene 2: “Wait for two replicas” changes neither of the exercise's measurements",
  ]);
});
