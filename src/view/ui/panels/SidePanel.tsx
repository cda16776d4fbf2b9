/** The side panel with five tabs: a column on a wide page, the lower half of the page on a phone. */
import { ChevronDown, ChevronUp, X } from "lucide-react";
import { type ComponentType, type FocusEvent, useLayoutEffect, useRef } from "react";
import type { PanelName } from "../../store/interfaceState.ts";
import { showsShards } from "../../store/shownShard.ts";
import { useServices, useView } from "../appContext.ts";
import { Boundary } from "../controls/Boundary.tsx";
import { moveFocus } from "../controls/moveFocus.ts";
import { part } from "../controls/part.tsx";
import "./panels.css";
import { IconButton } from "../controls/IconButton.tsx";
import { SearchPanel } from "./search/SearchPanel.tsx";

/** Panels whose code is loaded when they are opened. The page starts with the search panel. */
const ShopPanel = part("The shop", () => import("./shop/ShopPanel.tsx"));
const ShardSearch = part("The search in all shards", () => import("../shards/ShardSearch.tsx"));
const ShardShop = part("The shop of all shards", () => import("../shards/ShardShop.tsx"));
const WritePanel = part("The form for writes", () => import("./write/WritePanel.tsx"));
const EventsPanel = part("The list of events", () => import("./events/EventsPanel.tsx"));
const SettingsPanel = part("The panel of settings", () => import("./settings/SettingsPanel.tsx"));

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
  // While all shards are shown, only two tabs are about all of them.
  const isOfShards = useView(showsShards);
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
            name="Taller panel"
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
          <Boundary name="This panel">
            <Body />
          </Boundary>
        </div>
      </div>
    </aside>
  );
}
