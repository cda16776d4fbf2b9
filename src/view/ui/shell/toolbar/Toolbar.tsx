/** The toolbar at the top of the page: view, replication mode, search, lessons, sharing and the menu. */
import { isSearchOpen } from "../../../store/searchPanel.ts";
import { ShardSwitcher } from "./ShardSwitcher.tsx";
import "./bar.css";
import { ArrowLeft, BookOpen, ClipboardCheck, Menu, Search, Share2, SquareTerminal } from "lucide-react";
import { useRef } from "react";
import type { ClusterConfig } from "../../../../model/protocol/config.ts";
import { openSearch } from "../../../controllers/storefront.ts";
import { isPageView } from "../../../store/views.ts";
import { formatShortcut } from "../../shared/actions/performAction.ts";
import { LARGE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { ActionButton, TooltipButton, useAction } from "../../shared/controls/ActionButton.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useCollapseLevel } from "../../shared/controls/useCollapseLevel.ts";
import { useServices, useView } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { ModeButton, MoreModesButton } from "./ModeButton.tsx";
import { ModeSelector, QuorumSteppers, QuorumWarningList } from "./ModeControls.tsx";
import { VerdictChip } from "./VerdictChip.tsx";
import { ViewSwitcher } from "./ViewSwitcher.tsx";

/** The logo and app name. A narrow toolbar hides the name, and the narrowest hides both. */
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

const MenuPopup = lazyPopup("The menu", () => import("./MenuPopup.tsx"));

/** Toggles the search panel. */
function SearchButton({ word }: { readonly word: string | undefined }) {
  const services = useServices();
  const isOpen = useView(isSearchOpen);
  const press = () => {
    if (isOpen) services.store.getState().closePanel();
    else void openSearch(services);
  };
  return (
    <TooltipButton
      name="Search products"
      tip="Search products (/)"
      kind={word === undefined ? "icon" : "quiet"}
      aria-expanded={isOpen}
      aria-controls="side"
      onClick={press}
    >
      <Search size={18} aria-hidden="true" />
      {word}
    </TooltipButton>
  );
}

/** The mode selector, with a button that opens the mode popup. */
function ModeChoice({ cluster }: { readonly cluster: ClusterConfig }) {
  return (
    <div className="bar-modes row gap-0">
      <ModeSelector label="Replication mode" cluster={cluster} />
      <MoreModesButton />
    </div>
  );
}

/** Controls for the replication mode, W, R and N. Their warnings appear below the toolbar. */
function ClusterControls({ cluster, hasSelector }: { readonly cluster: ClusterConfig; readonly hasSelector: boolean }) {
  // The map starts right below the toolbar. The mode's menu still has the warnings.
  const hasWarningLine = useView(({ picture }) => picture !== "map");
  return (
    <>
      {hasSelector ? <ModeChoice cluster={cluster} /> : <ModeButton cluster={cluster} isNarrow={false} hasWords />}
      <div className="bar-quorums row">
        <QuorumSteppers cluster={cluster} />
      </div>
      <div className="bar-below">{hasWarningLine ? <QuorumWarningList cluster={cluster} /> : null}</div>
    </>
  );
}

/** Shows or hides commit positions, quorum controls, the legend, the side panel and the full timeline. */
function DetailsSwitch() {
  const { name, perform } = useAction("protocolMarks");
  const isOn = useView((state) => state.showsMarks);
  return (
    <button
      type="button"
      role="switch"
      className="bar-details row target strong round pad-x-1"
      aria-checked={isOn}
      onClick={perform}
    >
      <span className="bar-switch" />
      {name}
    </button>
  );
}

/** Replaces the controls of the run while Compare or the drill hides it. */
function BackToClusterButton() {
  const showPicture = useView((state) => state.showPicture);
  return (
    <Button onClick={() => showPicture("stage")}>
      <ArrowLeft size={16} aria-hidden="true" />
      Back to the cluster
    </Button>
  );
}

/** The stages in which the toolbar collapses when it overflows. */
const COLLAPSE_LEVEL = {
  shortVerdict: 1,
  noWords: 2,
  tight: 3,
  noModeSelector: 4,
  noCaptions: 5,
  kindButton: 6,
  iconsOnly: 7,
  fewButtons: 8,
  bare: 9,
  noSwitch: 10,
};

/** A narrow toolbar hides some buttons. Their actions remain available in the menu. */
export function Toolbar() {
  const cluster = useView((state) => state.config?.cluster);
  const picture = useView((state) => state.picture);
  const isPage = isPageView(picture);
  const showsMarks = useView((state) => state.showsMarks) && !isPage;
  const isLarge = useMediaQuery(LARGE_VIEWPORT);
  const bar = useRef<HTMLElement>(null);
  const hasShard = useView(({ shard }) => shard !== undefined);
  const crowding = useCollapseLevel(bar, COLLAPSE_LEVEL.noSwitch, `${showsMarks} ${picture} ${hasShard}`);
  const isNarrow = crowding >= COLLAPSE_LEVEL.fewButtons;
  const isBare = crowding >= COLLAPSE_LEVEL.bare;
  // Only a large viewport has space below the toolbar for the quorum warnings.
  const isFull = showsMarks && isLarge && crowding < COLLAPSE_LEVEL.kindButton;
  const hasWords = crowding < (isFull ? COLLAPSE_LEVEL.noWords : COLLAPSE_LEVEL.iconsOnly);
  const isTight = isNarrow || (isFull && crowding >= COLLAPSE_LEVEL.tight);
  // Beside the full controls, the buttons' names move below their icons before they disappear.
  const hasCaptions = isFull && !hasWords && crowding < COLLAPSE_LEVEL.noCaptions;
  const isNamed = hasWords || hasCaptions;
  const namesCommands = isNamed && crowding < COLLAPSE_LEVEL.kindButton;
  return (
    <header
      data-tight={isTight ? "" : undefined}
      ref={bar}
      className="app-bar row pad-x-3"
      data-captions={hasCaptions ? "" : undefined}
      data-bare={isBare ? "" : undefined}
    >
      <Wordmark isNarrow={isNarrow} isBare={isBare} />
      {/* The switch precedes the controls that it expands, so that it stays under the pointer. */}
      {crowding < COLLAPSE_LEVEL.noSwitch && !isPage ? <DetailsSwitch /> : null}
      <ViewSwitcher isShort={crowding >= COLLAPSE_LEVEL.tight && crowding !== COLLAPSE_LEVEL.iconsOnly} />
      {isPage ? <BackToClusterButton /> : <ShardSwitcher isShort={isBare} />}
      {cluster === undefined || isPage ? null : isFull ? (
        <ClusterControls cluster={cluster} hasSelector={crowding < COLLAPSE_LEVEL.noModeSelector} />
      ) : (
        <ModeButton cluster={cluster} isNarrow={isNarrow} hasWords={crowding < COLLAPSE_LEVEL.noWords} />
      )}
      <div className="row gap-1 last">
        {(showsMarks || !isLarge) && !isPage ? (
          <VerdictChip isShort={!isLarge || crowding >= COLLAPSE_LEVEL.shortVerdict} />
        ) : null}
        {isNarrow ? null : (
          <ActionButton
            id="view-drill"
            kind={isNamed ? "quiet" : "icon"}
            aria-current={picture === "drill" ? "page" : undefined}
          >
            <ClipboardCheck size={18} aria-hidden="true" />
            {isNamed ? "Test my cluster" : null}
          </ActionButton>
        )}
        {isBare || isPage ? null : (
          <SearchButton word={hasWords ? "Search products" : hasCaptions ? "Search" : undefined} />
        )}
        {isNarrow ? null : (
          <>
            <ActionButton id="lessons" kind={isNamed ? "quiet" : "icon"} name="Lessons" aria-haspopup="dialog">
              <BookOpen size={18} aria-hidden="true" />
              {isNamed ? "Lessons" : null}
            </ActionButton>
            <ActionButton id="palette" kind={namesCommands ? "quiet" : "icon"} name="Commands" aria-haspopup="dialog">
              <SquareTerminal size={18} aria-hidden="true" />
              {namesCommands ? (
                <span className="bar-commands row" data-shortcut={crowding === 0 ? formatShortcut("Mod+k") : undefined}>
                  Commands
                </span>
              ) : null}
            </ActionButton>
            {picture === "drill" ? null : (
              <ActionButton id="share" kind="icon" name="Share" aria-haspopup="dialog">
                <Share2 size={18} aria-hidden="true" />
              </ActionButton>
            )}
          </>
        )}
        <PopupButton kind="icon" name="Menu" opens="menu" popup={MenuPopup}>
          <Menu size={20} aria-hidden="true" />
        </PopupButton>
      </div>
    </header>
  );
}
