// A store that heals on the page: the countdown, the place of a new copy, and zones with the verbs of a machine.
import { screen, waitFor, within } from "@testing-library/react";
import { beforeEach, describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import type { ShardsConfig } from "../../../src/model/protocol/shards.ts";
import { zonesOf } from "../../support/healingStores.ts";
import { beOnDesk } from "../../support/phone.ts";
import { renderApp } from "../../support/renderApp.tsx";
import { pictureOfStore, storeConfig, watchedStore } from "../../support/stores.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import "../../../src/view/ui/shards/ShardGrid.tsx";
import "../../../src/view/ui/shards/ShardWords.tsx";

beforeEach(beOnDesk);

/** The page with a store whose first machine died one second ago. */
async function shown(shards: Partial<ShardsConfig>) {
  const run = watchedStore(storeConfig(1, shards), tinyDataset);
  run.runUntil(seconds(0.2));
  run.command({ kind: "crash", replicaId: replicaId(1) });
  run.runUntil(seconds(1.2));
  const app = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
  return { ...app, table: within(await screen.findByRole("table", { name: /^A row is a shard/ })) };
}

describe("a store that heals", () => {
  it("counts down for a dead machine, and keeps a place for each new copy", async () => {
    const { table } = await shown({ healAfter: seconds(10) });
    expect(table.getByRole("columnheader", { name: /^m1 down, given up in\s?9 s$/ })).toBeVisible();
    expect(table.getAllByText("2 of 3")).toHaveLength(3);
    expect(table.getAllByText("the place for a new copy")).toHaveLength(3);
  });

  it("marks the copies that it has made", async () => {
    const { table } = await shown({ healAfter: seconds(0.4) });
    expect(table.getAllByText("new")).toHaveLength(3);
    expect(table.queryByText("2 of 3")).toBeNull();
  });

  it("kills the machine that was chosen, whichever copy of the first shard has its number", async () => {
    const { table, user, session } = await shown({ zones: zonesOf([1, 2], [3, 4], [5, 6]) });
    await user.click(table.getByRole("button", { name: /^m2/ }));
    await user.click(await screen.findByRole("menuitem", { name: "Kill" }));
    await waitFor(() => expect(session.commands).toEqual([{ kind: "crash", replicaId: 2 }]));
  });

  it.each([
    [10, true],
    [0.4, false],
  ])("warns of a restart of all only while a dead machine has copies: healing after %s s", async (wait, warns) => {
    const { table, user } = await shown({ healAfter: seconds(wait) });
    await user.click(table.getByRole("button", { name: /^m2/ }));
    const entry = await screen.findByRole("menuitem", { name: /^Restart all/ });
    expect(entry.textContent?.includes("A machine is away. The restart may have to wait for it.")).toBe(warns);
  });

  it("shows beforehand what a dark zone stops, and kills its machines from its menu", async () => {
    const { table, user, session } = await shown({ healAfter: seconds(10), zones: zonesOf([1, 2], [3, 4], [5, 6]) });
    await user.click(screen.getByRole("button", { name: "What if a zone goes dark?" }));
    await user.click(table.getByRole("button", { name: "Zone b" }));
    expect(table.getAllByText("no more saves")).toHaveLength(3);
    await user.click(table.getByRole("button", { name: "Zone b" }));
    await user.click(await screen.findByRole("menuitem", { name: "Kill its machines" }));
    await waitFor(() => expect(session.commands).toEqual([3, 4].map((id) => ({ kind: "crash", replicaId: id }))));
  });
});
