/** The shop on a phone as texts. Until the lecturer tells, an old answer looks exactly like a fresh one. */
import { present } from "../../base/assert.ts";
import { nameOf } from "../../base/ids.ts";
import { withCapital } from "../../base/wording.ts";
import type { OpenShop } from "../../data/class/classMessages.ts";
import { PRODUCTS_ON_PHONE, shopOfPhone } from "../../data/class/customers.ts";
import { PHONE_SEARCHES } from "../../data/class/searches.ts";
import { datasetByName } from "../../data/dataset.ts";
import { embedQuery } from "../../data/query.ts";
import { compareSearch, type Stores } from "../../host/observer.ts";
import { lookAt } from "../../host/replicaMachine.ts";
import type { Run } from "../../model/cluster/run.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import type { SearchComparison } from "../../model/protocol/searchComparison.ts";
import { buildFrame } from "../../model/watch/frame.ts";
import type { SeenProduct } from "../../view/store/customerAnswer.ts";
import { plural } from "../../view/store/format.ts";
import { hasOldPrice, type ShopSight, sightOfShop } from "../../view/store/shopSight.ts";
import { pictureOf } from "../../view/ui/goods/pictureOf.ts";
import { noteOf, valueShown } from "../../view/words/customerNotes.ts";
import { shopName } from "../../view/words/wording.ts";
import { type OrderCard, orderCard } from "./orderCard.ts";

export interface ShopRow {
  readonly name: string;
  /** The name of its drawing. */
  readonly picture: string | undefined;
  readonly price: string;
  /** The truth about a product that is wrong or missing, once the lecturer has told; otherwise empty. */
  readonly note: string;
  readonly mark: "old" | "absent" | undefined;
  /** Its position in the catalogue; undefined if it cannot be ordered. */
  readonly product: number | undefined;
}

export interface ShopScreen {
  readonly name: string;
  readonly order: OrderCard | undefined;
  readonly searches: readonly string[];
  readonly search: string;
  readonly rows: readonly ShopRow[];
  /** The sentence in the place of the products; empty when there are some. */
  readonly nothing: string;
  /** The name of the server that the shop asks; empty without one. */
  readonly server: string;
  readonly foot: string;
}

/** The open shop, with the search that this phone has chosen. */
type Visit = Omit<OpenShop, "search"> & { readonly search: string };

function searchIn({ state, replicas }: Run, words: string): Promise<SearchComparison> {
  const { workload, cluster } = state.config;
  const query = embedQuery(workload.dataset, words, workload.embedding);
  if (!query.ok) throw new Error(query.message);
  const stores: Stores = {
    isExact: cluster.searchIndex === undefined,
    look: async (id, name, ...about) => lookAt(present(replicas.get(id), "a running replica"), name, ...about),
  };
  return compareSearch(state, stores, query.vector, PRODUCTS_ON_PHONE);
}

function frameOfRun({ state, at, fact }: Run): Frame {
  const travelled = { end: at, fact, branch: 0 };
  return buildFrame(state, {
    runId: 0,
    playing: false,
    playbackRate: 1,
    reachedRate: 0,
    failure: undefined,
    travelled,
  });
}

function rowOf(seen: SeenProduct, { isTold, takesOrders }: Visit): ShopRow {
  const { item, isShown } = seen;
  const note = isTold ? noteOf(seen) : undefined;
  const place = takesOrders && isShown ? datasetByName("products").items.findIndex(({ id }) => id === item.id) : -1;
  return {
    name: item.payload.name,
    picture: pictureOf(item.payload),
    price: isShown ? valueShown(item.payload) : "",
    note: `${note?.words ?? ""} ${note?.value ?? ""}`.trim(),
    mark: !isShown ? "absent" : isTold && hasOldPrice(seen) ? "old" : undefined,
    product: place < 0 ? undefined : place,
  };
}

function footOf({ server, answer }: ShopSight, { answers }: SearchComparison, isTold: boolean): string {
  if (server === undefined) return "Your shop reaches no server that answers.";
  const name = nameOf(server);
  if (answer === undefined) return `Your shop waits for ${name}.`;
  if (!isTold) return `Your shop asks ${name}.`;
  if (!answer.isWrong) return `Your shop asks ${name}, and this answer is right.`;
  const lacking = answers.find(({ replicaId }) => replicaId === server)?.behind?.entries ?? 0;
  if (lacking === 0) return `Your shop asks ${name}, and this answer is partly wrong.`;
  return `${name} lacks ${plural(lacking, "change")}. It cannot know what has not arrived.`;
}

/** The shop of the phone `number` at the present point of `run`. */
export async function shopScreen(run: Run, number: number, visit: Visit): Promise<ShopScreen> {
  const shop = shopOfPhone(number, run.state.config.workload);
  const comparison = await searchIn(run, visit.search);
  const sight = sightOfShop(frameOfRun(run), comparison, shop);
  const order = orderCard(run, number);
  const rows = (sight.answer?.products ?? [])
    .filter(({ isShown }) => isShown || visit.isTold)
    .map((seen) => rowOf(seen, { ...visit, takesOrders: visit.takesOrders && order === undefined }));
  return {
    name: withCapital(shopName(shop)),
    order,
    searches: PHONE_SEARCHES,
    search: visit.search,
    rows,
    nothing: rows.length > 0 ? "" : sight.answer === undefined ? "No answer." : "Nothing found.",
    server: sight.server === undefined ? "" : nameOf(sight.server),
    foot: footOf(sight, comparison, visit.isTold),
  };
}
