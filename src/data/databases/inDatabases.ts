import { majorityOf } from "../../base/ids.ts";
import { type ClusterConfig, kindOfCluster, type Region } from "../../model/protocol/config.ts";
import { countsOwnRegion, policyInForce, requiredCopies } from "../../model/protocol/inForce.ts";
import { WITH_LEADER } from "./withLeader.ts";
import { WITHOUT_LEADER } from "./withoutLeader.ts";
import type { ByCopies, Database, Wording } from "./wording.ts";

export const DATABASES: readonly Database[] = [...WITH_LEADER, ...WITHOUT_LEADER];

/** The equivalent of a setting: text to type, a way to reach the same without one, or the reason why there is none. */
export interface SettingLine {
  readonly kind: "setting" | "how" | "none";
  readonly text: string;
  /** A remark on where the setting belongs and what it does; empty when that is clear. */
  readonly note: string;
}

/** The cluster's settings in the terms of one database. */
export interface DatabaseLines {
  readonly database: Database;
  readonly write: SettingLine;
  /** The setting that makes only copies on disk count, for databases that by default count them in memory. */
  readonly disk: SettingLine | undefined;
  readonly read: SettingLine;
  /** The setting that spreads copies over regions; undefined for a cluster without regions, or without a source. */
  readonly regions: SettingLine | undefined;
  /** The settings of elections; undefined where nobody leads, or without a source. */
  readonly elections: SettingLine | undefined;
}

/** The wording for a number of copies out of groups of these sizes: the whole cluster, or each region. */
function wordingFor(words: ByCopies, copies: number, groups: readonly number[]): Wording {
  const named = [
    copies === 1 ? words.one : undefined,
    groups.every((size) => copies === size) ? words.all : undefined,
    groups.every((size) => copies === majorityOf(size)) ? words.majority : undefined,
    copies === 2 ? words.two : undefined,
    copies === 3 ? words.three : undefined,
  ];
  return named.find((wording) => wording !== undefined) ?? words.other;
}

/** The regions in Cassandra's notation: 'east': 3, 'west': 3. */
function regionList(regions: readonly Region[]): string {
  return regions.map(({ name, replicas }) => `'${name.replaceAll("'", "''")}': ${replicas.length}`).join(", ");
}

function lineOf(wording: Wording, copies: number, { regions }: ClusterConfig): SettingLine {
  if (typeof wording !== "string" && !("set" in wording)) {
    return "how" in wording
      ? { kind: "how", text: wording.how, note: "" }
      : { kind: "none", text: wording.none, note: "" };
  }
  const { set, note } = typeof wording === "string" ? { set: wording, note: "" } : wording;
  const values: Readonly<Record<string, string>> = {
    copies: String(copies),
    others: String(copies - 1),
    regions: regionList(regions),
  };
  return { kind: "setting", text: set.replace(/\{(\w+)\}/g, (whole, name: string) => values[name] ?? whole), note };
}

/** The settings of `cluster` in the terms of `database`. */
export function linesFor(database: Database, cluster: ClusterConfig): DatabaseLines {
  const { replicaCount, readQuorum, regions } = cluster;
  const copies = requiredCopies(cluster);
  const policy = policyInForce(cluster);
  const isRegional = countsOwnRegion(cluster);
  const groups = isRegional ? regions.map(({ replicas }) => replicas.length) : [replicaCount];
  const own = isRegional ? database.ownRegion : undefined;
  const read =
    policy === "quorum" ? wordingFor(own?.read ?? database.read.quorum, readQuorum, groups) : database.read[policy];
  const ifAny = (wording: Wording | undefined) =>
    wording === undefined ? undefined : lineOf(wording, copies, cluster);
  return {
    database,
    write: lineOf(wordingFor(own?.write ?? database.write, copies, groups), copies, cluster),
    disk: ifAny(database.disk),
    read: lineOf(read, readQuorum, cluster),
    regions: regions.length === 0 ? undefined : ifAny(database.regions),
    elections: kindOfCluster(cluster) === "leaderless" ? undefined : ifAny(database.elections),
  };
}
