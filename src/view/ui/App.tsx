/** The whole page. It gives components the services, and arranges bar, stage, side panel and time panel. */

import { CSPProvider } from "@base-ui/react/csp-provider";
import { useEffect, useState } from "react";
import { isPuzzled } from "../store/puzzle.ts";
import { AppContext, type AppServices, useCloseDialog, useServices, useView } from "./appContext.ts";
import "./app.css";
import "./aroundStage.css";
import "./notices/notices.css";
import "./time/foot.css";
import { isShopWindowOpen } from "../page/customer.ts";
import { isTaught, isWhatIf, spanOfMessages } from "../store/course.ts";
import { isBehindNumber } from "../store/dragging.ts";
import { isWholePicture } from "../store/interfaceState.ts";
import { showsShards } from "../store/shownShard.ts";
import type { ViewState } from "../store/viewStore.ts";
import { isComputed } from "../words/story.ts";
import { listenToBack } from "./backButton.ts";
import { Bar } from "./bar/Bar.tsx";
import { Boundary } from "./controls/Boundary.tsx";
import { part } from "./controls/part.tsx";
import { isFramed } from "./framed.ts";
import { useKeptFocus } from "./keptFocus.ts";
import { useKeyboard } from "./keyboard.ts";
import { StageCounters } from "./notices/Counters.tsx";
import { FailureBanner } from "./notices/FailureBanner.tsx";
import { GameDayTag } from "./notices/GameDayTag.tsx";
import { LessonCard } from "./notices/LessonCard.tsx";
import { LiveRegion } from "./notices/LiveRegion.tsx";
import { LookBackBanner } from "./notices/LookBackBanner.tsx";
import { NoticeCard } from "./notices/NoticeCard.tsx";
import { OpeningCard } from "./notices/OpeningCard.tsx";
import { followOpened } from "./opened.ts";
import { SidePanel } from "./panels/SidePanel.tsx";
import { useSearchAnswers } from "./panels/search/useComparison.ts";
import { useRootMark } from "./rootMark.ts";
import { Stage } from "./stage/Stage.tsx";
import { Steps } from "./steps/Steps.tsx";
import { useTheme } from "./theme.ts";
import { TimePanel } from "./time/TimePanel.tsx";
import { useMedia } from "./useMedia.ts";
import { CRAMPED, LARGE } from "./windows.ts";

/** The progress of building search indexes. Only large indexes take long enough for it to be visible. */
const IndexingCard = part("The progress of the indexes", () => import("./notices/IndexingCard.tsx"));
/** The texts of a lesson, and the fields for answers. */
const CourseBand = part("The lesson", () => import("./course/CourseBand.tsx"));
/** The task of a puzzle, its goal and its moves. */
const PuzzlePanel = part("The puzzle", () => import("./puzzle/PuzzlePanel.tsx"));
/** The presentation for a class. */
const Presentation = part("The presentation", () => import("./present/Presentation.tsx"));
/** The page as another site shows it in a frame. */
const Embedded = part("The page in this frame", () => import("./embed/Embedded.tsx"));
const ComputingNote = part("The note on this run", () => import("./numbers/ComputingNote.tsx"), { isQuiet: true });
const Dialogs = part<{ readonly onClose: () => void }>("This dialog", () => import("./dialogs/Dialogs.tsx"), {
  closes: ({ onClose }) => onClose,
});

// The window of a shop and the picture of all shards report missing code, also for the parts beside them.
const CustomerWindow = part("The window of this shop", () => import("./customer/CustomerWindow.tsx"));
const CustomerWords = part(
  "What keeps the customer waiting",
  async () => ({ default: (await import("./customer/CustomerWords.tsx")).CustomerWords }),
  { isQuiet: true, waiting: <Steps /> },
);
const CustomerCounters = part(
  "The counters",
  async () => ({ default: (await import("./customer/CustomerWords.tsx")).CustomerCounters }),
  { isQuiet: true, waiting: <StageCounters /> },
);
const ShardGrid = part("The picture of the shards", () => import("./shards/ShardGrid.tsx"), {
  waiting: <p className="start rows gap-3">The shards are on their way …</p>,
});
const ShardCustomer = part("The customer of all shards", () => import("./shards/ShardCustomer.tsx"), { isQuiet: true });
const ShardWords = part(
  "What happens to the shards",
  async () => ({ default: (await import("./shards/ShardWords.tsx")).ShardWords }),
  { isQuiet: true },
);
const BackToShards = part(
  "The way back",
  async () => ({ default: (await import("./shards/ShardWords.tsx")).BackToShards }),
  { isQuiet: true },
);

/** The open dialog. Its code is loaded when the first dialog opens; `onClose` closes it also while that is missing. */
function OpenDialog() {
  // A dialog is about the open run, so it waits until the run of a dragged number has gone.
  const isOpen = useView(({ dialog, preview }) => dialog !== undefined && preview === undefined);
  const close = useCloseDialog();
  return isOpen ? <Dialogs onClose={close} /> : null;
}

/** True when the text beside the stage belongs to a puzzle, or to a lesson, which may still be opening. */
function hasLessonText(state: ViewState): boolean {
  return isTaught(state) || isPuzzled(state) || state.opensLesson?.chapter !== undefined;
}

/** Messages and progress beside the stage, of which only one is visible at a time. */
function StageCards() {
  const looksBack = useView((state) => state.lookBack !== undefined);
  const hasNotice = useView((state) => state.notice !== undefined);
  const isOpening = useView((state) => state.opening !== undefined);
  const isIndexing = useView((state) => state.indexing !== undefined);
  const isCourse = useView(hasLessonText);
  const isFree = !looksBack && !isOpening && !isIndexing;
  return (
    <div className="stage-notes">
      {isOpening ? <OpeningCard /> : null}
      {isIndexing ? <IndexingCard /> : null}
      {looksBack ? <LookBackBanner /> : null}
      {/* This element always exists: screen readers do not announce one that appears with its message. */}
      <div className="notice-place" role="status">
        {hasNotice && isFree ? <NoticeCard /> : null}
      </div>
      {isFree && !hasNotice && !isCourse ? <LessonCard /> : null}
    </div>
  );
}

const StoreMap = part("The map", () => import("./storeMap/StoreMap.tsx"));
const Spacetime = part("The space-time diagram", () => import("./spacetime/Spacetime.tsx"));
const MapPicture = part("The map", () => import("./map/MapPicture.tsx"));
const MessageDiagram = part("The diagram of the messages", () => import("./course/MessageDiagram.tsx"));
const RulesPicture = part("The comparison of the rules", () => import("./conflicts/RulesPicture.tsx"));

/** The main picture that a person has chosen. The code for all but the stage is loaded when it is needed. */
function Picture() {
  const picture = useView((state) => state.picture);
  const isNarrow = !useMedia(LARGE);
  const isOfShards = useView(showsShards);
  const isOfMessages = useView((state) => spanOfMessages(state) !== undefined);
  if (picture === "map") return isOfShards ? <StoreMap /> : <MapPicture />;
  if (picture === "rules") return <RulesPicture />;
  if (isOfShards) return <ShardGrid />;
  if (isOfMessages && picture === "stage") return <MessageDiagram />;
  return (
    <>
      {picture === "stage" || (picture === "both" && !isNarrow) ? <Stage /> : null}
      {picture === "stage" ? null : <Spacetime isNarrow={isNarrow} />}
    </>
  );
}

/** The story of the run or of a customer. A lesson and a presentation have words of their own. */
function StageWords() {
  const isTaught = useView((state) => hasLessonText(state) || state.presents);
  const isWatched = useView(isShopWindowOpen);
  const isStore = useView(({ store }) => store !== undefined);
  if (isWatched && isStore) return <ShardCustomer />;
  if (isTaught) return null;
  if (isWatched) return <CustomerWords />;
  return isStore ? <ShardWords /> : <Steps />;
}

/** The tag of a game day and, in a lesson or a presentation, a button from one shard back to the whole store. */
function StageTags() {
  const isTaught = useView((state) => hasLessonText(state) || state.presents);
  const isStore = useView(({ store }) => store !== undefined);
  const hasStage = useView((state) => !showsShards(state) && state.picture !== "spacetime");
  return (
    <div className="stage-tags row">
      {hasStage && isTaught && isStore ? <BackToShards /> : null}
      {hasStage ? <GameDayTag /> : null}
    </div>
  );
}

/** The kind of words around the picture, by which aroundStage.css arranges its cells. */
function useKindOfWords(): "class" | "lesson" | "none" | "small" | "large" {
  const isCramped = useMedia(CRAMPED);
  const isLarge = useMedia(LARGE);
  return useView((state) => {
    const { presents, picture, showsAll, sheetOpen } = state;
    if (presents && !isPuzzled(state)) return "class";
    if (hasLessonText(state)) return "lesson";
    if (isWholePicture(picture) || (picture !== "stage" && !isLarge)) return "none";
    if (isShopWindowOpen(state)) return "large";
    return showsAll || picture !== "stage" || (showsShards(state) && (sheetOpen || isCramped)) ? "small" : "large";
  });
}

/** The counters on the stage. A lesson hides them until the person leaves it to try something in its run. */
function StageNumbers() {
  const isTaught = useView((state) => hasLessonText(state) && !isWhatIf(state));
  const isWatched = useView((state) => isShopWindowOpen(state) && state.store === undefined);
  if (isTaught) return null;
  return isWatched ? <CustomerCounters /> : <StageCounters />;
}

/** True while a phone's side panel is tall, as after a new answer or receipt, with the function that changes it. */
function useTallPanel() {
  const [isTall, setTall] = useState(false);
  const toRead = useView(({ comparison, receipts }) => receipts.length + (comparison === undefined ? 0 : 1));
  const [read, setRead] = useState(toRead);
  if (toRead !== read) {
    setRead(toRead);
    if (toRead > read) setTall(true);
  }
  return [isTall, setTall] as const;
}

/** The keyboard shortcuts of the page, except during a presentation, which has other ones. */
function PageKeys() {
  useKeyboard(useServices());
  return null;
}

function Page({ services }: { readonly services: AppServices }) {
  const [isTall, setTall] = useTallPanel();
  const picture = useView((state) => state.picture);
  const words = useKindOfWords();
  const hasCard = useView(({ lesson, hidesLesson }) => lesson !== undefined && !hidesLesson);
  const isWatched = useView(isShopWindowOpen);
  const hasWindow = useView((state) => isShopWindowOpen(state) && state.store === undefined);
  const isPuzzle = useView(isPuzzled);
  // A puzzle is presented with its own panel, and with the keys of the page.
  const isPresented = useView(({ presents }) => presents) && !isPuzzle;
  const isOfShards = useView(showsShards);
  const isBehind = useView(isBehindNumber);
  useRootMark("computing", useView(isComputed) ? "" : undefined);
  useEffect(() => {
    if (asked.has("present")) services.store.setState({ presents: true });
  }, [services]);
  const hasNoRoom = useMedia(CRAMPED);
  useEffect(() => followOpened(services.store, location), [services]);
  // While a person has chosen to see all parts, the side panel opens and closes depending on the room beside the stage.
  useEffect(() => {
    if (services.store.getState().showsAll) services.store.setState({ sheetOpen: !hasNoRoom });
  }, [services, hasNoRoom]);
  // On touch screens, the back gesture also closes the topmost dialog or panel.
  const isTouched = useMedia("(pointer: coarse)");
  useEffect(() => (isTouched ? listenToBack(services) : undefined), [services, isTouched]);
  useTheme();
  useKeptFocus([picture, isWatched, isOfShards].join());
  useSearchAnswers();
  return (
    <div className="app" data-tall={isTall ? "" : undefined} data-words={words} data-card={hasCard ? "" : undefined}>
      {isPresented ? null : <PageKeys />}
      <Bar />
      <div className="app-middle">
        <main className="app-stage" data-picture={picture}>
          {/* The map and the comparison of the rules need the whole stage, without story and counters. */}
          {isWholePicture(picture) || words === "none" ? null : (
            <>
              <StageWords />
              <StageNumbers />
              <StageTags />
            </>
          )}
          <Boundary name="The picture">
            <Picture />
          </Boundary>
          {isBehind ? <ComputingNote /> : null}
          <FailureBanner />
          <StageCards />
          {hasWindow ? <CustomerWindow /> : null}
          {words === "lesson" ? <div className="app-words">{isPuzzle ? <PuzzlePanel /> : <CourseBand />}</div> : null}
        </main>
        {isPresented ? <Presentation /> : null}
      </div>
      <SidePanel isTall={isTall} onTall={setTall} />
      <section className="app-time" aria-label="Time">
        <Boundary name="The time axis">
          <TimePanel />
        </Boundary>
      </section>
      <OpenDialog />
      <LiveRegion />
    </div>
  );
}

/** The query in the page's address. */
const asked = new URLSearchParams(globalThis.location?.search);

/** The whole page, or the part of it that is shown in a frame on another site. */
export function App({ services }: { readonly services: AppServices }) {
  return (
    <CSPProvider disableStyleElements>
      <AppContext value={services}>{isFramed() ? <Embedded /> : <Page services={services} />}</AppContext>
    </CSPProvider>
  );
}
