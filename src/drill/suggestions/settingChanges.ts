/** Proposes other values for a database's settings or, without a database, for the ordinary options. */
import { formatCount, formatList } from "../../base/formatText.ts";
import { type Micros, micros, toSeconds } from "../../base/units.ts";
import type { Preset } from "../../data/databases/presets.ts";
import {
  listRows,
  readGroup,
  type SettingGroup,
  type SettingValues,
  spellValues,
} from "../../data/databases/settings/settingTable.ts";
import type { SettingValue } from "../../data/databases/settings/settingValues.ts";
import { serializeDuration } from "../../data/formats/duration.ts";
import { formatSweptValue, type SweptSetting } from "../../data/scenarios/config/applySettings.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { allowsUncleanElection, leaderlessConfigOf } from "../../model/protocol/config/effectiveConfig.ts";
import type { ControllerConfig } from "../../model/protocol/controller/controller.ts";
import { defaultQuorumSize } from "../../model/protocol/replication/quorumSizes.ts";
import { shortenOptionPath } from "../setupChanges.ts";
import type { ProposedChange } from "./suggestionTypes.ts";

function formatValue(value: unknown): string {
  if (Array.isArray(value)) return value.join("–");
  return typeof value === "number" && value >= 100_000 ? formatCount(value) : formatSweptValue(value);
}

/** The first assignment is the subject. `direction` is negative if its value falls. */
function describe(settings: readonly SweptSetting[], direction = 0): readonly ProposedChange[] {
  const [subject, ...otherSettings] = settings.map(({ key, value }) => ({ name: shortenOptionPath(key), value }));
  if (subject === undefined) return [];
  const { name, value } = subject;
  const verb = direction === 0 ? "Set" : direction < 0 ? "Lower" : "Raise";
  const title =
    typeof value === "boolean" ? `Turn ${value ? "on" : "off"} ${name}` : `${verb} ${name} to ${formatValue(value)}`;
  const detail = formatList(otherSettings.map((setting) => `${setting.name} ${formatValue(setting.value)}`));
  return [{ title, settings, ...(detail !== "" && { detail: `with ${detail}` }) }];
}

function listGroupChanges(group: SettingGroup, values: SettingValues, config: RunConfig): readonly ProposedChange[] {
  const choices = listRows(group).flatMap(({ name, format }) =>
    (format.choices ?? []).map(format.parse).flatMap((parsed) => ("value" in parsed ? [{ [name]: parsed.value }] : [])),
  );
  // For some clients, every way to search on followers is only approximated.
  const routesSearches = listRows(group).some(({ optionPaths }) => optionPaths.includes("cluster.readPolicy"));
  const active = spellValues(group, values);
  return [...(group.listAlternatives?.(values) ?? []), ...choices].flatMap((alternative) => {
    const changed = Object.entries(alternative).filter(
      (entry): entry is [string, SettingValue] => entry[1] !== undefined && entry[1] !== values[entry[0]],
    );
    const [name = "", value] = changed[0] ?? [];
    if (name !== Object.keys(alternative)[0] || !(name in active)) return [];
    const changedValues = { ...values, ...Object.fromEntries(changed) };
    const settingTexts = spellValues(group, changedValues);
    const previousValue = values[name];
    const direction = typeof value === "number" && typeof previousValue === "number" ? value - previousValue : 0;
    return describe(
      changed.map(([key]) => ({ key, value: settingTexts[key] })),
      direction,
    ).map((change) => ({
      ...change,
      approximation: routesSearches ? group.approximate?.(changedValues, config) : undefined,
    }));
  });
}

const SCHEDULED_REPAIRS: ProposedChange = {
  title: "Run a repair after every outage",
  detail: "and on a schedule",
  settings: [
    { key: "cluster.leaderless.antiEntropy", value: true },
    { key: "cluster.leaderless.antiEntropyInterval", value: "60s" },
  ],
  cost: "Repairs add load. The simulation runs one every minute, but real answers stay wrong until yours has finished.",
};

/** For a database that has no setting for anti-entropy, because it leaves that to an operator. */
function listOperatorChanges({ database }: Preset, { cluster }: RunConfig): readonly ProposedChange[] {
  if (hasLeader(cluster) || leaderlessConfigOf(cluster).antiEntropy) return [];
  const rows = listRows(...database.settings.groups);
  return rows.some(({ optionPaths }) => optionPaths.includes("cluster.leaderless.antiEntropy"))
    ? []
    : [SCHEDULED_REPAIRS];
}

export function listDatabaseChanges(
  preset: Preset,
  config: RunConfig,
  enteredValues: SettingValues,
): readonly ProposedChange[] {
  const settings = preset.database.settings.groups.flatMap((group) => {
    const groupReading = readGroup(group, config, enteredValues);
    return groupReading && "values" in groupReading ? listGroupChanges(group, groupReading.values, config) : [];
  });
  return [...settings, ...listOperatorChanges(preset, config)];
}

function halve(duration: Micros): string {
  return serializeDuration(micros(Math.round(duration / 2)));
}

function proposeSetting(key: string, value: unknown, direction = 0): readonly ProposedChange[] {
  return describe([{ key, value }], direction);
}

function listControllerChanges({ cluster }: RunConfig, controller: ControllerConfig): readonly ProposedChange[] {
  const { failoverAfter, pingInterval, lease, minInSync, maxFailoverLag } = controller;
  const key = (name: keyof ControllerConfig): string => `cluster.controller.${name}`;
  const shorter = [
    { key: key("failoverAfter"), value: halve(failoverAfter) },
    ...(lease === undefined ? [] : [{ key: key("lease"), value: halve(lease) }]),
    ...(6 * pingInterval > failoverAfter ? [{ key: key("pingInterval"), value: halve(pingInterval) }] : []),
  ];
  return [
    ...describe(shorter, -1),
    ...proposeSetting(key("detectsDisconnect"), true),
    ...proposeSetting(key("uncleanElection"), !allowsUncleanElection(cluster)),
    ...(minInSync === 1 ? proposeSetting(key("minInSync"), 2, 1) : proposeSetting(key("minInSync"), minInSync - 1, -1)),
    ...(maxFailoverLag === undefined
      ? proposeSetting(key("maxFailoverLag"), 10)
      : proposeSetting(key("maxFailoverLag"), 10 * maxFailoverLag, 1)),
    ...(lease === undefined
      ? proposeSetting(key("lease"), halve(failoverAfter))
      : proposeSetting(key("failsafe"), true)),
    ...proposeSetting(key("minFollowers"), 0, -1),
    ...proposeSetting(key("handover"), "coordinated"),
  ];
}

/** Some of these change nothing in a given cluster, or are not valid for it. */
export function listOptionChanges(config: RunConfig): readonly ProposedChange[] {
  const { cluster } = config;
  const { controller, electionTimeout, replicaCount, writeQuorum } = cluster;
  const majority = defaultQuorumSize(replicaCount);
  if (!hasLeader(cluster))
    return [
      ...[majority, writeQuorum - 1].flatMap((size) => proposeSetting("cluster.writeQuorum", size, size - writeQuorum)),
      ...proposeSetting("cluster.readQuorum", cluster.readQuorum - 1, -1),
      ...proposeSetting("cluster.readQuorum", cluster.readQuorum + 1, 1),
      ...proposeSetting("cluster.leaderless.antiEntropy", true),
      ...proposeSetting("cluster.leaderless.hintedHandoff", true),
    ];
  const quorum = [
    { key: "cluster.mode", value: "quorum" },
    { key: "cluster.writeQuorum", value: controller ? 2 : majority },
  ];
  return [
    ...(cluster.mode === "quorum" ? describe(quorum.slice(1)) : describe(quorum)),
    ...proposeSetting("cluster.mode", "async"),
    ...proposeSetting("cluster.rules.persistLog", true),
    ...(controller
      ? listControllerChanges(config, controller)
      : [
          ...proposeSetting("cluster.electionTimeout", [electionTimeout.min, electionTimeout.max].map(halve), -1),
          ...proposeSetting("cluster.rules.checkQuorum", true),
          ...(cluster.mode === "synchronous" ? proposeSetting("cluster.degrade", !cluster.synchronousDegrades) : []),
        ]),
  ];
}

/** Any database's clients can have these. */
export function listClientChanges({ cluster, workload }: RunConfig): readonly ProposedChange[] {
  if (cluster.controller?.client === "sticky")
    return [
      {
        title: "Use a client that follows a failover",
        settings: [{ key: "cluster.controller.client", value: "following" }],
      },
    ];
  if (hasLeader(cluster)) return [];
  const settings = [{ key: "workload.clientTimeout", value: halve(workload.clientTimeout) }];
  const time = `${toSeconds(workload.clientTimeout) / 2} s`;
  const cost = `A request that takes more than ${time} fails, even if it would have succeeded.`;
  return [{ title: `Let clients give up after ${time}`, settings, cost }];
}
