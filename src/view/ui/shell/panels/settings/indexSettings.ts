/** Defines the editable HNSW parameters, and which replicas use the index. */

import type { ReplicaId } from "../../../../../base/ids.ts";
import { millis, toMillis, ZERO } from "../../../../../base/units.ts";
import type { Command } from "../../../../../model/protocol/commands.ts";
import { INDEX_LIMITS, type SearchIndexConfig } from "../../../../../model/protocol/config/config.ts";
import { inMillis, LIMITS } from "../../../../../model/protocol/config/limits.ts";
import type { NumberSetting } from "./numberSettings.ts";

const NO_INDEX = "There is no index to configure.";

/** Pass undefined for exact search. */
export function buildSetIndexCommand(index: SearchIndexConfig | undefined): Command {
  return { kind: "setSearchIndex", index };
}

function indexSetting(name: keyof typeof INDEX_LIMITS, label: string): NumberSetting {
  return {
    label,
    unit: "",
    ...INDEX_LIMITS[name],
    read: ({ cluster }) => cluster.searchIndex?.[name] ?? 0,
    change: ({ cluster: { searchIndex } }, value) => {
      if (searchIndex === undefined) return NO_INDEX;
      if (!Number.isInteger(value)) return `${label} must be a whole number.`;
      return buildSetIndexCommand({ ...searchIndex, [name]: value });
    },
  };
}

/** Numbers of an HNSW index: links per node (`M`), candidates while building, and candidates in a search (`ef`). */
export const INDEX_SETTINGS: readonly NumberSetting[] = [
  indexSetting("m", "M"),
  indexSetting("efConstruction", "efConstruction"),
  indexSetting("ef", "ef"),
];

export const INSERT_TIME_SETTING: NumberSetting = {
  label: "Rebuild time per vector",
  ...inMillis(LIMITS.insertTime),
  read: ({ cluster }) => toMillis(cluster.searchIndex?.insertTime ?? ZERO),
  change: ({ cluster: { searchIndex } }, value) =>
    searchIndex === undefined ? NO_INDEX : buildSetIndexCommand({ ...searchIndex, insertTime: millis(value) }),
};

export function indexedReplicas(
  { replicas }: SearchIndexConfig,
  replicaIds: readonly ReplicaId[],
): readonly ReplicaId[] {
  return replicas === "all" ? replicaIds : replicas;
}

/** Turns the index on or off for one replica. Returns undefined if no replica would be left with it. */
export function toggleIndexedReplica(
  index: SearchIndexConfig,
  id: ReplicaId,
  replicaIds: readonly ReplicaId[],
): SearchIndexConfig | undefined {
  const indexedIds = indexedReplicas(index, replicaIds);
  const isChosen = indexedIds.includes(id);
  const nextIds = replicaIds.filter((replica) => (replica === id ? !isChosen : indexedIds.includes(replica)));
  if (nextIds.length === 0) return undefined;
  return { ...index, replicas: nextIds.length === replicaIds.length ? "all" : nextIds };
}
