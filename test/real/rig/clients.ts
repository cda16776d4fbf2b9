// Connects the drill's clients. A client that a partition isolates is a process on the isolated machine.

import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { clientIds, nameOf } from "../../../src/base/ids.ts";
import type { Adapter, Client, Collection, Items } from "../adapters/adapter.ts";
import type { ItemSupply } from "./itemSupply.ts";
import type { Host, Layout, RunPlan } from "./layout.ts";
import { enter } from "./network.ts";
import { waitFor } from "./waiting.ts";

const REMOTE_CLIENT = fileURLToPath(new URL("remoteClient.ts", import.meta.url));
/** Enough to open the connections, and for a server's compiler to have seen the path of a write. */
const WARM_UP_WRITES = 10;

export type RemoteCall =
  | { readonly do: "connect"; readonly layout: Layout; readonly slot: number }
  | { readonly do: "write" | "remove"; readonly key: string; readonly shard: number }
  | { readonly do: "search"; readonly query: number }
  | { readonly do: "searchAll"; readonly host: Host };

export interface RemoteAnswer {
  readonly id: number;
  readonly problem?: string;
  /** The result of `searchAll`. */
  readonly items?: Items | null;
}

type RemoteClient = Client & Pick<Collection, "searchAll">;

export interface Connections {
  /** One for each of the workload's clients, in the same sequence. */
  readonly clients: readonly Client[];
  /** Asks a server from its own side of the partition. Undefined without a collection. */
  readonly searchAll: Collection["searchAll"] | undefined;
}

async function connectOn(host: Host, layout: Layout, slot: number): Promise<RemoteClient> {
  const command = enter(host, [process.execPath, ...process.execArgv, REMOTE_CLIENT]);
  const child = spawn("nsenter", command, { stdio: ["ignore", "inherit", "inherit", "ipc"] });
  child.once("exit", () => {
    throw new Error(`The client on ${host.name} has ended.`);
  });
  const pending = new Map<number, (answer: RemoteAnswer) => void>();
  child.on("message", (answer: RemoteAnswer) => pending.get(answer.id)?.(answer));
  const call = (request: RemoteCall): Promise<Items | null> =>
    new Promise((resolve, reject) => {
      const id = pending.size;
      pending.set(id, ({ problem, items = null }) =>
        problem === undefined ? resolve(items) : reject(new Error(problem)),
      );
      child.send({ id, ...request });
    });
  await call({ do: "connect", layout, slot });
  return {
    write: (key, shard) => call({ do: "write", key, shard }),
    remove: (key, shard) => call({ do: "remove", key, shard }),
    search: (query) => call({ do: "search", query }),
    searchAll: (asked) => call({ do: "searchAll", host: asked }),
  };
}

async function warmUp(client: Client, name: string, { shards, workload }: Layout, items: ItemSupply): Promise<void> {
  const repeat = (what: string, request: () => Promise<unknown> | undefined): Promise<unknown> =>
    waitFor(`a first ${what} of ${name}`, 30, async () => {
      await request();
      return true;
    });
  for (let count = 0; count < WARM_UP_WRITES * shards.length; count += 1) {
    const shard = count % shards.length;
    await repeat("write", () => client.write(items.takeKey(shard), shard));
    if (workload.searchesPerSecond > 0) await repeat("search", () => client.search?.(count));
  }
}

export async function connectClients(plan: RunPlan, adapter: Adapter, items: ItemSupply): Promise<Connections> {
  const { layout, steps, isolatedClients } = plan;
  const { collection } = adapter;
  const isolated = layout.replicas.find(({ name }) =>
    steps.some((step) => step.do === "isolate" && step.host === name),
  );
  const remotes = new Map<Host, RemoteClient>();
  const connect = async (name: string, slot: number): Promise<Client> => {
    if (isolated === undefined || !isolatedClients.includes(name)) return adapter.connect(slot);
    const remote = await connectOn(isolated, layout, slot);
    remotes.set(isolated, remote);
    return remote;
  };
  const clients = await Promise.all(
    clientIds(layout.workload.clients).map(async (id, slot) => {
      const client = await connect(nameOf(id), slot);
      await warmUp(client, nameOf(id), layout, items);
      return client;
    }),
  );
  return { clients, searchAll: collection && ((host) => (remotes.get(host) ?? collection).searchAll(host)) };
}
