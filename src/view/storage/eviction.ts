/**
 * The one rule by which stored work is deleted without the user's request: first the oldest autosaves of closed tabs,
 * and then the imports that no remaining run or lesson uses. Named runs and lessons are never evicted.
 *
 * Full storage evicts nothing. Chromium does not count a deletion until its transaction has ended, so work would have
 * to go before it is known whether the save succeeds.
 */
import { newestFirst, type StoredImport, type StoredRun } from "./storedWork.ts";

/** The autosaves of open tabs do not count. */
export const MAX_AUTOSAVES = 30;

/** Each import may take a hundred megabytes. */
export const MAX_UNUSED_IMPORTS = 5;

export interface Inventory {
  readonly runs: readonly StoredRun[];
  readonly imports: readonly StoredImport[];
  /** The ids of the runs that must stay, because a tab has them open or they are being saved. */
  readonly keptIds: ReadonlySet<string>;
  /** The scenario files of the user's lessons. */
  readonly lessonTexts: readonly string[];
}

export interface Eviction {
  readonly runs: readonly StoredRun[];
  readonly imports: readonly StoredImport[];
}

/** Leaves out the autosaves that hold no work of their own: unchanged runs, and copies of a named or newer run. */
export function selectDistinctRuns<Run extends StoredRun>(runs: readonly Run[]): readonly Run[] {
  const digests = new Set(runs.filter(({ kind }) => kind === "named").map(({ details }) => details?.digest));
  return runs.toSorted(newestFirst).filter(({ kind, details }) => {
    if (kind === "named" || details === undefined) return true;
    if (!details.isOwn || digests.has(details.digest)) return false;
    digests.add(details.digest);
    return true;
  });
}

export function planEviction({ runs, imports, keptIds, lessonTexts }: Inventory): Eviction {
  // Autosaves without work of their own come last, so that they never push out another run.
  const ranked = [...new Set([...selectDistinctRuns(runs), ...runs.toSorted(newestFirst)])];
  const autosaves = ranked.filter(({ id, kind }) => kind === "auto" && !keptIds.has(id));
  const evictedRuns = autosaves.slice(MAX_AUTOSAVES);
  const texts = [...runs.filter((run) => !evictedRuns.includes(run)).map(({ text }) => text), ...lessonTexts];
  // Every release has named an import by its digest, also in a branch.
  const unused = imports.filter(({ digest }) => !texts.some((text) => text.includes(digest))).toSorted(newestFirst);
  return { runs: evictedRuns, imports: unused.slice(MAX_UNUSED_IMPORTS) };
}
