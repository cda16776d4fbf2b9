/** The side panel with five tabs: a column on a wide page, the lower half of the page on a phone. */
import { ChevronDown, ChevronUp, X } from "lucide-react";
import { type ComponentType, type FocusEvent, useLayoutEffect, useRef } from "react";
import { isShardOverview } from "../../../store/shardSelection.ts";
import type { PanelName } from "../../../store/uiState.ts";
import { ErrorBoundary } from "../../shared/controls/ErrorBoundary.tsx";
import { lazyComponent } from "../../shared/controls/lazyComponent.tsx";
import { moveFocus } from "../../shared/controls/moveFocus.ts";
import { useServices, useView } from "../../shared/hooks/appContext.ts";
import "./panels.css";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { SearchPanel } from "./search/SearchPanel.tsx";

/** Panels whose code is loaded when they are opened. The page starts with the search panel. */
const ShopPanel = lazyComponent("The shop", () => import("./shop/ShopPanel.tsx"));
const ShardSearch = lazyComponent("The search across shards", () => import("./search/ShardSearch.tsx"));
const ShardShop = lazyComponent("The sharded shop", () => import("./shop/ShardShop.tsx"));
const WritePanel = lazyComponent("The write form", () => import("./write/WritePanel.tsx"));
const EventsPanel = lazyComponent("The event list", () => import("./events/EventsPanel.tsx"));
const SettingsPanel = lazyComponent("The settings panel", () => import("./settings/SettingsPanel.tsx"));

const tabs: readonly { readonly value: PanelName; readonly label: string }[] = [
  { value: "search", label: "Search" },
  { value: "shop", label: "Shop" },
  { value: "write", label: "Write" },
  { value: "events", label: "Events" },
  { value: "settings", label: "Settings" },
];

const bodies: Readonly<Record<PanelName, ComponentType>> = {
  search: SearchPanel,
  shop: ShopPanel,
  write: WritePanel,
  events: EventsPanel,
  settings: SettingsPanel,
};

interface SidePanelProps {
  readonly isTall: boolean;
  readonly onTall: (tall: boolean) => void;
}

export function SidePanel({ isTall, onTall }: SidePanelProps) {
  const { store } = useServices();
  const panel = useView((state) => state.panel);
  const isOpen = useView((state) => state.sheetOpen);
  const setPanel = useView((state) => state.setPanel);
  const close = () => store.setState({ sheetOpen: false });
  // The shard overview supports only the Search and Shop tabs.
  const isOfShards = useView(isShardOverview);
  const isShop = panel === "shop";
  const Body = !isOfShards ? bodies[panel] : isShop ? ShardShop : ShardSearch;
  const offered = isOfShards ? tabs.slice(0, 2) : tabs;
  const chosen = !isOfShards || isShop ? panel : "search";
  const side = useRef<HTMLElement>(null);
  /** The element that gets the focus back when the panel closes. */
  const opener = useRef<Element>(null);
  const onFocus = ({ relatedTarget }: FocusEvent) => {
    if (relatedTarget !== null && side.current?.contains(relatedTarget) === false) opener.current = relatedTarget;
  };
  useLayoutEffect(() => {
    const { current: from } = opener;
    if (isOpen || side.current?.contains(document.activeElement) !== true) return;
    if (from instanceof HTMLElement || from instanceof SVGElement) from.focus({ preventScroll: true });
  }, [isOpen]);
  return (
    <aside
      ref={side}
      onFocus={onFocus}
      id="side"
      className="app-side"
      data-open={isOpen ? "" : undefined}
      hidden={!isOpen}
      aria-label="Search, shop, write, events, settings"
    >
      <div className="panel column grow low">
        <div className="row gap-0 fixed line-below">
          <div className="grow narrow line gap-1" role="tablist" tabIndex={-1} aria-label="Panel" onKeyDown={moveFocus}>
            {offered.map(({ value, label }) => (
              <button
                key={value}
                type="button"
                role="tab"
                id={`panel-tab-${value}`}
                className="panel-tab quiet to-middle"
                aria-selected={value === chosen}
                aria-controls={value === chosen ? "panel-body" : undefined}
                tabIndex={value === chosen ? 0 : -1}
                onClick={() => setPanel(value)}
              >
                {label}
              </button>
            ))}
          </div>
          <IconButton
            className="panel-tall"
            name="Expand the panel"
            Icon={isTall ? ChevronDown : ChevronUp}
            size={20}
            aria-pressed={isTall}
            onClick={() => onTall(!isTall)}
          />
          <IconButton name="Close the panel" Icon={X} size={20} onClick={close} />
        </div>
        <div
          key={`${isOfShards} ${chosen}`}
          id="panel-body"
          className="panel-body grow relative scroller pad-y-3 pad-x-3"
          role="tabpanel"
          aria-labelledby={`panel-tab-${chosen}`}
          tabIndex={-1}
        >
          <ErrorBoundary name="This panel">
            <Body />
          </ErrorBoundary>
        </div>
      </div>
    </aside>
  );
}
