/** The window of a shop beside a cluster: the products that one customer sees, with notes where the answer is wrong. */
import { nameOf } from "../../../base/ids.ts";
import { withCapital } from "../../../base/wording.ts";
import type { Version } from "../../../model/protocol/item.ts";
import { similarTo } from "../../page/questions.ts";
import type { SeenProduct } from "../../store/customerAnswer.ts";
import { plural } from "../../store/format.ts";
import type { Watching } from "../../words/customer.ts";
import { noteOf, valueShown } from "../../words/customerNotes.ts";
import { shopName } from "../../words/wording.ts";
import { useView } from "../appContext.ts";
import { usePictureStands } from "../awaitedPicture.ts";
import { historyHues } from "../draw/hues.ts";
import { writerHue } from "../draw/writerHues.ts";
import { useRootMark } from "../rootMark.ts";
import { CustomerFrame, NoProducts } from "./CustomerFrame.tsx";
import { ProductCard } from "./ProductCard.tsx";
import { ToPhones } from "./ToPhones.tsx";
import { useCustomer } from "./useCustomer.ts";
import "./customer.css";

/** Number of products above which their text is smaller, and limit of visible products. */
const MANY = 7;
const MOST = 12;

/** The whole answer in a sentence for screen readers, which can also read its products one by one. */
function spokenWords({ server, answer, waits }: Watching, label: string): string {
  if (server !== undefined && waits) return `Waiting for ${nameOf(server)}.`;
  if (server === undefined || answer === undefined) return "No answer.";
  const wrong = answer.products.filter(({ mark }) => mark !== undefined && mark !== "unconfirmed").length;
  const seen = answer.products.filter(({ isShown }) => isShown).length;
  const worth = answer.isWrong ? `wrong at ${plural(wrong, "product")}` : "all as it should be";
  return `${nameOf(server)} answers “${label}” with ${plural(seen, "product")}, ${worth}.`;
}

/** The sign of a write that the replica has not received yet. The same square is on its link and in its queue. */
function Awaited({ version }: { readonly version: Version }) {
  const cluster = useView(({ config }) => config?.cluster);
  const { stamp, term } = version;
  const ofTerm = useView(({ lanes }) => historyHues(lanes.leaderships)(term));
  const hue = stamp === undefined || cluster === undefined ? ofTerm : writerHue(stamp.coordinator, cluster);
  return <span className="seen-awaited" style={{ background: `var(--term-${hue})` }} aria-hidden="true" />;
}

/** A price. An outdated one says who sees it, because two bare prices look like a sale. */
function Worth({ worth, isOld }: { readonly worth: string; readonly isOld: boolean }) {
  return isOld ? <span className="flagged">sees {worth}</span> : <span>{worth}</span>;
}

/** A product in the answer of a replica. `isBare` is true while the answer is shown without marks. */
function Product({ product, isBare }: { readonly product: SeenProduct; readonly isBare: boolean }) {
  const ask = useView((state) => state.ask);
  const { item, now, isShown, awaited } = product;
  const [mark, note] = isBare ? [] : [product.mark, noteOf(product)];
  const worth = valueShown(item.payload);
  const isOldValue = mark === "outdated" && now !== undefined && valueShown(now) !== worth;
  return (
    <ProductCard
      name={item.payload.name}
      payload={item.payload}
      isShown={isShown}
      mark={mark}
      worth={isShown && worth !== "" ? <Worth worth={worth} isOld={isOldValue} /> : null}
      note={
        note && (
          <>
            {awaited === undefined ? null : <Awaited version={awaited} />} {note.words}
            {note.value === undefined ? null : <b className="bold"> {note.value}</b>}
          </>
        )
      }
      onPress={() => ask(similarTo(item))}
    />
  );
}

/** The gap of the product that a lesson asks about; nothing if the answer has it, or a gap of its own for it. */
function Sought({ products }: { readonly products: readonly SeenProduct[] }) {
  const sought = useView(({ watched }) => watched?.sought);
  if (sought === undefined || products.some(({ item }) => item.id === sought.id)) return null;
  const { payload, note } = sought;
  return <ProductCard name={payload.name} payload={payload} isShown={false} mark="missing" note={note} />;
}

function Products({ watching, isBare }: { readonly watching: Watching | undefined; readonly isBare: boolean }) {
  const isAsked = useView(({ question }) => question.vector !== undefined);
  if (watching === undefined)
    return <NoProducts>{isAsked ? "Asking …" : "What does the customer look for?"}</NoProducts>;
  const { answer, waits, server } = watching;
  if (server !== undefined && waits) return <NoProducts>{`Waiting for ${nameOf(server)} …`}</NoProducts>;
  if (answer === undefined) return <NoProducts>No answer.</NoProducts>;
  if (answer.products.length === 0) return <NoProducts>Nothing found.</NoProducts>;
  const all = answer.products.filter(({ isShown }) => isShown || !isBare);
  const products = all.slice(0, MOST);
  return (
    <ol className={`customer-products rows scroller ${products.length > MANY ? "medium" : ""}`}>
      {isBare ? null : <Sought products={all} />}
      {products.map((product) => (
        <Product key={product.item.id} product={product} isBare={isBare} />
      ))}
      {all.length === products.length ? null : (
        <li className="quiet centre rows">and {all.length - products.length} more</li>
      )}
    </ol>
  );
}

/** The window of a shop beside a cluster. The observer asks its question, so the run does not change. */
export default function CustomerWindow() {
  const watched = useView((state) => state.watched);
  const label = useView(({ question }) => question.label);
  const watching = useCustomer();
  usePictureStands(watching !== undefined);
  useRootMark("customer", watched === undefined ? undefined : watching?.answer?.isWrong === true ? "wrong" : "");
  if (watched === undefined) return null;
  const name = `${withCapital(shopName(watched.shop))}’s customer`;
  const title = `${name} ${watched.server === undefined ? "sees" : "would see"}`;
  return (
    <CustomerFrame className="customer relative" name={name} title={title} needsEnter={false} tool={<ToPhones />}>
      <Products watching={watching} isBare={watched.isBare === true} />
      <p className="only-read" role="status">
        {watching === undefined || label === "" ? "" : spokenWords(watching, label)}
      </p>
    </CustomerFrame>
  );
}
