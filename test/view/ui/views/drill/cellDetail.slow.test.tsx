// The selected cell's cause and suggestions, with real trials.
import { act, screen, waitFor, within } from "@testing-library/react";
import { expect, it } from "vitest";
import { drillLinkFragment, type LinkedCluster } from "../../../../../src/drill/drillLink.ts";
import type { OpenTrialPool, TrialTask } from "../../../../../src/drill/drillTypes.ts";
import { createInThreadPool } from "../../../../../src/host/workerPool.ts";
import { createWorkers } from "../../../../support/drillWorkers.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { runSharedTrial } from "../../../../support/sharedTrials.ts";

const ASYNC: LinkedCluster = { name: "Async", setup: { cluster: { mode: "async" } } };

/** The first seed stands for all, which keeps the tests quick. */
const openQuickPool: OpenTrialPool = () =>
  createInThreadPool((task: TrialTask) => runSharedTrial(task.kind === "failure" ? { ...task, seed: 1 } : task));

async function renderDrill(clusters: readonly LinkedCluster[], openTrialPool = openQuickPool) {
  const app = await renderApp({ shows: "plain", openTrialPool });
  act(() => app.store.patchState({ view: "drill", drillLink: drillLinkFragment(clusters) }));
  await complete();
  return app;
}

const complete = () => screen.findByText(/^The drill is complete/);
const button = (name: string | RegExp) => screen.getByRole("button", { name });
const detail = () => screen.getByRole("region", { name: /^The leader is isolated/ });
const readNames = () => screen.getAllByRole("columnheader").map(({ textContent }) => textContent);
const searched = () => screen.findByText(/changes that were tried$/);

it("explains a cell, and adds a suggestion as a column that has the promised result", async () => {
  const { user } = await renderDrill([ASYNC]);
  await user.click(button(/^The leader is isolated/));
  expect(detail()).toHaveTextContent(/acknowledged \d+ writes .* because writes do not wait for a follower \(mode\)/);
  expect(detail()).toHaveTextContent(/Outage.*s for the election and its timeout/);
  await searched();
  expect(within(detail()).getAllByRole("listitem")[0]).toHaveTextContent(
    /^Set mode to quorum.*No writes are lost.*PriceWrites take/,
  );
  await user.click(button("Copy as Markdown"));
  expect(await navigator.clipboard.readText()).toContain("`--set cluster.mode=quorum --set cluster.writeQuorum=2`");

  await user.click(within(detail()).getByRole("button", { name: /^Add as a column.*Set mode to quorum/ }));
  const added = button(/^The leader is isolated with a client, Quorum/);
  expect(added).toHaveFocus();
  expect(added).toHaveAttribute("aria-expanded", "true");
  await complete();
  expect(added).toHaveTextContent("Writes: ");
  expect(added).not.toHaveTextContent("lost");
  await user.click(button(/^The leader is isolated with a client, Async/));
  await user.click(button(/^Show its column.*Set mode to quorum/));
  expect(screen.getAllByRole("columnheader")).toHaveLength(2);
});

it("opens with the worst result and a tried remedy, which one click compares", async () => {
  const { user } = await renderDrill([ASYNC]);
  const remedy = screen.getByRole("region", { name: "The worst result, and what to change" });
  expect(remedy).toHaveTextContent(/If the leader is isolated, \d+ acknowledged writes are lost\./);
  const add = await within(remedy).findByRole("button", { name: /^Add as a column.*Set mode to quorum/ });
  expect(remedy).toHaveTextContent(/GainNo writes are lost.*PriceWrites take/);
  await user.click(button("Copy as Markdown"));
  expect(await navigator.clipboard.readText()).toContain("**What to change:** Set mode to quorum");
  await user.click(add);
  expect(button(/^The leader is isolated with a client, Quorum/)).toHaveFocus();
  expect(remedy).not.toBeInTheDocument();
});

it("tests the default installation with one click", async () => {
  const app = await renderApp({ shows: "plain", openTrialPool: createWorkers(0).open });
  const drillLink = drillLinkFragment([{ name: "Ours", setup: { cluster: { preset: "qdrant" } } }]);
  act(() => app.store.patchState({ view: "drill", drillLink }));
  await app.user.click(await screen.findByRole("button", { name: /^Test the default/ }));
  expect(screen.getAllByRole("columnheader")).toHaveLength(2);
  expect(screen.getByRole("table")).toHaveTextContent("3 nodes, 3 shards with 1 copy each");
  expect(screen.queryByRole("button", { name: /^Test the default/ })).toBeNull();
});

it("names the driver's default level beside Cassandra's results at ONE in two data centres", async () => {
  const app = await renderApp({ shows: "plain", openTrialPool: createWorkers(0).open });
  const settings = { replication: { east: 2, west: 2 }, consistency: "ONE" };
  const drillLink = drillLinkFragment([{ name: "Ours", setup: { cluster: { preset: "cassandra", settings } } }]);
  act(() => app.store.patchState({ view: "drill", drillLink }));
  await screen.findByRole("button", { name: /^Test the default/ });
  expect(screen.getByRole("table")).toHaveTextContent("The Node.js driver’s default is LOCAL_ONE, not ONE");
});

it("shows a suggestion's caveat with a link to its source", async () => {
  await renderDrill([{ name: "Ours", setup: { cluster: { preset: "etcd" } }, selected: "leader-isolated" }]);
  await searched();
  expect(detail()).toHaveTextContent(/Lower election-timeout.*CaveatGive all members the same timings/);
  expect(within(detail()).getByRole("link", { name: /^Source: Give all/ })).toHaveAttribute(
    "href",
    "https://etcd.io/docs/v3.5/tuning/",
  );
});

it("asks which cluster a suggestion replaces if the table is full", async () => {
  const { user } = await renderDrill([
    ASYNC,
    { ...ASYNC, name: "B", selected: "leader-isolated" },
    { ...ASYNC, name: "C" },
  ]);
  await searched();
  await user.click(button(/^Add as a column.*Set mode to quorum/));
  await user.click(button("Cancel"));
  expect(readNames()).toEqual(["Async", "B", "C"]);
  await user.click(button(/^Add as a column.*Set mode to quorum/));
  await user.click(button("Replace “B”"));
  expect(readNames()).toEqual(["Async", "Quorum, W = 2", "C"]);
});

it("asks which cluster the default installation replaces, and keeps the others", async () => {
  const { store, user } = await renderApp({ shows: "plain", openTrialPool: createWorkers(0).open });
  const drillLink = drillLinkFragment([
    { name: "Ours", setup: { cluster: { preset: "qdrant" } } },
    { ...ASYNC, name: "B" },
    { ...ASYNC, name: "C" },
  ]);
  act(() => store.patchState({ view: "drill", drillLink }));
  await user.click(await screen.findByRole("button", { name: /^Test the default/ }));
  await user.click(button("Replace “B”"));
  expect(readNames()).toEqual([expect.stringContaining("Qdrant"), "Ours", "C"]);
});

it("says why a cell without a loss has no guarantee, and suggests nothing for a good cell", async () => {
  const { user } = await renderDrill([ASYNC]);
  expect(button(/^The leader crashes/)).toHaveTextContent("loss possible");
  await user.click(button(/^The leader crashes/));
  expect(screen.getByText(/^No write was lost in these runs/)).toBeVisible();
  await user.click(button(/^A follower freezes/));
  expect(screen.getByText(/^In this run, writes continue/)).toBeVisible();
  expect(screen.queryByText(/^Changes that help/)).toBeNull();
  await user.click(button("Close the details"));
  expect(button(/^A follower freezes/)).toHaveFocus();
  expect(screen.queryByRole("button", { name: "Watch" })).toBeNull();
});

it("stops trying when asked or when the cell is closed, and reports a failed worker", async () => {
  const { workers, open } = createWorkers();
  // With two clusters, no remedy needs the workers.
  const { user } = await renderDrill([ASYNC, { ...ASYNC, name: "B" }], open);
  workers.allowed = 0;
  await user.click(button(/^The leader is isolated.*, Async/));
  await waitFor(() => expect(workers.openPools).toBe(1));
  await user.click(button("Stop trying"));
  expect(detail()).toHaveTextContent("The search was cancelled.");
  expect(workers.openPools).toBe(0);
  await user.click(button("Continue trying"));
  await waitFor(() => expect(workers.openPools).toBe(1));
  await user.click(button(/^The leader is isolated.*, Async/));
  expect(workers.openPools).toBe(0);
  workers.failure = "The worker stopped.";
  await user.click(button(/^The leader is isolated.*, Async/));
  expect(await screen.findByText("The search failed: The worker stopped.")).toBeVisible();
});

it("shows a warning about real servers briefly in its cell, and in full in the details", async () => {
  const { user } = await renderDrill([{ name: "Ours", setup: { cluster: { preset: "patroni" } } }]);
  await user.click(button(/Patroni 3\.0\.2 may lose writes/));
  expect(screen.getByRole("region", { name: "The leader freezes" })).toHaveTextContent("Warning: In Patroni 3.0.2,");
});

it("leads with wrong searches, folds the writes, and returns from their run to the open fold", async () => {
  const setup = { cluster: { preset: "weaviate", replicas: 3, leaderless: { antiEntropy: false } } } as const;
  const { user, store } = await renderDrill([{ name: "Ours", setup }]);
  const cell = button(/^A machine and its disk die/);
  expect(cell).toHaveTextContent(/Writes: Stop for [\d.]+–[\d.]+ s Searches: Stay wrong \d+% missing$/);
  await user.click(cell);
  expect(screen.getByText("asyncEnabled", { selector: ".drill-cause strong" })).toBeVisible();
  expect(screen.getByRole("figure")).toHaveTextContent(/Down from 0 s to .* Lacks up to \d+ of \d+ items from .* on\./);
  expect(screen.getByText("Never")).toHaveClass("lost");
  expect(screen.getByText("Outage")).not.toBeVisible();
  await user.click(screen.getByText(/^Why writes stopped for [\d.]+–[\d.]+ s$/));
  await user.click(button("Watch the run for writes"));
  const back = await screen.findByRole("button", { name: "Back to the table" });
  expect(store.getState().scenario?.drillResult?.headline).toMatch(/^Writes stopped/);
  await user.click(back);
  await waitFor(() => expect(button("Watch the run for writes")).toHaveFocus());
  expect(screen.getByText("Outage")).toBeVisible();
});

it("shows Qdrant's assumption in the table, and promises no agreement for an emptied node", async () => {
  const { user } = await renderDrill([{ name: "Ours", setup: { cluster: { preset: "qdrant" } } }]);
  expect(screen.getByText(/wait=false/, { selector: "thead p" })).toBeVisible();
  await user.click(button(/^The leader’s machine and disk die.*Qdrant 1\.18\.3 may stay out of sync/));
  await user.click(screen.getByText("Why searches failed"));
  expect(screen.getByText("Possibly never")).toBeVisible();
  expect(screen.getByRole("figure")).toHaveTextContent("The bars show the simulation.");
});
