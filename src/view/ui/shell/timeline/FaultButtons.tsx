/** The buttons that kill the leader and partition the network, in the compact and expanded timelines. */
import { hasLeader } from "../../../../model/protocol/clusterTraits.ts";
import { isLessonOpen } from "../../../store/lessonProgress.ts";
import { isShardOverview } from "../../../store/shardSelection.ts";
import type { ActionId } from "../../shared/actions/actionTypes.ts";
import { useAction } from "../../shared/controls/ActionButton.tsx";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useView } from "../../shared/hooks/appContext.ts";

/** A button that causes or ends a fault. */
function FaultButton({ id, children }: { readonly id: ActionId; readonly children: string }) {
  const { isAllowed, perform } = useAction(id);
  return <Button {...ariaButtonProps(isAllowed, perform)}>{children}</Button>;
}

/** Hidden in lessons. During a partition, the partition button becomes a heal button. */
export function FaultButtons({ isShort }: { readonly isShort: boolean }) {
  const isBesideLesson = useView(isLessonOpen);
  const isCut = useView((state) => state.cuts.length > 0);
  const kill = useAction("killLeader");
  const isOfMachines = useView(isShardOverview);
  const isOfLeader = useView(({ config }) => config === undefined || hasLeader(config.cluster));
  if (isBesideLesson) return null;
  const ofServer = isOfLeader ? (isShort ? "Kill leader" : "Kill the leader") : "Kill a replica";
  return (
    <>
      <FaultButton id="killLeader">{isOfMachines ? kill.name : ofServer}</FaultButton>
      {isCut ? (
        <FaultButton id="heal">{isShort ? "Heal" : "Heal the network"}</FaultButton>
      ) : (
        <FaultButton id="partition">{isShort ? "Partition" : "Partition the network"}</FaultButton>
      )}
    </>
  );
}
