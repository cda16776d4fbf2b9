import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import type { DrillColumn } from "../../../../drill/drillTypes.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { getDrillSession } from "./drillSession.ts";

/** Asks which cluster makes way for a new one. */
export function FullTableDialog({ columns }: { readonly columns: readonly DrillColumn[] }): ReactNode {
  const { store } = getDrillSession(useServices());
  const fillColumn = useStore(store, (state) => state.fillColumn);
  if (fillColumn === undefined) return null;
  const close = (): void => store.setState({ fillColumn: undefined });
  const replace = (index: number): void => {
    flushSync(close);
    fillColumn(index);
  };
  return (
    <DialogFrame
      title="Replace a cluster?"
      description={`The table holds at most ${columns.length} clusters. The one that you replace loses its name and settings.`}
      focus="dialog"
      onClose={close}
    >
      {columns.map(({ name }, index) => (
        <Button key={name} className="long-label" onClick={() => replace(index)}>
          Replace “{name}”
        </Button>
      ))}
      <Button kind="quiet" onClick={close}>
        Cancel
      </Button>
    </DialogFrame>
  );
}
