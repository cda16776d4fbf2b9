/** Says where a drill's controller runs, and warns of layouts in which one fault takes its majority. */

import { capitalize, formatList, plural } from "../base/formatText.ts";
import { isReplica } from "../base/ids.ts";
import type { Preset } from "../data/databases/presets.ts";
import { memberCount, type RunConfig } from "../model/protocol/config/config.ts";
import { metadataOf } from "../model/protocol/config/effectiveConfig.ts";
import type { ControllerMember } from "../model/protocol/controller/controller.ts";
import {
  countNeededMembers,
  groupConfigOf,
  listControllerMembers,
  listFailureDomains,
  listSinglePointsOfFailure,
} from "../model/protocol/controller/controllerMembers.ts";
import { nameMember } from "./clusterSetup.ts";

function describeSite(config: RunConfig, { address, zone }: ControllerMember): string {
  if (isReplica(address)) return `on ${nameMember(config, address)}`;
  return zone === undefined ? "on a separate machine" : `in zone “${zone}”`;
}

/** What is assumed of machines that are in no zone; undefined without zones. */
function describeZoneOutage(config: RunConfig): string | undefined {
  const zoneCount = listFailureDomains(config).length;
  return zoneCount === 0
    ? undefined
    : `to survive a zone outage${zoneCount < 3 ? ", which takes a third location" : ""}`;
}

function describeSeparate(config: RunConfig, region: string | undefined): string {
  if (region !== undefined) return `runs on separate machines in zone “${region}”`;
  const outage = describeZoneOutage(config);
  return `is assumed to run on separate machines${outage === undefined ? "" : `, and ${outage}`}`;
}

function describeMembers(config: RunConfig, members: readonly ControllerMember[]): string {
  const count = plural(members.length, "member");
  if (config.cluster.controller?.members !== "shared") {
    const sites = members.map((member) => describeSite(config, member)).sort();
    const siteCounts = [...new Set(sites)].map(
      (site) => `${sites.filter((candidate) => candidate === site).length} ${site}`,
    );
    return `has ${count}: ${formatList(siteCounts)}`;
  }
  const extra = members.filter(({ address }) => !isReplica(address)).length;
  if (extra > 0)
    return `has ${count}: one beside each replica, and ${extra} on ${extra === 1 ? "a node" : "nodes"} assumed to have no replica`;
  if (memberCount(config) === 1) return "runs on the only data node";
  const isReduced = members.length < (config.shards?.machines ?? config.cluster.replicaCount);
  return `runs on the data machines, with ${count}${isReduced ? ", because the number of voters must be odd" : ""}`;
}

/** Such as "the controller (etcd)". */
export function nameController(preset: Preset | undefined): string {
  return `the controller${preset?.controllerName === undefined ? "" : ` (${preset.controllerName})`}`;
}

export function describeControllerPlacement(config: RunConfig, preset: Preset | undefined): readonly string[] {
  const { controller } = config.cluster;
  if (controller === undefined) return [];
  const members = listControllerMembers(config);
  const locationText =
    members.length === 0 ? describeSeparate(config, controller.region) : describeMembers(config, members);
  const hasZonelessMember = members.some(({ address, zone }) => !isReplica(address) && zone === undefined);
  const outage = hasZonelessMember ? describeZoneOutage(config) : undefined;
  const outageNote = outage === undefined ? "" : ` A member on its own machine is assumed ${outage}.`;
  return [`${capitalize(nameController(preset))} ${locationText}.${outageNote}`];
}

function warnAboutMetadata(config: RunConfig): readonly string[] {
  const { machines, zones } = listSinglePointsOfFailure(config);
  const effect = "leaves the metadata without a majority, which stops all writes.";
  // The loss of the only machine stops everything anyway.
  if (memberCount(config) === 1) return [];
  if (machines.length === 1) return ["Losing the metadata’s only voter stops all writes. Run three voters."];
  const noun = metadataOf(config.cluster)?.voters === undefined ? "node" : "voter";
  if (machines.length > 0) return [`Losing either ${noun} ${effect} Run three ${noun}s.`];
  return zones.length === 0
    ? []
    : [
        `Losing ${formatList(
          zones.map((zone) => `zone “${zone}”`),
          "or",
        )} ${effect} Spread the ${noun}s evenly over three zones.`,
      ];
}

export function warnAboutMajority(config: RunConfig): readonly string[] {
  if (metadataOf(config.cluster) !== undefined) return warnAboutMetadata(config);
  const { members, region, lease } = config.cluster.controller ?? {};
  const { machines, zones } =
    members === undefined
      ? { machines: [], zones: region === undefined ? [] : [region] }
      : listSinglePointsOfFailure(config);
  const isShared = members === "shared";
  const machineNames =
    isShared && machines.length === 1 ? ["the one machine that votes"] : machines.map((id) => nameMember(config, id));
  const allMembers = listControllerMembers(config);
  const isFragile =
    allMembers.length > 0 && countNeededMembers(groupConfigOf(config.cluster), allMembers.length) === allMembers.length;
  const victims = [
    ...machineNames,
    ...(isFragile && allMembers.some(({ address }) => !isReplica(address)) ? ["a member’s own machine"] : []),
  ];
  const loses = (lostParts: readonly string[]): string =>
    `Losing ${formatList(lostParts, "or")} leaves the controller without a majority, so nothing can fail over${lease === undefined ? "" : " and the leader can lose its lease"}.`;
  return [
    ...(victims.length === 0 ? [] : [`${loses(victims)} Run three members on three machines.`]),
    ...(zones.length === 0
      ? []
      : [`${loses(zones.map((zone) => `zone “${zone}”`))} Spread the members over three zones.`]),
  ];
}
