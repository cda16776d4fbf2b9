/** Keeps the options of a controller or of the metadata valid when its cluster loses replicas, machines or zones. */
import { memberCount, type RunConfig } from "../../../model/protocol/config/config.ts";
import type { ControllerConfig, MemberSite } from "../../../model/protocol/controller/controller.ts";

type Members = ControllerConfig["members"];

/** A member whose machine or zone is gone gets a separate machine. If all are gone, the controller is separate. */
function fitMembers(members: Members, exists: (site: MemberSite) => boolean): Members {
  if (typeof members !== "object" || members.every(exists)) return members;
  return members.some(exists) ? members.map((site) => (exists(site) ? site : { zone: undefined })) : undefined;
}

export function adaptController(config: RunConfig): RunConfig {
  const { cluster, shards } = config;
  if (cluster.metadata !== undefined && (cluster.metadata.firstMember ?? 0) > memberCount(config)) {
    const { firstMember: _, ...metadata } = cluster.metadata;
    return adaptController({ ...config, cluster: { ...cluster, metadata } });
  }
  if (cluster.controller === undefined) return config;
  const { region, members: sites, firstMember, minFollowers = 0, ...settings } = cluster.controller;
  const zones = shards?.zones ?? cluster.regions;
  const exists = (site: MemberSite): boolean =>
    "machine" in site
      ? site.machine <= memberCount(config)
      : site.zone === undefined || zones.some(({ name }) => name === site.zone);
  const members = fitMembers(sites, exists);
  const keepsFirst =
    firstMember !== undefined &&
    exists({ machine: firstMember }) &&
    (members === "shared" || members?.some((site) => "machine" in site && site.machine === firstMember));
  const followers = Math.min(minFollowers, cluster.replicaCount - 1);
  const controller: ControllerConfig = {
    ...settings,
    minInSync: Math.min(settings.minInSync, cluster.replicaCount),
    ...(followers > 0 && { minFollowers: followers }),
    ...(members && { members }),
    ...(keepsFirst && { firstMember }),
    ...(region !== undefined && members === undefined && exists({ zone: region }) && { region }),
  };
  return { ...config, cluster: { ...cluster, controller } };
}
