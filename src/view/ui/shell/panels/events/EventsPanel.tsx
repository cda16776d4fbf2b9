/** The Events panel: lists the run's events, newest first. Routine events are hidden by default. */
import { Fragment, useRef } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import { getEventImportance, type NarrationContext } from "../../../../narration/events/eventText.ts";
import { buildFeedRows, type FeedRow, getRowBounds, sliceRowsAround } from "../../../../narration/events/feedRows.ts";
import { selectClusterKindText } from "../../../../store/clusterKindText.ts";
import { formatCount } from "../../../../store/format.ts";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useNarrationContext } from "../../../shared/hooks/narrationContext.ts";
import { ElectionsRow } from "./ElectionsRow.tsx";
import { EventRow } from "./EventRow.tsx";
import { useScrollToPlayhead } from "./useScrollToPlayhead.ts";
import { WritesRow } from "./WritesRow.tsx";

const MAX_VISIBLE_ROWS = 200;

function Omitted({ count, side }: { readonly count: number; readonly side: "older" | "newer" }) {
  if (count === 0) return null;
  return (
    <p className="note">
      {formatCount(count)} {side} {count === 1 ? "event was" : "events were"} omitted.
    </p>
  );
}

/** The line that marks the playhead among the events, while it is before the end of the run. */
function PlayheadMarker() {
  const clock = useViewState((state) => formatClock(state.virtualNow));
  return (
    <li className="event-now inverts rounded strong small pad-y-1 pad-x-2" data-chosen="">
      You are here, at {clock}
    </li>
  );
}

/** Sequence number of the last event before the playhead; undefined while the playhead is at the end of the run. */
function useSequenceAtPlayhead(): number | undefined {
  return useViewState(({ virtualNow, extent }) => (virtualNow < extent.end ? extent.lastSequence : undefined));
}

interface RowProps {
  readonly row: FeedRow;
  readonly context: NarrationContext;
  readonly isLater: boolean;
}

function Row({ row, context, isLater }: RowProps) {
  switch (row.kind) {
    case "event":
      return <EventRow event={row.event} context={context} isAfterPlayhead={isLater} />;
    case "losses":
    case "unknown":
      return <WritesRow row={row} context={context} isAfterPlayhead={isLater} />;
    case "elections":
      return <ElectionsRow row={row} context={context} isAfterPlayhead={isLater} />;
  }
}

interface RowsProps {
  readonly rows: readonly FeedRow[];
  readonly sequence: number | undefined;
}

function Rows({ rows, sequence }: RowsProps) {
  const list = useRef<HTMLOListElement>(null);
  const context = useNarrationContext();
  const now = useViewState((state) => state.virtualNow);
  const isPlaying = useViewState((state) => state.isPlaying);
  useScrollToPlayhead(list, { now, isPlaying, isRewound: sequence !== undefined });
  const isLater = (row: FeedRow) => getRowBounds(row).last.sequence > (sequence ?? Number.POSITIVE_INFINITY);
  const firstPast = rows.findIndex((row) => !isLater(row));
  return (
    <ol className="stack gap-1 pad-y-2" aria-label="Events, newest first" ref={list}>
      {rows.map((row, index) => (
        <Fragment key={getRowBounds(row).first.sequence}>
          {sequence !== undefined && index === firstPast ? <PlayheadMarker /> : null}
          <Row row={row} context={context} isLater={isLater(row)} />
        </Fragment>
      ))}
      {sequence !== undefined && firstPast === -1 ? <PlayheadMarker /> : null}
    </ol>
  );
}

export default function EventsPanel() {
  const feed = useViewState((state) => state.eventFeed);
  const feedOmitted = useViewState((state) => state.droppedEventCount);
  const { store } = useServices();
  const { firstFault } = useViewState(selectClusterKindText);
  const lastEventSequence = useSequenceAtPlayhead();
  const showsRoutineEvents = useViewState((state) => state.showsRoutineEvents);
  const showRoutine = (isShown: boolean) => store.getState().showRoutineEvents(isShown);
  const lacksElections = useViewState((state) => state.lacksElections);
  const events = showsRoutineEvents ? feed : feed.filter((event) => getEventImportance(event) !== "routine");
  const rows = buildFeedRows(events, { lastEventSequence, lacksElections });
  const { visibleRows, older, newer } = sliceRowsAround(rows, lastEventSequence, MAX_VISIBLE_ROWS);
  return (
    <>
      <div className="border-below">
        <SwitchField label="Include acknowledgements and responses" isOn={showsRoutineEvents} onChange={showRoutine} />
      </div>
      {visibleRows.length === 0 ? (
        <p className="stack muted justify-start pad-y-2">No notable events yet. {firstFault} to see what happens.</p>
      ) : (
        <>
          <Omitted count={newer} side="newer" />
          <Rows rows={visibleRows.toReversed()} sequence={lastEventSequence} />
        </>
      )}
      <Omitted count={feedOmitted + older} side="older" />
    </>
  );
}
