/** Shows the progress of building search indexes, with a button to stop. */

import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { formatCount } from "../../../store/format.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { type AppServices, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { ProgressCard } from "./ProgressCard.tsx";

/** Cancels the pending change if possible. Otherwise removes the indexes, so that the run uses exact search. */
async function cancelIndexing(services: AppServices, canCancel: boolean): Promise<void> {
  if (canCancel) return services.intentions.cancel();
  if (!(await dispatchCommand(services, { kind: "setSearchIndex", index: undefined }))) return;
  services.store.getState().notify("Indexing was cancelled. Every replica now uses exact search.", "undo");
}

export default function IndexingCard() {
  const services = useServices();
  const progress = useViewState((state) => state.indexProgress);
  // While a run is loading, its own progress card has the Cancel button.
  const isOpening = useViewState((state) => state.loadProgress !== undefined);
  if (progress === undefined) return null;
  const { done, total, canCancel } = progress;
  const text = `${formatCount(done)} of ${formatCount(total)} items`;
  return (
    <ProgressCard
      name="Building search indexes"
      verb="Indexing"
      progressLabel="Items indexed"
      text={text}
      completed={done}
      total={total}
    >
      {isOpening ? null : (
        <Button onClick={() => void cancelIndexing(services, canCancel)}>
          {canCancel ? "Cancel" : "Use exact search"}
        </Button>
      )}
    </ProgressCard>
  );
}
