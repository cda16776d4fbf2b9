/** The feed: the events of the run in plain words, the newest first. Routine events are hidden at first. */
import { Fragment, useRef } from "react";
import { formatClock } from "../../../../base/instants.ts";
import {
  endsOf,
  type FeedRow,
  feedRows,
  type LossEvent,
  lossRowWords,
  rowsAround,
  rowWords,
} from "../../../store/feedRows.ts";
import { count } from "../../../store/format.ts";
import { kindWordsOf } from "../../../store/kindWords.ts";
import { type WordContext, weightOf } from "../../../store/words.ts";
import { useServices, useView } from "../../appContext.ts";
import { SwitchField } from "../../controls/SwitchField.tsx";
import { WhyButton } from "../../controls/WhyButton.tsx";
import { useWordContext } from "../../wordContext.ts";
import { EventRow, LossSign } from "./EventRow.tsx";
import { FoldedRow } from "./FoldedRow.tsx";
import { useFollowNow } from "./followNow.ts";
import { RepeatedRow } from "./RepeatedRow.tsx";

function Loss({ loss, context }: { readonly loss: LossEvent; readonly context: WordContext }) {
  const words = lossRowWords(loss, context);
  return (
    <li>
      {words}
      <WhyButton question={{ kind: "fact", at: loss.at, sequence: loss.sequence }} about={`${words} is lost`} />
    </li>
  );
}

/** Limit of rows on the page. The feed has more, but nobody reads so many at once. */
const SHOWN = 200;

function Omitted({ left, which }: { readonly left: number; readonly which: "older" | "newer" }) {
  if (left === 0) return null;
  return (
    <p className="note">
      {count(left)} {which} {left === 1 ? "event was" : "events were"} left out.
    </p>
  );
}

/** The line that marks the playhead among the events, while it is before the end of the run. */
function NowLine() {
  const now = useView((state) => formatClock(state.virtualNow));
  return (
    <li className="event-now inverts round strong small pad-y-1 pad-x-2" data-chosen="">
      You are here, at {now}
    </li>
  );
}

/** Sequence number of the last event before the playhead; undefined while the playhead is at the end of the run. */
function useFactNow(): number | undefined {
  return useView(({ virtualNow, travelled }) => (virtualNow < travelled.end ? travelled.fact : undefined));
}

interface RowProps {
  readonly row: FeedRow;
  readonly context: WordContext;
  readonly isLater: boolean;
}

function Row({ row, context, isLater }: RowProps) {
  switch (row.kind) {
    case "event":
      return <EventRow event={row.event} context={context} isLater={isLater} />;
    case "losses":
      return (
        <FoldedRow
          first={row.losses[0]}
          isLater={isLater}
          words={rowWords(row, context)}
          sign={<LossSign />}
          name="Lost writes"
        >
          {() => row.losses.map((loss) => <Loss key={loss.sequence} loss={loss} context={context} />)}
        </FoldedRow>
      );
    case "elections":
    case "unknown":
      return <RepeatedRow row={row} context={context} isLater={isLater} />;
  }
}

interface RowsProps {
  readonly rows: readonly FeedRow[];
  readonly fact: number | undefined;
}

function Rows({ rows, fact }: RowsProps) {
  const list = useRef<HTMLOListElement>(null);
  const context = useWordContext();
  const now = useView((state) => state.virtualNow);
  const playing = useView((state) => state.playing);
  useFollowNow(list, { now, playing, isBack: fact !== undefined });
  const isLater = (row: FeedRow) => endsOf(row).last.sequence > (fact ?? Number.POSITIVE_INFINITY);
  const firstPast = rows.findIndex((row) => !isLater(row));
  return (
    <ol className="rows gap-1 pad-y-2" aria-label="Events, newest first" ref={list}>
      {rows.map((row, at) => (
        <Fragment key={endsOf(row).first.sequence}>
          {fact !== undefined && at === firstPast ? <NowLine /> : null}
          <Row row={row} context={context} isLater={isLater(row)} />
        </Fragment>
      ))}
      {fact !== undefined && firstPast === -1 ? <NowLine /> : null}
    </ol>
  );
}

export default function EventsPanel() {
  const feed = useView((state) => state.feed);
  const feedOmitted = useView((state) => state.feedOmitted);
  const { store } = useServices();
  const { firstFault } = useView(kindWordsOf);
  const fact = useFactNow();
  const showsRoutine = useView((state) => state.showsRoutine);
  const showRoutine = (shown: boolean) => store.setState({ showsRoutine: shown });
  const lacksElections = useView((state) => state.lacksElections);
  const events = showsRoutine ? feed : feed.filter((event) => weightOf(event) !== "routine");
  const rows = feedRows(events, { fact, lacksElections });
  const { shown, older, newer } = rowsAround(rows, fact, SHOWN);
  return (
    <>
      <div className="line-below">
        <SwitchField label="Acknowledgements and answers too" on={showsRoutine} onChange={showRoutine} />
      </div>
      {shown.length === 0 ? (
        <p className="rows quiet starts pad-y-2">Nothing of note yet. {firstFault}, and read what follows.</p>
      ) : (
        <>
          <Omitted left={newer} which="newer" />
          <Rows rows={shown.toReversed()} fact={fact} />
        </>
      )}
      <Omitted left={feedOmitted + older} which="older" />
    </>
  );
}
