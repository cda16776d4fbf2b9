/** The cluster as one row at the top of every view that replaces the stage, with a wall between a partition's sides. */
import { type CSSProperties, Fragment, memo, type ReactNode, useRef } from "react";
import { type Address, isReplica, type ReplicaId } from "../../../../../base/ids.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import { useEqualViewState, useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useHighlightedMember } from "../../../teaching/lessons/LessonMarkers.tsx";
import { type ClusterMember, listMachineMembers, listReplicaMembers } from "./clusterMembers.ts";
import { divideIntoSides } from "./clusterSides.ts";
import { MemberButton } from "./MemberButton.tsx";
import "./compactCluster.css";

/** What a view shows beside each replica. */
export interface ReplicaDetails {
  /** A line or two below the role, such as the replica's price for a product. */
  readonly detail?: ((id: ReplicaId) => ReactNode) | undefined;
  /** A small drawing of the same fact. A phone omits it for a large cluster. */
  readonly figure?: ((id: ReplicaId) => ReactNode) | undefined;
}

const MAX_UNCROWDED_MEMBERS = 5;

/** Screen readers get these words from the member's button. */
function Caption({ member: { kind, name, shape, role, term, faults } }: { readonly member: ClusterMember }): ReactNode {
  // A clock's error takes too many words, so it has only its icon.
  const fault = faults.find((candidate) => candidate.kind !== "clock");
  return (
    <p className="compact-caption" aria-hidden="true">
      {fault === undefined ? null : <span className="warning strong">{fault.label}</span>}{" "}
      <span>{shape === "dead" && kind !== "controller" ? `${name} ${role}` : role}</span>{" "}
      {term === undefined ? null : <span className="muted">term {term}</span>}
    </p>
  );
}

/** Follows the store instead of the frames, so that it adds nothing to the cost of a frame. */
function useSides(): readonly (readonly ClusterMember[])[] {
  const { frames } = useServices();
  return useEqualViewState((state) => {
    const { sharded } = state;
    if (sharded !== undefined && isShardOverview(state))
      return divideIntoSides(listMachineMembers(sharded), sharded.disconnectedLinks);
    const frame = frames.latest;
    return frame === undefined ? [] : divideIntoSides(listReplicaMembers(frame), frame.disconnectedLinks);
  });
}

function countStyle(count: number): CSSProperties & { readonly "--count": number } {
  return { "--count": count };
}

export const CompactCluster = memo(function CompactCluster({ detail, figure }: ReplicaDetails): ReactNode {
  const sides = useSides();
  const view = useViewState(({ view }) => view);
  const highlighted = useHighlightedMember();
  const movedFocus = useRef<Address>(undefined);
  const renderMember = (member: ClusterMember): ReactNode => {
    const { id, kind } = member;
    const hasDetails = kind === "replica" && isReplica(id) && !member.isStandIn;
    return (
      <li key={id} className="compact-member" data-kind={kind} data-looked={id === highlighted ? "" : undefined}>
        <MemberButton member={member} movedFocus={movedFocus} />
        <div className="compact-text">
          <Caption member={member} /> {hasDetails && detail ? <div className="compact-detail">{detail(id)}</div> : null}
        </div>
        {hasDetails && figure ? <div className="compact-figure">{figure(id)}</div> : null}
      </li>
    );
  };
  const isCrowded = sides.flat().length > MAX_UNCROWDED_MEMBERS;
  return (
    <div
      className="compact-cluster"
      role="group"
      aria-label="Compact cluster"
      data-details={(detail ?? figure) && view}
      data-controller={sides.flat().some(({ kind }) => kind === "controller") ? "" : undefined}
      data-crowded={isCrowded ? "" : undefined}
    >
      {sides.map((side, index) => (
        <Fragment key={side[0]?.id}>
          {index === 0 ? null : <span className="compact-wall" role="img" aria-label="Partition" title="Partition" />}
          <ul
            style={countStyle(side.length)}
            aria-label={sides.length > 1 ? `Side ${index + 1} of the partition` : undefined}
          >
            {side.map(renderMember)}
          </ul>
        </Fragment>
      ))}
    </div>
  );
});
