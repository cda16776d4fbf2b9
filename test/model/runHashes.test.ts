// Golden run hashes, which catch unintended changes in behaviour. Renew a hash only together with the correction that
// changes it.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { clientId, replicaId } from "../../src/base/ids.ts";
import { micros, millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { builtInNames, builtInScenario } from "../../src/data/scenarios/builtInScenarios.ts";
import { checkScenario, compileScenario } from "../../src/data/scenarios/scenario.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { replay } from "../../src/model/history/replay.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { isLongSuite } from "../support/cases.ts";
import { type CheckedRunOptions, checkedRunConfig } from "../support/checkedRuns.ts";
import { tinyDataset } from "../support/tinyDataset.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

/** How long each built-in scenario runs. */
const SCENARIO_DURATION = seconds(12);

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

function hashOfSmallRun({ parts, trouble }: SmallRun): string {
  const cluster = { initialLeader: r1, ...parts?.cluster };
  const config = checkedRunConfig({
    ...parts,
    workload: parts?.workload ?? workload,
    cluster,
    seed: 5,
    replicas: 3,
  });
  const run = new InlineRun(config, tinyDataset);
  run.runFor(seconds(1));
  trouble(run);
  return run.hash();
}

function hashOfScenario(name: string): string {
  const checked = checkScenario(builtInScenario(name));
  const found = checked.ok ? compileScenario(checked.value) : checked;
  if (!found.ok) throw new Error(found.problem);
  const { config, commands } = found.value;
  const inputs = { config, commands };
  return replay(inputs, datasetByName(config.workload.dataset), SCENARIO_DURATION).hash();
}

function hashOfDefaultRun(): string {
  const run = new InlineRun(defaultRun(1), datasetByName("products"));
  run.runUntil(seconds(30));
  return run.hash();
}

const runs: ReadonlyMap<string, () => string> = new Map([
  ["the default run", hashOfDefaultRun],
  ...builtInNames.map((name) => [name, () => hashOfScenario(name)] as const),
  ...Object.entries(smallRuns).map(([name, small]) => [name, () => hashOfSmallRun(small)] as const),
]);

const HASHES: Readonly<Record<string, string>> = {
  "the default run": "e06abd152db0c6a3",
  "two-am": "e67f0b32a9182d16",
  "read-your-writes": "75debb8243d174cd",
  "slow-replica": "8c069658909e7247",
  "write-spike": "9cd22607b3251d63",
  "write-ceiling": "29e89112a15727be",
  "split-brain": "f596631d561dd7fd",
  "week-old-leader": "583a9da1d063d220",
  "three-plus-two": "d50b70317c39444a",
  "even-cluster": "9c2d420ee22b9c61",
  rejoin: "7f2b84ca0e0e2acb",
  "figure-8": "8730ac57f4c56c69",
  "forgotten-vote": "dab0d23d418e6458",
  "stale-read": "11165bbd58a82ce6",
  "corrupt-disk": "357f8a89d3f590eb",
  livelock: "6a91d81e2be52106",
  asynchronous: "f8e1ad53fe8ace3b",
  synchronous: "e6b10efb61a47915",
  "W = 1, R = 2": "0c91ea47bb5011cc",
  "slow disks": "bef2676e22e4d636",
  "one slow disk": "7f5a19144e1b7385",
  "lying disk": "fc3717a703b65a35",
  paused: "209b1587cd908b11",
  "costly work": "9c445d9824bca989",
  "slow for a while": "118b9fcf48e30f92",
  "quarantine under quorum reads": "74f71dfc62a3be97",
  "pre-vote and check-quorum": "b2c2089bfa8d0da4",
  retry: "df7e2a09e5f83eae",
  "snapshot for an empty disk": "c829443959d2b5a2",
  "folded log": "e79662a7ea28d10b",
  "linearizable reads": "2dc54ac1f511a9d3",
};

/** These runs have thousands of writes in a second. */
const SLOW_RUNS: ReadonlySet<string> = new Set(["write-ceiling", "folded log"]);
const tried = [...runs.keys()].filter((name) => isLongSuite || !SLOW_RUNS.has(name));

describe("run hashes", () => {
  it.each(tried)("%s", (name) => {
    expect(assertDefined(runs.get(name), "a run")()).toBe(HASHES[name]);
  });

  it("are known for every run", () => {
    expect(Object.keys(HASHES)).toEqual([...runs.keys()]);
  });
});
