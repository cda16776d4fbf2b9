/** A text alternative to the timeline, for screen readers. */

import { formatClock } from "../../../../base/formatTime.ts";
import type { Leadership } from "../../../../model/protocol/frame.ts";
import { machineName, shardName } from "../../../../model/protocol/shards/shards.ts";
import { displayName } from "../../../names/shownNames.ts";
import { describeTimelineMark } from "../../../narration/shards/shardedEventText.ts";
import { selectHasController } from "../../../store/clusterKind.ts";
import { selectEventsAtRisk, selectTimelineMarks } from "../../../store/timeline/timelineMarks.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { axisKindOf } from "../../drawing/timeAxis/axisKinds.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { OutageTable } from "./OutageTable.tsx";

/** Limit of rows in each table. The oldest leaders and marks are omitted. */
const MAX_ROWS = 60;

/** `name` is the leader's display name. `shard` is only set in a sharded cluster. */
interface NamedLeadership extends Leadership {
  readonly name: string;
  readonly shard?: string;
}

/** In time order. A shard's leader is named after the machine that hosted it at the time. */
function listLeaderships(
  leaderships: readonly Leadership[],
  allShards: ViewState["allShards"],
): readonly NamedLeadership[] {
  if (allShards === undefined) return leaderships.map((span) => ({ ...span, name: displayName(span.replicaId) }));
  return allShards.leaders
    .flatMap((spans, shard) =>
      spans.map((span) => ({ ...span, shard: shardName(shard), name: machineName(span.machine) })),
    )
    .sort((a, b) => a.from - b.from);
}

/**
 * The timeline as tables for screen readers: leaders, write outages and marks. Changes in them are not announced, and
 * they render only when their content has changed.
 */
export function TimeSummary() {
  const hasController = useViewState(selectHasController);
  const leaderships = useViewState((state) => state.lanes.leaderships);
  const allShards = useViewState((state) => state.allShards);
  const { hasTerms } = useViewState(axisKindOf);
  const eventsAtRisk = useViewState(selectEventsAtRisk);
  const marks = useViewState(selectTimelineMarks);
  return (
    <div className="sr-only">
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
          {listLeaderships(leaderships, allShards)
            .slice(-MAX_ROWS)
            .map(({ shard, term, replicaId, name, from, to }) => (
              <tr key={`${shard} ${term} ${replicaId} ${from}`}>
                {shard === undefined ? null : <td>{shard}</td>}
                <th scope="row">{term}</th>
                <td>{name}</td>
                <td>{formatClock(from)}</td>
                <td>{to === undefined ? "now" : formatClock(to)}</td>
              </tr>
            ))}
        </tbody>
      </table>
      <OutageTable maxRows={MAX_ROWS} />
      <table>
        <caption>Timeline markers</caption>
        <thead>
          <tr>
            <th scope="col">Time</th>
            <th scope="col">Event</th>
          </tr>
        </thead>
        <tbody>
          {marks.slice(-MAX_ROWS).map((mark) => (
            <tr key={mark.event.sequence}>
              <td>{formatClock(mark.at)}</td>
              <td>{describeTimelineMark(mark, { leaderships, hasController, eventsAtRisk })}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
