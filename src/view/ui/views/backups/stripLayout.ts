/** Decides where the strip of writes shows each time, which backups it labels, and how it marks each write. */
import type { Micros } from "../../../../base/units.ts";
import type { BackupOverview, ClusterRestore, RestorePoint } from "../../../../model/protocol/backups/backups.ts";

const MAX_LABELLED_BACKUPS = 4;

/** Maps a time to a percentage of the strip, which runs from shortly before the oldest backup until now. */
export function createStripScale({ at, backups }: BackupOverview): (time: Micros) => number {
  const oldest = backups[0]?.to ?? 0;
  const from = Math.max(0, oldest - Math.max(2e6, (at - oldest) / 8));
  return (time) => (100 * (time - from)) / Math.max(1, at - from);
}

/** The backups that are closest to `focus`, oldest first. */
export function chooseLabelledBackups(backups: readonly RestorePoint[], focus: Micros): readonly RestorePoint[] {
  const closest = backups.toSorted((a, b) => Math.abs(a.to - focus) - Math.abs(b.to - focus));
  return closest.slice(0, MAX_LABELLED_BACKUPS).sort((a, b) => a.to - b.to);
}

/** True if the data as of `point` contains the write that was made at `time`. */
export function containsWrite(restores: readonly ClusterRestore[], point: Micros, time: Micros): boolean {
  return time <= restores.reduceRight((end, { at, to }) => (time <= at && at < end ? to : end), point);
}
