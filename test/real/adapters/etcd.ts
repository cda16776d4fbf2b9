// etcd, through the etcd3 client with a deadline for each call.
import { Etcd3 } from "etcd3";
import { toMillis } from "../../../src/base/units.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { type Adapter, toWrittenItems } from "./adapter.ts";
import { buildEtcdCommand, clientUrlOf, findEtcdLeader, moveEtcdLeader, readEtcdRole } from "./etcdServer.ts";

export function createAdapter({ replicas, settings, workload }: Layout): Adapter {
  const flags = Object.entries(settings).map(([name, value]) => `--${name}=${value}`);
  const connectTo = (hosts: readonly Host[]): Etcd3 =>
    new Etcd3({
      hosts: hosts.map(clientUrlOf),
      defaultCallOptions: () => ({ deadline: Date.now() + toMillis(workload.clientTimeout) }),
    });
  return {
    listServices: (host) => [
      { name: "etcd", kind: "server", prepare: () => [...buildEtcdCommand(host, replicas), ...flags] },
    ],
    async bootstrap(start) {
      for (const host of replicas) start(host);
      await findEtcdLeader(replicas);
    },
    readRole: readEtcdRole,
    async connect() {
      const client = connectTo(replicas);
      return { write: (key) => client.put(key).value("x").exec() };
    },
    // A serializable read needs no majority.
    readItems: (host) => connectTo([host]).getAll().serializable(true).keys().then(toWrittenItems),
    handOver: moveEtcdLeader,
  };
}
