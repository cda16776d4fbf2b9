/** Opens the Write panel for the history's product, and says when the product lost a write. */

import type { ReactNode } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { findLossTimes } from "../../../narration/writes/lossTimes.ts";
import { selectItemNoun } from "../../../store/itemNoun.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

export function HistoryFooter({ id }: { readonly id: string }): ReactNode {
  const { store } = useServices();
  const noun = useViewState(selectItemNoun);
  const lostAt = useViewState((state) => findLossTimes(state).get(id));
  // The product may so far only have stood in for one with a history.
  const openWrite = (): void => store.getState().writeToItem(id);
  return (
    <div className="buttons medium">
      <Button onClick={openWrite}>Write, read or choose {noun.withArticle}</Button>
      <p className="muted" role="status">
        {lostAt === undefined ? "" : `An acknowledged write was lost at ${formatClock(lostAt)}.`}
      </p>
    </div>
  );
}
