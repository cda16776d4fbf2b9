/** The menu with all actions that are not needed all the time, and the choice of the theme. */
import { Menu } from "@base-ui/react/menu";
import { Check } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { groupEntries, memberFactsOf } from "../../page/memberEntries.ts";
import { isAsking } from "../../store/course.ts";
import type { ThemeChoice } from "../../store/interfaceState.ts";
import { useServices, useView } from "../appContext.ts";
import { EntryWords } from "../controls/EntryWords.tsx";
import { MoreItem } from "../controls/MoreItem.tsx";
import type { PopupProps } from "../controls/PopupButton.tsx";
import { ActionItems, CheckItem, PopupMenu } from "../controls/PopupMenu.tsx";
import { useMedia } from "../useMedia.ts";
import { NARROW_WINDOW } from "../windows.ts";

const themes: readonly { readonly value: ThemeChoice; readonly label: string }[] = [
  { value: "light", label: "Light" },
  { value: "dark", label: "Dark" },
  { value: "system", label: "As the system" },
];

function ThemeItems() {
  const { store } = useServices();
  const theme = useView((state) => state.theme);
  return (
    <Menu.RadioGroup value={theme} onValueChange={(chosen: ThemeChoice) => store.setState({ theme: chosen })}>
      <Menu.GroupLabel className="menu-heading">Theme</Menu.GroupLabel>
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

/** The entries that change the members of the group, each with its cost. */
function GroupItems() {
  const services = useServices();
  const facts = useView(useShallow(memberFactsOf));
  const isHeld = useView((state) => state.failure !== undefined || isAsking(state));
  return groupEntries(facts).map(({ id, name, note, perform }) => (
    <Menu.Item key={id} className="menu-item" disabled={isHeld} onClick={() => void perform(services)}>
      <EntryWords name={name} note={note} />
    </Menu.Item>
  ));
}

/** The switch for single-letter shortcuts. */
function SingleKeysItem() {
  const { store } = useServices();
  const singleKeys = useView((state) => state.singleKeys);
  return (
    <CheckItem checked={singleKeys} onChange={(on) => store.setState({ singleKeys: on })}>
      Single keys
    </CheckItem>
  );
}

/** Ids of the menu's actions between the faults and the choice of the theme, in their order. */
const OTHERS = [
  ...["search", "answers", "spacetime", "map", "rules", "lessons", "present", "addScene", "ownLesson", "compare"],
  ...["databases", "share", "runs", "load"],
  ...["restartRun", "startAfresh", "endScript", "leaveLessons", "seed", "undo", "redo"],
];

/** The actions with which the menu of a phone begins, because its bar has no buttons for them. */
const FIRST_ON_PHONE = ["lessons", "share", "search", "map", "compare", "undo", "startAfresh"];

/** The menu that the menu button opens. */
export default function MenuPopup(props: PopupProps) {
  const openDialog = useView((state) => state.openDialog);
  const first = useMedia(NARROW_WINDOW) ? FIRST_ON_PHONE : [];
  return (
    <PopupMenu {...props}>
      <ActionItems ids={first} />
      {first.length === 0 ? null : <Menu.Separator className="menu-line" />}
      <ActionItems ids={["killLeader", "partition", "heal", "gameDay"]} />
      <GroupItems />
      <Menu.Separator className="menu-line" />
      <MoreItem>
        <ActionItems ids={OTHERS.filter((id) => !first.includes(id))} />
        <Menu.Separator className="menu-line" />
        <ThemeItems />
        <Menu.Separator className="menu-line" />
        <ActionItems ids={["showAll", "keys"]} />
        <SingleKeysItem />
        <Menu.Item className="menu-item" onClick={() => openDialog({ kind: "about" })}>
          About
        </Menu.Item>
      </MoreItem>
    </PopupMenu>
  );
}
