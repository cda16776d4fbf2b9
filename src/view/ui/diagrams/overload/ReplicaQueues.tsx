/** Each replica with the reads and searches that wait in its queue. */
import type { ReadQueue } from "../../../../model/protocol/overload.ts";
import { formatCount } from "../../../store/format.ts";
import { useView } from "../../hooks/appContext.ts";
import { ReplicaBadge } from "../parts/ReplicaBadge.tsx";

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

export function ReplicaQueues({ queues }: { readonly queues: readonly ReadQueue[] }) {
  const replicas = useView((state) => state.replicas);
  const perMark = Math.ceil(Math.max(1, ...queues.map(({ waiting }) => waiting)) / (COLUMNS * ROWS));
  return (
    <>
      <ul className="overload-queues" aria-label="Queues">
        {replicas.map((replica) => {
          const { waiting = 0, abandoned = 0 } = queues.find(({ replicaId }) => replicaId === replica.replicaId) ?? {};
          const crosses = Math.ceil(abandoned / perMark);
          return (
            <li key={replica.replicaId}>
              <ReplicaBadge replica={replica} />
              <svg className="wide" viewBox={`0 0 ${COLUMNS} ${ROWS}`} aria-hidden="true">
                <path className="overload-abandoned" d={traceMarks(0, crosses, CROSS)} />
                <path d={traceMarks(crosses, Math.ceil(waiting / perMark), SQUARE)} />
              </svg>
              <p className="whole-row column">
                <b className="strong">{formatCount(waiting)} queued</b>{" "}
                <span className={abandoned > 0 ? "warning" : "quiet"}>{formatCount(abandoned)} abandoned</span>
              </p>
            </li>
          );
        })}
      </ul>
      <p className="overload-legend quiet" aria-hidden="true">
        <span>■ client is waiting</span>
        <span>
          <b className="warning bold">×</b> client gave up
        </span>
        {perMark > 1 ? <span>1 mark = {perMark} requests</span> : null}
      </p>
    </>
  );
}
