// Tests the HNSW settings, the recall report and the search path diagram.

import { act, cleanup, screen, within } from "@testing-library/react";
import { beforeAll, describe, expect, it, vi } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds, ZERO } from "../../../../../src/base/units.ts";
import type { SearchIndexConfig } from "../../../../../src/model/protocol/config/config.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import type { DivergentQuery, IndexReport, SearchPath } from "../../../../../src/model/protocol/search/indexReports.ts";
import type { SearchComparison } from "../../../../../src/model/protocol/search/searchComparison.ts";
import { StageCards } from "../../../../../src/view/ui/shell/notices/StageCards.tsx";
import { reportInterval } from "../../../../../src/view/ui/shell/panels/settings/useIndexReport.ts";
import { aConfig, aFrame } from "../../../../support/frameBuilders.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { renderPanel } from "../../../../support/renderPanel.tsx";
import { openSettings } from "../../../../support/settings.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
const index: SearchIndexConfig = { kind: "hnsw", m: 16, efConstruction: 128, ef: 64, replicas: "all" };

function indexed(searchIndex: SearchIndexConfig = index): Frame {
  const config = aConfig(3);
  return aFrame({ config: { ...config, cluster: { ...config.cluster, searchIndex } } });
}

function asked(id: string, name: string): DivergentQuery {
  const payload = { kind: "product" as const, name, description: "", category: "Shoes", priceCents: 100 };
  return { id, payload, vector: new Float32Array([1, 0]) };
}

const report: IndexReport = {
  at: ZERO,
  k: 10,
  queries: 32,
  replicas: [
    { replicaId: r1, alive: true, index: { liveNodes: 238, deadNodes: 2, layers: [240, 15, 1] }, recall: 0.896_875 },
    { replicaId: r2, alive: true, index: undefined, recall: 1 },
    { replicaId: r3, alive: false, index: undefined, recall: undefined },
  ],
  converged: {
    replicas: [r1, r2],
    differingQueries: [asked("p-001", "Larch trail shoe"), asked("p-009", "Wren tent")],
  },
};

const path: SearchPath = {
  replicaId: r1,
  ef: 64,
  layers: [240, 15, 1],
  steps: [
    { layer: 2, id: "p-294", score: 0.1, isDead: false, parentStep: undefined, scoredNodes: [] },
    { layer: 1, id: "p-012", score: 0.4, isDead: false, parentStep: undefined, scoredNodes: [] },
    { layer: 0, id: "p-012", score: 0.4, isDead: false, parentStep: undefined, scoredNodes: [] },
    { layer: 0, id: "p-099", score: 0.6, isDead: true, parentStep: undefined, scoredNodes: [] },
    { layer: 0, id: "p-007", score: 0.9, isDead: false, parentStep: undefined, scoredNodes: [] },
  ],
  scoredCount: 57,
  foundIds: ["p-007", "p-012"],
};

const comparison: SearchComparison = { at: ZERO, k: 5, trueNearest: [], answers: [], latestItems: [] };

beforeAll(async () => {
  await import("../../../../../src/view/ui/shell/panels/search/HnswSearchPath.tsx");
  await import("../../../../../src/view/ui/shell/notices/IndexingCard.tsx");
});

async function settingsOf(frame: Frame) {
  const app = await renderPanel({ frame });
  app.session.indexReportNow = report;
  await openSettings(app, "Search index");
  const section = within(await screen.findByRole("region", { name: "Search index" }));
  return { app, section };
}

describe("the search index", () => {
  it("switches between exact search and HNSW", async () => {
    const { app, section } = await settingsOf(healthyTrio);
    expect(section.queryByRole("table")).toBeNull();
    await app.user.click(section.getByRole("button", { name: "HNSW" }));
    expect(app.session.commands).toEqual([{ kind: "setSearchIndex", index }]);
    await app.emit(indexed());
    await app.user.click(section.getByRole("button", { name: "Exact" }));
    expect(app.session.commands.at(-1)).toEqual({ kind: "setSearchIndex", index: undefined });
  });

  it("validates its parameters", async () => {
    const { app, section } = await settingsOf(indexed());
    const ef = section.getByRole("textbox", { name: "ef" });
    await app.user.clear(ef);
    await app.user.type(ef, "8");
    expect(app.session.commands).toEqual([{ kind: "setSearchIndex", index: { ...index, ef: 8 } }]);
    const m = section.getByRole("textbox", { name: "M" });
    await app.user.clear(m);
    await app.user.type(m, "99");
    expect(m).toHaveAccessibleDescription(/too large/);
    await app.user.clear(m);
    await app.user.type(m, "4.5");
    expect(m).toHaveAccessibleDescription(/whole number/);
    expect(app.session.commands.filter(({ kind }) => kind !== "setSearchIndex")).toEqual([]);
  });

  it("estimates memory use for a large imported data set, before and after it is enabled", async () => {
    const dataset = { file: "a.csv", bytes: 1, digest: "0000000000000000", rows: 100_000, dimension: 128 } as const;
    const over = (frame: Frame): Frame => ({
      ...frame,
      config: { ...frame.config, workload: { ...frame.config.workload, dataset } },
    });
    const { app, section } = await settingsOf(over(healthyTrio));
    expect(await section.findByText(/^Indexing this many vectors takes about 6\d\d MB/)).toBeVisible();
    await app.emit(over(indexed({ ...index, replicas: [r1] })));
    expect(await section.findByText(/takes about 2\d\d MB/)).toBeVisible();
    await app.emit(indexed());
    expect(section.queryByText(/takes about/)).toBeNull();
  });

  it("can be enabled per replica, but needs at least one", async () => {
    const { app, section } = await settingsOf(indexed());
    await app.user.click(section.getByRole("button", { name: "r2", pressed: true }));
    expect(app.session.commands).toEqual([{ kind: "setSearchIndex", index: { ...index, replicas: [r1, r3] } }]);
    await app.emit(indexed({ ...index, replicas: [r3] }));
    expect(section.getByRole("button", { name: "r3", pressed: true })).toHaveAttribute("aria-disabled", "true");
    await app.emit(indexed({ ...index, replicas: [r1, r3] }));
    await app.user.click(section.getByRole("button", { name: "r2", pressed: false }));
    expect(app.session.commands.at(-1)).toEqual({ kind: "setSearchIndex", index });
  });

  it("reports recall, layer sizes and disagreements between identical replicas", async () => {
    const { section } = await settingsOf(indexed());
    const rows = within(await section.findByRole("table")).getAllByRole("row");
    expect(
      rows.slice(1).map((row) =>
        within(row)
          .getAllByRole("cell")
          .map((cell) => cell.textContent),
      ),
    ).toEqual([
      ["0.897", "1 / 15 / 240, 2 deleted"],
      ["1.000", "exact"],
      ["down", ""],
    ]);
    expect(section.getByText(/r1, r2 hold the same items but return different results for 2 of 32/)).toBeVisible();
    expect(section.getByRole("status")).toHaveTextContent(/^Identical replicas disagree$/);
    expect(section.getByText(/uniform random vectors in many dimensions, .* about 0\.6/)).toBeVisible();
  });
});

describe("a query on which identical replicas disagree", () => {
  it("opens in the search panel with the report's k", async () => {
    const { app, section } = await settingsOf(indexed());
    await app.user.click(await section.findByText(/different results for 2 of 32/));
    const questions = within(section.getByRole("list", { name: "Queries with different results" }));
    expect(questions.getAllByRole("button").map(({ textContent }) => textContent)).toEqual([
      "Larch trail shoe",
      "Wren tent",
    ]);
    await app.user.click(questions.getByRole("button", { name: "Wren tent" }));
    const { query, panel, searchK } = app.store.getState();
    expect({ label: query.label, panel, searchK }).toEqual({
      label: "similar to Wren tent",
      panel: "search",
      searchK: 10,
    });
  });

  it("comes with a warning when ef is below k", async () => {
    const { app, section } = await settingsOf(indexed());
    expect(section.queryByText(/^ef is below/)).toBeNull();
    await app.emit(indexed({ ...index, ef: 4 }));
    expect(section.getByText(/^ef is below 10, .* may find fewer/)).toBeVisible();
  });
});

describe("building an index", () => {
  it("shows progress and can be cancelled", async () => {
    const app = await renderPanel({ beside: <StageCards />, frame: healthyTrio });
    await app.emit({ indexProgress: { done: 3_200, total: 30_000, canCancel: true } });
    const card = within(await screen.findByRole("region", { name: "Building search indexes" }));
    expect(card.getByText(/3,200 of 30,000/)).toBeVisible();
    expect(card.getByRole("progressbar", { name: "Items indexed" })).toHaveAttribute("value", "3200");
    // The announcement omits the changing count.
    expect(card.getByRole("status")).toHaveTextContent(/^Building search indexes$/);
    await app.user.click(card.getByRole("button", { name: "Cancel" }));
    await app.emit();
    expect(screen.queryByRole("region", { name: "Building search indexes" })).toBeNull();
  });

  it("offers an undoable switch to exact search for the open run", async () => {
    const app = await renderPanel({ beside: <StageCards />, frame: indexed() });
    await app.emit({ indexProgress: { done: 1, total: 10_000, canCancel: false } });
    const card = within(await screen.findByRole("region", { name: "Building search indexes" }));
    await app.user.click(card.getByRole("button", { name: "Use exact search" }));
    expect(app.session.commands).toEqual([{ kind: "setSearchIndex", index: undefined }]);
    await app.emit({ indexProgress: undefined });
    expect(screen.getByText(/^Indexing was cancelled\. Every replica now uses exact search/)).toBeVisible();
    expect(screen.getByRole("button", { name: "Undo" })).toBeVisible();
    // A run that is still opening has its own Cancel button.
    await app.emit({
      indexProgress: { done: 1, total: 10_000, canCancel: true },
      loadProgress: { reachedAt: seconds(1), end: seconds(5) },
    });
    const other = await screen.findByRole("region", { name: "Building search indexes" });
    expect(within(other).queryByRole("button")).toBeNull();
  });
});

describe("the search path", () => {
  it("is shown as a diagram and a list for indexed replicas", async () => {
    const app = await renderPanel({
      beside: <StageCards />,
      frame: indexed({ ...index, replicas: [r1, r2] }),
      comparison,
    });
    app.session.searchPathNow = path;
    await act(async () =>
      app.store.getState().chooseQuery({
        text: "shoe",
        label: "shoe",
        vector: new Float32Array([1]),
        itemId: undefined,
        problem: undefined,
      }),
    );
    await app.user.click(await screen.findByRole("button", { name: "Ranks and options" }));
    const way = within(await screen.findByRole("region", { name: "Search path" }));
    const sentence = "Visited 57 of 240 nodes, starting from p-294 in layer 2, kept the best 64 and returned 2.";
    expect(await way.findByRole("img", { name: sentence })).toBeVisible();
    await app.user.click(way.getByText("Step by step"));
    expect(way.getAllByRole("listitem").map((item) => item.textContent)).toEqual([
      "Layer 2: p-294 0.100",
      "Layer 1: p-012 0.400",
      "Layer 0: p-012 0.400",
      "Layer 0: p-099 0.600, deleted or replaced (used only for routing)",
      "Layer 0: p-007 0.900",
    ]);
    const choice = way.getByRole("combobox", { name: "Index of replica" });
    expect(
      within(choice)
        .getAllByRole("option")
        .map((option) => option.textContent),
    ).toEqual(["r1", "r2"]);
  });

  const answersOf = (alive: boolean) => [{ replicaId: r1, alive, neighbours: [], vectorCount: 240 }];

  async function shown(searchPath: () => Promise<SearchPath | undefined>, alive = true) {
    const app = await renderPanel({
      beside: <StageCards />,
      frame: indexed({ ...index, replicas: [r1] }),
      comparison: { ...comparison, answers: answersOf(alive) },
    });
    app.session.answers.searchPath = searchPath;
    await act(async () =>
      app.store.getState().chooseQuery({
        text: "shoe",
        label: "shoe",
        vector: new Float32Array([1]),
        itemId: undefined,
        problem: undefined,
      }),
    );
    await app.user.click(await screen.findByRole("button", { name: "Ranks and options" }));
    return within(await screen.findByRole("region", { name: "Search path" }));
  }

  it("distinguishes loading, failure, exact search and a crashed replica", async () => {
    expect(
      await (await shown(() => new Promise(() => undefined))).findByText("Loading r1’s search path…"),
    ).toBeVisible();
    cleanup();
    const failed = await shown(() => Promise.reject(new Error("the line is broken")));
    expect(await failed.findByText("Could not load r1’s search path: the line is broken")).toBeVisible();
    cleanup();
    const exact = await shown(() => Promise.resolve(undefined));
    expect(await exact.findByText("r1 scans every searchable item.")).toBeVisible();
    cleanup();
    const down = await shown(() => Promise.resolve(undefined), false);
    expect(await down.findByText("r1 is down.")).toBeVisible();
  });

  it("draws one mark per step, even if an id appears twice in a layer", async () => {
    const error = vi.spyOn(console, "error");
    const twice = { layer: 0, id: "p-007", score: 0.9, isDead: true, parentStep: undefined, scoredNodes: [] };
    const way = await shown(() => Promise.resolve({ ...path, steps: [...path.steps, twice] }));
    const picture = await way.findByRole("img");
    expect(picture.querySelectorAll(".search-path-mark")).toHaveLength(6);
    expect(error).not.toHaveBeenCalled();
    error.mockRestore();
  });
});

describe("the report", () => {
  it("is polled less often as the data set grows", () => {
    expect([0, 240, 5_000, 20_000, 1_000_000].map(reportInterval)).toEqual([1_000, 1_000, 1_000, 4_000, 20_000]);
  });
});
