/** Changes between a single cluster and a store of shards. The open run is repeated there up to the present instant. */
import type { Micros } from "../../base/units.ts";
import type { ReplicationMode } from "../../model/protocol/config.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import type { ShardsConfig } from "../../model/protocol/shards.ts";
import { playOf } from "../store/course.ts";
import {
  dealtOtherwise,
  healedAfter,
  inOneGroup,
  inShards,
  inZones,
  whyNotInShards,
  whyNotRepeated,
} from "../store/otherStore.ts";
import { chooseMode } from "./changeCluster.ts";
import { retellRun } from "./runChanges.ts";
import type { AppServices } from "./services.ts";

/** Opens the run that `retold` makes from the open run. A text from `retold` says why that is impossible. */
async function openRetold(
  services: AppServices,
  retold: (inputs: RunInputs, at: Micros) => RunInputs | string,
  nameOf: (shards: ShardsConfig | undefined) => string,
): Promise<void> {
  await retellRun(services, (before, now) => {
    if (playOf(services.store.getState()) !== undefined) {
      return "A lesson keeps its own kind of store. Leave it first.";
    }
    const inputs = retold(before, now);
    if (typeof inputs === "string") return inputs;
    const name = nameOf(inputs.config.shards);
    const why = before.config.shards === undefined ? whyNotRepeated(before) : undefined;
    const story = why === undefined ? "the same story up to here." : `a new story. ${why}`;
    return {
      inputs,
      name: `${name}, from the beginning`,
      tellsAnew: true,
      says: (kept) => `${name}: ${story} The earlier run is kept as “${kept}”.`,
    };
  });
}

/** Repeats the open run in a store of shards, or the run of such a store in a single cluster. */
export async function changeShards(services: AppServices): Promise<void> {
  await openRetold(
    services,
    (inputs, at) =>
      inputs.config.shards === undefined ? (whyNotInShards(inputs) ?? inShards(inputs, at)) : inOneGroup(inputs, at),
    (shards) =>
      shards === undefined ? "One group of servers" : `${shards.count} shards on ${shards.machines} machines`,
  );
}

/** Repeats the run of a store of shards in a single cluster, and sets the mode there. */
export async function leaveShards(services: AppServices, mode: ReplicationMode): Promise<void> {
  await changeShards(services);
  const { shards } = (await services.session.inputs()).inputs.config;
  // A lesson keeps its shards, and a person may have cancelled the computation.
  if (shards === undefined && mode !== services.store.getState().config?.cluster.mode) await chooseMode(services, mode);
}

/** Changes the rule that distributes items over shards: similar items together, or by a hash of their ids. */
export async function changeSharding(services: AppServices): Promise<void> {
  await openRetold(services, dealtOtherwise, (shards) =>
    shards?.by === "nearness" ? "Shards by nearness" : "Shards by name",
  );
}

/** Repeats the run in a store that replaces lost copies after `healAfter`, or never. */
export async function changeHealing(services: AppServices, healAfter: Micros | undefined): Promise<void> {
  await openRetold(
    services,
    (inputs, at) => healedAfter(inputs, at, healAfter),
    () => (healAfter === undefined ? "A store that never heals" : "A store that heals"),
  );
}

/** Repeats the run in a store with `count` zones, or without any. */
export async function changeZones(services: AppServices, count: number): Promise<void> {
  await openRetold(
    services,
    (inputs, at) => inZones(inputs, at, count),
    () => (count === 0 ? "No zones" : `${count} zones`),
  );
}
