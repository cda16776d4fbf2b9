import { type ReactNode, useEffect, useRef } from "react";
import { canShowPartitionPanel, closePartitionPanel } from "../../../controllers/faults/partitionForm.ts";
import { useServices, useView } from "../../shared/hooks/appContext.ts";
import { PartitionForm } from "../partition/PartitionForm.tsx";

export default function PartitionPanel(): ReactNode {
  const { store } = useServices();
  const body = useRef<HTMLDivElement>(null);
  const confirmButton = useRef<HTMLButtonElement>(null);
  const canShow = useView(canShowPartitionPanel);
  useEffect(() => {
    if (!canShow) closePartitionPanel(store);
  }, [canShow, store]);
  useEffect(() => {
    const focus = (): void => (confirmButton.current ?? body.current?.querySelector("button"))?.focus();
    focus();
    // Asking for the form while it is open brings the focus back to it.
    return store.subscribe((current, previous) => {
      if (current.coveredPanel !== previous.coveredPanel) focus();
    });
  }, [store]);
  return (
    <>
      <h2 className="panel-title row fixed line-below large">Partition the network</h2>
      <div ref={body} className="panel-body grow low column gap-3 pad-y-2">
        <PartitionForm confirmButton={confirmButton} onClose={() => closePartitionPanel(store)} />
      </div>
    </>
  );
}
