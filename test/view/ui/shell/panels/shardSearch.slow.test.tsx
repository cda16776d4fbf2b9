// The search panel of a sharded cluster lists only the visible query's results, with the replicas' own similarities.
import { act, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { datasetByName } from "../../../../../src/data/datasets/dataset.ts";
import { HostedShardedRun } from "../../../../../src/host/hostedShardedRun.ts";
import { mirrorOf } from "../../../../../src/model/observers/replication/replicaMirror.ts";
import { createSimilarItemsQuery } from "../../../../../src/view/controllers/search/searchQueries.ts";
import { formatSimilarity } from "../../../../../src/view/narration/search/similarityText.ts";
import { compileInputs } from "../../../../support/compileInputs.ts";
import { cosine } from "../../../../support/cosine.ts";
import { InlineHost } from "../../../../support/inlineHost.ts";
import { mockDesktopViewport } from "../../../../support/mockViewport.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  runAfter,
  shardedTestConfig,
} from "../../../../support/shardedClusters.ts";
import "../../../../../src/view/ui/shell/panels/search/ShardSearch.tsx";
import "../../../../../src/view/ui/views/cluster/shards/ShardGrid.tsx";
import "../../../../../src/view/ui/views/map/shardMap/ShardMap.tsx";

beforeEach(mockDesktopViewport);

function listRows(): readonly string[] {
  return within(screen.getByRole("list", { name: "Results" }))
    .getAllByRole("listitem")
    .map((row) => row.textContent);
}

/** Previews a search for an item of shard A, whose three machines are down. */
async function previewDeadShard() {
  const config = shardedTestConfig(1, {}, { workload: { writesPerSecond: 0 } });
  const run = createMonitoredShardedRun(config, datasetByName("products"));
  run.runUntil(seconds(1));
  const items = run.shards.flatMap(({ state }) => [
    ...(mirrorOf(assertDefined(state.replicas[0], "r1"))?.items.values() ?? []),
  ]);
  const like = assertDefined(items[0], "an item");
  for (const machine of [1, 2, 3]) runAfter(run, 1, { kind: "crash", replicaId: replicaId(machine) });
  runAfter(run, 3);
  const hosts = run.shards.map(() => new InlineHost());
  const { shardSearch, mergedItems } = new HostedShardedRun(
    hosts,
    { lookahead: true },
    { ...compileInputs({}), config },
    run,
  );
  const app = await renderApp({ frame: { ...captureShardedFrame(run), isPlaying: false }, shows: "plain" });
  Object.assign(app.session.answers, { shardSearch, mergedItems });
  act(() => app.store.getState().chooseQuery(createSimilarItemsQuery(like)));
  await app.user.keyboard("/");
  await screen.findByRole("list", { name: "Results" });
  return { ...app, run, items, like };
}

it("shows what a dead shard costs, and the same rows for a sent search", async () => {
  const { run, items, like, session, store, emit, user } = await previewDeadShard();
  const { values } = like.embedding;
  const rows = listRows();
  expect(rows[0]).toContain("missing from A: no reply");
  expect(rows.filter((row) => /€.*shard [B-F]/.test(row))).toHaveLength(5);
  for (const row of rows) {
    const { embedding } = assertDefined(
      items.find(({ payload }) => row.startsWith(payload.name)),
      row,
    );
    expect(row).toContain(
      `similarity ${row.includes("missing") ? "would be " : ""}${formatSimilarity(cosine(values, embedding.values))}`,
    );
  }
  expect(await screen.findByRole("heading", { name: "Shard A would not answer." })).toBeVisible();
  expect(screen.getByText("Preview:").parentElement).toHaveTextContent("m1, m2 and m3 are down");
  expect(session.commands).toEqual([]);

  const { search, query } = store.getState();
  const sent = { clientId: assertDefined(search.clientId, "a client"), at: run.at, label: query.label };
  runAfter(run, 3, { kind: "search", client: sent.clientId, values, k: 5 });
  await emit(captureShardedFrame(run));
  act(() => store.getState().setSentSearch(sent));
  await screen.findByText(/heard from 5 of 6 shards/);
  await waitFor(() => expect(listRows()).toEqual(rows));
  // A later search makes the run forget these items.
  session.answers.mergedItems = async () => undefined;
  await user.click(screen.getByRole("button", { name: "Options" }));
  await user.click(screen.getByRole("button", { name: "Back to the results" }));
  expect(listRows()).toEqual(rows);
  await user.click(screen.getByRole("button", { name: "Back to the preview" }));
  await user.click(await screen.findByRole("button", { name: /^(?=.*would be 1\.0).*missing/ }));
  expect(store.getState().search).toMatchObject({ page: "item", item: like });
});

it("never lists the results of a recent search or of the previous query", async () => {
  const { items, session, store, user } = await previewDeadShard();
  const rows = listRows();
  await user.click(screen.getByRole("button", { name: "Options" }));
  await user.click(assertDefined(screen.getAllByRole("button", { name: /^Client c\d, / })[0], "a recent search"));
  await user.click(screen.getByRole("button", { name: "Back to the results" }));
  expect(listRows()).toEqual(rows);
  session.answers.shardSearch = () => new Promise(() => undefined);
  act(() => store.getState().chooseQuery(createSimilarItemsQuery(assertDefined(items[1], "another item"))));
  expect(screen.queryByRole("list", { name: "Results" })).toBeNull();
});

it("shows the preview on the map", async () => {
  const { session, store } = await previewDeadShard();
  act(() => store.getState().openView("map"));
  const map = within(await screen.findByRole("region", { name: "Map of all shards" }));
  expect(await map.findByRole("heading", { name: /^Shard A would not answer/ })).toBeVisible();
  expect(session.commands).toEqual([]);
});
