// The options, actions, errors and warnings of scenarios with a controller.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { CONTROLLER, nameOf } from "../../../../src/base/ids.ts";
import { runScenario } from "../../../../src/cli/headless.ts";
import { linkFragment, readLink } from "../../../../src/data/link/link.ts";
import { createPausedRunContent } from "../../../../src/data/link/runContent.ts";
import { inputsDigest, runToScenario } from "../../../../src/data/scenarios/exportScenario.ts";
import { compileTestScenario } from "../../../cli/scenarioHelpers.ts";
import {
  compileWithController as compile,
  runWithController as run,
  type ScenarioParts,
} from "../../../support/controllerScenarios.ts";
import { roundTripDocument } from "../../../support/runRoundTrip.ts";

const none = { controller: undefined };
const regions = [
  { name: "east", replicas: ["r1"] },
  { name: "west", replicas: ["r2"] },
];
const misnamed = [{ name: "controller", replicas: ["r1"] }];
const shards = { count: 2, machines: 2, zones: { east: ["m1"], west: ["m2"] } };
const inRegion = { controller: { region: "west" }, cluster: { regions } };
const inZone = { controller: { region: "west" }, shards };
const network = { regions: [{ between: ["east", "west"], roundTrip: "80ms" }] };
const lesson = { question: "Who leads?", minutes: 1, takeHome: "r1 does.", tryThis: "Kill it." };
const act = (action: object) => ({ actions: [{ at: "1s", ...action }] });
const split = (...groups: readonly unknown[]) => act({ do: "partition", groups });

function listGroups(parts: ScenarioParts) {
  return compile(parts).commands.flatMap(({ command }) =>
    command.kind === "partition" ? command.groups.map((group) => group.map(nameOf).join(" ")) : [],
  );
}

describe("errors", () => {
  it.each<[string, ScenarioParts]>([
    ["cluster.controller: A leaderless cluster has no leader", { cluster: { mode: "leaderless" } }],
    ["such as {} for the default options", { cluster: { controller: true } }],
    ["minInSync: must be from 1 to 2", { controller: { minInSync: 3 } }],
    ['lease: 100ms is not longer than "pingInterval" (100ms)', { controller: { lease: "100ms" } }],
    ["failoverAfter: the default of 500ms is not longer", { controller: { pingInterval: "1s" } }],
    ["pingInterval: must be at least 1ms", { controller: { pingInterval: "0s" } }],
    ["failoverAfter: must be at least 1ms", { controller: { failoverAfter: "0s" } }],
    ["maxLag: must be at least 1ms", { controller: { maxLag: "0s" } }],
    ["demoteAfter: must be at most 3600s", { controller: { demoteAfter: "2h" } }],
    ["For no lease, remove this option", { controller: { lease: "0s" } }],
    ['Did you mean "minInSync"?', { controller: { minISR: 2 } }],
    ["region: this cluster has no regions", { controller: { region: "west" } }],
    ["must be one of the zones east, west", { shards, controller: { region: "north" } }],
    ["Rename that region", { cluster: { regions: misnamed } }],
    ['set "cluster.controller"', { cluster: { primaryBackup: true } }],
    ['Set "cluster.controller"', { cluster: none, ...act({ do: "crashController" }) }],
    ["groups[0][0]: this cluster has no controller", { cluster: none, ...split(["controller"]) }],
    [
      "links[0].to: this cluster has no controller",
      { cluster: none, network: { links: [{ from: "r1", to: "controller" }] } },
    ],
    [
      "look: this cluster has no controller",
      { cluster: none, lesson, scenes: [{ at: "1s", say: "Look.", look: "controller" }] },
    ],
    ["no link between a client and the controller", act({ do: "cut", from: "c1", to: "controller" })],
    ['its own actions: "crashController"', act({ do: "crash", replica: "controller" })],
    ['"groups": [["controller"]]', { shards, ...act({ do: "isolate", machine: "controller" }) }],
    ['Did you mean "crashController"?', act({ do: "killController" })],
    ['Did you mean "controller"?', split(["controler"])],
    ["only a cluster with a controller", { cluster: none, require: [{ "controller.uncleanElections": { max: 0 } }] }],
    ["each shard has its own assignment", { shards, require: [{ "controller.assignment.inSync": { min: 2 } }] }],
  ])("%s", (message, parts) => {
    expect(() => compile(parts)).toThrow(message);
  });

  it("spare a region or zone named controller in a cluster without one", () => {
    expect(listGroups({ cluster: { ...none, regions: misnamed }, ...split("controller") })).toEqual(["r1 c1", "r2 c2"]);
    const zoned = { cluster: none, shards: { ...shards, zones: { controller: ["m1"], west: ["m2"] } } };
    const { commands } = compile({ ...zoned, ...act({ do: "cut", from: "controller", to: "c2" }) });
    expect(commands).toMatchObject([{ command: { kind: "cut", from: 1 } }]);
  });

  it("spare a saved run whose cluster has changed", () => {
    expect(run({ inclusive: true, controller: { minInSync: 3, region: "gone" } }).report.unavailableSeconds).toBe(0);
    const saved = { inclusive: true, cluster: { regions: misnamed }, ...split(["controller"], ["r1", "r2"]) };
    expect(listGroups(saved)).toEqual(["controller", "r1 r2 c1 c2"]);
  });
});

describe("warnings", () => {
  it.each<[string, ScenarioParts]>([
    ["degrade", { cluster: { degrade: true } }],
    ["checkQuorum", { cluster: { rules: { checkQuorum: true } } }],
    ["logUpToDateCheck", { cluster: { rules: { logUpToDateCheck: false } } }],
    ["strictReconfigCheck", { cluster: { rules: { strictReconfigCheck: false } } }],
    ["membershipChange", { cluster: { membershipChange: "joint" } }],
    ["changeCounts", { cluster: { changeCounts: "committed" } }],
    ["maxFailoverLag", { controller: { maxFailoverLag: 0 } }],
  ])("say truthfully that %s has no effect", (option, parts) => {
    expect(compile(parts).warnings).toEqual([expect.stringContaining(`${option}: has no effect`)]);
    const actions = [
      { at: "1s", do: "isolate", replica: "r1", for: "1s" },
      { at: "3s", do: "replaceReplica", replica: "r1" },
    ];
    const { messages, latencyMs, controller } = run({ actions }).report;
    expect(run({ ...parts, actions }).report).toMatchObject({ messages, latencyMs, controller });
  });

  it.each<[string, ScenarioParts]>([
    ["minInSync: has no effect", { cluster: { mode: "async" }, controller: { minInSync: 2 } }],
    ['lease: 500ms is not shorter than "failoverAfter"', { controller: { lease: "500ms" } }],
    ["lists every replica but not the controller", split(["r1"], ["r2"])],
    ["lists every machine but not the controller", { shards, ...split("east", "west") }],
  ])("%s", (message, parts) => {
    expect(compile(parts).warnings).toEqual([expect.stringContaining(message)]);
  });

  it.each<ScenarioParts>([
    split(["r1"]),
    split(["r1", "r2"], ["controller"]),
    { ...inRegion, ...split("east", "west") },
    { actions: [{ at: "0s", do: "addReplica" }, ...split(["r1"], ["r2"]).actions] },
    { controller: { maxFailoverLag: 5, lease: "400ms" }, ...act({ do: "setMode", mode: "async" }) },
    { cluster: { electionTimeout: ["1s", "2s"] } },
  ])("are absent for %j", (parts) => {
    expect(compile(parts).warnings).toEqual([]);
  });
});

describe.each([
  ["without shards", {}],
  ["with shards", { shards }],
])("faults %s", (_, parts) => {
  it.each([
    ["crashController", "down"],
    ["pauseController", "paused"],
  ])("%s lasts while any of its periods does", async (verb, status) => {
    const period = fc.record({ at: fc.nat(5), lasts: fc.integer({ min: 1, max: 5 }) });
    await fc.assert(
      fc.property(fc.array(period, { minLength: 2, maxLength: 4 }), fc.nat(8), (periods, end) => {
        const actions = periods.map(({ at, lasts }) => ({ at: `${at}ms`, do: verb, for: `${lasts}ms` }));
        const isActive = periods.some(({ at, lasts }) => at <= end && end < at + lasts);
        expect(run({ ...parts, actions, until: `${end}.5ms` }).controller.status).toBe(isActive ? status : "up");
      }),
      { seed: 1, numRuns: 25 },
    );
  });

  it("the end of a repaired fault does not end a later fault", () => {
    const actions = [
      { at: "1s", do: "pauseController", for: "3s" },
      { at: "2s", do: "crashController", for: "500ms" },
      { at: "3s", do: "pauseController" },
    ];
    expect(run({ ...parts, actions }).controller.status).toBe("paused");
  });

  it("an isolated leader loses the controller too", () => {
    const target = "shards" in parts ? { machine: "leader" } : { replica: "leader" };
    expect(run({ ...parts, ...act({ do: "isolate", ...target }) }).report.term).toBe(2);
  });
});

describe("the controller's region", () => {
  it.each([inRegion, inZone])("sets the latency of its links to replicas", (parts) => {
    const links = compile({ ...parts, network }).config.network.overrides.filter(({ to }) => to === CONTROLLER);
    expect(links).toMatchObject([{ from: 1, quality: { latency: { value: 40_000 } } }]);
  });

  it("takes it along in a partition, unless a group names it", () => {
    expect(listGroups({ ...inRegion, ...split("west") })).toEqual(["r2 controller c2", "r1 c1"]);
    expect(listGroups({ ...inRegion, ...split("west", ["east", "controller"]) })).toEqual([
      "r2 c2",
      "r1 controller c1",
    ]);
    expect(listGroups({ ...inZone, ...act({ do: "isolate", zone: "west" }) })).toEqual(["r2 controller"]);
  });

  it.each([
    [{ do: "crash", zone: "west" }, "down"],
    [{ do: "crash", zone: "west", for: "1s" }, "up"],
    [{ do: "crash", zone: "east" }, "up"],
    [{ do: "pause", zone: "west" }, "paused"],
    [{ do: "pause", zone: "west", lasts: "1s" }, "up"],
    [{ do: "slow", zone: "west", factor: 2 }, "up"],
    [{ do: "cut", from: "west", to: "c1" }, "up"],
    [{ do: "cut", from: "west", to: "east", for: "1s" }, "up"],
  ])("after %j leaves it %s", (action, status) => {
    expect(run({ ...inZone, ...act(action) })).toMatchObject({ controller: { status }, actionWarnings: [] });
  });
});

it.each([
  ["r1", inRegion, {}],
  ["m1", inZone, { shard: "A" }],
])("exports, links and saved runs keep the hash of a run with %s", (first, parts, shard) => {
  const scenario = compile({
    ...parts,
    network,
    controller: {
      ...parts.controller,
      lease: "400ms",
      maxLag: "940s",
      demoteAfter: "1s",
      uncleanElection: true,
      maxFailoverLag: 9,
    },
    actions: [
      { at: "100ms", do: "message", from: "r1", to: "controller", of: "ping", action: "drop", ...shard },
      { at: "200ms", do: "link", from: first, to: "controller", both: true, loss: 0.1 },
      { at: "1s", do: "crashController", for: "500ms" },
      { at: "1200ms", do: "crashController", for: "500ms" },
      { at: "2s", do: "pauseController", for: "200ms" },
      { at: "3s", do: "partition", groups: ["west"], for: "1s" },
      { at: "4s", do: "cut", from: "controller", to: first, for: "200ms" },
    ],
  });
  const inputs = { config: scenario.config, commands: scenario.commands };
  const exported = compileTestScenario(
    JSON.parse(JSON.stringify(runToScenario(inputs, { at: scenario.until, speed: 1 }))),
  );
  const content = createPausedRunContent(inputs, scenario.until);
  const link = readLink(linkFragment(content));
  if (!link.ok) throw new Error(link.problem);
  const { runHash } = runScenario(scenario).report;
  for (const copy of [exported, link.content.inputs, roundTripDocument(content).inputs]) {
    expect(inputsDigest(copy)).toBe(inputsDigest(inputs));
    expect(runScenario({ ...scenario, ...copy }).report.runHash).toBe(runHash);
  }
});
