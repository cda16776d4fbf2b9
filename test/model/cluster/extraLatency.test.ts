// A distant replica adds latency to its own links and to those of its local clients.
import { expect, it } from "vitest";
import { type Address, clientId, nameOf, replicaId } from "../../../src/base/ids.ts";
import { millis, seconds, toMillis, ZERO } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../../src/model/protocol/config/defaults.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

function runOf(): InlineRun {
  const quality = { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: millis(10) } } as const;
  const cluster = { ...DEFAULT_CLUSTER, initialLeader: r1, electionTimeout: { min: seconds(1), max: seconds(2) } };
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 20, searchesPerSecond: 20 } as const;
  return new InlineRun({ seed: 1, cluster, network: { ...DEFAULT_NETWORK, quality }, workload }, tinyDataset);
}

/** Returns the times in milliseconds that messages took between two members, in a second after the run has settled. */
function measureLatencies(run: InlineRun): (a: Address, b: Address) => readonly number[] {
  run.runFor(seconds(1));
  const seen = new Map<string, Set<number>>();
  const keyOf = (a: Address, b: Address) => [nameOf(a), nameOf(b)].sort().join();
  for (let step = 0; step < 200; step += 1) {
    run.runFor(millis(5));
    for (const queued of run.state.queue.unordered()) {
      if (queued.kind !== "message") continue;
      const key = keyOf(queued.from, queued.to);
      seen.set(key, (seen.get(key) ?? new Set<number>()).add(toMillis(queued.deliverAt) - toMillis(queued.sentAt)));
    }
  }
  return (a, b) => [...new Set([...(seen.get(keyOf(a, b)) ?? [])].map(Math.round))];
}

it("adds the distances of both ends to a link, and nothing between a replica and its own client", () => {
  const run = runOf();
  run.command({ kind: "distance", replicaId: r3, extra: millis(40) });
  const one = measureLatencies(run);
  expect([one(r1, r2), one(r1, r3), one(clientId(3), r3), one(clientId(3), r1)]).toEqual([[10], [50], [10], [50]]);
  run.command({ kind: "distance", replicaId: r1, extra: millis(20) });
  const two = measureLatencies(run);
  expect([two(r1, r2), two(r1, r3), two(clientId(1), r1), two(clientId(2), r1)]).toEqual([[30], [70], [10], [30]]);
});

it("survives a restart and a latency change, and is cleared by a distance of 0", () => {
  const run = runOf();
  run.command({ kind: "distance", replicaId: r3, extra: millis(40) });
  run.command({ kind: "wipe", replicaId: r3 });
  const quality = { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: millis(5) } } as const;
  run.command({ kind: "setNetwork", quality });
  expect(measureLatencies(run)(r1, r3)).toEqual([45]);
  run.command({ kind: "distance", replicaId: r3, extra: ZERO });
  expect(measureLatencies(run)(r1, r3)).toEqual([5]);
});
