// What the page foretells of dead machines, checked by killing them.
import { describe, expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../src/base/ids.ts";
import { after, seconds } from "../../../src/base/units.ts";
import { DEFAULT_CLUSTER, kindOfCluster, type ReplicationMode } from "../../../src/model/protocol/config.ts";
import { shardName } from "../../../src/model/protocol/shards.ts";
import type { StoreRun } from "../../../src/model/shards/storeRun.ts";
import { list } from "../../../src/view/store/format.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { deathOf } from "../../../src/view/words/storeScene.ts";
import { storeStory } from "../../../src/view/words/storeStory.ts";
import { troublesOf } from "../../../src/view/words/storeTrouble.ts";
import { ClusterTruth } from "../../support/clusterTruth.ts";
import { pictureOfStore, shopsOf, storeConfig, watchedStore } from "../../support/stores.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

/** Shards to which nobody can save, asked of the clusters. */
function stuckIn({ shards }: StoreRun): readonly number[] {
  return shards.flatMap((run, shard) => (new ClusterTruth(run).someoneSaves ? [] : [shard]));
}

const MODES: readonly ReplicationMode[] = ["quorum", "asynchronous", "synchronous", "leaderless"];

describe("the death of a machine", () => {
  it("stops saves somewhere for 12 of 15 pairs of six machines", () => {
    const run = watchedStore(storeConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const { store, config } = pictureOfStore(run);
    if (store === undefined) throw new Error("The frame is about no store.");
    expect(deathOf(store, config.cluster, shopsOf(run), { what: "dies", machine: replicaId(1) })?.pairs).toEqual({
      all: 15,
      bad: 12,
    });
  });

  it("does not let a shard go on that no shop reaches, and its row says why", () => {
    const run = watchedStore(storeConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const shops = shopsOf(run);
    run.command({
      kind: "partition",
      groups: [[...[1, 2, 3].map(replicaId), ...shops.map(({ clientId }) => clientId)]],
    });
    run.runUntil(seconds(3));
    const { store, config } = pictureOfStore(run);
    if (store === undefined) throw new Error("The frame is about no store.");
    const { fates } = deathOf(store, config.cluster, shops, { what: "dies", machine: replicaId(6) }) ?? {};
    expect(fates).toEqual(["same", "same", "stuck", "stuck", "stuck", "same"]);
    const troubles = troublesOf(store, config.cluster, shops);
    expect(troubles.map(({ why = "" }) => why)).toEqual(["", "", "no shop", "no shop", "no shop", ""]);
    expect(troubles.every(({ works }) => works)).toBe(true);
  });

  it("stops a shard whose third copy is behind a cut, and the story blames the reach", () => {
    const run = watchedStore(storeConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const clients = shopsOf(run);
    run.command({ kind: "partition", groups: [[replicaId(6)]] });
    run.runUntil(seconds(3));
    expect(stuckIn(run)).toEqual([]);
    const { store, config } = pictureOfStore(run);
    const { lanes } = createViewStore().getState();
    const supposed = { what: "dies", machine: replicaId(5) } as const;
    const story = storeStory({ store, config, clients, lanes, playing: true, supposed });
    run.command({ kind: "crash", replicaId: supposed.machine });
    run.runUntil(seconds(5));
    const stopped = list(stuckIn(run).map(shardName));
    expect(story?.sentence).toBe(`If m5 dies, nobody can save to ${stopped}.`);
    expect(story?.reason).toBe("Too few copies are left within reach.");
  });

  it("does not say that a shard has no leader while one saves beyond the shops", () => {
    const run = watchedStore(
      storeConfig(1, {}, { cluster: { ...DEFAULT_CLUSTER, mode: "asynchronous" } }),
      tinyDataset,
    );
    run.runUntil(seconds(1));
    const shops = shopsOf(run);
    run.command({ kind: "partition", groups: [[...replicaIds(3), ...shops.map(({ clientId }) => clientId)]] });
    const { store, config } = pictureOfStore(run);
    const troubles = store && troublesOf(store, config.cluster, shops);
    expect(troubles?.at(-1)).toMatchObject({ why: "no shop", works: true });
  });

  it.each(MODES)("is foretold truly, and that of a second one, %s", (mode) => {
    const run = watchedStore(storeConfig(3, {}, { cluster: { ...DEFAULT_CLUSTER, mode } }), tinyDataset);
    run.runUntil(seconds(1));
    for (const [one, other] of [
      [1, 2],
      [4, 1],
    ]) {
      const [first, second] = [replicaId(one ?? 0), replicaId(other ?? 0)];
      const { store, config } = pictureOfStore(run);
      const death = store && deathOf(store, config.cluster, shopsOf(run), { what: "dies", machine: first });
      run.command({ kind: "crash", replicaId: first });
      run.runUntil(after(run.at, seconds(2)));
      const stopped = death?.fates.flatMap((fate, shard) => (fate === "stuck" || fate === "silent" ? [shard] : []));
      expect(stuckIn(run)).toEqual(stopped);
      run.command({ kind: "crash", replicaId: second });
      run.runUntil(after(run.at, seconds(2)));
      expect(stuckIn(run)).toEqual(death?.seconds.find(({ machine }) => machine === second)?.stopped);
      for (const id of [first, second]) run.command({ kind: "restart", replicaId: id });
      run.runUntil(after(run.at, seconds(2)));
      expect(kindOfCluster({ mode }) === "leaderless" || stuckIn(run).length === 0).toBe(true);
    }
  });
});
