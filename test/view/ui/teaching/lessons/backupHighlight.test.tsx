import { act, render, screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { AppContext } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import { CompactCluster } from "../../../../../src/view/ui/views/parts/compactCluster/CompactCluster.tsx";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
import { lessonNamed, lessonStops } from "../../../../support/lessonStops.ts";

it("highlights the restored replica in the backup diagram only after the reveal", async () => {
  const scenario = lessonNamed("bad-delete");
  const at = scenario.lesson.scenes.findIndex(({ ask }) => ask?.look !== undefined);
  const { stopAt } = await lessonStops(scenario);
  const page = await createHeadlessPage();
  await vi.waitFor(() => expect(page.store.getState().replicas).toHaveLength(3));
  render(
    <AppContext value={page}>
      <CompactCluster />
    </AppContext>,
  );
  const highlightsAt = async (step: "asking" | "answered") => {
    const { lessonProgress } = await stopAt(at, step);
    act(() => page.store.patchState({ scenario, lessonProgress }));
    return screen.getAllByRole("listitem").map((replica) => replica.hasAttribute("data-looked"));
  };
  expect(await highlightsAt("asking")).toEqual([false, false, false]);
  expect(await highlightsAt("answered")).toEqual([false, false, true]);
});
