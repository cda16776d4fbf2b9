/** The customer window for a sharded cluster: the merged search results, with notes on wrong or missing products. */

import { capitalize, plural } from "../../../../../base/formatText.ts";
import { formatClock } from "../../../../../base/formatTime.ts";
import { initialItemPayload, itemNames } from "../../../../../data/itemNames.ts";
import { type MergedAnswer, shardName } from "../../../../../model/protocol/shards.ts";
import { selectDataset } from "../../../../controllers/searchQueries.ts";
import { searchAllShards } from "../../../../controllers/shardedSearch.ts";
import { describeNprobe } from "../../../../narration/commandText.ts";
import { formatProductValue } from "../../../../narration/productNotes.ts";
import { describeShardResponses, RESULT_FAULT_TEXT } from "../../../../narration/shardedSearchText.ts";
import { formatClientName } from "../../../../narration/storyPhrases.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { CustomerFrame } from "../customer/CustomerFrame.tsx";
import { ProductCard } from "../customer/ProductCard.tsx";
import {
  listFoundAndMissing,
  matchesCurrentQuery,
  selectUserSearch,
  useDisplayedSearch,
} from "./useDisplayedSearch.ts";
import { useSearchOnQueryChange } from "./useSearchOnQueryChange.ts";
import { useThrottledSearchResult } from "./useThrottledSearchResult.ts";

/** One product of the answer, or one that the answer lacks. `now` is the true state of an outdated product. */
function Product({ id, shard, fault, isShown, now }: ReturnType<typeof listFoundAndMissing>[number]) {
  const dataset = useView(selectDataset);
  const worth = now === undefined ? "" : formatProductValue(now);
  return (
    <ProductCard
      name={itemNames(dataset).get(id) ?? id}
      payload={initialItemPayload(dataset, id)}
      isShown={isShown}
      mark={fault && (fault === "outdated" || fault === "ghost" ? fault : "missing")}
      note={
        fault &&
        `${isShown ? "" : "missing: "}${RESULT_FAULT_TEXT[fault]} (${shardName(shard)})${worth === "" ? "" : `, now ${worth}`}`
      }
    />
  );
}

/** Says when the search ran, which shards answered and how many products are wrong. */
function summarizeSearch(answer: MergedAnswer): string {
  const { neighbours, missing, askedAt, outcome } = answer;
  const shards = `${capitalize(describeShardResponses(answer))}.`;
  if (outcome === "skipped") return shards;
  const told = `Searched at ${formatClock(askedAt)}. ${shards}`;
  if (missing === undefined || outcome === "none") return told;
  const wrong = missing.length + neighbours.filter(({ fault }) => fault !== undefined).length;
  return `${told} ${wrong === 0 ? "All results are correct." : `Errors in ${plural(wrong, "product")}.`}`;
}

/** Repeats the search from another client, whose position in the network may give different results. */
function ClientPicker({ asked }: { readonly asked: number | undefined }) {
  const services = useServices();
  const clients = useView((state) => state.clients);
  const question = useView((state) => state.question);
  const askAs = (shop: (typeof clients)[number]["clientId"]) => {
    services.store.setState({ watched: { shop } });
    void searchAllShards(services, question);
  };
  if (question.vector === undefined) return null;
  return (
    <p className="line wrap quiet">
      Search as
      {clients.map(({ clientId }) => (
        <button
          key={clientId}
          type="button"
          className="link-button"
          aria-pressed={clientId === asked}
          onClick={() => askAs(clientId)}
        >
          {formatClientName(clientId)}
        </button>
      ))}
    </p>
  );
}

/** Each search here is a command, so it is recorded in the run. */
export default function ShardedCustomerWindow() {
  const asked = useView((state) => describeNprobe(state.sharded?.config.nprobe));
  const isAsking = useView((state) => selectUserSearch(state) !== undefined);
  const answer = useDisplayedSearch();
  const isOwn = useView((state) => answer !== undefined && matchesCurrentQuery(answer, state));
  const result = answer === undefined ? "" : summarizeSearch(answer);
  useThrottledSearchResult();
  useSearchOnQueryChange("window");
  const shop = useView((state) => answer?.client ?? state.watched?.shop);
  const title = shop === undefined ? "A customer sees" : `${capitalize(formatClientName(shop))}’s customer sees`;
  return (
    <CustomerFrame className="shards-customer" name="What a customer sees" title={title} needsEnter>
      <div className="rows gap-3 scroller">
        {answer === undefined ? (
          <p className="quiet">{isAsking ? `Querying ${asked}…` : "No results yet."}</p>
        ) : (
          <>
            {isOwn ? null : (
              <p className="quiet">A customer of {formatClientName(answer.client)} searched for something else:</p>
            )}
            <ol className="rows gap-1">
              {listFoundAndMissing(answer).map((product) => (
                <Product key={product.id} {...product} />
              ))}
            </ol>
          </>
        )}
        <div>
          {/* Announce only the user's own searches, because clients search continuously. */}
          <p role="status">{isOwn ? result : ""}</p>
          {isOwn ? null : <p>{result}</p>}
        </div>
        <ClientPicker asked={isOwn ? answer?.client : undefined} />
      </div>
    </CustomerFrame>
  );
}
