/** The window of a shop in a store of shards: the products that a customer sees, with what is wrong about each. */

import { formatClock } from "../../../base/instants.ts";
import { withCapital } from "../../../base/wording.ts";
import { itemNames, payloadOf } from "../../../data/itemNames.ts";
import { type MergedAnswer, shardName } from "../../../model/protocol/shards.ts";
import { shownDataset } from "../../page/questions.ts";
import { searchAllShards } from "../../page/storeSearch.ts";
import { nprobeWords } from "../../store/commandWords.ts";
import { plural } from "../../store/format.ts";
import { valueShown } from "../../words/customerNotes.ts";
import { answeredWords, FAULT_WORDS } from "../../words/storeSearch.ts";
import { shopName } from "../../words/wording.ts";
import { useServices, useView } from "../appContext.ts";
import { CustomerFrame } from "../customer/CustomerFrame.tsx";
import { ProductCard } from "../customer/ProductCard.tsx";
import { useAsking } from "./useAsking.ts";
import { useHeldAnswer } from "./useHeldAnswer.ts";
import { isToQuestion, ownSearch, productsOf, useShownAnswer } from "./useShownAnswer.ts";

/** One product of the answer, or one that the answer lacks. `now` is the true state of an outdated product. */
function Product({ id, shard, fault, isShown, now }: ReturnType<typeof productsOf>[number]) {
  const dataset = useView(shownDataset);
  const worth = now === undefined ? "" : valueShown(now);
  return (
    <ProductCard
      name={itemNames(dataset).get(id) ?? id}
      payload={payloadOf(dataset, id)}
      isShown={isShown}
      mark={fault && (fault === "outdated" || fault === "ghost" ? fault : "missing")}
      note={
        fault &&
        `${isShown ? "" : "missing: "}${FAULT_WORDS[fault]} (${shardName(shard)})${worth === "" ? "" : `, now ${worth}`}`
      }
    />
  );
}

/** A text about a search: its instant, the shards that answered, and the number of wrong products. */
function resultWords(answer: MergedAnswer): string {
  const { neighbours, missing, askedAt, outcome } = answer;
  const shards = `${withCapital(answeredWords(answer))}.`;
  if (outcome === "skipped") return shards;
  const told = `Asked at ${formatClock(askedAt)}. ${shards}`;
  if (missing === undefined || outcome === "none") return told;
  const wrong = missing.length + neighbours.filter(({ fault }) => fault !== undefined).length;
  return `${told} ${wrong === 0 ? "All products are right." : `Wrong at ${plural(wrong, "product")}.`}`;
}

/** Buttons that let another shop search. Each shop has another place in the network, so their answers can differ. */
function OtherShops({ asked }: { readonly asked: number | undefined }) {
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
      Ask as
      {clients.map(({ clientId }) => (
        <button
          key={clientId}
          type="button"
          className="link-button"
          aria-pressed={clientId === asked}
          onClick={() => askAs(clientId)}
        >
          {shopName(clientId)}
        </button>
      ))}
    </p>
  );
}

/** The window of a shop in a store of shards. Its question is a command, so it is part of the run. */
export default function ShardCustomer() {
  const asked = useView((state) => nprobeWords(state.store?.config.nprobe));
  const isAsking = useView((state) => ownSearch(state) !== undefined);
  const answer = useShownAnswer();
  const isOwn = useView((state) => answer !== undefined && isToQuestion(answer, state));
  const result = answer === undefined ? "" : resultWords(answer);
  useHeldAnswer();
  useAsking("window");
  const shop = useView((state) => answer?.client ?? state.watched?.shop);
  const title = shop === undefined ? "A customer sees" : `${withCapital(shopName(shop))}’s customer sees`;
  return (
    <CustomerFrame className="shards-customer" name="What a customer sees" title={title} needsEnter>
      <div className="rows gap-3 scroller">
        {answer === undefined ? (
          <p className="quiet">{isAsking ? `Asking ${asked} …` : "No answer yet."}</p>
        ) : (
          <>
            {isOwn ? null : <p className="quiet">A customer of {shopName(answer.client)} asked another question:</p>}
            <ol className="rows gap-1">
              {productsOf(answer).map((product) => (
                <Product key={product.id} {...product} />
              ))}
            </ol>
          </>
        )}
        <div>
          {/* Screen readers announce only answers to a person's own questions, because shops search all the time. */}
          <p role="status">{isOwn ? result : ""}</p>
          {isOwn ? null : <p>{result}</p>}
        </div>
        <OtherShops asked={isOwn ? answer?.client : undefined} />
      </div>
    </CustomerFrame>
  );
}
