// Misleading scenarios produce warnings, and others do not.
import { beforeAll, describe, expect, it } from "vitest";
import { RULE_NAMES } from "../../../../src/data/scenarios/parsing/modelNames.ts";
import type { Rules } from "../../../../src/model/protocol/config/config.ts";
import { MODEL_VERSION } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_RULES } from "../../../../src/model/protocol/config/defaults.ts";
import { runParts } from "./warningsHelpers.ts";

describe("an option of Raft in a leaderless cluster", () => {
  const actions = [
    { at: "200ms", do: "crash", replica: "r1", for: "200ms" },
    { at: "500ms", do: "wipe", replica: "r2" },
    { at: "600ms", do: "addReplica" },
  ];
  const runLeaderless = (cluster: object, workload: object = {}, more: object = {}) =>
    runParts({
      cluster: { mode: "leaderless", ...cluster },
      workload: { dataset: "colours", writesPerSecond: 20, searchesPerSecond: 10, ...workload },
      until: "8s",
      actions,
      ...more,
    });
  const USED_RULES = ["persistLog", "checksum", "learnersFirst"];
  const withOtherValue = (rule: keyof Rules) => ({ rules: { [rule]: !DEFAULT_RULES[rule] } });

  let usualHash: string;
  beforeAll(() => {
    usualHash = runLeaderless({}).report.runHash;
  });

  it.each<readonly [string, object, object]>([
    ...RULE_NAMES.filter((rule) => !USED_RULES.includes(rule)).map(
      (rule) => [`cluster.rules.${rule}`, withOtherValue(rule), {}] as const,
    ),
    ["cluster.membershipChange", { membershipChange: "atOnce" }, {}],
    ["cluster.changeCounts", { changeCounts: "committed" }, {}],
  ])("gets a warning, and leaves the run unchanged: %s", (path, cluster, workload) => {
    const { warnings, report } = runLeaderless(cluster, workload);
    expect(warnings).toEqual([expect.stringContaining(`${path}: has no effect. `)]);
    expect(report.runHash).toBe(usualHash);
  });

  it("gets no warning if the cluster uses it, or in a file that the app has written", () => {
    expect(runLeaderless({ rules: { persistLog: false, checksum: false, learnersFirst: false } }).warnings).toEqual([]);
    expect(runLeaderless(withOtherValue("preVote"), {}, { inclusive: true, model: MODEL_VERSION }).warnings).toEqual(
      [],
    );
  });
});

describe("a client or queue option without effect", () => {
  const isolation = { at: "300ms", do: "isolate", replica: "r3" };

  it.each([
    ["workload", "retryBackoff", "200ms", {}, {}],
    ["workload", "retryBudget", 0, {}, { retries: 0 }],
    ["workload", "retries", 2, {}, { searchesPerSecond: 0 }],
    ["workload", "loadBalancing", "roundRobin", { readPolicy: "leader" }, {}],
    ["workload", "loadBalancing", "roundRobin", { readPolicy: "linearizable" }, {}],
    ["workload", "hedgeAfter", "5ms", { readPolicy: "quorum" }, {}],
    ["workload", "findLeaderAfter", "5ms", { mode: "leaderless" }, {}],
    ["cluster", "visitTime", "1ms", {}, {}],
    ["cluster", "queueTimeout", "1ms", {}, {}],
    ["cluster", "queueOrder", "readsLast", { processingCost: "1ms" }, { searchesPerSecond: 0 }],
  ] as const)("gets a warning, and leaves the run unchanged: %s.%s", (section, option, value, cluster, rates) => {
    const workload = {
      dataset: "colours",
      writesPerSecond: 20,
      searchesPerSecond: 40,
      clientTimeout: "500ms",
      ...rates,
    };
    const without = { cluster, workload, actions: [isolation], until: "2s" };
    const { warnings, report } = runParts({ ...without, [section]: { ...without[section], [option]: value } });
    expect(warnings).toEqual([expect.stringContaining(`${section}.${option}: has no effect. `)]);
    expect(report.runHash).toBe(runParts(without).report.runHash);
  });
});
