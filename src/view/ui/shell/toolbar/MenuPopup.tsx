/** The main menu. Sharing, views and lessons come first, and everything else is grouped in submenus. */

import { Menu } from "@base-ui/react/menu";
import { Check } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import {
  buildClusterMembershipItems,
  selectMembershipMenuState,
} from "../../../controllers/membership/membershipMenu.ts";
import { isAwaitingGuess } from "../../../store/lessons/lessonProgress.ts";
import type { ThemeChoice } from "../../../store/preferences/preferenceState.ts";
import { MenuItemLabel } from "../../shared/controls/MenuItemLabel.tsx";
import type { PopupProps } from "../../shared/controls/PopupButton.tsx";
import { ActionItems, CheckItem, PopupMenu } from "../../shared/controls/PopupMenu.tsx";
import { Submenu } from "../../shared/controls/Submenu.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { ViewItems } from "./ViewMenu.tsx";

const themes: readonly { readonly value: ThemeChoice; readonly label: string }[] = [
  { value: "light", label: "Light" },
  { value: "dark", label: "Dark" },
  { value: "system", label: "System theme" },
];

function ThemeItems() {
  const { store } = useServices();
  const theme = useViewState((state) => state.theme);
  return (
    <Menu.RadioGroup value={theme} onValueChange={(choice: ThemeChoice) => store.getState().chooseTheme(choice)}>
      {themes.map(({ value, label }) => (
        <Menu.RadioItem key={value} className="menu-item" value={value} closeOnClick>
          {label}
          <Menu.RadioItemIndicator className="menu-item-key">
            <Check size={16} aria-hidden="true" />
          </Menu.RadioItemIndicator>
        </Menu.RadioItem>
      ))}
    </Menu.RadioGroup>
  );
}

/** Menu items for membership changes, each with a note on its cost. */
function MembershipItems() {
  const services = useServices();
  const facts = useViewState(useShallow(selectMembershipMenuState));
  const isHeld = useViewState((state) => state.runError !== undefined || isAwaitingGuess(state));
  return buildClusterMembershipItems(facts).map(({ id, name, note, perform }) => (
    <Menu.Item key={id} className="menu-item" disabled={isHeld} onClick={() => void perform(services)}>
      <MenuItemLabel name={name} note={note} />
    </Menu.Item>
  ));
}

/** The switch for single-letter shortcuts. */
function SingleKeysItem() {
  const { store } = useServices();
  const hasSingleKeyShortcuts = useViewState((state) => state.hasSingleKeyShortcuts);
  return (
    <CheckItem checked={hasSingleKeyShortcuts} onChange={(isOn) => store.getState().allowSingleKeyShortcuts(isOn)}>
      Single-key shortcuts
    </CheckItem>
  );
}

function Separator() {
  return <Menu.Separator className="menu-line" />;
}

export default function MenuPopup(props: PopupProps) {
  const isInLesson = useViewState(({ scenario }) => scenario !== undefined);
  return (
    <PopupMenu {...props}>
      <ActionItems ids={["palette", "share"]} />
      <Submenu name="View">
        <ViewItems />
      </Submenu>
      <ActionItems ids={["timeline"]} />
      <Separator />
      <ActionItems ids={["view-drill", "lessons", "present"]} />
      {isInLesson ? <ActionItems ids={["leaveLessons"]} /> : null}
      <Separator />
      <Submenu name="Faults">
        <ActionItems ids={["killLeader", "partition", "heal", "gameDay"]} />
      </Submenu>
      <Submenu name="Cluster">
        <ActionItems ids={["cluster", "kind", "settings", "guarantees"]} />
        <Separator />
        <ActionItems ids={["powerOff", "powerOn"]} />
        <Separator />
        <MembershipItems />
        <ActionItems ids={["databases"]} />
      </Submenu>
      <Submenu name="Data">
        <ActionItems ids={["search", "answers", "load"]} />
      </Submenu>
      <Submenu name="Theme">
        <ThemeItems />
      </Submenu>
      <Submenu name="Run">
        <ActionItems ids={["restartRun", "startAfresh", "seed", "endScript"]} />
        <Separator />
        <ActionItems ids={["rushHour", "badImport"]} />
        <Separator />
        <ActionItems ids={["runs"]} />
        <Separator />
        <ActionItems ids={["addScene", "ownLesson"]} />
      </Submenu>
      <Separator />
      <ActionItems ids={["undo", "redo"]} />
      <Submenu name="Glossary and help">
        <ActionItems ids={["keys"]} />
        <SingleKeysItem />
        <ActionItems ids={["glossary", "about"]} />
      </Submenu>
    </PopupMenu>
  );
}
