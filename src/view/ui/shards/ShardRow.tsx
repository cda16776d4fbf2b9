/** The row of one shard: its name, its copies below their machines, and its part of the last search. */
import { type CSSProperties, type MouseEvent, useState } from "react";
import { isSame } from "../../../base/equality.ts";
import { slotOf } from "../../../base/ids.ts";
import type { ShardFrame } from "../../../model/protocol/frame.ts";
import { type CopyMove, type MachineId, type MergedAnswer, shardName } from "../../../model/protocol/shards.ts";
import { showShard } from "../../page/shards.ts";
import { plural } from "../../store/format.ts";
import { termOfShard } from "../../store/wholeStore.ts";
import type { MachinePlan } from "../../words/storePlan.ts";
import type { Death } from "../../words/storeScene.ts";
import { useServices, useView } from "../appContext.ts";
import { hueOf } from "../draw/hues.ts";
import { CopyGlyph } from "./CopyGlyph.tsx";
import { Arriving, HowMuchMoves, MoveWay } from "./Moving.tsx";
import { SearchPart } from "./SearchPart.tsx";
import { FateText } from "./Supposed.tsx";

function copyWords({ alive, status }: ShardFrame["copies"][number], isLeader: boolean): string {
  if (!alive) return "down";
  if (status.conditions.paused) return "paused";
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

interface WayProps extends Pick<RowProps, "machines" | "moves"> {
  readonly columns: readonly number[];
  readonly hue: number | "settled" | undefined;
}

/** The line between the first and the last copy, along which messages (`rowMessages.ts`) and copies move. */
function Way({ columns, hue, machines, moves }: WayProps) {
  const ends = { "--first": Math.min(...columns), "--last": Math.max(...columns) } as CSSProperties;
  return (
    <span className="shards-way tall" data-hue={hue} style={ends} aria-hidden="true">
      {moves.map((move) => (
        <MoveWay key={move.copy} move={move} machines={machines} />
      ))}
      <canvas />
    </span>
  );
}

interface RowProps {
  readonly shard: number;
  readonly frame: ShardFrame;
  readonly machines: readonly MachineId[];
  readonly answer: MergedAnswer | undefined;
  readonly death: Death | undefined;
  readonly plan: MachinePlan | undefined;
  /** Copies of this shard that are moving, or would move after a considered change. */
  readonly moves: readonly CopyMove[];
}

/** For each copy, the number of columns to its former machine, from which it glides to the present one. */
function useSlides(copies: ShardFrame["copies"], machines: RowProps["machines"]): readonly number[] {
  const places = copies.map(({ machine }) => machine);
  const [known, setKnown] = useState({ places, slides: places.map(() => 0) });
  if (isSame(known.places, places)) return known.slides;
  const slides = places.map((machine, slot) => {
    const [from, to] = [machines.indexOf(known.places[slot] ?? machine), machines.indexOf(machine)];
    return from < 0 || to < 0 ? 0 : from - to;
  });
  setKnown({ places, slides });
  return slides;
}

export function ShardRow({ shard, frame, machines, answer, death, plan, moves }: RowProps) {
  const services = useServices();
  const { copies, leader } = frame;
  const isUnled = copies.some(({ status }) => status.role === "peer");
  const running = copies.filter(({ alive }) => alive);
  const items = Math.max(0, ...(running.length > 0 ? running : copies).map(({ status }) => status.vectorCount));
  const term = termOfShard(frame);
  const state = isUnled ? "" : term === undefined ? "no leader" : `term ${term}`;
  const open = () => void showShard(services, shard);
  const onClick = ({ target }: MouseEvent) => {
    if (target instanceof Element && target.closest("button") === null) open();
  };
  const part = answer?.parts.find((one) => one.shard === shard);
  const asked = new Set(part?.asked.map(({ copy }) => slotOf(copy)));
  const isSupposing = death !== undefined || plan !== undefined;
  const isUnasked = answer !== undefined && part === undefined && !isSupposing;
  const slides = useSlides(copies, machines);
  const rows = useView(({ store }) => store?.shards.length ?? 1);
  const placement = useView(({ store }) => store?.config.placement ?? "emptiest");
  const columns = copies.map(({ machine }) => machines.indexOf(machine));
  return (
    // The whole row reacts to the pointer. For the keyboard there is a button in it.
    <tr className="shards-row" data-unasked={isUnasked ? "" : undefined} onClick={onClick}>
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
          <span className="shards-state if-room quiet">
            <span>
              <span className="block">{plural(items, "item")}</span>{" "}
              <span className={state === "no leader" ? "late strong" : undefined}>{state}</span>
            </span>
          </span>
        </div>
      </th>
      {machines.map((id, column) => {
        const slot = columns.indexOf(column);
        const copy = copies[slot];
        const isAsked = asked.has(slot) && !isSupposing;
        const isGoing = death?.machine === id || moves.some(({ from }) => plan !== undefined && from === id);
        const coming = moves.find(({ to }) => to === id);
        return (
          <td key={id} data-supposed={isGoing ? "" : undefined}>
            {column === 0 ? (
              <Way
                columns={columns}
                machines={machines}
                moves={moves}
                hue={isUnled ? "settled" : term === undefined ? undefined : hueOf(term)}
              />
            ) : null}
            {coming === undefined ? null : <Arriving move={coming} isPlanned={plan !== undefined} />}
            {copy === undefined ? null : (
              <>
                <CopyGlyph shard={shard} slot={slot} isAsked={isAsked} slide={slides[slot] ?? 0} />
                <span className="only-read">
                  {copyWords(copy, leader !== undefined && slotOf(leader) === slot)}
                  {isAsked ? ", asked by this search" : ""}
                </span>
              </>
            )}
          </td>
        );
      })}
      {plan !== undefined && shard > 0 ? null : (
        <td className="shards-part" rowSpan={plan === undefined ? undefined : rows}>
          {plan !== undefined ? (
            <HowMuchMoves plan={plan} placement={placement} />
          ) : death !== undefined ? (
            <FateText fate={death.fates[shard]} />
          ) : (
            <SearchPart shard={shard} copies={copies} answer={answer} />
          )}
        </td>
      )}
    </tr>
  );
}
