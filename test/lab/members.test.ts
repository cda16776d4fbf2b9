// Changes of members from a scenario file: in the report, in files that the page saves, and in the answers to "why?".
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../src/base/assert.ts";
import { seconds, ZERO } from "../../src/base/units.ts";
import { inputsDigest, inputsOf, scenarioOf } from "../../src/data/scenarios/scenarioOf.ts";
import { runScenario } from "../../src/lab/headless.ts";
import { missedBy } from "../../src/lab/report.ts";
import { Recording } from "../../src/model/history/recording.ts";
import { Timeline } from "../../src/model/history/timeline.ts";
import { explain } from "../../src/model/history/why.ts";
import type { Reason } from "../../src/model/protocol/chronicle.ts";
import { MODEL_VERSION } from "../../src/model/protocol/config.ts";
import { cases } from "../support/cases.ts";
import { changingConfig, changingRun } from "../support/changingMembers.ts";
import { groupConfig, r1, r2, r4 } from "../support/memberStories.ts";
import { readScenario } from "../support/scenarioText.ts";
import { tinyDataset } from "../support/tinyDataset.ts";

const example = JSON.parse(
  present(/```json\n(.*?)```/s.exec(readFileSync("docs/members.md", "utf8"))?.[1], "an example"),
);

function read(keys: object) {
  return readScenario(JSON.stringify({ ...example, ...keys }));
}

function reportOf(keys: object = {}) {
  const scenario = read(keys);
  if (!scenario.ok) throw new Error(scenario.problem);
  return runScenario(scenario.value).report;
}

describe("the example of docs/members.md", () => {
  it("goes on after a second death, and its report says who votes", () => {
    const report = reportOf();
    expect(report.members).toEqual({ voters: ["r1", "r2", "r4"], learners: [], left: [], openOrders: 0 });
    expect([report.unavailableSeconds, report.writes.lost]).toEqual([0, 0]);
    expect(Object.values(report.replicas).map(({ membership }) => membership)).toEqual([
      "voter",
      "voter",
      "removed",
      "voter",
    ]);
    expect(missedBy(report, { figure: "members.voters", unit: "count", least: 4 })).toBe(
      "members.voters is 3, and must be at least 4",
    );
  });

  it("stops without the replacement, and its report is as it was before members could change", () => {
    const report = reportOf({ actions: [example.actions[0], example.actions[2]] });
    expect([report.unavailableSeconds, "members" in report, "membership" in present(report.replicas.r1, "r1")]).toEqual(
      [4, false, false],
    );
  });
});

describe("a scenario file", () => {
  it("names a newcomer only once an action has added it", () => {
    const actions = (at: string) => [
      { at: "2s", do: "addReplica" },
      { at, do: "crash", replica: "r4" },
    ];
    expect(read({ actions: actions("2s") }).ok).toBe(true);
    expect(read({ actions: actions("1s") })).toMatchObject({ ok: false, problem: expect.stringContaining("r1 to r3") });
  });

  it.each([
    [{ do: "setMembers", voters: ["r1", "r51"] }, "r1 to r5: new ones get the next numbers"],
    [{ do: "setMembers", voters: ["r1", "r6"] }, "r1 to r5: new ones get the next numbers"],
    [{ do: "setMembers", voters: ["r1", "r1"] }, "is named twice"],
    [{ do: "addReplica", beside: "r5" }, "r1 to r4"],
    [{ do: "setQuorum", readQuorum: 3 }, "only the run knows its value"],
    [{ do: "partition", groups: ["west"] }, "only the run knows its region"],
  ])("is refused with %j after a newcomer", (action, words) => {
    const cluster = { regions: [{ name: "west", replicas: ["r3"] }] };
    const actions = [
      { at: "1s", do: "addReplica" },
      { at: "2s", ...action },
    ];
    expect(read({ cluster, actions })).toMatchObject({ ok: false, problem: expect.stringContaining(words) });
  });

  it("leaves newcomers that a partition does not name with the other replicas", () => {
    const scenario = read({
      actions: [
        { at: "1s", do: "addReplica" },
        { at: "2s", do: "partition", groups: [["r1"]] },
      ],
    });
    expect(scenario.ok && scenario.value.commands[1]?.command).toEqual({ kind: "partition", groups: [[r1, 101]] });
  });

  it("has every command of a random run, to the bit", () => {
    for (let seed = 1; seed <= cases(100, 6); seed += 1) {
      const { commands, now } = changingRun(seed, 15).run.state;
      const inputs = { modelVersion: MODEL_VERSION, config: changingConfig(seed), commands };
      const back = inputsOf(JSON.parse(JSON.stringify(scenarioOf(inputs, { at: now, speed: 1 }))));
      expect(back.ok ? inputsDigest(back.value) : back.problem, `seed ${seed}`).toBe(inputsDigest(inputs));
    }
  });
});

describe("the answer to “why?”", () => {
  const commands = [
    { at: seconds(1), command: { kind: "addReplica" } },
    { at: seconds(2), command: { kind: "removeReplica", replicaId: r2 } },
    { at: seconds(3), command: { kind: "removeReplica", replicaId: r1 } },
  ] as const;
  const recording = new Recording(
    new Timeline({ modelVersion: MODEL_VERSION, config: groupConfig(), commands }, tinyDataset),
    { from: ZERO, to: seconds(5), limit: 100_000 },
  );
  recording.advance();
  const written = recording.result();

  function factsBehind(kind: string): readonly string[] {
    const { at, id } = present(
      written.events.findLast(({ facts }) =>
        facts.some(({ fact }) => fact.kind === kind && (fact.kind !== "steppedDown" || fact.was === "leader")),
      ),
      kind,
    );
    const fact = present(
      written.events.find((event) => event.id === id)?.facts.find((told) => told.fact.kind === kind),
      kind,
    );
    const all = ({ claim, because }: Reason): readonly string[] => [
      ...(claim.kind === "fact"
        ? [`${claim.fact.source === "replica" ? claim.fact.replicaId : ""} ${claim.fact.fact.kind}`]
        : []),
      ...because.flatMap(all),
    ];
    return all(
      present(explain(written, { kind: "fact", at, sequence: fact.sequence }), "an answer").explanation.reason,
    );
  }

  it("knows a replica that joined meanwhile", () => {
    expect(factsBehind("becameLeader").filter((fact) => fact.startsWith(`${r4} `))).not.toEqual([]);
  });

  it("leads from the end of a removed leader to the command", () => {
    expect(factsBehind("steppedDown")).toEqual(["1 steppedDown", "1 membersWritten", " commandDone"]);
  });
});
