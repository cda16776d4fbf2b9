// A MongoDB replica set, through the official driver.
import { type Collection, MongoClient, ReadPreference } from "mongodb";
import { assertDefined } from "../../../src/base/assert.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { waitFor } from "../rig/waiting.ts";
import { ADMIN_TIMEOUT_MS, type Adapter, cachePerHost, MAX_START_SECONDS, toWrittenItems } from "./adapter.ts";

const REPLICA_SET = "drill";

/** A small oplog and cache. Diagnostics would take about a third of the server's processor time. */
const LIGHT_SERVER = [
  "--oplogSize=50",
  "--wiredTigerCacheSizeGB=0.25",
  "--setParameter=diagnosticDataCollectionEnabled=false",
];

function itemsOf(client: MongoClient): Collection<{ _id: string }> {
  return client.db("drill").collection("items");
}

export function createAdapter({ replicas, settings }: Layout): Adapter {
  const first = assertDefined(replicas[0], "the first primary");
  const direct = cachePerHost(
    ({ ip }) =>
      new MongoClient(`mongodb://${ip}`, { directConnection: true, serverSelectionTimeoutMS: ADMIN_TIMEOUT_MS }),
  );
  const ask = (host: Host, command: object) =>
    direct(host)
      .db("admin")
      .command(command, { signal: AbortSignal.timeout(5 * ADMIN_TIMEOUT_MS) });
  return {
    listServices: ({ ip }) => {
      const command = ["mongod", `--replSet=${REPLICA_SET}`, `--bind_ip=${ip}`, "--dbpath=.", "--nounixsocket"];
      return [{ name: "mongod", kind: "server", prepare: () => [...command, ...LIGHT_SERVER] }];
    },
    async bootstrap(start) {
      for (const host of replicas) start(host);
      for (const host of replicas)
        await waitFor(`${host.name} to listen`, MAX_START_SECONDS, () => direct(host).connect());
      const configuration = {
        _id: REPLICA_SET,
        members: replicas.map(({ ip }, _id) => ({ _id, host: `${ip}:27017` })),
        settings: {
          electionTimeoutMillis: settings["settings.electionTimeoutMillis"],
          heartbeatIntervalMillis: settings["settings.heartbeatIntervalMillis"],
        },
      };
      await ask(first, { replSetInitiate: configuration });
      // A write to all members proves that each has chosen a source to replicate from.
      const writeConcern = { w: replicas.length, wtimeoutMS: 20_000 };
      await waitFor("replication", MAX_START_SECONDS, () =>
        Promise.any(
          replicas.map((host) => direct(host).db("drill").collection("ready").insertOne({}, { writeConcern })),
        ),
      );
    },
    async readRole(host) {
      const hello = await ask(host, { hello: 1 });
      if (hello.isWritablePrimary) return "leader";
      if (!hello.secondary || !hello.primary) return "busy";
      return (await ask(host, { replSetGetStatus: 1 })).syncSourceHost ? "follower" : "busy";
    },
    async connect() {
      const { "writeConcern.w": w, serverSelectionTimeoutMS } = settings;
      // The driver gives up on writes that it could not send in time, but still hears late answers.
      const client = new MongoClient(`mongodb://${replicas.map(({ ip }) => ip).join()}`, {
        replicaSet: REPLICA_SET,
        readPreference: ReadPreference.fromString(`${settings.readPreference}`),
        writeConcern: { w: w === "majority" ? w : Number(w), journal: true },
        serverSelectionTimeoutMS: Number(serverSelectionTimeoutMS),
        waitQueueTimeoutMS: Number(serverSelectionTimeoutMS),
      });
      await waitFor("a connection", MAX_START_SECONDS, () => client.connect());
      return { write: (_id) => itemsOf(client).insertOne({ _id }) };
    },
    readItems: (host) => itemsOf(direct(host)).distinct("_id").then(toWrittenItems),
    async handOver(leader, successor) {
      if (successor === first) await ask(first, { replSetStepUp: 1 });
      else await ask(leader, { replSetStepDown: 60 });
    },
  };
}
