/** Works out what the students' phones show from the lecturer's own run, without asking the phones. */

import { clientForPhone, findPhoneOrders, phoneOrderId } from "../../../../data/classroom/phoneOrders.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { SearchComparison } from "../../../../model/protocol/search/searchComparison.ts";
import type { RunProgress } from "../../../../model/protocol/session.ts";
import { shownName } from "../../../names/shownNames.ts";
import { formatProductValue } from "../../../narration/search/productNotes.ts";
import { formatClientName } from "../../../narration/storyPhrases.ts";
import type { ClassCustomers, ClientAudience } from "../../../store/lessons/lectureState.ts";
import { getClientResults, hasStalePrice } from "../../../store/search/clientResults.ts";

/** Groups the given phones by client, and picks the product whose prices the projector shows. */
export function groupPhonesByClient(
  frame: Frame,
  comparison: SearchComparison,
  numbers: readonly number[],
): Pick<ClassCustomers, "product" | "shops"> {
  const seen = frame.clients.map(({ clientId: shop }) => {
    const { replicaId: server, answer } = getClientResults(frame, comparison, shop);
    const phones = numbers.filter((number) => clientForPhone(number, frame.config.workload) === shop).length;
    const products = answer?.products.filter(({ isShown }) => isShown);
    return { shop, server: server === undefined ? "" : shownName(server), phones, products };
  });
  const visited = seen.filter(({ phones }) => phones > 0);
  const all = visited.flatMap(({ products }) => products ?? []);
  const named = (all.find(hasStalePrice) ?? all[0])?.item;
  const shops = visited.map(({ shop, server, phones, products }): ClientAudience => {
    const own = products?.find(({ item }) => item.id === named?.id);
    const sees = products === undefined ? "nothing" : products.some(hasStalePrice) ? "old" : "fresh";
    return {
      name: formatClientName(shop),
      server,
      phones,
      sees,
      price: own === undefined ? "" : formatProductValue(own.item.payload),
    };
  });
  return { product: named?.payload.name ?? "", shops };
}

/** Counts the phone orders issued so far, and how many were acknowledged, at risk, lost or discarded by a restore. */
export function countOrderOutcomes({ inputs, commands, outcomes }: RunProgress): NonNullable<ClassCustomers["orders"]> {
  const fates = [...findPhoneOrders(inputs.commands.slice(0, commands)).keys()].map((number) =>
    outcomes.get(phoneOrderId(number)),
  );
  const withFate = (wanted: string) => fates.filter((fate) => fate === wanted).length;
  const atRisk = withFate("atRisk");
  const discarded = withFate("discarded");
  return {
    given: fates.length,
    saved: withFate("acknowledged"),
    lost: withFate("lost"),
    ...(atRisk > 0 && { atRisk }),
    ...(discarded > 0 && { discarded }),
  };
}
