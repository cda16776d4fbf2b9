// Connects the drill's clients. A client that a partition isolates is a process on the isolated machine.
import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { clientIds, nameOf } from "../../../src/base/ids.ts";
import type { Adapter, Client } from "../adapters/adapter.ts";
import type { Host, Layout, RunPlan } from "./layout.ts";
import { enter } from "./network.ts";
import { waitFor } from "./waiting.ts";

const REMOTE_CLIENT = fileURLToPath(new URL("remoteClient.ts", import.meta.url));
/** Enough to open the connections, and for a server's compiler to have seen the path of a write. */
const WARM_UP_WRITES = 10;

export type RemoteCall =
  | { readonly do: "connect"; readonly layout: Layout; readonly slot: number }
  | { readonly do: "write"; readonly key: string; readonly shard: number }
  | { readonly do: "search"; readonly query: number };

export interface RemoteAnswer {
  readonly id: number;
  readonly problem?: string;
}

async function connectOn(host: Host, layout: Layout, slot: number): Promise<Client> {
  const command = enter(host, [process.execPath, ...process.execArgv, REMOTE_CLIENT]);
  const child = spawn("nsenter", command, { stdio: ["ignore", "inherit", "inherit", "ipc"] });
  child.once("exit", () => {
    throw new Error(`The client on ${host.name} has ended.`);
  });
  const pending = new Map<number, (problem: string | undefined) => void>();
  child.on("message", ({ id, problem }: RemoteAnswer) => pending.get(id)?.(problem));
  const call = (request: RemoteCall): Promise<void> =>
    new Promise((resolve, reject) => {
      const id = pending.size;
      pending.set(id, (problem) => (problem === undefined ? resolve() : reject(new Error(problem))));
      child.send({ id, ...request });
    });
  await call({ do: "connect", layout, slot });
  return { write: (key, shard) => call({ do: "write", key, shard }), search: (query) => call({ do: "search", query }) };
}

async function warmUp(client: Client, name: string, { shards }: Layout): Promise<void> {
  let attempts = 0;
  for (let count = 0; count < WARM_UP_WRITES * shards.length; count += 1)
    await waitFor(`a first write of ${name}`, 30, async () => {
      attempts += 1;
      await client.write(`warm-up-${name}-${attempts}`, count % shards.length);
      return true;
    });
}

/** One client for each of the workload's, in the same sequence. */
export function connectClients({ layout, steps, isolatedClients }: RunPlan, adapter: Adapter): Promise<Client[]> {
  const isolated = layout.members.find(({ name }) => steps.some((step) => step.do === "isolate" && step.host === name));
  return Promise.all(
    clientIds(layout.workload.clients).map(async (id, slot) => {
      const isRemote = isolated !== undefined && isolatedClients.includes(nameOf(id));
      const client = await (isRemote ? connectOn(isolated, layout, slot) : adapter.connect(slot));
      await warmUp(client, nameOf(id), layout);
      return client;
    }),
  );
}
