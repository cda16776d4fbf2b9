/** Resolves the names in the groups of a `partition` action. */

import { type Address, CONTROLLER, nameOf } from "../../../base/ids.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { listControllerMembers } from "../../../model/protocol/controller/controllerMembers.ts";
import { parseMemberName } from "../parsing/modelNames.ts";
import { zonesAsRegions } from "../shards/shardsSchema.ts";
import type { FileActionOf } from "./actionSchema.ts";

/** The members that each group lists. A region or zone includes its controller or its members, unless a group names them. */
export function resolveListedGroups(
  groups: FileActionOf<"partition">["groups"],
  { cluster, shards }: RunConfig,
): readonly (readonly Address[])[] {
  const { regions } = shards === undefined ? cluster : zonesAsRegions(shards);
  const controllerRegion = groups.flat().includes("controller") ? undefined : cluster.controller?.region;
  const resolve = (name: string): readonly Address[] => {
    if (name === "controller" && cluster.controller !== undefined) return [CONTROLLER];
    const replicas = regions.find((region) => region.name === name)?.replicas;
    if (replicas === undefined) return [parseMemberName(name)];
    const controllerMembers = listControllerMembers({ cluster, shards })
      .filter(({ address, zone }) => zone === name && !groups.flat().includes(nameOf(address)))
      .map(({ address }) => address);
    return [...replicas, ...controllerMembers, ...(name === controllerRegion ? [CONTROLLER] : [])];
  };
  return groups.map((group) => [group].flat().flatMap(resolve));
}
