/** Reads the numbers of shards, replicas, zones and machines from the form, and resizes a configuration to them. */

import { plural } from "../../../../base/formatText.ts";
import { MAX_REPLICAS, replicaIds } from "../../../../base/ids.ts";
import { countUsualNodes } from "../../../../data/scenarios/databases/nodeCount.ts";
import { MAX_UI_REPLICAS, memberCount, type RunConfig } from "../../../../model/protocol/config/config.ts";
import { withoutOverloadOptions } from "../../../../model/protocol/overload/overload.ts";
import {
  DEFAULT_SHARDS,
  MAX_SHARDS,
  type MachineZone,
  type ShardsConfig,
  spreadOverZones,
} from "../../../../model/protocol/shards/shards.ts";
import { adaptController } from "../../../store/controller/adaptController.ts";
import { createPatchedRun, limitNetworkToReplicas } from "../../../store/runInputs.ts";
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
  replicas: MAX_UI_REPLICAS,
  zones: MAX_DISPLAYED_MACHINES,
  machines: MAX_DISPLAYED_MACHINES,
};

const DRILL_LIMITS = { shards: MAX_SHARDS, replicas: MAX_REPLICAS, zones: MAX_REPLICAS, machines: MAX_REPLICAS };

function limitOf(field: keyof ClusterSize, purpose: Purpose): number {
  return (purpose === "stage" ? STAGE_LIMITS : DRILL_LIMITS)[field];
}

function sizeFormat(field: keyof ClusterSize, purpose: Purpose, noun: string = field): FieldFormat<number> {
  const max = limitOf(field, purpose);
  const tooLargeText =
    purpose === "stage"
      ? `The stage can show up to ${max} ${noun}. Enter fewer, or use the failover drill, which takes up to ${DRILL_LIMITS[field]}.`
      : `The drill takes up to ${max} ${noun}. Enter fewer.`;
  return countFormat(max, tooLargeText, field === "shards" || field === "zones");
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
  const evenCount = Math.min(Math.ceil(Math.max(shards, replicas) / zones), Math.floor(limit / zones)) * zones;
  return Math.max(evenCount, replicas, zones);
}

/** A number of machines that differs from the suggestion was chosen on purpose, so it only grows when it has to. */
function followMachines(previous: ClusterSize, size: ClusterSize, limit: number): number {
  if (previous.machines === undefined || previous.machines === suggestMachines(previous, limit))
    return suggestMachines(size, limit);
  return Math.max(previous.machines, size.replicas, size.zones);
}

/** The number of nodes that the user has typed, if it is valid. */
function peekNodes({ editedTexts }: ClusterDraft, purpose: Purpose): number | undefined {
  const parsed = sizeFormat("machines", purpose).parse(editedTexts.machines?.trim() ?? "");
  return "value" in parsed ? parsed.value : undefined;
}

/** Unless they were chosen on purpose, the shards follow a new number of nodes as the database's default does. */
function followNodes(previous: ClusterSize, nodes: number | undefined, replicas: number, draft: ClusterDraft): number {
  const countShards = presetOfSystem(draft.system)?.database.settings.countShards;
  if (nodes === undefined || countShards === undefined) return previous.shards;
  const hasDefaultShards =
    previous.machines === undefined || previous.shards === countShards(previous.machines, previous.replicas);
  return hasDefaultShards ? countShards(nodes, replicas) : previous.shards;
}

export function readSize(
  reader: FieldReader,
  previous: ClusterSize,
  defaultReplicas: number,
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
    Math.min(defaultReplicas, typedNodes ?? defaultReplicas),
    sizeFormat("replicas", purpose),
  );
  const zones = reader.read("zones", previous.zones, sizeFormat("zones", purpose));
  // A database keeps its nodes when another field changes, unless they are too few.
  const formerNodes =
    preset && (previous.machines ?? (hasNodes ? countUsualNodes(preset, defaultReplicas) : undefined));
  const keptNodes = formerNodes && Math.max(formerNodes, replicas, zones);
  const newNodes = typedNodes === keptNodes ? undefined : typedNodes;
  const shards = reader.read("shards", followNodes(previous, newNodes, replicas, draft), sizeFormat("shards", purpose));
  const size = { shards, replicas, zones, machines: undefined };
  const defaultMachines = keptNodes ?? followMachines(previous, size, limitOf("machines", purpose));
  // A scenario file can describe a single shard on several machines.
  const isUnsharded = shards === 1 && (previous.machines === undefined || previous.shards > 1);
  if (
    isUnsharded &&
    (!hasNodes || reader.read("machines", defaultMachines, machinesFormat) === countUsualNodes(preset, replicas))
  ) {
    const problem = `Each zone needs a replica. Enter at most ${plural(replicas, "zone")}, or at least ${zones} replicas.`;
    if (zones > replicas && reader.problems.shards === undefined) reader.refuse("zones", "replicas", problem);
    return size;
  }
  const machines = reader.read("machines", defaultMachines, machinesFormat);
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
  const zones = spread.map((zone, index) => ({
    ...zone,
    name: (keepsNames ? former[index]?.name : undefined) ?? zone.name,
  }));
  const regions = shards === undefined ? zones.map(({ name, machines }) => ({ name, replicas: machines })) : [];
  return {
    ...config,
    cluster: { ...cluster, regions },
    shards: shards && { ...shards, zones: zones.length === 0 ? undefined : zones },
    network: former.length === 0 ? network : { ...network, overrides: [] },
  };
}

/** The size must be possible. Zones and their latencies stay for as long as they fit the new size. */
export function changeSize(previous: RunConfig, size: ClusterSize): RunConfig {
  const oldSize = sizeOf(previous);
  const patchedConfig = createPatchedRun(previous, { replicaCount: size.replicas }).config;
  const { machines } = size;
  const resizedConfig =
    machines === undefined
      ? patchedConfig
      : withoutOverloadOptions({
          ...patchedConfig,
          network: limitNetworkToReplicas(previous.network, machines),
          shards: resizeShards(previous.shards, size, machines),
        });
  const hasSameMembers =
    machines === oldSize.machines && (machines !== undefined || size.replicas === oldSize.replicas);
  // `createPatchedRun` gives new replicas the latencies of their region, but can leave the regions uneven.
  const keepsLatencies =
    machines === undefined && oldSize.machines === undefined && previous.network.overrides.length > 0;
  const keepsZones =
    size.zones === oldSize.zones && sizeOf(resizedConfig).zones === oldSize.zones && (hasSameMembers || keepsLatencies);
  const hasAllZones = listZones(resizedConfig).length === listZones(previous).length;
  const zonedConfig =
    keepsZones && hasAllZones ? resizedConfig : replaceZones(resizedConfig, listZones(previous), size.zones);
  // `createPatchedRun` has fitted the controller to a cluster without shards, and to the former zones.
  const { controller } = previous.cluster;
  return adaptController({ ...zonedConfig, cluster: { ...zonedConfig.cluster, ...(controller && { controller }) } });
}
