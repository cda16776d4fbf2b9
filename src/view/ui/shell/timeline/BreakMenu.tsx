/** The "Faults" menu, for timelines that have no space for the buttons of faults and time navigation. */
import { Menu } from "@base-ui/react/menu";
import type { PopupProps } from "../../shared/controls/PopupButton.tsx";
import { ActionItems, PopupMenu } from "../../shared/controls/PopupMenu.tsx";

export default function BreakMenu(props: PopupProps) {
  return (
    <PopupMenu {...props}>
      <ActionItems hasKeys={false} ids={["killLeader", "partition", "heal", "gameDay"]} />
      <Menu.Separator className="menu-line" />
      <ActionItems hasKeys={false} ids={["turnBefore", "turnAfter", "jump", "backToNow", "branches"]} />
    </PopupMenu>
  );
}
