// An action on a zone affects the machines that are in the zone when the action is due.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { inputsDigest, runToScenario, scenarioToInputs } from "../../../../src/data/scenarios/exportScenario.ts";
import { isDisconnected } from "../../../../src/model/network/network.ts";
import { buildShardedFrame } from "../../../../src/model/shards/shardedFrame.ts";
import { readScenario } from "../../../support/scenarioText.ts";
import { createMonitoredShardedRun } from "../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";

function compile(actions: readonly object[], options: object = {}) {
  const shards = { count: 2, machines: 6, zones: 3, ...options };
  const file = { format: "replicascope-scenario", version: 1, shards, workload: {}, actions, until: "6s" };
  const read = readScenario(JSON.stringify(file));
  if (!read.ok) throw new Error(read.problem);
  return read.value;
}

function simulate(actions: readonly object[], options: object = {}) {
  const { config, commands, until } = compile(actions, options);
  if (config.shards === undefined) throw new Error("The scenario has no shards.");
  const run = createMonitoredShardedRun({ ...config, shards: config.shards }, tinyDataset);
  const ignored: string[] = [];
  run.sharded.onIgnored = (_, { message }) => ignored.push(message);
  for (const command of commands) {
    run.runUntil(command.at);
    run.applyCommand(command);
  }
  run.runUntil(until);
  const { machines, network } = run.sharded.state;
  const ids = machines.map(({ id }) => id);
  return {
    ids,
    ignored,
    down: machines.filter(({ isUp }) => !isUp).map(({ id }) => id),
    unreachableFromM3: ids.filter((id) => isDisconnected(network, replicaId(3), id)),
    marks: buildShardedFrame(run.sharded, 0, 1).sharded?.commands.length,
    hash: run.hash(),
  };
}

/** m7 joins zone a, unless another zone has fewer running machines. */
const join = { at: "1s", do: "addMachine" };

describe("a number of zones", () => {
  it.each([
    [9, 2, "a=1,2,3,4,5 b=6,7,8,9"],
    [7, 3, "a=1,2,3 b=4,5 c=6,7"],
  ])("spreads %i machines evenly over %i zones", (machines, zones, expected) => {
    const layout = compile([], { machines, zones }).config.shards?.zones;
    expect(layout?.map((zone) => `${zone.name}=${zone.machines}`).join(" ")).toBe(expected);
  });

  it.each([
    [7, "shards.zones: must be at most 6 (the number of machines), not 7."],
    [0, "shards.zones: must be from 1 to 50, not 0."],
    ["three", "shards.zones: must be a number of zones or"],
    [{ a: ["node1"] }, 'shards.zones.a[0]: must be a machine such as "m1"'],
  ])("cannot be %j", (zones, message) => {
    expect(() => compile([], { zones })).toThrow(message);
  });
});

describe("an action on a zone", () => {
  const crash = (zone: string, more: object = {}) => ({ at: "4s", do: "crash", zone, ...more });

  it("includes a new machine only in the zone that it joined", () => {
    expect(simulate([join, crash("a")])).toMatchObject({ down: [1, 2, 7], ignored: [], marks: 4 });
    expect(simulate([join, crash("b")])).toMatchObject({ down: [3, 4], ignored: [], marks: 3 });
    const outage = { at: "500ms", do: "crash", machine: "m3", for: "1s" };
    expect(simulate([outage, join, crash("b")])).toMatchObject({ down: [3, 4, 7], ignored: [] });
  });

  it("gives the same history as naming the machines", () => {
    const named = ["m3", "m4"].map((machine) => ({ at: "4s", do: "crash", machine }));
    expect(simulate([join, crash("b")]).hash).toBe(simulate([join, ...named]).hash);
  });

  it("ends on the machines that it hit", () => {
    const ended = { down: [], ignored: [] };
    expect(simulate([join, crash("a", { for: "1s" }), crash("b", { for: "1s" })])).toMatchObject(ended);
    const zones = { a: ["m1", "m2", "m7"], b: ["m3", "m4", "m5", "m6"] };
    expect(simulate([crash("a", { at: "500ms", for: "1s" }), join], { zones })).toMatchObject(ended);
  });

  it("is resolved again for each repetition", () => {
    const repeated = crash("a", { at: "500ms", every: "5s", for: "1s" });
    expect(simulate([repeated, join])).toMatchObject({ down: [1, 2, 7], ignored: [] });
  });

  it("removes all machines of the zone, and reports a later action on the empty zone", () => {
    const { ids, ignored } = simulate([{ at: "1s", do: "removeMachine", zone: "c" }, crash("c")]);
    expect(ids).toEqual([1, 2, 3, 4]);
    expect(ignored).toEqual(["There is no m5 in this cluster.", "There is no m6 in this cluster."]);
  });

  it("skips a machine that has left", () => {
    const leave = { at: "1s", do: "removeMachine", machine: "m5" };
    expect(simulate([leave, crash("c")])).toMatchObject({ down: [6], ignored: [] });
  });

  it.each([
    [{ do: "isolate", zone: "a" }, [1, 2, 7]],
    [{ do: "isolate", zone: "c" }, [5, 6]],
    [{ do: "partition", groups: [["a", "b"], "c"] }, [5, 6]],
    [{ do: "partition", groups: ["a", ["b", "m7"]] }, [1, 2, 5, 6]],
    [{ do: "cut", from: "b", to: "a" }, [1, 2, 7]],
    [{ do: "cut", from: "m3", to: "c" }, [5, 6]],
  ])("disconnects the current machines: %j", (action, unreachableFromM3) => {
    expect(simulate([join, { at: "4s", ...action }])).toMatchObject({ unreachableFromM3, ignored: [] });
    expect(simulate([join, { at: "4s", for: "1s", ...action }])).toMatchObject({ unreachableFromM3: [], ignored: [] });
  });

  it("survives saving and reopening the run", () => {
    const { config, commands } = compile([
      join,
      crash("b", { for: "1s" }),
      { at: "2s", do: "isolate", zone: "a", for: "1s" },
      { at: "2s", do: "link", from: "a", to: "c", loss: 0.5, both: true },
      { at: "5s", do: "removeMachine", zone: "c" },
    ]);
    const inputs = { config, commands };
    const reopened = scenarioToInputs(JSON.parse(JSON.stringify(runToScenario(inputs, { at: seconds(6), speed: 1 }))));
    expect(reopened.ok ? inputsDigest(reopened.value) : reopened.problem).toBe(inputsDigest(inputs));
  });
});
