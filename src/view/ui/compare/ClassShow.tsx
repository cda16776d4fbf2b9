import { useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { toSeconds } from "../../../base/units.ts";
import type { ComparedSpan } from "../../../model/protocol/comparison.ts";
import { Button } from "../controls/Button.tsx";
import { useMedia } from "../useMedia.ts";
import { lossSentence, troubleWords, waitedWords } from "./answer.ts";
import { CompareStages } from "./CompareStages.tsx";
import { CompareTable } from "./CompareTable.tsx";
import { measuresOf } from "./measures.ts";
import { PlayheadBar } from "./PlayheadBar.tsx";
import { RATES } from "./playhead.ts";
import { namedColumns, runsIn } from "./runNames.ts";
import type { FoundComparison } from "./useComparison.ts";

/** Longest time in real seconds for which the class watches, unless even the highest playback speed takes longer. */
const LONGEST_SHOW = 20;

const READ_FROM_AFAR = measuresOf([
  ...["client_write_latency_p50_ms", "client_write_latency_p99_ms", "acknowledged_writes_lost"],
  ...["unavailable_seconds", "stale_reads", "leader_changes"],
]);

/** The slowest playback speed, but at least real speed, with which the time span takes at most {@link LONGEST_SHOW}. */
export function showRate({ from, to }: ComparedSpan): number {
  const offered = RATES.filter((rate) => rate >= 1);
  return offered.find((rate) => toSeconds(to) - toSeconds(from) <= rate * LONGEST_SHOW) ?? Math.max(...offered);
}

/** Plays the runs from the beginning. With reduced motion, that waits for the button "Play". */
function useShow({ playhead }: FoundComparison): void {
  const isCalm = useMedia("(prefers-reduced-motion: reduce)");
  useEffect(() => {
    const { rate, span } = playhead;
    playhead.seek(span.from);
    playhead.setRate(showRate(span));
    if (!isCalm) playhead.play();
    return () => {
      playhead.pause();
      playhead.setRate(rate);
    };
  }, [playhead, isCalm]);
}

/** Lets a presentation remote turn pages: Page Down shows the table, Page Up the stages. */
function usePages(onTurn: (isTable: boolean) => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== "PageDown" && event.key !== "PageUp") return;
      event.preventDefault();
      onTurn(event.key === "PageDown");
    };
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [onTurn]);
}

interface ClassShowProps {
  readonly found: FoundComparison;
  /** The state in which all runs began, and the fault that was added to each of them. */
  readonly setUp: string;
}

/** The comparison of runs for a class: all stages play with their counts, then the answer and a table follow. */
export function ClassShow({ found, setUp }: ClassShowProps) {
  const { order, runs, playhead } = found;
  const columns = useMemo(() => namedColumns(order, runs), [order, runs]);
  const [isTable, setTable] = useState(false);
  const isOver = useSyncExternalStore(playhead.onPanel, () => playhead.panelAt() >= playhead.span.to);
  const trouble = useSyncExternalStore(playhead.onDraw, () => troubleWords(order, playhead.frames));
  const waited = waitedWords(runsIn(columns), order.from);
  useShow(found);
  usePages(setTable);
  return (
    <div className="compare-class column gap-3 medium">
      {setUp === "" ? null : <p>{setUp}</p>}
      <p className="compare-answer bold balanced" role="status">
        {isTable || isOver
          ? lossSentence(runsIn(columns))
          : `${trouble === undefined ? "" : `${trouble} `}Who loses what?`}
      </p>
      {waited === "" ? null : <p className="quiet">{waited}</p>}
      {isTable ? (
        <CompareTable columns={columns} span={order} rows={READ_FROM_AFAR} />
      ) : (
        <>
          <CompareStages columns={columns} playhead={playhead} hasCounts />
          <PlayheadBar playhead={playhead} />
        </>
      )}
      <div>
        <Button kind={isOver && !isTable ? "main" : undefined} onClick={() => setTable(!isTable)}>
          {isTable ? "Back to the stages" : "Show the table"}
        </Button>
      </div>
    </div>
  );
}
