// The drill's page, with trials that the test releases one by one.
import { act, screen, waitFor, within } from "@testing-library/react";
import type { UserEvent } from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { drillLinkFragment, type LinkedCluster, readDrillLink } from "../../../../../src/drill/drillLink.ts";
import { showDrill } from "../../../../../src/view/controllers/drillNavigation.ts";
import { intention } from "../../../../../src/view/controllers/intentions/intention.ts";
import { restartRun, restartWithConfig, startLesson } from "../../../../../src/view/controllers/runLifecycle.ts";
import { loadShownDrill } from "../../../../../src/view/storage/shownDrill.ts";
import { actionById } from "../../../../../src/view/ui/shared/actions/actions.ts";
import { performAction } from "../../../../../src/view/ui/shared/actions/performAction.ts";
import { createWorkers } from "../../../../support/drillWorkers.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

const ASYNC: LinkedCluster = { name: "Async", setup: { cluster: { mode: "async" } } };

async function renderDrill(clusters: readonly LinkedCluster[] | undefined, allowed = Number.POSITIVE_INFINITY) {
  const { workers, open } = createWorkers(allowed);
  const app = await renderApp({ shows: "plain", openTrialPool: open });
  if (clusters !== undefined) {
    act(() => app.store.patchState({ view: "drill", drillLink: drillLinkFragment(clusters) }));
    await screen.findByRole("table", { name: "Failover drill" });
  }
  return { ...app, workers };
}

/** Waits for the table and for any remedy. */
async function complete() {
  const status = await screen.findByText(/^The drill is complete/);
  await waitFor(() => expect(screen.queryByText("Stop trying")).toBeNull());
  return status;
}
const button = (name: string | RegExp) => screen.getByRole("button", { name });
const runCard = () => screen.findByRole("region", { name: "Run from the failover drill" });
/** Selects a cell, and presses the button in its details. */
async function watch(user: UserEvent, cell: RegExp) {
  await user.click(await screen.findByRole("button", { name: cell }));
  await user.click(await screen.findByRole("button", { name: "Watch" }));
}
const expectNoRepeats = (tasks: readonly string[]) => expect(new Set(tasks).size).toBe(tasks.length);

it("starts with the form, pauses the run, ignores its keys, and resumes it afterwards", async () => {
  const { user, session, store, emit } = await renderDrill(undefined);
  await emit({ isPlaying: true });
  await user.click(button("Test my cluster"));
  await user.click(await screen.findByRole("button", { name: "Cancel" }));
  expect(store.getState().view).toBe("stage");
  await user.click(button("Test my cluster"));
  await user.click(await screen.findByRole("button", { name: "Run the drill" }));
  await complete();
  await emit();
  expect(session.frame.isPlaying).toBe(false);
  expect(screen.queryByRole("region", { name: "Time" })).toBeNull();
  await user.keyboard("k ");
  expect([session.commands, session.frame.isPlaying, store.getState().view]).toEqual([[], false, "drill"]);
  await user.keyboard("{Escape}");
  expect([store.getState().view, session.frame.isPlaying]).toEqual(["stage", true]);
});

it("fills in as results arrive, and continues after a cancel without repeating a run", async () => {
  const { user, workers } = await renderDrill([ASYNC], 2);
  await waitFor(() => expect(button(/^The leader crashes, Async/)).toHaveTextContent("provisional"));
  expect(screen.getByRole("row", { name: /^Rolling restart/ })).toHaveTextContent("Waiting…");
  expect(screen.getByRole("row", { name: /^A zone goes down/ })).toHaveTextContent("Does not apply");
  await user.click(button("Cancel"));
  expect(screen.getByText(/^Cancelled after 2 of/)).toBeVisible();
  expect(workers.openPools).toBe(0);
  workers.allowed = Number.POSITIVE_INFINITY;
  await user.click(button("Continue"));
  await complete();
  expect(screen.queryByText("provisional")).toBeNull();
  expect(button(/^The leader is isolated/)).toHaveTextContent(/\d lost/);
  expect(workers.openPools).toBe(0);
  expectNoRepeats(workers.finished);
});

it("opens a result on the stage, and returns to the same cell and the user's run without computing", async () => {
  const { user, session, workers } = await renderDrill([ASYNC]);
  await complete();
  await user.click(button(/^The leader is isolated/));
  await screen.findByText(/changes that were tried$/);
  const [own, runs] = [session.frame.config, workers.finished.length];
  await user.click(button("Watch"));
  const card = await runCard();
  expect(card).toHaveTextContent(/The leader is isolated with a client.*acknowledged writes are lost/);
  expect(session.frame).toMatchObject({ isPlaying: true, config: { cluster: { mode: "asynchronous" } } });
  await user.click(within(card).getByRole("button", { name: "Back to the table" }));
  await waitFor(() => expect(button("Watch")).toHaveFocus());
  expect(button(/^The leader is isolated/)).toHaveAttribute("aria-expanded", "true");
  await waitFor(() => expect(session.frame.config).toEqual(own));
  expect(workers.finished).toHaveLength(runs);
});

/** Presses a result while the user's own run is still being restored behind the table, as after a reload. */
async function watchDuringRestore() {
  const app = await renderDrill([ASYNC]);
  await complete();
  let finish = () => {};
  await act(async () => void intention(() => new Promise<void>((resolve) => (finish = resolve)))(app.services));
  await app.emit({ loadProgress: { reachedAt: seconds(1), end: seconds(600) } });
  await watch(app.user, /^The leader crashes/);
  const finishRestore = async () => {
    await app.emit({ loadProgress: undefined });
    await act(async () => finish());
    await act(() => intention(async () => undefined)(app.services));
  };
  return { ...app, finishRestore };
}

it("lets the user's run finish opening before it opens a result", async () => {
  const { session, finishRestore } = await watchDuringRestore();
  expect(session.frame.loadProgress).toBeDefined();
  await finishRestore();
  expect(await runCard()).toHaveTextContent("The leader crashes");
});

it("does not open a waiting result after the user has left the table", async () => {
  const { user, session, finishRestore } = await watchDuringRestore();
  await user.click(button("Back to the cluster"));
  await finishRestore();
  expect(session.opened).toEqual([]);
});

it("restores a scenario that was open before the drill", async () => {
  const { user, services, session, store } = await renderDrill(undefined);
  const lesson = { ...(await session.inputs()), name: "mine", title: "Mine", about: "", speed: 1 };
  await act(() => startLesson(services, lesson));
  await user.click(button("Test my cluster"));
  await user.click(await screen.findByRole("button", { name: "Run the drill" }));
  await complete();
  await watch(user, /^The leader crashes/);
  await runCard();
  await user.keyboard("{Escape}");
  await waitFor(() => expect(store.getState()).toMatchObject({ view: "drill", scenario: lesson, notice: undefined }));
});

it("gives a paused scenario back paused, at the user's speed and without new undo steps", async () => {
  const { user, services, session, store, emit } = await renderDrill(undefined);
  const lesson = { ...(await session.inputs()), name: "mine", title: "Mine", about: "", speed: 1 };
  await act(() => startLesson(services, lesson));
  await emit({ isPlaying: false, playbackRate: 0.5 });
  const { undoRuns } = store.getState();
  await user.click(button("Test my cluster"));
  await user.click(await screen.findByRole("button", { name: "Run the drill" }));
  await complete();
  await user.click(button(/^The leader crashes/));
  await user.dblClick(button("Watch"));
  await runCard();
  await emit();
  await user.click(button("Back to the table"));
  await waitFor(() => expect(store.getState().scenario).toBe(lesson));
  await emit();
  await user.click(button("Back to the cluster"));
  expect(session.frame).toMatchObject({ isPlaying: false, playbackRate: 0.5 });
  expect(store.getState().undoRuns).toEqual(undoRuns);
});

it("withdraws the figures of a run that restarts with other settings, and keeps the user's run beyond the undo limit", async () => {
  const { user, services, session, store } = await renderDrill([ASYNC]);
  await complete();
  const own = session.frame.config;
  await watch(user, /^The leader is isolated/);
  const card = await runCard();
  // The fake session forgets the script, without which the restart would start a plain run.
  vi.spyOn(session, "inputs").mockResolvedValueOnce(assertDefined(session.opened.at(-1), "the drill's run"));
  await act(() => restartWithConfig(services, 5, (config) => config));
  expect(card).toHaveTextContent("apply only to the run as it was opened");
  while (store.getState().undoRuns[0]?.scenario === undefined) await act(() => restartRun(services));
  await user.click(button("Back to the table"));
  await waitFor(() => expect(session.frame.config).toEqual(own));
});

it("frees the workers while a run is watched, and continues the table and the search afterwards", async () => {
  const { user, workers } = await renderDrill([{ ...ASYNC, search: { includesDiskLoss: false } }], 2);
  await watch(user, /^Nothing fails, Async/);
  await runCard();
  expect(workers.openPools).toBe(0);
  workers.allowed = Number.POSITIVE_INFINITY;
  await user.click(button("Back to the table"));
  await complete();
  await screen.findByRole("button", { name: /^Watch the lost write/ });
  expectNoRepeats(workers.finished);
});

it("adds and removes clusters without computing the others again", async () => {
  const { user, workers } = await renderDrill([ASYNC]);
  await complete();
  await user.click(button("Add a cluster"));
  await user.selectOptions(screen.getByRole("combobox", { name: "Database or mode" }), "quorum");
  await user.click(button("Run the drill"));
  expect(screen.getAllByRole("columnheader").map(({ textContent }) => textContent)).toEqual(["Async", "Quorum, W = 2"]);
  await complete();
  await user.click(button("Remove Async"));
  await complete();
  expect(screen.getAllByRole("columnheader")).toHaveLength(1);
  expectNoRepeats(workers.finished);
});

it("offers the stage's cluster if the table lacks it", async () => {
  const { user } = await renderDrill([ASYNC]);
  await complete();
  await user.click(button("Back to the cluster"));
  await user.click(button("Test my cluster"));
  await user.click(await screen.findByRole("button", { name: "Add it" }));
  await complete();
  expect(screen.getAllByRole("columnheader")).toHaveLength(2);
  expect(screen.queryByRole("button", { name: "Add it" })).toBeNull();
});

it("closes for an action that changes the run", async () => {
  const { services, session, store } = await renderDrill([ASYNC]);
  await complete();
  await act(() => performAction(actionById("killLeader"), services));
  expect(store.getState().view).toBe("stage");
  expect(session.commands).toHaveLength(1);
});

it("ends a presentation when the table returns", async () => {
  const { user, services, store } = await renderDrill([ASYNC]);
  await complete();
  await watch(user, /^The leader crashes/);
  await runCard();
  await act(() => performAction(actionById("present"), services));
  await waitFor(() => expect(document.documentElement).toHaveAttribute("data-projector"));
  await act(() => showDrill(services));
  expect(store.getState()).toMatchObject({ view: "drill", isPresenting: false });
});

it("keeps the table for a reload until the drill closes, even while neither the table nor a run's card is shown", async () => {
  const { user, services } = await renderDrill([ASYNC]);
  await complete();
  expect(loadShownDrill()).toBe(drillLinkFragment([ASYNC]));
  const link = drillLinkFragment([{ ...ASYNC, selected: "leader-crash" }]);
  await watch(user, /^The leader crashes/);
  const card = await runCard();
  await act(() => performAction(actionById("present"), services));
  await waitFor(() => expect(card).not.toBeInTheDocument());
  expect(loadShownDrill()).toBe(link);
  await act(() => showDrill(services));
  await user.click(button("Back to the cluster"));
  expect(loadShownDrill()).toBeUndefined();
  await user.click(button("Test my cluster"));
  expect(loadShownDrill()).toBe(link);
});

it("shows a worker's failure, and tries again", async () => {
  const { user, workers } = await renderDrill([ASYNC], 1);
  workers.failure = "The worker stopped.";
  expect(await screen.findByRole("alert")).toHaveTextContent("The worker stopped.");
  expect(workers.openPools).toBe(0);
  Object.assign(workers, { failure: undefined, allowed: Number.POSITIVE_INFINITY });
  await user.click(button("Try again"));
  await complete();
});

it("searches for a lost write, can cancel the search, and puts it in the link", async () => {
  const { user, workers } = await renderDrill([ASYNC]);
  await complete();
  workers.allowed = 0;
  await user.click(button(/^Find it/));
  expect(screen.getByText(/^Starting with a run without faults/)).toBeVisible();
  expect(button(/^Cancel the search/)).toHaveFocus();
  await user.keyboard("{Enter}");
  expect(workers.openPools).toBe(0);
  workers.allowed = Number.POSITIVE_INFINITY;
  await user.click(button(/^Continue/));
  await user.click(await screen.findByRole("button", { name: /^Include disk loss/ }));
  const watchLoss = await screen.findByRole("button", { name: /^Watch the lost write/ });
  await user.click(button("Copy link"));
  const link = new URL(await navigator.clipboard.readText());
  expect(readDrillLink(link.hash.slice(1))).toEqual({
    ok: true,
    value: [{ ...ASYNC, search: { includesDiskLoss: true } }],
  });
  await user.click(watchLoss);
  expect(await screen.findByText(/^This run loses \d+ acknowledged write/)).toBeVisible();
});

it("keeps a hostile name as text, and shows the Markdown if the browser blocks copying", async () => {
  const name = '<img src=x onerror="alert(1)"> | [a](b)';
  const { user } = await renderDrill([{ ...ASYNC, name }]);
  await complete();
  expect(screen.getByRole("columnheader")).toHaveTextContent(name);
  expect(document.querySelector(".drill img")).toBeNull();
  vi.spyOn(navigator.clipboard, "writeText").mockRejectedValueOnce(new Error("Blocked."));
  await user.click(button("Copy as Markdown"));
  const field = await screen.findByRole<HTMLTextAreaElement>("textbox", { name: /blocked copying/ });
  expect(field).toHaveFocus();
  expect(field.value).toContain("#drill=1.");
  expect(field.value).not.toContain(name);
});

it("downloads the run of a cluster that is too large for the stage", async () => {
  const { user, session } = await renderDrill([{ name: "Large", setup: { shards: { count: 20, machines: 10 } } }]);
  await complete();
  const save = vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementationOnce(() => undefined);
  await user.click(button(/^The leader crashes/));
  await user.click(button("Download the run"));
  expect(save).toHaveBeenCalledOnce();
  expect(screen.getByText(/replicascope sim drill-1-leader-crash-run\.json$/)).toBeVisible();
  expect(session.opened).toEqual([]);
});

it("shows the stage and a notice for a truncated link", async () => {
  const { store } = await renderDrill(undefined);
  act(() => store.patchState({ view: "drill", drillLink: drillLinkFragment([ASYNC]).slice(0, -8) }));
  expect(await screen.findByText(/^The link is incomplete/)).toBeVisible();
  expect(store.getState().view).toBe("stage");
});
