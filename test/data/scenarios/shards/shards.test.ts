// Sharded scenarios round-trip through files and links, and invalid ones give a clear error.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { linkFragment, readLink } from "../../../../src/data/link/link.ts";
import type { EncodedAction } from "../../../../src/data/scenarios/actions/actionSchema.ts";
import { inputsDigest, runToScenario, scenarioToInputs } from "../../../../src/data/scenarios/exportScenario.ts";
import { parseScenarioText } from "../../../../src/data/scenarios/parsing/scenarioText.ts";
import { compileScenario } from "../../../../src/data/scenarios/scenario.ts";
import { isDisconnected } from "../../../../src/model/network/network.ts";
import { DEFAULT_CLUSTER, DEFAULT_INDEX } from "../../../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../../../src/model/protocol/session.ts";
import { caseCount } from "../../../support/cases.ts";
import { readScenario } from "../../../support/scenarioText.ts";
import { buildZones } from "../../../support/selfHealingFuzzer.ts";
import { randomMachineFaults, shardedTestConfig } from "../../../support/shardedClusters.ts";

/** Indexes only the second replica of each shard. */
const ofSecondCopies = { kind: "setSearchIndex", index: { ...DEFAULT_INDEX, replicas: [replicaId(2)] } } as const;

function inputsWith(seed: number): RunInputs {
  const cluster = { ...DEFAULT_CLUSTER, scanTime: millis(seed) };
  const healing = seed % 2 === 0 ? { healAfter: seconds(10), room: 5, zones: buildZones([1, 2, 3], [4, 5, 6, 7]) } : {};
  const shards = { count: seed, machines: 7, placement: "ring", partialAnswers: false, ...healing } as const;
  return {
    config: shardedTestConfig(seed, shards, { cluster }),
    commands: [...randomMachineFaults(seed, 7, seconds(20)), { at: seconds(20), command: ofSecondCopies }],
  };
}

const inStore = (action: object) => ({ shards: {}, actions: [{ at: "1s", ...action }] });

describe("a sharded cluster", () => {
  it.each([1, 2, 3, 4, 5].slice(0, caseCount(5, 2)))("round-trips through a file and a link, seed %i", (seed) => {
    const inputs = inputsWith(seed);
    const file = runToScenario(inputs, { at: seconds(21), speed: 1 });
    const back = scenarioToInputs(JSON.parse(JSON.stringify(file)));
    expect(back.ok && inputsDigest(back.value)).toBe(inputsDigest(inputs));
    const moment = { at: seconds(21), eventCount: undefined, hash: undefined };
    const beside = { lesson: undefined, panel: undefined, view: undefined, branch: undefined, branches: [] };
    const read = readLink(linkFragment({ inputs, moment, speed: 1, isPlaying: false, ...beside }));
    expect(read.ok && inputsDigest(read.content.inputs)).toBe(inputsDigest(inputs));
    expect(JSON.stringify(file.actions)).not.toMatch(/"replica":"r\d"(?!.*"shard")/);
  });

  it("defaults to next-replica routing in legacy files", () => {
    const written = { format: "replicascope-scenario", version: 1, shards: {} };
    const routingOf = (file: object) => {
      const read = parseScenarioText(JSON.stringify(file));
      const compiled = read.ok ? compileScenario(read.value) : read;
      return compiled.ok ? compiled.value.config.shards?.routing : compiled.problem;
    };
    expect(routingOf(written)).toBe("nearest");
    expect(routingOf({ ...written, inclusive: true })).toBe("next");
    expect(routingOf({ ...written, inclusive: true, shards: { routing: "random" } })).toBe("random");
    for (const routing of ["nearest", "next"] as const) {
      const inputs = { ...inputsWith(3), config: shardedTestConfig(3, { routing }), commands: [] };
      expect(runToScenario(inputs, { at: seconds(1), speed: 1 }).shards?.routing).toBe(routing);
    }
  });

  it("puts machines that join later on the unnamed side of a partition", () => {
    const actions: EncodedAction[] = [
      { at: "1s", do: "partition", groups: [["m1"]] },
      { at: "2s", do: "addMachine" },
    ];
    const read = scenarioToInputs({ format: "replicascope-scenario", version: 1, shards: {}, actions });
    const command = read.ok ? read.value.commands[0]?.command : undefined;
    if (command?.kind !== "partition") throw new Error("There is no partition.");
    const isCut = (from: number, to: number) =>
      isDisconnected({ groups: command.groups, linkFaults: [] }, replicaId(from), replicaId(to));
    expect([isCut(1, 2), isCut(2, 6), isCut(2, 7), isCut(1, 7)]).toEqual([true, false, false, true]);
  });

  const zones = { east: ["m1", "m2", "m3"], west: ["m4", "m5", "m6"] };

  it("supports actions and latencies for whole zones", () => {
    const actions: EncodedAction[] = [
      { at: "1s", do: "crash", zone: "east", for: "1s" },
      { at: "3s", do: "isolate", zone: "west" },
    ];
    const network = { regions: [{ between: ["east", "west"] as [string, string], roundTrip: "60ms" }] };
    const read = scenarioToInputs({ format: "replicascope-scenario", version: 1, shards: { zones }, network, actions });
    if (!read.ok) throw new Error(read.problem);
    const { commands, config } = read.value;
    expect(commands.map(({ command, starts, ends }) => [command.kind, starts ?? ends]).join(" ")).toBe(
      "crash,1 crash,2 crash,3 restart,1 restart,2 restart,3 partition,",
    );
    expect(commands.at(-1)?.command).toEqual({ kind: "partition", groups: [[4, 5, 6]] });
    // Nine pairs of machines, and three clients in the east with three machines in the west, both ways.
    expect(config.network.overrides).toHaveLength(36);
  });

  const crash = { at: "1s", do: "crash" };
  it.each<[object, string]>([
    [
      { shards: { maxReplicasPerMachine: 2 } },
      "shards.maxReplicasPerMachine: must be at least 3, not 2. Otherwise the machines cannot hold all replicas.",
    ],
    [{ shards: { zones: { a: ["m1"] } } }, "shards.zones: m2 is not in any zone"],
    [{ shards: { zones: { ...zones, m9: ["m7"] } } }, "shards.zones: must have names of up to 20 letters"],
    [{ shards: { zones: { ...zones, c: ["m1"] } } }, 'm1 is already in zone "east"'],
    [{ shards: { zones }, actions: [{ ...crash, zone: "north" }] }, "must be one of the zones east, west"],
    [{ shards: {}, actions: [{ ...crash, zone: "east" }] }, 'there is no zone "east" here. Set "shards.zones"'],
    [inStore({ do: "removeMachine" }), "actions[0].machine: is missing"],
    [{ ...inStore({ do: "removeMachine", zone: "east", machine: "m1" }), shards: { zones } }, "cannot be combined"],
    [{ ...inStore({ do: "cut", from: "eest", to: "m4" }), shards: { zones } }, 'Did you mean "east"?'],
    [
      { shards: { machines: 2 } },
      "shards.machines: must be at least 3, not 2. Each replica of a shard needs its own machine.",
    ],
    [{ shards: { count: 201 } }, "shards.count: must be from 1 to 200, not 201"],
    [
      { shards: {}, actions: [{ ...crash, replica: "r1" }] },
      'actions[0].replica: needs a "shard" in a sharded cluster',
    ],
    [
      { shards: {}, actions: [{ ...crash, machine: "m7" }] },
      "actions[0].machine: must be one of the machines m1 to m6",
    ],
    [{ shards: {}, actions: [crash] }, "actions[0].machine: is missing"],
    [{ actions: [crash] }, "actions[0].replica: is missing"],
    [{ actions: [{ ...crash, machine: "m1" }] }, "actions[0].machine: applies only to a whole sharded cluster"],
    [{ actions: [{ ...crash, replica: "r1", shard: "A" }] }, "actions[0].shard: requires a sharded cluster"],
    [
      { shards: {}, actions: [{ at: "1s", do: "promote", replica: "r1", shard: "G" }] },
      "must be one of the shards A to F",
    ],
    [{ shards: {}, actions: [{ at: "1s", do: "promote", machine: "m1" }] }, "this action applies to one replica"],
    [{ shards: {}, actions: [{ ...crash, replica: "r1", shard: "A" }] }, "this action applies to whole machines"],
    [{ shards: {}, require: [{ "replicas.r1.lagSeconds": { most: 1 } }] }, 'Did you mean "replicas.A.r1.lagSeconds"?'],
    [inStore({ do: "addReplica", shard: "A" }), 'or spread the replicas with "addMachine"'],
    [inStore({ do: "removeReplica", shard: "A", replica: "r2" }), 'empty a machine with "removeMachine"'],
    [inStore({ do: "setMembers", shard: "A", voters: ["r1", "r9"] }), 'Change "cluster.replicas", or move replicas'],
    [inStore({ do: "replaceReplica", replica: "r2" }), 'Set "shards.healAfter" to replace'],
    [inStore({ do: "forceNewCluster", machine: "m2" }), 'Use "restart" on one of its machines'],
    [inStore({ do: "restartAll", shard: "A" }), "this action applies to whole machines"],
    [{ shards: {}, actions: [{ at: "1s", do: "reembed" }] }, "cannot change its embedding model"],
    [{ shards: {}, actions: [{ at: "1s", do: "gameDay", fault: "crash", byZone: true }] }, "has no zones"],
    [{ shards: {}, cluster: { regions: [{ name: "east", replicas: ["r1"] }] } }, 'Use "shards.zones" instead'],
  ])("is refused where it makes no sense: %j", (parts, sentence) => {
    const read = readScenario(JSON.stringify({ format: "replicascope-scenario", version: 1, ...parts }));
    expect(read.ok ? "nothing is wrong" : read.problem).toContain(sentence);
  });
});
