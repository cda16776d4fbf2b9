// Tests how the page shows stand-ins, with frames from real runs.
import { screen, waitFor } from "@testing-library/react";
import { beforeAll, describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../../src/base/assert.ts";
import { loadWordTable } from "../../../../../../src/data/wordVectors/wordTable.ts";
import { describeReplica } from "../../../../../../src/view/narration/inspection/replicaText.ts";
import { SettingBadges } from "../../../../../../src/view/ui/shell/notices/SettingBadges.tsx";
import { describePartitionSide } from "../../../../../../src/view/ui/shell/partition/partitionOutlook.ts";
import { buildPartitionPresets, sidesToGroups } from "../../../../../../src/view/ui/shell/partition/partitionSides.ts";
import { listLeaderlessMarks } from "../../../../../../src/view/ui/views/cluster/stage/leaderlessLegend.ts";
import { buildReplicaMenu } from "../../../../../../src/view/ui/views/cluster/stage/replicaMenu.ts";
import { CompactCluster } from "../../../../../../src/view/ui/views/parts/compactCluster/CompactCluster.tsx";
import { r1, r4 } from "../../../../../support/frames.ts";
import { startWalk } from "../../../../../support/itemWalk.ts";
import { renderPart } from "../../../../../support/renderPart.tsx";
import { renderStage } from "../../../../../support/renderStage.tsx";
import { figure } from "../../../../../support/replicaBoxes.ts";
import { SLOPPY_SCENARIOS } from "../../../../../support/sloppyQuorumScenarios.ts";

beforeAll(loadWordTable);

/** The write is at 2 s, and the partition heals at 5 s. */
async function runUntil(name: keyof typeof SLOPPY_SCENARIOS, milliseconds: number) {
  const walk = await startWalk(SLOPPY_SCENARIOS[name]);
  await walk.wait(milliseconds - 2_000);
  const followed = await walk.session.pull("p-001");
  const state = walk.store.getState();
  const { cluster } = followed.config;
  return { session: walk.session, state, cluster, followed, frame: { ...followed, followedItem: undefined } };
}

const shapeOf = (name: RegExp) => figure(name).getAttribute("data-look");

describe.each(["plain", "all"] as const)("a stand-in on the %s stage", (shows) => {
  it("has its own shape and name, and says whom its hint is for", async () => {
    await renderStage({ frame: (await runUntil("handover", 4_000)).frame, shows });
    expect([shapeOf(/^replica r1/), shapeOf(/^stand-in r4/)]).toEqual(["peer", "standIn"]);
    expect(figure("stand-in r4, holds 1 hint for r2")).toHaveTextContent(/stand-in/);
    expect(figure(/^stand-in r4/)).toHaveTextContent(/for r2/);
    expect(figure(/^stand-in r5/)).toHaveTextContent(/for r3/);
    expect(screen.getByRole("group", { name: "Cluster of 3 replicas" })).toBeInTheDocument();
  });

  it("is empty after the handover", async () => {
    await renderStage({ frame: (await runUntil("handover", 8_000)).frame, shows });
    expect(figure("stand-in r4, empty")).toHaveTextContent("empty");
    expect(figure("stand-in r4, empty")).not.toHaveTextContent(/joining|vector|lacks|hint/);
  });
});

describe("a stand-in's label of the followed product", () => {
  const labelOf = (name: RegExp) => figure(name).querySelector(".copy-label");

  it("has the price and its recipient until the handover", async () => {
    const { emit } = await renderStage({ frame: (await runUntil("handover", 4_000)).followed, shows: "plain" });
    await waitFor(() => expect(labelOf(/^stand-in r4/)).toHaveTextContent("€99t = 2.0 s,stand-in for r2"));
    expect(figure(/^stand-in r4/)).toHaveAccessibleName("stand-in r4, holds 1 hint for r2, keeps €99 as a hint for r2");
    await emit((await runUntil("handover", 8_000)).followed);
    expect(labelOf(/^stand-in r4, empty$/)).toHaveTextContent("no hintstand-in");
  });
});

describe("a cluster with stand-ins", () => {
  it("inspects only the hints of a stand-in", async () => {
    const { session } = await runUntil("sloppy", 3_000);
    const { title, facts, tables } = describeReplica(
      await session.query("inspect", { kind: "replica", replicaId: r4 }),
    );
    expect([title, facts]).toEqual(["r4, stand-in", []]);
    expect(tables.map(({ rows }) => rows)).toEqual([[["r2", "t = 2.014 s by r1", "Trail shoe, €99"]]]);
  });

  it.each([
    ["sloppy", "Sloppy quorum: N = 3, W = 2, R = 2"],
    ["strict", "Strict quorum: N = 3, W = 2, R = 2"],
  ] as const)("says that its quorum is %s", async (name, text) => {
    await renderPart(<SettingBadges />, { frame: (await runUntil(name, 3_000)).frame });
    expect(figure(text)).toBeInTheDocument();
  });

  it("explains no missing items once the replicas agree", async () => {
    expect(listLeaderlessMarks((await runUntil("handover", 8_000)).frame)).toEqual(["settled", "coordinator"]);
  });

  it("shows a view's details only for replicas", async () => {
    const { frame } = await runUntil("sloppy", 3_000);
    await renderPart(<CompactCluster detail={() => "detail"} />, { frame });
    expect(figure("r4, stand-in")).toBeInTheDocument();
    expect(screen.getAllByText("detail")).toHaveLength(3);
  });

  it("offers faults for a stand-in, but no search", async () => {
    const { state, frame } = await runUntil("sloppy", 3_000);
    const namesOf = (id: typeof r1) => buildReplicaMenu(id, state, frame)[0]?.map(({ name }) => name);
    expect(namesOf(r1)).toContain("Search here");
    expect(namesOf(r4)).toEqual(["Kill", "Isolate", "Slow down", "Inspect"]);
  });

  it("measures the lag and the index of replicas only", async () => {
    const { session, state } = await runUntil("sloppy", 3_000);
    expect(assertDefined(state.lanes.samples.at(-1), "a sample").lag).toHaveLength(3);
    expect((await session.query("indexReport")).replicas).toHaveLength(3);
  });

  it.each([
    ["sloppy", "can write, but a search needs 2 replicas"],
    ["strict", "can neither write nor search"],
  ] as const)("predicts what a replica with the stand-ins can do with a %s quorum", async (name, outlook) => {
    const { state, cluster } = await runUntil(name, 3_000);
    const preset = assertDefined(buildPartitionPresets(state)[0], "a preset");
    const [side = []] = sidesToGroups(preset.sides);
    expect(preset.name).toBe("r1 with 2 stand-ins");
    expect(describePartitionSide(side, cluster, state.replicas)).toContain(`(1 of 3 replicas, 2 stand-ins) ${outlook}`);
  });
});
