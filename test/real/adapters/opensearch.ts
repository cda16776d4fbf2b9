// OpenSearch, through its official client. The shards are placed exactly as the scenario has them. The servers lack
// the k-NN plugin, so searches are plain queries, which are routed and refreshed in the same way.

import { Client } from "@opensearch-project/opensearch";
import { z } from "zod";
import { assertDefined } from "../../../src/base/assert.ts";
import { toMillis } from "../../../src/base/units.ts";
import { INITIAL_VERSION } from "../../../src/model/protocol/search/searchRecords.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { waitFor } from "../rig/waiting.ts";
import { type Adapter, cachePerHost, type Items, includesHost, MAX_START_SECONDS, WRITTEN_VERSION } from "./adapter.ts";
import { HTTP_PORT, prepareNode } from "./opensearchServer.ts";

const INDEX = "items";
const ADMIN_TIMEOUT_MS = 10_000;
/** Above the most writes that a run can send. */
const MAX_KEYS = 100_000;
const MAX_ROUTING_TRIALS = 500;

const healthSchema = z.object({ status: z.string(), number_of_nodes: z.number() });
const copiesSchema = z.array(z.object({ shard: z.string(), prirep: z.string(), node: z.string().nullable() }));
const shardsSchema = z.object({ shards: z.array(z.array(z.object({ shard: z.number() }))) });
const hitSchema = z.object({ _id: z.string(), _source: z.object({ version: z.string() }) });
const hitsSchema = z.object({
  _shards: z.object({ total: z.number(), successful: z.number() }),
  hits: z.object({ hits: z.array(hitSchema) }),
});
const bulkSchema = z.object({ errors: z.literal(false) });
const deletionSchema = z.object({ result: z.enum(["deleted", "not_found"]) });
const managerSchema = z.tuple([z.object({ node: z.string() })]);

type Copy = z.infer<typeof copiesSchema>[number];

function urlOf({ ip }: Host): string {
  return `http://${ip}:${HTTP_PORT}`;
}

/** By default, OpenSearch answers without the shards that have failed, and says so. */
function readHits(body: unknown): Items {
  const { _shards, hits } = hitsSchema.parse(body);
  if (_shards.successful < _shards.total) throw new Error(`${_shards.successful} of ${_shards.total} shards answered`);
  return Object.fromEntries(hits.hits.map(({ _id, _source }) => [_id, _source.version]));
}

export function createAdapter(layout: Layout): Adapter {
  const { replicas, controllers, settings, shards, workload } = layout;
  const first = assertDefined(replicas[0], "a data node");
  const nodes = [...replicas, ...controllers.filter((host) => !includesHost(replicas, host))];
  const direct = cachePerHost(
    (host) => new Client({ node: urlOf(host), requestTimeout: ADMIN_TIMEOUT_MS, maxRetries: 0 }),
  );
  const ask = async (host: Host, method: string, path: string, body?: Record<string, unknown>): Promise<unknown> =>
    (await direct(host).transport.request({ method, path, ...(body && { body }) })).body;
  const readHealth = async (host: Host) => healthSchema.parse(await ask(host, "GET", "/_cluster/health"));
  const listCopies = async (host: Host): Promise<readonly Copy[]> =>
    copiesSchema.parse(await ask(host, "GET", `/_cat/shards/${INDEX}?format=json`));
  const setAllocation = (value: "none" | null): Promise<unknown> =>
    ask(first, "PUT", "/_cluster/settings", { persistent: { "cluster.routing.allocation.enable": value } });
  const listItems = async (host: Host, preference: string): Promise<Items> =>
    readHits(await ask(host, "POST", `/${INDEX}/_search?preference=${preference}`, { size: MAX_KEYS }));
  const searchesPrimary = layout.readPolicy === "leader";
  let isFounded = false;

  const allocate = async (commands: readonly object[], status: string): Promise<void> => {
    if (commands.length === 0) return;
    await ask(first, "POST", "/_cluster/reroute", { commands });
    await waitFor(`the index to be ${status}`, MAX_START_SECONDS, async () =>
      ["green", status].includes((await readHealth(first)).status),
    );
  };

  /** For each shard, a routing value that leads to it. */
  const findRoutes = async (): Promise<ReadonlyMap<number | undefined, string>> => {
    const routes = new Map<number | undefined, string>();
    for (let route = 0; route < MAX_ROUTING_TRIALS && routes.size < shards.length; route += 1) {
      const found = shardsSchema.parse(await ask(first, "GET", `/${INDEX}/_search_shards?routing=${route}`));
      routes.set(found.shards[0]?.[0]?.shard, `${route}`);
    }
    return routes;
  };

  return {
    listServices: (host) => [
      {
        name: "opensearch",
        kind: includesHost(replicas, host) ? "server" : "controller",
        prepare: (folder) => prepareNode(host, folder, layout, !isFounded && host.name === controllers[0]?.name),
      },
    ],
    async bootstrap(start) {
      for (const host of nodes) start(host);
      isFounded = true;
      await waitFor(
        "all nodes",
        MAX_START_SECONDS,
        async () => (await readHealth(first)).number_of_nodes === nodes.length,
      );
      await setAllocation("none");
      const own = Object.fromEntries(Object.entries(settings).filter(([name]) => name.startsWith("index.")));
      await ask(first, "PUT", `/${INDEX}?wait_for_active_shards=0`, {
        settings: { ...own, "index.max_result_window": MAX_KEYS },
        mappings: { properties: { key: { type: "keyword" }, version: { type: "keyword" } } },
      });
      const copies = shards.map((names, shard) => names.map((node) => ({ index: INDEX, shard, node })));
      await allocate(
        copies.map(([copy]) => ({ allocate_empty_primary: { ...copy, accept_data_loss: true } })),
        "yellow",
      );
      await allocate(
        copies.flatMap(([, ...others]) => others.map((copy) => ({ allocate_replica: copy }))),
        "green",
      );
      await setAllocation(null);
    },
    /** The node with the first shard's primary counts as the leader. */
    async readRole(host) {
      if ((await readHealth(host)).status !== "green") return "busy";
      const copies = await listCopies(host);
      return copies.some(({ shard, prirep, node }) => shard === "0" && prirep === "p" && node === host.name)
        ? "leader"
        : "follower";
    },
    async hasPlannedRoles() {
      const [{ node: manager }] = managerSchema.parse(await ask(first, "GET", "/_cat/cluster_manager?format=json"));
      const isInPlace = ({ shard, prirep, node }: Copy): boolean => {
        const at = shards[Number(shard)]?.indexOf(node ?? "") ?? -1;
        return prirep === "p" ? at === 0 : at > 0;
      };
      return manager === controllers[0]?.name && (await listCopies(first)).every(isInPlace);
    },
    async connect() {
      const routes = await findRoutes();
      const client = new Client({ nodes: replicas.map(urlOf), requestTimeout: toMillis(workload.clientTimeout) });
      const locate = (id: string, shard: number) => ({
        index: INDEX,
        id,
        routing: assertDefined(routes.get(shard), "a route"),
      });
      const query = { index: INDEX, size: workload.k, ...(searchesPrimary && { preference: "_primary" }) };
      return {
        write: (key, shard) => client.index({ ...locate(key, shard), body: { key, version: WRITTEN_VERSION } }),
        // The client's retry finds nothing if its first attempt has deleted the item.
        remove: (key, shard) =>
          client.delete(locate(key, shard), { ignore: [404] }).then(({ body }) => deletionSchema.parse(body)),
        search: async () => readHits((await client.search(query)).body),
      };
    },
    async readItems(host) {
      await ask(host, "POST", `/${INDEX}/_refresh`);
      return listItems(host, "_primary_first");
    },
    collection: {
      async load(keys) {
        const routes = await findRoutes();
        const body = keys.flatMap((own, shard) =>
          own.flatMap((key) => [
            { index: { _id: key, routing: routes.get(shard) } },
            { key, version: INITIAL_VERSION },
          ]),
        );
        bulkSchema.parse((await direct(first).bulk({ index: INDEX, body, refresh: true })).body);
      },
      searchAll: (host) => listItems(host, searchesPrimary ? "_primary" : "_local"),
    },
  };
}
