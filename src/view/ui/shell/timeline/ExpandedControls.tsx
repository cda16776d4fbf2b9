/** The two rows of controls that the expanded timeline adds. */
import { ChevronFirst, ChevronLast, RotateCcw } from "lucide-react";
import { ActionButton } from "../../shared/controls/ActionButton.tsx";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import type { AxisStore } from "./axisStore.ts";
import { RunHashLabel } from "./RunHashLabel.tsx";
import { SpeedSlider } from "./SpeedControls.tsx";
import { TimeRangeControls } from "./TimeRangeControls.tsx";

const RunToMenu = lazyPopup("The “Run to” menu", () => import("./RunToMenu.tsx"));
const BranchPopup = lazyPopup("The branch list", () => import("./BranchPopup.tsx"));

/** The button that opens the list of the run's branches. It shows their number when there are several. */
function Branches() {
  const branchCount = useViewState((state) => state.branches.length);
  const current = useViewState((state) => state.currentBranch.name);
  const name = branchCount === 0 ? `Branches: ${current}` : `Branches: ${current}, ${branchCount + 1} in total`;
  return (
    <PopupButton kind="quiet" name={name} popupKind="dialog" popup={BranchPopup}>
      <span className="time-branches relative" data-count={branchCount === 0 ? undefined : branchCount + 1}>
        Branches
      </span>
    </PopupButton>
  );
}

export default function ExpandedControls({ axis }: { readonly axis: AxisStore }) {
  return (
    <div className="foot-more">
      <div className="row gap-0">
        <ActionButton id="restartRun" kind="icon">
          <RotateCcw size={18} aria-hidden="true" />
        </ActionButton>
        <ActionButton id="turnBefore" kind="icon">
          <ChevronFirst size={18} aria-hidden="true" />
        </ActionButton>
        <ActionButton id="turnAfter" kind="icon">
          <ChevronLast size={18} aria-hidden="true" />
        </ActionButton>
        <PopupButton kind="quiet" popupKind="menu" popup={RunToMenu}>
          Run to…
        </PopupButton>
        <SpeedSlider />
      </div>
      <div className="row gap-0">
        <Branches />
        <TimeRangeControls axis={axis} />
        <RunHashLabel />
      </div>
    </div>
  );
}
