/** The badge shown beside the stage while random faults are active. */

import { formatDuration } from "../../../../base/formatTime.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { describeRandomFault } from "../../../narration/events/commandText.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** Clicking the badge stops the faults. */
export function RandomFaultsBadge() {
  const services = useServices();
  const gameDay = useViewState((state) => state.randomFaults);
  const isSharded = useViewState(({ sharded }) => sharded !== undefined);
  if (gameDay === undefined) return null;
  const { plan, faultCount } = gameDay;
  const description = `${faultCount} so far: ${describeRandomFault(plan, isSharded)} every ${formatDuration(plan.every)}`;
  return (
    <button
      type="button"
      className="random-faults box row gap-3 small text-main nowrap pad-x-2"
      aria-label={`Stop random faults, ${description}`}
      title={description}
      onClick={() => void dispatchCommand(services, { kind: "setGameDay", plan: undefined })}
    >
      <span className="stage-tag-action">stop</span> <strong>Random faults</strong>
    </button>
  );
}
