/** The search panel's product page. It previews one replica's data, or a client's answer under the read policy. */

import { Check, CircleDashed, Hourglass, TriangleAlert } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { type Address, clientIds, isClient, isReplica, type ReplicaId } from "../../../../../../base/ids.ts";
import { isImportedDataset } from "../../../../../../model/protocol/dataset.ts";
import type { Item } from "../../../../../../model/protocol/item.ts";
import type { SearchComparison } from "../../../../../../model/protocol/search/searchComparison.ts";
import { shardName } from "../../../../../../model/protocol/shards/shards.ts";
import { openResult, updateSearch } from "../../../../../controllers/search.ts";
import { selectDataset } from "../../../../../controllers/searchQueries.ts";
import { shownName } from "../../../../../names/shownNames.ts";
import { getAnswerViaReplica } from "../../../../../store/search/clientResults.ts";
import {
  buildRecommendations,
  describeMissingPrice,
  explainRecommendations,
  getProductStatus,
  type ProductStatus,
  type RecommendationCard,
  type RecommendationList,
  type RecommendationMark,
  toPendingRecommendations,
} from "../../../../../store/search/recommendations.ts";
import { RowFinder } from "../../../../files/importVectors/RowFinder.tsx";
import { SelectField } from "../../../../shared/controls/SelectField.tsx";
import { useServices, useView } from "../../../../shared/hooks/appContext.ts";
import { useAnsweringReplica } from "../../../../shared/hooks/useAnsweringReplica.ts";
import { findImportedItem } from "../../write/importedItems.ts";
import { ProductActions } from "./ProductActions.tsx";
import { formatProductCategory, formatProductSubtitle, ProductTile } from "./ProductTile.tsx";
import { SearchStats } from "./SearchStats.tsx";
import "./resultPage.css";
import { type ResultPageData, useResultPage } from "./useResultPage.ts";

const markText: Readonly<Record<RecommendationMark, string>> = {
  outdated: "a stale version",
  ghost: "deleted",
  unsearchable: "changed since the last refresh",
  unconfirmed: "unacknowledged",
  newerLost: "its newer version was lost",
  deleteLost: "deleted, but the delete was lost",
};

function describeCardMark({ item, mark, truth }: RecommendationCard): string | undefined {
  if (mark === undefined) return undefined;
  const [shown, now] = [
    formatProductSubtitle(item.payload),
    truth === undefined ? undefined : formatProductSubtitle(truth.payload),
  ];
  const isChanged = mark === "outdated" && now !== undefined && now !== shown;
  return isChanged ? `${markText[mark]}; the latest version says ${now}` : markText[mark];
}

function Card({ card }: { readonly card: RecommendationCard }) {
  const { store } = useServices();
  const { item, mark } = card;
  const words = describeCardMark(card);
  const isLost = mark === "newerLost" || mark === "deleteLost";
  const Name = mark === "ghost" ? "del" : "span";
  return (
    <li className="rows gap-0">
      <button
        type="button"
        className={`product-card small rows frame ink raised pad-y-2 pad-x-2 ${mark === undefined ? "" : "marked"}`}
        data-mark={isLost ? "lost" : mark}
        onClick={() => openResult({ store }, item)}
      >
        <ProductTile payload={item.payload} />
        <Name className="strong breaks">{item.payload.name}</Name>
        <span className="quiet breaks">{formatProductSubtitle(item.payload)}</span>
        {words === undefined ? null : <span className={isLost ? "lost whole-row" : "warning whole-row"}>{words}</span>}
      </button>
    </li>
  );
}

const gapText = {
  missing: "not shown",
  unsearchable: "not yet searchable",
  displaced: "displaced",
  skipped: "missed by the search",
  unconfirmed: "removed by an unacknowledged write",
  lost: "permanently lost",
} as const;

const GAPS = ["missing", "unsearchable", "displaced", "skipped", "unconfirmed", "lost"] as const;

/** The place of a product that should be recommended but is not, with the reason. */
function MissingCard({ item, fault }: { readonly item: Item; readonly fault: keyof typeof gapText }) {
  return (
    <li className="product-card small rows marked round pad-y-2 pad-x-2" data-mark={fault} data-absent="">
      <span className="product-tile centre strong rows gap-0" aria-hidden="true">
        {fault === "lost" ? "×" : ""}
      </span>
      <span className="strong breaks">{item.payload.name}</span>
      <span className={fault === "lost" ? "lost whole-row" : "warning whole-row"}>{gapText[fault]}</span>
    </li>
  );
}

const STATE_ICONS = { right: Check, wrong: TriangleAlert, empty: CircleDashed, waits: Hourglass } as const;
const stateNames = { right: "Correct", wrong: "Wrong", empty: "Empty", waits: "Must wait" } as const;

interface RecommendationsProps {
  readonly window: RecommendationList;
  readonly sentence: string;
  readonly reason: string | undefined;
  /** True if whether the client must wait depends on messages in flight. */
  readonly isUnsure: boolean;
}

function Recommendations({ window, sentence, reason, isUnsure }: RecommendationsProps) {
  const { state, cards } = window;
  const Sign = STATE_ICONS[state];
  const name = state === "waits" && isUnsure ? "May have to wait" : stateNames[state];
  return (
    <section aria-labelledby="recommendations">
      <h3 id="recommendations">You might also like</h3>
      <p className={state === "wrong" ? "line baseline pad-y-1 warning" : "line baseline pad-y-1"}>
        <Sign className="sign" size={16} aria-hidden="true" />
        <span>
          {/* Screen readers announce only the state, because the numbers in the sentence change all the time. */}
          <b role="status">{name}.</b> {sentence}
        </span>
      </p>
      {reason === undefined ? null : <p className="note">{reason}</p>}
      {cards.length === 0 ? (
        <p className="box quiet to-middle pad-y-4 pad-x-3">
          {state === "waits" ? "Results appear once the search returns." : "Nothing to show here right now."}
        </p>
      ) : (
        <ul className="product-cards rows pad-y-1" aria-label="You might also like">
          {cards.map((card) => (
            <Card key={card.item.id} card={card} />
          ))}
          {GAPS.flatMap((fault) =>
            window[fault].map((item) => <MissingCard key={item.id} item={item} fault={fault} />),
          )}
        </ul>
      )}
    </section>
  );
}

const standingText: Readonly<Record<ProductStatus, string>> = {
  known: "",
  deleted: "This product was deleted.",
  unconfirmed: "No write of this product has been acknowledged yet.",
  lost: "The latest write of this product was acknowledged, then permanently lost.",
  deleteLost: "This product’s deletion was acknowledged, then permanently lost.",
  nowhere: "No replica finds this product any more. It was deleted or changed.",
};

interface ProductProps {
  readonly item: Item;
  /** The text instead of a price when the asked replica did not return the product; undefined otherwise. */
  readonly unpriced: string | undefined;
  readonly standing: ProductStatus;
}

function Product({ item, unpriced, standing }: ProductProps) {
  const { payload } = item;
  return (
    <article className="product-summary rows gap-3 frame raised pad-y-3 pad-x-3" aria-label={payload.name}>
      <ProductTile payload={payload} />
      <div>
        <p className="small quiet breaks">{formatProductCategory(payload)}</p>
        <h3 className="large">{payload.name}</h3>
        <p className="strong">{unpriced ?? formatProductSubtitle(payload)}</p>
      </div>
      {standing === "known" ? null : <p className="small warning whole-row">{standingText[standing]}</p>}
      {payload.kind === "product" ? <p className="small quiet whole-row">{payload.description}</p> : null}
    </article>
  );
}

/** The choice of the displayed product: from a list, or for loaded vectors by a part of its text or id. */
function ProductChooser({ page, product }: { readonly page: ResultPageData; readonly product: Item }) {
  const { store } = useServices();
  const dataset = useView(selectDataset);
  const receipts = useView((state) => state.receipts);
  if (isImportedDataset(dataset)) {
    const choose = (id: string) => openResult({ store }, findImportedItem(dataset, id, receipts));
    return <RowFinder data={dataset} label="Product" showsFirst={false} onChoose={({ id }) => choose(id)} />;
  }
  return (
    <SelectField
      label="Product"
      value={product.id}
      choices={(page.items.some(({ id }) => id === product.id) ? page.items : [product, ...page.items]).map(
        ({ id, payload }) => ({ value: id, label: payload.name }),
      )}
      row
      onChoose={(id) => openResult({ store }, page.items.find((item) => item.id === id) ?? product)}
      onOpen={page.refresh}
    />
  );
}

function sourceLabel(source: Address): string {
  return isClient(source) ? `${shownName(source)} (read policy)` : `${shownName(source)} only`;
}

/** The source of the recommendations: a replica, or a client with its read policy. */
function useSource() {
  const replicas = useView((state) => state.replicas);
  const clients = useView((state) => state.config?.workload.clients ?? 0);
  const chosen = useView(({ search }) => search.replicaId ?? search.clientId);
  const choices: readonly Address[] = [...clientIds(clients), ...replicas.map(({ replicaId }) => replicaId)];
  const source = choices.find((known) => known === chosen) ?? choices[0];
  const asked = useAnsweringReplica(source !== undefined && isClient(source) ? source : undefined);
  const replicaId: ReplicaId | undefined = source === undefined || !isReplica(source) ? asked?.replicaId : source;
  return { choices, source, asked, replica: replicas.find((known) => known.replicaId === replicaId) };
}

/** Replaces the own answer of a client's replica with the answer that it would return, which may be a merged one. */
function useClientComparison(
  comparison: SearchComparison | undefined,
  server: ReplicaId | undefined,
): SearchComparison | undefined {
  const { config, replicas, cuts } = useView(useShallow(({ config, replicas, cuts }) => ({ config, replicas, cuts })));
  if (comparison === undefined || config === undefined || server === undefined) return comparison;
  const returned = getAnswerViaReplica(comparison, { config, replicas, cuts }, server);
  const answers = comparison.answers.map((own) =>
    own.replicaId === server && returned ? { ...returned, replicaId: server } : own,
  );
  return { ...comparison, answers };
}

const EMPTY_RESULTS: RecommendationList = {
  state: "empty",
  cards: [],
  missing: [],
  unsearchable: [],
  displaced: [],
  skipped: [],
  unconfirmed: [],
  lost: [],
};

export default function ResultPage() {
  const { store } = useServices();
  const page = useResultPage();
  const k = useView((state) => state.config?.workload.k ?? 5);
  const { choices, source, asked, replica } = useSource();
  const part = useView(({ sharded }) => sharded?.shown);
  const { product } = page;
  const comparison = useClientComparison(page.comparison, asked?.replicaId);
  const chooseSource = (value: string): void => {
    const next = choices.filter((choice) => String(choice) === value);
    updateSearch(
      { store },
      { clientId: next.find(isClient) ?? store.getState().search.clientId, replicaId: next.find(isReplica) },
    );
  };
  if (page.problem !== undefined) return <p className="rows quiet starts pad-y-2">{page.problem}</p>;
  if (product === undefined || comparison === undefined || source === undefined) {
    return <p className="rows quiet starts pad-y-2">Loading…</p>;
  }
  const now =
    replica === undefined ? EMPTY_RESULTS : buildRecommendations(comparison, replica.replicaId, product.id, k);
  const waits = replica !== undefined && asked !== undefined && asked.waits !== "no";
  const window = waits ? toPendingRecommendations(now) : now;
  const own = comparison.answers.find((answer) => answer.replicaId === replica?.replicaId);
  const held = own?.alive === true ? own.neighbours.find(({ id }) => id === product.id)?.item : undefined;
  const options = choices.map((choice) => ({ value: String(choice), label: sourceLabel(choice) }));
  return (
    <div className="rows gap-3 one-column pad-y-1">
      {part === undefined ? null : (
        <p className="note">
          Shard {shardName(part)} holds these products. A client sees the best results from all shards.
        </p>
      )}
      <SelectField label="Preview from" value={String(source)} choices={options} row onChoose={chooseSource} />
      <Product
        item={held ?? product}
        unpriced={held === undefined ? describeMissingPrice(own) : undefined}
        standing={getProductStatus(comparison, product.id)}
      />
      <ProductActions item={held ?? product} comparison={comparison} replicaId={replica?.replicaId} />
      <Recommendations
        window={window}
        sentence={replica === undefined || waits ? (asked?.reason ?? "") : explainRecommendations(window, replica)}
        reason={replica === undefined || waits ? undefined : asked?.reason}
        isUnsure={asked?.waits === "perhaps"}
      />
      <ProductChooser page={page} product={product} />
      <SearchStats />
    </div>
  );
}
