/** The frame of the panels, which is left of the picture or, on a phone, below it. */
import { ChevronDown, X } from "lucide-react";
import { type ComponentType, type FocusEvent, type ReactNode, useLayoutEffect, useRef } from "react";
import { selectPanel } from "../../../store/searchPanel.ts";
import type { PanelName } from "../../../store/uiState.ts";
import { ErrorBoundary } from "../../shared/controls/ErrorBoundary.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { lazyComponent } from "../../shared/controls/lazyComponent.tsx";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useView } from "../../shared/hooks/appContext.ts";
import "./panels.css";

const SearchPanel = lazyComponent("The search", () => import("./search/SearchPanel.tsx"));
const PanelMenu = lazyPopup("The list of panels", () => import("./PanelMenu.tsx"));

const PANELS: Readonly<Record<PanelName, { readonly title: string; readonly Body: ComponentType }>> = {
  search: { title: "Search", Body: SearchPanel },
  shop: { title: "Search", Body: SearchPanel },
  write: { title: "Write", Body: lazyComponent("The write form", () => import("./write/WritePanel.tsx")) },
  events: { title: "Events", Body: lazyComponent("The event list", () => import("./events/EventsPanel.tsx")) },
  settings: {
    title: "Settings",
    Body: lazyComponent("The settings panel", () => import("./settings/SettingsPanel.tsx")),
  },
};

export function SidePanel(): ReactNode {
  const { title, Body } = PANELS[useView(selectPanel)];
  const isOpen = useView((state) => state.sheetOpen);
  const close = useView((state) => state.closePanel);
  const side = useRef<HTMLElement>(null);
  /** The element that gets the focus back when the panel closes. */
  const opener = useRef<Element>(null);
  const onFocus = ({ relatedTarget }: FocusEvent): void => {
    if (relatedTarget !== null && side.current?.contains(relatedTarget) === false) opener.current = relatedTarget;
  };
  useLayoutEffect(() => {
    if (isOpen) return;
    const { current: from } = opener;
    opener.current = null;
    const { activeElement, body } = document;
    if (activeElement !== body && side.current?.contains(activeElement) !== true) return;
    if (from instanceof HTMLElement || from instanceof SVGElement) from.focus({ preventScroll: true });
  }, [isOpen]);
  const content = (
    <ErrorBoundary name="This panel">
      <Body />
    </ErrorBoundary>
  );
  return (
    <section ref={side} onFocus={onFocus} id="side" className="app-side" hidden={!isOpen} aria-label={`${title} panel`}>
      <IconButton className="panel-close" name="Close the panel" Icon={X} onClick={close} />
      {/* The other panels stay mounted while closed, so that a form keeps what the user has typed. */}
      {Body === SearchPanel ? (
        isOpen && content
      ) : (
        <>
          <div className="panel-title row fixed line-below">
            <h2 className="only-read">{title}</h2>
            <PopupButton className="large" kind="quiet" name={`${title}: switch panel`} opens="menu" popup={PanelMenu}>
              {title}
              <ChevronDown size="1em" aria-hidden="true" />
            </PopupButton>
          </div>
          <div key={title} className="panel-body grow relative scroller pad-y-2" tabIndex={-1}>
            {content}
          </div>
        </>
      )}
    </section>
  );
}
