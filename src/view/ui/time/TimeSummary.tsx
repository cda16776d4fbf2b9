import { nameOf } from "../../../base/ids.ts";
import { formatClock } from "../../../base/instants.ts";
import type { Leadership } from "../../../model/protocol/frame.ts";
import { machineName, shardName } from "../../../model/protocol/shards.ts";
import { markWords } from "../../store/machineWords.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useView } from "../appContext.ts";
import { axisKindOf } from "./axisKinds.ts";

/** Limit of rows in each table. The oldest leaders and marks are left out. */
const ROWS = 60;

/** A leadership with the leader's name in `who`. `shard` is the name of its shard in a store of several shards. */
interface Led extends Leadership {
  readonly who: string;
  readonly shard?: string;
}

/** All leaders in order of time. The leader of a shard has the name of the machine on which it was then. */
function ledIn(leaderships: readonly Leadership[], allShards: ViewState["allShards"]): readonly Led[] {
  if (allShards === undefined) return leaderships.map((span) => ({ ...span, who: nameOf(span.replicaId) }));
  return allShards.leaders
    .flatMap((spans, shard) =>
      spans.map((span) => ({ ...span, shard: shardName(shard), who: machineName(span.machine) })),
    )
    .sort((one, other) => one.from - other.from);
}

/**
 * The time axis as two tables for screen readers: leaders and marks. Changes in them are not announced, and they render
 * only when a leader or a mark has changed.
 */
export function TimeSummary() {
  const leaderships = useView((state) => state.lanes.leaderships);
  const allShards = useView((state) => state.allShards);
  const { hasTerms } = useView(axisKindOf);
  const marks = useView((state) => state.allShards?.marks ?? state.lanes.marks);
  return (
    <div className="only-read">
      <table hidden={!hasTerms}>
        <caption>Leaders over time</caption>
        <thead>
          <tr>
            {allShards === undefined ? null : <th scope="col">Shard</th>}
            <th scope="col">Term</th>
            <th scope="col">Leader</th>
            <th scope="col">From</th>
            <th scope="col">To</th>
          </tr>
        </thead>
        <tbody>
          {ledIn(leaderships, allShards)
            .slice(-ROWS)
            .map(({ shard, term, replicaId, who, from, to }) => (
              <tr key={`${shard} ${term} ${replicaId} ${from}`}>
                {shard === undefined ? null : <td>{shard}</td>}
                <th scope="row">{term}</th>
                <td>{who}</td>
                <td>{formatClock(from)}</td>
                <td>{to === undefined ? "now" : formatClock(to)}</td>
              </tr>
            ))}
        </tbody>
      </table>
      <table>
        <caption>Marks on the time axis</caption>
        <thead>
          <tr>
            <th scope="col">At</th>
            <th scope="col">What</th>
          </tr>
        </thead>
        <tbody>
          {marks.slice(-ROWS).map((mark) => (
            <tr key={mark.event.sequence}>
              <td>{formatClock(mark.at)}</td>
              <td>{markWords(mark, { leaderships })}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
