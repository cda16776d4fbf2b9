/** Finds the clients that are waiting, or have waited, for a write for longer than latency explains. */
import type { ClientId } from "../../../base/ids.ts";
import { type Micros, micros, timeBetween, ZERO } from "../../../base/units.ts";
import { measureWait, type RequestAccount } from "../requests/requestAccount.ts";
import { isStalled } from "../requests/requestFigures.ts";

/** The account of each shard, or of the only cluster, at the time `now`. */
export interface RequestsSoFar {
  readonly accounts: readonly RequestAccount[];
  readonly now: Micros;
}

/** A client's unfinished wait for an acknowledgement from one shard. */
export interface WriteStall {
  readonly client: ClientId;
  readonly duration: Micros;
  /** For each client, the time since the same shard last acknowledged one of its writes. */
  readonly sinceSuccess: ReadonlyMap<ClientId, Micros>;
}

export function listWriteStalls({ accounts, now }: RequestsSoFar): readonly WriteStall[] {
  return accounts.flatMap(({ writes }) =>
    writes.flatMap((stream) => {
      const { client, wait } = stream;
      if (wait === undefined || !isStalled(stream, now)) return [];
      const successes = writes.map((write) => [write.client, timeBetween(write.lastSucceededAt ?? ZERO, now)] as const);
      return [{ client, duration: micros(measureWait(wait, now)), sinceSuccess: new Map(successes) }];
    }),
  );
}

/** The clients that have had a write outage, by the same rule as the timeline's outages. */
export function listClientsWithOutage(requests: RequestsSoFar): ReadonlySet<ClientId> {
  const waits = requests.accounts.flatMap(({ writeOutages }) => writeOutages.spans.flatMap((span) => span.waits));
  const clientsThatWaited = waits.filter(([, waitDuration]) => waitDuration > 0).map(([client]) => client);
  return new Set([...clientsThatWaited, ...listWriteStalls(requests).map(({ client }) => client)]);
}
