/** Shows the load on a sharded cluster: each machine's message queue, and the overall write throughput. */
import type { ShardedClusterFrame } from "../../../../../model/protocol/frame.ts";
import { formatCount, formatPercent } from "../../../../store/format.ts";
import type { MachineSummary } from "../../../../store/shards/shardedSelectors.ts";

const MAX_SQUARES = 40;

/** The smallest power of ten at which the longest queue fits in `MAX_SQUARES`. */
export function messagesPerSquare({ machines }: Pick<ShardedClusterFrame, "machines">): number {
  const maxWaiting = Math.max(1, ...machines.map(({ queueLength }) => queueLength));
  return 10 ** Math.max(0, Math.ceil(Math.log10(maxWaiting / MAX_SQUARES)));
}

/** From this length on, show the queue length instead of the utilisation. */
const LONG_QUEUE_MESSAGES = 10;

/** A labelled number. Narrow columns drop the label. */
function Amount({ className, amount, word }: Readonly<Record<"className" | "amount" | "word", string>>) {
  return (
    <span className={`shards-amount show-if-fits ${className}`}>
      <span>{amount}</span>
      <span> {word}</span>
    </span>
  );
}

/** Draws one square per `size` queued messages, above the queue length or utilisation. */
export function MachineQueue({ machine, size }: { readonly machine: MachineSummary; readonly size: number }) {
  const { queueLength, utilization, isUp } = machine;
  const squares = Array.from({ length: Math.ceil(queueLength / size) }, (_, index) => index);
  return (
    <>
      <span className="shards-pile" aria-hidden="true">
        {squares.map((square) => (
          <span key={square} />
        ))}
      </span>{" "}
      {queueLength >= LONG_QUEUE_MESSAGES ? (
        <Amount className="warning strong" amount={formatCount(queueLength)} word="queued" />
      ) : (
        <Amount
          className="muted"
          amount={isUp ? formatPercent(Math.round(utilization * 100) / 100) : ""}
          word={isUp ? "busy" : ""}
        />
      )}
    </>
  );
}

/** Compares the requested write rate with the writes acknowledged in the last second. */
export function WriteThroughputBars({
  requested,
  acknowledged,
}: {
  readonly requested: number;
  readonly acknowledged: number;
}) {
  const bars = [
    ["requested", requested],
    ["acknowledged in the last second", acknowledged],
  ] as const;
  return (
    <dl className="shards-bars shards-writes gap-4 stack">
      {bars.map(([text, value]) => (
        <div key={text}>
          <dt>{text}</dt>
          <dd className="row wrap bold large">
            <span style={{ width: `${(65 * value) / Math.max(requested, acknowledged)}%` }} aria-hidden="true" />
            {formatCount(Math.round(value))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
