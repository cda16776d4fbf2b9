// Tests the side panel in a run with imported vectors.

import { act, screen, waitFor, within } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import {
  getLoadedDataset,
  registerLoadedTable,
  unloadAllBut,
} from "../../../../../src/data/datasets/loadedDatasets.ts";
import type { ImportedDataset } from "../../../../../src/model/protocol/dataset.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import { PollingPanel } from "../../../../support/renderPanel.tsx";
import { anUnwrittenItem } from "../../../../support/writePanel.ts";
import "../../../../../src/view/ui/files/importVectors/ImportDialog.tsx";
import "../../../../../src/view/ui/files/importVectors/SearchByItem.tsx";
import { submitReplicaCount } from "../../../../support/clusterForm.ts";
import { aConfig, aFrame, healthyTrio } from "../../../../support/frames.ts";
import { chooseMenuItem } from "../../../../support/menus.ts";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";
import { readVectorTable, sampleJsonLines } from "../../../../support/sampleVectorFiles.ts";
import { openSettings } from "../../../../support/settings.ts";

afterEach(() => {
  unloadAllBut([]);
});

function frameOf(dataset: ImportedDataset, replicas = 3): Frame {
  const config = aConfig(replicas);
  return aFrame({ config: { ...config, workload: { ...config.workload, dataset } } });
}

describe("a run with imported vectors", () => {
  it("searches by item, and explains why text queries are unavailable", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const { user, session } = await renderDialogs({ beside: <PollingPanel />, frame: frameOf(table.data) });
    expect(await screen.findByText(/Text search needs the model that produced these vectors/)).toBeVisible();
    expect(screen.queryByRole("textbox", { name: "Search products" })).toBeNull();
    await user.type(screen.getByRole("textbox", { name: "Search by item" }), "plain 4");
    const list = within(screen.getByRole("list", { name: "Matching items" }));
    await waitFor(() => expect(list.getAllByRole("button")).toHaveLength(1));
    await user.click(list.getByRole("button", { name: /row-47/ }));
    await waitFor(() => expect(session.searches.length).toBeGreaterThan(0));
    expect(session.searches[0]).toEqual(getLoadedDataset(table.data).items[47]?.drafts[0]?.embedding);
    expect(screen.getByText("similar to plain 47")).toBeVisible();
  });

  it("focuses the search field on /, and reports a failed search", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const { user, session } = await renderDialogs({ beside: <PollingPanel />, frame: frameOf(table.data) });
    session.answers.search = () => Promise.reject(new Error("no answer"));
    const field = await screen.findByRole("textbox", { name: "Search by item" });
    await user.keyboard("/");
    expect(field).toHaveFocus();
    await user.type(field, "plain 47{Enter}");
    expect(await screen.findByText("Could not query the replicas: no answer")).toBeVisible();
    expect(screen.queryByText(/searching…/)).toBeNull();
  });

  it("picks the best match with Enter, and moves through suggestions with the arrow keys", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const { user, session } = await renderDialogs({ beside: <PollingPanel />, frame: frameOf(table.data) });
    const field = await screen.findByRole("textbox", { name: "Search by item" });
    await user.type(field, "plain 47{Enter}");
    expect(await screen.findByText("similar to plain 47")).toBeVisible();
    expect(session.searches[0]).toEqual(getLoadedDataset(table.data).items[47]?.drafts[0]?.embedding);

    await user.type(screen.getByRole("textbox", { name: "Search by item" }), "row-1");
    const rows = within(await screen.findByRole("list", { name: "Matching items" })).getAllByRole("button");
    await user.keyboard("{ArrowDown}{ArrowDown}");
    expect(rows[1]).toHaveFocus();
    await user.keyboard("{ArrowUp}{ArrowUp}");
    expect(screen.getByRole("textbox", { name: "Search by item" })).toHaveFocus();
  });

  it("keeps a row's vector on update, and requires a vector for a new item", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const { user, session, emit } = await renderDialogs({
      beside: <PollingPanel />,
      frame: { ...frameOf(table.data), clients: healthyTrio.clients },
    });
    await user.click(screen.getByRole("button", { name: "View: Cluster" }));
    await chooseMenuItem(user, "Write");
    await user.type(await screen.findByRole("textbox", { name: "Find another item" }), "row-12");
    await user.click(await screen.findByRole("button", { name: /row-12/ }));
    const { payload, embedding: values } = getLoadedDataset(table.data).items[12]?.drafts[0] ?? {};
    await emit({ followedItem: anUnwrittenItem("row-12", payload, values) });
    await user.click(screen.getByRole("button", { name: "Rewrite" }));
    const text = screen.getByRole("textbox", { name: "Text" });
    expect(text).toHaveValue("東京 12");
    await user.clear(text);
    await user.type(text, "大阪");
    await user.click(screen.getByRole("button", { name: "Send write" }));
    await waitFor(() => expect(session.commands).toHaveLength(1));
    expect(session.commands[0]).toMatchObject({
      kind: "write",
      draft: { kind: "put", id: "row-12", values, payload: { kind: "row", name: "大阪", text: "大阪" } },
    });
    await user.click(screen.getByRole("button", { name: "New item" }));
    await user.type(screen.getByRole("textbox", { name: "Text" }), "mine");
    await user.click(screen.getByRole("button", { name: "Send write" }));
    expect(screen.getByRole("textbox", { name: "Vector" })).toHaveAccessibleDescription(/Paste 6 numbers/);
    await user.type(screen.getByRole("textbox", { name: "Vector" }), "3, 0, 0, 4, 0");
    await user.click(screen.getByRole("button", { name: "Send write" }));
    expect(screen.getByRole("textbox", { name: "Vector" })).toHaveAccessibleDescription(
      /5 numbers, but the dataset needs 6/,
    );
    await user.type(screen.getByRole("textbox", { name: "Vector" }), ", 0");
    await user.click(screen.getByRole("button", { name: "Send write" }));
    await waitFor(() => expect(session.commands).toHaveLength(2));
    expect(session.commands[1]).toMatchObject({
      draft: { id: "my-1", values: Float32Array.of(0.6, 0, 0, 0.8, 0, 0), payload: { text: "mine" } },
    });
  });

  it("shows the file's name in the settings, and offers to import another", async () => {
    const { data } = await readVectorTable("items.jsonl", sampleJsonLines());
    const { user, store } = await renderDialogs({ beside: <PollingPanel />, frame: frameOf(data) });
    await openSettings({ user, store }, "Run");
    expect(await screen.findByRole("combobox", { name: "Dataset" })).toHaveDisplayValue("items.jsonl");
    await user.click(screen.getByRole("button", { name: /Import vectors/ }));
    expect(await screen.findByRole("dialog", { name: "Import vectors or texts" })).toBeVisible();
  });

  it("finds the product page's item by text or id", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    registerLoadedTable(table);
    const comparison = { at: seconds(5), k: 5, trueNearest: [], answers: [], latestItems: [] };
    const { user, session, store } = await renderDialogs({
      beside: <PollingPanel />,
      frame: frameOf(table.data),
      comparison,
    });
    act(() => store.getState().openResult(undefined));
    expect(await screen.findByRole("article", { name: "größe 0" })).toBeVisible();
    await user.type(screen.getByRole("textbox", { name: "Find another item" }), "row-41");
    await user.click(await screen.findByRole("button", { name: /row-41/ }));
    expect(await screen.findByRole("article", { name: "☃ snow 41" })).toBeVisible();
    expect(session.searches.at(-1)).toEqual(getLoadedDataset(table.data).items[41]?.drafts[0]?.embedding);
  });

  it("estimates memory use before adding replicas to a large data set", async () => {
    const { data } = await readVectorTable("items.jsonl", sampleJsonLines());
    const { user, store } = await renderDialogs({
      beside: <PollingPanel />,
      frame: frameOf({ ...data, rows: 50_000, dimension: 384 }),
    });
    await openSettings({ user, store }, "Run");
    await submitReplicaCount(user, 5);
    expect(
      await screen.findByText(/with 5 replicas\. .* This many vectors will need about 1\.\d GB of memory\./),
    ).toBeVisible();
  });
});
