import { type ReactNode, useRef } from "react";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { useCloseDialog } from "../../shared/hooks/appContext.ts";
import { PartitionForm } from "../partition/PartitionForm.tsx";

/** The partition form where the side panel has no place. */
export function PartitionDialog(): ReactNode {
  const close = useCloseDialog();
  const confirmButton = useRef<HTMLButtonElement>(null);
  return (
    <DialogFrame title="Partition the network" focus={confirmButton} wide>
      <PartitionForm confirmButton={confirmButton} onClose={close} />
    </DialogFrame>
  );
}
