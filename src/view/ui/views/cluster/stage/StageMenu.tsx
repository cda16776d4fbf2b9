/** The menu of actions for a replica, a link, a client, a region or the controller. */

import { Menu } from "@base-ui/react/menu";
import { useId, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { displayName } from "../../../../names/shownNames.ts";
import type { ReplicaSummary } from "../../../../store/runState.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { NARROW_VIEWPORT } from "../../../shared/browser/breakpoints.ts";
import { FocusFirstMenuItem } from "../../../shared/controls/FocusFirstMenuItem.tsx";
import { MenuItemLabel } from "../../../shared/controls/MenuItemLabel.tsx";
import { Submenu } from "../../../shared/controls/Submenu.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../../shared/hooks/useMediaQuery.ts";
import type { FigureSelection, FigureTarget } from "../gestures/figureInput.ts";
import { buildControllerMenu } from "./controllerMenu.ts";
import { buildClientMenu, buildLinkMenu } from "./linkMenu.ts";
import type { MenuEntry, MenuGroup } from "./menuEntry.ts";
import { buildRegionMenu, describeRegion } from "./regionMenu.ts";
import { buildReplicaMenu } from "./replicaMenu.ts";

/** The menu entries for the selected element. `frame` is the frame in which it was selected. */
function menuFor(selection: FigureSelection, state: ViewState, frame: Frame | undefined): readonly MenuGroup[] {
  switch (selection.kind) {
    case "replica":
      return buildReplicaMenu(selection.replicaId, state, frame);
    case "link":
      return buildLinkMenu(selection.from, selection.to, state, frame);
    case "region":
      return buildRegionMenu(selection.name, state);
    case "controller": {
      const replicas = state.replicas.map(({ replicaId }) => replicaId);
      return frame?.controller ? buildControllerMenu(frame.controller, state, replicas) : [];
    }
    case "client":
      return buildClientMenu(selection.clientId, state);
  }
}

/** The name of the selected element, for the heading of the menu. */
function selectionName(selection: FigureSelection): string {
  switch (selection.kind) {
    case "replica":
      return displayName(selection.replicaId);
    case "link":
      return `${displayName(selection.from)} – ${displayName(selection.to)}`;
    case "region":
      return selection.name;
    case "controller":
      return "the controller";
    case "client":
      return displayName(selection.clientId);
  }
}

interface StageMenuProps {
  readonly target: FigureTarget;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

/**
 * The menu for `target`, at the pointer or beside the element. For screen readers it belongs to the stage, but it may
 * extend beyond it.
 */
export default function StageMenu({ target, isOpen, onClose }: StageMenuProps) {
  const { store, frames } = useServices();
  // The menu entries depend only on these parts of the state, so React renders again only when one of them changes.
  useViewState(
    useShallow(({ replicas, disconnectedLinks, config, membership, clients, isPlaying }) => ({
      states: replicas.map(menuStateOf).join(),
      controller: frames.latest?.controller?.status,
      members: frames.latest?.controller?.group?.members.map(({ status }) => status).join(),
      disconnectedLinks,
      config,
      membership,
      clients,
      isPlaying,
    })),
  );
  const { selection, element, point } = target;
  const entries = menuFor(selection, store.getState(), frames.latest);
  const anchor = useMemo(() => anchorOf(target), [target]);
  const name = selectionName(selection);
  return (
    <MenuEntryList
      name={name}
      description={selection.kind === "region" ? describeRegion(selection.name, store.getState()) : undefined}
      entries={entries}
      element={element}
      anchor={anchor}
      isOpen={isOpen}
      onClose={onClose}
      viaKeyboard={point === undefined}
    />
  );
}

interface EntryListProps extends Omit<StageMenuProps, "target"> {
  /** The name of the thing that the entries affect. */
  readonly name: string;
  readonly description?: string | undefined;
  readonly entries: readonly MenuGroup[];
  /** The element that opened the menu, and gets the focus back afterwards. */
  readonly element: HTMLElement | SVGElement;
  /** The place beside which the menu appears. */
  readonly anchor: Element | { readonly getBoundingClientRect: () => DOMRect };
  readonly viaKeyboard: boolean;
}

export function MenuEntryList({
  name,
  description,
  entries,
  element,
  anchor: anchorElement,
  viaKeyboard,
  isOpen,
  onClose,
}: EntryListProps) {
  const descriptionId = useId();
  const isPhone = useMediaQuery(NARROW_VIEWPORT);
  const anchor = isPhone ? PAGE_BOTTOM_ANCHOR : anchorElement;
  return (
    <Menu.Root open={isOpen} onOpenChange={(isNowOpen) => !isNowOpen && onClose()} modal={false}>
      <Menu.Portal container={element.closest("main")}>
        <Menu.Positioner
          anchor={anchor}
          positionMethod="fixed"
          side={isPhone ? "top" : "right"}
          align="center"
          sideOffset={6}
          className="popup-positioner"
        >
          <Menu.Popup
            className="popup menu stage-menu"
            aria-label={`Actions for ${name}`}
            aria-describedby={description && descriptionId}
            finalFocus={() => {
              element.focus({ preventScroll: true });
              return false;
            }}
          >
            <FocusFirstMenuItem isEnabled={viaKeyboard} />
            <div className="bold pad-y-1 pad-x-3" aria-hidden="true">
              {name}
            </div>
            {description === undefined ? null : (
              <p id={descriptionId} className="stage-menu-description pad-y-1 pad-x-3 border-below" aria-hidden="true">
                {description}
              </p>
            )}
            <Groups groups={entries} />
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

/** Groups of entries, each below a line unless it is the first of the menu. */
function Groups({ groups }: { readonly groups: readonly MenuGroup[] }) {
  return groups.map((group, index) => (
    <div key={group[0]?.id ?? index} className={index === 0 ? "pad-y-1" : "pad-y-1 border-above"}>
      {group.map((entry) => (
        <EntryItem key={entry.id} entry={entry} />
      ))}
    </div>
  ));
}

/** The parts of a replica's state that decide which entries its menu has, as one text. */
function menuStateOf({ replicaId, alive, role, conditions }: ReplicaSummary): string {
  return JSON.stringify([replicaId, alive ? role : "down", conditions]);
}

function EntryItem({ entry: { name, note, unavailableReason, key, choices, perform } }: { readonly entry: MenuEntry }) {
  const services = useServices();
  if (choices === undefined || choices.length === 0) {
    return (
      <Menu.Item
        className="menu-item justify-between wrap-anywhere"
        disabled={choices !== undefined || unavailableReason !== undefined}
        onClick={() => void perform?.(services)}
      >
        <MenuItemLabel name={name} note={unavailableReason ?? note} />
        {key === undefined ? null : (
          <span className="menu-item-key faint" aria-hidden="true">
            {key}
          </span>
        )}
      </Menu.Item>
    );
  }
  return (
    <Submenu name={name}>
      {choices.map((choice) => (
        <EntryItem key={choice.id} entry={choice} />
      ))}
    </Submenu>
  );
}

/** On a phone there is no space beside an element, so the menu opens at the bottom, within reach of the thumb. */
const PAGE_BOTTOM_ANCHOR = { getBoundingClientRect: () => new DOMRect(0, innerHeight, innerWidth, 0) };

/**
 * The position of the menu: beside the figure, or at the clicked point of a link (the middle when
 * it was selected with the keyboard).
 */
function anchorOf({ selection, element, point }: FigureTarget) {
  if (selection.kind !== "link") return element;
  return {
    getBoundingClientRect: () => {
      const box = element.getBoundingClientRect();
      const { x, y } = point ?? { x: box.x + box.width / 2, y: box.y + box.height / 2 };
      return new DOMRect(x, y, 0, 0);
    },
  };
}
