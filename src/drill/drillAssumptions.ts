/** What a reader must know in order to interpret the drill. The page, the terminal, Markdown and JSON all show this. */

import { plural } from "../base/formatText.ts";
import { toSeconds } from "../base/units.ts";
import { type Preset, presetLabel } from "../data/databases/presets.ts";
import { countNodes } from "../data/scenarios/databases/nodeCount.ts";
import { hasLeader } from "../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { metadataOf, restartTimeOf } from "../model/protocol/config/effectiveConfig.ts";
import { listMemberMachines } from "../model/protocol/controller/controllerMembers.ts";
import { configOfSetup } from "./clusterSetup.ts";
import { describeControllerPlacement } from "./controllerText.ts";
import { chooseGrace } from "./drillTiming.ts";
import type { DrillColumn, DrillTable } from "./drillTypes.ts";
import { listClientsInZone } from "./drillWorkload.ts";
import { listZoneNames } from "./faultTargets.ts";
import { describeSearchRoute } from "./searchRouteText.ts";
import { describeSetup, presetOfSetup } from "./setupChanges.ts";
import { describeSetupSize, listSetupAssumptions } from "./setupText.ts";
import { describeSlowHeartbeats } from "./slowHeartbeats.ts";
import { compareWithDefaults } from "./vendorDefaults.ts";

export interface ColumnText {
  readonly size: string;
  readonly calibration?: string;
  /** The settings that differ from the preset or from the other columns. */
  readonly changes: readonly string[];
  readonly assumptions: readonly string[];
  /** How the simulation differs from the real database. */
  readonly differences: readonly string[];
  readonly warnings: readonly string[];
}

export const DIFFERENCES_TITLE = "How the simulation differs from the real database:";

export function describeMethod({ seeds }: DrillTable): string {
  const runs = seeds === 1 ? "Each result comes from one seed." : `Ranges cover ${seeds} seeds.`;
  return `An outage is the time for which the worst-hit client could not write or search. “Lost” writes were acknowledged before the client’s timeout, and then vanished. Searches are “wrong” while any replica would give a wrong answer, and “stay wrong” if five minutes without writes do not end that. ${runs}`;
}

function describeConditions({ faultLength }: DrillColumn, { cluster, workload }: RunConfig): readonly string[] {
  const rates = `${plural(workload.writesPerSecond, "write")} and ${plural(workload.searchesPerSecond, "search", "searches")}`;
  const restart = restartTimeOf(cluster);
  const restarts =
    restart > faultLength ? `, or ${toSeconds(restart)} s with a restart` : ` and restarts ${toSeconds(restart)} s`;
  return [
    `Failures last ${toSeconds(faultLength)} s${restarts}.`,
    `Clients send ${rates} a second, and wait up to ${toSeconds(workload.clientTimeout)} s.`,
  ];
}

function describeOnlyNode(config: RunConfig): readonly string[] {
  const { cluster, shards } = config;
  const runsController = cluster.controller !== undefined && listMemberMachines(config).length > 0;
  return [
    `${hasLeader(cluster) ? "“The leader” is" : "A failure hits"} the only data node, so clients have no other to try.`,
    ...(runsController ? ["“The controller is down” leaves that node running."] : []),
    ...((shards?.count ?? 1) > 1 ? ["Each outage is measured on the worst shard."] : []),
  ];
}

function describeTargets(config: RunConfig, preset: Preset | undefined): readonly string[] {
  const { cluster, shards } = config;
  if (countNodes(config) === 1) return describeOnlyNode(config);
  if (metadataOf(cluster) !== undefined)
    return [
      "Writes need the leader of the metadata, so a failure of one node is tried on that leader and, if there is one, on another node.",
      ...(preset && cluster.metadata?.voters
        ? ["Nodes without a vote follow the database’s source code, and were not recorded on real servers."]
        : []),
    ];
  if (!hasLeader(cluster))
    return [`There is no leader, so a failure hits any ${shards === undefined ? "replica" : "machine"}.`];
  if (shards === undefined)
    return preset?.database.writeTopology === "anybody"
      ? ["Any replica takes real writes, so “the leader” stands for any replica."]
      : [];
  return ["“The leader” is the machine that leads the most shards. Each outage is measured on the worst shard."];
}

function describeClients(config: RunConfig, preset: Preset | undefined): readonly string[] {
  const { sticky = "Clients stay with a silent leader until it returns.", following } = preset?.clients ?? {};
  const behaviour = config.cluster.controller?.client === "sticky" ? sticky : following;
  const hitsClients = listZoneNames(config).some((zone) => listClientsInZone(config, zone).length > 0);
  return [
    ...(behaviour === undefined || countNodes(config) === 1 ? [] : [behaviour]),
    ...(hitsClients ? ["Every zone has clients. Those in a failed zone are left out."] : []),
  ];
}

/** The assumptions that most often decide whether a result applies, the weightiest first. */
export function listKeyAssumptions(column: DrillColumn): readonly string[] {
  const [config, preset] = [configOfSetup(column.testedSetup), presetOfSetup(column.setup)];
  const lengths = describeConditions(column, config).slice(0, 1);
  if (countNodes(config) === 1) return [...describeOnlyNode(config), ...lengths];
  return [
    ...describeClients(config, preset),
    ...lengths,
    ...describeTargets(config, preset),
    ...listSetupAssumptions(column.setup),
  ];
}

/** `allColumns` are the columns that the reader sees together. Only `changes` depends on them. */
export function describeColumn(column: DrillColumn, allColumns: readonly DrillColumn[]): ColumnText {
  const { setup, testedSetup, warnings } = column;
  const config = configOfSetup(testedSetup);
  const preset = presetOfSetup(setup);
  return {
    size: describeSetupSize(setup),
    ...(preset && { calibration: presetLabel(preset) }),
    changes: describeSetup(
      setup,
      allColumns.map((otherColumn) => otherColumn.setup),
    ),
    assumptions: [
      ...compareWithDefaults(setup).sentences,
      ...describeConditions(column, config),
      ...describeTargets(config, preset),
      ...describeControllerPlacement(config, preset),
      ...describeClients(config, preset),
      ...describeSearchRoute(config),
      `An answer is wrong if it ignores a write that was acknowledged more than ${toSeconds(chooseGrace(config))} s earlier.`,
      ...describeSlowHeartbeats(testedSetup),
      ...listSetupAssumptions(setup),
    ],
    differences: preset?.differences ?? [],
    warnings,
  };
}

/** Everything but the differences, which need a list of their own. */
export function listColumnSentences({
  size,
  calibration,
  changes,
  assumptions,
  warnings,
}: ColumnText): readonly string[] {
  const origin = calibration === undefined ? `${size}.` : `${size}. ${calibration}.`;
  return [origin, ...changes, ...assumptions, ...warnings.map((warning) => `Warning: ${warning}`)];
}
