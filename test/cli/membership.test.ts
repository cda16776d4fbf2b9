// Tests membership changes in scenario files, reports and causal explanations.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { seconds, ZERO } from "../../src/base/units.ts";
import { describeUnmetRequirement } from "../../src/cli/evaluateReport.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { inputsDigest, runToScenario, scenarioToInputs } from "../../src/data/scenarios/exportScenario.ts";
import { Timeline } from "../../src/model/history/checkpointTimeline.ts";
import { ChronicleJob } from "../../src/model/history/chronicleJob.ts";
import { explain } from "../../src/model/history/explain.ts";
import type { Reason } from "../../src/model/protocol/events/chronicle.ts";
import { caseCount } from "../support/cases.ts";
import { randomMembershipConfig, runMembershipFuzz } from "../support/membershipFuzzer.ts";
import { membershipTestConfig, r1, r2, r4 } from "../support/membershipScenarios.ts";
import { readScenario } from "../support/scenarioText.ts";
import { tinyDataset } from "../support/tinyDataset.ts";

const example = JSON.parse(
  assertDefined(/```json\n(.*?)```/s.exec(readFileSync("docs/concepts/membership.md", "utf8"))?.[1], "an example"),
);

function read(keys: object) {
  return readScenario(JSON.stringify({ ...example, ...keys }));
}

function reportOf(keys: object = {}) {
  const scenario = read(keys);
  if (!scenario.ok) throw new Error(scenario.problem);
  return runScenario(scenario.value).report;
}

describe("the example of docs/concepts/membership.md", () => {
  it("survives a second crash and reports the voters", () => {
    const report = reportOf();
    expect(report.members).toEqual({ voters: ["r1", "r2", "r4"], learners: [], left: [], openOrders: 0 });
    expect([report.unavailableSeconds, report.writes.lost]).toEqual([0, 0]);
    expect(Object.values(report.replicas).map(({ membership }) => membership)).toEqual([
      "voter",
      "voter",
      "removed",
      "voter",
    ]);
    expect(describeUnmetRequirement(report, { figure: "members.voters", unit: "count", least: 4 })).toBe(
      "members.voters is 3, but must be at least 4",
    );
  });

  it("stops without the replacement, and omits membership from the report", () => {
    const report = reportOf({ actions: [example.actions[0], example.actions[2]] });
    expect([
      report.unavailableSeconds,
      "members" in report,
      "membership" in assertDefined(report.replicas.r1, "r1"),
    ]).toEqual([4, false, false]);
  });
});

describe("a scenario file", () => {
  it("can refer to a new replica only after it has been added", () => {
    const actions = (at: string) => [
      { at: "2s", do: "addReplica" },
      { at, do: "crash", replica: "r4" },
    ];
    expect(read({ actions: actions("2s") }).ok).toBe(true);
    expect(read({ actions: actions("1s") })).toMatchObject({ ok: false, problem: expect.stringContaining("r1 to r3") });
  });

  it.each([
    [{ do: "setMembers", voters: ["r1", "r51"] }, 'r1 to r5, not "r51". New replicas are numbered consecutively'],
    [{ do: "setMembers", voters: ["r1", "r6"] }, 'r1 to r5, not "r6". New replicas are numbered consecutively'],
    [{ do: "setMembers", voters: ["r1", "r1"] }, "r1 is listed twice"],
    [{ do: "addReplica", beside: "r5" }, "r1 to r4"],
    [{ do: "setQuorum", readQuorum: 3 }, "Give both quorums after a membership change"],
    [{ do: "partition", groups: ["west"] }, "regions cannot be used after a replica has been added"],
  ])("is rejected with %j after a replica is added", (action, words) => {
    const cluster = { regions: [{ name: "west", replicas: ["r3"] }] };
    const actions = [
      { at: "1s", do: "addReplica" },
      { at: "2s", ...action },
    ];
    expect(read({ cluster, actions })).toMatchObject({ ok: false, problem: expect.stringContaining(words) });
  });

  it("keeps unlisted new replicas with the others in a partition", () => {
    const scenario = read({
      actions: [
        { at: "1s", do: "addReplica" },
        { at: "2s", do: "partition", groups: [["r1"]] },
      ],
    });
    expect(scenario.ok && scenario.value.commands[1]?.command).toEqual({ kind: "partition", groups: [[r1, 101]] });
  });

  it("round-trips every command of a random run exactly", () => {
    for (let seed = 1; seed <= caseCount(100, 6); seed += 1) {
      const { commands, now } = runMembershipFuzz(seed, 15).run.state;
      const inputs = { config: randomMembershipConfig(seed), commands };
      const back = scenarioToInputs(JSON.parse(JSON.stringify(runToScenario(inputs, { at: now, speed: 1 }))));
      expect(back.ok ? inputsDigest(back.value) : back.problem, `seed ${seed}`).toBe(inputsDigest(inputs));
    }
  });
});

describe("a causal explanation", () => {
  const commands = [
    { at: seconds(1), command: { kind: "addReplica" } },
    { at: seconds(2), command: { kind: "removeReplica", replicaId: r2 } },
    { at: seconds(3), command: { kind: "removeReplica", replicaId: r1 } },
  ] as const;
  const recording = new ChronicleJob(new Timeline({ config: membershipTestConfig(), commands }, tinyDataset), {
    from: ZERO,
    to: seconds(5),
    limit: 100_000,
  });
  recording.advance();
  const written = recording.result();

  function factsBehind(kind: string): readonly string[] {
    const { at, id } = assertDefined(
      written.events.findLast(({ facts }) =>
        facts.some(({ fact }) => fact.kind === kind && (fact.kind !== "steppedDown" || fact.was === "leader")),
      ),
      kind,
    );
    const fact = assertDefined(
      written.events.find((event) => event.id === id)?.facts.find((told) => told.fact.kind === kind),
      kind,
    );
    const all = ({ claim, causes }: Reason): readonly string[] => [
      ...(claim.kind === "fact"
        ? [`${claim.fact.source === "replica" ? claim.fact.replicaId : ""} ${claim.fact.fact.kind}`]
        : []),
      ...causes.flatMap(all),
    ];
    return all(
      assertDefined(explain(written, { kind: "fact", at, sequence: fact.sequence }), "an answer").explanation.reason,
    );
  }

  it("includes a replica that joined during the run", () => {
    expect(factsBehind("becameLeader").filter((fact) => fact.startsWith(`${r4} `))).not.toEqual([]);
  });

  it("traces a removed leader's step-down to the command", () => {
    expect(factsBehind("steppedDown")).toEqual(["1 steppedDown", "1 membersWritten", " commandDone"]);
  });
});
