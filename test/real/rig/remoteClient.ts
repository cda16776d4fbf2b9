// The process of a client that runs on a data machine. `clients.ts` is the other end.
import { assertDefined } from "../../../src/base/assert.ts";
import { errorMessage } from "../../../src/base/formatText.ts";
import type { Adapter, Client, Items } from "../adapters/adapter.ts";
import { loadAdapter } from "../adapters/realDatabases.ts";
import type { RemoteAnswer, RemoteCall } from "./clients.ts";

let adapter: Adapter | undefined;
let client: Client | undefined;

async function carryOut(call: RemoteCall): Promise<Items | null> {
  if (call.do === "searchAll") return assertDefined(adapter?.collection, "a collection").searchAll(call.host);
  if (call.do === "connect") {
    adapter = await loadAdapter(call.layout);
    client = await adapter.connect(call.slot);
  } else if (call.do === "search") await assertDefined(client?.search, "a client that can search")(call.query);
  else await assertDefined(client?.[call.do], `a client that can ${call.do}`)(call.key, call.shard);
  return null;
}

process.on("message", (call: RemoteCall & { readonly id: number }) => {
  const answer = (message: RemoteAnswer): unknown => process.send?.(message);
  carryOut(call).then(
    (items) => answer({ id: call.id, items }),
    (error: unknown) => answer({ id: call.id, problem: errorMessage(error) }),
  );
});
