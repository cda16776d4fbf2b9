/** Proposes more replicas, another zone, and other places for the controller. */

import { isReplica, MAX_REPLICAS, nameOf, replicaIds } from "../../base/ids.ts";
import type { Preset } from "../../data/databases/presets.ts";
import { findRow } from "../../data/databases/settings/settingTable.ts";
import { parseDuration } from "../../data/formats/duration.ts";
import type { SweptSetting } from "../../data/scenarios/config/applySettings.ts";
import type { Region, RunConfig } from "../../model/protocol/config/config.ts";
import { listControllerMembers } from "../../model/protocol/controller/controllerMembers.ts";
import { spreadOverZones } from "../../model/protocol/shards/shards.ts";
import { nameMember } from "../clusterSetup.ts";
import { nameController } from "../controllerText.ts";
import type { ClusterSetup } from "../drillTypes.ts";
import { listZoneNames } from "../faultTargets.ts";
import { presetOfSetup } from "../setupChanges.ts";
import { chooseDistinctName } from "../setupText.ts";
import { spellWithNodes } from "./nodeChanges.ts";
import type { ProposedChange } from "./suggestionTypes.ts";

/** A majority survives the loss of any one of this many zones, and of no more. */
const ENOUGH_ZONES = 3;

function setRegions(regions: readonly Region[]): SweptSetting {
  return {
    key: "cluster.regions",
    value: regions.map(({ name, replicas }) => ({ name, replicas: replicas.map(nameOf) })),
  };
}

/** The database's own setting for the number of replicas, raised by `count`, if the setup has that setting as a number. */
function spellReplicas(setup: ClusterSetup, count: number): SweptSetting | undefined {
  const table = presetOfSetup(setup)?.database.settings;
  const [key, value] =
    Object.entries(setup.cluster?.settings ?? {}).find(
      ([name]) => table && findRow(table, name)?.optionPaths[0] === "cluster.replicas",
    ) ?? [];
  return key === undefined || Number.isNaN(Number(value)) ? undefined : { key, value: Number(value) + count };
}

/** Each new replica goes to the region that has the fewest. */
export function addReplicas(
  setup: ClusterSetup,
  { cluster, shards }: RunConfig,
  count: number,
): readonly ProposedChange[] {
  const total = cluster.replicaCount + count;
  if (total > MAX_REPLICAS) return [];
  const regions = cluster.regions.map(({ name, replicas }) => ({ name, replicas: [...replicas] }));
  for (const id of replicaIds(total).slice(-count))
    regions.toSorted((a, b) => a.replicas.length - b.replicas.length)[0]?.replicas.push(id);
  // A node that so far only votes in the controller can take a replica.
  const voters = cluster.controller?.members === "shared" ? (cluster.controller.minMembers ?? 0) : 0;
  const machines = Math.max(0, total - (shards?.machines ?? Math.max(voters, cluster.replicaCount)));
  const costs = [
    ...(shards === undefined && machines > 0
      ? []
      : [`Every ${shards ? "shard" : "item"} is stored ${total} times instead of ${cluster.replicaCount}.`]),
    ...(machines === 0 ? [] : [`It takes ${machines === 1 ? "one more machine" : "two more machines"}.`]),
  ];
  return [
    {
      title: count === 1 ? "Add a replica" : "Add two replicas",
      detail: `for ${total} in all`,
      family: "replicas",
      cost: costs.join(" "),
      settings: spellWithNodes(
        setup,
        [
          spellReplicas(setup, count) ?? { key: "cluster.replicas", value: total },
          ...(regions.length === 0 ? [] : [setRegions(regions)]),
          ...(shards === undefined || machines === 0 ? [] : [{ key: "shards.machines", value: total }]),
        ],
        { copies: total, machines: total },
      ),
    },
  ];
}

/** The new zone is as far from the others as the two that are furthest apart. */
function extendLatencies({ network }: ClusterSetup, zones: readonly string[], added: string): readonly SweptSetting[] {
  const roundTrips = network?.regions ?? [];
  const [slowest] = roundTrips.toSorted(
    (a, b) => (parseDuration(b.roundTrip) ?? 0) - (parseDuration(a.roundTrip) ?? 0),
  );
  if (slowest === undefined) return [];
  return [
    {
      key: "network.regions",
      value: [...roundTrips, ...zones.map((zone) => ({ ...slowest, between: [zone, added] }))],
    },
  ];
}

function addZone(setup: ClusterSetup, config: RunConfig): readonly ProposedChange[] {
  const { cluster, shards } = config;
  const zones = listZoneNames(config);
  if (zones.length === 0 || zones.length >= ENOUGH_ZONES) return [];
  const name = chooseDistinctName("new zone", zones);
  const machineCount = shards?.machines ?? cluster.replicaCount;
  const total = Math.max(machineCount, zones.length + 1);
  const spreadZones = spreadOverZones(replicaIds(total), zones.length + 1).map(({ machines }, index) => ({
    name: zones[index] ?? name,
    replicas: machines,
  }));
  const byName = spreadZones.map((zone) => [zone.name, zone.replicas.map((id) => nameMember(config, id))]);
  const settings = [
    // A database setting can give both the regions and the number of replicas, and is replaced as a whole.
    ...(total > machineCount || shards === undefined
      ? [{ key: shards ? "shards.machines" : "cluster.replicas", value: total }]
      : []),
    shards ? { key: "shards.zones", value: Object.fromEntries(byName) } : setRegions(spreadZones),
    ...extendLatencies(setup, zones, name),
  ];
  const size = { copies: shards ? cluster.replicaCount : total, machines: total };
  const cost = `It takes another location${total > machineCount ? " and one more machine" : ""}.`;
  return [
    {
      title: "Add a zone",
      detail: `and spread ${total} machines evenly`,
      settings: spellWithNodes(setup, settings, size),
      cost,
    },
  ];
}

/** Some databases have no controller that could run apart from their data nodes. */
function moveController(config: RunConfig, preset: Preset | undefined): readonly ProposedChange[] {
  const { controller } = config.cluster;
  if (controller === undefined || (controller.members ?? controller.region) === undefined) return [];
  const name = nameController(preset);
  const zones = listZoneNames(config);
  const setMembers = (value: unknown): readonly SweptSetting[] => [
    { key: "cluster.controller.members", value },
    ...(["region", "firstMember"] as const)
      .filter((option) => controller[option] !== undefined)
      .map((option) => ({ key: `cluster.controller.${option}`, value: null })),
  ];
  const members = listControllerMembers({
    ...config,
    cluster: { ...config.cluster, controller: { ...controller, oddMembers: false } },
  });
  const sites = members.map(({ address, zone }) =>
    isReplica(address) ? nameMember(config, address) : (zone ?? "separate"),
  );
  const locationNote = zones.length > 0 ? " outside your zones" : "";
  const addMember: ProposedChange = {
    title: `Give ${name} another member`,
    detail: `on a machine of its own${locationNote}`,
    settings: setMembers([...sites, "separate"]),
    cost: `It takes one more machine${locationNote}, which stores no data.`,
  };
  const spreadMembers: ProposedChange = {
    title: `Spread ${name} over three zones`,
    settings: setMembers(zones.slice(0, ENOUGH_ZONES)),
    cost: "It takes a machine in each of three zones.",
  };
  const separate: ProposedChange = {
    title: `Run ${name} on separate machines`,
    settings: setMembers("separate"),
    cost: `It takes three more machines${zones.length > 0 ? ", in three locations" : ""}.`,
  };
  return [
    ...(members.length > 0 && members.length % 2 === 0 ? [addMember] : []),
    ...(preset?.cluster.controller?.members === undefined
      ? [...(zones.length >= ENOUGH_ZONES ? [spreadMembers] : []), separate]
      : []),
  ].map((change) => ({ ...change, family: "placement" }));
}

export function listLayoutChanges(
  setup: ClusterSetup,
  config: RunConfig,
  preset: Preset | undefined,
): readonly ProposedChange[] {
  return [
    ...addReplicas(setup, config, 1),
    ...addZone(setup, config),
    ...moveController(config, preset),
    ...addReplicas(setup, config, 2),
  ];
}
