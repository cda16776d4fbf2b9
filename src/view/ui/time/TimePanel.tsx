/**
 * The time panel: playback controls and the time axis. On a phone the axis is above the controls. On a phone and in a
 * low window, the axis has only marks and leaders.
 */
import "./time.css";
import { useEffect, useRef, useState } from "react";
import type { RecallSample } from "../../../model/protocol/frame.ts";
import { OPENING_VIEW, storyView } from "../../layout/timeWindow.ts";
import { useView } from "../appContext.ts";
import { useMedia } from "../useMedia.ts";
import { type AxisStore, createAxisStore } from "./axisStore.ts";
import { Foot } from "./Foot.tsx";
import { TimeAxis } from "./TimeAxis.tsx";
import { PhoneTransport, Transport } from "./Transport.tsx";

/** Number of successive samples of recall below 100 % that count as a fall. Single ones are usual in any run. */
const IN_A_ROW = 3;

/** True if the searches of one replica missed true neighbours in each of the last {@link IN_A_ROW} samples. */
function recallFell(recalls: readonly RecallSample[]): boolean {
  const last = recalls.slice(-IN_A_ROW);
  const [first] = last;
  if (first === undefined || last.length < IN_A_ROW) return false;
  return first.recall.some((_, slot) => last.every(({ recall }) => (recall[slot] ?? 1) < 1));
}

/** Shows the lane of recall when recall falls for the first time. If the person hides the lane, it stays hidden. */
function useRecallLane(axis: AxisStore): void {
  const hasFallen = useView(({ lanes }) => recallFell(lanes.recalls));
  const wasShown = useRef(false);
  useEffect(() => {
    if (!hasFallen || wasShown.current) return;
    wasShown.current = true;
    axis.getState().showLane("recall", true);
  }, [hasFallen, axis]);
}

/** The complete time panel when a person has opened it, otherwise the small one at the lower edge of the page. */
export function TimePanel() {
  const [axis] = useState(createAxisStore);
  const lesson = useView((state) => state.lesson);
  useEffect(() => axis.getState().open(lesson === undefined ? OPENING_VIEW : storyView(lesson.speed)), [axis, lesson]);
  useRecallLane(axis);
  const isPhone = useMedia("(max-width: 600px)");
  const isLow = useMedia("(max-height: 560px)");
  const isOpen = useView((state) => state.footOpen);
  if (!isOpen) return <Foot axis={axis} isPhone={isPhone} />;
  return (
    <div className={`column tall pad-x-4 ${isPhone ? "upwards" : ""}`}>
      {isPhone ? <PhoneTransport /> : <Transport axis={axis} />}
      <TimeAxis axis={axis} isBrief={isPhone || isLow} />
    </div>
  );
}
