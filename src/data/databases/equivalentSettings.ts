/** Translates a simulated cluster's settings into the equivalent settings of real databases. */
import { electsLeader } from "../../model/protocol/clusterTraits.ts";
import type { ClusterConfig, Region } from "../../model/protocol/config.ts";
import {
  effectiveReadPolicy,
  replicasToAcknowledge,
  usesRegionalQuorums,
} from "../../model/protocol/effectiveConfig.ts";
import { defaultQuorumSize } from "../../model/protocol/quorumRules.ts";
import type { Database, SettingTemplate, TemplatesByQuorum } from "./databaseEntry.ts";
import { LEADER_BASED_DATABASES } from "./leaderBased.ts";
import { LEADERLESS_DATABASES } from "./leaderless.ts";

export const DATABASES: readonly Database[] = [...LEADER_BASED_DATABASES, ...LEADERLESS_DATABASES];

/** The equivalent of a setting: text to type, a way to reach the same without one, or the reason why there is none. */
export interface EquivalentSetting {
  readonly kind: "setting" | "how" | "none";
  readonly text: string;
  /** A remark on where the setting belongs and what it does; empty when that is clear. */
  readonly note: string;
}

/** The cluster's settings in the terms of one database. */
export interface DatabaseSettings {
  readonly database: Database;
  readonly write: EquivalentSetting;
  /** How to wait for the disk, for databases that by default acknowledge writes from memory. */
  readonly disk: EquivalentSetting | undefined;
  readonly read: EquivalentSetting;
  /** How to spread replicas over regions. Undefined if the cluster has no regions or no source documents it. */
  readonly regions: EquivalentSetting | undefined;
  /** Election settings. Undefined if the cluster is leaderless or no source documents them. */
  readonly elections: EquivalentSetting | undefined;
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

/** The settings of `cluster` in the terms of `database`. */
export function translateSettings(database: Database, cluster: ClusterConfig): DatabaseSettings {
  const { replicaCount, readQuorum, regions } = cluster;
  const copies = replicasToAcknowledge(cluster);
  const policy = effectiveReadPolicy(cluster);
  const isRegional = usesRegionalQuorums(cluster);
  const groups = isRegional ? regions.map(({ replicas }) => replicas.length) : [replicaCount];
  const own = isRegional ? database.ownRegion : undefined;
  const read =
    policy === "quorum" ? selectTemplate(own?.read ?? database.read.quorum, readQuorum, groups) : database.read[policy];
  const ifAny = (wording: SettingTemplate | undefined) =>
    wording === undefined ? undefined : fillTemplate(wording, copies, cluster);
  return {
    database,
    write: fillTemplate(selectTemplate(own?.write ?? database.write, copies, groups), copies, cluster),
    disk: ifAny(database.disk),
    read: fillTemplate(read, readQuorum, cluster),
    regions: regions.length === 0 ? undefined : ifAny(database.regions),
    elections: electsLeader(cluster) ? ifAny(database.elections) : undefined,
  };
}
