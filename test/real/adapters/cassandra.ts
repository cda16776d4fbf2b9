// Cassandra with a vector index, in one data centre. Every node is a peer, and any node coordinates any request.
import { assertDefined } from "../../../src/base/assert.ts";
import { toMillis } from "../../../src/base/units.ts";
import type { Layout } from "../rig/layout.ts";
import { waitFor } from "../rig/waiting.ts";
import { ADMIN_TIMEOUT_MS, type Adapter, cachePerHost, MAX_START_SECONDS, type ShardKeys } from "./adapter.ts";
import { createClient, createDriver } from "./cassandraClient.ts";
import { findJars, findJava, type Java } from "./cassandraInstallation.ts";
import { connectTo, countPeers, createTable, KEYSPACE, listItems, loadItem, searchItems } from "./cassandraItems.ts";
import { findShardKeys } from "./cassandraRing.ts";
import { CQL_PORT, prepareNode } from "./cassandraServer.ts";

/** Asks the driver where the real ring stores each key. */
async function findKeys(layout: Layout, count: number): Promise<ShardKeys> {
  const names = new Map(layout.replicas.map(({ ip, name }) => [`${ip}:${CQL_PORT}`, name]));
  const driver = createDriver(layout);
  await driver.connect();
  const listReplicas = (key: string): readonly string[] =>
    driver
      .getReplicas(KEYSPACE, Buffer.from(key))
      .map(({ address }) => assertDefined(names.get(address), "a node's name"));
  try {
    return findShardKeys(layout.shards, listReplicas, count);
  } finally {
    await driver.shutdown();
  }
}

export function createAdapter(layout: Layout): Adapter {
  const { replicas, shards, workload } = layout;
  const first = assertDefined(replicas[0], "a node");
  const direct = cachePerHost(connectTo);
  // The search for Java blocks the process, so a restart must not repeat it.
  let java: Java | undefined;

  return {
    listServices: (host) => [
      {
        name: "cassandra",
        kind: "server",
        prepare(folder) {
          java ??= findJava();
          return prepareNode(host, folder, layout, java, assertDefined(findJars(), "Cassandra's jars"));
        },
      },
    ],
    async bootstrap(start) {
      for (const host of replicas) start(host);
      for (const host of replicas)
        await waitFor(
          `${host.name} to know all nodes`,
          MAX_START_SECONDS,
          async () => (await countPeers(direct(host))) === replicas.length - 1,
        );
      await createTable(direct(first), assertDefined(shards[0], "a shard").length);
      for (const host of replicas)
        await waitFor(`the index on ${host.name}`, MAX_START_SECONDS, () =>
          searchItems(direct(host), ADMIN_TIMEOUT_MS),
        );
    },
    /** A node is ready once it accepts clients, which it does without waiting for its hints. */
    async readRole(host) {
      await countPeers(direct(host));
      return "peer";
    },
    connect: async () => createClient(layout),
    readItems: (host) => listItems(direct(host)),
    collection: {
      ...(shards.length > 1 && { findKeys: (count: number) => findKeys(layout, count) }),
      async load(keys) {
        for (const key of keys.flat()) await loadItem(direct(first), key);
      },
      searchAll: (host) => searchItems(direct(host), toMillis(workload.clientTimeout)),
    },
  };
}
