/** The reads and searches that wait at one replica, in the compact cluster. */
import type { ReactNode } from "react";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { ReadQueue } from "../../../../model/protocol/overload/overload.ts";
import { formatCount } from "../../../store/format.ts";

/** Holds the longest queue of the lesson, because a change of scale makes a shrinking queue appear to grow. */
const COLUMNS = 22;
const ROWS = 10;

/** Draws the marks from `from` up to `to`, in rows from the bottom. `shape` starts at a cell's top left corner. */
function traceMarks(from: number, to: number, shape: string): string {
  const cells = Array.from({ length: to - from }, (_, index) => from + index);
  return cells.map((cell) => `M${cell % COLUMNS} ${ROWS - 1 - Math.floor(cell / COLUMNS)}${shape}`).join("");
}

const SQUARE = "m.1 .1h.8v.8h-.8z";
const CROSS = "m.2 .2l.6 .6m0 -.6l-.6 .6";

function countRequestsPerMark(queues: readonly ReadQueue[]): number {
  return Math.ceil(Math.max(1, ...queues.map(({ waiting }) => waiting)) / (COLUMNS * ROWS));
}

interface QueueProps {
  readonly queues: readonly ReadQueue[];
  readonly id: ReplicaId;
}

/** The legend's marks explain the counts where the words do not fit. */
export function QueueCounts({ queues, id }: QueueProps): ReactNode {
  const { waiting = 0, abandoned = 0 } = queues.find(({ replicaId }) => replicaId === id) ?? {};
  return (
    <>
      <p className="overload-count show-if-fits strong">
        <span data-mark="■">{formatCount(waiting)}</span> <span>queued</span>
      </p>{" "}
      <p className={`overload-count show-if-fits ${abandoned > 0 ? "warning" : "muted"}`}>
        <span data-mark="×">{formatCount(abandoned)}</span> <span>abandoned</span>
      </p>
    </>
  );
}

export function QueueMarks({ queues, id }: QueueProps): ReactNode {
  const requestsPerMark = countRequestsPerMark(queues);
  const { waiting = 0, abandoned = 0 } = queues.find(({ replicaId }) => replicaId === id) ?? {};
  const crossCount = Math.ceil(abandoned / requestsPerMark);
  return (
    <svg className="overload-queue" viewBox={`0 0 ${COLUMNS} ${ROWS}`} aria-hidden="true">
      <path className="overload-abandoned" d={traceMarks(0, crossCount, CROSS)} />
      <path d={traceMarks(crossCount, Math.ceil(waiting / requestsPerMark), SQUARE)} />
    </svg>
  );
}

export function QueueLegend({ queues }: { readonly queues: readonly ReadQueue[] }): ReactNode {
  const requestsPerMark = countRequestsPerMark(queues);
  return (
    <p className="overload-legend muted" aria-hidden="true">
      <span>■ queued</span>
      <span>
        <b className="warning bold">×</b> queued, but the client gave up
      </span>
      {requestsPerMark > 1 ? <span>1 mark = {requestsPerMark} requests</span> : null}
    </p>
  );
}
