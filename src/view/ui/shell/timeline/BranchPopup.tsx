/** Lists the run's branches in a popover above the branch button. */
import { Popover } from "@base-ui/react/popover";
import { GitBranch } from "lucide-react";
import type { PopupProps } from "../../shared/controls/PopupButton.tsx";
import { BranchList } from "./BranchList.tsx";

export default function BranchPopup({ isOpen, anchor, onOpen }: PopupProps) {
  return (
    <Popover.Root open={isOpen} onOpenChange={onOpen}>
      <Popover.Portal container={anchor.current?.closest("section")}>
        <Popover.Positioner className="popup-positioner" anchor={anchor} sideOffset={8} align="start" side="top">
          <Popover.Popup className="popup pad-y-3 pad-x-3" finalFocus={anchor}>
            <Popover.Title className="pad-y-1 row medium">
              <GitBranch size={16} aria-hidden="true" /> Branches of this run
            </Popover.Title>
            <BranchList onGo={() => onOpen(false)} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}
