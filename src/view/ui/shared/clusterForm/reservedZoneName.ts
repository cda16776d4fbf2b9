/** In a cluster with a controller, no zone may be named "controller". The form has no field for names, so it picks one. */
import type { RunConfig } from "../../../../model/protocol/config/config.ts";

const RESERVED_NAME = "controller";

export interface RenamedZone {
  readonly config: RunConfig;
  /** Undefined if no zone was renamed. */
  readonly warning?: string;
}

export function renameReservedZone(config: RunConfig): RenamedZone {
  const { cluster, shards } = config;
  const names = (shards?.zones ?? cluster.regions).map(({ name }) => name);
  if (cluster.controller === undefined || !names.includes(RESERVED_NAME)) return { config };
  let number = 1;
  while (names.includes(`${RESERVED_NAME}-${number}`)) number += 1;
  const name = `${RESERVED_NAME}-${number}`;
  const rename = <Zone extends { readonly name: string }>(zone: Zone): Zone =>
    zone.name === RESERVED_NAME ? { ...zone, name } : zone;
  return {
    config: {
      ...config,
      cluster: { ...cluster, regions: cluster.regions.map(rename) },
      shards: shards && { ...shards, zones: shards.zones?.map(rename) },
    },
    warning: `The zone “${RESERVED_NAME}” becomes “${name}”, because its name now refers to the cluster’s controller.`,
  };
}
