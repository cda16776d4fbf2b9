/** The schema and validation of a scenario's `shards` section. */

import * as z from "zod/mini";
import { replicaIds } from "../../base/ids.ts";
import { LIMITS } from "../../model/protocol/limits.ts";
import {
  DEFAULT_SHARDS,
  MAX_SHARDS,
  type MachineZone,
  machineName,
  PLACEMENTS,
  type Routing,
  type ShardsConfig,
  spreadOverZones,
} from "../../model/protocol/shards.ts";
import { spellingIn } from "./aliases.ts";
import { aliasedField, defineCodec, objectCodec, optionalField } from "./codecs.ts";
import { serializeDuration } from "./duration.ts";
import { findFirstProblem, problemAt, type ScenarioProblem } from "./scenarioProblem.ts";
import { findFeatureProblem, type ScenarioShape } from "./unsupportedFeatures.ts";
import { flag, integerWithin, listSchema, oneOf, orMissing } from "./validators.ts";
import { durationCodec, machine } from "./valueCodecs.ts";

export const ROUTINGS = ["nearest", "random", "leastBusy", "next"] as const satisfies readonly Routing[];

const zones = defineCodec(
  z.union([z.record(z.string(), listSchema(machine.check, 1)), integerWithin(1, 50)], {
    error: orMissing('must be a number of zones or a list of machines for each zone, such as { "a": ["m1", "m2"] }'),
  }),
  (file): number | readonly MachineZone[] =>
    typeof file === "number"
      ? file
      : Object.entries(file).map(([name, names]) => ({ name, machines: names.map(machine.read) })),
  (model) =>
    typeof model === "number"
      ? model
      : Object.fromEntries(model.map(({ name, machines }) => [name, machines.map(machine.write)])),
);

export const shardsCodec = objectCodec({
  /** Number of shards, which never changes during a run. */
  count: z.optional(integerWithin(1, MAX_SHARDS)),
  /** Number of machines. Each shard has `cluster.replicas` replicas on them. */
  machines: z.optional(integerWithin(1, 50)),
  /** Distribution of items over the shards: by a hash of their id, or so that similar items are in the same shard. */
  by: z.optional(oneOf(["hash", "nearness"])),
  /** For "nearness": the number of shards that a search asks, those with the nearest centres. Absent: all shards. */
  nprobe: z.optional(integerWithin(1, MAX_SHARDS)),
  /** True: every shard has some items, and the workload's writes go to the shards in turn. */
  evenLoad: z.optional(flag),
  placement: z.optional(oneOf(PLACEMENTS)),
  /** For "ring": number of points on the hash ring for each machine. */
  virtualNodes: z.optional(integerWithin(1, 1_000)),
  /** Which replica of a shard a client queries. */
  routing: z.optional(oneOf(ROUTINGS)),
  /** False: a search fails when one of its shards does not answer. True: it returns what the others found. */
  partialAnswers: z.optional(flag),
  /** How long a shard can be unreachable before searches silently leave it out. Absent or "0s": they never do. */
  omitAfter: optionalField(durationCodec),
  /** How long a leader waits before it replaces an unresponsive replica. By default it never does. */
  healAfter: optionalField(durationCodec),
  /** Whether a machine that joins rebuilds missing replicas at once, or waits until `healAfter` has expired. */
  onJoin: z.optional(oneOf(["rebuild", "wait"])),
  /** Unlimited by default. */
  ...aliasedField("maxReplicasPerMachine", z.optional(integerWithin(1, MAX_SHARDS))),
  /** The machines of each zone by name, or a number of equal zones. Each shard is spread over the zones. */
  zones: optionalField(zones),
});

export type ShardsFile = z.output<typeof shardsCodec.check>;

export function buildShardsConfig(given: ShardsFile): ShardsConfig {
  const { onJoin = "rebuild", zones: layout, omitAfter, ...options } = shardsCodec.read(given);
  const config = {
    ...DEFAULT_SHARDS,
    ...options,
    ...(Boolean(omitAfter) && { omitAfter }),
    onJoin: onJoin === "wait" ? undefined : onJoin,
  };
  if (layout === undefined) return config;
  return {
    ...config,
    zones: typeof layout === "number" ? spreadOverZones(replicaIds(config.machines), layout) : layout,
  };
}

interface ShardedScenario {
  readonly shards?: ShardsFile | undefined;
  readonly cluster?: (ScenarioShape["cluster"] & { readonly regions?: readonly unknown[] | undefined }) | undefined;
}

/** A zone's name begins with a letter, and cannot be treated as a machine, a replica or a client. */
const ZONE_NAME = /^(?![rmc]\d+$)\p{L}[\p{L}\d -]{0,19}$/u;

function zonesProblem({ zones: all, machines }: ShardsConfig): ScenarioProblem | undefined {
  if (all === undefined) return undefined;
  const path = ["shards", "zones"];
  const named = all.flatMap((zone) => zone.machines.map((id, at) => ({ id, at, zone: zone.name })));
  const odd = all.find(({ name }) => !ZONE_NAME.test(name));
  if (odd !== undefined) {
    return problemAt(
      path,
      'must have names of up to 20 letters and digits that start with a letter and do not look like an id, such as "rack 1"',
      odd.name,
    );
  }
  const forgotten = replicaIds(machines).find((id) => !named.some((one) => one.id === id));
  if (forgotten !== undefined)
    return problemAt(
      path,
      `${machineName(forgotten)} is not in any zone. List every machine, or give a number of zones instead.`,
    );
  return findFirstProblem(named, ({ id, at, zone }, position) => {
    const other = named.slice(0, position).find((one) => one.id === id);
    const message = `${machineName(id)} is already in zone "${other?.zone}". List each machine only once.`;
    return other && problemAt([...path, zone, at], message, machineName(id));
  });
}

/** Returns the first problem. `copies` is the replication factor. */
export function validateShards(
  { shards: given, cluster }: ShardedScenario,
  copies: number,
): ScenarioProblem | undefined {
  if (given === undefined) return undefined;
  const config = buildShardsConfig(given);
  const { machines, by, nprobe = 1, count, room = count } = config;
  if (given.nprobe !== undefined && by === "hash") {
    return problemAt(
      ["shards", "nprobe"],
      'requires "by": "nearness". With hash sharding, every search queries every shard.',
      nprobe,
    );
  }
  if ((config.omitAfter ?? 0) > LIMITS.delay.max)
    return problemAt(
      ["shards", "omitAfter"],
      `must be at most ${serializeDuration(LIMITS.delay.max)}. Use "0s" for never.`,
      given.omitAfter,
    );
  if (nprobe > count) {
    return problemAt(["shards", "nprobe"], `must be at most ${count} (the number of shards)`, nprobe);
  }
  if (machines < copies) {
    const message = `must be at least ${copies}, not ${machines}. Each replica of a shard needs its own machine.`;
    return problemAt(["shards", "machines"], message, machines);
  }
  if ((cluster?.regions ?? []).length > 0) {
    const problem = findFeatureProblem(
      "regions",
      { cluster, shards: given },
      ["cluster", "regions"],
      'Use "shards.zones" instead.',
    );
    if (problem !== undefined) return problem;
  }
  const least = Math.ceil((count * copies) / machines);
  if (room < least) {
    return problemAt(
      ["shards", spellingIn(given, "maxReplicasPerMachine")],
      `must be at least ${least}, not ${room}. Otherwise the machines cannot hold all replicas.`,
      room,
    );
  }
  if (typeof given.zones === "number" && given.zones > machines) {
    return problemAt(["shards", "zones"], `must be at most ${machines} (the number of machines)`, given.zones);
  }
  return zonesProblem(config);
}

/** Presents zones as regions, so that a scenario can name a zone wherever it can name a region. */
export function zonesAsRegions({ machines, zones: all = [] }: ShardsConfig) {
  return { replicaCount: machines, regions: all.map(({ name, machines: replicas }) => ({ name, replicas })) };
}
