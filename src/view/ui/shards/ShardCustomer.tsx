/** The window of a shop in a store of shards: the products that a customer sees, with what is wrong about each. */
import { X } from "lucide-react";
import { useEffect, useRef } from "react";
import { formatClock } from "../../../base/instants.ts";
import { itemNames, payloadOf } from "../../../data/itemNames.ts";
import { type MergedAnswer, shardName } from "../../../model/protocol/shards.ts";
import { closeWindow } from "../../page/customer.ts";
import { searchAllShards } from "../../page/storeSearch.ts";
import { nprobeWords } from "../../store/commandWords.ts";
import { plural } from "../../store/format.ts";
import { valueShown } from "../../words/customerNotes.ts";
import { answeredWords, FAULT_WORDS } from "../../words/storeSearch.ts";
import { shopName, withCapital } from "../../words/wording.ts";
import { useServices, useView } from "../appContext.ts";
import { IconButton } from "../controls/IconButton.tsx";
import { Picture } from "../goods/Picture.tsx";
import { OwnSearch, shownDataset } from "./OwnSearch.tsx";
import { useAsking } from "./useAsking.ts";
import { useHeldAnswer } from "./useHeldAnswer.ts";
import { isToQuestion, ownSearch, productsOf, useShownAnswer } from "./useShownAnswer.ts";

/** One product of the answer, or one that the answer lacks. `now` is the true state of an outdated product. */
function Product({ id, shard, fault, isShown, now }: ReturnType<typeof productsOf>[number]) {
  const dataset = useView(shownDataset);
  const name = itemNames(dataset).get(id) ?? id;
  const payload = payloadOf(dataset, id);
  return (
    <li
      className={
        isShown ? "shards-seen frame row gap-3 pad-y-1 pad-x-3" : "shards-seen marked round row gap-3 pad-y-1 pad-x-3"
      }
      data-absent={isShown ? undefined : ""}
    >
      {payload === undefined ? null : <Picture payload={payload} />}
      <div>
        <span className="strong block">{isShown ? name : <del>{name}</del>}</span>{" "}
        {fault === undefined ? null : (
          <span className="late strong">
            {isShown ? "" : "missing: "}
            {FAULT_WORDS[fault]} ({shardName(shard)})
            {now === undefined || valueShown(now) === "" ? "" : `, now ${valueShown(now)}`}
          </span>
        )}
      </div>
    </li>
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

/** The window of a shop in a store of shards. */
export function ShardCustomer() {
  const services = useServices();
  const typed = useView(({ watched }) => watched?.typed ?? 0);
  const asked = useView((state) => nprobeWords(state.store?.config.nprobe));
  const isAsking = useView((state) => ownSearch(state) !== undefined);
  const answer = useShownAnswer();
  const isOwn = useView((state) => answer !== undefined && isToQuestion(answer, state));
  const result = answer === undefined ? "" : resultWords(answer);
  useHeldAnswer();
  useAsking("window");
  const frame = useRef<HTMLElement>(null);
  useEffect(() => {
    const field = typed > 0 ? frame.current?.querySelector("input") : undefined;
    field?.focus();
    field?.select();
  }, [typed]);
  const shop = useView((state) => answer?.client ?? state.watched?.shop);
  const title = shop === undefined ? "A customer sees" : `${withCapital(shopName(shop))}’s customer sees`;
  return (
    <section
      ref={frame}
      id="customer"
      className="shards-customer box column gap-3 scroller pad-y-3 pad-x-3"
      aria-label="What a customer sees"
    >
      <div className="row apart">
        <h2 className="large strong">{title}</h2>
        <IconButton name="Close the window" Icon={X} onClick={() => closeWindow(services)} />
      </div>
      <OwnSearch />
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
    </section>
  );
}
