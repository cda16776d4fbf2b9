/** The points that the restore slider offers, and how keys and the pointer choose between them. */
import type { BackupOverview, RestorePoint } from "../../../../model/protocol/backups/backups.ts";

/** Oldest first. Points in the middle of a bulk delete are left out, because they are too close to tell apart. */
export function listOfferedPoints(
  { backups, writes, deletion }: BackupOverview,
  replaysLog: boolean,
): readonly RestorePoint[] {
  if (!replaysLog) return backups;
  // Another client's write can land between the deletes.
  const first = writes.findIndex(({ isBulkDelete, to }) => isBulkDelete && to >= (deletion?.at ?? 0));
  const last = writes.findLastIndex(({ isBulkDelete }) => isBulkDelete);
  const safeWrites = writes.filter((_, index) => first < 0 || index < first || index >= last);
  return [...new Map([...backups, ...safeWrites].map((point) => [point.to, point])).values()].sort(
    (a, b) => a.to - b.to,
  );
}

/** The backups, and the last point that still has products. */
function listLandmarks(points: readonly RestorePoint[]): readonly RestorePoint[] {
  return points.filter(
    ({ to, backupAt, items }, index) => to === backupAt || (items > 0 && points[index + 1]?.items === 0),
  );
}

/** On a phone, a write is too narrow to hit with a finger. */
const SNAP_PIXELS = 4;

export function findNearestPoint(
  points: readonly RestorePoint[],
  distancePxTo: (point: RestorePoint) => number,
): RestorePoint | undefined {
  const nearby = listLandmarks(points).filter((point) => distancePxTo(point) <= SNAP_PIXELS);
  return (nearby.length > 0 ? nearby : points).toSorted((a, b) => distancePxTo(a) - distancePxTo(b))[0];
}

/** Undefined for a key that does not move the slider. */
export function findPointForKey(
  points: readonly RestorePoint[],
  current: RestorePoint,
  key: string,
): RestorePoint | undefined {
  const stops = key.startsWith("Page") ? listLandmarks(points) : points;
  if (["ArrowLeft", "ArrowDown", "PageDown"].includes(key))
    return stops.findLast(({ to }) => to < current.to) ?? points[0];
  if (["ArrowRight", "ArrowUp", "PageUp"].includes(key))
    return stops.find(({ to }) => to > current.to) ?? points.at(-1);
  if (key === "Home") return points[0];
  return key === "End" ? points.at(-1) : undefined;
}
