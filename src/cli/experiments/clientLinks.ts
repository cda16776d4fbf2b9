/** Lets an experiment place its clients close to the replicas. */
import { clientIds, replicaIds } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { LinkOverride } from "../../model/protocol/config/config.ts";
import { DEFAULT_NETWORK } from "../../model/protocol/config/defaults.ts";

/** Gives every link between a client and a replica the constant latency `oneWay`, in both directions. */
export function createClientLinks(clients: number, replicas: number, oneWay: Micros): readonly LinkOverride[] {
  const quality = { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: oneWay } } as const;
  return clientIds(clients).flatMap((client) =>
    replicaIds(replicas).flatMap((replica) => [
      { from: client, to: replica, quality },
      { from: replica, to: client, quality },
    ]),
  );
}
