/**
 * The outcomes of a conflict between writes of one item, which a leaderless cluster can have. Each conflict rule has an
 * outcome: the versions that stay, and the answers to searches for each of the written texts.
 */
import { assertDefined } from "../../../base/assert.ts";
import type { ClusterState } from "../../cluster/state.ts";
import { itemIdOf, updateVisibleItems, visibleItems } from "../../leaderless/versionStore.ts";
import type { Embedding, Item } from "../../protocol/item.ts";
import type { Conflicts, FoundItem, ItemConflict, RuleOutcome } from "../../protocol/leaderless/conflict.ts";
import type { ConflictRule, StoredVersion } from "../../protocol/leaderless/leaderless.ts";
import { createItemStore, type ItemStore, replaceItem } from "../../replica/itemStore.ts";
import { modelOf } from "../../vector/embeddingModels.ts";
import { findNearest } from "../../vector/exactSearch.ts";
import {
  type ConcurrentVersion,
  type ConflictedItem,
  keepConcurrent,
  listConflictedItems,
  versionsOnDisks,
  versionText,
} from "./concurrentVersions.ts";

/** Maximum number of conflicting items that are named. */
const MAX_CONFLICTS = 20;
/** Maximum number of vectors that one search compares, over all items that are tried. */
const MAX_VECTOR_COMPARISONS = 20_000;
const RULES: readonly ConflictRule[] = ["lastWrite", "siblings", "mean", "newestModel"];

/** The versions that replicas keep under the conflict rule `rule`. `versions` must be in order of stamp. */
function versionsKeptUnder(rule: ConflictRule, versions: readonly ConcurrentVersion[]): readonly StoredVersion[] {
  const stored = versions.map((version) => version.stored);
  return rule === "lastWrite" ? stored.slice(-1) : stored;
}

/** The items of a replica that has received every version on any disk, except for the items in `conflictedIds`. */
function storeWithout(
  { replicas }: Pick<ClusterState, "replicas">,
  versionsById: ReadonlyMap<string, readonly ConcurrentVersion[]>,
  conflictedIds: ReadonlySet<string>,
): ItemStore {
  const [first, ...otherSnapshots] = new Set(replicas.map(({ disk }) => disk.snapshot));
  const store = createItemStore(assertDefined(first, "a replica"));
  for (const { items } of otherSnapshots)
    for (const item of items) if (!store.items.has(item.id)) replaceItem(store, item.id, item);
  for (const { disk } of replicas) {
    for (const id of disk.leaderlessDisk?.versions.keys() ?? []) {
      if (!conflictedIds.has(id))
        updateVisibleItems(
          store,
          id,
          [],
          versionsKeptUnder("lastWrite", keepConcurrent(versionsById.get(id) ?? [])),
          "lastWrite",
        );
    }
  }
  return store;
}

function answerOf(store: ItemStore, query: Embedding, k: number): readonly FoundItem[] {
  return findNearest(store, () => store.items.values(), query, k).map(
    ({ item: { id, payload, version, embedding } }) => ({
      id: itemIdOf(id),
      payload,
      version,
      isCrossModelMatch: modelOf(embedding) !== modelOf(query),
    }),
  );
}

function isWritten({ embedding }: Item, versions: readonly ConcurrentVersion[]): boolean {
  return versions.some(({ stored }) => stored.item?.embedding.digestLow === embedding.digestLow);
}

interface ItemOutcomes {
  readonly item: ConflictedItem;
  readonly outcomes: readonly RuleOutcome[];
}

/**
 * The outcomes for `items`. Each rule resolves all conflicts, because several conflicting items can appear in one
 * answer.
 */
function outcomesOf(
  items: readonly ConflictedItem[],
  conflicts: readonly ConflictedItem[],
  store: ItemStore,
  k: number,
  query: Embedding | undefined,
): readonly ItemOutcomes[] {
  const keptById = new Map<string, readonly StoredVersion[]>();
  const byRule = RULES.map((rule) => {
    for (const { id, versions } of conflicts) {
      const keptVersions = versionsKeptUnder(rule, versions);
      updateVisibleItems(store, id, keptById.get(id) ?? [], keptVersions, rule);
      keptById.set(id, keptVersions);
    }
    const ownAnswer = query && answerOf(store, query, k);
    return items.map(({ versions, texts }): RuleOutcome => {
      const hasDifferentVectors = new Set(texts.map(({ item }) => item?.embedding.digestLow)).size > 1;
      const keptItems = visibleItems(versionsKeptUnder(rule, versions), rule);
      return {
        rule,
        visibleItems: keptItems,
        // Rounding can change the mean of equal vectors.
        isMixed: hasDifferentVectors && keptItems.some((item) => !isWritten(item, versions)),
        answers: texts.flatMap(({ item }) => (item === undefined ? [] : [answerOf(store, item.embedding, k)])),
        userResult: ownAnswer,
      };
    });
  });
  return items.map((item, index) => ({ item, outcomes: byRule.flatMap((outcomes) => outcomes[index] ?? []) }));
}

/** Number of different results that the rules give for the same searches: the text that each search finds, or none. */
export function countDifferentResults(id: string, outcomes: readonly RuleOutcome[]): number {
  const results = outcomes.map(({ answers }) =>
    answers.map((answer) => {
      const stamp = answer.find((result) => result.id === id)?.version.stamp;
      return stamp === undefined ? "none" : `${stamp.coordinator} ${stamp.count}`;
    }),
  );
  return new Set(results.map((ids) => ids.join())).size;
}

/**
 * The items among which the conflict to be shown is chosen, `preferredId` first. The user's conflicts exclude the
 * workload's. There are fewer candidates if searches take long.
 */
function candidatesOf(
  conflicts: readonly ConflictedItem[],
  preferredId: string | undefined,
  store: ItemStore,
): readonly ConflictedItem[] {
  const limit = Math.min(MAX_CONFLICTS, Math.max(1, Math.floor(MAX_VECTOR_COMPARISONS / store.items.size)));
  const userConflicts = conflicts.filter(({ isOwn }) => isOwn);
  const items = userConflicts.length > 0 ? userConflicts : conflicts;
  return [...items.filter(({ id }) => id === preferredId), ...items.filter(({ id }) => id !== preferredId)].slice(
    0,
    limit,
  );
}

function titleOf({ id, versions }: ConflictedItem): string {
  return versions.findLast(({ stored }) => stored.item !== undefined)?.stored.item?.payload.name ?? id;
}

/** All conflicts, and the outcomes for the item `id`, or else for the candidate where the rules differ most. */
export function conflictsIn(state: ClusterState, id?: string, query?: Embedding, preferredId?: string): Conflicts {
  const versionsById = versionsOnDisks(state);
  const conflicts = listConflictedItems(versionsById, state);
  if (conflicts.length === 0) return { items: [], selected: undefined };
  const store = storeWithout(state, versionsById, new Set(conflicts.map((item) => item.id)));
  const { k } = state.config.workload;
  const requestedConflicts = conflicts.filter((item) => item.id === id);
  const itemOutcomes = outcomesOf(
    requestedConflicts.length > 0 ? requestedConflicts : candidatesOf(conflicts, preferredId, store),
    conflicts,
    store,
    k,
    query,
  );
  const differences = itemOutcomes.map(({ item, outcomes }) => countDifferentResults(item.id, outcomes));
  const mostDifferent = itemOutcomes[differences.indexOf(Math.max(...differences))];
  const { item: chosenItem, outcomes } = assertDefined(mostDifferent, "an outcome of a conflict");
  const conflict: ItemConflict = {
    id: chosenItem.id,
    versions: chosenItem.versions.toReversed(),
    texts: chosenItem.texts.flatMap((stored) => {
      const text = versionText(stored);
      return text === undefined ? [] : [{ ...text, version: stored.version }];
    }),
    outcomes,
  };
  const listedConflicts = [chosenItem, ...conflicts.filter((item) => item !== chosenItem)].slice(0, MAX_CONFLICTS);
  return {
    items: conflicts
      .filter((item) => listedConflicts.includes(item))
      .map((item) => ({ id: item.id, title: titleOf(item) })),
    selected: conflict,
  };
}
