/** The wording that the backup diagram and its story share. */

import { plural } from "../../../base/formatText.ts";
import { formatTime } from "../../../base/formatTime.ts";
import type { Micros } from "../../../base/units.ts";
import { ALL_ITEMS, type BackupOverview, type RestorePoint } from "../../../model/protocol/backups/backups.ts";

/** The category that the diagram shows until another category is deleted. */
export const DEFAULT_CATEGORY = "Tents";

export function nameItem(category: string): string {
  if (category === ALL_ITEMS) return "item";
  return category === DEFAULT_CATEGORY ? "tent" : "product";
}

export const formatItems = (count: number, category: string): string => plural(count, nameItem(category));

/** A time on one line, without trailing zeros: "20 s", "26.05 s". */
export function formatMoment(at: Micros): string {
  return formatTime(at, 2)
    .replace(/\.?0+(?=\D*$)/, "")
    .replace(" ", "\u00a0");
}

export function describeSource({ to, backupAt }: Pick<RestorePoint, "to" | "backupAt">): string {
  return `the backup from ${formatMoment(backupAt)}${to > backupAt ? ` and the log up to ${formatMoment(to)}` : ""}`;
}

export function describeCost({ items, discarded }: RestorePoint, category: string): string {
  return `Restores ${formatItems(items, category)} and discards ${plural(discarded, "good write")}`;
}

/** The text alternative of the strip of writes. */
export function describeStrip({ backups, deletion, category }: BackupOverview, showsContents: boolean): string {
  const backupLines = backups.map(
    ({ to, items }) => `Backup at ${formatMoment(to)}${showsContents ? ` with ${formatItems(items, category)}` : ""}.`,
  );
  const deleted = deletion && `Delete of ${formatItems(deletion.count, category)} at ${formatMoment(deletion.at)}.`;
  return `${backupLines.join(" ") || "No backups yet."} ${deleted ?? ""}`.trim();
}
