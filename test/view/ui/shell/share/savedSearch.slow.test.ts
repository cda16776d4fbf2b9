// A link or an autosave restores the query and the search panel, and leaves the run as it was.

import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { clientId } from "../../../../../src/base/ids.ts";
import type { RunContent } from "../../../../../src/data/link/runContent.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../../src/data/link/runDocument.ts";
import { MAX_SAVED_QUERY_LENGTH } from "../../../../../src/data/link/savedSelection.ts";
import { playLesson } from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import { openSearch, setTextQuery } from "../../../../../src/view/controllers/search/search.ts";
import { createSimilarItemsQuery } from "../../../../../src/view/controllers/search/searchQueries.ts";
import { toggleSharding } from "../../../../../src/view/controllers/shards/shardSettings.ts";
import { showOnMap } from "../../../../../src/view/controllers/viewNavigation.ts";
import { selectMarkedResult } from "../../../../../src/view/store/search/searchPanel.ts";
import { EMPTY_QUERY } from "../../../../../src/view/store/search/searchState.ts";
import type { ViewState } from "../../../../../src/view/store/viewStore.ts";
import type { AppServices } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import { openRunContent } from "../../../../../src/view/ui/shell/share/runContent.ts";
import { chooseQrTarget } from "../../../../../src/view/ui/shell/share/shareTarget.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { attachLessonProgress } from "../../../../../src/view/ui/teaching/lessons/savedProgress.ts";
import { captureRun } from "../../../../support/captureRun.ts";
import { r2 } from "../../../../support/frameBuilders.ts";
import { createHeadlessPage, type HeadlessPage, openShard } from "../../../../support/headlessPage.ts";

async function openPage(): Promise<HeadlessPage> {
  const page = await createHeadlessPage();
  await vi.waitFor(() => expect(page.store.getState().config).toBeDefined());
  return page;
}

async function reopen(page: AppServices, changes: Partial<RunContent> = {}): Promise<ViewState> {
  const content = await captureRun(page);
  const read = parseRunDocument(serializeRunDocument({ ...content, ...changes }));
  if (!read.ok) throw new Error(read.problem);
  const other = await openPage();
  expect((await openRunContent(other, read.content, true))?.history).toBe("same");
  expect((await other.session.inputs()).inputs.commands).toHaveLength(content.inputs.commands.length);
  return other.store.getState();
}

it("restores the example, a typed query and an emptied field, with the page, replica and client", async () => {
  const page = await openPage();
  const search = { page: "options", replicaId: r2, clientId: clientId(2) } as const;
  await openSearch(page);
  page.store.getState().showSearch(search);
  for (const text of [undefined, "rubber duck", ""]) {
    if (text !== undefined) await setTextQuery(page, text);
    expect(await reopen(page)).toMatchObject({ panelMode: "open", search, query: page.store.getState().query });
  }
});

it("restores a result's page and its mark on the map, which ends with the query", async () => {
  const page = await openPage();
  const item = assertDefined((await page.session.query("items"))[3], "an item");
  await setTextQuery(page, "tent");
  page.store.getState().showSearch({ replicaId: r2 });
  page.store.getState().openResult(item);
  showOnMap(page, item.id);
  const other = await reopen(page);
  expect(other).toMatchObject({ view: "map", mapReplica: r2, search: { page: "item", item: { id: item.id } } });
  expect(selectMarkedResult(other)).toBe(item.id);
  await setTextQuery(page, "boot");
  expect(selectMarkedResult(page.store.getState())).toBeUndefined();
});

it.each([undefined, 1, 2])(
  "restores a search for items similar to one in shard 2, with shard %s open",
  async (shard) => {
    const page = await openPage();
    await toggleSharding(page);
    await vi.waitFor(() => expect(page.store.getState().sharded).toBeDefined());
    await page.session.pause();
    await openShard(page, 2);
    const query = createSimilarItemsQuery(assertDefined((await page.session.query("items"))[0], "an item"));
    if (shard === undefined) page.store.getState().showShard(undefined);
    else await openShard(page, shard);
    page.store.getState().chooseQuery(query);
    const search = { clientId: clientId(2), replicaId: shard ? r2 : undefined };
    page.store.getState().showSearch(search);
    expect(await reopen(page)).toMatchObject({ shard, panelMode: "open", query, search });
  },
);

it.each([0, 2, 5])("restores the page of a result from shard %i in the overview of all shards", async (shard) => {
  const page = await openPage();
  await toggleSharding(page);
  await vi.waitFor(() => expect(page.store.getState().sharded).toBeDefined());
  await page.session.pause();
  await openShard(page, shard);
  const item = assertDefined((await page.session.query("items"))[0], "an item");
  page.store.getState().showShard(undefined);
  await setTextQuery(page, "tent");
  page.store.getState().openResult(item);
  expect(await reopen(page)).toMatchObject({ shard: undefined, search: { page: "item", item } });
});

it("opens released links with the panel closed", async () => {
  const page = await openPage();
  expect(await reopen(page, { panel: "shop" })).toMatchObject({ panelMode: "closed", search: { page: "item" } });
  expect(await reopen(page, { view: "map", selected: { query: "tent" } })).toMatchObject({
    panelMode: "closed",
    query: { text: "tent" },
  });
  expect((await reopen(page, { view: "map", selected: { item: "p-001" } })).query.itemId).toBe("p-001");
});

it("shortens a long query when saving, and ignores one when reading", async () => {
  const page = await openPage();
  const text = "a".repeat(MAX_SAVED_QUERY_LENGTH + 1);
  await setTextQuery(page, text);
  expect(await reopen(page)).toMatchObject({ panelMode: "closed", query: { text: text.slice(1) } });
  expect((await reopen(page, { selected: { search: { text } } })).query).toEqual(EMPTY_QUERY);
});

it("neither saves nor restores the panel during a lesson", async () => {
  const page = await openPage();
  const scenario = loadBuiltInLesson("who-leads");
  if ("problem" in scenario) throw new Error(scenario.problem);
  await playLesson(page, scenario);
  await setTextQuery(page, "tent");
  page.store.getState().showSearch();
  const saved = attachLessonProgress(await captureRun(page), page.store.getState());
  expect(saved.selected?.search).toBeUndefined();
  const other = await reopen(page, { ...saved, selected: { search: { text: "tent", page: "results" } } });
  expect(other).toMatchObject({ panelMode: "closed", query: EMPTY_QUERY });
});

it("leaves the search out of a QR code only if it does not fit", async () => {
  const page = await openPage();
  const plain = chooseQrTarget(await captureRun(page), undefined, 2_000);
  await setTextQuery(page, "tent");
  const content = await captureRun(page);
  expect(chooseQrTarget(content, undefined, 2_000).urlSuffix).not.toBe(plain.urlSuffix);
  expect(chooseQrTarget(content, undefined, plain.urlSuffix.length)).toMatchObject({
    urlSuffix: plain.urlSuffix,
    description: expect.stringContaining("no room for your search"),
  });
});
