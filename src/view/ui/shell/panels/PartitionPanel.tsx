import { type ReactNode, useEffect, useRef } from "react";
import { useServices } from "../../shared/hooks/appContext.ts";
import { PartitionForm } from "../partition/PartitionForm.tsx";

export default function PartitionPanel(): ReactNode {
  const { store } = useServices();
  const body = useRef<HTMLDivElement>(null);
  const confirmButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const focus = (): void => (confirmButton.current ?? body.current?.querySelector("button"))?.focus();
    focus();
    // Asking for the form while it is open brings the focus back to it.
    return store.subscribe((now, before) => {
      if (now.panelCover !== before.panelCover && now.panelCover?.kind === "partitionForm") focus();
    });
  }, [store]);
  return (
    <>
      <h2 className="panel-title row flex-none border-below large">Partition the network</h2>
      <div ref={body} className="panel-body grow min-h-0 column gap-3 pad-y-2">
        <PartitionForm confirmButton={confirmButton} onClose={() => store.getState().uncoverPanel()} />
      </div>
    </>
  );
}
