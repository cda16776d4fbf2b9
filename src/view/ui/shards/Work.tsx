/** The work of a store: messages that wait in front of a machine, and the saves that it keeps up with. */
import type { StoreFrame } from "../../../model/protocol/frame.ts";
import { count, percent } from "../../store/format.ts";
import type { MachineSummary } from "../../store/wholeStore.ts";

/** Largest number of squares in front of one machine. */
const MOST_SQUARES = 40;

/** Number of waiting messages for which one square stands: 1, 10, 100 and so on, so that the longest pile fits. */
export function squareSize({ machines }: Pick<StoreFrame, "machines">): number {
  const most = Math.max(1, ...machines.map(({ waiting }) => waiting));
  return 10 ** Math.max(0, Math.ceil(Math.log10(most / MOST_SQUARES)));
}

/** Number of waiting messages from which that number says more than the share of the time that a machine was busy. */
const A_QUEUE = 10;

/** A number with its word. In a narrow column the word falls away, and the number stays. */
function Amount({ className, amount, word }: Readonly<Record<"className" | "amount" | "word", string>>) {
  return (
    <span className={`shards-amount if-room ${className}`}>
      <span>{amount}</span>
      <span> {word}</span>
    </span>
  );
}

/** The messages that wait in front of a machine, as a pile with one square for each `size` of them, and its load. */
export function Pile({ machine, size }: { readonly machine: MachineSummary; readonly size: number }) {
  const { waiting, busy, isUp } = machine;
  const squares = Array.from({ length: Math.ceil(waiting / size) }, (_, place) => place);
  return (
    <>
      <span className="shards-pile" aria-hidden="true">
        {squares.map((place) => (
          <span key={place} />
        ))}
      </span>{" "}
      {waiting >= A_QUEUE ? (
        <Amount className="late strong" amount={count(waiting)} word="wait" />
      ) : (
        <Amount
          className="quiet"
          amount={isUp ? percent(Math.round(busy * 100) / 100) : ""}
          word={isUp ? "busy" : ""}
        />
      )}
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
    <dl className="shards-bars shards-saves gap-4 rows">
      {bars.map(([words, value]) => (
        <div key={words}>
          <dt>{words}</dt>
          <dd className="row wrap bold large">
            <span style={{ width: `${(65 * value) / Math.max(asked, saved)}%` }} aria-hidden="true" />
            {count(Math.round(value))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
