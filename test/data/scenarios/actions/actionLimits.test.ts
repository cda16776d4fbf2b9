// An action beyond the limits is rejected in a handwritten file, and ignored in a legacy saved run.
import { describe, expect, it } from "vitest";
import { runScenario } from "../../../../src/cli/headless.ts";
import { encodeVectorBase64 } from "../../../../src/data/scenarios/parsing/valueCodecs.ts";
import type { Scenario } from "../../../../src/data/scenarios/scenario.ts";
import type { ClusterEvent } from "../../../../src/model/protocol/events/events.ts";
import { readScenario } from "../../../support/scenarioText.ts";

const head = { format: "replicascope-scenario", version: 1 };
const leaderless = { cluster: { mode: "leaderless" } };

function made(file: object): Scenario {
  const read = readScenario(JSON.stringify({ ...head, ...file }));
  if (!read.ok) throw new Error(read.problem);
  return read.value;
}

describe("a handwritten file", () => {
  it.each([
    [
      {},
      { do: "clock", replica: "leader", offset: "-9000h" },
      '.offset: The clock offset must be from 0 ms to 366 days. The value is "-9000h"',
    ],
    [{}, { do: "pause", replica: "r1", lasts: "9000h" }, ".lasts: The pause must be from 1 ms to 366 days"],
    [{}, { do: "gameDay", fault: "pause", pauseLasts: "9000h" }, ".pauseLasts: The pause must be"],
    [
      {},
      { do: "setTimings", electionTimeout: ["1s", "1h"], heartbeatInterval: "1s" },
      ".electionTimeout[1]: The election",
    ],
    [{}, { do: "setNetwork", latency: { constant: "1h" } }, ".latency: Latency must be from 0 ms to 600 s"],
    [{}, { do: "setLeaderless", readRepair: "off" }, ": This setting applies only to leaderless clusters"],
    [{}, { do: "setMode", mode: "leaderless" }, ".mode: A running cluster cannot become leaderless"],
    [{}, { do: "search", vector: encodeVectorBase64(Float32Array.of(1, 0)) }, ".vector: The vector has 2 numbers"],
    [leaderless, { do: "setPolicy", readPolicy: "leader" }, ".readPolicy: A leaderless cluster has no read policy"],
    [leaderless, { do: "promote", replica: "r1" }, ".replica: A leaderless cluster has no leader to replace"],
    [
      { workload: { dataset: "colours" } },
      { do: "search", text: "zzz" },
      '.text: No CSS colour is called "zzz". Type a CSS colour name such as tomato, or a hex value such as #ff6347. The value is "zzz"',
    ],
  ])("is rejected with the path of an impossible action: %j %j", (parts, action, line) => {
    const read = readScenario(
      JSON.stringify({
        ...head,
        ...parts,
        actions: [
          { at: "1s", do: "heal" },
          { at: "1s", ...action },
        ],
      }),
    );
    expect(read.ok ? "nothing" : read.problem).toContain(`actions[1]${line}`);
  });
});

/** Realistic actions that exceed the legacy limits. */
const far = [
  { at: "500ms", do: "clock", replica: "r1", offset: "1h" },
  { at: "600ms", do: "setLeaderless", tombstoneGrace: "240h" },
  { at: "700ms", do: "pause", replica: "r2", lasts: "1h" },
];
const file = { ...leaderless, seed: 3, workload: { writesPerSecond: 5 }, actions: far, until: "3s" };

/** Returns the run hash and the reasons why commands were ignored. */
function runAndListIgnored(scenario: Scenario) {
  const ignored: string[] = [];
  const fact = (event: ClusterEvent) => {
    if (event.fact.kind === "commandIgnored") ignored.push(event.fact.problem.message);
  };
  const { report } = runScenario(scenario, [{ fact }]);
  return { hash: report.runHash, ignored };
}

describe("a clock an hour ahead, a pause of an hour, deletes remembered for ten days", () => {
  it("are applied in a handwritten file", () => {
    expect(runAndListIgnored(made(file)).ignored).toEqual([]);
  });

  it("are applied in a file that an older model exported", () => {
    expect(runAndListIgnored(made({ ...file, inclusive: true, reach: "narrow" })).ignored).toEqual([]);
  });
});
