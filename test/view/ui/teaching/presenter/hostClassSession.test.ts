// Checks the exercise messages that phones receive as the lecturer moves through a real run.
import { expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { leaveSandbox, playLesson } from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import { isLectureId } from "../../../../../src/view/store/lessons/lectureState.ts";
import { openSandbox } from "../../../../../src/view/ui/teaching/lessons/sandbox.ts";
import { getProjectedExercise } from "../../../../../src/view/ui/teaching/presenter/classExercise.ts";
import { ClassServerConnection } from "../../../../../src/view/ui/teaching/presenter/classServerConnection.ts";
import { hostClassSession } from "../../../../../src/view/ui/teaching/presenter/hostClassSession.ts";
import { handlePresenterInput } from "../../../../../src/view/ui/teaching/presenter/presenterActions.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
import { lessonNamed } from "../../../../support/lessonStops.ts";

/** Hosts a class session paused at an exercise. `told` returns the exercises sent so far. */
async function hostExercise() {
  const [services, id] = [await createHeadlessPage(), "a-lecture"];
  if (!isLectureId(id)) throw new Error("This is no id of a lecture.");
  await playLesson(services, lessonNamed("one-press"), { sceneIndex: 1, step: "said", guesses: [] });
  const classSession = {
    connection: "open",
    addresses: [],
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
  services.store.patchState({ lecture });
  vi.stubGlobal("window", new EventTarget());
  const send = vi.spyOn(ClassServerConnection.prototype, "send");
  const stop = hostClassSession({ ...services, measureExercises: async () => [] });
  onTestFinished(() => {
    stop();
    send.mockRestore();
    vi.unstubAllGlobals();
  });
  return {
    services,
    told: () => send.mock.calls.flatMap(([request]) => (request.kind === "turn" ? [request.turn] : [])),
  };
}

it("keeps the exercise on the phones while the lecturer enters and leaves the sandbox", async () => {
  const { services, told } = await hostExercise();
  await openSandbox(services);
  await leaveSandbox(services);
  expect([...new Set(told().map((turn) => turn?.isOpen))]).toEqual([true]);
});

it("reopens a revealed exercise when the run reaches it again", async () => {
  const { services, told } = await hostExercise();
  const { store } = services;
  handlePresenterInput(services, "next");
  expect(told().at(-1)?.isOpen).toBe(false);
  const progress = assertDefined(store.getState().lessonProgress, "a chapter");
  store.patchState({ lessonProgress: { ...progress, step: "coming" } });
  store.patchState({ lessonProgress: progress });
  expect([getProjectedExercise(store.getState())?.isRevealed, told().at(-1)?.isOpen]).toEqual([false, true]);
});
