/** Says where a cluster is safer than a default installation of its database, and how to test that installation. */
import { formatList } from "../base/formatText.ts";
import { replicaIds } from "../base/ids.ts";
import type { RiskyDefault } from "../data/databases/databaseEntry.ts";
import { readSettings } from "../data/databases/settings/settingTable.ts";
import type { SweptSetting } from "../data/scenarios/config/applySettings.ts";
import { readOption } from "../data/scenarios/config/optionPaths.ts";
import { countNodes, NODES } from "../data/scenarios/databases/nodeCount.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { machineName, spreadOverZones } from "../model/protocol/shards/shards.ts";
import type { ClusterSetup } from "./drillTypes.ts";
import { configWithoutVectors, presetOfSetup } from "./setupChanges.ts";
import { applyChange } from "./suggestions/applyChange.ts";

export interface DefaultsComparison {
  /** Empty if the cluster is no safer than a default installation. */
  readonly sentences: readonly string[];
  /** Applied on top of the setup, these test the default. Empty if nothing that can be tested differs. */
  readonly settings: readonly SweptSetting[];
}

/** Options that can contradict fewer copies, or another place for the controller. */
const LAYOUT_OPTIONS = [
  ...["writeQuorum", "readQuorum", "leader", "metadata.firstMember"].map((name) => `cluster.${name}`),
  ...["region", "firstMember"].map((name) => `cluster.controller.${name}`),
];

/** Without shards, fewer copies would also mean fewer nodes. Regions become zones, which can hold shards. */
function keepNodes(setup: ClusterSetup, config: RunConfig, risks: readonly RiskyDefault[]): readonly SweptSetting[] {
  const nodes = risks.find((risk) => risk.countNodes)?.countNodes?.(countNodes(config));
  if (nodes === undefined || config.shards || setup.cluster?.settings?.[NODES.name] !== undefined) return [];
  const { regions } = config.cluster;
  if (regions.length === 0) return [{ key: NODES.name, value: nodes }];
  const zones = spreadOverZones(replicaIds(nodes), regions.length).map(({ machines }, index) => [
    regions[index]?.name,
    machines.map(machineName),
  ]);
  return [
    { key: NODES.name, value: nodes },
    { key: "cluster.regions", value: null },
    { key: "shards.zones", value: Object.fromEntries(zones) },
  ];
}

export function compareWithDefaults(setup: ClusterSetup): DefaultsComparison {
  const [preset, config] = [presetOfSetup(setup), configWithoutVectors(setup)];
  const values = readSettings(preset?.database.settings.groups ?? [], config);
  const risks = (preset?.database.riskyDefaults ?? []).filter(({ isSafer }) => isSafer(values, config));
  const texts = risks.flatMap(({ text }) => text ?? []);
  const sentences = [
    ...(texts.length === 0 ? [] : [`This cluster is safer than a default installation, which ${formatList(texts)}.`]),
    ...risks.flatMap(({ remark }) => remark ?? []),
  ];
  const riskSettings = risks.flatMap(({ settings = {} }) =>
    Object.entries(settings).map(([key, value]) => ({ key, value })),
  );
  if (sentences.length === 0 || riskSettings.length === 0) return { sentences, settings: [] };

  // An exported run does not name its preset, which the database's settings need.
  const settingsWithPreset = setup.cluster?.preset
    ? riskSettings
    : [{ key: "cluster.preset", value: preset?.name }, ...riskSettings];
  const removals = LAYOUT_OPTIONS.flatMap((key) => (readOption(setup, key) === undefined ? [] : { key, value: null }));
  const attempts = [[...keepNodes(setup, config, risks), ...settingsWithPreset], settingsWithPreset].flatMap(
    (attemptSettings) => [attemptSettings, [...attemptSettings, ...removals]],
  );
  return { sentences, settings: attempts.find((settings) => applyChange(setup, { settings })) ?? [] };
}
