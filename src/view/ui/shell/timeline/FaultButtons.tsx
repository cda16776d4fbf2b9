/** The buttons that kill the leader and partition the network. */
import { hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { ActionId } from "../../shared/actions/actionTypes.ts";
import { useAction } from "../../shared/controls/ActionButton.tsx";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";

interface FaultButtonProps {
  readonly id: ActionId;
  /** The accessible name, if it is longer than the label. */
  readonly name?: string;
  readonly children: string;
}

/** A button that causes or ends a fault. It is disabled while a lesson follows its script. */
function FaultButton({ id, name, children }: FaultButtonProps) {
  const { isEnabled, perform } = useAction(id);
  const isInLesson = useViewState((state) => selectLessonProgress(state) !== undefined);
  return (
    <Button aria-label={name} {...ariaButtonProps(isEnabled && !isInLesson, perform)}>
      {children}
    </Button>
  );
}

const KILL_LABELS = { leader: "Kill the leader", replica: "Kill a replica", machine: "Kill a machine" };

/** During a partition, the partition button becomes a heal button. */
export function FaultButtons({ isCompact }: { readonly isCompact: boolean }) {
  const isPartitioned = useViewState((state) => state.disconnectedLinks.length > 0);
  const target = useViewState((state) => {
    if (isShardOverview(state)) return "machine";
    return state.config === undefined || hasLeader(state.config.cluster) ? "leader" : "replica";
  });
  return (
    <>
      <FaultButton id="killLeader">{isCompact ? `Kill ${target}` : KILL_LABELS[target]}</FaultButton>
      {isPartitioned ? (
        <FaultButton id="heal" name="Heal the network">
          Heal
        </FaultButton>
      ) : (
        <FaultButton id="partition" name="Partition the network">
          Partition
        </FaultButton>
      )}
    </>
  );
}
