import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { buildDrillClusters } from "../../../src/cli/drill/drillColumns.ts";
import { planDrill } from "../../../src/drill/drillPlan.ts";
import { planBatch } from "../command/planBatch.ts";
import { readRealOptions } from "../command/realOptions.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { createAdapter } from "./weaviate.ts";
import { checkAcknowledged } from "./weaviateClient.ts";
import { checkLoaded, MAX_HITS, readHits } from "./weaviateItems.ts";
import { buildKey, findShardKeys, parseRing } from "./weaviateKeys.ts";
import { checkShardKeys, hasAllReplicas, listMoves } from "./weaviatePlacement.ts";
import { readWeaviateVersion } from "./weaviateServer.ts";

function stubFetch(respond: () => Response): void {
  const stub = vi.spyOn(globalThis, "fetch").mockImplementation(async () => respond());
  onTestFinished(() => stub.mockRestore());
}

function planLayout(settings: readonly string[]): Layout {
  const request = readRealOptions(["--preset", "weaviate", ...settings.flatMap((setting) => ["--set", setting])]);
  const column = assertDefined(planDrill(buildDrillClusters(request), 1).columns[0], "a column");
  return planBatch(column, { ...request, failures: ["none"] }).control.plan.layout;
}

/** The starts of the bootstrap, and then a restart of every node. */
async function listStarts(layout: Layout): Promise<readonly { host: Host; command: readonly string[] }[]> {
  const adapter = createAdapter(layout);
  const starts: { host: Host; command: readonly string[] }[] = [];
  const start = (host: Host): void => {
    for (const service of adapter.listServices(host)) starts.push({ host, command: service.prepare("/data") });
  };
  // One answer serves every request of the bootstrap: all started nodes vote, and the shards are in place.
  stubFetch(() =>
    Response.json({
      leaderId: starts[0]?.host.name,
      raft: { latestConfiguration: [...new Set(starts.map(({ host }) => host.name))].map(() => ({ suffrage: 0 })) },
      nodes: layout.shards.flatMap((names, at) => names.map((name) => ({ name, shards: [{ name: `${at}` }] }))),
    }),
  );
  await adapter.bootstrap(start, async () => undefined);
  for (const host of layout.replicas) start(host);
  return starts;
}

describe("Weaviate's command line", () => {
  it.each([[[]], [["factor=1"]], [["asyncEnabled=false", "consistency_level=ALL"]], [["desiredCount=3"]]])(
    "turns telemetry off and binds the node's own address with the settings %j",
    async (settings: readonly string[]) => {
      const layout = planLayout(settings);
      const starts = await listStarts(layout);
      expect(starts.length).toBeGreaterThanOrEqual(2 * layout.replicas.length);
      for (const { host, command } of starts) {
        expect(command.slice(0, 2)).toEqual(["env", "DISABLE_TELEMETRY=true"]);
        expect(command).toContain(`CLUSTER_BIND_ADDR=${host.ip}`);
        expect(command[command.indexOf("--host") + 1]).toBe(host.ip);
        expect(command.includes("ASYNC_REPLICATION_DISABLED=true")).toBe(settings.includes("asyncEnabled=false"));
      }
      for (const { command } of starts.slice(1)) {
        expect(command.includes("REPLICA_MOVEMENT_ENABLED=true")).toBe(settings.includes("desiredCount=3"));
      }
    },
  );

  it("lets the planned leader found the cluster, and makes every node vote afterwards", async () => {
    const layout = planLayout([]);
    const [first, ...later] = await listStarts({ ...layout, controllers: layout.controllers.toReversed() });
    expect(first?.host.name).toBe("r3");
    expect(first?.command).toContain("RAFT_BOOTSTRAP_EXPECT=1");
    for (const { command } of later) expect(command).toContain("RAFT_BOOTSTRAP_EXPECT=3");
  });
});

describe("Weaviate's version", () => {
  function writeProgram(content: string): string {
    const folder = mkdtempSync(join(tmpdir(), "weaviate-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, "weaviate"), content);
    return join(folder, "weaviate");
  }

  it("is read from a file that cannot even be started", () => {
    const file = writeProgram('\0"version": "2.0"\0"email": "hello@weaviate.io"\n  },\n  "version": "1.39.0"\0');
    expect(readWeaviateVersion(file)).toBe("1.39.0");
  });

  it("is missing from a wrapper script", () => {
    expect(() => readWeaviateVersion(writeProgram("#!/bin/sh"))).toThrow("contains no Weaviate version");
  });
});

describe("Weaviate's successful responses", () => {
  const error = { message: "too few replicas" };
  const hit = { version: "written", _additional: { id: "a" } };

  it("acknowledge a batch only if no object has failed", () => {
    expect(() => checkAcknowledged({ errors: {} })).not.toThrow();
    expect(() => checkAcknowledged({ errors: { 0: error } })).toThrow(error.message);
    expect(() => checkLoaded([{ result: {} }])).not.toThrow();
    expect(() => checkLoaded([{ result: {} }, { result: { errors: { error: [error] } } }])).toThrow(error.message);
  });

  it("answer a probe only without errors and below the limit", () => {
    expect(readHits({ data: { Get: { Item: [hit] } } })).toEqual({ a: "written" });
    expect(readHits({ data: { Get: { Item: [] } } })).toEqual({});
    expect(() => readHits({ data: { Get: { Item: null } }, errors: [error] })).toThrow(error.message);
    expect(() => readHits({ data: { Get: { Item: Array(MAX_HITS).fill(hit) } } })).toThrow("fills its limit");
  });
});

describe("Weaviate's shards", () => {
  const placement = [
    { shard: "a", nodes: ["m1", "m2"] },
    { shard: "b", nodes: ["m1", "m3"] },
  ];

  it("own the hashes up to their bounds, on a ring", () => {
    // The bounds are the hashes of keys 1 and 0. Key 2 lies beyond both, and key 4 between them.
    const ring = parseRing(
      '\0{"upper":12787585312040563087,"ownsPercentage":0.4,"assignedToPhysical":"b"},' +
        '{"upper":5705733088607729602,"ownsPercentage":0.6,"assignedToPhysical":"a"}\0',
    );
    expect(findShardKeys(ring, ["a", "b"], 2)).toEqual([[0, 2].map(buildKey), [1, 4].map(buildKey)]);
    expect(() => findShardKeys([], ["a", "b"], 2)).toThrow("Cannot find the ids of every shard");
  });

  it("move only the replicas that are out of place", () => {
    const planned = [
      ["m2", "m1"],
      ["m2", "m3"],
    ];
    expect(listMoves(placement, planned)).toEqual([{ shard: "b", from: ["m1"], to: ["m2"] }]);
    expect(hasAllReplicas(placement, planned)).toBe(true);
    expect(hasAllReplicas(placement.slice(1), planned)).toBe(false);
  });

  it("must store the keys that were computed for them", async () => {
    stubFetch(() => new Response(null, { status: 404 }));
    const check = checkShardKeys([{ name: "m1", ip: "127.1.0.11" }], placement, [[buildKey(0)]]);
    await expect(check).rejects.toThrow("Cannot confirm the shard");
  });
});
