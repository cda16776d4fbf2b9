/** Works out what the students' phones show from the lecturer's own run, without asking the phones. */

import { clientForPhone, findPhoneOrders, phoneOrderId } from "../../../../data/classroom/phoneOrders.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { SearchComparison } from "../../../../model/protocol/search/searchComparison.ts";
import type { RunProgress } from "../../../../model/protocol/session.ts";
import { displayName } from "../../../names/shownNames.ts";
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
  const clientViews = frame.clients.map(({ clientId }) => {
    const { replicaId, answer } = getClientResults(frame, comparison, clientId);
    const phoneCount = numbers.filter((number) => clientForPhone(number, frame.config.workload) === clientId).length;
    const products = answer?.products.filter(({ isInAnswer }) => isInAnswer);
    return { clientId, server: replicaId === undefined ? "" : displayName(replicaId), phones: phoneCount, products };
  });
  const visited = clientViews.filter(({ phones }) => phones > 0);
  const allProducts = visited.flatMap(({ products }) => products ?? []);
  const featuredItem = (allProducts.find(hasStalePrice) ?? allProducts[0])?.item;
  const shops = visited.map(({ clientId, server, phones, products }): ClientAudience => {
    const shownProduct = products?.find(({ item }) => item.id === featuredItem?.id);
    const sees = products === undefined ? "nothing" : products.some(hasStalePrice) ? "old" : "fresh";
    return {
      name: formatClientName(clientId),
      server,
      phoneCount: phones,
      sees,
      price: shownProduct === undefined ? "" : formatProductValue(shownProduct.item.payload),
    };
  });
  return { product: featuredItem?.payload.name ?? "", shops };
}

/** Counts the phone orders issued so far, and how many were acknowledged, at risk, lost or discarded by a restore. */
export function countOrderOutcomes({
  inputs,
  commandCount,
  outcomes,
}: RunProgress): NonNullable<ClassCustomers["orders"]> {
  const orderOutcomes = [...findPhoneOrders(inputs.commands.slice(0, commandCount)).keys()].map((number) =>
    outcomes.get(phoneOrderId(number)),
  );
  const countOutcome = (wantedOutcome: string) => orderOutcomes.filter((outcome) => outcome === wantedOutcome).length;
  const atRisk = countOutcome("atRisk");
  const discarded = countOutcome("discarded");
  return {
    given: orderOutcomes.length,
    saved: countOutcome("acknowledged") + countOutcome("succeededLate"),
    lost: countOutcome("lost"),
    ...(atRisk > 0 && { atRisk }),
    ...(discarded > 0 && { discarded }),
  };
}
