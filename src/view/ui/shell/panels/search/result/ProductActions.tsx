/** The ways to continue from a product's page: a search for similar items, its history, and why a replica is wrong. */

import type { ReactNode } from "react";
import type { ReplicaId } from "../../../../../../base/ids.ts";
import type { Item } from "../../../../../../model/protocol/item.ts";
import type { SearchComparison } from "../../../../../../model/protocol/search/searchComparison.ts";
import { createSimilarItemsQuery } from "../../../../../controllers/search/searchQueries.ts";
import { selectSupports } from "../../../../../store/featureSupport.ts";
import { isLessonOpen } from "../../../../../store/lessons/lessonProgress.ts";
import { buildSearchTable } from "../../../../../store/search/searchTable.ts";
import { findWhyQuestion } from "../../../../../store/search/searchWhy.ts";
import { Button } from "../../../../shared/controls/Button.tsx";
import { useEqualViewState, useServices, useViewState } from "../../../../shared/hooks/appContext.ts";
import { MARK_NAMES } from "../../../../views/parts/search/SearchLegend.tsx";

interface ProductActionsProps {
  readonly item: Item;
  /** The results of a search with the item's own vector. The shard overview has none. */
  readonly comparison?: SearchComparison;
  readonly replicaId?: ReplicaId | undefined;
}

export function ProductActions({ item, comparison, replicaId }: ProductActionsProps): ReactNode {
  const { store } = useServices();
  const hasHistory = useViewState((state) => !isLessonOpen(state) && selectSupports(state, "history"));
  const { rows, extraRows } = comparison ? buildSearchTable(comparison) : { rows: [], extraRows: [] };
  const cell = [...rows, ...extraRows]
    .find((row) => row.item.id === item.id)
    ?.cells.find((candidate) => candidate.replicaId === replicaId);
  const why = useEqualViewState(
    ({ eventFeed }) => comparison && cell && findWhyQuestion(comparison, cell, item.id, eventFeed),
  );
  const { askWhy } = store.getState();
  const findSimilar = (): void => store.getState().chooseQuery(createSimilarItemsQuery(item));
  const showHistory = (): void => store.getState().showItemHistory(item.id);
  return (
    <div className="buttons">
      <Button onClick={findSimilar}>Find similar</Button>
      {hasHistory && comparison ? <Button onClick={showHistory}>History</Button> : null}
      {why === undefined || cell?.mark === undefined ? null : (
        <Button onClick={() => askWhy(why)}>Why {MARK_NAMES[cell.mark]}?</Button>
      )}
    </div>
  );
}
