/** Finds the timeouts that are running out in a cluster with a controller, and when their effects can be seen. */
import { addTime, type Micros, micros } from "../../../base/units.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { Countdown } from "../../../model/protocol/controller/controller.ts";
import { meanLatency } from "../../../model/protocol/network/latency.ts";
import type { RunState } from "../runState.ts";

/** A failover takes a ping, the appointment, a request to shrink the in-sync set and its answer. This doubles that. */
const MESSAGES_UNTIL_EFFECT = 8;

/** A wait that the user can skip: a countdown, an election among the controller's members or a takeover. */
export type SkippableWait = Pick<Countdown, "endsAt">;

/** The countdown or election that ends first, in any shard. */
export function findNextCountdown({
  controller,
  metadata,
  sharded,
}: Partial<Pick<RunState, "controller" | "metadata" | "sharded">>): SkippableWait | undefined {
  if (metadata !== undefined) return metadata.group.election;
  return (sharded?.shards ?? [{ controller }])
    .flatMap(({ controller: frame }) => [...(frame?.countdowns ?? []), frame?.group?.election ?? []].flat())
    .sort((a, b) => a.endsAt - b.endsAt)[0];
}

export function findSkipTarget({ cluster, network }: RunConfig, { endsAt }: SkippableWait): Micros {
  const messages = Math.round(MESSAGES_UNTIL_EFFECT * meanLatency(network.quality.latency));
  return addTime(endsAt, micros(cluster.heartbeatInterval + messages));
}
