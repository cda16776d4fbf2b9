// Redis with Sentinel, through ioredis.
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Redis } from "ioredis";
import { assertDefined } from "../../../src/base/assert.ts";
import { majorityOf } from "../../../src/base/ids.ts";
import { toMillis } from "../../../src/base/units.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { waitFor } from "../rig/waiting.ts";
import {
  ADMIN_TIMEOUT_MS,
  type Adapter,
  includesHost,
  MAX_START_SECONDS,
  type Service,
  toWrittenItems,
} from "./adapter.ts";

const MASTER = "drill";
const PORTS = { server: 6379, controller: 26379 };

/** Listens to the Sentinels, and reconnects quickly. */
const FOLLOWING_CLIENT = { failoverDetector: true, retryStrategy: () => 100, disconnectTimeout: 100 };

/** ioredis prints errors that have no listener. They also reject the commands, which is where the rig records them. */
function leaveToCommands(): void {}

/** Each question has its own connection, so that no back-off from an earlier fault delays it. */
function ask<Answer>(
  { ip }: Host,
  kind: Service["kind"],
  question: (redis: Redis) => Promise<Answer>,
): Promise<Answer> {
  const timeouts = { connectTimeout: ADMIN_TIMEOUT_MS, commandTimeout: ADMIN_TIMEOUT_MS };
  const redis = new Redis(PORTS[kind], ip, { ...timeouts, enableReadyCheck: false, retryStrategy: () => null });
  return question(redis.on("error", leaveToCommands)).finally(() => redis.disconnect());
}

function waitForInfo(host: Host, kind: Service["kind"], text: string): Promise<unknown> {
  return waitFor(`${host.name} to report ${text}`, MAX_START_SECONDS, async () =>
    (await ask(host, kind, (redis) => redis.info())).includes(text),
  );
}

function defineService({ ip }: Host, kind: Service["kind"], lines: readonly string[]): Service {
  const name = kind === "server" ? "redis" : "sentinel";
  const prepare = (folder: string): readonly string[] => {
    // Redis records its current role in this file, so a restart must keep it.
    const file = join(folder, `${name}.conf`);
    const all = [`bind ${ip}`, `port ${PORTS[kind]}`, "protected-mode no", ...lines];
    if (!existsSync(file)) writeFileSync(file, `${all.join("\n")}\n`);
    return ["redis-server", file, ...(kind === "server" ? [] : ["--sentinel"])];
  };
  return { name, kind, prepare };
}

export function createAdapter({ replicas, controllers, settings, workload }: Layout): Adapter {
  const first = assertDefined(replicas[0], "the first master");
  const { "down-after-milliseconds": downAfter, client, ...serverSettings } = settings;
  const serverLines = (host: Host): readonly string[] => [
    ...Object.entries(serverSettings).map(([name, value]) => `${name} ${value}`),
    ...(host.name === first.name ? [] : [`replicaof ${first.ip} ${PORTS.server}`]),
  ];
  const sentinelLines = [
    `sentinel monitor ${MASTER} ${first.ip} ${PORTS.server} ${majorityOf(controllers.length)}`,
    `sentinel down-after-milliseconds ${MASTER} ${downAfter}`,
  ];
  return {
    listServices: (host) => [
      ...(includesHost(replicas, host) ? [defineService(host, "server", serverLines(host))] : []),
      ...(includesHost(controllers, host) ? [defineService(host, "controller", sentinelLines)] : []),
    ],
    async bootstrap(start) {
      for (const host of replicas) start(host, "server");
      // A Sentinel asks for the master's replicas only every 10 s.
      await waitForInfo(first, "server", `connected_slaves:${replicas.length - 1}`);
      for (const host of controllers) start(host, "controller");
      const everyone = `slaves=${replicas.length - 1},sentinels=${controllers.length}`;
      for (const host of controllers) await waitForInfo(host, "controller", everyone);
    },
    async readRole(host) {
      const info = await ask(host, "server", (redis) => redis.info("replication"));
      if (info.includes("role:master")) return "leader";
      return info.includes("master_link_status:up") ? "follower" : "busy";
    },
    async connect() {
      const redis = new Redis({
        name: MASTER,
        sentinels: controllers.map(({ ip }) => ({ host: ip, port: PORTS.controller })),
        commandTimeout: toMillis(workload.clientTimeout),
        ...(client === "following" && FOLLOWING_CLIENT),
      }).on("error", leaveToCommands);
      return { write: (key) => redis.set(key, "x") };
    },
    readItems: (host) => ask(host, "server", (redis) => redis.keys("*")).then(toWrittenItems),
    // A Sentinel refuses until it has heard from a replica that has just restarted.
    handOver: () =>
      waitFor("Sentinel to start a failover", MAX_START_SECONDS, () =>
        ask(assertDefined(controllers[0], "a Sentinel"), "controller", (redis) =>
          redis.call("sentinel", "failover", MASTER),
        ),
      ),
  };
}
