// A stricter write setting comes with a spare replica, and no advice promises what real vector databases do not deliver.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { presetNamed } from "../../src/data/databases/presets.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { tryChange } from "../../src/drill/suggestions/findSuggestions.ts";
import { listChanges } from "../../src/drill/suggestions/listChanges.ts";
import { listGains } from "../../src/drill/suggestions/rankSuggestions.ts";
import { listSetArguments } from "../../src/drill/suggestions/suggestionText.ts";
import { caseCount } from "../support/cases.ts";
import { inlineRunner } from "../support/drills.ts";
import { suggest } from "../support/suggestions.ts";

const plan = (setup: ClusterSetup) => planColumn({ name: "Ours", setup });

async function listLevelGains(setup: ClusterSetup, level: string, failure: FailureId) {
  const change = assertDefined(
    listChanges(plan(setup)).find(({ title }) => title.endsWith(` ${level}`)),
    "the change of level",
  );
  return listGains(await tryChange(plan(setup), change, failure, 1, inlineRunner), failure).map(({ aspect }) => aspect);
}

it.each(["qdrant", "weaviate"] as const)("leaves the fitted options of %s alone", (preset) => {
  for (const cluster of [{ preset }, presetNamed(preset).cluster])
    expect(listChanges(plan({ cluster })).flatMap(listSetArguments).join()).not.toMatch(
      /metadata|repairDelay|dropFollowerAfter|keepsTimers/,
    );
});

it.each<[ClusterSetup, readonly string[]]>([
  [
    { cluster: { preset: "qdrant", settings: { replication_factor: 2 } } },
    ["replication_factor=3 write_consistency_factor=2"],
  ],
  [
    { cluster: { preset: "qdrant" }, shards: { count: 2, machines: 2 } },
    ["cluster.replicas=3 shards.machines=3 write_consistency_factor=2"],
  ],
  [{ cluster: { preset: "patroni-sync" } }, ["cluster.replicas=3 synchronous_mode_strict=true"]],
  [{ cluster: { replicas: 2, mode: "sync", controller: {} } }, ["cluster.replicas=3 cluster.controller.minInSync=2"]],
  [{ cluster: { preset: "qdrant", replicas: 3 } }, []],
  [{ cluster: { preset: "weaviate" } }, []],
])("pairs a setting with a replica for %j as %j", (setup, sets) => {
  const pairs = listChanges(plan(setup)).filter(({ title }) => title.endsWith("and add a replica"));
  expect(pairs.map((pair) => listSetArguments(pair).join(" "))).toEqual(sets);
});

describe.each([undefined, { count: 2, machines: 3 }].slice(0, caseCount(2, 1)))("with the shards %j", (shards) => {
  it("first suggests three copies and a factor of 2 for Qdrant's lost writes", async () => {
    const [best] = (await suggest({ cluster: { preset: "qdrant" }, shards }, "leader-isolated")).texts;
    expect(best?.set).toBe("cluster.replicas=3 write_consistency_factor=2");
    expect(best?.gain).toMatch(/^No writes are lost\./);
    expect(best?.price).toContain("can leave failed writes on the isolated node until you repeat them");
    expect(best?.price).not.toContain("more machine");
  });

  describe.each(["leader-crash", "leader-pause", "leader-isolated", "leader-restart", "rolling-restart"] as const)(
    "in %s",
    (failure) => {
      it("does not claim that ALL keeps Weaviate's replicas equal", async () => {
        expect(await listLevelGains({ cluster: { preset: "weaviate" }, shards }, "ALL", failure)).toEqual([]);
      });

      it("does not claim that ONE keeps two Weaviate nodes writable", async () => {
        const setup: ClusterSetup = {
          cluster: { preset: "weaviate", replicas: 2 },
          shards: shards && { ...shards, machines: 2 },
        };
        expect(await listLevelGains(setup, "ONE", failure)).toEqual([]);
      });
    },
  );
});

it("does not trade Qdrant's safety for the absence of a warning", async () => {
  const setup: ClusterSetup = { cluster: { preset: "qdrant", replicas: 3, settings: { write_consistency_factor: 2 } } };
  expect(await listLevelGains(setup, "1", "follower-then-leader")).toEqual([]);
});

it.each<[ClusterSetup["cluster"], FailureId, string]>([
  [
    { preset: "qdrant", settings: { replication_factor: 1 } },
    "disk-loss",
    "replication_factor=3 write_consistency_factor=2",
  ],
  [{ preset: "patroni" }, "follower-then-leader", "cluster.replicas=3 synchronous_mode=true"],
  [{ preset: "etcd" }, "follower-then-leader", "cluster.replicas=5"],
  [{ preset: "weaviate", settings: { factor: 1 } }, "disk-loss", "factor=3"],
  [{ preset: "cassandra", settings: { replication_factor: 2 } }, "leader-crash", "replication_factor=3"],
])("first suggests more copies with safe writes for %j", async (cluster, failure, set) => {
  expect((await suggest({ cluster }, failure)).texts[0]?.set).toBe(set);
});
