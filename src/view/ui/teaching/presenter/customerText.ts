/** Describes the class's phones: whether they reproduce the lecturer's run, and what they see in the shop. */
import { formatList } from "../../../../base/formatText.ts";
import type { ClassCustomers, ClassSessionState, ClientAudience } from "../../../store/lessons/lectureState.ts";
import { getUpcomingShopKey } from "../../../store/lessons/staleMarks.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { getPhoneShop } from "./phoneShop.ts";
import type { ClassSessionView } from "./windowChannel.ts";

const MAX_NAMED_REPLICAS = 3;

function countPhones(shops: readonly ClientAudience[], wanted?: ClientAudience["sees"]): number {
  return shops.reduce((sum, { phones, sees }) => sum + (wanted === undefined || sees === wanted ? phones : 0), 0);
}

/** A number with the form of the verb that fits it. */
function counted(count: number, of: string, one: string, many: string): string {
  return `${count}${of} ${count === 1 ? one : many}`;
}

function describeOrders({
  given,
  saved,
  lost,
  atRisk = 0,
  discarded = 0,
}: NonNullable<ClassCustomers["orders"]>): string {
  const of = ` of ${given} ${given === 1 ? "order" : "orders"}`;
  if (discarded > 0)
    return `A restore discarded ${discarded}${of}${lost > 0 ? `, and ${counted(lost, "", "was", "were")} lost` : ""}.`;
  if (lost > 0) return `${counted(lost, of, "was", "were")} lost.`;
  if (atRisk > 0) return `${counted(atRisk, of, "is", "are")} at risk.`;
  if (saved > 0) return `${counted(saved, of, "was", "were")} acknowledged.`;
  return given === 0 ? "Order something on your phone." : `${counted(given, "", "phone has", "phones have")} ordered.`;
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
  readonly below: string;
  readonly picture: "shops" | "orders";
} {
  const [all, old, without] = [countPhones(shops), countPhones(shops, "old"), countPhones(shops, "nothing")];
  const ofOrders = orders === undefined ? "" : describeOrders(orders);
  const priced = product === "" ? `Searching for “${search}”.` : `Prices shown for “${product}”.`;
  const onShops = (sentence: string, below: string) => ({ sentence, below, picture: "shops" }) as const;
  const onOrders = {
    sentence: ofOrders,
    below: "Each phone’s order is one write in this run.",
    picture: "orders",
  } as const;
  if (orders !== undefined && orders.lost + (orders.atRisk ?? 0) + (orders.discarded ?? 0) > 0) return onOrders;
  if (old > 0 && !isMarked) return onShops("Compare prices with your neighbour.", `Searching for “${search}”.`);
  if (old > 0) {
    const servers = [...new Set(shops.filter(({ sees }) => sees === "old").map(({ server }) => server))];
    const asked = servers.length > MAX_NAMED_REPLICAS ? "" : `It comes from ${formatList(servers, "or")}. `;
    return onShops(`${counted(old, ` of ${all}`, "sees", "see")} a stale price.`, `${asked}${priced}`);
  }
  if (without > 0) return onShops(`${counted(without, ` of ${all}`, "gets", "get")} no response.`, priced);
  if (orders !== undefined) return onOrders;
  return onShops(`${counted(all, "", "phone is", "phones are")} in the shop.`, priced);
}

/** Tells the lecturer how many phones have reproduced the run. Empty if there is nothing to report. */
function describeHashChecks({ here, checks, whyVotesOnly }: ClassSessionState): string {
  const { same = 0, other = 0, cannot = 0 } = checks ?? {};
  if (here === 0) return "";
  const present = `${counted(here, "", "phone has", "phones have")} joined`;
  if (whyVotesOnly !== undefined) return `${present}. Phones can only vote, because ${whyVotesOnly}.`;
  if (same + other + cannot === 0) return "";
  const who = same < here ? `${same} ` : here === 1 ? "" : "all ";
  return [
    same === 0 ? `${present}.` : `${present}, ${who}in sync with this run.`,
    other === 0 ? "" : `${counted(other, "", "has", "have")} diverged from this run.`,
    cannot === 0 ? "" : `${cannot} cannot simulate the run.`,
  ]
    .join(" ")
    .trim();
}

export function describePhoneStatus(
  state: ViewState,
  classSession: ClassSessionState,
): Pick<ClassSessionView, "following" | "customers" | "tell"> {
  const [following, shop] = [describeHashChecks(classSession), getPhoneShop(state)];
  const customers = shop && classSession.customers;
  const key = customers === undefined ? getUpcomingShopKey(state) : shop?.key;
  if (key === undefined) return { following, customers: "", tell: "" };
  const isMarked = classSession.markedShopId === key;
  return {
    following,
    customers: customers === undefined ? "" : summarizeCustomers(customers, isMarked).sentence,
    tell: isMarked ? "Unmark stale results" : "Mark stale results",
  };
}
