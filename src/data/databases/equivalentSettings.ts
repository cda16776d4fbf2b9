/** Translates a simulated cluster's settings into the equivalent settings of real databases. */
import { electsLeader, hasController } from "../../model/protocol/clusterTraits.ts";
import type { ClusterConfig, Region, RunConfig } from "../../model/protocol/config.ts";
import {
  allowsUncleanElection,
  effectiveReadPolicy,
  healingTime,
  minimumInSync,
  replicasToAcknowledge,
  usesRegionalQuorums,
} from "../../model/protocol/effectiveConfig.ts";
import { defaultQuorumSize } from "../../model/protocol/quorumRules.ts";
import type { ControllerSettings, Database, SettingTemplate, TemplatesByQuorum } from "./databaseEntry.ts";

/** The equivalent of a setting: text to type, a way to reach the same without one, or the reason why there is none. */
export interface EquivalentSetting {
  readonly kind: "setting" | "how" | "none";
  readonly text: string;
  /** A remark on where the setting belongs and what it does; empty when that is clear. */
  readonly note: string;
}

/** The cluster's settings in the terms of one database. */
interface DatabaseSettings {
  readonly replicas: EquivalentSetting | undefined;
  readonly write: EquivalentSetting;
  /** How to wait for the disk, for databases that by default acknowledge writes from memory. */
  readonly disk: EquivalentSetting | undefined;
  readonly read: EquivalentSetting;
  /** How to spread replicas over regions. Undefined if the cluster has no regions or no source documents it. */
  readonly regions: EquivalentSetting | undefined;
  /** Election settings. Undefined if the cluster holds no elections or no source documents them. */
  readonly elections: EquivalentSetting | undefined;
  /** The controller's settings. Undefined if the cluster has no controller. */
  readonly failover: EquivalentSetting | undefined;
  /** Undefined if the cluster has no refresh interval or the database has no setting for it. */
  readonly refresh: EquivalentSetting | undefined;
}

/** Selects the template for a quorum of `copies`. `groups` holds the size of the cluster, or of each region. */
function selectTemplate(words: TemplatesByQuorum, copies: number, groups: readonly number[]): SettingTemplate {
  const named = [
    copies === 1 ? words.one : undefined,
    groups.every((size) => copies === size) ? words.all : undefined,
    groups.every((size) => copies === defaultQuorumSize(size)) ? words.majority : undefined,
    copies === 2 ? words.two : undefined,
    copies === 3 ? words.three : undefined,
  ];
  return named.find((wording) => wording !== undefined) ?? words.other;
}

/** The regions in Cassandra's notation: 'east': 3, 'west': 3. */
function formatRegions(regions: readonly Region[]): string {
  return regions.map(({ name, replicas }) => `'${name.replaceAll("'", "''")}': ${replicas.length}`).join(", ");
}

function fillTemplate(wording: SettingTemplate, copies: number, { regions }: ClusterConfig): EquivalentSetting {
  if (typeof wording !== "string" && !("set" in wording)) {
    return "how" in wording
      ? { kind: "how", text: wording.how, note: "" }
      : { kind: "none", text: wording.none, note: "" };
  }
  const { set, note } = typeof wording === "string" ? { set: wording, note: "" } : wording;
  const values: Readonly<Record<string, string>> = {
    copies: String(copies),
    others: String(copies - 1),
    regions: formatRegions(regions),
  };
  return { kind: "setting", text: set.replace(/\{(\w+)\}/g, (whole, name: string) => values[name] ?? whole), note };
}

const NO_IN_SYNC_SET: SettingTemplate = { none: "This database has no in-sync set that shrinks when a replica fails." };

function controllerSettingsOf(cluster: ClusterConfig): ControllerSettings | undefined {
  if (cluster.controller === undefined || !hasController(cluster)) return undefined;
  const copies = replicasToAcknowledge(cluster);
  return {
    ...cluster.controller,
    minInSync: minimumInSync(cluster),
    uncleanElection: allowsUncleanElection(cluster),
    copies,
    waitsForAll: copies === cluster.replicaCount,
  };
}

function selectElections({ controller, elections }: Database, cluster: ClusterConfig): SettingTemplate | undefined {
  if (controller === undefined) return elections?.(cluster);
  return { none: `Failover is decided by ${controller.decider}. To simulate that, start from this database’s preset.` };
}

/** The settings of `cluster` in the terms of `database`. */
export function translateSettings(database: Database, cluster: ClusterConfig): DatabaseSettings {
  const { replicaCount, readQuorum, regions, refreshInterval } = cluster;
  const copies = replicasToAcknowledge(cluster);
  const policy = effectiveReadPolicy(cluster);
  const isRegional = usesRegionalQuorums(cluster);
  const groups = isRegional ? regions.map(({ replicas }) => replicas.length) : [replicaCount];
  const own = isRegional ? database.ownRegion : undefined;
  const read =
    policy === "quorum" ? selectTemplate(own?.read ?? database.read.quorum, readQuorum, groups) : database.read[policy];
  const ifAny = (wording: SettingTemplate | undefined) =>
    wording === undefined ? undefined : fillTemplate(wording, copies, cluster);
  const controlled = controllerSettingsOf(cluster);
  const write =
    (controlled && database.controller?.write(controlled)) ??
    selectTemplate(own?.write ?? database.write, copies, groups);
  return {
    replicas: database.replicas === undefined ? undefined : fillTemplate(database.replicas, replicaCount, cluster),
    write: fillTemplate(write, copies, cluster),
    disk: ifAny(database.disk),
    read: fillTemplate(read, readQuorum, cluster),
    regions: regions.length === 0 ? undefined : ifAny(database.regions),
    elections: electsLeader(cluster) ? ifAny(selectElections(database, cluster)) : undefined,
    failover: controlled && ifAny(database.controller?.failover(controlled) ?? NO_IN_SYNC_SET),
    refresh: refreshInterval ? ifAny(database.refresh?.(refreshInterval)) : undefined,
  };
}

export type NamedSetting = readonly [name: string, setting: EquivalentSetting];

/** The rows that apply to a run, for display. */
export function listSettings(
  database: Database,
  config: Pick<RunConfig, "cluster" | "shards">,
): readonly NamedSetting[] {
  const { cluster } = config;
  const { replicas, write, disk, read, regions, elections, failover, refresh } = translateSettings(database, cluster);
  const healAfter = healingTime(config);
  const healing = healAfter === undefined ? undefined : database.healing?.(healAfter);
  return Object.entries({
    Replicas: replicas,
    Write: write,
    "On disk": disk,
    Read: read,
    Regions: regions,
    Elections: elections,
    Failover: failover,
    Refresh: refresh,
    Healing: healing === undefined ? undefined : fillTemplate(healing, cluster.replicaCount, cluster),
  }).flatMap(([name, setting]): NamedSetting[] => (setting === undefined ? [] : [[name, setting]]));
}
