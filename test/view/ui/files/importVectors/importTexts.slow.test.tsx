// Imports texts through the dialog, and types queries and writes for them.

import { act, screen, waitFor } from "@testing-library/react";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import {
  getLoadedDataset,
  registerLoadedTable,
  unloadAllBut,
} from "../../../../../src/data/datasets/loadedDatasets.ts";
import type { EmbeddingService } from "../../../../../src/data/texts/embeddingService.ts";
import { lexicalEmbedder, type TextEmbedder } from "../../../../../src/data/texts/textEmbedder.ts";
import { embedTextFile } from "../../../../../src/data/texts/textFile.ts";
import { setTextQuery } from "../../../../../src/view/controllers/search/search.ts";
import { EMPTY_QUERY } from "../../../../../src/view/store/search/searchState.ts";
import "../../../../../src/view/ui/files/importVectors/ImportDialog.tsx";
import { NO_TRAFFIC } from "../../../../../src/view/store/traffic.ts";
import { installFileDrop, openFile } from "../../../../../src/view/ui/shell/share/openFile.ts";
import { restoreSearch } from "../../../../../src/view/ui/shell/share/savedSearch.ts";
import releasedRuns from "../../../../released/texts.json";
import { aConfig, aFrame, healthyTrio } from "../../../../support/frames.ts";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";
import { PollingPanel } from "../../../../support/renderPanel.tsx";
import type { RenderedPart, RenderOptions } from "../../../../support/renderPart.tsx";
import { createInlineEmbedding, FAQ_CSV, NO_MODEL, standInModel } from "../../../../support/sampleTexts.ts";
import { sampleJsonLines } from "../../../../support/sampleVectorFiles.ts";

afterEach(() => unloadAllBut([]));

const withModel = () => createInlineEmbedding(async () => standInModel);

function withSlowModel() {
  let finish = (_model: TextEmbedder): void => undefined;
  const model = new Promise<TextEmbedder>((resolve) => {
    finish = resolve;
  });
  const service = { ...createInlineEmbedding(() => model), cancel: vi.fn() };
  // The service answers in order, so earlier calls are done once this one is.
  const load = () =>
    act(async () => {
      finish(standInModel);
      await service.embedWithModel("last");
    });
  return { service, load };
}

async function renderPage(options: RenderOptions) {
  const app = await renderDialogs(options);
  // A page unloads unused vectors after a delay, which must not hit the vectors of a later test.
  onTestFinished(() => {
    app.session.inputs = () => Promise.reject(new Error("The test has ended."));
  });
  return app;
}

async function drop(text: string, embeddingService = createInlineEmbedding(), name = "faq.csv") {
  const app = await renderPage({ embeddingService });
  await act(() => openFile(app.services, new File([text], name)));
  await screen.findByRole("button", { name: "Start the run" });
  return app;
}

async function click({ user }: RenderedPart, ...names: string[]) {
  for (const name of names) await user.click(await screen.findByRole("button", { name }));
}

async function start(app: RenderedPart) {
  await click(app, "Start the run");
  await waitFor(() => expect(app.session.opened).toHaveLength(1));
  return app.session.opened[0]?.inputs.config.workload;
}

describe("importing texts", () => {
  it("works without the model, and says that it matches words and how to get the model", async () => {
    const app = await drop(FAQ_CSV);
    expect(screen.getByText(/"question" and "answer"/)).toBeVisible();
    await waitFor(() => expect(screen.getByText(/matches words/)).toHaveTextContent(NO_MODEL));
    expect(await start(app)).toMatchObject({ writesPerSecond: 0, dataset: { rows: 10, embedder: "lexical" } });
  });

  it("starts with Meaning if the site has the model, and names the download before it begins", async () => {
    const load = vi.fn(async () => standInModel);
    const app = await drop(FAQ_CSV, createInlineEmbedding(load));
    expect(screen.getByRole("button", { name: "Meaning", pressed: true })).toBeVisible();
    expect(screen.getByText(/downloads 39 MB/)).toBeVisible();
    expect(load).not.toHaveBeenCalled();
    expect(await start(app)).toMatchObject({ dataset: { embedder: "minilm", textVersion: 2 } });
  });

  it("keeps the choice of Words for other columns, but not for another file", async () => {
    const app = await drop(FAQ_CSV, withModel());
    await click(app, "Words", "Choose columns…", "Apply");
    expect(await screen.findByRole("button", { name: "Words", pressed: true })).toBeVisible();
    await act(() => openFile(app.services, new File([FAQ_CSV], "other.csv")));
    expect(await screen.findByRole("button", { name: "Meaning", pressed: true })).toBeVisible();
  });

  it("starts with Words for a script that the model cannot read, and says why", async () => {
    const app = await drop("ห้องสมุดเปิดกี่โมง\nพิมพ์รายงานได้ที่ไหน", withModel(), "faq.txt");
    expect(screen.getByRole("button", { name: "Words", pressed: true })).toBeVisible();
    expect(screen.getByText(/cannot read/)).not.toHaveTextContent("Choose Meaning");
    await click(app, "Meaning");
    expect(screen.getByText(/cannot read/)).toHaveTextContent("Words suits this file better");
  });

  it("shows escaped markup as text", async () => {
    await drop('id,text\n1,"<p>Type &lt;img src=x&gt; <b>here</b></p><img src=x>"\n2,Stop if a < b\n');
    const rows = screen.getByRole("table", { name: "First rows" });
    expect(rows).toHaveTextContent(/Type <img src=x> here.*Stop if a < b/);
    expect(rows.querySelector("img, b")).toBeNull();
  });

  it("says how to export a Chroma collection when a folder is dropped", async () => {
    const app = await renderPage({});
    onTestFinished(installFileDrop(app.services));
    const items = [{ kind: "file", webkitGetAsEntry: () => ({ isDirectory: true }) }];
    const dataTransfer = { types: ["Files"], files: [new File([], "chroma")], items };
    act(() => void window.dispatchEvent(Object.assign(new Event("drop"), { dataTransfer })));
    expect(await screen.findByText(/chroma is a folder.*collection\.get/)).toBeVisible();
  });

  it("finds the column that the model embedded, and takes its texts", async () => {
    const rows = ["red boots", "blue tent", "old lamp"].map(async (content, row) => ({
      id: row,
      title: `Offer number ${row}`,
      content,
      embedding: Array.from((await standInModel.embed(content)).vector),
    }));
    const app = await drop(JSON.stringify(await Promise.all(rows)), withModel(), "items.json");
    await click(app, "Check with the model");
    expect(await screen.findByText(/These vectors were made by all-MiniLM/)).toBeVisible();
    expect(screen.getByRole("table", { name: "First rows" })).toHaveTextContent("blue tent");
    expect(await start(app)).toMatchObject({ dataset: { textColumn: "content", queryEmbedder: "minilm" } });
  });

  it("opens a run of 0.8.0 with the items that it had", async () => {
    const { name = "", text = "", file = "", texts } = releasedRuns[0] ?? {};
    const app = await renderPage({ embeddingService: withModel() });
    await act(() => openFile(app.services, new File([file], "run.json")));
    await screen.findByText("A file is missing");
    await act(() => openFile(app.services, new File([text], name)));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { items } = getLoadedDataset(JSON.parse(file).workload.dataset);
    expect(items.map(({ drafts }) => drafts[0]?.text)).toEqual(texts);
    expect(items[0]?.drafts[0]?.embedding).toHaveLength(256);
  });

  it("keeps the preview and the run if the model is missing", async () => {
    const app = await drop(FAQ_CSV);
    await click(app, "Meaning", "Start the run");
    expect(await screen.findByRole("button", { name: "Start the run", description: NO_MODEL })).toHaveFocus();
    expect(screen.getByRole("table", { name: "First rows" })).toBeVisible();
    expect(app.session.opened).toEqual([]);
  });

  it("keeps the preview and the run after Cancel", async () => {
    const { service, load } = withSlowModel();
    const app = await drop(FAQ_CSV, service);
    await click(app, "Meaning", "Start the run", "Cancel");
    expect(service.cancel).toHaveBeenCalledOnce();
    await load();
    expect(screen.getByRole("button", { name: "Meaning", pressed: true })).toBeVisible();
    expect(app.session.opened).toEqual([]);
  });

  it("shows the time left", async () => {
    const embedFile: EmbeddingService["embedFile"] = (_file, _name, report) =>
      new Promise(() => report({ step: "texts", fraction: 0.25, secondsLeft: 170 }));
    await click(await drop(FAQ_CSV, { ...withModel(), embedFile }), "Start the run");
    expect(screen.getByText("25%, about 3 minutes left")).toBeVisible();
  });

  it("embeds the chosen column with the chosen embedder, and counts the texts that were cut", async () => {
    const app = await drop(`${FAQ_CSV}long,Why?,${"because ".repeat(300)}\n`, withModel());
    await click(app, "Meaning", "Choose columns…");
    await app.user.keyboard("{Control>}a{/Control}answer{Enter}");
    expect(await start(app)).toMatchObject({ dataset: { textColumn: "answer", embedder: "minilm" } });
    expect(await screen.findByText(/1 long text was cut/)).toBeVisible();
  });

  it("offers a sample above 2,000 rows", async () => {
    const lines = Array.from({ length: 2_001 }, (_, at) => `Course number ${at} is open`);
    const app = await drop(lines.join("\n"), withModel(), "courses.txt");
    await click(app, "Import the first 2,000 rows", "Import all rows", "Import every 2nd row");
    expect(await start(app)).toMatchObject({ dataset: { rows: 1_001, sample: { every: 2 } } });
  });

  it("proposes the texts of a price list, and reads its numbers only on request", async () => {
    const app = await drop("name,price,rating\nDill pickle,3.5,4.1\nStraw broom,12.9,3.2\nTin cup,6.5,4.8\n");
    expect(screen.getByRole("columnheader", { name: "Text to embed" })).toBeVisible();
    await click(app, "Choose columns…");
    await app.user.selectOptions(screen.getByLabelText("Source of the vectors"), "vectors");
    await click(app, "Apply");
    expect(await start(app)).toMatchObject({ dataset: { dimension: 2 } });
  });

  it.each([
    ["the model", 1, /gives the same vectors/, "minilm"],
    ["another model", -1, /gives other vectors/, undefined],
  ])("checks vectors from %s before it allows typed queries", async (_, sign, verdict, expected) => {
    const rows = ["red boots", "blue tent", "old lamp"].map(async (text) => ({
      text,
      embedding: Array.from((await standInModel.embed(text)).vector, (value) => sign * value),
    }));
    const app = await drop(JSON.stringify(await Promise.all(rows)), withModel(), "items.json");
    await click(app, "Check with the model");
    expect(await screen.findByText(verdict)).toBeVisible();
    const dataset = (await start(app))?.dataset;
    expect(typeof dataset === "object" && dataset.queryEmbedder).toBe(expected);
  });
});

async function openRun(embedder: TextEmbedder, embeddingService: EmbeddingService) {
  const file = { source: { file: "a.txt", bytes: 20 }, ids: ["0", "1"], texts: ["red boots", "blue tent"] };
  const { table } = await embedTextFile(file, embedder);
  registerLoadedTable(table);
  const config = { ...aConfig(3), workload: { ...aConfig(3).workload, ...NO_TRAFFIC, dataset: table.data } };
  const app = await renderPage({
    beside: <PollingPanel />,
    frame: aFrame({ config, clients: healthyTrio.clients }),
    embeddingService,
  });
  return { ...app, table, field: await screen.findByRole("textbox", { name: "Search items" }) };
}

describe("a run of texts", () => {
  it.each([lexicalEmbedder, standInModel])("embeds queries and new items with $name", async (embedder) => {
    const app = await openRun(embedder, withModel());
    const { vector } = await embedder.embed("hat");
    await app.user.type(app.field, "hat{Enter}");
    await waitFor(() => expect(app.session.searches.at(-1)).toEqual(vector));
    act(() => app.store.getState().openWritePanel());
    await click(app, "New item", "Send write");
    await waitFor(() => expect(screen.getByLabelText("Text")).toHaveAccessibleDescription(/at least one word/));
    await app.user.type(screen.getByLabelText("Text"), "hat");
    await click(app, "Send write");
    await waitFor(() => expect(app.session.commands).toMatchObject([{ draft: { values: vector } }]));
  });

  it("starts with all rows, unlike a run of the same vectors without an embedder", async () => {
    const { data } = (await openRun(lexicalEmbedder, withModel())).table;
    expect([data, { ...data, embedder: undefined }].map((one) => getLoadedDataset(one).initialCount)).toEqual([2, 1]);
  });

  it("changes from words to meaning without the file", async () => {
    const app = await openRun(lexicalEmbedder, withModel());
    await app.user.type(app.field, "hat{Enter}");
    await click(app, "Search by meaning…");
    expect(await start(app)).toMatchObject({ dataset: { file: "a.txt", embedder: "minilm", dimension: 384 } });
    await app.emit({ runId: 9, config: app.session.opened[0]?.inputs.config ?? aConfig(3) });
    await waitFor(() => expect(app.store.getState().query.vector).toHaveLength(384));
  });

  it("says that the model cannot read a query in another script", async () => {
    const { user, field } = await openRun(standInModel, withModel());
    await user.type(field, "电脑{Enter}");
    expect(await screen.findByText(/cannot read this query/)).toBeVisible();
  });

  it("keeps the text and offers the search by item if the model is missing", async () => {
    const { user, field } = await openRun(standInModel, createInlineEmbedding());
    await user.type(field, "hat{Enter}");
    await waitFor(() => expect(field).toHaveAccessibleDescription(NO_MODEL));
    expect(field).toHaveValue("hat");
    expect(await screen.findByRole("textbox", { name: "Search by item" })).toBeVisible();
  });

  it.each(["query", "dataset"])("drops a slow embedding after the %s has changed", async (changed) => {
    const { service, load } = withSlowModel();
    const app = await openRun(standInModel, service);
    act(() => void setTextQuery(app.services, "hat"));
    expect(screen.getByText(/^Waiting for all-MiniLM/)).toBeVisible();
    act(() =>
      changed === "query"
        ? app.store.getState().chooseQuery(EMPTY_QUERY)
        : app.store.patchState({ config: aConfig(3) }),
    );
    await load();
    expect(app.store.getState()).toMatchObject({ query: { text: "" }, search: { pendingText: undefined } });
  });

  it("sends nothing if the text changes while the model loads", async () => {
    const { service, load } = withSlowModel();
    const app = await openRun(standInModel, service);
    const { vector } = await standInModel.embed("old");
    act(() => app.store.getState().chooseQuery({ ...EMPTY_QUERY, text: "old", label: "old", vector }));
    await app.user.type(app.field, "hat");
    await click(app, "Send from c1");
    await app.user.type(app.field, "cap");
    await load();
    await click(app, "Send from c1");
    await waitFor(() => expect(app.session.commands).toMatchObject([{ kind: "search", text: "cap" }]));
  });

  it("gives the next dataset its traffic back", async () => {
    const app = await openRun(lexicalEmbedder, withModel());
    await act(() => openFile(app.services, new File([sampleJsonLines()], "items.jsonl")));
    expect((await start(app))?.writesPerSecond).toBeGreaterThan(0);
  });

  it("restores a link's query without loading the model", async () => {
    const load = vi.fn(async () => standInModel);
    const app = await openRun(standInModel, createInlineEmbedding(load));
    await act(() => restoreSearch(app.services, { text: "hat", page: "results" }));
    expect(screen.getByText(/^Press Enter/)).toBeVisible();
    expect(load).not.toHaveBeenCalled();
    await app.user.type(app.field, "{Enter}");
    await waitFor(() => expect(app.store.getState().query.vector).toHaveLength(384));
  });
});
