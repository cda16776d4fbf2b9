// Watches the drill's runs in a real session, and compares the judge's wrong answer with what the search panel gets.

import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import type { FailureId } from "../../../../../src/data/databases/failures.ts";
import { scenarioOfSetup } from "../../../../../src/drill/clusterSetup.ts";
import { listCellTasks } from "../../../../../src/drill/drillPlan.ts";
import type { ClusterSetup, TrialSearches } from "../../../../../src/drill/drillTypes.ts";
import { showDrill } from "../../../../../src/view/controllers/drillNavigation.ts";
import { seekTo } from "../../../../../src/view/controllers/timeline/seek.ts";
import { withDrillResult } from "../../../../../src/view/narration/drillStory.ts";
import { selectDrillResult } from "../../../../../src/view/store/drillResult.ts";
import { markResults } from "../../../../../src/view/store/search/markedResults.ts";
import { isPreviewShown } from "../../../../../src/view/store/search/searchPanel.ts";
import { INITIAL_SEARCH } from "../../../../../src/view/store/search/searchPanelState.ts";
import { watchCell } from "../../../../../src/view/ui/views/drill/watchTrial.ts";
import { planSetups } from "../../../../support/drills.ts";
import { createHeadlessPage, fastClock, type HeadlessPage } from "../../../../support/headlessPage.ts";
import { runSharedFailureTrial } from "../../../../support/sharedTrials.ts";

const NO_REPAIR: ClusterSetup = { cluster: { preset: "weaviate", replicas: 3, leaderless: { antiEntropy: false } } };
const MARKS = { missing: "missing", deleted: "ghost", outdated: "outdated" } as const;

function waitForPreview({ store }: HeadlessPage): Promise<void> {
  return new Promise((resolve) => store.subscribe((state) => isPreviewShown(state) && resolve()));
}

async function watch(setup: ClusterSetup, failure: FailureId, searches: Partial<TrialSearches> = {}) {
  const column = assertDefined(planSetups([setup]).columns[0], "a column");
  const cell = assertDefined(
    column.cells.find(({ id }) => id === failure),
    "a cell",
  );
  const trial = runSharedFailureTrial(assertDefined(listCellTasks(column, cell, 1)[0], "a task"));
  const page = await createHeadlessPage(fastClock);
  page.store.patchState({ view: "drill", panelMode: "closed" });
  await watchCell(page, {
    id: "run",
    column,
    trial: { ...trial, searches: { ...trial.searches, ...searches } },
    side: "searches",
  });
  const result = assertDefined(selectDrillResult(page.store.getState()), "the drill's result");
  return { page, result, wrong: assertDefined(result.wrongAnswer, "a wrong answer") };
}

/** The judge prefers missing items as examples, so a script causes the other flaws. */
function scriptFlaw(flaw: "deleted" | "outdated"): Partial<TrialSearches> {
  const write = { at: "2s", client: "c1", id: "p-082" } as const;
  return {
    scenario: {
      ...scenarioOfSetup({ cluster: { leader: "r1" } }),
      actions: [
        { at: "1s", do: "isolate", replica: "r3" },
        flaw === "deleted" ? { ...write, do: "delete" } : { ...write, do: "write", draft: 1 },
      ],
      until: "9s",
    },
    example: { at: seconds(6), shard: 0, replica: "r3", member: "r3", itemId: write.id, flaw },
  };
}

it.each<[string, ClusterSetup, FailureId, Partial<TrialSearches>?]>([
  ["a missed deletion", {}, "none", scriptFlaw("deleted")],
  ["a missed update", {}, "none", scriptFlaw("outdated")],
  ["an empty replica", NO_REPAIR, "disk-loss"],
  ["a replica that missed writes", NO_REPAIR, "leader-crash"],
  ["a shard", { ...NO_REPAIR, shards: { count: 3, machines: 4 } }, "leader-crash"],
  ["an isolated replica", { cluster: { preset: "qdrant" } }, "leader-isolated"],
  ["a former leader", { cluster: { preset: "opensearch", readPolicy: "leader" } }, "leader-isolated"],
])("shows the wrong item of %s, and leaves the run unchanged", async (_, setup, failure, searches = {}) => {
  const { page, result, wrong } = await watch(setup, failure, searches);
  const { store, session } = page;
  const { inputs } = await session.inputs();
  expect(result.moments).toContainEqual({ at: wrong.at, label: "Next: a wrong answer" });
  await Promise.all([waitForPreview(page), seekTo(page, wrong.at)]);
  const state = store.getState();
  const comparison = await session.query("search", assertDefined(state.query.vector, "a query"), 5);
  const answer = assertDefined(
    comparison.answers.find(({ replicaId }) => replicaId === state.search.replicaId),
    "an answer",
  );
  const product = markResults(comparison, answer).products.find(({ item }) => item.id === wrong.itemId);
  expect(product?.mark).toBe(MARKS[wrong.flaw]);
  expect(withDrillResult({ headline: "", reason: "" }, { ...state, comparison })).toMatchObject({
    headline: `${wrong.member} gives a wrong answer.`,
    reason: expect.stringContaining(`“${product?.item.payload.name}”`),
  });
  expect((await session.inputs()).inputs).toEqual(inputs);
  expect(selectDrillResult(state)).toBe(result);
});

it("stops a playing run once, and closes the panel on the way back", async () => {
  const { page, result, wrong } = await watch(NO_REPAIR, "disk-loss");
  const { store, session } = page;
  expect(store.getState().panelMode).toBe("closed");
  await waitForPreview(page);
  expect(store.getState()).toMatchObject({ isPlaying: false, virtualNow: wrong.at });
  await session.play();
  await vi.waitFor(() => expect(store.getState().virtualNow).toBeGreaterThan(wrong.at));
  expect(result.headline).toBe("Searches stay wrong.");
  expect(result.moments.map(({ label }) => label)).toContain("Next: clients stop writing");
  await showDrill(page);
  expect(store.getState()).toMatchObject({ panelMode: "closed", query: { vector: undefined } });
  expect(store.getState().search).toEqual(INITIAL_SEARCH);
});

it("stops during the isolation if only isolated clients get wrong answers", async () => {
  const { result } = await watch({ cluster: { preset: "opensearch" } }, "leader-isolated");
  expect(result.moments.map(({ label }) => label).join()).toMatch(/writes resume.*a wrong answer.*the network heals/);
});

it("says when the replicas agree again", async () => {
  const { page, result } = await watch({ cluster: { preset: "weaviate" } }, "leader-isolated");
  const moment = assertDefined(
    result.moments.find(({ label }) => label === "Next: the replicas agree"),
    "the agreement",
  );
  const story = withDrillResult({ headline: "", reason: "" }, { ...page.store.getState(), virtualNow: moment.at });
  expect(story.headline).toBe("The replicas agree again.");
});
