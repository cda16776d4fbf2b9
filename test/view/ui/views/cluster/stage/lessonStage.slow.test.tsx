// Tests what a lesson changes in the replicas' boxes, with frames from the lessons' runs.
import { act } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import type { LessonPhase } from "../../../../../../src/view/store/lessons/lessonProgress.ts";
import { selectLossFigures } from "../../../../../../src/view/store/writes/lostWrites.ts";
import { lessonNamed, lessonStops } from "../../../../../support/lessonStops.ts";
import { renderStage } from "../../../../../support/renderStage.tsx";
import { inside, isShown, listShownTexts } from "../../../../../support/replicaBoxes.ts";

const listBoxes = () => [...document.querySelectorAll(".stage-replica")];

it("shows the toolbar's count of lost writes in every live box, but not while a question is open", async () => {
  const scenario = lessonNamed("forty-orders");
  const sceneIndex = scenario.lesson.scenes.findLastIndex(({ ask }) => ask !== undefined);
  const { stopAt } = await lessonStops(scenario);
  const { store, emit } = await renderStage({ frame: (await stopAt(0, "said")).frame, shows: "plain" });
  const listCountsAt = async (step: LessonPhase) => {
    const { lessonProgress, frame } = await stopAt(sceneIndex, step);
    act(() => store.patchState({ scenario, lessonProgress }));
    await emit(frame);
    expect(selectLossFigures(store.getState()).lost).toBe(40);
    return listBoxes().flatMap((box) => listShownTexts(box).filter((text) => text.includes("lost")));
  };
  expect(await listCountsAt("asking")).toEqual([]);
  expect(await listCountsAt("answered")).toEqual(Array(3).fill(expect.stringMatching(/^40 (writes )?lost$/)));
});

it("keeps the logs in a phone's small boxes only in a lesson about logs", async () => {
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(360);
  vi.spyOn(HTMLElement.prototype, "clientHeight", "get").mockReturnValue(280);
  const scenario = lessonNamed("forty-orders");
  const { lessonProgress, frame } = await (await lessonStops(scenario)).stopAt(0, "said");
  const { store, emit } = await renderStage({ frame, shows: "plain" });
  const listLogs = () =>
    listBoxes()
      .map((box) => inside(box, ".stage-log"))
      .filter(isShown);
  expect(listLogs().length).toBe(0);
  act(() => store.patchState({ scenario, lessonProgress }));
  await emit();
  expect(listLogs()).toHaveLength(frame.replicas.length);
  for (const log of listLogs()) expect(log.querySelector('.stage-cell[data-state="committed"]')).not.toBeNull();
});
