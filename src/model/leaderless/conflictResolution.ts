/**
 * The rules that decide which versions of an item a replica keeps. They depend only on the set of versions, not on the
 * order of arrival, so that replicas with the same versions show the same items.
 */
import { compareVersions, type Stamp, type Version } from "../protocol/item.ts";
import type { ConflictRule, SeenWrites, StoredVersion } from "../protocol/leaderless/leaderless.ts";

/** Maximum number of versions of one item on a replica; the oldest are dropped first. */
export const MAX_VERSIONS = 16;

/** Maximum number of entries in a write's causal context. */
const MAX_CONTEXT_ENTRIES = 64;

function contextIncludes(seen: readonly SeenWrites[], { coordinator, life, count }: Stamp): boolean {
  return seen.some((one) => one.coordinator === coordinator && one.life === life && one.count >= count);
}

/** True if the author of the version `later` had read the version `earlier`. Every author has read the initial data. */
export function causallyFollows(later: Pick<StoredVersion, "seen">, earlier: Version): boolean {
  return earlier.stamp === undefined || contextIncludes(later.seen, earlier.stamp);
}

/** The causal context of a writer that has read the versions `held`. */
export function causalContextOf(held: readonly StoredVersion[]): readonly SeenWrites[] {
  const seen: SeenWrites[] = [];
  const note = ({ coordinator, life, count }: SeenWrites) => {
    const at = seen.findIndex((one) => one.coordinator === coordinator && one.life === life);
    if (at === -1) seen.push({ coordinator, life, count });
    else if ((seen[at]?.count ?? 0) < count) seen[at] = { coordinator, life, count };
  };
  for (const { seen: earlier, version } of held) {
    for (const one of earlier) note(one);
    if (version.stamp !== undefined) note(version.stamp);
  }
  const recent = seen.sort((a, b) => a.life - b.life || a.coordinator - b.coordinator);
  return recent.slice(-MAX_CONTEXT_ENTRIES);
}

/** The versions of an item that a replica has after `version` is added to `held`; the same array if nothing changes. */
export function mergeVersion(
  held: readonly StoredVersion[],
  version: StoredVersion,
  rule: ConflictRule,
): readonly StoredVersion[] {
  const newest = held[held.length - 1];
  if (newest === undefined) return [version];
  if (rule === "lastWrite") return compareVersions(version.version, newest.version) > 0 ? [version] : held;
  if (held.some((one) => compareVersions(one.version, version.version) === 0 || causallyFollows(one, version.version)))
    return held;
  const kept = held.filter((one) => !causallyFollows(version, one.version));
  const all = [...kept, version].sort((a, b) => compareVersions(a.version, b.version));
  return all.slice(-MAX_VERSIONS);
}
