/** The frame of the panels, which is left of the picture or, on a phone, below it. */

import { ArrowLeft, ChevronDown, Maximize2, Minimize2, X } from "lucide-react";
import { type ComponentType, type FocusEvent, type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { selectInspected } from "../../../store/inspection/inspectorPanel.ts";
import type { PanelName } from "../../../store/layout/layoutState.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import { ErrorBoundary } from "../../shared/controls/ErrorBoundary.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { lazyComponent } from "../../shared/controls/lazyComponent.tsx";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import "./panels.css";

const SearchPanel = lazyComponent("The search", () => import("./search/SearchPanel.tsx"));
const WritePanel = lazyComponent("The write form", () => import("./following/WritePanel.tsx"));
const PartitionPanel = lazyComponent("The partition form", () => import("./PartitionPanel.tsx"));
const InspectorPanel = lazyComponent("The inspector", () => import("./inspection/InspectorPanel.tsx"));
const PanelMenu = lazyPopup("The list of panels", () => import("./PanelMenu.tsx"));

const PANELS: Readonly<Record<PanelName, { readonly title: string; readonly Body: ComponentType }>> = {
  search: { title: "Search", Body: SearchPanel },
  write: { title: "Write", Body: WritePanel },
  events: { title: "Events", Body: lazyComponent("The event list", () => import("./events/EventsPanel.tsx")) },
  settings: {
    title: "Settings",
    Body: lazyComponent("The settings panel", () => import("./settings/SettingsPanel.tsx")),
  },
};

export function SidePanel(): ReactNode {
  const { store } = useServices();
  const { title, Body } = PANELS[useViewState((state) => (isShardOverview(state) ? "search" : state.panel))];
  const isPartition = useViewState(({ panelCover }) => panelCover?.kind === "partitionForm");
  const inspected = useViewState(selectInspected);
  const isCovered = isPartition || inspected !== undefined;
  const isOpen = useViewState(({ layout }) => layout.sidePanel !== undefined);
  const returnsToPanel = useViewState(({ panelMode }) => panelMode !== "closed") && inspected !== undefined;
  const close = (): void => (isCovered ? store.getState().uncoverPanel() : store.getState().closePanel());
  const [isEnlarged, setEnlarged] = useState(false);
  if (isEnlarged && !isOpen) setEnlarged(false);
  const side = useRef<HTMLElement>(null);
  /** The element that gets the focus back when the panel closes. */
  const opener = useRef<Element>(null);
  const onFocus = ({ relatedTarget }: FocusEvent): void => {
    if (relatedTarget !== null && side.current?.contains(relatedTarget) === false) opener.current = relatedTarget;
  };
  const wasCovered = useRef(false);
  useLayoutEffect(() => {
    const hasClosed = !isOpen || (wasCovered.current && !isCovered);
    wasCovered.current = isCovered;
    if (!hasClosed) return;
    const { current: from } = opener;
    if (!isOpen) opener.current = null;
    const { activeElement, body } = document;
    if (activeElement !== body && side.current?.contains(activeElement) !== true) return;
    if (from instanceof HTMLElement || from instanceof SVGElement) from.focus({ preventScroll: true });
    if (isOpen && document.activeElement === body) side.current?.querySelector("button")?.focus();
  }, [isOpen, isCovered]);
  const content = (
    <ErrorBoundary name="This panel">
      <Body />
    </ErrorBoundary>
  );
  return (
    <section
      ref={side}
      onFocus={onFocus}
      id="side"
      className="app-side"
      hidden={!isOpen}
      data-stepping={inspected || (isOpen && Body === WritePanel && !isPartition) ? "" : undefined}
      data-enlarged={isEnlarged ? "" : undefined}
      aria-label={isPartition ? "Partition the network" : inspected ? "Inspector" : `${title} panel`}
    >
      <IconButton
        className="panel-close"
        name={returnsToPanel ? `Back to ${title}` : "Close the panel"}
        Icon={returnsToPanel ? ArrowLeft : X}
        onClick={close}
      />
      <IconButton
        className="panel-enlarge"
        name={isEnlarged ? "Shrink the panel" : "Enlarge the panel"}
        Icon={isEnlarged ? Minimize2 : Maximize2}
        onClick={() => setEnlarged(!isEnlarged)}
      />
      {isCovered ? (
        <ErrorBoundary name="This panel">
          {inspected ? <InspectorPanel target={inspected} /> : <PartitionPanel />}
        </ErrorBoundary>
      ) : null}
      {/* The other panels stay mounted while closed, so that a form keeps what the user has typed. */}
      {Body === SearchPanel ? (
        isOpen && !isCovered && content
      ) : Body === WritePanel ? (
        <div className="panel-content" hidden={isCovered}>
          {content}
        </div>
      ) : (
        <div className="panel-content" hidden={isCovered}>
          <div className="panel-title row flex-none border-below">
            <h2 className="sr-only">{title}</h2>
            <PopupButton
              className="large"
              kind="quiet"
              name={`${title}: switch panel`}
              popupKind="menu"
              popup={PanelMenu}
            >
              {title}
              <ChevronDown size="1em" aria-hidden="true" />
            </PopupButton>
          </div>
          <div key={title} className="panel-body grow relative scroll-y pad-y-2" tabIndex={-1}>
            {content}
          </div>
        </div>
      )}
    </section>
  );
}
