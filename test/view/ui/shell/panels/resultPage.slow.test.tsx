// A result's page on a real session. Its similarities are recomputed from the vectors that the replicas return.

import { act, render, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import type { ReactNode } from "react";
import { expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { clientId, type ReplicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { registerLoadedTable, unloadAllBut } from "../../../../../src/data/datasets/loadedDatasets.ts";
import type { RunInputs } from "../../../../../src/model/protocol/session.ts";
import { tryCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import { previewClient, sendSearch, setTextQuery } from "../../../../../src/view/controllers/search/search.ts";
import { formatSimilarity } from "../../../../../src/view/narration/search/similarityText.ts";
import { EMPTY_QUERY } from "../../../../../src/view/store/search/searchState.ts";
import { AppContext, useViewState } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import SearchPanel from "../../../../../src/view/ui/shell/panels/search/SearchPanel.tsx";
import { useSearchPolling } from "../../../../../src/view/ui/shell/panels/search/useSearchPolling.ts";
import { ShardNarration } from "../../../../../src/view/ui/views/cluster/shards/ShardNarration.tsx";
import SearchNarration from "../../../../../src/view/ui/views/cluster/storyPanel/SearchNarration.tsx";
import { compileInputs } from "../../../../support/compileInputs.ts";
import { r1, r3 } from "../../../../support/frameBuilders.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../../support/headlessPage.ts";
import { initialLessonProgress, lessonNamed } from "../../../../support/lessonStops.ts";
import { readVectorTable, sampleJsonLines } from "../../../../support/sampleVectorFiles.ts";
import { CUT_OFF_R3, JACKET, QUIET, STALE_VECTOR } from "../../../../support/staleVector.ts";

function Search(): ReactNode {
  useSearchPolling();
  const isSharded = useViewState(({ sharded }) => sharded !== undefined);
  return (
    <>
      {isSharded ? <ShardNarration /> : <SearchNarration />}
      <SearchPanel />
    </>
  );
}

async function search(inputs: RunInputs, client = 3): Promise<HeadlessPage> {
  const page = await createHeadlessPage();
  await page.session.open(inputs, seconds(4));
  await vi.waitFor(() => expect(page.store.getState().virtualNow).toBe(seconds(4)));
  await previewClient(page, clientId(client));
  render(
    <AppContext value={page}>
      <Search />
    </AppContext>,
  );
  return page;
}

const press = async (name: string, role = "button") =>
  userEvent.click(await screen.findByRole(role, { name: new RegExp(`^${name}`) }));
const getRow = (role: string) => document.querySelector(`[data-vector=${role}]`);
const expectRow = (role: string, text: string) => waitFor(() => expect(getRow(role)).toHaveTextContent(text));
const findHeadline = (name: string) => screen.findByRole("heading", { name });

/** Opens a result, and checks that its page repeats the list's similarity. */
async function openRank(rank: number): Promise<void> {
  const rows = await within(await screen.findByRole("list", { name: "Results" })).findAllByRole("button");
  const row = assertDefined(rows.filter((one) => !one.hasAttribute("data-absent"))[rank - 1], "a result");
  const similarity = /similarity \S+/.exec(row.textContent)?.[0];
  await userEvent.click(row);
  await expectRow("result", `${similarity}, rank ${rank}`);
}

async function recompute({ session, store }: HeadlessPage, replicaId: ReplicaId): Promise<string> {
  const query = assertDefined(store.getState().query.vector, "a query");
  const { answers } = await session.query("search", query, 100);
  const { neighbours } = assertDefined(
    answers.find((one) => one.replicaId === replicaId),
    "an answer",
  );
  const at = neighbours.findIndex(({ id }) => id === JACKET.id);
  const { values } = assertDefined(neighbours[at], "the jacket").item.embedding;
  const dot = values.reduce((sum, value, dimension) => sum + value * (query[dimension] ?? 0), 0);
  return `similarity ${formatSimilarity(dot / Math.hypot(...query) / Math.hypot(...values))}, rank ${at + 1}`;
}

it("explains the first result, until an outage takes the headline", async () => {
  const page = await search(compileInputs({ ...QUIET, actions: [{ at: "5s", do: "crash", replica: "r1" }] }));
  await openRank(1);
  await expectRow("result", await recompute(page, r3));
  await expectRow("contrast", "similarity 0.00, for contrast");
  const headline = await findHeadline("Similar texts have similar vectors.");
  await page.session.seek(seconds(5.05));
  await waitFor(() => expect(headline).toHaveTextContent(/r1|leader/));
  await press("r1", "tab");
  await expectRow("result", "not returned");
});

it("shows the stale vector of a missing result above the current one", async () => {
  const page = await search(compileInputs(STALE_VECTOR));
  const { runHash } = await page.session.query("hashNow");
  await press(JACKET.name);
  await expectRow("result", `stale ${await recompute(page, r3)}`);
  await expectRow("latest", await recompute(page, r1));
  await findHeadline("r3 uses an old vector.");
  expect(await screen.findByRole("article")).toHaveTextContent("Light linen shirt");
  await press("r1", "tab");
  await expectRow("result", await recompute(page, r1));
  expect(getRow("latest")).toBeNull();
  expect(await page.session.query("hashNow")).toMatchObject({ runHash });
});

it("does not call a vector stale because of a price", async () => {
  const write = { do: "write", ...JACKET, text: "warm jacket for rain" };
  const actions = [{ at: "1s", ...write }, CUT_OFF_R3, { at: "3s", ...write, priceCents: 500 }];
  await search(compileInputs({ ...QUIET, actions }));
  await screen.findByText(/€5\.00/);
  await openRank(1);
  expect(getRow("result")).not.toHaveTextContent("stale");
  expect(getRow("latest")).toBeNull();
});

it.each([
  ["This item was deleted.", { do: "delete", id: JACKET.id }],
  ["r3 cannot find this item.", { do: "write", id: "my-1", name: "Warm jacket for rain" }],
])("says: %s", async (sentence, action) => {
  await search(compileInputs({ ...QUIET, actions: [CUT_OFF_R3, { at: "3s", ...action }] }));
  await press("name" in action ? action.name : JACKET.name);
  await findHeadline(sentence);
});

it("keeps the version that a sent search returned", async () => {
  const page = await search(compileInputs(QUIET));
  const { commands } = compileInputs({ actions: [{ at: "5s", do: "write", ...JACKET, text: "Shirt" }] });
  const returned = await recompute(page, r3);
  await sendSearch(page);
  await page.session.seek(seconds(5));
  for (const { command } of commands) if (command.kind === "write") await tryCommand(page, command);
  await page.session.seek(seconds(6));
  await screen.findByText(/^Sent at/);
  await openRank(1);
  await expectRow("result", `old ${returned}`);
  await findHeadline("The item has changed since.");
  await press("Compare the replicas now");
  await expectRow("result", await recompute(page, r3));
});

it("tells a vector of the other embedding model from a stale one", async () => {
  const actions = [CUT_OFF_R3, { at: "2100ms", do: "reembed", clients: ["c1", "c2"], perSecond: 500 }];
  await search(compileInputs({ ...QUIET, workload: { ...QUIET.workload, embedding: "letters" }, actions }), 1);
  await openRank(1);
  const current = assertDefined(getRow("result")?.querySelector("b")?.textContent, "a similarity");
  await press("r3", "tab");
  await findHeadline("The two models do not match.");
  await expectRow("latest", `With the query’s model similarity ${current}`);
});

it("names the average of concurrent writes", async () => {
  const actions = [
    { at: "2s", do: "write", client: "c3", ...JACKET, text: "Warm coat" },
    { at: "2s", do: "write", ...JACKET, text: "warm jacket for rain" },
  ];
  const cluster = { mode: "leaderless", writeQuorum: 1, readQuorum: 1, leaderless: { conflictRule: "mean" } };
  const page = await search(compileInputs({ ...QUIET, cluster, actions }));
  await press(JACKET.name);
  await expectRow("result", `averaged ${await recompute(page, r3)}`);
});

it("draws only the numbers that a lexical query has", async () => {
  const page = await search(compileInputs({ workload: { embedding: "letters" } }));
  await act(() => setTextQuery(page, "tent"));
  await waitFor(() => expect(page.store.getState().answeredQuery.text).toBe("tent"));
  await openRank(2);
  const count = getRow("result")?.querySelectorAll("rect").length;
  expect(screen.getByText(/^A vector has/)).toHaveTextContent(`Only these ${count} are not zero`);
});

it("draws the three numbers in which colours differ", async () => {
  await search(compileInputs({ workload: { dataset: "colours" } }));
  await openRank(2);
  expect(screen.getAllByRole("img", { name: /^3 bars/ })).toHaveLength(3);
});

it.each([
  [2, /^A vector has 2 numbers\. All are drawn/],
  [4_096, /^A vector has 4,096 numbers\. These are the 32/],
])("draws imported vectors of %i dimensions", async (dimensions, caption) => {
  const table = await readVectorTable("items.jsonl", sampleJsonLines(30, dimensions));
  registerLoadedTable(table);
  onTestFinished(() => unloadAllBut([]));
  const { config, ...inputs } = compileInputs(QUIET);
  await search({ ...inputs, config: { ...config, workload: { ...config.workload, dataset: table.data } } });
  await openRank(3);
  expect(screen.getByText(caption)).toBeVisible();
});

it.each(["Write to it", "Compare the replicas"])("opens a merged result's shard with %s", async (button) => {
  const page = await search(compileInputs({ shards: { count: 3, machines: 3 } }));
  await openRank(4);
  await findHeadline("Similar texts have similar vectors.");
  const { id, shard } = assertDefined(page.store.getState().shardPreview?.neighbours[3], "a result");
  await press(button);
  expect(page.store.getState().shard).toBe(shard);
  if (button === "Write to it") expect(page.store.getState()).toMatchObject({ panel: "write", chosenItem: id });
  else expect(await screen.findAllByRole("tab")).toHaveLength(3);
});

it("opens a result of a search that was sent to all shards", async () => {
  const page = await search(compileInputs({ shards: { count: 3, machines: 3 } }));
  await sendSearch(page);
  await page.session.pause();
  await page.session.seek(seconds(4.2));
  await screen.findByText(/^Sent at/);
  await openRank(4);
  expect(screen.getByText(/^Sent at/)).toBeVisible();
});

it("shows the item and its recommendations without a query", async () => {
  const page = await search(compileInputs(QUIET));
  act(() => {
    page.store.getState().chooseQuery(EMPTY_QUERY);
    page.store.getState().openResult(undefined);
  });
  await screen.findByRole("list", { name: "You might also like" });
  expect(getRow("result")).toBeNull();
});

it("shows no vectors and neither button while a lesson asks", async () => {
  const page = await search(compileInputs(STALE_VECTOR));
  await openRank(1);
  const scenario = lessonNamed("one-search-twice");
  const lessonProgress = await initialLessonProgress(scenario);
  act(() => {
    page.store.patchState({ scenario, lessonProgress });
    page.store.patchState(({ search }) => ({ search: { ...search, lesson: { hidesMarks: false } } }));
  });
  await screen.findByRole("article");
  expect(getRow("result")).toBeNull();
  expect(screen.queryByRole("button", { name: /Write to it|Show on the map/ })).toBeNull();
});
