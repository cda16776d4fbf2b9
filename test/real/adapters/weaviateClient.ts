// Weaviate's official client behind a load balancer. It writes and searches over gRPC, and deletes over HTTP.
import { type Collection, connectToCustom, type WeaviateClient } from "weaviate-client";
import { z } from "zod";
import { toMillis, toSeconds } from "../../../src/base/units.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { type Client, WRITTEN_VERSION } from "./adapter.ts";
import { buildQuery, buildVector } from "./itemVectors.ts";
import { createLoadBalancer, createNodeChecks } from "./loadBalancer.ts";
import { COLLECTION } from "./weaviateItems.ts";
import { GRPC_PORT, HTTP_PORT } from "./weaviateServer.ts";

const levelSchema = z.enum(["ONE", "QUORUM", "ALL"]);

interface BatchResult {
  readonly errors: Readonly<Record<number, { readonly message: string }>>;
}

/** The client resolves even if the batch's objects have failed. */
export function checkAcknowledged({ errors }: BatchResult): void {
  const [error] = Object.values(errors);
  if (error !== undefined) throw new Error(error.message);
}

export function createClient(layout: Layout, slot: number): Client {
  const { clientTimeout, k } = layout.workload;
  const level = levelSchema.parse(layout.settings.consistency_level);
  const sendBalanced = createLoadBalancer(layout, slot, createNodeChecks(layout, HTTP_PORT, "/v1/.well-known/live"));
  const connections = new Map<Host, Promise<WeaviateClient>>();

  // The timeouts include the client's retries. Its only extra request asks the node for its version, on first use.
  const connect = ({ ip }: Host): Promise<WeaviateClient> =>
    connectToCustom({
      httpHost: ip,
      httpPort: HTTP_PORT,
      grpcHost: ip,
      grpcPort: GRPC_PORT,
      skipInitChecks: true,
      timeout: { query: toSeconds(clientTimeout), insert: toSeconds(clientTimeout) },
    });

  const send = <Value>(request: (items: Collection) => Promise<Value>): Promise<Value> =>
    sendBalanced(async (host) => {
      const connection = connections.get(host) ?? connect(host);
      connections.set(host, connection);
      const client = await connection;
      try {
        return await request(client.collections.use(COLLECTION));
      } catch (error) {
        // A load balancer would open a new connection, whereas gRPC's backoff would outlast the node's absence.
        if (connections.get(host) === connection) {
          connections.delete(host);
          setTimeout(() => void client.close(), 2 * toMillis(clientTimeout));
        }
        throw error;
      }
    });

  return {
    // Outside a batch, the server would read the object first, and could wait for a frozen node.
    write(id) {
      const object = { id, properties: { version: WRITTEN_VERSION }, vectors: buildVector(id, WRITTEN_VERSION) };
      return send((items) => items.withConsistency(level).data.insertMany([object]).then(checkAcknowledged));
    },
    remove: (id) => send((items) => items.withConsistency(level).data.deleteById(id)),
    search: (query) => send((items) => items.query.nearVector(buildQuery(query), { limit: k })),
  };
}
