/** The time panel: playback controls and the time axis. */
import "./time.css";
import { useEffect, useRef, useState } from "react";
import type { RecallSample } from "../../../model/protocol/frame.ts";
import { OPENING_VIEW, storyView } from "../../layout/timeWindow.ts";
import { useView } from "../appContext.ts";
import { useCrowding } from "../controls/useCrowding.ts";
import { useMedia } from "../useMedia.ts";
import { LOW, PHONE } from "../windows.ts";
import { type AxisStore, createAxisStore } from "./axisStore.ts";
import { Foot, FootToggle } from "./Foot.tsx";
import { TimeAxis } from "./TimeAxis.tsx";
import { PhoneTransport, TRANSPORT_STEP, Transport } from "./Transport.tsx";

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

/**
 * The complete time panel. On a phone that has no room for the usual row, the axis is above a shorter one. There and in
 * a low window, the axis has only marks and leaders.
 */
function WholePanel({ axis }: { readonly axis: AxisStore }) {
  const isLow = useMedia(LOW);
  const row = useRef<HTMLDivElement>(null);
  const crowding = useCrowding(row, useMedia(PHONE) ? TRANSPORT_STEP.phone : TRANSPORT_STEP.noBranches);
  const isStacked = crowding === TRANSPORT_STEP.phone;
  return (
    <div className={`column tall pad-x-4 ${isStacked ? "upwards pad-y-1" : ""}`}>
      <div ref={row} className="time-transport row apart fixed" data-tight={crowding >= TRANSPORT_STEP.noZoom}>
        {isStacked ? <PhoneTransport /> : <Transport axis={axis} crowding={crowding} />}
      </div>
      <div className="row gap-1 fixed">
        <TimeAxis axis={axis} isBrief={isStacked || isLow} />
        {isStacked ? <FootToggle /> : null}
      </div>
    </div>
  );
}

/** The complete time panel when a person has opened it, otherwise the small one at the lower edge of the page. */
export function TimePanel() {
  const [axis] = useState(createAxisStore);
  const lesson = useView((state) => state.lesson);
  useEffect(() => axis.getState().open(lesson === undefined ? OPENING_VIEW : storyView(lesson.speed)), [axis, lesson]);
  useRecallLane(axis);
  const isOpen = useView((state) => state.footOpen);
  return isOpen ? <WholePanel axis={axis} /> : <Foot axis={axis} />;
}
