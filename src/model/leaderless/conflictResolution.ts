/**
 * The rules that decide which versions of an item a replica keeps. They depend only on the set of versions, not on the
 * order of arrival, so that replicas with the same versions show the same items.
 */
import { compareVersions, type Stamp, type Version } from "../protocol/item.ts";
import type { ConflictRule, SeenWrites, StoredVersion } from "../protocol/leaderless/leaderless.ts";

/** Maximum number of versions of one item on a replica; the oldest are dropped first. */
export const MAX_VERSIONS = 16;

const MAX_CONTEXT_ENTRIES = 64;

function contextIncludes(causalContext: readonly SeenWrites[], { coordinator, life, count }: Stamp): boolean {
  return causalContext.some(
    (entry) => entry.coordinator === coordinator && entry.life === life && entry.count >= count,
  );
}

/**
 * True if the author of the version `successor` had read the version `predecessor`. Every author has read the initial
 * data.
 */
export function causallyFollows(successor: Pick<StoredVersion, "seen">, predecessor: Version): boolean {
  return predecessor.stamp === undefined || contextIncludes(successor.seen, predecessor.stamp);
}

/** The causal context of a writer that has read `versions`. */
export function causalContextOf(versions: readonly StoredVersion[]): readonly SeenWrites[] {
  const causalContext: SeenWrites[] = [];
  const include = ({ coordinator, life, count }: SeenWrites) => {
    const index = causalContext.findIndex((entry) => entry.coordinator === coordinator && entry.life === life);
    if (index === -1) causalContext.push({ coordinator, life, count });
    else if ((causalContext[index]?.count ?? 0) < count) causalContext[index] = { coordinator, life, count };
  };
  for (const { seen: ancestors, version } of versions) {
    for (const entry of ancestors) include(entry);
    if (version.stamp !== undefined) include(version.stamp);
  }
  const recent = causalContext.sort((a, b) => a.life - b.life || a.coordinator - b.coordinator);
  return recent.slice(-MAX_CONTEXT_ENTRIES);
}

/**
 * The versions of an item that a replica has after `version` is added to `versions`; the same array if nothing changes.
 */
export function mergeVersion(
  versions: readonly StoredVersion[],
  version: StoredVersion,
  rule: ConflictRule,
): readonly StoredVersion[] {
  const newest = versions[versions.length - 1];
  if (newest === undefined) return [version];
  if (rule === "lastWrite") return compareVersions(version.version, newest.version) > 0 ? [version] : versions;
  if (
    versions.some(
      (candidate) =>
        compareVersions(candidate.version, version.version) === 0 || causallyFollows(candidate, version.version),
    )
  )
    return versions;
  const concurrent = versions.filter((candidate) => !causallyFollows(version, candidate.version));
  const merged = [...concurrent, version].sort((a, b) => compareVersions(a.version, b.version));
  return merged.slice(-MAX_VERSIONS);
}
