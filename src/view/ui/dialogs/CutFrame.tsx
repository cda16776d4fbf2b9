import { type ReactNode, useRef, useState } from "react";
import type { Address } from "../../../base/ids.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { useCloseDialog, useServices } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { FieldProblem } from "../controls/Field.tsx";

interface CutFrameProps {
  readonly description: string;
  readonly wide: boolean;
  /** The sides that are chosen. With fewer than two, nothing can be cut. */
  readonly groups: readonly (readonly Address[])[];
  /** Sentences about the things that each side could still do. */
  readonly outlook: readonly string[];
  /** The controls that choose the sides. */
  readonly children: ReactNode;
}

/** The dialog that cuts the network, of a cluster or of a store of shards. */
export function CutFrame({ description, wide, groups, outlook, children }: CutFrameProps) {
  const services = useServices();
  const close = useCloseDialog();
  const isWhole = groups.length < 2;
  const main = useRef<HTMLButtonElement>(null);
  // Enter cuts the network with the first choice of sides, if that is possible.
  const [focus] = useState(isWhole ? undefined : main);
  const cut = async () => {
    if (await giveCommand(services, { kind: "partition", groups })) close();
  };
  return (
    <DialogFrame title="Cut the network" description={description} focus={focus} wide={wide}>
      {children}
      <div role="status">
        {isWhole ? (
          <FieldProblem>Everyone is on one side: nothing would be cut.</FieldProblem>
        ) : (
          outlook.map((sentence) => <p key={sentence}>{sentence}</p>)
        )}
      </div>
      <div className="line wrap last">
        <Button onClick={close}>Cancel</Button>
        <Button ref={main} kind="main" disabled={isWhole} onClick={() => void cut()}>
          Cut the network
        </Button>
      </div>
    </DialogFrame>
  );
}
