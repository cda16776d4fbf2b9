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

/** Selects the template for a quorum of `replicaCount`. `groups` holds the size of the cluster, or of each region. */
function selectTemplate(
  templates: TemplatesByQuorum,
  replicaCount: number,
  groups: readonly number[],
): SettingTemplate {
  const applicable = [
    replicaCount === 1 ? templates.one : undefined,
    groups.every((size) => replicaCount === defaultQuorumSize(size)) ? templates.majority : undefined,
    groups.every((size) => replicaCount === size) ? templates.all : undefined,
    replicaCount === 2 ? templates.two : undefined,
    replicaCount === 3 ? templates.three : undefined,
  ];
  return applicable.find((wording) => wording !== undefined) ?? templates.other;
}

function fillTemplate(wording: SettingTemplate, replicaCount: number): EquivalentSetting {
  if (typeof wording !== "string" && !("set" in wording)) {
    return "how" in wording
      ? { kind: "how", text: wording.how, note: "" }
      : { kind: "none", text: wording.none, note: "" };
  }
  const { set, note } = typeof wording === "string" ? { set: wording, note: "" } : wording;
  return {
    kind: "setting",
    text: set.replace("{copies}", `${replicaCount}`).replace("{others}", `${replicaCount - 1}`),
    note,
  };
}

const NO_IN_SYNC_SET: SettingTemplate = { none: "This database has no in-sync set that shrinks when a replica fails." };
const MANUAL_PLACEMENT: SettingTemplate = { how: "Place the replicas in the different zones or regions yourself." };

function selectFailover({ controller }: Database, cluster: ClusterConfig): Record<string, SettingTemplate> {
  if (controller === undefined) return hasController(cluster) ? { Failover: NO_IN_SYNC_SET } : {};
  const none = `Failover is decided by ${controller.decider}. To simulate that, start from this database’s preset.`;
  return electsLeader(cluster) ? { Elections: { none } } : {};
}

/** The rows that the table of settings does not cover, such as the options of a request. */
function listAdvice(database: Database, { cluster, shards }: MappedConfig): readonly NamedSetting[] {
  const { replicaCount, readQuorum, regions } = cluster;
  const requiredCopies = replicasToAcknowledge(cluster);
  const policy = effectiveReadPolicy(cluster);
  const isRegional = usesRegionalQuorums(cluster);
  const groups = isRegional ? regions.map(({ replicas }) => replicas.length) : [replicaCount];
  const regionalTemplates = isRegional ? database.ownRegion : undefined;
  const writes = (hasController(cluster) ? database.controller?.write : regionalTemplates?.write) ?? database.write;
  return Object.entries({
    Write: writes && selectTemplate(writes, requiredCopies, groups),
    "On disk": database.disk,
    Read:
      policy === "quorum"
        ? selectTemplate(regionalTemplates?.read ?? database.read.quorum, readQuorum, groups)
        : database.read[policy],
    Regions: regions.length === 0 ? undefined : (database.regions ?? MANUAL_PLACEMENT),
    Zones: shards?.zones && (database.zones ?? MANUAL_PLACEMENT),
    ...selectFailover(database, cluster),
  }).flatMap(([name, wording]): NamedSetting[] =>
    wording === undefined ? [] : [[name, fillTemplate(wording, name === "Read" ? readQuorum : requiredCopies)]],
  );
}

function printValues(group: SettingGroup, values: SettingValues): string {
  const settingTexts = spellValues(group, values);
  const pairs = listRows(group).flatMap(({ name, prefix = "" }) =>
    name in settingTexts ? `${prefix}${name}: ${settingTexts[name]}` : [],
  );
  return group.print?.(values) ?? (pairs.length === 1 ? pairs.join() : `{ ${pairs.join(", ")} }`);
}

function translateGroup(
  group: SettingGroup,
  config: MappedConfig,
  enteredValues: SettingValues,
): EquivalentSetting | undefined {
  const groupReading = readGroup(group, config, enteredValues);
  if (groupReading === undefined) return undefined;
  if ("none" in groupReading) return { kind: "none", text: groupReading.none, note: "" };
  const { values, mismatch } = groupReading;
  const refusal = explainRefusal(group, values, config);
  if (refusal !== undefined) return { kind: "none", text: refusal, note: "" };
  const notes = [group.note ?? [], mismatch === undefined ? [] : `This is only the closest equivalent. ${mismatch}`];
  return { kind: "setting", text: printValues(group, values), note: notes.flat().join(" ") };
}

/**
 * The rows that apply to a run, for display. `enteredValues` has the settings from which the run's options were
 * derived.
 */
export function listSettings(
  database: Database,
  config: MappedConfig,
  enteredValues: SettingValues = {},
): readonly NamedSetting[] {
  const native = database.settings.groups.flatMap((group): NamedSetting[] => {
    const setting = translateGroup(group, config, enteredValues);
    return setting === undefined ? [] : [[group.label, setting]];
  });
  return [...native, ...listAdvice(database, config).filter(([name]) => native.every(([label]) => label !== name))];
}

/** The reasons why no configuration of `database` gives the cluster's options. */
export function listMismatches(database: Database, config: MappedConfig): readonly string[] {
  // How a database uses its disk does not depend on the options, so its presets list that among their differences.
  const missing = listSettings(database, config).filter(([name, { kind }]) => kind === "none" && name !== "On disk");
  const mismatches = database.settings.groups.flatMap((group) => {
    const groupReading = group.read(config);
    return groupReading && "values" in groupReading && groupReading.mismatch
      ? [[group.label, { text: groupReading.mismatch }] as const]
      : [];
  });
  return [...missing, ...mismatches].map(
    ([name, { text }]) =>
      `The real database would not accept these ${name.toLowerCase().replace(/s$/, "")} options. ${text}`,
  );
}
