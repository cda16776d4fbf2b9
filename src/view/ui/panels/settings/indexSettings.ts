import type { ReplicaId } from "../../../../base/ids.ts";
import type { Command } from "../../../../model/protocol/commands.ts";
import { INDEX_LIMITS, type SearchIndexConfig } from "../../../../model/protocol/config.ts";
import type { NumberSetting } from "./settings.ts";

/** The command that sets the index for searches. Without an index, replicas compare every item. */
export function setIndex(index: SearchIndexConfig | undefined): Command {
  return { kind: "setSearchIndex", index };
}

function indexSetting(name: keyof typeof INDEX_LIMITS, label: string): NumberSetting {
  return {
    label,
    unit: "",
    ...INDEX_LIMITS[name],
    read: ({ cluster }) => cluster.searchIndex?.[name] ?? 0,
    change: ({ cluster: { searchIndex } }, value) => {
      if (searchIndex === undefined) return "There is no index to set.";
      if (!Number.isInteger(value)) return `${label} is a whole number.`;
      return setIndex({ ...searchIndex, [name]: value });
    },
  };
}

/** Numbers of an HNSW index: links per node (`M`), candidates while building, and candidates in a search (`ef`). */
export const INDEX_SETTINGS: readonly NumberSetting[] = [
  indexSetting("m", "M"),
  indexSetting("efConstruction", "efConstruction"),
  indexSetting("ef", "ef"),
];

export function indexedReplicas({ replicas }: SearchIndexConfig, present: readonly ReplicaId[]): readonly ReplicaId[] {
  return replicas === "all" ? present : replicas;
}

/** The index settings after a change for the replica `id`; undefined when no replica would use the index. */
export function toggled(
  index: SearchIndexConfig,
  id: ReplicaId,
  present: readonly ReplicaId[],
): SearchIndexConfig | undefined {
  const before = indexedReplicas(index, present);
  const isChosen = before.includes(id);
  const chosen = present.filter((other) => (other === id ? !isChosen : before.includes(other)));
  if (chosen.length === 0) return undefined;
  return { ...index, replicas: chosen.length === present.length ? "all" : chosen };
}
