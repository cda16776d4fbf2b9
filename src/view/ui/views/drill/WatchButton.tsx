/** The button that opens one of a cell's runs. */
import type { ReactNode } from "react";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { WatchLabel } from "./WatchLabel.tsx";
import { type CellWatchRequest, fitsStage, watchCell } from "./watchTrial.ts";

interface WatchButtonProps extends CellWatchRequest {
  /** Such as "that run". The main button needs no such words. */
  readonly targetName?: string;
}

export function WatchButton({ targetName, ...request }: WatchButtonProps): ReactNode {
  const services = useServices();
  const isWatchable = fitsStage(request.column.testedSetup);
  return (
    <Button
      id={request.id}
      kind={targetName === undefined ? "main" : undefined}
      onClick={() => void watchCell(services, request)}
    >
      <WatchLabel isWatchable={isWatchable} />
      {targetName === undefined && isWatchable ? null : ` ${targetName ?? "the run"}`}
    </Button>
  );
}
