/** Copies that move along their row to another machine, or would after a considered change. */
import type { CSSProperties } from "react";
import type { CopyMove, MachineId, MoveNews, Placement } from "../../../model/protocol/shards.ts";
import { moveWords } from "../../words/storeMoves.ts";
import type { MachinePlan } from "../../words/storePlan.ts";
import { useView } from "../appContext.ts";

interface WayProps {
  readonly move: Pick<CopyMove, "from" | "to" | "done"> | MoveNews;
  readonly machines: readonly MachineId[];
}

/** The line between the former and the new machine of a copy, with a mark for the progress while it moves. */
export function MoveWay({ move, machines }: WayProps) {
  const [from, to] = [machines.indexOf(move.from), machines.indexOf(move.to)];
  if (from < 0 || to < 0) return null;
  const done = "done" in move ? move.done : 1;
  const places = { "--from": Math.min(from, to), "--to": Math.max(from, to), "--at": from + (to - from) * done };
  return (
    <span className="shards-move" style={places as CSSProperties}>
      {"done" in move ? <span /> : null}
    </span>
  );
}

/** The place to which a copy is moving, with its progress, or to which it would move after a considered change. */
export function Arriving({ move, isPlanned }: { readonly move: CopyMove; readonly isPlanned: boolean }) {
  const words = useView(({ store }) => (store === undefined ? "" : moveWords(store, move)));
  return (
    <span className="shards-arriving centre rows gap-0 cover" style={{ "--done": move.done } as CSSProperties}>
      <span aria-hidden="true" />
      {isPlanned ? (
        <span className="only-read">a copy would move here</span>
      ) : (
        <b className={words.includes(" for ") ? "shards-awaited late" : "unbroken late"}>{words}</b>
      )}
    </span>
  );
}

const PLACEMENT_WORDS: Readonly<Record<Placement, string>> = {
  emptiest: "to the emptiest machine",
  ring: "on a ring of hashes",
  modulo: "hash modulo machines",
};
const PLACEMENTS = ["emptiest", "ring", "modulo"] as const;

/** Bars for the number of copies that would move under each rule of placement. */
export function HowMuchMoves({ plan, placement }: { readonly plan: MachinePlan; readonly placement: Placement }) {
  const { moved, copies } = plan;
  return (
    <dl className="shards-bars gap-4 rows">
      {PLACEMENTS.map((way) => (
        <div key={way} data-own={way === placement ? "" : undefined}>
          <dt className={way === placement ? "strong ink" : "quiet"}>{PLACEMENT_WORDS[way]}</dt>
          <dd className="row bold large">
            <span style={{ width: `${(80 * moved[way]) / copies}%` }} aria-hidden="true" />
            {Number(moved[way].toFixed(1))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
