// Weaviate, with every node voting in Raft. The Raft leader and the shards are placed exactly as the scenario has them.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { assertDefined } from "../../../src/base/assert.ts";
import { toMillis } from "../../../src/base/units.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { waitFor } from "../rig/waiting.ts";
import { ADMIN_TIMEOUT_MS, type Adapter, includesHost, MAX_START_SECONDS } from "./adapter.ts";
import { requestJson, requestText } from "./http.ts";
import { createClient } from "./weaviateClient.ts";
import { buildUrl, COLLECTION, listItems, loadItems, SETUP_TIMEOUT_MS, searchItems } from "./weaviateItems.ts";
import { buildKey, findShardKeys, parseRing } from "./weaviateKeys.ts";
import { checkShardKeys, hasAllReplicas, listMoves, moveReplicas, readPlacement } from "./weaviatePlacement.ts";
import { buildCommand, DATA_PORT } from "./weaviateServer.ts";

const POLL_INTERVAL_MS = 150;
const VOTER_SUFFRAGE = 0;

const statisticsSchema = z.object({
  leaderId: z.string().nullish(),
  raft: z.object({ latestConfiguration: z.array(z.object({ suffrage: z.number() })) }),
});

async function readRaft({ ip }: Host): Promise<{ readonly leader: string; readonly voterCount: number }> {
  const { leaderId, raft } = statisticsSchema.parse(await requestJson(`http://${ip}:${DATA_PORT}/nodes/statistics`));
  const voters = raft.latestConfiguration.filter(({ suffrage }) => suffrage === VOTER_SUFFRAGE);
  return { leader: leaderId ?? "", voterCount: voters.length };
}

function isReady(host: Host): Promise<boolean> {
  return requestText(buildUrl(host, "/.well-known/ready")).then(
    () => true,
    () => false,
  );
}

function waitInSetup<Value>(what: string, check: () => Promise<Value | false>): Promise<Value> {
  return waitFor(what, MAX_START_SECONDS, check, POLL_INTERVAL_MS);
}

export function createAdapter(layout: Layout): Adapter {
  const { replicas, controllers, shards, workload } = layout;
  const nodes = [...replicas, ...controllers.filter((host) => !includesHost(replicas, host))];
  const founder = assertDefined(controllers[0] ?? replicas[0], "the Raft leader");
  const folders = new Map<string, string>();
  let voters: readonly Host[] = nodes;

  const hasPlannedLeader = async (): Promise<boolean> => {
    const { leader, voterCount } = await readRaft(founder);
    return leader === founder.name && voterCount === nodes.length;
  };

  const hasPlannedShards = async (): Promise<boolean> => {
    const placement = await readPlacement(founder);
    return hasAllReplicas(placement, shards) && listMoves(placement, shards).length === 0;
  };

  const createCollection = async (): Promise<void> => {
    const body = {
      class: COLLECTION,
      vectorizer: "none",
      properties: [{ name: "version", dataType: ["text"] }],
      replicationConfig: { factor: assertDefined(shards[0], "a shard").length },
      shardingConfig: { desiredCount: shards.length },
    };
    await requestText(buildUrl(founder, "/schema"), { body, timeoutMs: SETUP_TIMEOUT_MS });
    const moves = await waitInSetup("every replica", async () => {
      const placement = await readPlacement(founder);
      return hasAllReplicas(placement, shards) && listMoves(placement, shards);
    });
    for (const move of moves) await moveReplicas(founder, move);
    await waitInSetup("the shards to be on their planned nodes", hasPlannedShards);
  };

  return {
    listServices: (host) => [
      {
        name: "weaviate",
        kind: includesHost(replicas, host) ? "server" : "controller",
        prepare(folder) {
          folders.set(host.name, folder);
          return buildCommand(host, folder, voters, layout);
        },
      },
    ],
    async bootstrap(start, shutDown) {
      // The founder stores a Raft group of one, so only it can win the first election. It must then restart with the
      // full list, because a node that expects no others does not rejoin gossip after a partition.
      if (nodes.length > 1) {
        voters = [founder];
        start(founder);
        await waitInSetup(
          `${founder.name} to found the cluster`,
          async () => (await readRaft(founder)).voterCount === 1,
        );
        await shutDown(founder);
        voters = nodes;
      }
      for (const host of nodes) start(host);
      for (const host of nodes) await waitInSetup(`${host.name} to be ready`, () => isReady(host));
      await waitInSetup(`${founder.name} to lead all nodes`, hasPlannedLeader);
      await createCollection();
    },
    async readRole(host) {
      if (await isReady(host)) return "peer";
      // A node that has lost the Raft leader still searches, but a node that is starting does not.
      await searchItems(host, ADMIN_TIMEOUT_MS, 1);
      return "busy";
    },
    hasPlannedRoles: async () => (await hasPlannedLeader()) && hasPlannedShards(),
    connect: async (slot) => createClient(layout, slot),
    readItems: (host) => listItems(host, ADMIN_TIMEOUT_MS),
    collection: {
      async findKeys(count) {
        if (shards.length === 1) return [Array.from({ length: count }, (_, at) => buildKey(at))];
        const raftLog = join(assertDefined(folders.get(founder.name), "the founder's folder"), "raft/raft.db");
        const names = (await readPlacement(founder)).map(({ shard }) => shard);
        return findShardKeys(parseRing(readFileSync(raftLog, "latin1")), names, count);
      },
      async load(keys) {
        await loadItems(founder, keys.flat());
        if (shards.length > 1) await checkShardKeys(nodes, await readPlacement(founder), keys);
      },
      searchAll: (host) => searchItems(host, toMillis(workload.clientTimeout)),
      hasSeparateIndex: true,
    },
  };
}
