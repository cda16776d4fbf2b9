import { type ReactNode, type Ref, useEffect, useState } from "react";
import type { Address } from "../../../../base/ids.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import "./partitionForm.css";

export interface PartitionFormProps {
  /** Set only while the sides are valid. The frame focuses the button, so that Enter applies them. */
  readonly confirmButton: Ref<HTMLButtonElement>;
  readonly onClose: () => void;
}

interface LayoutProps extends PartitionFormProps {
  /** The chosen sides. A partition needs at least two. */
  readonly groups: readonly (readonly Address[])[];
  /** Sentences that say what each side could still do. They are hidden at first, so that a class can predict them. */
  readonly forecast: readonly string[];
  /** The controls that choose the sides. */
  readonly children: ReactNode;
}

/** The layout and buttons shared by the partition forms for single and sharded clusters. */
export function PartitionFormLayout({ groups, forecast, confirmButton, onClose, children }: LayoutProps): ReactNode {
  const services = useServices();
  const isOneGroup = groups.length < 2;
  const [showsForecast, setShowsForecast] = useState(false);
  const { planPartition } = services.store.getState();
  useEffect(() => planPartition(groups), [planPartition, groups]);
  useEffect(() => () => planPartition(undefined), [planPartition]);
  const apply = (): void => {
    void dispatchCommand(services, { kind: "partition", groups });
    onClose();
  };
  return (
    <>
      <div className="partition-choices">
        {children}
        {forecast.length === 0 ? null : (
          <div>
            <Button className="inverts" aria-pressed={showsForecast} onClick={() => setShowsForecast(!showsForecast)}>
              Show what will happen
            </Button>
          </div>
        )}
        <div className="stack gap-1" role="status">
          {isOneGroup ? (
            <FieldError>A partition needs at least two sides.</FieldError>
          ) : (
            showsForecast && forecast.map((sentence) => <p key={sentence}>{sentence}</p>)
          )}
        </div>
      </div>
      <div className="flex wrap push-right flex-none">
        <Button onClick={onClose}>Cancel</Button>
        <Button ref={isOneGroup ? null : confirmButton} kind="main" disabled={isOneGroup} onClick={apply}>
          Partition the network
        </Button>
      </div>
    </>
  );
}
