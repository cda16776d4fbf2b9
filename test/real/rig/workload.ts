// The drill's workload in real time: the clients take turns at an even rate, and none waits for its previous request.
import { present } from "../../../src/base/assert.ts";
import { errorMessage } from "../../../src/base/formatText.ts";
import { clientId } from "../../../src/base/ids.ts";
import { type Micros, toMillis } from "../../../src/base/units.ts";
import type { Client } from "../adapters/adapter.ts";
import type { Layout } from "./layout.ts";
import type { MeteredRequest, RequestMeter } from "./requestMeter.ts";
import { sleep } from "./waiting.ts";

/** No run lasts longer, so this bounds its requests too. */
export const MAX_RUN_SECONDS = 900;

export interface Workload {
  readonly layout: Layout;
  readonly clients: readonly Client[];
  readonly meter: RequestMeter;
  /** The time since the workload began. */
  readonly now: () => Micros;
  readonly stop: AbortSignal;
}

function send({ layout, clients, meter, now }: Workload, kind: MeteredRequest["kind"], count: number): void {
  const slot = count % clients.length;
  const shard = kind === "writes" ? Math.floor(count / clients.length) % layout.shards.length : 0;
  const request: MeteredRequest = {
    client: clientId(slot + 1),
    kind,
    shard,
    key: `${kind}-${count}`,
    startedAt: now(),
  };
  const { write, search } = present(clients[slot], "a client");
  meter.start(request);
  setTimeout(() => meter.fail(request, now(), "timeout"), toMillis(layout.workload.clientTimeout));
  (kind === "writes" ? write(request.key, shard) : present(search, "a client that can search")(count)).then(
    () => meter.succeed(request, now()),
    (error: unknown) => meter.fail(request, now(), errorMessage(error)),
  );
}

async function sendEvenly(workload: Workload, kind: MeteredRequest["kind"], perSecond: number): Promise<void> {
  for (let count = 0; count < MAX_RUN_SECONDS * perSecond && !workload.stop.aborted; count += 1) {
    send(workload, kind, count);
    await sleep(Math.max(0, (1_000 * (count + 1)) / perSecond - toMillis(workload.now())));
  }
}

/** Resolves once the workload has been stopped. */
export async function runWorkload(workload: Workload): Promise<void> {
  const { writesPerSecond, searchesPerSecond } = workload.layout.workload;
  await Promise.all([
    sendEvenly(workload, "writes", writesPerSecond),
    sendEvenly(workload, "searches", searchesPerSecond),
  ]);
}
