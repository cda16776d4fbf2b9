/** The label of a partition line, with the partition's age. */

import { formatDuration } from "../../../../../base/formatTime.ts";
import { micros } from "../../../../../base/units.ts";
import { PARTITION_LABEL_SIZES } from "../../../../layout/faults/partitionBoundary.ts";
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import { formatNames } from "../../../../store/format.ts";
import { toStagePosition } from "../../../drawing/figures/stagePosition.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";

export function PartitionTag({ layout }: { readonly layout: StageLayout | undefined }) {
  const partitionedAt = useViewState((state) => state.partitionedAt);
  // Round down to a tenth of a second, to avoid rendering on every update.
  const age = useViewState(({ virtualNow }) => Math.floor((virtualNow - (partitionedAt ?? 0)) / 100_000) * 100_000);
  const groups = useViewState((state) => state.groups);
  const tag = layout?.partitionBoundary?.label;
  if (layout === undefined || tag === undefined || partitionedAt === undefined) return null;
  const sides = groups.map((group) => formatNames(group)).join(" from ");
  // A duration below a second is not shown, because it is not interesting yet.
  const showsAge = age >= 1_000_000 && tag.width === PARTITION_LABEL_SIZES[0].width;
  const text = showsAge ? `partition, ${formatDuration(micros(age))}` : "partition";
  return (
    <span
      className="stage-tag partition-tag small strong nowrap muted tabular-nums"
      style={{ ...toStagePosition(tag), width: tag.width, height: tag.height }}
      role="img"
      aria-label={`${text}: ${sides}`}
    >
      <span>{text}</span>
    </span>
  );
}
