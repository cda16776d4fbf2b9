/** The lower edge of the page: pause, faults, speed and a short time axis. A button opens the complete time panel. */
import { ChevronDown, ChevronUp, Search, StepBack, StepForward } from "lucide-react";
import { useRef } from "react";
import { kindOfCluster } from "../../../model/protocol/config.ts";
import { isTaught } from "../../store/course.ts";
import { showsShards } from "../../store/shownShard.ts";
import { useServices, useView } from "../appContext.ts";
import { ActionButton, useAction } from "../controls/ActionButton.tsx";
import { Button } from "../controls/Button.tsx";
import { IconButton } from "../controls/IconButton.tsx";
import { pressable } from "../controls/pressable.ts";
import { useCrowding } from "../controls/useCrowding.ts";
import { useMedia } from "../useMedia.ts";
import { LOW, PHONE } from "../windows.ts";
import type { AxisStore } from "./axisStore.ts";
import { Clock } from "./Clock.tsx";
import { NowButton, PlayButton } from "./PlayButton.tsx";
import { NamedSpeeds, nameOfRate } from "./SpeedRuler.tsx";
import { TimeAxis } from "./TimeAxis.tsx";
import "./foot.css";

/** The choice of the speed; while the run is paused outside a lesson, two buttons for single events instead. */
function Pace() {
  const stands = useView((state) => state.runId !== 0 && !state.playing && !isTaught(state));
  const hasOther = useView((state) => nameOfRate(state.playbackRate) === "other");
  return (
    <div className="foot-pace line gap-1" data-other={hasOther}>
      {stands ? (
        <>
          <ActionButton id="stepBack">
            <StepBack size={18} aria-hidden="true" />
          </ActionButton>
          <ActionButton id="step">
            <StepForward size={18} aria-hidden="true" />
          </ActionButton>
        </>
      ) : (
        <NamedSpeeds />
      )}
    </div>
  );
}

/** A button that causes or ends a fault. */
function Fault({ id, children }: { readonly id: string; readonly children: string }) {
  const { isAllowed, perform } = useAction(id);
  return <Button {...pressable(isAllowed, perform)}>{children}</Button>;
}

/** The buttons for faults, which a lesson hides. While the network is cut, the button for cuts heals it. */
function Faults({ isShort }: { readonly isShort: boolean }) {
  const isBesideLesson = useView(isTaught);
  const isCut = useView((state) => state.cuts.length > 0);
  const kill = useAction("killLeader");
  const isOfMachines = useView(showsShards);
  const isOfLeader = useView(({ config }) => config === undefined || kindOfCluster(config.cluster) === "led");
  if (isBesideLesson) return null;
  const ofServer = isOfLeader ? (isShort ? "Kill leader" : "Kill the leader") : "Kill a server";
  return (
    <>
      <Fault id="killLeader">{isOfMachines ? kill.name : ofServer}</Fault>
      {isCut ? (
        <Fault id="heal">{isShort ? "Heal" : "Heal the network"}</Fault>
      ) : (
        <Fault id="partition">{isShort ? "Cut network" : "Cut the network"}</Fault>
      )}
    </>
  );
}

/** The button that opens or closes the complete time panel. */
export function FootToggle() {
  const { store } = useServices();
  const isOpen = useView((state) => state.footOpen);
  const name = isOpen ? "Show less of time" : "Show everything about time";
  return (
    <IconButton
      className="fixed"
      name={name}
      Icon={isOpen ? ChevronDown : ChevronUp}
      aria-expanded={isOpen}
      title={name}
      onClick={() => store.setState({ footOpen: !isOpen })}
    />
  );
}

/** The steps by which the row gets shorter where it has no room. Only a phone takes the last one. */
const STEP = { noClock: 1, shortWords: 2, stacked: 3 };

/** The small time panel. On a phone that has no room for one row, the time axis is above the buttons. */
export function Foot({ axis }: { readonly axis: AxisStore }) {
  const isLow = useMedia(LOW);
  const isPast = useView((state) => state.virtualNow < state.travelled.end && !isTaught(state));
  const showsAll = useView((state) => state.showsAll);
  const row = useRef<HTMLDivElement>(null);
  const crowding = useCrowding(row, useMedia(PHONE) ? STEP.stacked : STEP.shortWords, useView(isTaught));
  const isStacked = crowding === STEP.stacked;
  return (
    <div
      ref={row}
      className="foot row gap-4 tall pad-x-4"
      data-tight={crowding >= STEP.shortWords}
      data-stacked={isStacked}
    >
      <div className="foot-buttons row gap-3 fixed" role="group" aria-label="What to do">
        <PlayButton />
        <Faults isShort={crowding >= STEP.shortWords} />
        {isStacked ? (
          <ActionButton id="search" name="Search">
            <Search size={20} aria-hidden="true" />
          </ActionButton>
        ) : (
          <Pace />
        )}
      </div>
      {crowding < STEP.noClock ? <Clock /> : null}
      <div className="foot-axis grow relative">
        <TimeAxis axis={axis} isBrief scale={isStacked ? "none" : isLow ? "ruler" : "lag"} />
        {isPast ? <NowButton axis={axis} /> : null}
      </div>
      {isStacked && !showsAll ? null : <FootToggle />}
    </div>
  );
}
