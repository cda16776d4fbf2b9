/** The View switcher's list. Each entry says what its view shows, or why the view is unavailable. */
import { Menu } from "@base-ui/react/menu";
import { Check } from "lucide-react";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { getViewName, VIEW_NAMES, VIEWS, type ViewName } from "../../../store/views.ts";
import { getUnavailableReason } from "../../shared/actions/actionAvailability.ts";
import { getViewAction, openView } from "../../shared/actions/mainViewActions.ts";
import { formatShortcut, getActionName } from "../../shared/actions/performAction.ts";
import { PANEL_ACTION_IDS } from "../../shared/actions/viewActions.ts";
import { useAction } from "../../shared/controls/ActionButton.tsx";
import { MenuItemLabel } from "../../shared/controls/MenuItemLabel.tsx";
import type { PopupProps } from "../../shared/controls/PopupButton.tsx";
import { ActionItems, CheckItem, PopupMenu } from "../../shared/controls/PopupMenu.tsx";
import { Submenu } from "../../shared/controls/Submenu.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import "./viewMenu.css";

function ViewItem({ name }: { readonly name: ViewName }): ReactNode {
  const services = useServices();
  const action = getViewAction(name);
  const unavailable = useViewState((state) => getUnavailableReason(action, state));
  const title = useViewState((state) => getActionName(action, state));
  const { view, description, key } = VIEWS[name];
  return (
    <Menu.RadioItem
      className="menu-item"
      value={name}
      disabled={unavailable !== undefined}
      closeOnClick
      onClick={() => void openView(services, view)}
    >
      <Menu.RadioItemIndicator className="view-menu-check" keepMounted>
        <Check size={16} aria-hidden="true" />
      </Menu.RadioItemIndicator>
      <MenuItemLabel name={title} note={unavailable ?? description} />
      {key === undefined ? null : <span className="menu-item-key">{formatShortcut(key)}</span>}
    </Menu.RadioItem>
  );
}

const ADVANCED_VIEWS: readonly ViewName[] = ["load", "backups", "drill"];

function ViewGroup({ label, names }: { readonly label: string; readonly names: readonly ViewName[] }): ReactNode {
  const currentView = useViewState(({ view }) => getViewName(view));
  return names.length === 0 ? null : (
    <Menu.RadioGroup className="view-menu" aria-label={label} value={currentView}>
      {names.map((name) => (
        <ViewItem key={name} name={name} />
      ))}
    </Menu.RadioGroup>
  );
}

/** The entries of the View menu, which the main menu repeats for toolbars that have no room for View. */
export function ViewItems(): ReactNode {
  const showsProtocolMarks = useViewState((state) => state.showsProtocolMarks);
  const marks = useAction("protocolMarks");
  const currentView = useViewState(({ view }) => getViewName(view));
  const otherViews = VIEW_NAMES.filter((name) => name !== currentView);
  const unavailable = useViewState(
    useShallow((state) => otherViews.filter((name) => getUnavailableReason(getViewAction(name), state) !== undefined)),
  );
  const advancedViews = otherViews.filter((name) => ADVANCED_VIEWS.includes(name) && !unavailable.includes(name));
  const common = VIEW_NAMES.filter((name) => !advancedViews.includes(name) && !unavailable.includes(name));
  return (
    <>
      <CheckItem checked={showsProtocolMarks} onChange={marks.perform}>
        {marks.name}
      </CheckItem>
      <Menu.Group className="stack two-columns gap-0" aria-label="Panels">
        <ActionItems ids={PANEL_ACTION_IDS} />
      </Menu.Group>
      <Menu.Separator className="menu-line" />
      <ViewGroup label="Views" names={common} />
      <Submenu name="More views">
        <ViewGroup label="Advanced views" names={advancedViews} />
        <ViewGroup label="Unavailable views" names={unavailable} />
      </Submenu>
    </>
  );
}

export default function ViewMenu(props: PopupProps): ReactNode {
  return (
    <PopupMenu {...props} align="start">
      <ViewItems />
    </PopupMenu>
  );
}
