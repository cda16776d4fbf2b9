// A write request that the network duplicates creates only one version, even if its coordinator restarts.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../../src/base/rng.ts";
import { type Micros, millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import type { Version } from "../../../src/model/protocol/item.ts";
import { isLongSuite } from "../../support/cases.ts";
import { drawFaultSpacing } from "../../support/faultSpacing.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../support/leaderlessRuns.ts";

const SEEDS = Array.from({ length: 4 }, (_, at) => at + 1);

/** The stamps that each request was given, as replicas put them on their disks. */
function stampsByRequest(run: InlineRun): ReadonlyMap<number, ReadonlySet<string>> {
  const stamps = new Map<number, Set<string>>();
  const note = (requestId: number, { stamp }: Version) => {
    if (stamp === undefined) return;
    const known = stamps.get(requestId) ?? new Set();
    stamps.set(requestId, known.add(`${stamp.at}.${stamp.coordinator}.${stamp.life}.${stamp.count}`));
  };
  run.state.observer = {
    replica: (_, { effects }) => {
      for (const effect of effects) {
        if (effect.kind !== "send" || effect.message.kind !== "store" || effect.message.reason !== "write") continue;
        for (const { requestId, version } of effect.message.versions) note(requestId, version);
      }
    },
    client: () => undefined,
    onSend: () => undefined,
    onMessageLost: () => undefined,
    fact: () => undefined,
  };
  return stamps;
}

/** Counts the requests that were stamped twice when every message is duplicated and delayed by up to `latest`. */
function countDoubleWrites(seed: number, latest: Micros, trouble: (run: InlineRun) => void): number {
  const { workload, ...config } = leaderlessTestConfig({ seed });
  const run = new InlineRun({ ...config, workload: { ...workload, clientTimeout: seconds(5) } }, CONTENDED_DATASET);
  const stamps = stampsByRequest(run);
  const latency = { kind: "uniform", low: millis(1), high: latest } as const;
  run.command({ kind: "setNetwork", quality: { latency, loss: 0, duplication: 1, reordering: 0.5 } });
  trouble(run);
  expect(stamps.size).toBeGreaterThan(20);
  return [...stamps.values()].filter((given) => given.size > 1).length;
}

/** Replicas crash, and are back a moment later. */
function restartRandomReplicas(run: InlineRun): void {
  const rng = rngStream(run.state.config.seed, StreamKind.faults, 1);
  for (let turn = 0; turn < 15; turn += 1) {
    run.runFor(drawFaultSpacing(rng, run.state.config.workload.clientTimeout));
    const id = replicaId(1 + randomIntBelow(rng, 5));
    run.command({ kind: "crash", replicaId: id });
    run.runFor(millis(1));
    run.command({ kind: "restart", replicaId: id });
  }
}

describe("a duplicated write request", () => {
  it.runIf(isLongSuite)("is written once, though its coordinator crashes and is back before the copy comes", () => {
    const twice = SEEDS.map((seed) => countDoubleWrites(seed, millis(100), restartRandomReplicas));
    expect(twice).toEqual(SEEDS.map(() => 0));
  });

  it("is written once, however late the copy comes", () => {
    const twice = SEEDS.map((seed) => countDoubleWrites(seed, seconds(3), (run) => run.runFor(seconds(12))));
    expect(twice).toEqual(SEEDS.map(() => 0));
  });
});
