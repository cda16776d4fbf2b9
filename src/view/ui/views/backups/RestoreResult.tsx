/** What the latest restore used, and how many good writes the cluster lacks because of restores. */

import { plural } from "../../../../base/formatText.ts";
import { nameOf } from "../../../../base/ids.ts";
import type { BackupOverview } from "../../../../model/protocol/backups/backups.ts";
import { describeSource, formatMoment } from "../../../narration/backups/restoreText.ts";

export function RestoreResult({ overview }: { readonly overview: BackupOverview }) {
  const { restore, clusterRestores, discarded } = overview;
  const latest = clusterRestores.at(-1);
  if (restore?.command.only !== undefined)
    return (
      <p>
        {nameOf(restore.command.only)} alone was restored at {formatMoment(restore.at)}.
      </p>
    );
  if (latest === undefined) return null;
  return (
    <p>
      <b className="bold">{plural(discarded, "good write")} discarded.</b> The restore used {describeSource(latest)}.
    </p>
  );
}
