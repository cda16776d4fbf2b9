/** The work of a store: messages that wait in front of a machine, and the saves that it keeps up with. */
import type { StoreFrame } from "../../../model/protocol/frame.ts";
import { count } from "../../store/format.ts";

/** Largest number of squares in front of one machine. */
const MOST_SQUARES = 40;

/** Number of waiting messages for which one square stands: 1, 10, 100 and so on, so that the longest pile fits. */
export function squareSize({ machines }: Pick<StoreFrame, "machines">): number {
  const most = Math.max(1, ...machines.map(({ waiting }) => waiting));
  return 10 ** Math.max(0, Math.ceil(Math.log10(most / MOST_SQUARES)));
}

/** The messages that wait in front of a machine, as a pile with one square for each `size` of them. */
export function Pile({ waiting, size }: { readonly waiting: number; readonly size: number }) {
  const squares = Array.from({ length: Math.ceil(waiting / size) }, (_, place) => place);
  return (
    <>
      <span className="shards-pile" aria-hidden="true">
        {squares.map((place) => (
          <span key={place} />
        ))}
      </span>{" "}
      <span className={waiting === 0 ? "quiet if-room" : "late strong if-room"}>
        {count(waiting)} {waiting === 1 ? "waits" : "wait"}
      </span>
    </>
  );
}

/** Bars for the saves per second that shops ask for, and for those that they heard of in the last second. */
export function SavesKeptUp({ asked, saved }: { readonly asked: number; readonly saved: number }) {
  const bars = [
    ["asked for", asked],
    ["saved in the last second", saved],
  ] as const;
  return (
    <dl className="shards-bars gap-4 rows">
      {bars.map(([words, value]) => (
        <div key={words}>
          <dt>{words}</dt>
          <dd className="row bold large">
            <span style={{ width: `${(70 * value) / Math.max(asked, saved)}%` }} aria-hidden="true" />
            {count(Math.round(value))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
