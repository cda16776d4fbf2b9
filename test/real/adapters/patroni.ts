// PostgreSQL with pgvector under Patroni, with etcd as the controller. `postgresClient.ts` has the client.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { assertDefined } from "../../../src/base/assert.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { waitFor } from "../rig/waiting.ts";
import { ADMIN_TIMEOUT_MS, type Adapter, includesHost, MAX_START_SECONDS, type Role, type Service } from "./adapter.ts";
import { buildEtcdCommand, ETCD_PORT, findEtcdLeader, moveEtcdLeader } from "./etcdServer.ts";
import {
  CLIENT_ROLE,
  connectToPostgres,
  createCatalogue,
  createPools,
  loadCatalogue,
  POSTGRES_PORT,
  searchCatalogue,
} from "./postgresClient.ts";
import { findPostgresFolder } from "./serverVersions.ts";

const API_PORT = 8008;
const SWITCHOVER_TIMEOUT_MS = 60_000;

const clusterSchema = z.object({ members: z.array(z.object({ name: z.string(), role: z.string() })) });

/** JSON is also YAML. */
function writeConfiguration({ name, ip }: Host, folder: string, { controllers, settings }: Layout): string {
  const listenOn = (port: number): object => ({ listen: `${ip}:${port}`, connect_address: `${ip}:${port}` });
  return JSON.stringify({
    scope: "drill",
    name,
    watchdog: { mode: "off" },
    restapi: listenOn(API_PORT),
    etcd3: { hosts: controllers.map((host) => `${host.ip}:${ETCD_PORT}`) },
    bootstrap: { initdb: ["no-sync"], dcs: { ...settings, postgresql: { use_pg_rewind: true } } },
    postgresql: {
      ...listenOn(POSTGRES_PORT),
      bin_dir: findPostgresFolder(),
      data_dir: join(folder, "data"),
      pgpass: join(folder, "pgpass"),
      basebackup: [{ checkpoint: "fast" }],
      pg_hba: ["all", "replication"].map((database) => `host ${database} all 127.0.0.0/8 trust`),
      authentication: {
        superuser: { username: "postgres", password: "unused" },
        replication: { username: "replicator", password: "unused" },
      },
      parameters: { unix_socket_directories: "", shared_buffers: "16MB" },
    },
  });
}

function callPatroni({ ip }: Host, path: string, body?: object): Promise<Response> {
  const signal = AbortSignal.timeout(body ? SWITCHOVER_TIMEOUT_MS : ADMIN_TIMEOUT_MS);
  return fetch(`http://${ip}:${API_PORT}/${path}`, {
    signal,
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  });
}

async function listSynchronous(host: Host): Promise<readonly string[]> {
  const { members } = clusterSchema.parse(await (await callPatroni(host, "cluster")).json());
  return members.filter(({ role }) => role === "sync_standby").map(({ name }) => name);
}

export function createAdapter(layout: Layout): Adapter {
  const { replicas, controllers, settings, shards } = layout;
  const first = assertDefined(replicas[0], "the first primary");
  const synchronousCount = settings.synchronous_mode
    ? Math.min(Number(settings.synchronous_node_count), replicas.length - 1)
    : 0;
  const inSync = (shards[0] ?? []).slice(1, 1 + synchronousCount);
  const admin = createPools("postgres", ADMIN_TIMEOUT_MS);
  const probing = createPools(CLIENT_ROLE, ADMIN_TIMEOUT_MS);

  const readRole = async (host: Host): Promise<Role> => {
    const streams = "exists (select from pg_stat_wal_receiver where status = 'streaming')";
    const { rows } = await admin(host).query(`select pg_is_in_recovery() as standby, ${streams} as streams`);
    if (!rows[0].standby) return (await callPatroni(host, "primary")).ok ? "leader" : "busy";
    return rows[0].streams ? "follower" : "busy";
  };
  const waitForRole = (host: Host, role: Role): Promise<unknown> =>
    waitFor(`${host.name} to be a ${role}`, MAX_START_SECONDS, async () => (await readRole(host)) === role);
  const waitForSynchronous = (leader: Host): Promise<readonly string[]> =>
    waitFor("the synchronous standbys", MAX_START_SECONDS, async () => {
      const names = await listSynchronous(leader);
      return names.length === synchronousCount && names;
    });

  return {
    listServices(host) {
      const etcd: Service = { name: "etcd", kind: "controller", prepare: () => buildEtcdCommand(host, controllers) };
      const prepare = (folder: string): readonly string[] => {
        writeFileSync(join(folder, "patroni.yml"), writeConfiguration(host, folder, layout));
        return ["patroni", "patroni.yml"];
      };
      const patroni: Service = { name: "patroni", kind: "server", prepare };
      return [...(includesHost(controllers, host) ? [etcd] : []), ...(includesHost(replicas, host) ? [patroni] : [])];
    },
    async bootstrap(start) {
      for (const host of controllers) start(host, "controller");
      const [elected, wanted] = [await findEtcdLeader(controllers), assertDefined(controllers[0], "a member of etcd")];
      if (elected !== wanted) await moveEtcdLeader(elected, wanted);
      start(first, "server");
      await waitForRole(first, "leader");
      // Patroni keeps the synchronous standbys that it has, so the scenario's start first.
      const standbys = replicas.slice(1);
      for (const host of standbys.filter(({ name }) => inSync.includes(name))) start(host, "server");
      await waitForSynchronous(first);
      await createCatalogue(admin(first), layout);
      for (const host of standbys) start(host, "server");
      // A standby that Patroni has not yet published could not take over.
      for (const host of standbys)
        await waitFor(`${host.name} to run`, MAX_START_SECONDS, async () => (await callPatroni(host, "replica")).ok);
    },
    readRole,
    async hasPlannedRoles() {
      const [controller, synchronous] = await Promise.all([findEtcdLeader(controllers), listSynchronous(first)]);
      return controller === controllers[0] && inSync.every((name) => synchronous.includes(name));
    },
    connect: async (slot) => connectToPostgres(layout, slot),
    readItems: (host) => searchCatalogue(admin(host)).then(({ items }) => items),
    collection: {
      load: (keys) => loadCatalogue(admin(first), layout, keys.flat()),
      async searchAll(host) {
        const { items, isStandby } = await searchCatalogue(probing(host));
        return isStandby && layout.readPolicy === "leader" ? null : items;
      },
    },
    async handOver(leader, successor) {
      // Patroni refuses until it has seen that a restarted standby has caught up.
      await waitFor("a switchover", MAX_START_SECONDS, async () => {
        const candidate = (await waitForSynchronous(leader))[0] ?? successor.name;
        const response = await callPatroni(leader, "switchover", { leader: leader.name, candidate });
        if (!response.ok) throw new Error(await response.text());
        return true;
      });
    },
  };
}
