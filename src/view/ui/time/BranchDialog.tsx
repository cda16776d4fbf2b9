import { DialogFrame } from "../controls/DialogFrame.tsx";
import { BranchList } from "./BranchList.tsx";

/** The dialog with the branches of the run, for the menu and for phones. It closes before another branch opens. */
export default function BranchDialog({ onClose }: { readonly onClose: () => void }) {
  return (
    <DialogFrame title="Branches of this run" onClose={onClose}>
      <BranchList onGo={onClose} />
    </DialogFrame>
  );
}
