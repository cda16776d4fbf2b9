/** A popover with the stage's full legend, including the entries that overflow its two lines. */
import { Popover } from "@base-ui/react/popover";
import type { ReactNode } from "react";
import type { PopupProps } from "../../../shared/controls/PopupButton.tsx";

export default function LegendPopup({ isOpen, anchor, onOpen, entries }: PopupProps & { readonly entries: ReactNode }) {
  return (
    <Popover.Root open={isOpen} onOpenChange={onOpen}>
      <Popover.Portal container={anchor.current?.closest("main")}>
        <Popover.Positioner className="popup-positioner" anchor={anchor} sideOffset={8} align="start" side="top">
          <Popover.Popup className="popup pad-y-3 pad-x-3" finalFocus={anchor}>
            <Popover.Title className="strong">Full legend</Popover.Title>
            <ul className="stage-entries small muted">{entries}</ul>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}
