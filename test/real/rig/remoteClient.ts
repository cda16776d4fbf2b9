// The process of a client that runs on a data machine. `clients.ts` is the other end.
import { present } from "../../../src/base/assert.ts";
import { errorMessage } from "../../../src/base/formatText.ts";
import type { Client } from "../adapters/adapter.ts";
import { loadAdapter } from "../adapters/realDatabases.ts";
import type { RemoteAnswer, RemoteCall } from "./clients.ts";

let client: Client | undefined;

async function carryOut(call: RemoteCall): Promise<void> {
  if (call.do === "connect") client = await (await loadAdapter(call.layout)).connect(call.slot);
  else if (call.do === "write") await present(client, "a connected client").write(call.key, call.shard);
  else await present(client?.search, "a client that can search")(call.query);
}

process.on("message", (call: RemoteCall & { readonly id: number }) => {
  const answer = (message: RemoteAnswer): unknown => process.send?.(message);
  carryOut(call).then(
    () => answer({ id: call.id }),
    (error: unknown) => answer({ id: call.id, problem: errorMessage(error) }),
  );
});
