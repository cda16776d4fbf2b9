// The drill's workload in real time: the clients take turns at an even rate, and none waits for its previous request.

import { assertDefined } from "../../../src/base/assert.ts";
import { errorMessage } from "../../../src/base/formatText.ts";
import { clientId } from "../../../src/base/ids.ts";
import { type Micros, toMillis } from "../../../src/base/units.ts";
import type { Client } from "../adapters/adapter.ts";
import type { ItemSupply } from "./itemSupply.ts";
import type { Layout } from "./layout.ts";
import type { MeteredRequest, RequestMeter } from "./requestMeter.ts";
import { sleep } from "./waiting.ts";

/** No run lasts longer, so this bounds its requests too. */
export const MAX_RUN_SECONDS = 900;

export interface Workload {
  readonly layout: Layout;
  readonly clients: readonly Client[];
  readonly items: ItemSupply;
  readonly meter: RequestMeter;
  /** The time since the workload began. */
  readonly now: () => Micros;
}

function send({ layout, clients, items, meter, now }: Workload, kind: MeteredRequest["kind"], count: number): void {
  const slot = count % clients.length;
  const shard = kind === "writes" ? Math.floor(count / clients.length) % layout.shards.length : 0;
  const request: MeteredRequest = {
    client: clientId(slot + 1),
    kind,
    shard,
    ...(kind === "writes" ? items.takeWrite(shard) : { key: `search-${count}` }),
    startedAt: now(),
  };
  const { write, remove, search } = assertDefined(clients[slot], "a client");
  const change = request.deletes ? assertDefined(remove, "a client that can delete") : write;
  meter.start(request);
  setTimeout(() => meter.fail(request, now(), "timeout"), toMillis(layout.workload.clientTimeout));
  (kind === "writes" ? change(request.key, shard) : assertDefined(search, "a client that can search")(count)).then(
    () => meter.succeed(request, now()),
    (error: unknown) => meter.fail(request, now(), errorMessage(error)),
  );
}

/** Resolves once it has been stopped. */
export async function sendEvenly(workload: Workload, kind: MeteredRequest["kind"], stop: AbortSignal): Promise<void> {
  const perSecond = workload.layout.workload[`${kind}PerSecond`];
  for (let count = 0; count < MAX_RUN_SECONDS * perSecond && !stop.aborted; count += 1) {
    send(workload, kind, count);
    await sleep(Math.max(0, (1_000 * (count + 1)) / perSecond - toMillis(workload.now())));
  }
}
