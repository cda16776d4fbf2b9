// Tests the Regions dialog, and that the run it starts matches its preview.
import { render, screen } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId, replicaIds } from "../../../../../src/base/ids.ts";
import { millis } from "../../../../../src/base/units.ts";
import { runToScenario, scenarioToInputs } from "../../../../../src/data/scenarios/exportScenario.ts";
import { InlineRun } from "../../../../../src/model/cluster/inlineRun.ts";
import { defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import { createRunInputs } from "../../../../../src/view/store/runInputs.ts";
import { AWS_REGIONS, measuredRoundTripMs } from "../../../../../src/view/ui/shell/regions/awsRoundTrips.ts";
import { PresetTable } from "../../../../../src/view/ui/shell/regions/PresetTable.tsx";
import {
  applyRegionDraft,
  createRegionDraft,
  regionDraftFromConfig,
} from "../../../../../src/view/ui/shell/regions/regionDraft.ts";
import "../../../../../src/view/ui/shell/regions/RegionsDialog.tsx";
import { replayWithLeader } from "../../../../../src/view/controllers/runLifecycle.ts";
import { SidePanel } from "../../../../../src/view/ui/shell/panels/SidePanel.tsx";
import { compileInputs } from "../../../../support/compileInputs.ts";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";
import { tinyDataset } from "../../../../support/tinyDataset.ts";

describe("the dialog for regions", () => {
  it.each([
    [{ preset: "patroni" }, /writes resume after about 3\d s recent writes may be lost$/],
    [{ mode: "quorum" }, /writes resume after about 1.2 s to 2.4 s$/],
    [{ mode: "leaderless" }, /writes continue$/],
  ])("says what a region's failure costs with %j", (cluster, text) => {
    render(
      <PresetTable config={compileInputs({ cluster }).config} plannedConfig={undefined} onChoose={() => undefined} />,
    );
    expect(screen.getByRole("row", { name: /^Three regions Virginia 1/ })).toHaveTextContent(text);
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
    const draft = createRegionDraft(
      ...rows.map((count, at) => [assertDefined(AWS_REGIONS[at], "a place"), count] as const),
    );
    const run = applyRegionDraft(defaultRun(7), draft);
    const { regions, replicaCount } = run.cluster;
    expect(regions.map(({ replicas }) => replicas.length)).toEqual(rows);
    expect(new Set(regions.flatMap(({ replicas }) => replicas))).toEqual(new Set(replicaIds(replicaCount)));
    expect(run.workload.clients).toBe(clients);
    const homes = new InlineRun(run, tinyDataset).state.clients.map(({ homeReplica }) => homeReplica);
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
        expect(measuredRoundTripMs(one, other), `${one} and ${other}`).toBeGreaterThan(20);
        expect(measuredRoundTripMs(other, one)).toBe(measuredRoundTripMs(one, other));
      }
    }
    expect(measuredRoundTripMs("Virginia", "Atlantis")).toBeUndefined();
  });
});
