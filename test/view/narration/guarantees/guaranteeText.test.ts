// The status chip is red only for a violated guarantee. Allowed anomalies are named and counted.

import { describe, expect, it } from "vitest";
import { noWithdrawals, recordRules } from "../../../../src/model/checkers/guarantees.ts";
import { VIOLATIONS_WITHOUT_RULE } from "../../../../src/model/checkers/ruleViolations.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_RULES } from "../../../../src/model/protocol/config/defaults.ts";
import { RAFT_RULE_LABELS } from "../../../../src/model/protocol/config/ruleLabels.ts";
import type { Verdict } from "../../../../src/model/protocol/guarantees/verdict.ts";
import {
  describeStaleAnswers,
  formatExemptionReason,
  summarizeGuarantees,
} from "../../../../src/view/narration/guarantees/guaranteeText.ts";
import { getQuorumWarnings } from "../../../../src/view/store/clusterSelectors.ts";
import { aConfig, calmCounters } from "../../../support/frameBuilders.ts";

function kept(parts: Partial<Verdict>): Verdict {
  return {
    name: "AcknowledgedWritesKept",
    promised: true,
    withdrawnBy: "",
    sequence: undefined,
    brokenPromise: false,
    count: 0,
    at: undefined,
    message: "",
    ...parts,
  };
}

function verdictAfter(lostWrites: number, ...verdicts: readonly Verdict[]) {
  const counters = { ...calmCounters, acknowledgedWritesLost: lostWrites };
  return summarizeGuarantees({ counters, verdicts, doomedWrites: 0 });
}

describe("the guarantee summary", () => {
  it("is intact while nothing is lost", () => {
    expect(verdictAfter(0, kept({}))).toMatchObject({ state: "intact", sentence: "No acknowledged write lost" });
  });

  it("is broken when a guarantee is violated", () => {
    expect(verdictAfter(1, kept({ brokenPromise: true, count: 1 }))).toMatchObject({
      state: "broken",
      sentence: "1 acknowledged write lost",
    });
  });

  it("names a violated guarantee other than durability", () => {
    const twoLeaders = kept({ name: "ElectionSafety", brokenPromise: true, count: 1 });
    expect(verdictAfter(0, kept({}), twoLeaders)).toMatchObject({
      state: "broken",
      sentence: "Two leaders in one term",
    });
  });

  it("uses the display name of every disabled rule", () => {
    for (const { rule } of VIOLATIONS_WITHOUT_RULE) {
      const withdrawals = noWithdrawals();
      recordRules(withdrawals, {
        ...DEFAULT_CLUSTER,
        rules: { ...DEFAULT_RULES, preVote: true, checkQuorum: true, [rule]: false },
      });
      for (const because of withdrawals.rules.values()) {
        expect(because).toContain(rule);
        expect(formatExemptionReason(because)).toBe(`the rule “${RAFT_RULE_LABELS[rule]}” is or was off`);
      }
    }
  });

  it("stays neutral and names the setting that allows a loss", () => {
    const verdict = kept({ promised: false, withdrawnBy: "asynchronous replication", count: 2 });
    expect(verdictAfter(2, verdict)).toMatchObject({
      state: "named",
      note: "not guaranteed by asynchronous replication",
      sentence: "2 acknowledged writes lost",
    });
  });

  it.each([
    ["r3's clock is wrong", "not guaranteed with r3’s clock wrong"],
    ["timestamps from a wrong clock are still in the future", "not guaranteed after a clock was wrong"],
    ["r2 was away for longer than tombstones are kept", "not guaranteed after r2 was offline too long"],
  ])("shortens the reason that %s", (withdrawnBy, note) => {
    expect(verdictAfter(1, kept({ promised: false, withdrawnBy, count: 1 }))).toMatchObject({ note });
  });

  it("counts other allowed anomalies without marking them as losses", () => {
    const stale = kept({ name: "FreshReads", promised: false, withdrawnBy: "the read policy any", count: 12 });
    expect(verdictAfter(0, kept({}), stale)).toMatchObject({
      state: "counted",
      note: "not guaranteed by the read policy any",
      sentence: "A read missed an acknowledged write, 12 times",
    });
  });

  it("announces doomed writes before they are lost", () => {
    const { sentence, state } = summarizeGuarantees(
      { counters: calmCounters, verdicts: [], doomedWrites: 7 },
      { lost: 0, atRisk: 7 },
    );
    expect(sentence).toBe("7 acknowledged writes at risk");
    expect(state).toBe("atRisk");
  });

  it("uses a rule's display name when it is the second of two reasons", () => {
    expect(formatExemptionReason("quorums count only the local region, and the rule persistLog is off")).toBe(
      `quorums count only the local region, and the rule “${RAFT_RULE_LABELS.persistLog}” is off`,
    );
  });

  it("mentions stale searches beside FreshReads, which does not count them", () => {
    expect(describeStaleAnswers({ name: "FreshReads" }, 47)).toMatch(
      /^47 answers to clients missed an acknowledged write/,
    );
    expect(describeStaleAnswers({ name: "FreshReads" }, 0)).toBeUndefined();
    expect(describeStaleAnswers({ name: "ReadYourWrites" }, 47)).toBeUndefined();
  });

  it("gives one total for lost and doomed writes", () => {
    const counters = { ...calmCounters, acknowledgedWritesLost: 2 };
    expect(summarizeGuarantees({ counters, verdicts: [], doomedWrites: 5 })).toMatchObject({
      sentence: "7 acknowledged writes lost",
      shortText: "7 lost",
    });
  });
});

describe("the warnings about W and R", () => {
  it("appear only for unsafe quorums", () => {
    const asking = (cluster: Partial<ClusterConfig>, count = 3) =>
      getQuorumWarnings(aConfig(count, { readPolicy: "quorum", ...cluster }).cluster);
    expect(asking({})).toEqual({ overlap: undefined, loss: undefined });
    expect(asking({ writeQuorum: 1 })).toEqual({
      overlap: "W + R does not exceed 3: reads may be stale",
      loss: "W is below a majority: acknowledged writes can be lost",
    });
    expect(asking({ readQuorum: 2 }, 5)).toMatchObject({ loss: undefined });
    expect(asking({ mode: "asynchronous" })).toMatchObject({ overlap: expect.stringContaining("may be stale") });
    expect(asking({ mode: "synchronous", readQuorum: 1 })).toMatchObject({ overlap: undefined });
  });

  it("ignore R when the read policy does not use it", () => {
    const { overlap } = getQuorumWarnings(aConfig(3, { readQuorum: 3 }).cluster);
    expect(overlap).toBe("R is unused: any one replica answers, so reads may be stale");
    expect(getQuorumWarnings(aConfig(3, { readPolicy: "linearizable" }).cluster).overlap).toBeUndefined();
    expect(getQuorumWarnings(aConfig(1).cluster).overlap).toBeUndefined();
  });
});
