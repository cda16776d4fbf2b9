// The workload's requests, through Qdrant's official client. It knows one address and never retries.
import { QdrantClient } from "@qdrant/js-client-rest";
import { z } from "zod";
import { toMillis } from "../../../src/base/units.ts";
import type { Layout } from "../rig/layout.ts";
import { type Client, cachePerHost, WRITTEN_VERSION } from "./adapter.ts";
import { buildQuery, buildVector } from "./itemVectors.ts";
import type { SendBalanced } from "./loadBalancer.ts";
import { COLLECTION, urlOf } from "./qdrantServer.ts";

const orderingSchema = z.enum(["weak", "medium"]).default("weak");

interface ClientLayout extends Pick<Layout, "settings"> {
  readonly workload: Pick<Layout["workload"], "clientTimeout" | "k">;
}

/** Qdrant also answers with HTTP status 200 if it has only queued the write. */
function requireCompleted({ status }: { readonly status: string }): void {
  if (status !== "completed") throw new Error(`The write's status is "${status}", not "completed".`);
}

export function createClient({ settings, workload }: ClientLayout, send: SendBalanced): Client {
  const timeout = toMillis(workload.clientTimeout);
  // The version check would add a request whenever the load balancer moves to a new node.
  const clientOf = cachePerHost((host) => new QdrantClient({ url: urlOf(host), timeout, checkCompatibility: false }));
  // The client waits for an upsert by default, but not for a delete.
  const options = { wait: true, ordering: orderingSchema.parse(settings.ordering) };
  return {
    write(key) {
      const upsert = { ...options, points: [{ id: Number(key), vector: buildVector(key, WRITTEN_VERSION) }] };
      return send((host) => clientOf(host).upsert(COLLECTION, upsert).then(requireCompleted));
    },
    remove(key) {
      const deletion = { ...options, points: [Number(key)] };
      return send((host) => clientOf(host).delete(COLLECTION, deletion).then(requireCompleted));
    },
    search: (query) =>
      send((host) => clientOf(host).query(COLLECTION, { query: buildQuery(query), limit: workload.k })),
  };
}
