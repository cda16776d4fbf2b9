// The turn that the phones are told while the lecturer moves through a real run.
import { expect, it, onTestFinished, vi } from "vitest";
import { present } from "../../../../src/base/assert.ts";
import { isLectureId } from "../../../../src/view/store/presenting.ts";
import { startChapter } from "../../../../src/view/ui/course/playing.ts";
import { askWhatIf, backToChapter } from "../../../../src/view/ui/course/whatIf.ts";
import { turnOnStage } from "../../../../src/view/ui/present/classTurn.ts";
import { leadRoom } from "../../../../src/view/ui/present/leadRoom.ts";
import { carryOutPress } from "../../../../src/view/ui/present/presses.ts";
import { RoomLine } from "../../../../src/view/ui/present/roomLine.ts";
import { lessonNamed } from "../../../support/lessonStops.ts";
import { pictureLessPage } from "../../../support/pictureLessPage.ts";

/** A page that leads a room, at the stop of a turn. `told` has the turn of each order since then. */
async function leadingTurn() {
  const [services, lecture] = [await pictureLessPage(), "a-lecture"];
  if (!isLectureId(lecture)) throw new Error("This is no id of a lecture.");
  await startChapter(services, lessonNamed("one-press"), { at: 1, step: "said", guesses: [] });
  const room = { line: "open", addresses: [], here: 3, isDoorOpen: true, showsCode: false } as const;
  const presenting = { lecture, isBlack: false, began: 0, chapter: undefined, course: undefined, votes: {}, room };
  services.store.setState({ presenting });
  vi.stubGlobal("window", new EventTarget());
  const say = vi.spyOn(RoomLine.prototype, "say");
  const stop = leadRoom({ ...services, measureTurns: async () => [] });
  onTestFinished(() => {
    stop();
    say.mockRestore();
    vi.unstubAllGlobals();
  });
  return { services, told: () => say.mock.calls.flatMap(([order]) => (order.kind === "turn" ? [order.turn] : [])) };
}

it("leaves the turn on the phones during a what-if and on the way back", async () => {
  const { services, told } = await leadingTurn();
  await askWhatIf(services);
  await backToChapter(services);
  expect([...new Set(told().map((turn) => turn?.isOpen))]).toEqual([true]);
});

it("opens a revealed turn when the run comes to it again", async () => {
  const { services, told } = await leadingTurn();
  const { store } = services;
  carryOutPress(services, "next");
  expect(told().at(-1)?.isOpen).toBe(false);
  const play = present(store.getState().course, "a chapter");
  store.setState({ course: { ...play, step: "coming" } });
  store.setState({ course: play });
  expect([turnOnStage(store.getState())?.isRevealed, told().at(-1)?.isOpen]).toEqual([false, true]);
});
