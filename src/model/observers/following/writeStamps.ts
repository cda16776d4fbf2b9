/** Collects the stamps of an item's leaderless writes, and numbers them for each coordinator. */
import type { StampedVersion, WriteRange } from "../../protocol/following/followedItem.ts";
import type { Stamp } from "../../protocol/item.ts";
import type { SeenWrites, StoredVersion } from "../../protocol/leaderless/leaderless.ts";
import type { ItemTrace } from "./itemTrace.ts";
import { MAX_VERSION_RECORDS, resolveStored } from "./versionRecords.ts";

function compareWrites(a: SeenWrites, b: SeenWrites): number {
  return a.coordinator - b.coordinator || a.life - b.life || a.count - b.count;
}

/** Returns the stamps of those `versions` that belong to the item, and adds the new ones to the trace. */
export function trackStamps({ id, records, stamps }: ItemTrace, versions: readonly StoredVersion[]): readonly Stamp[] {
  return versions.flatMap((stored) => {
    const { stamp } = stored.version;
    if (stored.id !== id || stamp === undefined) return [];
    if (!stamps.some((known) => compareWrites(known.stamp, stamp) === 0))
      stamps.push({ version: resolveStored(records, stored).version, stamp, context: stored.seen });
    if (stamps.length > MAX_VERSION_RECORDS) stamps.shift();
    return stamp;
  });
}

/**
 * A stamp's `count` covers all items and begins again after a restart, so it is replaced by a number per item. A
 * causal context names writes that a dormant trace has missed, and these are numbered too.
 */
export function numberStamps({ stamps }: ItemTrace): readonly StampedVersion[] {
  const ranges = new Map<SeenWrites, WriteRange>();
  let previous: (SeenWrites & WriteRange) | undefined;
  for (const write of stamps.flatMap(({ stamp, context }) => [stamp, ...context]).sort(compareWrites)) {
    const own = previous?.coordinator === write.coordinator ? previous : undefined;
    const last = (own?.last ?? 0) + (own && compareWrites(own, write) === 0 ? 0 : 1);
    previous = { ...write, first: own?.life === write.life ? own.first : last, last };
    ranges.set(write, previous);
  }
  return stamps.map(({ context, ...stamped }) => ({
    ...stamped,
    ordinal: ranges.get(stamped.stamp)?.last ?? 0,
    seen: context.toSorted(compareWrites).flatMap((write) => ranges.get(write) ?? []),
  }));
}
