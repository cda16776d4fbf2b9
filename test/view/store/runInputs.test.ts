// Deriving a new run from the open run: what is preserved, what is adapted, and the confirmation text.

import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_INDEX } from "../../../src/model/protocol/config/defaults.ts";
import { createPatchedRun, describeRunPatch, resizeScriptedRun } from "../../../src/view/store/runInputs.ts";
import { compileInputs } from "../../support/compileInputs.ts";
import { aConfig } from "../../support/frameBuilders.ts";
import { SLOPPY_SCENARIOS } from "../../support/sloppyQuorumScenarios.ts";

describe("a derived run", () => {
  it("keeps the settings and forgets the commands", () => {
    const config = aConfig(3, { mode: "synchronous" });
    const { config: next, commands } = createPatchedRun(config, { seed: 12 });
    expect(next).toEqual({ ...config, seed: 12 });
    expect(commands).toEqual([]);
  });

  it("keeps a majority quorum a majority, and caps other quorums", () => {
    const { cluster } = createPatchedRun(aConfig(3), { replicaCount: 9 }).config;
    expect(cluster).toMatchObject({ replicaCount: 9, writeQuorum: 5 });
    expect(
      createPatchedRun(aConfig(5, { writeQuorum: 5, readQuorum: 1 }), { replicaCount: 3 }).config.cluster,
    ).toMatchObject({
      writeQuorum: 3,
      readQuorum: 1,
    });
  });

  it("drops the links of replicas that are gone", () => {
    const config = aConfig(5);
    const { quality } = config.network;
    const overrides = [
      { from: replicaId(1), to: replicaId(5), quality },
      { from: replicaId(1), to: replicaId(2), quality },
    ];
    const smaller = createPatchedRun({ ...config, network: { ...config.network, overrides } }, { replicaCount: 3 });
    expect(smaller.config.network.overrides).toEqual([overrides[1]]);
  });

  it("drops removed replicas from the index, regions and initial leader", () => {
    const [r1, r2, r4, r5] = [1, 2, 4, 5].map(replicaId);
    if (r1 === undefined || r2 === undefined || r4 === undefined || r5 === undefined) throw new Error("four ids");
    const index = { ...DEFAULT_INDEX, replicas: [r1, r5] };
    const regions = [
      { name: "east", replicas: [r2, r4] },
      { name: "west", replicas: [r5] },
    ];
    const config = aConfig(5, { searchIndex: index, regions, initialLeader: r5 });
    const { cluster } = createPatchedRun(config, { replicaCount: 3 }).config;
    expect(cluster.searchIndex).toEqual({ ...index, replicas: [r1] });
    expect(cluster.regions).toEqual([{ name: "east", replicas: [r2] }]);
    expect(cluster.initialLeader).toBeUndefined();
    const gone = createPatchedRun(aConfig(5, { searchIndex: { ...index, replicas: [r4] } }), { replicaCount: 3 });
    expect(gone.config.cluster).not.toHaveProperty("searchIndex");
    const all = createPatchedRun(aConfig(5, { searchIndex: DEFAULT_INDEX }), { replicaCount: 3 });
    expect(all.config.cluster.searchIndex).toEqual(DEFAULT_INDEX);
  });

  it("adapts the script and drops commands for removed replicas", () => {
    const [r1, r5] = [replicaId(1), replicaId(5)];
    const steps: readonly Command[] = [
      { kind: "crash", replicaId: r5 },
      { kind: "partition", groups: [[r1, r5], [r5]] },
      { kind: "setQuorum", writeQuorum: 5, readQuorum: 3 },
      { kind: "heal" },
    ];
    const commands = steps.map((command, at) => ({ at: seconds(at), command, script: true as const }));
    const story = resizeScriptedRun({ ...createPatchedRun(aConfig(5), {}), commands }, 3);
    expect(story.config.cluster.replicaCount).toBe(3);
    expect(story.commands.map(({ command }) => command)).toEqual([
      { kind: "partition", groups: [[r1]] },
      { kind: "setQuorum", writeQuorum: 3, readQuorum: 2 },
      { kind: "heal" },
    ]);
  });

  it("says in one sentence what starts, and that undo brings this run back", () => {
    expect(describeRunPatch(aConfig(3), { replicaCount: 5 })).toBe(
      "A new run starts at 5 s with 5 replicas. Undo brings this run back.",
    );
    expect(describeRunPatch(aConfig(3), { dataset: "colours" })).toContain("the colours dataset");
    expect(describeRunPatch(aConfig(3), { seed: 9 })).toContain("seed 9");
  });
});

it("drops a script's commands for stand-ins when their numbers change", () => {
  const inputs = compileInputs(SLOPPY_SCENARIOS.lost);
  const listWiped = (count: number) =>
    resizeScriptedRun(inputs, count).commands.flatMap(({ command }) =>
      command.kind === "wipe" ? command.replicaId : [],
    );
  expect([listWiped(3), listWiped(4)]).toEqual([[4, 1], [1]]);
});
