/** The query above the two replicas' searches, with the settings of their index. */

import type { ReactNode } from "react";
import { plural } from "../../../../base/formatText.ts";
import type { SearchIndexConfig } from "../../../../model/protocol/config/config.ts";
import type { ReplicaPair } from "../../../../model/protocol/search/searchComparison.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { isSearchedByItem } from "../../../controllers/search/searchQueries.ts";
import { formatNames } from "../../../store/format.ts";
import { compareResults } from "../../../store/search/searchPair.ts";
import type { SearchQuery } from "../../../store/search/searchState.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { type AppServices, useViewState } from "../../shared/hooks/appContext.ts";
import { MapSearchField } from "./MapSearchField.tsx";
import { askForPairedSearch, listExampleQueries } from "./usePairedSearch.ts";

/** An index counts as weakened if a setting is below these values, which are far below the defaults. */
const WEAK_BELOW = { m: 8, ef: 10 } as const;

function describeIndex({ m, ef }: SearchIndexConfig): string {
  return `${m < WEAK_BELOW.m || ef < WEAK_BELOW.ef ? "Weakened" : "HNSW"} index: ${m} links, ${plural(ef, "candidate")}`;
}

/**
 * Searches for the neighbours of some items, and makes the search whose answers differ most the user's query. With
 * `reportsAgreement`, a notice says if there is no difference.
 */
export async function askForExample(
  services: AppServices,
  model: MapModel,
  pair: ReplicaPair,
  reportsAgreement = false,
): Promise<void> {
  const { session, store } = services;
  const { searchK, config, query, notify } = store.getState();
  const k = searchK ?? config?.workload.k ?? 1;
  const examples = listExampleQueries(model);
  const search = await notifyOnError(services, () => askForPairedSearch(session, pair, examples, k));
  if (search === undefined || store.getState().query !== query) return;
  store.getState().chooseQuery(search.chosenQuery);
  if (reportsAgreement && compareResults(search.comparison, pair) === "same") {
    notify(
      `${formatNames(pair)} return the same items for all ${plural(examples.length, "sample search", "sample searches")}.`,
    );
  }
}

function IndexNote(): ReactNode {
  const index = useViewState(({ config }) => config?.cluster.searchIndex);
  return index === undefined ? null : <p className="muted">{describeIndex(index)}</p>;
}

interface LessonPairHeaderProps {
  readonly query: SearchQuery | undefined;
  /** True if the script has several queries, and the replicas visibly disagree about this one. */
  readonly differsMost: boolean;
}

export function LessonPairHeader({ query, differsMost }: LessonPairHeaderProps): ReactNode {
  return (
    <div className="target-header row wrap justify-between">
      <p>
        <b>{query === undefined ? "" : `Search for “${query.label}”`}</b>
        {differsMost ? <span className="target-detail muted"> (the biggest disagreement)</span> : null}
      </p>
      <IndexNote />
    </div>
  );
}

interface PairHeaderProps {
  readonly onExample: () => void;
  /** Undefined if there is no path to play. */
  readonly onReplay: (() => void) | undefined;
}

const FIELD_NAMES = { form: "Search both replicas", field: "Query for both replicas", placeholder: "Type a query" };

export function PairHeader({ onExample, onReplay }: PairHeaderProps): ReactNode {
  const isByItem = useViewState(isSearchedByItem);
  const label = useViewState(({ query }) => query.label);
  return (
    <div className="target-header row wrap">
      <MapSearchField className="grow-wide" showsLabel names={FIELD_NAMES} />
      {isByItem ? <b>{label}</b> : null}
      <Button onClick={onExample}>Look for a difference</Button>
      {onReplay === undefined ? null : <Button onClick={onReplay}>Replay</Button>}
      <IndexNote />
    </div>
  );
}
