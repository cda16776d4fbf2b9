/** The bar at the top of the page: the kind of store, search, lessons, sharing and the menu. */
import "./bar.css";
import { BookOpen, Columns3, Menu, ScatterChart, Search, Share2, Waypoints } from "lucide-react";
import { useRef } from "react";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import { closeWindow, isShopWindowOpen, searchNow } from "../../page/customer.ts";
import { useServices, useView } from "../appContext.ts";
import { ActionButton, TipButton } from "../controls/ActionButton.tsx";
import { PopupButton, popup } from "../controls/PopupButton.tsx";
import { useCrowding } from "../controls/useCrowding.ts";
import { useMedia } from "../useMedia.ts";
import { LARGE, PHONE } from "../windows.ts";
import { KindButton, MoreKinds } from "./KindButton.tsx";
import { ModeSegments, QuorumNote, QuorumSteppers } from "./ModeControls.tsx";
import { VerdictChip } from "./VerdictChip.tsx";

/** The symbol and the name of the page. A narrow bar has no room for the name, and the narrowest for neither. */
function Wordmark({ isNarrow, isBare }: { readonly isNarrow: boolean; readonly isBare: boolean }) {
  return (
    <h1 className={isBare ? "only-read" : "row bold"}>
      <svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
        <circle cx="10" cy="10" r="8" fill="none" stroke="currentColor" strokeWidth="4" />
        <path d="M10 6.2 13.8 10 10 13.8 6.2 10Z" fill="currentColor" />
      </svg>
      <span className={isNarrow ? "only-read" : undefined}>Replicascope</span>
    </h1>
  );
}

const MenuPopup = popup("The menu", () => import("./MenuPopup.tsx"));

/** The buttons that open the space-time diagram and the map, and close them again. */
function PictureButtons() {
  const picture = useView((state) => state.picture);
  const isDiagram = picture === "spacetime" || picture === "both";
  return (
    <>
      <ActionButton id="spacetime" kind="icon" name="Space-time diagram" aria-pressed={isDiagram}>
        <Waypoints size={18} aria-hidden="true" />
      </ActionButton>
      <ActionButton id="map" kind="icon" name="Map of the embeddings" aria-pressed={picture === "map"}>
        <ScatterChart size={18} aria-hidden="true" />
      </ActionButton>
    </>
  );
}

/** Opens or closes the window of a shop; while all parts are shown, the side panel with the search field. */
function SearchButton({ hasWord }: { readonly hasWord: boolean }) {
  const services = useServices();
  const isWatched = useView(isShopWindowOpen);
  const isOpen = useView((state) => state.sheetOpen || isShopWindowOpen(state));
  const press = () => {
    if (isWatched) closeWindow(services);
    else if (isOpen) services.store.setState({ sheetOpen: false });
    else void searchNow(services);
  };
  return (
    <TipButton
      name="Search"
      tip="Search (/)"
      kind={hasWord ? "quiet" : "icon"}
      aria-expanded={isOpen}
      aria-controls={isWatched ? "customer" : "side"}
      onClick={press}
    >
      <Search size={18} aria-hidden="true" />
      {hasWord ? "Search" : null}
    </TipButton>
  );
}

/** The choice of the mode, the list of all kinds, and the button that compares the results of this run in all modes. */
function ModeChoice({ cluster }: { readonly cluster: ClusterConfig }) {
  return (
    <div className="bar-modes row gap-0">
      <ModeSegments label="Replication mode" cluster={cluster} />
      <MoreKinds />
      <ActionButton id="compare" kind="icon" name="Compare the modes from here" aria-haspopup="dialog">
        <Columns3 size={18} aria-hidden="true" />
      </ActionButton>
    </div>
  );
}

/** The controls for the kind of store, W, R and N, with warnings about them below the bar. */
function ClusterControls({ cluster }: { readonly cluster: ClusterConfig }) {
  return (
    <>
      <ModeChoice cluster={cluster} />
      <div className="bar-quorums row">
        <QuorumSteppers cluster={cluster} />
      </div>
      <div className="bar-below">
        <QuorumNote cluster={cluster} />
      </div>
    </>
  );
}

/** The steps by which the bar gets shorter where it has no room. Only a phone takes the last one. */
const STEP = { shortVerdict: 1, noWords: 2, kindButton: 3, fewButtons: 4, bare: 5 };

/** The bar at the top of the page. A narrow one has fewer buttons; their actions are also in the menu. */
export function Bar() {
  const cluster = useView((state) => state.config?.cluster);
  const showsAll = useView((state) => state.showsAll);
  const isPhone = useMedia(PHONE);
  const isLarge = useMedia(LARGE);
  const bar = useRef<HTMLElement>(null);
  const crowding = useCrowding(bar, isPhone ? STEP.bare : STEP.fewButtons, showsAll);
  const isNarrow = crowding >= STEP.fewButtons;
  const isBare = crowding === STEP.bare;
  // Only a large window has a free line below the bar, for the warnings of these controls.
  const isFull = showsAll && isLarge && crowding < STEP.kindButton;
  const hasWords = crowding < STEP.noWords || !isFull;
  return (
    <header ref={bar} className="app-bar row pad-x-3" data-bare={isBare ? "" : undefined}>
      <Wordmark isNarrow={isNarrow} isBare={isBare} />
      {cluster === undefined ? null : isFull ? (
        <ClusterControls cluster={cluster} />
      ) : (
        <KindButton cluster={cluster} isNarrow={isNarrow} hasWords={crowding < STEP.noWords} />
      )}
      <div className="row gap-1 last">
        {showsAll || !isLarge ? <VerdictChip isShort={!isLarge || crowding >= STEP.shortVerdict} /> : null}
        {showsAll && !isNarrow ? <PictureButtons /> : null}
        {isBare ? null : <SearchButton hasWord={hasWords} />}
        {isNarrow ? null : (
          <>
            <ActionButton id="lessons" kind={hasWords ? "quiet" : "icon"} name="Lessons" aria-haspopup="dialog">
              <BookOpen size={18} aria-hidden="true" />
              {hasWords ? "Lessons" : null}
            </ActionButton>
            <ActionButton id="share" kind="icon" name="Share this moment" aria-haspopup="dialog">
              <Share2 size={18} aria-hidden="true" />
            </ActionButton>
          </>
        )}
        <PopupButton kind="icon" name="Menu" opens="menu" popup={MenuPopup}>
          <Menu size={20} aria-hidden="true" />
        </PopupButton>
      </div>
    </header>
  );
}
