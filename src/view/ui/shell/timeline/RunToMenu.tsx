/** The "Run to…" menu: skips to the next event of a chosen kind, or ahead by a second, minute or hour. */
import { Menu } from "@base-ui/react/menu";
import { seconds } from "../../../../base/units.ts";
import { SEEKABLE_EVENTS } from "../../../../model/protocol/session.ts";
import { runFor, runToNextEvent, SEEK_TARGET_LABELS } from "../../../controllers/timeline/seek.ts";
import { selectHasController } from "../../../store/clusterKind.ts";
import type { PopupProps } from "../../shared/controls/PopupButton.tsx";
import { ActionItems, PopupMenu } from "../../shared/controls/PopupMenu.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

const SKIP_DURATIONS = [
  { name: "One second ahead", length: seconds(1) },
  { name: "One minute ahead", length: seconds(60) },
  { name: "One hour ahead", length: seconds(3_600) },
] as const;

export default function RunToMenu(props: PopupProps) {
  const services = useServices();
  const inapplicable = useViewState(selectHasController) ? "election" : "decision";
  return (
    <PopupMenu {...props} align="start">
      {SEEKABLE_EVENTS.filter((eventKind) => eventKind !== inapplicable).map((eventKind) => (
        <Menu.Item key={eventKind} className="menu-item" onClick={() => void runToNextEvent(services, eventKind)}>
          {SEEK_TARGET_LABELS[eventKind].name}
        </Menu.Item>
      ))}
      <Menu.Separator className="menu-line" />
      {SKIP_DURATIONS.map(({ name, length }) => (
        <Menu.Item key={name} className="menu-item" onClick={() => void runFor(services, length)}>
          {name}
        </Menu.Item>
      ))}
      <ActionItems ids={["turnBefore", "turnAfter", "jump", "branches"]} />
    </PopupMenu>
  );
}
