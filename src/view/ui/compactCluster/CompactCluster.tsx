/** The cluster as one row at the top of every view that replaces the stage, with a wall between a partition's sides. */
import { type CSSProperties, Fragment, memo, type ReactNode, useRef } from "react";
import { type Address, isReplica, type ReplicaId } from "../../../base/ids.ts";
import { isShardOverview } from "../../store/shardSelection.ts";
import { useEqualView, useServices } from "../hooks/appContext.ts";
import { useHighlightedMember } from "../lessons/LessonMarkers.tsx";
import { type ClusterMember, listMachineMembers, listReplicaMembers } from "./clusterMembers.ts";
import { divideIntoSides } from "./clusterSides.ts";
import { MemberButton } from "./MemberButton.tsx";
import "./compactCluster.css";

/** What a diagram shows beside one replica, such as its queue or its price for a product. */
export type ReplicaDetail = (id: ReplicaId) => ReactNode;

/** Follows the store instead of the frames, so that it adds nothing to the cost of a frame. */
function useSides(): readonly (readonly ClusterMember[])[] {
  const { frames } = useServices();
  return useEqualView((state) => {
    const { sharded } = state;
    if (sharded !== undefined && isShardOverview(state))
      return divideIntoSides(listMachineMembers(sharded), sharded.cuts);
    const frame = frames.latest;
    return frame === undefined ? [] : divideIntoSides(listReplicaMembers(frame), frame.cuts);
  });
}

function countStyle(count: number): CSSProperties & { readonly "--count": number } {
  return { "--count": count };
}

export const CompactCluster = memo(function CompactCluster({
  detail,
}: {
  readonly detail?: ReplicaDetail | undefined;
}): ReactNode {
  const sides = useSides();
  const highlighted = useHighlightedMember();
  const movedFocus = useRef<Address>(undefined);
  return (
    <div className="compact-cluster" role="group" aria-label="Compact cluster" data-detailed={detail && ""}>
      {sides.map((side, index) => (
        <Fragment key={side[0]?.id}>
          {index === 0 ? null : <span className="compact-wall" role="img" aria-label="Partition" title="Partition" />}
          <ul
            style={countStyle(side.length)}
            aria-label={sides.length > 1 ? `Side ${index + 1} of the partition` : undefined}
          >
            {side.map((member) => (
              <li key={member.id} data-kind={member.kind} data-looked={member.id === highlighted ? "" : undefined}>
                <div className="compact-member">
                  <MemberButton member={member} movedFocus={movedFocus} />
                  {detail !== undefined && member.kind === "replica" && isReplica(member.id) ? (
                    <div className="compact-detail">{detail(member.id)}</div>
                  ) : null}
                </div>
              </li>
            ))}
          </ul>
        </Fragment>
      ))}
    </div>
  );
});
