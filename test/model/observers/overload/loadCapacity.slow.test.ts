// The load diagram's capacity, compared with the rate of searches that a run really sustains.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { DiagramRecorder } from "../../../../src/model/history/diagramRecorder.ts";
import { Replay } from "../../../../src/model/history/replay.ts";
import { compileInputs } from "../../../support/compileInputs.ts";

/** The means of the last 8 of 16 seconds. A search takes 100 ms. */
function measure(cluster: object, writesPerSecond: number, searchesPerSecond: number, actions: object[] = []) {
  const clients = { clientTimeout: "1s", loadBalancing: "roundRobin", hedgeAfter: "0s", maxInFlight: 1_000 };
  const inputs = compileInputs({
    cluster: { leader: "r1", scanTime: "100ms", queueOrder: "readsLast", electionTimeout: ["1s", "2s"], ...cluster },
    workload: { dataset: "colours", writesPerSecond, searchesPerSecond, ...clients },
    actions,
  });
  const replay = new Replay(inputs, datasetByName("colours"), seconds(16));
  const { load } = new DiagramRecorder(replay.run);
  replay.advance();
  const samples = assertDefined(load, "the load").result().samples.slice(-8);
  const mean = (name: "capacity" | "answered") => samples.reduce((sum, one) => sum + (one[name] ?? 0), 0) / 8;
  return { capacity: mean("capacity"), answered: mean("answered") };
}

it.each([
  [{ readPolicy: "any" }, 2, 28, 33],
  [{ readPolicy: "session" }, 2, 28, 33],
  [{ readPolicy: "monotonic" }, 2, 28, 33],
  [{ readPolicy: "bounded" }, 2, 28, 33],
  [{ readPolicy: "leader" }, 2, 9, 11],
  [{ readPolicy: "linearizable" }, 2, 9, 11],
  [{ readPolicy: "quorum" }, 0, 9, 11],
  [{ readPolicy: "quorum", readQuorum: 1 }, 2, 9, 11],
  [{ readPolicy: "quorum" }, 2, 8, 10],
  [{ readPolicy: "quorum" }, 20, 6, 9],
  [{ readPolicy: "quorum", readQuorum: 3 }, 2, 7, 9],
  [{ readPolicy: "quorum", replicas: 5 }, 2, 7, 10],
])("of %j with %i writes a second is between %i and %i", (cluster, writes, sustained, excessive) => {
  const below = measure(cluster, writes, sustained);
  expect(below.answered).toBeGreaterThan(0.9 * sustained);
  expect(below.capacity).toBeGreaterThan(sustained);
  const above = measure(cluster, writes, excessive);
  expect(above.answered).toBeLessThan(0.9 * excessive);
  expect(above.capacity).toBeLessThan(excessive);
});

it("follows the slowest replica that a quorum needs", () => {
  const capacityAfter = (readQuorum: number, fault: object) =>
    measure({ readPolicy: "quorum", readQuorum }, 0, 1, [{ at: "1s", replica: "r3", ...fault }]).capacity;
  expect(capacityAfter(2, { do: "slow", factor: 2 })).toBe(10);
  expect(capacityAfter(3, { do: "slow", factor: 2 })).toBe(5);
  expect(capacityAfter(2, { do: "crash" })).toBe(10);
  expect(capacityAfter(3, { do: "crash" })).toBe(0);
});
