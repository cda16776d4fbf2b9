/** The dropdown menu of a `PopupButton`, and menu items for registered actions. */

import { Menu } from "@base-ui/react/menu";
import { Check } from "lucide-react";
import type { ReactNode } from "react";
import type { ActionId } from "../actions/actionTypes.ts";
import { formatShortcut } from "../actions/performAction.ts";
import { useAction } from "./ActionButton.tsx";
import { FocusFirstMenuItem } from "./FocusFirstMenuItem.tsx";
import { MenuItemLabel } from "./MenuItemLabel.tsx";
import type { PopupProps } from "./PopupButton.tsx";

interface PopupMenuProps extends PopupProps {
  readonly align?: "start" | "end";
  readonly children: ReactNode;
}

/** The menu is rendered inside its button's landmark, so that screen readers find it there. */
export function PopupMenu({ isOpen, anchor, onOpen, viaKeyboard, align = "end", children }: PopupMenuProps) {
  return (
    <Menu.Root open={isOpen} onOpenChange={onOpen}>
      <Menu.Portal container={anchor.current?.closest<HTMLElement>("header, section")}>
        <Menu.Positioner className="popup-positioner" anchor={anchor} sideOffset={6} align={align}>
          <Menu.Popup className="popup menu" finalFocus={anchor}>
            <FocusFirstMenuItem isEnabled={viaKeyboard} />
            {children}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

interface ActionItemsProps {
  readonly ids: readonly ActionId[];
  /** Whether to show keyboard shortcuts. False on a phone. */
  readonly hasKeys?: boolean;
}

export function ActionItems({ ids, hasKeys = true }: ActionItemsProps) {
  return ids.map((id) => <ActionItem key={id} id={id} hasKeys={hasKeys} />);
}

interface CheckItemProps {
  readonly checked: boolean;
  readonly onChange: (isChecked: boolean) => void;
  readonly children: ReactNode;
}

/** A menu entry that switches something on and off. The menu stays open, to show the new state. */
export function CheckItem({ checked, onChange, children }: CheckItemProps) {
  return (
    <Menu.CheckboxItem className="menu-item" checked={checked} onCheckedChange={onChange}>
      {children}
      <Menu.CheckboxItemIndicator className="menu-item-key">
        <Check size={16} aria-hidden="true" />
      </Menu.CheckboxItemIndicator>
    </Menu.CheckboxItem>
  );
}

function ActionItem({ id, hasKeys }: { readonly id: ActionId; readonly hasKeys: boolean }) {
  const { action, name, isEnabled, unavailable, perform } = useAction(id);
  return (
    <Menu.Item className="menu-item" disabled={!isEnabled} onClick={perform}>
      <MenuItemLabel name={name} note={unavailable} />
      {action.key === undefined || !hasKeys ? null : (
        <span className="menu-item-key">{formatShortcut(action.key)}</span>
      )}
    </Menu.Item>
  );
}
