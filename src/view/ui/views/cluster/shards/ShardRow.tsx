/** A row of the shard grid: the shard's name and state, and each replica in its machine's column. */
import { type CSSProperties, type MouseEvent, type ReactNode, useMemo, useState } from "react";
import { deepEqual } from "../../../../../base/equality.ts";
import { plural } from "../../../../../base/formatText.ts";
import { type ReplicaId, replicaId, slotOf } from "../../../../../base/ids.ts";
import type { ShardFrame } from "../../../../../model/protocol/frame.ts";
import type { Rebuild } from "../../../../../model/protocol/shards/healing.ts";
import {
  type MachineId,
  type MergedAnswer,
  type MoveEvent,
  machineName,
  type ReplicaMove,
  shardName,
} from "../../../../../model/protocol/shards/shards.ts";
import { showShard } from "../../../../controllers/viewNavigation.ts";
import { isSurvivorLabel, type ShardProblems } from "../../../../narration/shards/shardProblemLabels.ts";
import { getRebuildProgress } from "../../../../narration/shards/shardRepairText.ts";
import { getShardTerm } from "../../../../store/shards/shardedSelectors.ts";
import { stableTermHues, type TermHues } from "../../../drawing/figures/termHues.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { RebuildProgress, UnderReplicatedLabel } from "./RebuildIndicators.tsx";
import { MoveDestination, MovePath } from "./ReplicaMoves.tsx";
import { ShardReplicaGlyph } from "./ShardReplicaGlyph.tsx";
import { showsQueriedMarks } from "./useDisplayedSearch.ts";

function describeReplica({ alive, status }: ShardFrame["replicas"][number], isLeader: boolean): string {
  if (!alive) return "down";
  if (status.role === "peer") return `${plural(status.vectorCount, "item")}`;
  const role = isLeader
    ? "leads"
    : status.role === "follower"
      ? "follows"
      : status.role === "leader"
        ? "former leader"
        : "candidate";
  return `${role}, term ${status.currentTerm}`;
}

interface ReplicationLineProps extends Pick<RowProps, "machines" | "moves" | "completedMoves"> {
  readonly columns: readonly number[];
  readonly hue: number | "settled" | undefined;
  /** The data transfer from the leader's machine to a new replica. */
  readonly rebuildTransfer: Pick<ReplicaMove, "from" | "to" | "fractionDone"> | undefined;
}

/** The line that joins a shard's replicas. Messages (`rowMessages.ts`) and moving replicas travel along it. */
function ReplicationLine({ columns, hue, machines, moves, completedMoves, rebuildTransfer }: ReplicationLineProps) {
  const usedColumns = columns.filter((column) => column >= 0);
  const style = { "--first": Math.min(...usedColumns), "--last": Math.max(...usedColumns) } as CSSProperties;
  return (
    <span className="shards-route full-height" data-hue={hue} style={style} aria-hidden="true">
      {moves.map((move) => (
        <MovePath key={move.replica} move={move} machines={machines} />
      ))}
      {completedMoves.map((move) => (
        <MovePath key={`${move.replica} ${move.at}`} move={move} machines={machines} />
      ))}
      {rebuildTransfer === undefined ? null : <MovePath move={rebuildTransfer} machines={machines} />}
      <canvas />
    </span>
  );
}

interface RowRepair {
  readonly rebuild: Rebuild | undefined;
  /** The machines chosen for a new replica, in the run or in a what-if preview. */
  readonly reservedMachines: readonly MachineId[];
  /** Replicas that were just rebuilt. */
  readonly rebuiltReplicas: readonly ReplicaId[];
}

interface RowProps {
  readonly shard: number;
  readonly frame: ShardFrame;
  readonly machines: readonly MachineId[];
  readonly answer: MergedAnswer | undefined;
  /** Undefined while an open lesson question hides the shards' state. */
  readonly problems: ShardProblems | undefined;
  /** The machines that fail in the what-if preview. */
  readonly previewedDead: readonly MachineId[];
  /** Undefined if the cluster never replaces lost replicas. */
  readonly repair: RowRepair | undefined;
  /** True if `moves` comes from a what-if preview. */
  readonly isPlanned: boolean;
  /** This shard's ongoing or previewed moves. */
  readonly moves: readonly ReplicaMove[];
  /** This shard's recently completed moves. */
  readonly completedMoves: readonly MoveEvent[];
  /** The cells at the right of the machines. */
  readonly children: ReactNode;
}

/** A machine's column index, or -1 for a replica that no longer has a machine. */
function columnOf(machines: RowProps["machines"], machine: MachineId | undefined): number {
  return machine === undefined ? -1 : machines.indexOf(machine);
}

/** Each replica's offset in columns to its previous machine, for the slide animation. */
function useSlides(replicas: ShardFrame["replicas"], machines: RowProps["machines"]): readonly number[] {
  const hosts = replicas.map(({ machine }) => machine);
  const [last, setLast] = useState({ hosts, slides: hosts.map(() => 0) });
  if (deepEqual(last.hosts, hosts)) return last.slides;
  const slides = hosts.map((machine, slot) => {
    const [from, to] = [columnOf(machines, last.hosts[slot] ?? machine), columnOf(machines, machine)];
    return from < 0 || to < 0 ? 0 : from - to;
  });
  setLast({ hosts, slides });
  return slides;
}

/** Shows the shard's item count, and its term with marks, unless it is under-replicated or cannot accept writes. */
function ShardState({ shard, frame, problems, repair }: RowProps) {
  const showsTerm = useViewState(showsQueriedMarks);
  if (problems?.blockedReason !== undefined) {
    return (
      <span className="shards-stuck stale-value nowrap">
        <span className="block">cannot write:</span> {problems.blockedReason}
      </span>
    );
  }
  const { quorumHealth } = frame;
  if (problems !== undefined && repair !== undefined && quorumHealth.connectedVoters < quorumHealth.voterCount) {
    return <UnderReplicatedLabel shard={shard} strength={quorumHealth} />;
  }
  const running = frame.replicas.filter(({ alive }) => alive);
  const items = Math.max(0, ...(running.length > 0 ? running : frame.replicas).map(({ status }) => status.vectorCount));
  const term = showsTerm && problems ? getShardTerm(frame) : undefined;
  return (
    <span className="shards-state show-if-fits muted">
      <span>
        <span className="block">{plural(items, "item")}</span> {term === undefined ? "" : `term ${term}`}
      </span>
    </span>
  );
}

/** The colour of a row's line. Undefined if the shard is not working, except while a lesson question hides that. */
function hueOfRow(
  { frame, problems }: Pick<RowProps, "frame" | "problems">,
  hues: TermHues,
): ReplicationLineProps["hue"] {
  if (problems?.canCompleteWrites === false) return undefined;
  if (frame.replicas.some(({ status }) => status.role === "peer")) return "settled";
  return hues(getShardTerm(frame) ?? Math.max(...frame.replicas.map(({ status }) => status.currentTerm)));
}

export function ShardRow(row: RowProps) {
  const {
    shard,
    frame,
    machines,
    answer,
    problems,
    previewedDead,
    repair,
    isPlanned,
    moves,
    completedMoves,
    children,
  } = row;
  const services = useServices();
  const leaders = useViewState(({ allShards }) => allShards?.leaders[shard]);
  const hues = useMemo(() => stableTermHues(leaders ?? []), [leaders]);
  const marksQueried = useViewState(showsQueriedMarks);
  const { replicas, leader } = frame;
  const openShard = () => void showShard(services, shard);
  const onClick = ({ target }: MouseEvent) => {
    if (target instanceof Element && target.closest("button") === null) openShard();
  };
  const part = answer?.parts.find((candidate) => candidate.shard === shard);
  const queriedSlots = new Set(part?.queriedReplicas.map(({ replica }) => slotOf(replica)));
  const slides = useSlides(replicas, machines);
  const columns = replicas.map(({ machine }) => columnOf(machines, machine));
  const rebuild = repair?.rebuild?.phase === "learns" ? repair.rebuild : undefined;
  const progress = rebuild && getRebuildProgress(frame, rebuild);
  const from = leader && replicas[slotOf(leader)]?.machine;
  const growth =
    rebuild && from && from !== rebuild.to ? { from, to: rebuild.to, fractionDone: progress ?? 0 } : undefined;
  return (
    // The whole row reacts to the pointer. For the keyboard there is a button in it.
    <tr
      className="shards-row"
      data-unasked={answer !== undefined && part === undefined ? "" : undefined}
      data-stuck={problems?.blockedReason && (replicas.some(({ alive }) => alive) ? "writes" : "down")}
      onClick={onClick}
    >
      <th scope="row">
        <div className="row gap-1">
          <button
            type="button"
            // Focus returns to this id when the user comes back from the single-shard view.
            id={`shard-${shardName(shard)}`}
            className="shards-name large bold text-centre rounded tap-target"
            aria-label={`Open shard ${shardName(shard)}`}
            onClick={openShard}
          >
            {shardName(shard)}
          </button>
          <ShardState {...row} />
        </div>
      </th>
      {machines.map((id, column) => {
        const slot = columns.indexOf(column);
        const replica = rebuild?.to === id ? undefined : replicas[slot];
        const problemLabel =
          replica === undefined || replica.membership === "voter" ? problems?.replicaLabels[slot] : "removed";
        const isRebuilt = replica !== undefined && repair?.rebuiltReplicas.includes(replicaId(slot + 1)) === true;
        const isReserved =
          rebuild?.to === id || (replica === undefined && repair?.reservedMachines.includes(id) === true);
        const isLeaving = previewedDead.includes(id) || (isPlanned && moves.some(({ from }) => from === id));
        const incomingMove = moves.find(({ to }) => to === id);
        const completedMove = completedMoves.findLast(({ to }) => to === id);
        const caption =
          problemLabel ??
          (completedMove && `from ${machineName(completedMove.from)}`) ??
          (isRebuilt ? "new" : undefined);
        const isInSync = slot < 0 ? undefined : frame.controller?.assignment.inSync.includes(replicaId(slot + 1));
        const isLeft =
          slot < 0 && !isReserved && incomingMove === undefined && completedMoves.some(({ from }) => from === id);
        return (
          <td
            key={id}
            data-supposed={isLeaving ? "" : undefined}
            data-idle={problemLabel === undefined || isSurvivorLabel(problemLabel) ? undefined : ""}
            data-in-sync={isInSync ? "" : undefined}
          >
            {column === 0 ? (
              <ReplicationLine
                columns={columns}
                machines={machines}
                moves={moves}
                completedMoves={completedMoves}
                rebuildTransfer={growth}
                hue={hueOfRow(row, hues)}
              />
            ) : null}
            {incomingMove === undefined ? null : <MoveDestination move={incomingMove} isPlanned={isPlanned} />}
            {isReserved ? <RebuildProgress fractionDone={rebuild?.to === id ? progress : undefined} /> : null}
            {isLeft ? <span className="shards-left place-centre stack fill-parent" /> : null}
            {replica === undefined ? null : (
              <>
                <ShardReplicaGlyph
                  shard={shard}
                  slot={slot}
                  hues={hues}
                  isQueried={marksQueried && queriedSlots.has(slot)}
                  slideColumns={slides[slot] ?? 0}
                />
                <span className="sr-only">
                  {describeReplica(replica, leader !== undefined && slotOf(leader) === slot)}
                  {isInSync === undefined ? "" : `, ${isInSync ? "in" : "outside"} the in-sync set`}
                  {queriedSlots.has(slot) ? ", queried by this search" : ""}
                  {caption === undefined ? "" : ", "}
                </span>
                {caption === undefined ? null : <span className="shards-caption stale-value nowrap">{caption}</span>}
              </>
            )}
          </td>
        );
      })}
      {children}
    </tr>
  );
}
