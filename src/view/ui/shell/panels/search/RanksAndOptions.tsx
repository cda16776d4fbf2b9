/** The search panel's second page: every replica's ranks in one table, the client, and the path through an index. */

import type { ReactNode } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { ClusterConfig } from "../../../../../model/protocol/config/config.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import { showSentSearch } from "../../../../controllers/search/search.ts";
import { describeSimilarityMetric } from "../../../../controllers/search/searchQueries.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { describeSearchOutcome, describeSearchQuality } from "../../../../narration/search/clientSearchText.ts";
import { selectItemNoun } from "../../../../store/itemNoun.ts";
import { describeReadPath } from "../../../../store/search/readPrediction.ts";
import { selectSearchingClient } from "../../../../store/search/searchPanel.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { lazyComponent } from "../../../shared/controls/lazyComponent.tsx";
import { Section } from "../../../shared/controls/Section.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useAnsweringReplica } from "../../../shared/hooks/useAnsweringReplica.ts";
import { ClientField } from "./ClientField.tsx";
import { PairOffer } from "./PairOffer.tsx";
import { RankTable } from "./RankTable.tsx";
import { ResultSourceCaption } from "./ResultRow.tsx";
import { ResultsAnnouncer } from "./ResultsAnnouncer.tsx";
import { SearchControls } from "./SearchControls.tsx";
import "./rankTable.css";

const HnswSearchPath = lazyComponent("The search path", () => import("./HnswSearchPath.tsx"));

function ClientSection({ cluster }: { readonly cluster: ClusterConfig }): ReactNode {
  const services = useServices();
  const searches = useViewState((state) => state.searches);
  const policy = useAnsweringReplica(useViewState(selectSearchingClient));
  if (policy === undefined) return null;
  return (
    <Section title="Client">
      <ClientField />
      <p className="note">{describeReadPath(cluster)}</p>
      <p>Now: {policy.reason}</p>
      {searches.length === 0 ? null : (
        <ol className="stack" aria-label="Client searches, newest first">
          {searches.map((search) => (
            <li key={search.requestId}>
              <LinkButton onPress={() => notifyOnError(services, () => showSentSearch(services, search))}>
                {displayName(search.clientId)} at {formatClock(search.startedAt)}
              </LinkButton>
              : {describeSearchOutcome(search)} {describeSearchQuality(search)}
            </li>
          ))}
        </ol>
      )}
    </Section>
  );
}

export default function RanksAndOptions(): ReactNode {
  const comparison = useViewState((state) => state.comparison);
  const services = useServices();
  const config = useViewState((state) => state.config);
  const noun = useViewState(selectItemNoun);
  if (comparison === undefined || config === undefined)
    return <ResultSourceCaption label="Preview:">searching…</ResultSourceCaption>;
  return (
    <div className="stack gap-3 one-column pad-y-1">
      <div className="divided">
        <ResultSourceCaption label="Preview:">each replica’s own data.</ResultSourceCaption>
        <ResultsAnnouncer comparison={comparison} />
        <SearchControls />
        <RankTable comparison={comparison} similarity={describeSimilarityMetric(config.workload)} />
        <PairOffer comparison={comparison} />
      </div>
      <ClientSection cluster={config.cluster} />
      {config.cluster.searchIndex === undefined ? null : <HnswSearchPath comparison={comparison} />}
      <LinkButton isStandalone onPress={() => services.store.getState().openResult(undefined)}>
        {noun.capitalized} page and search counts
      </LinkButton>
    </div>
  );
}
