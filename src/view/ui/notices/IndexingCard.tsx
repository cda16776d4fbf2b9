/** The progress of building search indexes, with a button that gives them up. */
import { attempt } from "../../page/attempt.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { count } from "../../store/format.ts";
import { type AppServices, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { ProgressCard } from "./OpeningCard.tsx";

/** Cancels the person's choice of search indexes, or removes them from the open run, which then searches exactly. */
async function giveUp(services: AppServices, canCancel: boolean): Promise<void> {
  if (canCancel) {
    await attempt(services, () => services.session.cancelOpening());
    return;
  }
  if (!(await giveCommand(services, { kind: "setSearchIndex", index: undefined }))) return;
  services.store.getState().notify("The indexes were given up: every replica searches exactly from now on.", "undo");
}

/** The card with the progress of building a search index; empty while none is being built. */
export default function IndexingCard() {
  const services = useServices();
  const indexing = useView((state) => state.indexing);
  // While a run is being computed, the card with its progress has the button to cancel.
  const isOpening = useView((state) => state.opening !== undefined);
  if (indexing === undefined) return null;
  const { done, total, canCancel } = indexing;
  const words = `${count(done)} of ${count(total)} items`;
  return (
    <ProgressCard
      name="Building search indexes"
      lead="Indexing"
      measure="Items that are indexed"
      words={words}
      done={done}
      total={total}
    >
      {isOpening ? null : (
        <Button onClick={() => void giveUp(services, canCancel)}>
          {canCancel ? "Cancel" : "Search exactly instead"}
        </Button>
      )}
    </ProgressCard>
  );
}
