/** The items that are most similar to a result, and whether a replica recommends the correct ones. */

import { Check, CircleDashed, Hourglass, TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";
import type { Item } from "../../../../../../model/protocol/item.ts";
import type { SearchComparison } from "../../../../../../model/protocol/search/searchComparison.ts";
import {
  buildRecommendations,
  explainRecommendations,
  NO_RECOMMENDATIONS,
  type RecommendationCard,
  type RecommendationMark,
  toPendingRecommendations,
} from "../../../../../store/search/recommendations.ts";
import { useServices, useViewState } from "../../../../shared/hooks/appContext.ts";
import { formatProductSubtitle, ProductTile } from "./ProductTile.tsx";
import type { PreviewSource } from "./usePreviewSource.ts";

const markText: Readonly<Record<RecommendationMark, string>> = {
  outdated: "a stale version",
  ghost: "deleted",
  unsearchable: "changed since the last refresh",
  unconfirmed: "unacknowledged",
  atRisk: "its latest write is at risk",
  newerLost: "its newer version was lost",
  deleteLost: "deleted, but the delete was lost",
};

function describeCardMark({ item, mark, truth }: RecommendationCard): string | undefined {
  if (mark === undefined) return undefined;
  const [shownValue, currentValue] = [
    formatProductSubtitle(item.payload),
    truth === undefined ? undefined : formatProductSubtitle(truth.payload),
  ];
  const isChanged = mark === "outdated" && currentValue !== undefined && currentValue !== shownValue;
  return isChanged ? `${markText[mark]}; the latest version says ${currentValue}` : markText[mark];
}

function Card({ card }: { readonly card: RecommendationCard }) {
  const { store } = useServices();
  const { item, mark } = card;
  const text = describeCardMark(card);
  const isLost = mark === "newerLost" || mark === "deleteLost";
  const Name = mark === "ghost" ? "del" : "span";
  return (
    <li className="stack gap-0">
      <button
        type="button"
        className={`product-card small stack frame text-main raised pad-y-2 pad-x-2 ${mark === undefined ? "" : "wrong-result"}`}
        data-mark={isLost ? "lost" : mark}
        onClick={() => store.getState().openResult(item)}
      >
        <ProductTile payload={item.payload} />
        <Name className="strong wrap-anywhere">{item.payload.name}</Name>
        <span className="muted wrap-anywhere">{formatProductSubtitle(item.payload)}</span>
        {text === undefined ? null : <span className={isLost ? "lost whole-row" : "warning whole-row"}>{text}</span>}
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
  atRisk: "at risk",
  lost: "permanently lost",
} as const;

const GAPS = ["missing", "unsearchable", "displaced", "skipped", "unconfirmed", "atRisk", "lost"] as const;

/** The place of a product that should be recommended but is not, with the reason. */
function MissingCard({ item, fault }: { readonly item: Item; readonly fault: keyof typeof gapText }) {
  return (
    <li className="product-card small stack wrong-result rounded pad-y-2 pad-x-2" data-mark={fault} data-absent="">
      <span className="product-tile place-centre strong stack gap-0" aria-hidden="true">
        {fault === "lost" ? "×" : ""}
      </span>
      <span className="strong wrap-anywhere">{item.payload.name}</span>
      <span className={fault === "lost" ? "lost whole-row" : "warning whole-row"}>{gapText[fault]}</span>
    </li>
  );
}

const STATE_ICONS = { right: Check, wrong: TriangleAlert, empty: CircleDashed, waits: Hourglass } as const;
const stateNames = { right: "Correct", wrong: "Not correct", empty: "Empty", waits: "Must wait" } as const;

interface RecommendationsProps extends Pick<PreviewSource, "prediction" | "replica"> {
  readonly itemId: string;
  /** The results of a search with the item's own vector. */
  readonly comparison: SearchComparison;
}

export function Recommendations({ itemId, comparison, prediction, replica }: RecommendationsProps): ReactNode {
  const k = useViewState((state) => state.config?.workload.k ?? 5);
  const current =
    replica === undefined ? NO_RECOMMENDATIONS : buildRecommendations(comparison, replica.replicaId, itemId, k);
  const mustWait = replica !== undefined && prediction !== undefined && prediction.waits !== "no";
  const list = mustWait ? toPendingRecommendations(current) : current;
  const [sentence, reason] =
    replica === undefined || mustWait
      ? [prediction?.reason]
      : [explainRecommendations(list, replica), prediction?.reason];
  const { state, cards } = list;
  const Icon = STATE_ICONS[state];
  const name = state === "waits" && prediction?.waits === "perhaps" ? "May have to wait" : stateNames[state];
  return (
    <section aria-labelledby="recommendations">
      <h3 id="recommendations">You might also like</h3>
      <p className={state === "wrong" ? "flex items-baseline pad-y-1 warning" : "flex items-baseline pad-y-1"}>
        <Icon className="line-icon" size={16} aria-hidden="true" />
        <span>
          {/* Screen readers announce only the state, because the numbers in the sentence change all the time. */}
          <b role="status">{name}.</b> {sentence}
        </span>
      </p>
      {reason === undefined ? null : <p className="note">{reason}</p>}
      {cards.length === 0 ? (
        <p className="box muted text-centre pad-y-4 pad-x-3">
          {state === "waits" ? "Results appear once the search returns." : "Nothing to show here right now."}
        </p>
      ) : (
        <ul className="product-cards stack pad-y-1" aria-label="You might also like">
          {cards.map((card) => (
            <Card key={card.item.id} card={card} />
          ))}
          {GAPS.flatMap((fault) => list[fault].map((item) => <MissingCard key={item.id} item={item} fault={fault} />))}
        </ul>
      )}
    </section>
  );
}
