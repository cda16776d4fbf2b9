/** Resolves the names in the groups of a `partition` action. */
import { type Address, CONTROLLER } from "../../base/ids.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import type { FileActionOf } from "./actionSchema.ts";
import { parseMemberName } from "./modelNames.ts";
import { zonesAsRegions } from "./shardsSchema.ts";

/** The members that each group lists. A region or zone includes its controller, unless a group names the controller. */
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
    return name === controllerRegion ? [...replicas, CONTROLLER] : replicas;
  };
  return groups.map((group) => [group].flat().flatMap(resolve));
}
