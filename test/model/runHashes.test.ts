// Golden run hashes, which catch unintended changes in behaviour. With legacy options, each run must have its hash from
// model version 3, unless a listed bug fix changed it.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { clientId, replicaId } from "../../src/base/ids.ts";
import { micros, millis, seconds, ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { builtInNames, builtInScenario } from "../../src/data/scenarios/builtInScenarios.ts";
import type { DefaultsEra } from "../../src/data/scenarios/config/legacyDefaults.ts";
import { checkScenario, compileScenario } from "../../src/data/scenarios/scenario.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { replay } from "../../src/model/history/replay.ts";
import { type ClusterConfig, MODEL_VERSION, type WorkloadConfig } from "../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { isLongSuite } from "../support/cases.ts";
import { type CheckedRunOptions, checkedRunConfig } from "../support/checkedRuns.ts";
import { tinyDataset } from "../support/tinyDataset.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

/** How long each built-in scenario runs. */
const SCENARIO_DURATION = seconds(12);

type Era = Extract<DefaultsEra, "before" | "now">;

interface SmallRun {
  readonly parts?: Omit<CheckedRunOptions, "seed" | "replicas">;
  /** What happens after the first second, in which r1 leads. */
  readonly trouble: (run: InlineRun) => void;
}

const workload = { writesPerSecond: 20, readsPerSecond: 20, searchesPerSecond: 5 };

function bounce(run: InlineRun, id = r1): void {
  run.command({ kind: "crash", replicaId: id });
  run.runFor(millis(700));
  run.command({ kind: "restart", replicaId: id });
  run.runFor(seconds(1));
}

/** One run for each part of the model that a correction may touch. */
const smallRuns: Readonly<Record<string, SmallRun>> = {
  asynchronous: {
    parts: { cluster: { mode: "asynchronous" } },
    trouble: (run) => {
      run.command({ kind: "partition", groups: [[r1, clientId(1)]] });
      run.runFor(seconds(1));
      run.command({ kind: "heal" });
      run.runFor(seconds(1));
    },
  },
  synchronous: { parts: { cluster: { mode: "synchronous" } }, trouble: (run) => bounce(run, r2) },
  "W = 1, R = 2": {
    parts: { cluster: { writeQuorum: 1, readPolicy: "quorum" } },
    trouble: bounce,
  },
  "slow disks": { parts: { cluster: { diskSync: millis(20) } }, trouble: bounce },
  "one slow disk": {
    parts: { cluster: { mode: "synchronous" } },
    trouble: (run) => {
      run.command({ kind: "disk", replicaId: r2, syncTime: millis(300), lies: false });
      run.runFor(seconds(2));
    },
  },
  "lying disk": {
    trouble: (run) => {
      run.command({ kind: "disk", replicaId: r2, syncTime: millis(300), lies: true });
      run.runFor(seconds(1));
      bounce(run, r2);
    },
  },
  paused: {
    trouble: (run) => {
      run.command({ kind: "pause", replicaId: r1 });
      run.runFor(seconds(1));
      run.command({ kind: "resume", replicaId: r1 });
      run.runFor(seconds(1));
    },
  },
  "costly work": { parts: { cluster: { processingCost: micros(500) } }, trouble: bounce },
  "slow for a while": {
    trouble: (run) => {
      run.command({ kind: "slow", replicaId: r1, factor: 20 });
      run.runFor(seconds(1));
      run.command({ kind: "slow", replicaId: r1, factor: 1 });
      run.runFor(seconds(1));
    },
  },
  "quarantine under quorum reads": {
    parts: { cluster: { readPolicy: "quorum" } },
    trouble: (run) => {
      run.command({ kind: "corrupt", replicaId: r2 });
      bounce(run, r2);
    },
  },
  "pre-vote and check-quorum": {
    parts: { rules: { preVote: true, checkQuorum: true } },
    trouble: (run) => {
      run.command({ kind: "isolate", replicaId: r1 });
      run.runFor(seconds(1));
      run.command({ kind: "heal" });
      run.runFor(seconds(1));
    },
  },
  retry: {
    trouble: (run) => {
      run.command({ kind: "cut", from: r1, to: clientId(1) });
      run.command({ kind: "write", client: clientId(1), draft: { kind: "delete", id: "colour-01" } });
      run.runFor(millis(2_500));
      run.command({ kind: "heal" });
      run.command({ kind: "retry", requestId: assertDefined(run.state.writes[0], "a write").requestId });
      run.runFor(millis(500));
    },
  },
  "snapshot for an empty disk": {
    trouble: (run) => {
      run.command({ kind: "wipe", replicaId: r3 });
      run.runFor(seconds(1));
    },
  },
  "folded log": {
    parts: { workload: { writesPerSecond: 6_000, readsPerSecond: 0, searchesPerSecond: 0, maxOpen: 1_000 } },
    trouble: (run) => {
      run.command({ kind: "isolate", replicaId: r3 });
      run.runFor(seconds(1));
      run.command({ kind: "heal" });
      run.runFor(millis(300));
    },
  },
  "linearizable reads": { parts: { cluster: { readPolicy: "linearizable" } }, trouble: bounce },
};

/** Workload options for legacy and current runs. */
const workloadByEra: Readonly<Record<Era, Partial<WorkloadConfig>>> = {
  before: {
    dealing: "together",
    silence: "constant",
    askAgainAfter: ZERO,
    findLeaderAfter: undefined,
    leaderProbes: undefined,
    readFailover: undefined,
    onLateReply: undefined,
  },
  now: {},
};

/** Cluster options for legacy and current runs. */
const clusterByEra: Readonly<Record<Era, Partial<ClusterConfig>>> = {
  before: {
    quorumCheck: undefined,
    copying: undefined,
    recovery: undefined,
    rollingRestart: undefined,
    restartQuorum: undefined,
    wipedLeader: undefined,
    siblingLookup: undefined,
    membershipChecks: undefined,
  },
  now: {},
};

function hashOfSmallRun({ parts, trouble }: SmallRun, era: Era): string {
  const cluster = { initialLeader: r1, ...clusterByEra[era], ...parts?.cluster };
  const config = checkedRunConfig({
    ...parts,
    workload: { ...(parts?.workload ?? workload), ...workloadByEra[era] },
    cluster,
    seed: 5,
    replicas: 3,
  });
  const run = new InlineRun(config, tinyDataset);
  run.runFor(seconds(1));
  trouble(run);
  return run.hash();
}

function hashOfScenario(name: string, era: Era): string {
  const checked = checkScenario(builtInScenario(name), era);
  const found = checked.ok ? compileScenario(checked.value) : checked;
  if (!found.ok) throw new Error(found.problem);
  const { config, commands } = found.value;
  const inputs = { modelVersion: MODEL_VERSION, config, commands };
  return replay(inputs, datasetByName(config.workload.dataset), SCENARIO_DURATION).hash();
}

function hashOfDefaultRun(era: Era): string {
  const config = defaultRun(1);
  const run = new InlineRun(
    {
      ...config,
      cluster: { ...config.cluster, ...clusterByEra[era] },
      workload: { ...config.workload, ...workloadByEra[era] },
    },
    datasetByName("products"),
  );
  run.runUntil(seconds(30));
  return run.hash();
}

const runs: ReadonlyMap<string, (era: Era) => string> = new Map([
  ["the default run", hashOfDefaultRun],
  ...builtInNames.map((name) => [name, (era: Era) => hashOfScenario(name, era)] as const),
  ...Object.entries(smallRuns).map(([name, small]) => [name, (era: Era) => hashOfSmallRun(small, era)] as const),
]);

/** Each run's hash as model 3 gave it, before any of the corrections below. */
const model3: Readonly<Record<string, string>> = {
  "the default run": "447380bcba21f7c9",
  "two-am": "c4b5db81034bfd2d",
  "read-your-writes": "35140fd9a891cc85",
  "slow-replica": "bf30dbb7e4e32995",
  "write-spike": "b05e327d9aa66e99",
  "write-ceiling": "ca5eec63a050cf84",
  "split-brain": "e17c36fe72c02d75",
  "week-old-leader": "583a9da1d063d220",
  "three-plus-two": "9ef533bb87901014",
  "even-cluster": "ddc0fd5e2ddb0fdf",
  rejoin: "6cf8313e7fe1c6d8",
  "figure-8": "2493f6285f6870c4",
  "forgotten-vote": "c97902e916932619",
  "stale-read": "f14f91e0e69f2b2c",
  "corrupt-disk": "322345325c17ef2c",
  livelock: "4bccd3cb69ad2705",
  asynchronous: "15de3cf03974faa2",
  synchronous: "6355a5bdc8f96154",
  "W = 1, R = 2": "c98273b94f532c5a",
  "slow disks": "40223ca4c9921418",
  "one slow disk": "0b0a552fd1f992c5",
  "lying disk": "ed3b29a7c2f754a6",
  paused: "5f413b2da57f4f35",
  "costly work": "c700d23a9a9385db",
  "slow for a while": "63fce61e79530d70",
  "quarantine under quorum reads": "37cec10880e57d91",
  "pre-vote and check-quorum": "1d506321be1f19e4",
  retry: "9c1cae5ed8af8cd0",
  "snapshot for an empty disk": "fd707f7817804ff2",
  "folded log": "2f212ac73ddbdc8e",
  "linearizable reads": "eabcbeb2db6cc7c4",
};

/** What model 4 corrected. */
type Correction =
  | "a promise waits for the disk"
  | "messages leave in the order in which they were made"
  | "a replica in quarantine answers no quorum read"
  | "a pre-vote is refused where the vote is given already";

/** The runs that a correction has changed since: their hash now, and the corrections that changed them. */
const corrected: Readonly<Record<string, { readonly hash: string; readonly by: readonly Correction[] }>> = {
  "write-ceiling": { hash: "0a71372137214934", by: ["messages leave in the order in which they were made"] },
  "slow disks": { hash: "95d30ed6585d9518", by: ["a promise waits for the disk"] },
  "one slow disk": { hash: "8792564c43afd51c", by: ["a promise waits for the disk"] },
  "costly work": { hash: "91ca3d479d19dc06", by: ["messages leave in the order in which they were made"] },
  "slow for a while": { hash: "5a2f2d61e71a4d72", by: ["messages leave in the order in which they were made"] },
  "quarantine under quorum reads": {
    hash: "2dc566767ad9bd29",
    by: ["a replica in quarantine answers no quorum read"],
  },
  "pre-vote and check-quorum": {
    hash: "c89a97bb9a576de2",
    by: ["a pre-vote is refused where the vote is given already"],
  },
};

/** Hashes of some runs with the current defaults. */
const now: Readonly<Record<string, string>> = {
  "the default run": "e06abd152db0c6a3",
  "two-am": "e67f0b32a9182d16",
  paused: "209b1587cd908b11",
};

/** These runs have thousands of writes in a second. */
const SLOW_RUNS: ReadonlySet<string> = new Set(["write-ceiling", "folded log"]);
const tried = [...runs.keys()].filter((name) => isLongSuite || !SLOW_RUNS.has(name));

describe("run hashes", () => {
  it.each(Object.keys(now))("%s: with current defaults", (name) => {
    expect(assertDefined(runs.get(name), "a run")("now")).toBe(now[name]);
  });

  it.each(tried)("%s: with legacy options", (name) => {
    const hash = assertDefined(runs.get(name), "a run")("before");
    expect(hash).toBe(corrected[name]?.hash ?? model3[name]);
  });

  it("only runs that differ from model 3 are listed as corrected, each with the reason", () => {
    expect(Object.keys(model3)).toEqual([...runs.keys()]);
    for (const [name, { hash, by }] of Object.entries(corrected)) {
      expect(model3).toHaveProperty([name]);
      expect(hash).not.toBe(model3[name]);
      expect(by.length).toBeGreaterThan(0);
    }
  });
});
