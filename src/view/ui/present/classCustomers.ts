/** Computes from the lecturer's run what the phones at each shop see. No phone is asked. */
import { nameOf } from "../../../base/ids.ts";
import { orderIdOf, ordersIn, shopOfPhone } from "../../../data/class/customers.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { SearchComparison } from "../../../model/protocol/searchComparison.ts";
import type { RunProgress } from "../../../model/protocol/session.ts";
import type { ClassCustomers, ShopCrowd } from "../../store/presenting.ts";
import { hasOldPrice, sightOfShop } from "../../store/shopSight.ts";
import { valueShown } from "../../words/customerNotes.ts";
import { shopName } from "../../words/wording.ts";

/** The phones with these `numbers` by their shops, and the product whose prices the projector shows. */
export function crowdsAt(
  frame: Frame,
  comparison: SearchComparison,
  numbers: readonly number[],
): Pick<ClassCustomers, "product" | "shops"> {
  const seen = frame.clients.map(({ clientId: shop }) => {
    const { server, answer } = sightOfShop(frame, comparison, shop);
    const phones = numbers.filter((number) => shopOfPhone(number, frame.config.workload) === shop).length;
    const products = answer?.products.filter(({ isShown }) => isShown);
    return { shop, server: server === undefined ? "" : nameOf(server), phones, products };
  });
  const visited = seen.filter(({ phones }) => phones > 0);
  const all = visited.flatMap(({ products }) => products ?? []);
  const named = (all.find(hasOldPrice) ?? all[0])?.item;
  const shops = visited.map(({ shop, server, phones, products }): ShopCrowd => {
    const own = products?.find(({ item }) => item.id === named?.id);
    const sees = products === undefined ? "nothing" : products.some(hasOldPrice) ? "old" : "fresh";
    return { name: shopName(shop), server, phones, sees, price: own === undefined ? "" : valueShown(own.item.payload) };
  });
  return { product: named?.payload.name ?? "", shops };
}

/** The orders of phones that the run has taken so far, by their fates. */
export function orderFates({ inputs, commands, outcomes }: RunProgress): NonNullable<ClassCustomers["orders"]> {
  const fates = [...ordersIn(inputs.commands.slice(0, commands)).keys()].map((number) =>
    outcomes.get(orderIdOf(number)),
  );
  const withFate = (wanted: string) => fates.filter((fate) => fate === wanted).length;
  return { given: fates.length, saved: withFate("acknowledged"), lost: withFate("lost") };
}
