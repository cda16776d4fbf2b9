/** The phones as followers of the run and as its customers, in words. */
import { list } from "../../../base/wording.ts";
import type { ClassCustomers, ClassRoom, ShopCrowd } from "../../store/presenting.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { LectureRoom } from "./messages.ts";
import { shopOnPhones } from "./phoneShop.ts";

/** Most servers that a sentence names. */
const MOST_NAMED = 3;

function phonesAt(shops: readonly ShopCrowd[], wanted?: ShopCrowd["sees"]): number {
  return shops.reduce((sum, { phones, sees }) => sum + (wanted === undefined || sees === wanted ? phones : 0), 0);
}

/** A number with the form of the verb that fits it. */
function counted(count: number, of: string, one: string, many: string): string {
  return `${count}${of} ${count === 1 ? one : many}`;
}

function orderWords({ given, saved, lost }: NonNullable<ClassCustomers["orders"]>): string {
  const of = ` of ${given} ${given === 1 ? "order" : "orders"}`;
  if (lost > 0) return `${counted(lost, of, "is", "are")} gone.`;
  if (saved > 0) return `${saved}${of} heard “saved”.`;
  return given === 0 ? "Nobody has ordered yet." : `${counted(given, "", "phone has", "phones have")} ordered.`;
}

/** The sentence that matters most, the line below it, and the picture that belongs to them. */
export function crowdSentences({ search, product, shops, orders }: ClassCustomers): {
  readonly sentence: string;
  readonly below: string;
  readonly picture: "shops" | "orders";
} {
  const [all, old, without] = [phonesAt(shops), phonesAt(shops, "old"), phonesAt(shops, "nothing")];
  const ofOrders = orders === undefined ? "" : orderWords(orders);
  const priced = product === "" ? `They search for “${search}”.` : `Prices of “${product}”.`;
  const onShops = (sentence: string, below: string) => ({ sentence, below, picture: "shops" }) as const;
  const onOrders = {
    sentence: ofOrders,
    below: "Each phone’s order is one write in this run.",
    picture: "orders",
  } as const;
  if (orders !== undefined && orders.lost > 0) return onOrders;
  if (old > 0) {
    const servers = [...new Set(shops.filter(({ sees }) => sees === "old").map(({ server }) => server))];
    const asked = servers.length > MOST_NAMED ? "" : `It comes from ${list(servers, "or")}. `;
    return onShops(`${counted(old, ` of ${all}`, "sees", "see")} an old price.`, `${asked}${priced}`);
  }
  if (without > 0) return onShops(`${counted(without, ` of ${all}`, "gets", "get")} no answer.`, priced);
  if (orders !== undefined && orders.given > 0) return onOrders;
  return onShops(`${counted(all, "", "phone is", "phones are")} in the shop.`, ofOrders || priced);
}

/** The lecturer's line on the phones that compute the run; empty while there is nothing to say but their number. */
function followingWords({ here, checks, whyVotesOnly }: ClassRoom): string {
  const { same = 0, other = 0, cannot = 0 } = checks ?? {};
  if (here === 0) return "";
  const present = `${counted(here, "", "is", "are")} here`;
  if (whyVotesOnly !== undefined) return `${present}. Phones only vote, since ${whyVotesOnly}.`;
  if (same + other + cannot === 0) return "";
  const who = same < here ? `${same} ` : here === 1 ? "" : "all ";
  return [
    same === 0 ? `${present}.` : `${present}, ${who}with the run hash of this run.`,
    other === 0 ? "" : `${counted(other, "", "has", "have")} computed another history twice.`,
    cannot === 0 ? "" : `${cannot} cannot compute the run.`,
  ]
    .join(" ")
    .trim();
}

export function customerWords(
  state: ViewState,
  room: ClassRoom,
): Pick<LectureRoom, "following" | "customers" | "tell"> {
  const [following, shop] = [followingWords(room), shopOnPhones(state)];
  if (shop === undefined || room.customers === undefined) return { following, customers: "", tell: "" };
  const tell = room.toldIn === shop.key ? "Hide the marks" : "Tell the phones";
  return { following, customers: crowdSentences(room.customers).sentence, tell };
}
