/**
 * Builds the view model of the shop screen. Stale results look like fresh ones until the lecturer reveals them.
 * Searching only inspects the replicas, so it never changes the run.
 */
import { assertDefined } from "../../base/assert.ts";
import { capitalize, plural } from "../../base/formatText.ts";
import { nameOf } from "../../base/ids.ts";
import type { PhoneShopState } from "../../data/classroom/classMessages.ts";
import { clientForPhone, PHONE_SEARCH_RESULT_COUNT } from "../../data/classroom/phoneOrders.ts";
import { PHONE_SEARCHES } from "../../data/classroom/phoneSearches.ts";
import { datasetByName } from "../../data/datasets/dataset.ts";
import { embedQuery } from "../../data/datasets/embedQuery.ts";
import { queryReplica } from "../../host/replicaRunner.ts";
import { compareSearch, type SearchableRun } from "../../host/searchComparison.ts";
import type { Run } from "../../model/cluster/run.ts";
import { buildFrame } from "../../model/observers/buildFrame.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import type { SearchComparison } from "../../model/protocol/search/searchComparison.ts";
import { formatProductValue, getProductNote } from "../../view/narration/search/productNotes.ts";
import { formatClientName } from "../../view/narration/storyPhrases.ts";
import { type ClientResults, getClientResults, hasStalePrice } from "../../view/store/search/clientResults.ts";
import type { MarkedResult } from "../../view/store/search/markedResults.ts";
import { findProductImage } from "../../view/ui/drawing/productImages/findProductImage.ts";
import { buildOrderCard, type OrderCard } from "./orderCard.ts";

export interface ShopRow {
  readonly name: string;
  /** The name of the product image. */
  readonly image: string | undefined;
  readonly price: string;
  /** Explains a stale or missing product after the reveal. Empty otherwise. */
  readonly note: string;
  readonly staleness: "old" | "absent" | undefined;
  /** Its position in the catalogue; undefined if it cannot be ordered. */
  readonly productIndex: number | undefined;
}

export interface ShopScreen {
  readonly clientName: string;
  readonly order: OrderCard | undefined;
  readonly searches: readonly string[];
  readonly search: string;
  readonly rows: readonly ShopRow[];
  /** The message shown when there are no results. Empty otherwise. */
  readonly emptyMessage: string;
  /** The name of the replica that the client queries, or empty if there is none. */
  readonly server: string;
  readonly footer: string;
}

/** The open shop, with the search that this phone has chosen. */
type ShopVisit = Omit<PhoneShopState, "search"> & { readonly search: string };

function searchReplicas({ state, replicas }: Run, queryText: string): Promise<SearchComparison> {
  const { workload, cluster } = state.config;
  const query = embedQuery(workload.dataset, queryText, workload.embedding);
  if (!query.ok) throw new Error(query.message);
  const searchableRun: SearchableRun = {
    isExact: cluster.searchIndex === undefined,
    query: async (id, name, ...args) =>
      queryReplica(assertDefined(replicas.get(id), "a running replica"), name, ...args),
  };
  return compareSearch(state, searchableRun, query.vector, PHONE_SEARCH_RESULT_COUNT);
}

function buildRunFrame({ state, at }: Run): Frame {
  const extent = { end: at, lastSequence: state.eventSequence.last, branch: 0 };
  return buildFrame(state, {
    runId: 0,
    isPlaying: false,
    playbackRate: 1,
    actualRate: 0,
    runError: undefined,
    extent,
  });
}

function buildRow(result: MarkedResult, { isTold, takesOrders }: ShopVisit): ShopRow {
  const { item, isInAnswer } = result;
  const note = isTold ? getProductNote(result) : undefined;
  const productIndex =
    takesOrders && isInAnswer ? datasetByName("products").items.findIndex(({ id }) => id === item.id) : -1;
  return {
    name: item.payload.name,
    image: findProductImage(item.payload),
    price: isInAnswer ? formatProductValue(item.payload) : "",
    note: `${note?.label ?? ""} ${note?.value ?? ""}`.trim(),
    staleness: !isInAnswer ? "absent" : isTold && hasStalePrice(result) ? "old" : undefined,
    productIndex: productIndex < 0 ? undefined : productIndex,
  };
}

function buildFooter(
  { replicaId: server, answer }: ClientResults,
  { answers }: SearchComparison,
  isTold: boolean,
): string {
  if (server === undefined) return "Your client cannot reach a replica that can answer.";
  const name = nameOf(server);
  if (answer === undefined) return `Your client is waiting for ${name}.`;
  if (!isTold) return `Your client reads from ${name}.`;
  if (!answer.isWrong) return `Your client reads from ${name}. These results are correct.`;
  const missingEntries = answers.find(({ replicaId }) => replicaId === server)?.lag?.entries ?? 0;
  if (missingEntries === 0) return `Your client reads from ${name}. Some of these results are wrong.`;
  return `${name} is missing ${plural(missingEntries, "write")}, so your results are stale.`;
}

/** Builds the shop as phone `phoneNumber` sees it at the current time of `run`. */
export async function buildShopScreen(run: Run, phoneNumber: number, visit: ShopVisit): Promise<ShopScreen> {
  const clientId = clientForPhone(phoneNumber, run.state.config.workload);
  const comparison = await searchReplicas(run, visit.search);
  const clientResults = getClientResults(buildRunFrame(run), comparison, clientId);
  const order = buildOrderCard(run, phoneNumber);
  const rows = (clientResults.answer?.products ?? [])
    .filter(({ isInAnswer }) => isInAnswer || visit.isTold)
    .map((result) => buildRow(result, { ...visit, takesOrders: visit.takesOrders && order === undefined }));
  return {
    clientName: capitalize(formatClientName(clientId)),
    order,
    searches: PHONE_SEARCHES,
    search: visit.search,
    rows,
    emptyMessage: rows.length > 0 ? "" : clientResults.answer === undefined ? "No response." : "Nothing found.",
    server: clientResults.replicaId === undefined ? "" : nameOf(clientResults.replicaId),
    footer: buildFooter(clientResults, comparison, visit.isTold),
  };
}
