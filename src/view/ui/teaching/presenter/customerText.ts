/** Describes the class's phones: whether they reproduce the lecturer's run, and what they see in the shop. */
import { formatList } from "../../../../base/formatText.ts";
import type { ClassCustomers, ClassSessionState, ClientAudience } from "../../../store/lessons/lectureState.ts";
import { getUpcomingShopKey } from "../../../store/lessons/staleMarks.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { getPhoneShop } from "./phoneShop.ts";
import type { ClassSessionView } from "./windowChannel.ts";

const MAX_NAMED_REPLICAS = 3;

function countPhones(audiences: readonly ClientAudience[], view?: ClientAudience["sees"]): number {
  return audiences.reduce(
    (sum, { phoneCount, sees }) => sum + (view === undefined || sees === view ? phoneCount : 0),
    0,
  );
}

function formatCountWithVerb(count: number, totalSuffix: string, singular: string, plural: string): string {
  return `${count}${totalSuffix} ${count === 1 ? singular : plural}`;
}

function describeOrders({
  given,
  saved,
  lost,
  atRisk = 0,
  discarded = 0,
}: NonNullable<ClassCustomers["orders"]>): string {
  const totalSuffix = ` of ${given} ${given === 1 ? "order" : "orders"}`;
  if (discarded > 0)
    return `A restore discarded ${discarded}${totalSuffix}${lost > 0 ? `, and ${formatCountWithVerb(lost, "", "was", "were")} lost` : ""}.`;
  if (lost > 0) return `${formatCountWithVerb(lost, totalSuffix, "was", "were")} lost.`;
  if (atRisk > 0) return `${formatCountWithVerb(atRisk, totalSuffix, "is", "are")} at risk.`;
  if (saved > 0) return `${formatCountWithVerb(saved, totalSuffix, "was", "were")} acknowledged.`;
  return given === 0
    ? "Order something on your phone."
    : `${formatCountWithVerb(given, "", "phone has", "phones have")} ordered.`;
}

/**
 * Picks the most important observation, and returns its headline, detail line and chart type. Stale prices are mentioned
 * only once the lecturer has marked them.
 */
export function summarizeCustomers(
  { search, product, shops, orders }: ClassCustomers,
  isMarked: boolean,
): {
  readonly sentence: string;
  readonly detail: string;
  readonly picture: "shops" | "orders";
} {
  const [total, staleCount, unservedCount] = [
    countPhones(shops),
    countPhones(shops, "old"),
    countPhones(shops, "nothing"),
  ];
  const ordersText = orders === undefined ? "" : describeOrders(orders);
  const productText = product === "" ? `Searching for “${search}”.` : `Prices shown for “${product}”.`;
  const onShops = (sentence: string, detail: string) => ({ sentence, detail, picture: "shops" }) as const;
  const onOrders = {
    sentence: ordersText,
    detail: "Each phone’s order is one write in this run.",
    picture: "orders",
  } as const;
  if (orders !== undefined && orders.lost + (orders.atRisk ?? 0) + (orders.discarded ?? 0) > 0) return onOrders;
  if (staleCount > 0 && !isMarked) return onShops("Compare prices with your neighbour.", `Searching for “${search}”.`);
  if (staleCount > 0) {
    const staleReplicas = [...new Set(shops.filter(({ sees }) => sees === "old").map(({ server }) => server))];
    const sourceText =
      staleReplicas.length > MAX_NAMED_REPLICAS ? "" : `It comes from ${formatList(staleReplicas, "or")}. `;
    return onShops(
      `${formatCountWithVerb(staleCount, ` of ${total}`, "sees", "see")} a stale price.`,
      `${sourceText}${productText}`,
    );
  }
  if (unservedCount > 0)
    return onShops(`${formatCountWithVerb(unservedCount, ` of ${total}`, "gets", "get")} no response.`, productText);
  if (orders !== undefined) return onOrders;
  return onShops(`${formatCountWithVerb(total, "", "phone is", "phones are")} in the shop.`, productText);
}

/** Tells the lecturer how many phones have reproduced the run. Empty if there is nothing to report. */
function describeHashChecks({ phoneCount, checks, whyVotesOnly }: ClassSessionState): string {
  const { same = 0, other = 0, cannot = 0 } = checks ?? {};
  if (phoneCount === 0) return "";
  const joinedText = `${formatCountWithVerb(phoneCount, "", "phone has", "phones have")} joined`;
  if (whyVotesOnly !== undefined) return `${joinedText}. Phones can only vote, because ${whyVotesOnly}.`;
  if (same + other + cannot === 0) return "";
  const quantifier = same < phoneCount ? `${same} ` : phoneCount === 1 ? "" : "all ";
  return [
    same === 0 ? `${joinedText}.` : `${joinedText}, ${quantifier}in sync with this run.`,
    other === 0 ? "" : `${formatCountWithVerb(other, "", "has", "have")} diverged from this run.`,
    cannot === 0 ? "" : `${cannot} cannot simulate the run.`,
  ]
    .join(" ")
    .trim();
}

export function describePhoneStatus(
  state: ViewState,
  classSession: ClassSessionState,
): Pick<ClassSessionView, "following" | "customers" | "tell"> {
  const [hashText, shop] = [describeHashChecks(classSession), getPhoneShop(state)];
  const customers = shop && classSession.customers;
  const key = customers === undefined ? getUpcomingShopKey(state) : shop?.key;
  if (key === undefined) return { following: hashText, customers: "", tell: "" };
  const isMarked = classSession.markedShopId === key;
  return {
    following: hashText,
    customers: customers === undefined ? "" : summarizeCustomers(customers, isMarked).sentence,
    tell: isMarked ? "Unmark stale results" : "Mark stale results",
  };
}
