// Qdrant. Every node votes in Raft, which decides which replicas are active, but no node leads the data.
import { z } from "zod";
import { assertDefined } from "../../../src/base/assert.ts";
import { toMillis } from "../../../src/base/units.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { limitTime } from "../rig/waiting.ts";
import { type Adapter, includesHost } from "./adapter.ts";
import { requestJson, requestText } from "./http.ts";
import { DIMENSIONS } from "./itemVectors.ts";
import { createLoadBalancer, createNodeChecks } from "./loadBalancer.ts";
import { createClient } from "./qdrantClient.ts";
import { awaitSetup, isPlaced, placeReplicas, readPlacement, SETUP_TIMEOUT_MS } from "./qdrantPlacement.ts";
import { findKeys, loadItems, searchAll } from "./qdrantPoints.ts";
import { buildCommand, collectionUrlOf, HTTP_PORT, listNodes, urlOf } from "./qdrantServer.ts";

/** A node that is not ready takes half a second to say so, which would count towards its measured start. */
const MAX_READINESS_WAIT_MS = 50;
const FINAL_READ_TIMEOUT_MS = 10_000;

const raftSchema = z.object({ role: z.string().nullable(), leader: z.number().nullable(), is_voter: z.boolean() });
const clusterSchema = z.object({ result: z.object({ raft_info: raftSchema }) });

async function readRaft(host: Host): Promise<z.infer<typeof raftSchema>> {
  return clusterSchema.parse(await requestJson(`${urlOf(host)}/cluster`)).result.raft_info;
}

async function hasJoined(host: Host): Promise<boolean> {
  const { is_voter, leader } = await readRaft(host);
  return is_voter && Boolean(leader);
}

export function createAdapter(layout: Layout): Adapter {
  const { replicas, settings, shards, workload } = layout;
  const nodes = listNodes(layout);
  const founder = assertDefined(nodes[0], "a node");
  /** A node that has been ready stays ready until its process ends. */
  const readyNodes = new Set<string>();
  let isFirstStart = true;

  const isReady = async (host: Host): Promise<boolean> => {
    if (readyNodes.has(host.name)) return true;
    const check = requestText(`${urlOf(host)}/readyz`).then(() => readyNodes.add(host.name));
    await Promise.allSettled([limitTime(check, MAX_READINESS_WAIT_MS)]);
    return readyNodes.has(host.name);
  };

  return {
    listServices: (host) => [
      {
        name: "qdrant",
        kind: includesHost(replicas, host) ? "server" : "controller",
        prepare() {
          readyNodes.delete(host.name);
          return buildCommand(host, layout, isFirstStart);
        },
      },
    ],
    async bootstrap(start) {
      // Raft accepts only one change of membership at a time.
      for (const host of nodes) {
        start(host);
        await awaitSetup(`${host.name} to join`, () => hasJoined(host));
      }
      isFirstStart = false;
      const body = {
        vectors: { size: DIMENSIONS, distance: "Cosine" },
        shard_number: shards.length,
        replication_factor: settings.replication_factor,
        write_consistency_factor: settings.write_consistency_factor,
      };
      await requestJson(collectionUrlOf(founder), { method: "PUT", body, timeoutMs: SETUP_TIMEOUT_MS });
      await placeReplicas(nodes, shards);
    },
    /** A busy node already serves requests, which it forwards to active replicas. */
    async readRole(host) {
      // Until a restarted node is ready, it may not know that its replicas were deactivated.
      const wasReady = await isReady(host);
      return (await readPlacement(host)).areOwnActive && wasReady ? "peer" : "busy";
    },
    async hasPlannedRoles() {
      const [{ role }, isInPlace] = await Promise.all([readRaft(founder), isPlaced(nodes, shards)]);
      return role === "Leader" && isInPlace;
    },
    connect: async (slot) =>
      createClient(layout, createLoadBalancer(layout, slot, createNodeChecks(layout, HTTP_PORT, "/livez"))),
    readItems: (host) => searchAll(host, FINAL_READ_TIMEOUT_MS),
    collection: {
      findKeys: (count) => findKeys(nodes, shards.length, count),
      load: (keys) => loadItems(founder, keys),
      searchAll: (host) => searchAll(host, toMillis(workload.clientTimeout)),
    },
  };
}
