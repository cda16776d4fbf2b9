import { lazyComponent } from "../../shared/controls/lazyComponent.tsx";
import { ShardSwitcher } from "./ShardSwitcher.tsx";
import "./bar.css";
import { ArrowLeft, Menu } from "lucide-react";
import { type ReactNode, useRef } from "react";
import { hidesVerdict, isScreenEnlarged } from "../../../store/lessons/lessonText.ts";
import { isPageView } from "../../../store/views.ts";
import { ActionButton } from "../../shared/controls/ActionButton.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useCollapseLevel } from "../../shared/controls/useCollapseLevel.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { ClusterButton } from "./ClusterButton.tsx";
import { ModeSelector } from "./ModeSelector.tsx";
import { Verdict } from "./Verdict.tsx";
import { ViewSwitcher } from "./ViewSwitcher.tsx";

const MenuPopup = lazyPopup("The menu", () => import("./MenuPopup.tsx"));
const PresenterTools = lazyComponent(
  "The presenter’s tools",
  () => import("../../teaching/presenter/PresenterTools.tsx"),
  { isQuiet: true },
);

/** Replaces the controls of the run while Compare or the drill hides it. */
function BackToClusterButton() {
  const openView = useViewState((state) => state.openView);
  return (
    <Button onClick={() => openView("stage")}>
      <ArrowLeft size={16} aria-hidden="true" />
      Back to the cluster
    </Button>
  );
}

/** The stages in which the toolbar collapses when it overflows. */
const COLLAPSE_LEVEL = { noWordmark: 1, noModes: 2, noLinks: 3, noView: 4, bare: 5 };

/** A narrow toolbar hides some buttons. Their actions remain available in the menus. */
export function Toolbar(): ReactNode {
  const cluster = useViewState((state) => state.config?.cluster);
  const view = useViewState((state) => state.view);
  const isFullPage = isPageView(view);
  const hasVerdict = useViewState((state) => !hidesVerdict(state)) && !isFullPage;
  const isEnlarged = useViewState(isScreenEnlarged);
  const bar = useRef<HTMLElement>(null);
  const content = useViewState(({ shard, sharded }) => [view, shard === undefined, sharded === undefined].join());
  const level = useCollapseLevel(bar, COLLAPSE_LEVEL.bare, `${content} ${hasVerdict} ${isEnlarged}`);
  const hasModes = level < COLLAPSE_LEVEL.noModes;
  const hasLinks = level < COLLAPSE_LEVEL.noLinks && !isEnlarged;
  const hasView = level < COLLAPSE_LEVEL.noView;
  const isMinimal = level >= COLLAPSE_LEVEL.bare;
  return (
    <header
      ref={bar}
      className="app-bar row"
      data-folded={hasView && !hasModes ? "" : undefined}
      data-tight={hasView ? undefined : ""}
      data-bare={isMinimal ? "" : undefined}
    >
      <h1 className={level < COLLAPSE_LEVEL.noWordmark ? "bar-wordmark bold" : "sr-only"}>Replicascope</h1>
      {isFullPage ? <BackToClusterButton /> : null}
      {cluster === undefined || isFullPage ? null : (
        <div className="bar-settings row">
          {hasModes ? <ModeSelector label="Replication mode" cluster={cluster} /> : null}
          <ClusterButton cluster={cluster} names={hasModes ? "size" : isMinimal ? "mode" : "modeAndSize"} />
        </div>
      )}
      {hasView ? <ViewSwitcher isCompact={view === "stage" || level > 0} /> : null}
      {isFullPage ? null : <ShardSwitcher isCompact={!hasView} />}
      {hasVerdict ? <Verdict /> : null}
      <div className="row gap-0 push-right">
        {hasLinks ? (
          <>
            <ActionButton id="view-drill" kind="quiet" aria-current={view === "drill" ? "page" : undefined}>
              Test my cluster
            </ActionButton>
            <ActionButton id="lessons" kind="quiet" name="Lessons" aria-haspopup="dialog">
              Lessons
            </ActionButton>
          </>
        ) : null}
        <PopupButton kind={hasView ? "quiet" : "icon"} name="Menu" popupKind="menu" popup={MenuPopup}>
          <Menu size={18} aria-hidden="true" />
          {hasView ? "Menu" : null}
        </PopupButton>
        {isEnlarged ? (
          <section className="row gap-0" aria-label="Presentation">
            <PresenterTools />
          </section>
        ) : null}
      </div>
    </header>
  );
}
