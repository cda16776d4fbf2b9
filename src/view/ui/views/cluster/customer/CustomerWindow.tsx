/** Shows the search results that one client's customer sees, with notes on stale or missing products. */

import { capitalize, plural } from "../../../../../base/formatText.ts";
import type { Version } from "../../../../../model/protocol/item.ts";
import { createSimilarItemsQuery } from "../../../../controllers/searchQueries.ts";
import { SMALL_CLUSTER_SIZE } from "../../../../layout/layoutCandidates.ts";
import { shownName } from "../../../../names/shownNames.ts";
import { formatProductValue, getProductNote } from "../../../../narration/productNotes.ts";
import type { StorefrontContext } from "../../../../narration/storefrontStories.ts";
import { formatClientName } from "../../../../narration/storyPhrases.ts";
import { selectSupports } from "../../../../store/featureSupport.ts";
import { isLessonOpen } from "../../../../store/lessonProgress.ts";
import { filterVoters } from "../../../../store/membershipView.ts";
import { withViews } from "../../../../store/openViews.ts";
import type { StorefrontProduct } from "../../../../store/storefrontResults.ts";
import { coordinatorHue } from "../../../drawing/figures/coordinatorHues.ts";
import { stableTermHues } from "../../../drawing/figures/termHues.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { useCustomer } from "../../../shared/hooks/useCustomer.ts";
import { useRootAttribute } from "../../../shared/hooks/useRootAttribute.ts";
import { useReportViewReady } from "../../../shared/hooks/useViewReady.ts";
import { CustomerFrame, NoProducts } from "./CustomerFrame.tsx";
import { ProductCard } from "./ProductCard.tsx";
import { SendToPhonesButton } from "./SendToPhonesButton.tsx";
import "./customer.css";

/** Longer lists use smaller text. */
const COMPACT_ABOVE_PRODUCTS = 7;
const MAX_VISIBLE_PRODUCTS = 12;

/** The whole answer in a sentence for screen readers, which can also read its products one by one. */
function summarizeForScreenReader({ server, answer, waits }: StorefrontContext, label: string): string {
  if (server !== undefined && waits) return `Waiting for ${shownName(server)}.`;
  if (server === undefined || answer === undefined) return "No response.";
  const wrong = answer.products.filter(({ mark }) => mark !== undefined && mark !== "unconfirmed").length;
  const seen = answer.products.filter(({ isShown }) => isShown).length;
  const worth = answer.isWrong ? `with ${plural(wrong, "error")}` : "all correct";
  return `${shownName(server)} returns ${plural(seen, "product")} for “${label}”, ${worth}.`;
}

/** Marks a write that the replica has not received yet. It matches the square drawn on the link and in the queue. */
function PendingWriteIcon({ version }: { readonly version: Version }) {
  const cluster = useView(({ config }) => config?.cluster);
  const { stamp, term } = version;
  const ofTerm = useView(({ lanes }) => stableTermHues(lanes.leaderships)(term));
  const hue = stamp === undefined || cluster === undefined ? ofTerm : coordinatorHue(stamp.coordinator, cluster);
  return <span className="customer-awaited" style={{ background: `var(--term-${hue})` }} aria-hidden="true" />;
}

/** A stale price is prefixed with "sees", because two unlabelled prices would look like a discount. */
function Price({ worth, isOld }: { readonly worth: string; readonly isOld: boolean }) {
  return isOld ? <span className="flagged">sees {worth}</span> : <span>{worth}</span>;
}

/** A product in the answer of a replica. `isBare` is true while the answer is shown without marks. */
function Product({ product, isBare }: { readonly product: StorefrontProduct; readonly isBare: boolean }) {
  const ask = useView((state) => state.ask);
  const { store } = useServices();
  const hasHistory = useView((state) => !isLessonOpen(state) && selectSupports(state, "history"));
  const { item, now, isShown, awaited } = product;
  const [mark, note] = isBare ? [] : [product.mark, getProductNote(product)];
  const worth = formatProductValue(item.payload);
  const isOldValue = mark === "outdated" && now !== undefined && formatProductValue(now) !== worth;
  return (
    <ProductCard
      name={item.payload.name}
      payload={item.payload}
      isShown={isShown}
      mark={mark}
      worth={isShown && worth !== "" ? <Price worth={worth} isOld={isOldValue} /> : null}
      note={
        note && (
          <>
            {awaited === undefined ? null : <PendingWriteIcon version={awaited} />} {note.words}
            {note.value === undefined ? null : <b className="bold"> {note.value}</b>}
          </>
        )
      }
      onPress={() => ask(createSimilarItemsQuery(item))}
      onShowHistory={hasHistory ? () => store.setState({ historyItem: item.id, ...withViews(["history"]) }) : undefined}
    />
  );
}

/** A placeholder for the product that a lesson asks about, unless the list already has a card for it. */
function MissingLessonProduct({ products }: { readonly products: readonly StorefrontProduct[] }) {
  const sought = useView(({ watched }) => watched?.sought);
  if (sought === undefined || products.some(({ item }) => item.id === sought.id)) return null;
  const { payload, note } = sought;
  return <ProductCard name={payload.name} payload={payload} isShown={false} mark="missing" note={note} />;
}

function Products({
  watching,
  isBare,
}: {
  readonly watching: StorefrontContext | undefined;
  readonly isBare: boolean;
}) {
  const isAsked = useView(({ question }) => question.vector !== undefined);
  if (watching === undefined)
    return <NoProducts>{isAsked ? "Searching…" : "What is the customer looking for?"}</NoProducts>;
  const { answer, waits, server } = watching;
  if (server !== undefined && waits) return <NoProducts>{`Waiting for ${shownName(server)}…`}</NoProducts>;
  if (answer === undefined) return <NoProducts>No response.</NoProducts>;
  if (answer.products.length === 0) return <NoProducts>Nothing found.</NoProducts>;
  const all = answer.products.filter(({ isShown }) => isShown || !isBare);
  const products = all.slice(0, MAX_VISIBLE_PRODUCTS);
  return (
    <ol className={`customer-products rows scroller ${products.length > COMPACT_ABOVE_PRODUCTS ? "medium" : ""}`}>
      {isBare ? null : <MissingLessonProduct products={all} />}
      {products.map((product) => (
        <Product key={product.item.id} product={product} isBare={isBare} />
      ))}
      {all.length === products.length ? null : (
        <li className="quiet centre rows">and {all.length - products.length} more</li>
      )}
    </ol>
  );
}

/** Searches through the observer, so opening the window does not affect the run. */
export default function CustomerWindow() {
  const watched = useView((state) => state.watched);
  const label = useView(({ question }) => question.label);
  const watching = useCustomer();
  const isClusterLarge = useView(({ replicas }) => filterVoters(replicas).length > SMALL_CLUSTER_SIZE);
  useReportViewReady(watching !== undefined);
  useRootAttribute("customer", watched === undefined ? undefined : watching?.answer?.isWrong === true ? "wrong" : "");
  if (watched === undefined) return null;
  const name = `${capitalize(formatClientName(watched.shop))}’s customer`;
  const title = watched.server === undefined ? `${name} sees` : `Results on ${shownName(watched.server)}`;
  return (
    <CustomerFrame
      className={`customer relative ${isClusterLarge ? "customer-short" : ""}`}
      name={name}
      title={title}
      needsEnter={false}
      tool={<SendToPhonesButton />}
    >
      <Products watching={watching} isBare={watched.isBare === true} />
      <p className="only-read" role="status">
        {watching === undefined || label === "" ? "" : summarizeForScreenReader(watching, label)}
      </p>
    </CustomerFrame>
  );
}
