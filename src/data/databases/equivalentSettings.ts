/** Translates a simulated cluster's settings into the equivalent settings of real databases. */
import { electsLeader, hasController } from "../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../model/protocol/config/config.ts";
import {
  effectiveReadPolicy,
  replicasToAcknowledge,
  usesRegionalQuorums,
} from "../../model/protocol/config/effectiveConfig.ts";
import { defaultQuorumSize } from "../../model/protocol/replication/quorumSizes.ts";
import type { Database, SettingTemplate, TemplatesByQuorum } from "./databaseEntry.ts";
import {
  explainRefusal,
  listRows,
  type MappedConfig,
  readGroup,
  type SettingGroup,
  type SettingValues,
  spellValues,
} from "./settings/settingTable.ts";

/** The equivalent of a setting: text to type, a way to reach the same without one, or the reason why there is none. */
export interface EquivalentSetting {
  readonly kind: "setting" | "how" | "none";
  readonly text: string;
  /** A remark on where the setting belongs and what it does; empty when that is clear. */
  readonly note: string;
}

export type NamedSetting = readonly [name: string, setting: EquivalentSetting];

/** Selects the template for a quorum of `copies`. `groups` holds the size of the cluster, or of each region. */
function selectTemplate(words: TemplatesByQuorum, copies: number, groups: readonly number[]): SettingTemplate {
  const named = [
    copies === 1 ? words.one : undefined,
    groups.every((size) => copies === defaultQuorumSize(size)) ? words.majority : undefined,
    groups.every((size) => copies === size) ? words.all : undefined,
    copies === 2 ? words.two : undefined,
    copies === 3 ? words.three : undefined,
  ];
  return named.find((wording) => wording !== undefined) ?? words.other;
}

function fillTemplate(wording: SettingTemplate, copies: number): EquivalentSetting {
  if (typeof wording !== "string" && !("set" in wording)) {
    return "how" in wording
      ? { kind: "how", text: wording.how, note: "" }
      : { kind: "none", text: wording.none, note: "" };
  }
  const { set, note } = typeof wording === "string" ? { set: wording, note: "" } : wording;
  return { kind: "setting", text: set.replace("{copies}", `${copies}`).replace("{others}", `${copies - 1}`), note };
}

const NO_IN_SYNC_SET: SettingTemplate = { none: "This database has no in-sync set that shrinks when a replica fails." };
const PLACE_BY_HAND: SettingTemplate = { how: "Place the replicas in the different zones or regions yourself." };

function selectFailover({ controller }: Database, cluster: ClusterConfig): Record<string, SettingTemplate> {
  if (controller === undefined) return hasController(cluster) ? { Failover: NO_IN_SYNC_SET } : {};
  const none = `Failover is decided by ${controller.decider}. To simulate that, start from this database’s preset.`;
  return electsLeader(cluster) ? { Elections: { none } } : {};
}

/** The rows that the table of settings does not cover, such as the options of a request. */
function listAdvice(database: Database, { cluster, shards }: MappedConfig): readonly NamedSetting[] {
  const { replicaCount, readQuorum, regions } = cluster;
  const copies = replicasToAcknowledge(cluster);
  const policy = effectiveReadPolicy(cluster);
  const isRegional = usesRegionalQuorums(cluster);
  const groups = isRegional ? regions.map(({ replicas }) => replicas.length) : [replicaCount];
  const own = isRegional ? database.ownRegion : undefined;
  const writes = (hasController(cluster) ? database.controller?.write : own?.write) ?? database.write;
  return Object.entries({
    Write: writes && selectTemplate(writes, copies, groups),
    "On disk": database.disk,
    Read:
      policy === "quorum"
        ? selectTemplate(own?.read ?? database.read.quorum, readQuorum, groups)
        : database.read[policy],
    Regions: regions.length === 0 ? undefined : (database.regions ?? PLACE_BY_HAND),
    Zones: shards?.zones && (database.zones ?? PLACE_BY_HAND),
    ...selectFailover(database, cluster),
  }).flatMap(([name, wording]): NamedSetting[] =>
    wording === undefined ? [] : [[name, fillTemplate(wording, name === "Read" ? readQuorum : copies)]],
  );
}

function printValues(group: SettingGroup, values: SettingValues): string {
  const spelled = spellValues(group, values);
  const pairs = listRows(group).flatMap(({ name, prefix = "" }) =>
    name in spelled ? `${prefix}${name}: ${spelled[name]}` : [],
  );
  return group.print?.(values) ?? (pairs.length === 1 ? pairs.join() : `{ ${pairs.join(", ")} }`);
}

function translateGroup(
  group: SettingGroup,
  config: MappedConfig,
  entered: SettingValues,
): EquivalentSetting | undefined {
  const reading = readGroup(group, config, entered);
  if (reading === undefined) return undefined;
  if ("none" in reading) return { kind: "none", text: reading.none, note: "" };
  const { values, mismatch } = reading;
  const refusal = explainRefusal(group, values, config);
  if (refusal !== undefined) return { kind: "none", text: refusal, note: "" };
  const notes = [group.note ?? [], mismatch === undefined ? [] : `This is only the closest equivalent. ${mismatch}`];
  return { kind: "setting", text: printValues(group, values), note: notes.flat().join(" ") };
}

/** The rows that apply to a run, for display. `entered` has the settings from which the run's options were derived. */
export function listSettings(
  database: Database,
  config: MappedConfig,
  entered: SettingValues = {},
): readonly NamedSetting[] {
  const own = database.settings.groups.flatMap((group): NamedSetting[] => {
    const setting = translateGroup(group, config, entered);
    return setting === undefined ? [] : [[group.label, setting]];
  });
  return [...own, ...listAdvice(database, config).filter(([name]) => own.every(([label]) => label !== name))];
}

/** The reasons why no configuration of `database` gives the cluster's options. */
export function listMismatches(database: Database, config: MappedConfig): readonly string[] {
  // How a database uses its disk does not depend on the options, so its presets list that among their differences.
  const missing = listSettings(database, config).filter(([name, { kind }]) => kind === "none" && name !== "On disk");
  const mismatches = database.settings.groups.flatMap((group) => {
    const reading = group.read(config);
    return reading && "values" in reading && reading.mismatch
      ? [[group.label, { text: reading.mismatch }] as const]
      : [];
  });
  return [...missing, ...mismatches].map(
    ([name, { text }]) =>
      `The real database would not accept these ${name.toLowerCase().replace(/s$/, "")} options. ${text}`,
  );
}
