import { Menu } from "@base-ui/react/menu";
import { after, seconds } from "../../../base/units.ts";
import { SOUGHT } from "../../../model/protocol/session.ts";
import { playheadNow, runToNext, SOUGHT_WORDS, seekTo } from "../../page/travel.ts";
import { useServices } from "../appContext.ts";
import type { PopupProps } from "../controls/PopupButton.tsx";
import { ActionItems, PopupMenu } from "../controls/PopupMenu.tsx";

const LENGTHS = [
  { name: "One second on", length: seconds(1) },
  { name: "One minute on", length: seconds(60) },
  { name: "One hour on", length: seconds(3_600) },
] as const;

/** The menu "Run to…": the next event of a kind, or an instant that is a second, a minute or an hour later. */
export default function RunToMenu(props: PopupProps) {
  const services = useServices();
  return (
    <PopupMenu {...props} align="start">
      {SOUGHT.map((what) => (
        <Menu.Item key={what} className="menu-item" onClick={() => void runToNext(services, what)}>
          {SOUGHT_WORDS[what].name}
        </Menu.Item>
      ))}
      <Menu.Separator className="menu-line" />
      {LENGTHS.map(({ name, length }) => (
        <Menu.Item
          key={name}
          className="menu-item"
          onClick={() => void seekTo(services, after(playheadNow(services).now, length))}
        >
          {name}
        </Menu.Item>
      ))}
      <ActionItems ids={["turnBefore", "turnAfter", "jump", "branches"]} />
    </PopupMenu>
  );
}
