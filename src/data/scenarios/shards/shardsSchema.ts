/** The schema and validation of a scenario's `shards` section. */

import * as z from "zod/mini";
import { replicaIds } from "../../../base/ids.ts";
import { LIMITS } from "../../../model/protocol/config/limits.ts";
import {
  DEFAULT_SHARDS,
  MAX_SHARDS,
  type MachineZone,
  machineName,
  PLACEMENTS,
  type Routing,
  type ShardsConfig,
  spreadOverZones,
} from "../../../model/protocol/shards/shards.ts";
import { serializeDuration } from "../../formats/duration.ts";
import { collectNeutralOptions, durationOption, option } from "../config/optionFields.ts";
import { defineCodec, objectCodec, renamedField } from "../parsing/codecs.ts";
import { booleanSchema, integerWithin, listSchema, oneOf, orMissing } from "../parsing/validators.ts";
import { durationCodec, machine } from "../parsing/valueCodecs.ts";
import { findFirstProblem, problemAt, type ScenarioProblem } from "../validation/scenarioProblem.ts";
import { findFeatureProblem, type ScenarioShape } from "../validation/unsupportedFeatures.ts";

export const ROUTINGS = ["nearest", "random", "leastBusy", "next"] as const satisfies readonly Routing[];

const zones = defineCodec(
  z.union([z.record(z.string(), listSchema(machine.schema, 1)), integerWithin(1, 50)], {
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

const OMIT_AFTER_RANGE = {
  ...LIMITS.delay,
  tooLongMessage: `must be at most ${serializeDuration(LIMITS.delay.max)}. Use "0s" for never.`,
};

export const shardsShape = {
  count: option(integerWithin(1, MAX_SHARDS), {
    default: DEFAULT_SHARDS.count,
    description: "The number of shards. It cannot change during a run.",
  }),
  machines: option(integerWithin(1, 50), {
    default: DEFAULT_SHARDS.machines,
    description: "The number of machines, at least `cluster.replicas`.",
  }),
  by: option(oneOf(["hash", "nearness"]), {
    default: DEFAULT_SHARDS.by,
    description: "Assigns items to shards by a hash of their id, or so that similar items share a shard.",
  }),
  nprobe: option(integerWithin(1, MAX_SHARDS), {
    type: "integer, 1 to `count`",
    ifOmitted: "all shards",
    description: "With `nearness`, how many shards a search queries. It chooses those with the nearest centres.",
  }),
  evenLoad: option(booleanSchema, {
    default: false,
    description:
      "Sends the workload's writes to the shards in turn, and within each shard from every client in turn. A shard that would start with fewer than 10 items gets copies, with ids such as `p-235~C1`. The [failover drill](../guides/failover-drill.md) sets it.",
  }),
  placement: option(oneOf(PLACEMENTS), {
    default: DEFAULT_SHARDS.placement,
    description: "How replicas are assigned to machines.",
  }),
  virtualNodes: option(integerWithin(1, 1_000), {
    default: DEFAULT_SHARDS.virtualNodes,
    description: "With `ring`, each machine's number of points on the hash ring.",
  }),
  routing: option(oneOf(ROUTINGS), {
    default: DEFAULT_SHARDS.routing,
    description: "Which replica of a shard a client queries.",
  }),
  partialAnswers: option(booleanSchema, {
    default: DEFAULT_SHARDS.partialAnswers,
    description: "Whether a search returns the other shards' results when a shard does not answer.",
  }),
  omitAfter: durationOption(OMIT_AFTER_RANGE, {
    neutral: "0s",
    description:
      'How long a client can reach no replica of a shard before its searches silently leave that shard out. `"0s"` means never.',
  }),
  healAfter: option(durationCodec, {
    ifOmitted: "never",
    description:
      "How long a replica may be unresponsive before it is rebuilt on another machine. It needs a leader and, without a controller, at least three replicas. A machine that joins takes missing replicas at once.",
  }),
  maxReplicasPerMachine: renamedField(
    "room",
    option(integerWithin(1, MAX_SHARDS), {
      ifOmitted: "no limit",
      description: "The most replicas that one machine can hold.",
    }),
  ),
  zones: option(zones, {
    type: "integer or object",
    ifOmitted: "none",
    description:
      'Either a number of equal zones, named `a`, `b` and so on, or the machines of each zone: `{ "east": ["m1", "m2"], "west": ["m3"] }`. Every machine must be in exactly one zone.',
  }),
};

export const shardsCodec = objectCodec(shardsShape);

export const NEUTRAL_SHARD_OPTIONS = collectNeutralOptions(shardsShape);

export type ShardsFile = z.output<typeof shardsCodec.schema>;

export function buildShardsConfig(shardOptions: ShardsFile): ShardsConfig {
  const { zones: layout, ...options } = shardsCodec.read(shardOptions);
  const config = { ...DEFAULT_SHARDS, ...NEUTRAL_SHARD_OPTIONS.omitFrom(options) };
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

function zonesProblem({ zones: zoneList, machines }: ShardsConfig): ScenarioProblem | undefined {
  if (zoneList === undefined) return undefined;
  const path = ["shards", "zones"];
  const assignments = zoneList.flatMap((zone) => zone.machines.map((id, index) => ({ id, index, zone: zone.name })));
  const misnamedZone = zoneList.find(({ name }) => !ZONE_NAME.test(name));
  if (misnamedZone !== undefined) {
    return problemAt(
      path,
      'must have names of up to 20 letters and digits that start with a letter and do not look like an id, such as "rack 1"',
      misnamedZone.name,
    );
  }
  const forgotten = replicaIds(machines).find((id) => !assignments.some((assignment) => assignment.id === id));
  if (forgotten !== undefined)
    return problemAt(
      path,
      `${machineName(forgotten)} is not in any zone. List every machine, or give a number of zones instead.`,
    );
  return findFirstProblem(assignments, ({ id, index, zone }, position) => {
    const earlierAssignment = assignments.slice(0, position).find((assignment) => assignment.id === id);
    const message = `${machineName(id)} is already in zone "${earlierAssignment?.zone}". List each machine only once.`;
    return earlierAssignment && problemAt([...path, zone, index], message, machineName(id));
  });
}

/** Returns the first problem. `replicaCount` is the replication factor. */
export function validateShards(
  { shards: shardOptions, cluster }: ShardedScenario,
  replicaCount: number,
): ScenarioProblem | undefined {
  if (shardOptions === undefined) return undefined;
  const config = buildShardsConfig(shardOptions);
  const { machines, by, nprobe = 1, count, room = count } = config;
  if (shardOptions.nprobe !== undefined && by === "hash") {
    return problemAt(
      ["shards", "nprobe"],
      'requires "by": "nearness". With hash sharding, every search queries every shard.',
      nprobe,
    );
  }
  if (nprobe > count) {
    return problemAt(["shards", "nprobe"], `must be at most ${count} (the number of shards)`, nprobe);
  }
  if (machines < replicaCount) {
    const message = `must be at least ${replicaCount}, not ${machines}. Each replica of a shard needs its own machine.`;
    return problemAt(["shards", "machines"], message, machines);
  }
  if ((cluster?.regions ?? []).length > 0) {
    const problem = findFeatureProblem(
      "regions",
      { cluster, shards: shardOptions },
      ["cluster", "regions"],
      'Use "shards.zones" instead.',
    );
    if (problem !== undefined) return problem;
  }
  const minReplicasPerMachine = Math.ceil((count * replicaCount) / machines);
  if (room < minReplicasPerMachine) {
    return problemAt(
      ["shards", "maxReplicasPerMachine"],
      `must be at least ${minReplicasPerMachine}, not ${room}. Otherwise the machines cannot hold all replicas.`,
      room,
    );
  }
  if (typeof shardOptions.zones === "number" && shardOptions.zones > machines) {
    return problemAt(["shards", "zones"], `must be at most ${machines} (the number of machines)`, shardOptions.zones);
  }
  return zonesProblem(config);
}

/** Presents zones as regions, so that a scenario can name a zone wherever it can name a region. */
export function zonesAsRegions({ machines, zones: zoneList = [] }: ShardsConfig) {
  return { replicaCount: machines, regions: zoneList.map(({ name, machines: replicas }) => ({ name, replicas })) };
}
