/** Says that the playhead is in the past, where the footer has no space for the time axis. */
import { ChevronsRight } from "lucide-react";
import type { ReactNode } from "react";
import { formatDuration } from "../../../../base/formatTime.ts";
import { micros } from "../../../../base/units.ts";
import { isLessonOpen } from "../../../store/lessons/lessonProgress.ts";
import { useAction } from "../../shared/controls/ActionButton.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";

export function PastNotice(): ReactNode {
  const { isAllowed: isPast, perform } = useAction("backToNow");
  const isAvailable = useViewState((state) => !isLessonOpen(state));
  const timeBehind = useViewState(({ extent, virtualNow }) => extent.end - virtualNow);
  if (!isPast || !isAvailable) return null;
  return (
    <div className="foot-past row justify-between small pad-x-2">
      <p className="strong tabular-nums">You are {formatDuration(micros(timeBehind))} in the past.</p>
      <Button onClick={perform}>
        Back to now
        <ChevronsRight size={16} aria-hidden="true" />
      </Button>
    </div>
  );
}
