// The dialog that places replicas in regions: what it says comes from the run that would start, and that run is what starts.
import { screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import axe from "axe-core";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { replicaId, replicaIds } from "../../../src/base/ids.ts";
import { millis, toMillis } from "../../../src/base/units.ts";
import { inputsOf, scenarioOf } from "../../../src/data/scenarios/scenarioOf.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import { defaultRun } from "../../../src/model/protocol/config.ts";
import { regionGaps, roundTrip } from "../../../src/model/protocol/roundTrips.ts";
import { freshRun } from "../../../src/view/store/runChange.ts";
import { draftOf, draftOfPlaces, placedRun } from "../../../src/view/ui/regions/draft.ts";
import { PLACES, pingBetween } from "../../../src/view/ui/regions/places.ts";
import "../../../src/view/ui/regions/RegionsDialog.tsx";
import { leadFrom } from "../../../src/view/page/runChanges.ts";
import { everyCase } from "../../support/cases.ts";
import { renderApp } from "../../support/renderApp.tsx";
import { tinyDataset } from "../../support/tinyDataset.ts";

async function openDialog(app: Awaited<ReturnType<typeof renderApp>>) {
  await app.user.click(screen.getByRole("tab", { name: "Settings" }));
  await app.user.click(await screen.findByRole("button", { name: /^Place the replicas/ }));
  return within(await screen.findByRole("dialog", { name: "Regions" }));
}

describe("the dialog for regions", () => {
  it("says what W costs and who may fail, and starts that run", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Three regions Virginia 1/ }));
    const costs = within(dialog.getByRole("region", { name: "What W costs" }));
    expect(costs.getAllByRole("listitem").map(({ textContent }) => textContent)).toEqual([
      "W 10 ms",
      "W 270.5 ms",
      "W 3236 ms",
    ]);
    expect(dialog.getByRole("status")).toHaveTextContent(
      "Any one of Virginia, Ireland and Singapore may go dark: writes go on.",
    );
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { config } = present(app.session.opened[0], "the run that was opened").inputs;
    expect(config.cluster.regions.map(({ name }) => name)).toEqual(["Virginia", "Ireland", "Singapore"]);
    expect(config.cluster.initialLeader).toBe(1);
    expect(config.cluster.electionTimeout).toEqual({ min: millis(1_200), max: millis(2_400) });
    expect(toMillis(roundTrip(config.network, replicaId(1), replicaId(3)))).toBe(236);
  });

  it("takes a press anywhere in a row for that row", async () => {
    const dialog = await openDialog(await renderApp());
    const two = dialog.getByRole("button", { name: /^Two regions/ });
    await userEvent.click(present(within(present(two.closest("tr"), "its row")).getAllByRole("cell")[0], "a cell"));
    expect(two).toHaveAttribute("aria-pressed", "true");
    expect(dialog.getByRole("button", { name: /^No regions/ })).toHaveAttribute("aria-pressed", "false");
  });

  it("starts nothing while a distance is wrong, and goes there", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Two regions/ }));
    await app.user.click(dialog.getByText("Other places, numbers and distances"));
    const apart = dialog.getByRole("textbox", { name: "Virginia – Ireland" });
    await app.user.clear(apart);
    await app.user.type(apart, "-5");
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    expect(apart).toHaveFocus();
    expect(apart).toBeInvalid();
    expect(app.session.opened).toEqual([]);
  });

  it.runIf(everyCase)("takes other places, counts, distances and leaders", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Two regions/ }));
    await app.user.click(dialog.getByText("Other places, numbers and distances"));
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Region 2" }), "Tokyo");
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Replicas in Tokyo" }), "3");
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "The leader begins in" }), "Tokyo");
    const apart = dialog.getByRole("textbox", { name: "Virginia – Tokyo" });
    expect(apart).toHaveValue("152");
    await app.user.clear(apart);
    await app.user.type(apart, "160");
    expect(dialog.getByRole("status")).toHaveTextContent("Without Tokyo no write is acknowledged.");
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { cluster, network } = present(app.session.opened[0], "the run that was opened").inputs.config;
    expect(cluster.regions.map(({ replicas }) => replicas)).toEqual([
      [1, 2],
      [3, 4, 5],
    ]);
    expect(cluster.initialLeader).toBe(3);
    expect(regionGaps(network, cluster.regions)).toEqual([{ between: [0, 1], roundTrip: millis(160) }]);
  });

  it("starts no more replicas than the page shows", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Two regions/ }));
    await app.user.click(dialog.getByText("Other places, numbers and distances"));
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Replicas in Ireland" }), "8");
    expect(dialog.getByRole("status")).toHaveTextContent("These are 10 replicas; the page shows at most 9.");
    const start = dialog.getByRole("button", { name: "Start" });
    expect(start).toHaveAttribute("aria-disabled", "true");
    await app.user.click(start);
    expect(app.session.opened).toEqual([]);
  });

  it("breaks no rule of accessibility", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByText("Other places, numbers and distances"));
    const rules = { "color-contrast": { enabled: false } };
    const { violations } = await axe.run(screen.getByRole("dialog"), { rules });
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`)).toEqual([]);
  });
});

describe("the leader of another region", () => {
  it("leads the same run from its beginning, up to the same instant", async () => {
    const app = await renderApp();
    await leadFrom(app.services, replicaId(2), "Ireland");
    const [opened] = app.session.opened;
    const { inputs, at } = await app.session.inputs();
    expect(opened).toMatchObject({ at, inputs: { config: { cluster: { initialLeader: 2 } } } });
    expect(opened?.inputs.commands).toEqual(inputs.commands);
    expect(await screen.findByText("The same run, but r2 in Ireland led from its beginning.")).toBeVisible();
  });

  it("leads to the end: leadership that was handed over before is not handed over again", async () => {
    const app = await renderApp();
    const { inputs, at } = await app.session.inputs();
    const heal = { at: millis(2), command: { kind: "heal" } } as const;
    const handOver = { at: millis(1), command: { kind: "transfer", replicaId: replicaId(1) } } as const;
    app.session.inputs = () => Promise.resolve({ inputs: { ...inputs, commands: [handOver, heal] }, at });
    await leadFrom(app.services, replicaId(2), "Ireland");
    expect(app.session.opened[0]?.inputs.commands).toEqual([heal]);
  });
});

describe("a run in regions", () => {
  const plan = draftOfPlaces(["Virginia", 2], ["Ireland", 2], ["Singapore", 1]);
  const config = placedRun(defaultRun(7), plan);

  it("survives its way through a scenario file", () => {
    const back = inputsOf(scenarioOf(freshRun(config), { at: millis(5_000), speed: 1 }));
    expect(back.ok ? back.value.config : back.problem).toEqual(config);
  });

  it.each([
    { rows: [3, 3], clients: 3 },
    { rows: [2, 2, 1], clients: 3 },
    { rows: [8, 1], clients: 3 },
    { rows: [1, 2, 1, 2, 3], clients: 5 },
  ])("has a client in each region, with $rows replicas", ({ rows, clients }) => {
    const draft = draftOfPlaces(...rows.map((count, at) => [present(PLACES[at], "a place"), count] as const));
    const run = placedRun(defaultRun(7), draft);
    const { regions, replicaCount } = run.cluster;
    expect(regions.map(({ replicas }) => replicas.length)).toEqual(rows);
    expect(new Set(regions.flatMap(({ replicas }) => replicas))).toEqual(new Set(replicaIds(replicaCount)));
    expect(run.workload.clients).toBe(clients);
    const homes = new InlineRun(run, tinyDataset).state.clients.map(({ home }) => home);
    for (const { name, replicas } of regions)
      expect(
        homes.some((home) => replicas.includes(home)),
        name,
      ).toBe(true);
    expect(placedRun(run, draftOf(run, run.cluster.initialLeader))).toEqual(run);
  });

  it("is drawn up again as it was", () => {
    expect(placedRun(config, draftOf(config, replicaId(1)))).toEqual(config);
  });
});

describe("measured places", () => {
  it("are equally far apart both ways, and every two were measured", () => {
    for (const [at, one] of PLACES.entries()) {
      for (const other of PLACES.slice(at + 1)) {
        expect(pingBetween(one, other), `${one} and ${other}`).toBeGreaterThan(20);
        expect(pingBetween(other, one)).toBe(pingBetween(one, other));
      }
    }
    expect(pingBetween("Virginia", "Atlantis")).toBeUndefined();
  });
});
