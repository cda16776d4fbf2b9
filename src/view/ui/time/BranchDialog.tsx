import { useCloseDialog } from "../appContext.ts";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { BranchList } from "./BranchList.tsx";

/** The dialog with the branches of the run, for the menu and for phones. It closes before another branch opens. */
export default function BranchDialog() {
  const close = useCloseDialog();
  return (
    <DialogFrame title="Branches of this run">
      <BranchList onGo={close} />
    </DialogFrame>
  );
}
