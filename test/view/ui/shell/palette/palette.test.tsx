// Tests the command palette and the glossary.
import { act, screen, waitFor, within } from "@testing-library/react";
import axe from "axe-core";
import { describe, expect, it } from "vitest";
import { DEFAULT_CONTROLLER } from "../../../../../src/model/protocol/controller/controller.ts";
import { ACTIONS } from "../../../../../src/view/ui/shared/actions/actions.ts";
import { buildActionItems, buildViewItems } from "../../../../../src/view/ui/shell/palette/actionItems.ts";
import { buildPaletteGroups, searchPalette } from "../../../../../src/view/ui/shell/palette/paletteGroups.ts";
import { buildSettingItems } from "../../../../../src/view/ui/shell/palette/settingItems.ts";
import { loadCatalogRows, searchCatalog } from "../../../../../src/view/ui/teaching/catalog/catalogRows.ts";
import { rankMatches } from "../../../../../src/view/ui/teaching/glossary/rankMatches.ts";
import { aConfig } from "../../../../support/frames.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { renderPanel } from "../../../../support/renderPanel.tsx";
import { renderPart } from "../../../../support/renderPart.tsx";

const catalogRows = loadCatalogRows();

const CTRL_K = "{Control>}k{/Control}";

async function openPalette(query: string) {
  const app = await renderApp({ shows: "plain" });
  await app.user.keyboard(CTRL_K);
  await waitFor(() => expect(screen.getByRole("combobox", { name: /^Search actions/ })).toHaveFocus());
  await app.user.keyboard(query);
  return app;
}

describe("the command palette", () => {
  it("acts on a named replica, even if the user types before it has loaded", async () => {
    const { user, session, store } = await renderApp({ shows: "plain" });
    await user.keyboard(`${CTRL_K}isolate r2{Enter}`);
    await waitFor(() => expect(session.commands).toEqual([{ kind: "isolate", replicaId: 2 }]));
    expect(store.getState()).toMatchObject({ dialog: undefined, showsMarks: false });
  });

  it("opens from a text field, and returns the focus there", async () => {
    const { user } = await renderApp();
    const field = await screen.findByRole("textbox", { name: /^Search/ });
    await user.type(field, CTRL_K);
    await waitFor(() => expect(screen.getByRole("combobox", { name: /^Search actions/ })).toHaveFocus());
    await user.keyboard("x{Escape}");
    await waitFor(() => expect(field).toHaveFocus());
  });

  it("does not replace a dialog with unfinished work", async () => {
    const { user, store } = await renderApp();
    await user.keyboard(`p${CTRL_K}`);
    expect(store.getState()).toMatchObject({ panel: "partition", sheetOpen: true });
  });

  it("says why an action is unavailable, and stays open", async () => {
    const { session } = await openPalette("heal the network{Enter}");
    expect(screen.getByRole("option", { name: /^Heal the network.*There is no partition/ })).toHaveAttribute(
      "aria-disabled",
      "true",
    );
    expect(session.commands).toEqual([]);
  });

  it.each([
    ["packet loss", "0"],
    ["read policy", "any"],
  ])("focuses the field for %s", async (name, value) => {
    await openPalette(`${name}{Enter}`);
    await waitFor(() => expect(document.activeElement).toHaveValue(value));
  });

  it("starts a puzzle", async () => {
    const { store } = await openPalette("puzzle 1{Enter}");
    await waitFor(() => expect(store.getState().lesson?.name).toBe("two-leaders"));
  });

  it("shows a definition in the glossary, without axe violations", async () => {
    const { user } = await openPalette("split brain");
    const findViolations = async (name: string) =>
      (await axe.run(await screen.findByRole("dialog", { name }), { rules: { "color-contrast": { enabled: false } } }))
        .violations;
    expect(await findViolations("Commands")).toEqual([]);
    await user.click(within(screen.getByRole("group", { name: "Glossary" })).getByText("Split brain"));
    expect(await findViolations("Glossary")).toEqual([]);
    expect(screen.getAllByRole("term")[0]).toHaveTextContent("Split brain");
  });
});

describe("the palette's search", () => {
  it("ranks titles above synonyms, and synonyms above descriptions", () => {
    const items = [
      { title: "Apple", description: "Not a plum", synonyms: [] },
      { title: "Damson", description: "", synonyms: ["plum"] },
      { title: "Pear", description: "", synonyms: [] },
      { title: "Red plum", description: "", synonyms: [] },
      { title: "Plum", description: "", synonyms: [] },
    ];
    expect(rankMatches(items, " PLUM").map(({ item }) => item.title)).toEqual(["Plum", "Red plum", "Damson", "Apple"]);
  });

  it.each([
    ["cut", ["Partition the network…", "Isolate r1", "Heal the network", "The CAP trade-off"]],
    ["split brain", ["r2: Leadership › Force promotion", "Check quorum", "Create two leaders", "Forced promotion"]],
    ["CAP", ["Replication mode…", "Partitions and split brain", "The CAP trade-off"]],
    ["strong consistency", ["Read policy", "Reading from a deposed leader"]],
    ["idempotent", ["Write panel", "Packet loss"]],
    ["node", ["Replica", "Kill r1"]],
    ["importing vectors", ["Import vectors…"]],
    ["partitioning the network", ["Partition the network…"]],
    ["isolating r1", ["Isolate r1"]],
    ["import", ["Import vectors…"]],
  ])("finds what %s refers to", async (query, titles) => {
    const { store } = await renderPart(<div />);
    const results = searchPalette(buildPaletteGroups(store.getState(), undefined), query);
    expect(results.flatMap(({ items }) => items.map(({ item }) => item.title))).toEqual(expect.arrayContaining(titles));
  });

  it.each([
    ["continent", "Geo-replication"],
    ["What if a replica is on another continent?", "Geo-replication"],
    ["four replicas", "Fault tolerance"],
    ["shard down", "Scatter-gather queries"],
    ["What happens when a shard goes down?", "One leader per shard"],
    ["Why is my insert not found?", "Read-your-writes consistency"],
    ["Can a deleted item come back?", "Tombstones"],
    ["HNSW", "Two replicas, one HNSW search"],
    ["HNSW", "Vectors or indexes?"],
    ["HNSW", "Rebuilding an index"],
    ["Are vectors or indexes replicated?", "Vectors or indexes?"],
    ["new model", "Re-embedding"],
    ["more replicas for speed", "Read scaling"],
    ["Replication is not a backup", "An accidental delete"],
    ["Acknowledged but not searchable", "Index refreshes"],
  ])("finds the lesson for “%s” among a few, as the lessons dialog does", async (query, title) => {
    const { store } = await renderPart(<div />);
    const groups = searchPalette(buildPaletteGroups(store.getState(), undefined), query);
    const found = groups.find(({ name }) => name.startsWith("Lessons"))?.items.map(({ item }) => item.title);
    expect(found?.slice(0, 5)).toContain(title);
    expect(searchCatalog(catalogRows, query).map((row) => row.title)).toContain(title);
  });

  it("ignores filler words only beside other words", () => {
    const items = [{ title: "Plum", description: "A fruit", synonyms: [] }];
    const queries = ["what is a plum", "what is a pear", "what is"];
    expect(queries.map((query) => rankMatches(items, query).length)).toEqual([1, 0, 0]);
  });

  it("covers every action except those that only make sense as keys", async () => {
    const { store } = await renderPart(<div />);
    const titles = [...buildActionItems(store.getState(), undefined), ...buildViewItems(store.getState())].map(
      ({ title }) => title,
    );
    for (const { id, name } of ACTIONS) {
      const isKeyOnly = /^(select-|less$|more$|escape$|palette$)/.test(id);
      expect(
        titles.filter((title) => title === name),
        id,
      ).toHaveLength(isKeyOnly ? 0 : 1);
    }
  });

  it.each([
    ["quorum mode", { mode: "quorum" }],
    ["leaderless mode", { mode: "leaderless" }],
    ["a controller", { controller: DEFAULT_CONTROLLER }],
  ] as const)("offers exactly the settings that it can focus with %s", async (_, cluster) => {
    const { services, store, emit } = await renderPanel();
    await emit({ config: aConfig(3, cluster) });
    act(() => store.getState().setPanel("settings"));
    await screen.findByLabelText("Seed");
    const switcher = screen.getByRole("button", { name: "Settings: switch panel" });
    for (const { title, unavailable, perform } of buildSettingItems(store.getState())) {
      switcher.focus();
      await act(async () => perform(services));
      expect.soft(document.activeElement !== switcher, title).toBe(unavailable === undefined);
    }
  });
});
