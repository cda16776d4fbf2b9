import * as z from "zod/mini";
import { replicaIds } from "../../base/ids.ts";
import {
  DEFAULT_SHARDS,
  machineName,
  type Placement,
  type Routing,
  type ShardsConfig,
  type StoreZone,
} from "../../model/protocol/shards.ts";
import { flag, manyOf, oneOf, orMissing, wholeWithin } from "./checks.ts";
import { fields, form, maybe } from "./forms.ts";
import { firstWrong, problemAt, type ScenarioProblem } from "./problem.ts";
import { machine, timeSpan } from "./values.ts";

export const ROUTINGS = ["nearest", "random", "leastBusy", "next"] as const satisfies readonly Routing[];
const PLACEMENTS = ["emptiest", "ring", "modulo"] as const satisfies readonly Placement[];

const zones = form(
  z.record(z.string(), manyOf(machine.check, 1), {
    error: orMissing('must be an object with the machines of each zone, such as { "a": ["m1", "m2"] }'),
  }),
  (file): readonly StoreZone[] =>
    Object.entries(file).map(([name, names]) => ({ name, machines: names.map(machine.read) })),
  (model) => Object.fromEntries(model.map(({ name, machines }) => [name, machines.map(machine.write)])),
);

/** The keys of a store of shards. */
export const shards = fields({
  /** Number of shards, which never changes during a run. */
  count: z.optional(wholeWithin(1, 50)),
  /** Number of machines that hold the copies. Each shard has as many copies as the cluster has replicas. */
  machines: z.optional(wholeWithin(1, 50)),
  /** Distribution of items over the shards: by a hash of their id, or so that similar items are in the same shard. */
  by: z.optional(oneOf(["hash", "nearness"])),
  /** For "nearness": the number of shards that a search asks, those with the nearest centres. Absent: all shards. */
  nprobe: z.optional(wholeWithin(1, 50)),
  placement: z.optional(oneOf(PLACEMENTS)),
  /** For "ring": number of points on the hash ring for each machine. */
  virtualNodes: z.optional(wholeWithin(1, 1_000)),
  /** The copy of a shard that a client asks: see docs/shards.md. */
  routing: z.optional(oneOf(ROUTINGS)),
  /** False: a search fails when one of its shards does not answer. True: it returns what the others found. */
  partialAnswers: z.optional(flag),
  /** Time after which a copy that its leader does not hear is replaced by a new one. Absent: never. */
  healAfter: maybe(timeSpan),
  /** Number of copies up to which a machine takes more. Absent: any number. */
  room: z.optional(wholeWithin(1, 50)),
  /** The machines of each zone, by its name. The copies of a shard are spread over the zones. */
  zones: maybe(zones),
});

export type ShardsFile = z.output<typeof shards.check>;

/** The configuration of the store of shards that these keys of a file describe. */
export function shardsOfFile(given: ShardsFile): ShardsConfig {
  return { ...DEFAULT_SHARDS, ...shards.read(given) };
}

interface Beside {
  readonly shards?: ShardsFile | undefined;
  readonly cluster?: { readonly regions?: readonly unknown[] | undefined } | undefined;
}

/** A zone's name begins with a letter, and cannot be taken for a machine, a replica or a client. */
const ZONE_NAME = /^(?![rmc]\d+$)\p{L}[\p{L}\d -]{0,19}$/u;

function zonesProblem({ zones: all, machines }: ShardsConfig): ScenarioProblem | undefined {
  if (all === undefined) return undefined;
  const path = ["shards", "zones"];
  const named = all.flatMap((zone) => zone.machines.map((id, at) => ({ id, at, zone: zone.name })));
  const odd = all.find(({ name }) => !ZONE_NAME.test(name));
  if (odd !== undefined) {
    return problemAt(path, 'must have names of up to 20 letters and digits, such as "a" or "rack 1"', odd.name);
  }
  const forgotten = replicaIds(machines).find((id) => !named.some((one) => one.id === id));
  if (forgotten !== undefined) return problemAt(path, `must name every machine, and lack ${machineName(forgotten)}`);
  return firstWrong(named, ({ id, at, zone }, position) => {
    const other = named.slice(0, position).find((one) => one.id === id);
    const message = `must be in one zone only, and is in "${other?.zone}" already`;
    return other && problemAt([...path, zone, at], message, machineName(id));
  });
}

/** The first problem in the settings for a store of shards in which each shard has `copies` copies. */
export function shardsProblem({ shards: given, cluster }: Beside, copies: number): ScenarioProblem | undefined {
  if (given === undefined) return undefined;
  const config = shardsOfFile(given);
  const { machines, by, nprobe = 1, count, room = count } = config;
  if (given.nprobe !== undefined && by === "hash") {
    return problemAt(["shards", "nprobe"], 'is for "by": "nearness": otherwise every search asks every shard', nprobe);
  }
  if (nprobe > count) {
    return problemAt(["shards", "nprobe"], `must be at most ${count}, the number of shards`, nprobe);
  }
  if (machines < copies) {
    const message = `must be at least ${copies}: no machine has two copies of one shard`;
    return problemAt(["shards", "machines"], message, machines);
  }
  if ((cluster?.regions ?? []).length > 0) {
    return problemAt(["cluster", "regions"], 'are not for a store of shards: its machines have "zones"');
  }
  const least = Math.ceil((count * copies) / machines);
  if (room < least) {
    return problemAt(["shards", "room"], `must be at least ${least}, or the machines cannot hold all copies`, room);
  }
  return zonesProblem(config);
}

/** The zones of a store in the form of regions, so that a file can name them wherever it names regions. */
export function zonesAsRegions({ machines, zones: all = [] }: ShardsConfig) {
  return { replicaCount: machines, regions: all.map(({ name, machines: replicas }) => ({ name, replicas })) };
}
