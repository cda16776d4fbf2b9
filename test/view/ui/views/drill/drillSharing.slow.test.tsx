// What the drill's link and a reload carry, and what a search says while it waits.
import { act, cleanup, render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { drillLinkFragment, type LinkedCluster } from "../../../../../src/drill/drillLink.ts";
import { loadDrillTables } from "../../../../../src/view/storage/drillTables.ts";
import { loadShownDrill } from "../../../../../src/view/storage/shownDrill.ts";
import { AppContext } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import DrillView from "../../../../../src/view/ui/views/drill/DrillView.tsx";
import { getDrillSession } from "../../../../../src/view/ui/views/drill/drillSession.ts";
import { connectRun } from "../../../../support/connectRun.ts";
import { createWorkers } from "../../../../support/drillWorkers.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

const QUORUM: LinkedCluster = { name: "Quorum", setup: {} };

async function renderCompleteDrill() {
  const { workers, open } = createWorkers();
  const app = await renderPart(<DrillView />, { shows: "plain", openTrialPool: open });
  act(() => app.store.patchState({ view: "drill", drillLink: drillLinkFragment([QUORUM]) }));
  await screen.findByText(/^The drill is complete/);
  await screen.findByText(/^No change helped/);
  return { ...app, workers };
}

it("puts the selected cell in the copied link, and keeps it for a reload", async () => {
  const { user, services } = await renderCompleteDrill();
  act(() => getDrillSession(services).select({ column: 0, failure: "leader-crash" }));
  const fragment = drillLinkFragment([{ ...QUORUM, selected: "leader-crash" }]);
  expect(loadShownDrill()).toBe(fragment);
  await user.click(screen.getByRole("button", { name: "Copy link" }));
  expect(new URL(await navigator.clipboard.readText()).hash).toBe(`#${fragment}`);
});

it("offers the table again on a later visit, also after a link has replaced it", async () => {
  const { services, store, session, user } = await renderCompleteDrill();
  act(() => getDrillSession(services).setClusters([{ ...QUORUM, name: "Production" }]));
  act(() => store.getState().openDrillLink(drillLinkFragment([{ ...QUORUM, name: "From a link" }])));
  expect(loadDrillTables().map(({ names }) => names)).toEqual([["From a link"], ["Production"]]);
  cleanup();
  const later = { ...services, ...connectRun(session) };
  render(
    <AppContext value={later}>
      <DrillView />
    </AppContext>,
  );
  await user.click(await screen.findByText("Your earlier tables"));
  await user.click(screen.getByRole("button", { name: "Production" }));
  expect(getDrillSession(later).store.getState().table?.value.columns).toMatchObject([{ name: "Production" }]);
});

it("says what a search has ruled out, also after it is cancelled", async () => {
  const { user, workers } = await renderCompleteDrill();
  // The run without faults, the five sequences of one step, and two more.
  workers.allowed = workers.finished.length + 8;
  await user.click(screen.getByRole("button", { name: /^Find it/ }));
  await screen.findByText(/^No loss in 5 sequences of 1 step. Trying 2 steps: 2 of \d+ sequences$/);
  await user.click(screen.getByRole("button", { name: /^Cancel the search/ }));
  expect(screen.getByText(/^No loss in 5 sequences of 1 step. Cancelled after 2 of \d+ sequences of 2/)).toBeVisible();
});
