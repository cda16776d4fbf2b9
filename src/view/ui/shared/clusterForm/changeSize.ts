/** Reads the numbers of shards, replicas, zones and machines from the form, and resizes a configuration to them. */

import { plural } from "../../../../base/formatText.ts";
import { MAX_REPLICAS, replicaIds } from "../../../../base/ids.ts";
import { countUsualNodes } from "../../../../data/scenarios/databases/nodeCount.ts";
import { MAX_INTERFACE_REPLICAS, memberCount, type RunConfig } from "../../../../model/protocol/config/config.ts";
import { withoutOverloadOptions } from "../../../../model/protocol/overload/overload.ts";
import {
  DEFAULT_SHARDS,
  MAX_SHARDS,
  type MachineZone,
  type ShardsConfig,
  spreadOverZones,
} from "../../../../model/protocol/shards/shards.ts";
import { fitController } from "../../../store/controller/fitController.ts";
import { createPatchedRun, restrictNetwork } from "../../../store/runInputs.ts";
import { MAX_DISPLAYED_MACHINES, MAX_DISPLAYED_SHARDS } from "../../../store/shards/shardConversion.ts";
import { type ClusterDraft, presetOfSystem } from "./clusterDraft.ts";
import { countFormat, type FieldFormat, type FieldReader } from "./fieldReader.ts";

export type Purpose = "stage" | "drill";

export interface ClusterSize {
  readonly shards: number;
  readonly replicas: number;
  /** 1 for a cluster without zones. */
  readonly zones: number;
  /** Undefined for a cluster without shards. */
  readonly machines: number | undefined;
}

const STAGE_LIMITS = {
  shards: MAX_DISPLAYED_SHARDS,
  replicas: MAX_INTERFACE_REPLICAS,
  zones: MAX_DISPLAYED_MACHINES,
  machines: MAX_DISPLAYED_MACHINES,
};

const DRILL_LIMITS = { shards: MAX_SHARDS, replicas: MAX_REPLICAS, zones: MAX_REPLICAS, machines: MAX_REPLICAS };

function limitOf(field: keyof ClusterSize, purpose: Purpose): number {
  return (purpose === "stage" ? STAGE_LIMITS : DRILL_LIMITS)[field];
}

function sizeFormat(field: keyof ClusterSize, purpose: Purpose, noun: string = field): FieldFormat<number> {
  const max = limitOf(field, purpose);
  const tooLarge =
    purpose === "stage"
      ? `The stage can show up to ${max} ${noun}. Enter fewer, or use the failover drill, which takes up to ${DRILL_LIMITS[field]}.`
      : `The drill takes up to ${max} ${noun}. Enter fewer.`;
  return countFormat(max, tooLarge, field === "shards" || field === "zones");
}

function listZones({ shards, cluster }: RunConfig): readonly MachineZone[] {
  return shards?.zones ?? cluster.regions.map(({ name, replicas }) => ({ name, machines: replicas }));
}

export function sizeOf(config: RunConfig): ClusterSize {
  const { shards, cluster } = config;
  const zones = Math.max(1, listZones(config).length);
  return { shards: shards?.count ?? 1, replicas: cluster.replicaCount, zones, machines: shards?.machines };
}

/** One machine for each shard, and equally many in each zone, as far as `limit` allows. */
function suggestMachines({ shards, replicas, zones }: ClusterSize, limit: number): number {
  const even = Math.min(Math.ceil(Math.max(shards, replicas) / zones), Math.floor(limit / zones)) * zones;
  return Math.max(even, replicas, zones);
}

/** A number of machines that differs from the suggestion was chosen on purpose, so it only grows when it has to. */
function followMachines(before: ClusterSize, size: ClusterSize, limit: number): number {
  if (before.machines === undefined || before.machines === suggestMachines(before, limit))
    return suggestMachines(size, limit);
  return Math.max(before.machines, size.replicas, size.zones);
}

/** The number of nodes that the user has typed, if it is valid. */
function peekNodes({ typed }: ClusterDraft, purpose: Purpose): number | undefined {
  const parsed = sizeFormat("machines", purpose).parse(typed.machines?.trim() ?? "");
  return "value" in parsed ? parsed.value : undefined;
}

/** Unless they were chosen on purpose, the shards follow a new number of nodes as the database's default does. */
function followNodes(before: ClusterSize, nodes: number | undefined, replicas: number, draft: ClusterDraft): number {
  const countShards = presetOfSystem(draft.system)?.database.settings.countShards;
  if (nodes === undefined || countShards === undefined) return before.shards;
  const isUsual = before.machines === undefined || before.shards === countShards(before.machines, before.replicas);
  return isUsual ? countShards(nodes, replicas) : before.shards;
}

export function readSize(
  reader: FieldReader,
  before: ClusterSize,
  usualReplicas: number,
  purpose: Purpose,
  draft: ClusterDraft,
): ClusterSize {
  const preset = presetOfSystem(draft.system);
  const hasNodes = preset?.database.settings.countShards !== undefined;
  const noun = preset ? "node" : "machine";
  const machinesFormat = sizeFormat("machines", purpose, `${noun}s`);
  const typedNodes = hasNodes ? peekNodes(draft, purpose) : undefined;
  const replicas = reader.read(
    "replicas",
    Math.min(usualReplicas, typedNodes ?? usualReplicas),
    sizeFormat("replicas", purpose),
  );
  const zones = reader.read("zones", before.zones, sizeFormat("zones", purpose));
  // A database keeps its nodes when another field changes, unless they are too few.
  const formerNodes = preset && (before.machines ?? (hasNodes ? countUsualNodes(preset, usualReplicas) : undefined));
  const keptNodes = formerNodes && Math.max(formerNodes, replicas, zones);
  const newNodes = typedNodes === keptNodes ? undefined : typedNodes;
  const shards = reader.read("shards", followNodes(before, newNodes, replicas, draft), sizeFormat("shards", purpose));
  const size = { shards, replicas, zones, machines: undefined };
  const usual = keptNodes ?? followMachines(before, size, limitOf("machines", purpose));
  // A scenario file can describe a single shard on several machines.
  const isWhole = shards === 1 && (before.machines === undefined || before.shards > 1);
  if (isWhole && (!hasNodes || reader.read("machines", usual, machinesFormat) === countUsualNodes(preset, replicas))) {
    const problem = `Each zone needs a replica. Enter at most ${plural(replicas, "zone")}, or at least ${zones} replicas.`;
    if (zones > replicas && reader.problems.shards === undefined) reader.refuse("zones", "replicas", problem);
    return size;
  }
  const machines = reader.read("machines", usual, machinesFormat);
  if (machines < replicas) {
    const problem = `Each replica of a shard needs its own ${noun}. Enter at least ${replicas} ${noun}s, or fewer replicas.`;
    reader.refuse("machines", "replicas", problem);
  }
  if (machines < zones) {
    const problem = `Each zone needs a ${noun}. Enter at most ${plural(machines, "zone")}, or at least ${zones} ${noun}s.`;
    reader.refuse("zones", "machines", problem);
  }
  return { ...size, machines };
}

function resizeShards(before: ShardsConfig | undefined, size: ClusterSize, machines: number): ShardsConfig {
  const { nprobe, room, ...shards } = before ?? DEFAULT_SHARDS;
  return {
    ...shards,
    count: size.shards,
    machines,
    ...(nprobe && { nprobe: Math.min(nprobe, size.shards) }),
    ...(room && { room: Math.max(room, Math.ceil((size.shards * size.replicas) / machines)) }),
  };
}

/** Spreads the members evenly over new zones. Latencies between the former zones no longer fit, so they go. */
function replaceZones(config: RunConfig, former: readonly MachineZone[], count: number): RunConfig {
  const { cluster, shards, network } = config;
  const spread = count === 1 ? [] : spreadOverZones(replicaIds(memberCount(config)), count);
  // A region's name may not be valid for a zone.
  const keepsNames = former.length === count && (shards === undefined || shards.zones !== undefined);
  const zones = spread.map((zone, at) => ({ ...zone, name: (keepsNames ? former[at]?.name : undefined) ?? zone.name }));
  const regions = shards === undefined ? zones.map(({ name, machines }) => ({ name, replicas: machines })) : [];
  return {
    ...config,
    cluster: { ...cluster, regions },
    shards: shards && { ...shards, zones: zones.length === 0 ? undefined : zones },
    network: former.length === 0 ? network : { ...network, overrides: [] },
  };
}

/** The size must be possible. Zones and their latencies stay for as long as they fit the new size. */
export function changeSize(before: RunConfig, size: ClusterSize): RunConfig {
  const old = sizeOf(before);
  const patched = createPatchedRun(before, { replicaCount: size.replicas }).config;
  const { machines } = size;
  const resized =
    machines === undefined
      ? patched
      : withoutOverloadOptions({
          ...patched,
          network: restrictNetwork(before.network, machines),
          shards: resizeShards(before.shards, size, machines),
        });
  const hasSameMembers = machines === old.machines && (machines !== undefined || size.replicas === old.replicas);
  // `createPatchedRun` gives new replicas the latencies of their region, but can leave the regions uneven.
  const keepsLatencies = machines === undefined && old.machines === undefined && before.network.overrides.length > 0;
  const keepsZones =
    size.zones === old.zones && sizeOf(resized).zones === old.zones && (hasSameMembers || keepsLatencies);
  const hasAllZones = listZones(resized).length === listZones(before).length;
  const zoned = keepsZones && hasAllZones ? resized : replaceZones(resized, listZones(before), size.zones);
  // `createPatchedRun` has fitted the controller to a cluster without shards, and to the former zones.
  const { controller } = before.cluster;
  return fitController({ ...zoned, cluster: { ...zoned.cluster, ...(controller && { controller }) } });
}
