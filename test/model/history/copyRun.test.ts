// Copies of a run share every object that `isImmutable` recognises by a field's name, so none of those may change.

import { expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { isImmutable } from "../../../src/model/history/copyRun.ts";
import { Replay, replay } from "../../../src/model/history/replay.ts";
import { compileInputs } from "../../support/compileInputs.ts";

function listChildren(value: object): readonly unknown[] {
  if (value instanceof Map || value instanceof Set) return [...value.values()];
  return ArrayBuffer.isView(value) ? [] : Object.values(value);
}

/** Returns a function that names the shared objects below `root` that have changed since this call. */
function watchSharedObjects(root: object): () => readonly string[] {
  const visited = new Set<object>();
  const shared = new Map<object, readonly unknown[]>();
  const visit = (value: unknown): void => {
    if (typeof value !== "object" || value === null || visited.has(value)) return;
    visited.add(value);
    if (isImmutable(value)) shared.set(value, listChildren(value));
    else for (const child of listChildren(value)) visit(child);
  };
  visit(root);
  expect(shared.size).toBeGreaterThan(0);
  return () =>
    [...shared]
      .filter(([value, before]) => listChildren(value).some((child, index) => !Object.is(child, before[index])))
      .map(([value]) => Object.keys(value).join());
}

it("notices a shared object that changes", () => {
  const tracker = { previous: 1 };
  const listChanged = watchSharedObjects({ trackers: [tracker] });
  tracker.previous = 2;
  expect(listChanged()).toEqual(["previous"]);
});

it.each([{ mode: "quorum" }, { mode: "leaderless" }, { preset: "opensearch" }, { preset: "weaviate" }])(
  "shares only objects that never change in the cluster %j",
  (cluster) => {
    const inputs = compileInputs({
      cluster,
      workload: { dataset: "colours", writesPerSecond: 20, readsPerSecond: 20, searchesPerSecond: 20 },
      actions: [{ at: "2500ms", do: "crash", replica: "r1" }],
    });
    const dataset = datasetByName("colours");
    const run = replay(inputs, dataset, seconds(2));
    const listChanged = watchSharedObjects({ state: run.state, replicas: run.replicas });
    new Replay(inputs, dataset, seconds(4), run).advance();
    expect(run.state.now).toBeGreaterThan(seconds(3));
    expect(listChanged()).toEqual([]);
  },
);
