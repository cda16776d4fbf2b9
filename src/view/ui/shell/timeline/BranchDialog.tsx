/** Lists the run's branches in a dialog, for the menu and for phones. */

import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { useCloseDialog } from "../../shared/hooks/appContext.ts";
import { BranchList } from "./BranchList.tsx";

/** Closes before switching to another branch. */
export default function BranchDialog() {
  const close = useCloseDialog();
  return (
    <DialogFrame title="Branches of this run">
      <BranchList onGo={close} />
    </DialogFrame>
  );
}
