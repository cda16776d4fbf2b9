// Every scenario error is one line that names the option's path and value.

import { beforeAll, describe, expect, it } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import { MAX_DIMENSION } from "../../../../src/data/readers/vectorTable.ts";
import { latestCommandTime } from "../../../../src/data/scenarios/exportScenario.ts";
import { encodeVectorBase64 } from "../../../../src/data/scenarios/parsing/valueCodecs.ts";
import { loadWordTable } from "../../../../src/data/wordVectors/wordTable.ts";
import { isLongSuite } from "../../../support/cases.ts";
import { readScenario } from "../../../support/scenarioText.ts";

// Semantic embeddings need the word table.
beforeAll(loadWordTable);

const head = { format: "replicascope-scenario", version: 1 };

function problemOf(text: string): string {
  const result = readScenario(text);
  return result.ok ? "nothing" : result.problem;
}

function problemWith(parts: object): string {
  return problemOf(JSON.stringify({ ...head, ...parts }));
}

const action = (parts: object) => ({ actions: [{ at: "1s", ...parts }] });

/** Three replicas in the east and two in the west, with region-local quorums. */
const regional = (quorums: object) => {
  const regions = [
    { name: "east", replicas: ["r1", "r2", "r3"] },
    { name: "west", replicas: ["r4", "r5"] },
  ];
  return { cluster: { replicas: 5, mode: "leaderless", regions, leaderless: { quorumOf: "region" }, ...quorums } };
};

describe("a scenario file", () => {
  it("is reported as empty", () => {
    expect(problemOf("  \n")).toBe("the file is empty");
  });

  it("is refused in one line when its verb is an object that cannot become a text", () => {
    expect(problemWith(action({ do: { toString: 1 } }))).toBe('actions[0].do: unknown action {"toString":1}.');
  });

  it.each([
    ["a list", "[]", ": must be an object, not []"],
    ["another format", JSON.stringify({ ...head, format: "x" }), 'format: must be "replicascope-scenario", not "x"'],
    ["no format", JSON.stringify({ version: 1 }), 'format: must be "replicascope-scenario"'],
    [
      "a newer version with keys of its own",
      JSON.stringify({ ...head, version: 2, more: 1 }),
      "version: the file has version 2, but this release reads up to version 1. Update Replicascope",
    ],
    ["a version that is none", JSON.stringify({ ...head, version: "1" }), 'version: must be 1, not "1"'],
  ])("is refused as %s", (_, text, line) => {
    expect(problemOf(text)).toBe(`${line.replace(/^: /, "")}.`);
  });

  it.each<[string, object, string]>([
    ["an unknown key", { cluster: { replica: 3 } }, 'cluster.replica: unknown option. Did you mean "replicas"?'],
    ["a wrong type", { cluster: { replicas: "3" } }, 'cluster.replicas: must be a whole number, not "3"'],
    ["too many replicas", { cluster: { replicas: 51 } }, "cluster.replicas: must be from 1 to 50, not 51"],
    [
      "an unknown mode",
      { cluster: { mode: "fast" } },
      'cluster.mode: must be one of async, quorum, sync, leaderless, not "fast"',
    ],
    [
      "a quorum above the number of replicas",
      { cluster: { replicas: 3, writeQuorum: 4 } },
      "cluster.writeQuorum: must be from 1 to 3 (the number of replicas), not 4",
    ],
    [
      "a quorum above what a region has",
      regional({ writeQuorum: 3, readQuorum: 2 }),
      'cluster.writeQuorum: must be from 1 to 2 (the size of region "west") when "quorumOf" is "region", not 3',
    ],
    [
      "the majority of all where a region has fewer",
      regional({ writeQuorum: 2 }),
      'cluster.readQuorum: is missing. It must be from 1 to 2 (the size of region "west") when "quorumOf" is "region"',
    ],
    ["a quorum of none", { cluster: { readQuorum: 0 } }, "cluster.readQuorum: must be from 1 to 50, not 0"],
    [
      "a duration without unit",
      { cluster: { heartbeatInterval: "50" } },
      'cluster.heartbeatInterval: needs a unit (us, ms, s, min or h), as in "150ms", not "50"',
    ],
    [
      "a duration as a number",
      { cluster: { heartbeatInterval: 50 } },
      'cluster.heartbeatInterval: must be a duration string with a unit, such as "150ms", not 50',
    ],
    ["an unknown unit", { until: "3 days" }, 'until: must use one of the units us, ms, s, min or h, not "3 days"'],
    [
      "a range whose ends are reversed",
      { cluster: { electionTimeout: ["300ms", "150ms"] } },
      "cluster.electionTimeout: must list the shorter duration first.",
    ],
    [
      "a negative latency",
      { network: { latency: { constant: "-5ms" } } },
      'network.latency.constant: must not be negative, not "-5ms"',
    ],
    ["a loss above one", { network: { loss: 1.5 } }, "network.loss: must be from 0 to 1, not 1.5"],
    [
      "a loss below nothing",
      { network: { links: [{ from: "r1", to: "r2", loss: -0.1 }] } },
      "network.links[0].loss: must be from 0 to 1, not -0.1",
    ],
    [
      "two distributions at once",
      { network: { latency: { constant: "5ms", uniform: ["1ms", "2ms"] } } },
      "network.latency: must have only one of constant, uniform, normal, exponential, pareto, mixture or samples, not " +
        '{"constant":"5ms","uniform":["1ms","2ms"]}',
    ],
    [
      "an exponential without mean or rate",
      { network: { latency: { exponential: {} } } },
      'network.latency.exponential: needs exactly one of "mean" and "rate".',
    ],
    [
      "an unknown replica as leader",
      { cluster: { leader: "r4" } },
      'cluster.leader: must be one of the replicas r1 to r3, not "r4"',
    ],
    [
      "an unknown rule",
      { cluster: { rules: { preVotes: true } } },
      'cluster.rules.preVotes: unknown option. Did you mean "preVote"?',
    ],
    ["an unknown verb", action({ do: "explode" }), 'actions[0].do: unknown action "explode"'],
    ["a verb with a wrong letter", action({ do: "chrash" }), 'unknown action "chrash". Did you mean "crash"?'],
    [
      "a zone for a new machine",
      { shards: {}, ...action({ do: "addMachine", zone: "a" }) },
      'actions[0].zone: unknown option. To choose the zone of a new machine, list the machine under that zone in "shards.zones".',
    ],
    ["another tool's verb", action({ do: "kill" }), 'unknown action "kill". Did you mean "crash"?'],
    ["such a verb with more words", action({ do: "killLeader" }), '"killLeader". Did you mean "crash"?'],
    ["another tool's key", { cluster: { nodes: 5 } }, 'unknown option. Did you mean "replicas"?'],
    ["such a key with more words", { cluster: { num_nodes: 5 } }, 'unknown option. Did you mean "replicas"?'],
    ["such a key of an action", action({ do: "crash", node: "r1" }), 'unknown option. Did you mean "replica"?'],
    ["such a key in the wrong place", { nodes: 5 }, 'unknown option. Did you mean "cluster.replicas"?'],
    ["such a key for the verb", action({ type: "crash" }), 'actions[0].do: is missing. Rename "type" to "do".'],
    ["another tool's mode", { cluster: { mode: "Raft" } }, 'leaderless, not "Raft". Did you mean "quorum"?'],
    ["another tool's name", action({ do: "crash", replica: "node2" }), 'not "node2". Did you mean "r2"?'],
    ["another word for the leader", action({ do: "crash", replica: "primary" }), '. Did you mean "leader"?'],
    ["such a name of a client", action({ do: "cut", from: "client-2", to: "r1" }), '. Did you mean "c2"?'],
    ["such a name in a group", action({ do: "partition", groups: [["n3"]] }), 'not "n3". Did you mean "r3"?'],
    ["such a name of a machine", { shards: {}, ...action({ do: "crash", machine: "n3" }) }, 'Did you mean "m3"?'],
    ["a latency without its form", { network: { latency: "10ms" } }, 'such as { "constant": "10ms" }, not "10ms"'],
    ["an action without a verb", action({ replica: "r1" }), "actions[0].do: is missing"],
    [
      "a part that the action does not set",
      action({ do: "setQuorum", writeQuorum: 1, leftOut: ["loss"] }),
      'actions[0].leftOut[0]: must be one of writeQuorum, readQuorum, not "loss"',
    ],
    [
      "a part of what is set as a whole",
      action({ do: "setMode", mode: "sync", leftOut: ["loss"] }),
      'actions[0].leftOut: must be true or false, not ["loss"]',
    ],
    ["an action without a time", { actions: [{ do: "heal" }] }, "actions[0].at: is missing"],
    [
      "an unknown replica",
      action({ do: "crash", replica: "r7" }),
      'actions[0].replica: must be one of the replicas r1 to r3, not "r7"',
    ],
    [
      "a replica that is no name",
      action({ do: "crash", replica: 2 }),
      'actions[0].replica: must be a replica such as "r1", "leader" or "random", not 2',
    ],
    ["a missing replica", action({ do: "crash" }), "actions[0].replica: is missing"],
    [
      "overlapping groups",
      action({
        do: "partition",
        groups: [
          ["r1", "r2"],
          ["r2", "r3"],
        ],
      }),
      "actions[0].groups[1][0]: r2 is listed twice. Put it in only one group.",
    ],
    [
      "a region that does not exist",
      action({ do: "partition", groups: ["mars"] }),
      'actions[0].groups[0]: must be a replica, a client or a region, not "mars"',
    ],
    [
      "an undo where there is none",
      action({ do: "wipe", replica: "r1", for: "1s" }),
      'actions[0].for: "wipe" cannot be undone automatically. Remove "for".',
    ],
    ["an unknown verdict", { expect: ["Everything"] }, "expect[0]: must be one of AcknowledgedWritesKept"],
    [
      "a misspelled verdict",
      { require: ["AcknowledgedWriteKept"] },
      'require[0]: unknown guarantee "AcknowledgedWriteKept". Did you mean "AcknowledgedWritesKept"?',
    ],
    [
      "a verdict that must break and hold",
      { expect: ["FreshReads"], require: ["FreshReads"] },
      'require[0]: "FreshReads" is also in "expect", which lists guarantees that must be violated. Remove it from one list.',
    ],
    [
      "a figure without a limit",
      { require: ["writes.lost"] },
      'require[0]: a report figure needs a limit. For example, write { "writes.lost": { "max": 1 } }',
    ],
    ...(
      [
        ["latency.client.write.p99", { max: 1 }, ': unknown report figure. Did you mean "latencyMs.client.write.p99"?'],
        ["p99", { max: 1 }, ': unknown report figure. Did you mean "latencyMs.read.p99"?'],
        ["replicas.r9.lagSeconds", { max: 1 }, ': must name one of the replicas r1 to r3, not "r9"'],
        ["writes.lost", { max: "1ms" }, '.max: must be a number, not "1ms"'],
        ["writes.lost", {}, ': the limit {} is empty. Add "max" or "min".'],
        ["latencyMs.read.p50", { max: "100" }, ".max: needs a unit"],
        ["latencyMs.read.p50", { max: "1ms", min: 2 }, '.min: 2 is greater than "max". Lower "min" or raise "max".'],
        ["reads.recall", { min: 95 }, ".min: must be a number from 0 to 1, not 95"],
      ] as const
    ).map(([figure, limit, line]): [string, object, string] => [
      `a limit of ${JSON.stringify(limit)} on ${figure}`,
      { require: [{ [figure]: limit }] },
      `require[0].${figure}${line}`,
    ]),
    [
      "an item that does not exist",
      action({ do: "write", id: "p-999" }),
      'actions[0].id: must be an item of "products", not "p-999". To write a new item, add "text".',
    ],
  ])("is refused for %s", (_, parts, line) => {
    expect(problemWith(parts)).toContain(line);
  });
});

describe("a feature that is not simulated", () => {
  it.each<[object, string]>([
    [action({ do: "reshard" }), 'actions[0].do: unsupported action "reshard". Resharding is not simulated.'],
    [action({ do: "split_shard" }), "Resharding is not simulated"],
    [{ shards: { resharding: true } }, "shards.resharding: unsupported option. Resharding is not simulated."],
    [action({ do: "moveReplica" }), "Moving a replica by hand is not simulated"],
    [action({ do: "moveShard" }), "Moving a replica by hand is not simulated"],
    [action({ do: "OOM" }), "Memory is not simulated"],
    [{ cluster: { memoryLimit: "4GB" } }, "Memory is not simulated"],
    [{ shards: { ram: 4 } }, "Memory is not simulated"],
    [action({ do: "takeBackup" }), 'restored with "restoreBackup"'],
    [action({ do: "takeSnapshot" }), "snapshots are not simulated"],
    [action({ do: "restart", replica: "r1", fromBackup: true }), 'restored with "restoreBackup"'],
    [
      action({ do: "restore", replica: "r1" }),
      '"restore" reconnects a network link and needs "from" and "to". Backups',
    ],
    [action({ do: "restore", from: "backup-1", to: "r1" }), 'restored with "restoreBackup"'],
  ])("is explained without a spelling suggestion: %j", (parts, explanation) => {
    expect(problemWith(parts)).toContain(explanation);
    expect(problemWith(parts)).not.toContain("Did you mean");
  });

  it.each<[object, string]>([
    [action({ do: "removeReplicas" }), "removeReplica"],
    [action({ do: "Restore" }), "restore"],
    [{ shards: { maxReplicasPerMachines: 4 } }, "maxReplicasPerMachine"],
  ])("is not confused with a misspelling: %j", (parts, word) => {
    expect(problemWith(parts)).toContain(`Did you mean "${word}"?`);
  });
});

describe("a lesson", () => {
  const lesson = { question: "Who leads?", minutes: 1, takeHome: "Logs do.", tryThis: "Crash r1." };
  const ask = {
    question: "How many?",
    measure: { of: "saved" },
    because: "So it seems.",
    until: "10s",
    after: "{answer}",
  };
  const number = { ...ask, kind: "number", scale: [0, 10], unit: "writes", near: 1, tempting: 1 };
  const draw = { ...ask, kind: "draw", measure: { of: "lag", replica: "r1" }, highest: 1, near: 0, tempting: [0, 0] };
  const asked = (question: object) => ({ lesson, scenes: [{ at: "5s", say: "Look.", ask: question }] });

  it("is read where nothing is wrong", () => {
    expect([problemWith(asked(number)), problemWith(asked(draw))]).toEqual(["nothing", "nothing"]);
  });

  it.each<[string, object, string]>([
    ["scenes about nothing", { ...asked(number), lesson: undefined }, "lesson: is missing"],
    [
      "a time without unit",
      { lesson, scenes: [{ at: "5", say: "Look." }] },
      'scenes[0].at: needs a unit (us, ms, s, min or h), as in "150ms", not "5"',
    ],
    ["no time", { lesson, scenes: [{ say: "Look." }] }, "scenes[0].at: is missing"],
    ["a scale of one end", asked({ ...number, scale: [1] }), "scenes[0].ask.scale: must be two numbers"],
    ["a scale from its end", asked({ ...number, scale: [9, 1] }), "scenes[0].ask.scale: must be in ascending order"],
    [
      "a lecture that ends before it begins",
      { ...asked(number), lesson: { ...lesson, lecture: [30, 10] } },
      "lesson.lecture: must be in ascending order, not [30,10]",
    ],
    ["a lane without height", asked({ ...draw, highest: 0 }), "scenes[0].ask.highest: must be above 0, not 0"],
    [
      "a curve over another time",
      asked({ ...draw, measure: { ...draw.measure, from: "1s" } }),
      'scenes[0].ask.measure: cannot have "from"',
    ],
    [
      "a second answer",
      asked({ ...number, provided: { answer: { measure: { of: "lost" }, is: 0 } } }),
      "scenes[0].ask.provided.answer: needs another name",
    ],
    [
      "a button that names no replica",
      { lesson: { ...lesson, firstStep: [{ do: "crash", replica: "leader" }] } },
      'lesson.firstStep[0].replica: must name a replica, such as r1, not "leader"',
    ],
    [
      "a button that names no machine",
      { shards: {}, lesson: { ...lesson, firstStep: [{ do: "crash", machine: "leader" }] } },
      'lesson.firstStep[0].machine: must name a machine, such as m1, not "leader"',
    ],
    [
      "a button with an action for a script",
      { lesson: { ...lesson, firstStep: [{ do: "setMode", mode: "sync", leftOut: true }] } },
      "lesson.firstStep[0].leftOut: is not allowed here",
    ],
    [
      "a button that no press can do",
      { lesson: { ...lesson, firstStep: [{ do: "heal" }, { do: "setMode", mode: "leaderless" }] } },
      "lesson.firstStep[1].mode: A running cluster cannot become leaderless",
    ],
    [
      "a trial of what is not there",
      asked({ ...number, wrong: [{ fact: "See.", try: { say: "write it", do: [{ do: "write", id: "none" }] } }] }),
      'scenes[0].ask.wrong[0].try.do[0].id: must be an item of "products"',
    ],
  ])("is refused for %s", (_, parts, line) => {
    expect(problemWith(parts)).toContain(line);
  });
});

describe("very large scenarios", () => {
  const line = (found: string) => ({ lines: found.split("\n").length, isShort: found.length < 300 });
  const short = { lines: 1, isShort: true };

  it.each<[string, object, string]>([
    ["each repeated", { actions: Array(1_000).fill({ every: "100us", do: "heal" }), until: "10s" }, "actions[2]: "],
    [
      "and undone",
      { actions: [{ every: "50us", for: "1us", do: "crash", replica: "r1" }], until: "6s" },
      "actions[0]: ",
    ],
  ])("rejects too many actions before expanding them: %s", (_, parts, where) => {
    expect(problemWith(parts)).toBe(
      `${where}exceeds the limit of 200,000 actions per run, counting repetitions. Repeat it less often or shorten the run.`,
    );
  });

  it("applies the action limit to an overridden end time", () => {
    const text = JSON.stringify({ ...head, actions: [{ every: "1ms", do: "heal" }], until: "1s" });
    expect(readScenario(text).ok).toBe(true);
    expect(readScenario(text, { until: seconds(3_600) })).toMatchObject({ ok: false });
  });

  it.runIf(isLongSuite)("reads a long list and reports its first invalid entry", () => {
    const actions = Array(130_000).fill({ at: "2s", do: "heal" });
    expect(problemWith({ actions, until: "1s" })).toBe("nothing");
    expect(latestCommandTime(Array(130_000).fill({ at: seconds(2) }), seconds(1))).toBe(seconds(2));
    expect(problemWith({ expect: Array(150_000).fill(0) })).toMatch(/^expect\[0\]: /);
    // An unknown option alone lets zod go on to the next entry.
    const unknown = [{ at: "2s", do: "heal" }, ...Array(150_000).fill({ at: "2s", do: "heal", x: 1 })];
    expect(problemWith({ actions: unknown })).toMatch(/^actions\[1\]\.x: /);
  });

  it.each([
    ["deep", `"notes":${"[".repeat(10_000)}${"]".repeat(10_000)}`],
    ["wide", `"notes":[${Array(10_000).fill('{"a":1}').join()}]`],
    ["long", `"notes":"${"a".repeat(10_000)}"`],
    ["long in its key", `"${"a".repeat(10_000)}":{"${"b".repeat(10_000)}":1}`],
  ])("reports a value that is %s in a short line", (_, parts) => {
    expect(line(problemOf(`{"format":"replicascope-scenario","version":1,${parts}}`))).toEqual(short);
  });

  it("embeds a repeated search or write only once", () => {
    const [search, write] = [{ do: "search" }, { do: "write", id: "coat" }].map((verb) => ({ every: "1ms", ...verb }));
    const actions = [search, write].map((one) => ({ ...one, text: "a warm coat" }));
    const read = readScenario(JSON.stringify({ ...head, actions, until: "1s" }));
    const vectors = (read.ok ? read.value.commands : []).map(({ command }) => {
      if (command.kind === "write") return command.draft.kind === "put" ? command.draft.values : undefined;
      return command.kind === "search" ? command.values : undefined;
    });
    expect([vectors.length, new Set(vectors).size]).toEqual([1_998, 2]);
  });

  it("keeps errors short for very long or very many requirements", () => {
    const long = "writes.lots".padEnd(3_000_000, "x");
    expect(line(problemWith({ require: [{ [long]: { max: 1 } }] }))).toEqual(short);
    expect(line(problemWith({ require: [long] }))).toEqual(short);
    const many = Object.fromEntries(Array.from({ length: 50_000 }, (_, at) => [`writes.lots${at}`, { max: 1 }]));
    expect(problemWith({ require: [many] })).toBe(
      'require[0].writes.lots0: unknown report figure. Did you mean "writes.lost"?',
    );
  });

  it("decodes a vector of the maximum dimension", () => {
    const vector = encodeVectorBase64(new Float32Array(MAX_DIMENSION).fill(0.5));
    expect(problemWith(action({ do: "search", vector }))).toContain(`The vector has ${MAX_DIMENSION} numbers`);
  });
});
