// A turn from the phone's press to the projector's sentence. Phone, page and stage each compute the run by themselves.
import { expect, it, vi } from "vitest";
import { present } from "../../src/base/assert.ts";
import type { OfferedTurn, Roster, TurnPress } from "../../src/data/class/classMessages.ts";
import { leadOrderSchema } from "../../src/data/class/classMessages.ts";
import { chapterFile } from "../../src/data/course/course.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import { checkScenario, compileScenario } from "../../src/data/scenarios/scenario.ts";
import { gaugingOf, pressedInputs, pressedRun } from "../../src/data/scenarios/turnRuns.ts";
import { tryLesson } from "../../src/lab/scenes.ts";
import { replay } from "../../src/model/history/replay.ts";
import {
  afterAction,
  afterControl,
  afterTick,
  afterTurnEvent,
  newPlayer,
  type Player,
  turnWishOf,
  unsentPress,
} from "../../src/phone/player.ts";
import { screenOfPlayer } from "../../src/phone/playerWords.ts";
import { playTurn } from "../../src/phone/run/playedTurn.ts";
import { isLectureId } from "../../src/view/store/presenting.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import { changeTurn, pressInTurn, pressKey, turnOnStage } from "../../src/view/ui/present/classTurn.ts";
import { lectureIn, textOfLecture, turnsIn } from "../../src/view/ui/present/keptLecture.ts";
import { lectureOf } from "../../src/view/ui/present/lecture.ts";
import { computeTurns, offeredTurnOf, takePresses } from "../../src/view/ui/present/turnLead.ts";
import { turnMarksOf, turnSentences } from "../../src/view/ui/present/turnWords.ts";
import { cases } from "../support/cases.ts";
import { begunChapter, lessonNamed } from "../support/lessonStops.ts";
import { planHere, turnsHere } from "../support/planHere.ts";

const lesson = lessonNamed("one-press");
const begun = await begunChapter(lesson);

/** A page with a room, at the stop of the turn. */
function atTurn() {
  const [store, lecture] = [createViewStore(), "a-lecture"];
  if (!isLectureId(lecture)) throw new Error("This is no id of a lecture.");
  const room = { line: "open", addresses: ["http://laptop/v"], here: 3, isDoorOpen: true, showsCode: false } as const;
  const presenting = { lecture, isBlack: false, began: 0, chapter: undefined, course: undefined, votes: {}, room };
  store.setState({ lesson, course: { ...begun, at: 1, step: "said" }, presenting });
  const offered = (): OfferedTurn => {
    const sent = leadOrderSchema.parse(
      JSON.parse(JSON.stringify({ kind: "turn", turn: offeredTurnOf(store.getState()) })),
    );
    return present(sent.kind === "turn" ? (sent.turn ?? undefined) : undefined, "an offered turn");
  };
  return { store, offered, turn: () => present(turnOnStage(store.getState()), "a turn") };
}

function rosterOf(turn: string, presses: readonly TurnPress[]): Roster {
  const phone = { first: null, second: null, isConnected: true, isHere: true, check: null };
  const phones = presses.map((press, at) => ({ ...phone, tag: `phone ${at}`, number: at + 1, press }));
  return { question: null, turn, isDoorOpen: true, phones };
}

/** Presses that are spread over all actions and the whole span, with its first step. */
function spreadPresses(count: number): readonly TurnPress[] {
  return Array.from({ length: count }, (_, at) =>
    at % 5 === 4 ? { action: null, step: 0 } : { action: at % 5, step: (at * 37) % 80 },
  );
}

it("gives one hash and the same measures on the phone, on the page and on the stage", async () => {
  const { offered, turn } = atTurn();
  const { placed } = turn();
  const presses = spreadPresses(cases(80, 5));
  const ofPage = await turnsHere(
    presses.map((press) => pressedInputs(placed, press)),
    gaugingOf(placed),
  );
  const unpressed = playTurn({ turn: offered(), press: undefined }).readings;
  for (const [at, press] of presses.slice(0, cases(80, 2)).entries()) {
    const { readings, hash } = playTurn({ turn: offered(), press });
    expect({ readings, hash }).toEqual(ofPage[at]);
    // The phone has shown these before it knew of the press.
    expect(readings.slice(0, press.step)).toEqual(unpressed.slice(0, press.step));
    const { inputs, scenes, until } = pressedRun(placed, press, lesson.chapter.until);
    const end = present((await planHere(inputs, scenes, until)).at(-1), "the outcome");
    expect(end.provided).toEqual(readings.at(-1));
    expect(replay(inputs, datasetByName("products"), present(end.at, "its instant")).hash()).toBe(hash);
  }
  expect(new Set(ofPage.slice(0, 5).map(({ hash }) => hash)).size).toBe(5);
});

it("computes each press once, keeps a phone's first one, and shows no number before the reveal", async () => {
  const { store, offered, turn } = atTurn();
  const press = { action: 0, step: 20 };
  takePresses(store, rosterOf(turn().id, [press, press]));
  takePresses(store, rosterOf(turn().id, [{ action: 3, step: 0 }]));
  const measureTurns = vi.fn(turnsHere);
  const stop = computeTurns({ store, measureTurns });
  await vi.waitFor(() => expect(turnMarksOf(turn())).toMatchObject([{ press, runs: 2 }]));
  stop();
  expect(measureTurns.mock.calls.map(([runs]) => runs.length)).toEqual([1]);
  expect(lectureOf(store.getState())).toMatchObject({
    title: turn().task,
    next: "Reveal",
    room: { answered: 2, here: 3 },
  });
  expect(pressInTurn(store, "nextScene")).toBe(true);
  const [lost, refused] = playTurn({ turn: offered(), press }).readings.at(-1) ?? [];
  expect(lectureOf(store.getState())?.title).toBe(`Orders lost: ${lost}. Orders refused: ${refused}.`);
  expect([offered().isOpen, pressInTurn(store, "nextScene")]).toEqual([false, false]);
  expect([pressInTurn(store, "sceneBefore"), offered().isOpen]).toEqual([true, true]);
});

it("is not revealed before the screen offers that", () => {
  const { store, offered } = atTurn();
  store.setState({ awaitsPicture: true });
  expect(lectureOf(store.getState())?.next).toBe("Skip ahead");
  expect([pressInTurn(store, "nextScene"), offered().isOpen]).toEqual([false, true]);
});

it("keeps its presses and stays closed in a page that is loaded again", () => {
  const { store, turn } = atTurn();
  takePresses(store, rosterOf(turn().id, spreadPresses(5)));
  pressInTurn(store, "nextScene");
  const presenting = present(store.getState().presenting, "a lecture");
  const left = present(lectureIn(textOfLecture(store.getState(), presenting, 0), 0), "a saved lecture");
  expect(turnsIn(left)).toEqual({ [turn().id]: { presses: turn().presses, outcomes: {}, isRevealed: true } });
});

it("tells once that the runs could not be computed", async () => {
  const { store } = atTurn();
  const measureTurns = vi.fn(() => Promise.reject(new Error("no thread")));
  const stop = computeTurns({ store, measureTurns });
  await vi.waitFor(() => expect(store.getState().notice?.text).toContain("no thread"));
  store.getState().leaveNotice();
  stop();
  expect(measureTurns).toHaveBeenCalledTimes(1);
});

it("says what is true of the marks, and waits for the last one", () => {
  const { store, turn } = atTurn();
  const runs = [
    [{ action: 0, step: 0 }, [2, 40]],
    [{ action: 0, step: 1 }, [2, 40]],
    [{ action: 1, step: 39 }, [14, 10]],
    [{ action: 0, step: 40 }, [14, 10]],
    [{ action: 3, step: 79 }, [26, 2]],
    [{ action: null, step: 0 }, [90, 1]],
  ] as const;
  const computed = (count: number) => {
    const outcomes = Object.fromEntries(runs.slice(0, count).map(([press, values]) => [pressKey(press), values]));
    changeTurn(store, turn().id, () => ({ outcomes }));
    return turnSentences(turn());
  };
  takePresses(
    store,
    rosterOf(
      turn().id,
      runs.map(([press]) => press),
    ),
  );
  expect(computed(5).more).toBe("5 of 6 are done.");
  expect(computed(6)).toEqual({
    title: "Early presses: fewer orders lost, more orders refused.",
    more: "6 phones played from the same moment on. On average, presses in the first 4 s against later ones: 6 against 20 orders lost, 30 against 6 orders refused.",
  });
  expect(turnMarksOf(turn()).map((mark) => mark.runs)).toEqual([2, 1, 1, 1, 1]);
  changeTurn(store, turn().id, ({ outcomes }) => ({ outcomes: { ...outcomes, "0 40": [0, 58], "3 79": [2, 2] } }));
  expect(turnSentences(turn()).title).toBe("Early presses: more orders lost, as many orders refused.");
  changeTurn(store, turn().id, () => ({ presses: { one: runs[0][0], other: runs[5][0] } }));
  expect(turnSentences(turn()).title).toBe("Orders lost: 2 to 90. Orders refused: 1 to 40.");
});

it("lets a phone press once, at the step that it shows, and send until the room has the press", () => {
  const turn = atTurn().offered();
  const told = (player: Player, press: TurnPress | null, isOpen = true) =>
    afterTurnEvent(player, { kind: "turn", turn: { ...turn, isOpen }, press });
  const computed = (player: Player) => ({ ...player, played: playTurn(present(turnWishOf(player), "a wish")) });
  const ticked = (player: Player, ticks: number): Player =>
    ticks === 0 ? player : ticked(afterTick(player), ticks - 1);
  const ready = computed(told(newPlayer(undefined), null));
  expect(afterAction(ticked(ready, 5), 0)).toBe(ready);
  const paused = afterControl(ticked(afterControl(ready), 25));
  const pressed = afterAction(afterAction(ticked(paused, 10), 1), 2);
  const press = { action: 1, step: 25 };
  expect(unsentPress(pressed)).toEqual({ turn: turn.id, press });
  expect(ticked(pressed, 5).step).toBe(25);
  expect(unsentPress(told(pressed, press))).toBeUndefined();
  // A server that was started again, and a tab that was thrown away.
  expect(unsentPress(told(told(pressed, press), null))?.press).toEqual(press);
  const back = computed(told(newPlayer(pressed.own), null));
  expect(unsentPress(back)?.press).toEqual(press);
  expect(screenOfPlayer(back, turn, false).more).toMatch(/^At the end, orders lost:\s\d+, orders refused:\s\d+\.$/);
  const late = told(back, null, false);
  expect(unsentPress(late)).toBeUndefined();
  expect(screenOfPlayer(late, { ...turn, isOpen: false }, false).foot).toContain("not on the projector");
  const idle = ticked(afterControl(ready), 200);
  expect([unsentPress(idle)?.press, idle.step]).toEqual([{ action: null, step: 0 }, turn.steps]);
});

function changedLesson(part: string, other: string) {
  const checked = checkScenario(JSON.parse(JSON.stringify(chapterFile("one-press")).replace(part, other)));
  return checked.ok ? compileScenario(checked.value) : checked;
}

it.each([
  ['"span":"8s"', '"span":"61s"', /span.*from 1s to 60s/],
  ['"of":"refused","label"', '"of":"lost","label"', /two different measures/],
  ['"do":"crash","replica":"r1"', '"do":"crash","replica":"leader"', /must name a replica/],
  ['{"say":"Kill r1"', '{"say":"Heal","do":[{"do":"heal"}]},{"say":"Kill r1"', /at most 4/],
])("refuses a turn in which %s is %s", (part, other, problem) => {
  expect(changedLesson(part, other)).toMatchObject({ ok: false, problem: expect.stringMatching(problem) });
});

it("finds an action that changes nothing", () => {
  const made = changedLesson('"mode":"quorum"}]},{"say":"Wait for all', '"mode":"async"}]},{"say":"Wait for all');
  expect(made.ok && tryLesson(made.value, []).faults).toEqual([
    "scene 2: “Wait for two copies” changes neither measure of the turn",
  ]);
});
