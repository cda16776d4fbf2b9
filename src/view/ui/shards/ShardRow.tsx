/** The row of one shard: its name, its state, and its copies below their machines. */
import { type CSSProperties, type MouseEvent, type ReactNode, useState } from "react";
import { isSame } from "../../../base/equality.ts";
import { type ReplicaId, replicaId, slotOf } from "../../../base/ids.ts";
import type { ShardFrame } from "../../../model/protocol/frame.ts";
import type { Rebuild } from "../../../model/protocol/healing.ts";
import {
  type CopyMove,
  type MachineId,
  type MergedAnswer,
  type MoveNews,
  machineName,
  shardName,
} from "../../../model/protocol/shards.ts";
import { showShard } from "../../page/shards.ts";
import { plural } from "../../store/format.ts";
import { termOfShard } from "../../store/wholeStore.ts";
import { grownShare } from "../../words/storeHealing.ts";
import type { ShardTrouble } from "../../words/storeTrouble.ts";
import { useServices } from "../appContext.ts";
import { hueOf } from "../draw/hues.ts";
import { CopyGlyph } from "./CopyGlyph.tsx";
import { Growing, Lacking } from "./Healing.tsx";
import { Arriving, MoveWay } from "./Moving.tsx";

function copyWords({ alive, status }: ShardFrame["copies"][number], isLeader: boolean): string {
  if (!alive) return "down";
  if (status.role === "peer") return `${plural(status.vectorCount, "item")}`;
  const role = isLeader
    ? "leads"
    : status.role === "follower"
      ? "follows"
      : status.role === "leader"
        ? "led before"
        : "asks for votes";
  return `${role}, term ${status.currentTerm}`;
}

interface WayProps extends Pick<RowProps, "machines" | "moves" | "moved"> {
  readonly columns: readonly number[];
  readonly hue: number | "settled" | undefined;
  /** The way of a new copy's data, from the machine of the leader. */
  readonly growth: Pick<CopyMove, "from" | "to" | "done"> | undefined;
}

/** The line between the first and the last copy, along which messages (`rowMessages.ts`) and copies move. */
function Way({ columns, hue, machines, moves, moved, growth }: WayProps) {
  const used = columns.filter((column) => column >= 0);
  const ends = { "--first": Math.min(...used), "--last": Math.max(...used) } as CSSProperties;
  return (
    <span className="shards-way tall" data-hue={hue} style={ends} aria-hidden="true">
      {moves.map((move) => (
        <MoveWay key={move.copy} move={move} machines={machines} />
      ))}
      {moved.map((move) => (
        <MoveWay key={`${move.copy} ${move.at}`} move={move} machines={machines} />
      ))}
      {growth === undefined ? null : <MoveWay move={growth} machines={machines} />}
      <canvas />
    </span>
  );
}

interface RowHealing {
  readonly rebuild: Rebuild | undefined;
  /** The machines that are going to take a new copy, or would after a considered change. */
  readonly kept: readonly MachineId[];
  /** The copies that were just made. */
  readonly fresh: readonly ReplicaId[];
}

interface RowProps {
  readonly shard: number;
  readonly frame: ShardFrame;
  readonly machines: readonly MachineId[];
  readonly answer: MergedAnswer | undefined;
  /** Undefined while a question of a lesson hides the state of all shards. */
  readonly trouble: ShardTrouble | undefined;
  /** The machines whose death a person is considering. */
  readonly supposedDead: readonly MachineId[];
  /** Undefined in a store that never heals. */
  readonly healing: RowHealing | undefined;
  /** True if `moves` are those of a considered change. */
  readonly isPlanned: boolean;
  /** Copies of this shard that are moving, or would move after a considered change. */
  readonly moves: readonly CopyMove[];
  /** Copies of this shard that have just moved. */
  readonly moved: readonly MoveNews[];
  /** The cells at the right of the machines. */
  readonly children: ReactNode;
}

/** The column of a machine; -1 for the place of a copy that has ended. */
function columnOf(machines: RowProps["machines"], machine: MachineId | undefined): number {
  return machine === undefined ? -1 : machines.indexOf(machine);
}

/** For each copy, the number of columns to its former machine, from which it glides to the present one. */
function useSlides(copies: ShardFrame["copies"], machines: RowProps["machines"]): readonly number[] {
  const places = copies.map(({ machine }) => machine);
  const [known, setKnown] = useState({ places, slides: places.map(() => 0) });
  if (isSame(known.places, places)) return known.slides;
  const slides = places.map((machine, slot) => {
    const [from, to] = [columnOf(machines, known.places[slot] ?? machine), columnOf(machines, machine)];
    return from < 0 || to < 0 ? 0 : from - to;
  });
  setKnown({ places, slides });
  return slides;
}

/** The two lines beside the name of a shard: its items and its term, or the reason why it cannot save. */
function ShardState({ shard, frame, trouble, healing }: RowProps) {
  if (trouble?.why !== undefined) {
    return (
      <span className="shards-stuck flagged unbroken">
        <span className="block">cannot save:</span> {trouble.why}
      </span>
    );
  }
  const { strength } = frame;
  if (trouble !== undefined && healing !== undefined && strength.together < strength.voters) {
    return <Lacking shard={shard} strength={strength} />;
  }
  const running = frame.copies.filter(({ alive }) => alive);
  const items = Math.max(0, ...(running.length > 0 ? running : frame.copies).map(({ status }) => status.vectorCount));
  const term = trouble && termOfShard(frame);
  return (
    <span className="shards-state if-room quiet">
      <span>
        <span className="block">{plural(items, "item")}</span> {term === undefined ? "" : `term ${term}`}
      </span>
    </span>
  );
}

/** The colour of a row's line; undefined without a leader, unless that would answer a question. */
function hueOfRow({ frame, trouble }: Pick<RowProps, "frame" | "trouble">): WayProps["hue"] {
  if (trouble?.works === false) return undefined;
  if (frame.copies.some(({ status }) => status.role === "peer")) return "settled";
  return hueOf(termOfShard(frame) ?? Math.max(...frame.copies.map(({ status }) => status.currentTerm)));
}

export function ShardRow(row: RowProps) {
  const { shard, frame, machines, answer, trouble, supposedDead, healing, isPlanned, moves, moved, children } = row;
  const services = useServices();
  const { copies, leader } = frame;
  const open = () => void showShard(services, shard);
  const onClick = ({ target }: MouseEvent) => {
    if (target instanceof Element && target.closest("button") === null) open();
  };
  const part = answer?.parts.find((one) => one.shard === shard);
  const asked = new Set(part?.asked.map(({ copy }) => slotOf(copy)));
  const slides = useSlides(copies, machines);
  const columns = copies.map(({ machine }) => columnOf(machines, machine));
  const growing = healing?.rebuild?.phase === "learns" ? healing.rebuild : undefined;
  const done = growing && grownShare(frame, growing);
  const from = leader && copies[slotOf(leader)]?.machine;
  const growth = growing && from && from !== growing.to ? { from, to: growing.to, done: done ?? 0 } : undefined;
  return (
    // The whole row reacts to the pointer. For the keyboard there is a button in it.
    <tr
      className="shards-row"
      data-unasked={answer !== undefined && part === undefined ? "" : undefined}
      data-stuck={trouble?.why === undefined ? undefined : ""}
      onClick={onClick}
    >
      <th scope="row">
        <div className="row gap-1">
          <button
            type="button"
            // When a person returns from the stage, the focus moves to the element with this id (`keptFocus.ts`).
            id={`shard-${shardName(shard)}`}
            className="shards-name large bold to-middle round target"
            aria-label={`Shard ${shardName(shard)}. Look inside`}
            onClick={open}
          >
            {shardName(shard)}
          </button>
          <ShardState {...row} />
        </div>
      </th>
      {machines.map((id, column) => {
        const slot = columns.indexOf(column);
        const copy = growing?.to === id ? undefined : copies[slot];
        const idle = copy === undefined || copy.membership === "voter" ? trouble?.copies[slot] : "removed";
        const isFresh = copy !== undefined && healing?.fresh.includes(replicaId(slot + 1)) === true;
        const isKept = growing?.to === id || (copy === undefined && healing?.kept.includes(id) === true);
        const isGoing = supposedDead.includes(id) || (isPlanned && moves.some(({ from }) => from === id));
        const coming = moves.find(({ to }) => to === id);
        const came = moved.findLast(({ to }) => to === id);
        const caption = idle ?? (came && `from ${machineName(came.from)}`) ?? (isFresh ? "new" : undefined);
        const isLeft = slot < 0 && !isKept && coming === undefined && moved.some(({ from }) => from === id);
        return (
          <td key={id} data-supposed={isGoing ? "" : undefined} data-idle={idle && ""}>
            {column === 0 ? (
              <Way
                columns={columns}
                machines={machines}
                moves={moves}
                moved={moved}
                growth={growth}
                hue={hueOfRow(row)}
              />
            ) : null}
            {coming === undefined ? null : <Arriving move={coming} isPlanned={isPlanned} />}
            {isKept ? <Growing done={growing?.to === id ? done : undefined} /> : null}
            {isLeft ? <span className="shards-left centre rows cover" /> : null}
            {copy === undefined ? null : (
              <>
                <CopyGlyph shard={shard} slot={slot} isAsked={asked.has(slot)} slide={slides[slot] ?? 0} />
                <span className="only-read">
                  {copyWords(copy, leader !== undefined && slotOf(leader) === slot)}
                  {asked.has(slot) ? ", asked by this search" : ""}
                  {caption === undefined ? "" : ", "}
                </span>
                {caption === undefined ? null : <span className="shards-caption flagged unbroken">{caption}</span>}
              </>
            )}
          </td>
        );
      })}
      {children}
    </tr>
  );
}
