/** The page in a frame of another site: the stage, a sentence or lesson beside it, and a link to the whole page. */

import { ExternalLink, Pause, Play } from "lucide-react";
import { useEffect, useState } from "react";
import { isOnMap, playOf } from "../../store/course.ts";
import { isPuzzled } from "../../store/puzzle.ts";
import { showsShards } from "../../store/shownShard.ts";
import { isComputed } from "../../words/story.ts";
import { actionById } from "../actions.ts";
import { type AppServices, useServices, useView } from "../appContext.ts";
import { Boundary } from "../controls/Boundary.tsx";
import CourseBand from "../course/CourseBand.tsx";
import Dialogs from "../dialogs/Dialogs.tsx";
import { useKeptFocus } from "../keptFocus.ts";
import MapPicture from "../map/MapPicture.tsx";
import { FailureBanner } from "../notices/FailureBanner.tsx";
import { GameDayTag } from "../notices/GameDayTag.tsx";
import { Headline } from "../notices/Headline.tsx";
import { LiveRegion } from "../notices/LiveRegion.tsx";
import { NoticeCard } from "../notices/NoticeCard.tsx";
import { performAction } from "../performAction.ts";
import PuzzlePanel from "../puzzle/PuzzlePanel.tsx";
import { useRootMark } from "../rootMark.ts";
import { Stage } from "../stage/Stage.tsx";
import { useTheme } from "../theme.ts";
import "./embed.css";
import { Button } from "../controls/Button.tsx";
import { wholeAddress } from "../framed.ts";
import ShardGrid from "../shards/ShardGrid.tsx";
import { BackToShards, ShardHeadline } from "../shards/ShardWords.tsx";
import StoreMap from "../storeMap/StoreMap.tsx";
import { listenInFrame } from "./frameKeys.ts";

/** Keeps the stage or a lesson's map in the frame. For panels and other views, a notice points to the whole page. */
function usePanelsElsewhere({ store }: AppServices): void {
  useEffect(
    () =>
      store.subscribe((state, before) => {
        const { sheetOpen, picture, notify } = state;
        const isOfLesson = picture === "map" && (isOnMap(state) || before.picture === "map");
        if (!sheetOpen && (picture === "stage" || isOfLesson)) return;
        store.setState({ sheetOpen: false, picture: "stage" });
        notify("There is no room for that in this frame. “Open it whole” shows the page that has it.");
      }),
    [store],
  );
}

/** The button for play and pause. It does not appear during a lesson, which has its own buttons. */
function PlayButton() {
  const services = useServices();
  const isPlaying = useView((state) => state.playing);
  return (
    <Button className="play" kind="main" onClick={() => void performAction(actionById("playPause"), services)}>
      {isPlaying ? <Pause size={16} aria-hidden="true" /> : <Play size={16} aria-hidden="true" />}
      {isPlaying ? "Pause" : "Play"}
    </Button>
  );
}

/** The lesson, or else the story of the run. */
function Words({ isTaught, isStore }: { readonly isTaught: boolean; readonly isStore: boolean }) {
  if (isTaught) return <CourseBand />;
  return isStore ? <ShardHeadline /> : <Headline />;
}

/** The content of the frame: the stage with its text, or a lesson. */
export default function Embedded() {
  const services = useServices();
  const isTaught = useView((state) => playOf(state) !== undefined || state.opensLesson?.chapter !== undefined);
  const isPuzzle = useView(isPuzzled);
  const isMap = useView(({ picture }) => picture === "map");
  const isStore = useView(({ store }) => store !== undefined);
  const isOfShards = useView(showsShards);
  useRootMark("computing", useView(isComputed) ? "" : undefined);
  const [whole] = useState(() => wholeAddress(location.href));
  useTheme();
  useKeptFocus([isMap, isOfShards].join());
  usePanelsElsewhere(services);
  useEffect(() => listenInFrame(services), [services]);
  return (
    <div className="embed rows gap-0">
      <main className="app-stage" data-picture={isMap ? "map" : "stage"}>
        <h1 className="only-read">Replicascope</h1>
        <Boundary name="The picture">
          {isOfShards ? isMap ? <StoreMap /> : <ShardGrid /> : isMap ? <MapPicture /> : <Stage />}
        </Boundary>
        <FailureBanner />
      </main>
      <section className="embed-side column low" aria-label="What happens">
        {isPuzzle ? <PuzzlePanel /> : <Words isTaught={isTaught} isStore={isStore} />}
        <div className="stage-notes">
          <NoticeCard />
        </div>
        <section className="gap-3 pad-y-1 pad-x-4 row wrap fixed" aria-label="This run">
          {isTaught || isPuzzle ? null : <PlayButton />}
          {isTaught && isStore && !isOfShards ? <BackToShards /> : null}
          <GameDayTag />
          <a className="row gap-1 ink target" href={whole} target="_blank" rel="noopener">
            Open it whole
            <ExternalLink size={14} aria-hidden="true" />
            <span className="only-read">, in a new tab</span>
          </a>
        </section>
      </section>
      <Dialogs />
      <LiveRegion />
    </div>
  );
}
