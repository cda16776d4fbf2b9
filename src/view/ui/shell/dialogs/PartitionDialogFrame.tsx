import { type ReactNode, useRef, useState } from "react";
import type { Address } from "../../../../base/ids.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { useCloseDialog, useServices } from "../../shared/hooks/appContext.ts";

interface PartitionDialogFrameProps {
  readonly description: string;
  readonly wide: boolean;
  /** The chosen sides. A partition needs at least two. */
  readonly groups: readonly (readonly Address[])[];
  /** Sentences that say what each side could still do. */
  readonly outlook: readonly string[];
  /** The controls that choose the sides. */
  readonly children: ReactNode;
}

/** The layout and buttons shared by the partition dialogs for single and sharded clusters. */
export function PartitionDialogFrame({ description, wide, groups, outlook, children }: PartitionDialogFrameProps) {
  const services = useServices();
  const close = useCloseDialog();
  const isWhole = groups.length < 2;
  const main = useRef<HTMLButtonElement>(null);
  // If the initial sides are valid, focus the confirm button so that Enter applies them.
  const [focus] = useState(isWhole ? undefined : main);
  const cut = async () => {
    if (await dispatchCommand(services, { kind: "partition", groups })) close();
  };
  return (
    <DialogFrame title="Partition the network" description={description} focus={focus} wide={wide}>
      {children}
      <div role="status">
        {isWhole ? (
          <FieldError>A partition needs at least two sides.</FieldError>
        ) : (
          outlook.map((sentence) => <p key={sentence}>{sentence}</p>)
        )}
      </div>
      <div className="line wrap last">
        <Button onClick={close}>Cancel</Button>
        <Button ref={main} kind="main" disabled={isWhole} onClick={() => void cut()}>
          Partition the network
        </Button>
      </div>
    </DialogFrame>
  );
}
