// Tests the Regions dialog, and that the run it starts matches its preview.
import { render, screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import axe from "axe-core";
import { describe, expect, it } from "vitest";
import { present } from "../../../../../src/base/assert.ts";
import { replicaId, replicaIds } from "../../../../../src/base/ids.ts";
import { millis, toMillis } from "../../../../../src/base/units.ts";
import { runToScenario, scenarioToInputs } from "../../../../../src/data/scenarios/exportScenario.ts";
import { InlineRun } from "../../../../../src/model/cluster/inlineRun.ts";
import { defaultRun } from "../../../../../src/model/protocol/config/config.ts";
import { regionRoundTrips, roundTrip } from "../../../../../src/model/protocol/network/roundTrips.ts";
import { createRunInputs } from "../../../../../src/view/store/runInputs.ts";
import { AWS_REGIONS, pingBetween } from "../../../../../src/view/ui/shell/regions/awsRoundTrips.ts";
import { PresetTable } from "../../../../../src/view/ui/shell/regions/PresetTable.tsx";
import {
  applyRegionDraft,
  createRegionDraft,
  regionDraftFromConfig,
} from "../../../../../src/view/ui/shell/regions/regionDraft.ts";
import "../../../../../src/view/ui/shell/regions/RegionsDialog.tsx";
import { replayWithLeader } from "../../../../../src/view/controllers/runLifecycle.ts";
import { SidePanel } from "../../../../../src/view/ui/shell/panels/SidePanel.tsx";
import { isLongSuite } from "../../../../support/cases.ts";
import { compileInputs } from "../../../../support/compileInputs.ts";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";
import type { RenderedPart } from "../../../../support/renderPart.tsx";
import { openSettings } from "../../../../support/settings.ts";
import { tinyDataset } from "../../../../support/tinyDataset.ts";

async function openDialog(app: RenderedPart) {
  await openSettings(app, "Regions");
  await app.user.click(await screen.findByRole("button", { name: /^Set up regions/ }));
  return within(await screen.findByRole("dialog", { name: "Regions" }));
}

describe("the dialog for regions", () => {
  it("previews write latency and fault tolerance, then starts the run", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Three regions Virginia 1/ }));
    const costs = within(dialog.getByRole("region", { name: "Latency by write quorum" }));
    expect(costs.getAllByRole("listitem").map(({ textContent }) => textContent)).toEqual([
      "W 10 ms",
      "W 270.5 ms",
      "W 3236 ms",
    ]);
    expect(dialog.getByRole("status")).toHaveTextContent(
      "Any one of Virginia, Ireland and Singapore can fail without stopping writes.",
    );
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { config } = present(app.session.opened[0], "the run that was opened").inputs;
    expect(config.cluster.regions.map(({ name }) => name)).toEqual(["Virginia", "Ireland", "Singapore"]);
    expect(config.cluster.initialLeader).toBe(1);
    expect(config.cluster.electionTimeout).toEqual({ min: millis(1_200), max: millis(2_400) });
    expect(toMillis(roundTrip(config.network, replicaId(1), replicaId(3)))).toBe(236);
  });

  it.each([
    [{ preset: "patroni" }, /writes resume after about 3\d s recent writes may be lost$/],
    [{ mode: "quorum" }, /writes resume after about 1.2 s to 2.4 s$/],
    [{ mode: "leaderless" }, /writes continue$/],
  ])("says what a region's failure costs with %j", (cluster, text) => {
    render(<PresetTable config={compileInputs({ cluster }).config} planned={undefined} onChoose={() => undefined} />);
    expect(screen.getByRole("row", { name: /^Three regions Virginia 1/ })).toHaveTextContent(text);
  });

  it("selects a preset on a click anywhere in its row", async () => {
    const dialog = await openDialog(await renderDialogs({ beside: <SidePanel /> }));
    const two = dialog.getByRole("button", { name: /^Two regions/ });
    await userEvent.click(present(within(present(two.closest("tr"), "its row")).getAllByRole("cell")[0], "a cell"));
    expect(two).toHaveAttribute("aria-pressed", "true");
    expect(dialog.getByRole("button", { name: /^No regions/ })).toHaveAttribute("aria-pressed", "false");
  });

  it("focuses an invalid round-trip field instead of starting", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Two regions/ }));
    await app.user.click(dialog.getByText("Custom regions and latencies"));
    const apart = dialog.getByRole("textbox", { name: "Virginia – Ireland" });
    await app.user.clear(apart);
    await app.user.type(apart, "-5");
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    expect(apart).toHaveFocus();
    expect(apart).toBeInvalid();
    expect(app.session.opened).toEqual([]);
  });

  it.runIf(isLongSuite)("accepts custom regions, replica counts, round trips and leader", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Two regions/ }));
    await app.user.click(dialog.getByText("Custom regions and latencies"));
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Region 2" }), "Tokyo");
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Replicas in Tokyo" }), "3");
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Initial leader’s region" }), "Tokyo");
    const apart = dialog.getByRole("textbox", { name: "Virginia – Tokyo" });
    expect(apart).toHaveValue("152");
    await app.user.clear(apart);
    await app.user.type(apart, "160");
    expect(dialog.getByRole("status")).toHaveTextContent("Without Tokyo, no write can be acknowledged.");
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { cluster, network } = present(app.session.opened[0], "the run that was opened").inputs.config;
    expect(cluster.regions.map(({ replicas }) => replicas)).toEqual([
      [1, 2],
      [3, 4, 5],
    ]);
    expect(cluster.initialLeader).toBe(3);
    expect(regionRoundTrips(network, cluster.regions)).toEqual([{ between: [0, 1], roundTrip: millis(160) }]);
  });

  it("rejects more replicas than the page can show", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Two regions/ }));
    await app.user.click(dialog.getByText("Custom regions and latencies"));
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Replicas in Ireland" }), "8");
    expect(dialog.getByRole("status")).toHaveTextContent(
      "That makes 10 replicas, but the browser version supports at most 9.",
    );
    const start = dialog.getByRole("button", { name: "Start" });
    expect(start).toHaveAttribute("aria-disabled", "true");
    await app.user.click(start);
    expect(app.session.opened).toEqual([]);
  });

  it("has no axe violations", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByText("Custom regions and latencies"));
    const rules = { "color-contrast": { enabled: false } };
    const { violations } = await axe.run(screen.getByRole("dialog"), { rules });
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`)).toEqual([]);
  });
});

describe("choosing a leader in another region", () => {
  it("replays the same commands to the same time with the new leader", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    await replayWithLeader(app.services, replicaId(2), "Ireland");
    const [opened] = app.session.opened;
    const { inputs, at } = await app.session.inputs();
    expect(opened).toMatchObject({ at, inputs: { config: { cluster: { initialLeader: 2 } } } });
    expect(opened?.inputs.commands).toEqual(inputs.commands);
    expect(await screen.findByText("Replayed with r2 in Ireland as the first leader.")).toBeVisible();
  });

  it("drops earlier leadership transfers from the replay", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const { inputs, at } = await app.session.inputs();
    const heal = { at: millis(2), command: { kind: "heal" } } as const;
    const handOver = { at: millis(1), command: { kind: "transfer", replicaId: replicaId(1) } } as const;
    app.session.inputs = () => Promise.resolve({ inputs: { ...inputs, commands: [handOver, heal] }, at });
    await replayWithLeader(app.services, replicaId(2), "Ireland");
    expect(app.session.opened[0]?.inputs.commands).toEqual([heal]);
  });
});

describe("a run in regions", () => {
  const plan = createRegionDraft(["Virginia", 2], ["Ireland", 2], ["Singapore", 1]);
  const config = applyRegionDraft(defaultRun(7), plan);

  it("round-trips through a scenario file", () => {
    const back = scenarioToInputs(runToScenario(createRunInputs(config), { at: millis(5_000), speed: 1 }));
    expect(back.ok ? back.value.config : back.problem).toEqual(config);
  });

  it.each([
    { rows: [3, 3], clients: 3 },
    { rows: [2, 2, 1], clients: 3 },
    { rows: [8, 1], clients: 3 },
    { rows: [1, 2, 1, 2, 3], clients: 5 },
  ])("has a client in each region, with $rows replicas", ({ rows, clients }) => {
    const draft = createRegionDraft(...rows.map((count, at) => [present(AWS_REGIONS[at], "a place"), count] as const));
    const run = applyRegionDraft(defaultRun(7), draft);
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
    expect(applyRegionDraft(run, regionDraftFromConfig(run, run.cluster.initialLeader))).toEqual(run);
  });

  it("round-trips through a draft", () => {
    expect(applyRegionDraft(config, regionDraftFromConfig(config, replicaId(1)))).toEqual(config);
  });
});

describe("the measured round trips", () => {
  it("are symmetric and cover every pair of regions", () => {
    for (const [at, one] of AWS_REGIONS.entries()) {
      for (const other of AWS_REGIONS.slice(at + 1)) {
        expect(pingBetween(one, other), `${one} and ${other}`).toBeGreaterThan(20);
        expect(pingBetween(other, one)).toBe(pingBetween(one, other));
      }
    }
    expect(pingBetween("Virginia", "Atlantis")).toBeUndefined();
  });
});
