/** The state of a customer. The functions are pure: `phoneMain.ts` connects them with room, worker and screen. */
import type { FollowedRun, OpenShop, PhoneCheck, PhoneEvent } from "../data/class/classMessages.ts";
import type { RunWish, Sight } from "./run/sight.ts";
import type { VoterScreen } from "./voterWords.ts";

export interface Customer {
  readonly number?: number;
  readonly run: FollowedRun | null;
  readonly shop: OpenShop | null;
  /** The search that was chosen here; undefined for that of the shop. */
  readonly search?: string | undefined;
  /** An order that is not in the run yet. It is missed when the shop has stopped taking orders before that. */
  readonly order?: { readonly product: number } | "missed" | undefined;
  /** The worker's last answer, with the last comparison of hashes. */
  readonly sight?: Sight;
  /** The comparison that the room has. */
  readonly reported?: PhoneCheck | undefined;
}

export const NEW_CUSTOMER: Customer = { run: null, shop: null };

/** A phone goes back to the search of the class when the lecturer tells, since the projector counts by that one. */
function inShop(customer: Customer, shop: OpenShop | null): Customer {
  const { shop: before, order, search } = customer;
  const isAsBefore = before?.search === shop?.search && before?.isTold === shop?.isTold;
  const kept = order === "missed" ? undefined : order;
  return {
    ...customer,
    shop,
    search: isAsBefore ? search : undefined,
    order: shop?.takesOrders === true ? kept : order && "missed",
  };
}

export function afterRunEvent(customer: Customer, event: PhoneEvent): Customer {
  switch (event.kind) {
    case "you":
      return { ...customer, number: event.number };
    case "run":
      // Each connection begins with the run, and its server may be a new one.
      return { ...customer, run: event.run, reported: undefined };
    case "at":
      return { ...customer, run: customer.run && { link: customer.run.link, mark: event.mark } };
    case "shop":
      return inShop(customer, event.shop);
    default:
      return customer;
  }
}

/** A phone that has computed another history shows no shop until its hash is the lecturer's again. */
export function afterSight(customer: Customer, sight: Sight): Customer {
  const before = customer.sight?.checked;
  const checked = sight.checked ?? (before?.check === "other" ? before : undefined);
  const screen = checked?.check === "other" ? undefined : sight.screen;
  return { ...customer, sight: { checked, screen }, order: screen?.order === undefined ? customer.order : undefined };
}

/** The wish for the worker; undefined while there is no run to follow. */
export function wishOf({ run, number, shop, search }: Customer): RunWish | undefined {
  return run === null || number === undefined ? undefined : { run, number, shop, search };
}

/** The comparison that the room does not have yet. */
export function checkToSend({ sight, reported }: Customer): PhoneCheck | undefined {
  const checked = sight?.checked;
  return checked?.check === reported?.check && checked?.hash === reported?.hash ? undefined : checked;
}

const TROUBLES = {
  other: "This phone has computed another history than the lecturer, twice.",
  cannot: "This phone cannot compute the lecturer’s run.",
} as const;

/** The words of the page between two questions, while it shows no shop and no turn. */
export function wordsBetween(
  { run, shop, sight }: Customer,
  hasTurn = false,
): Partial<Pick<VoterScreen, "title" | "more" | "foot">> {
  if (run === null) return {};
  const { check, hash } = sight?.checked ?? {};
  if (check === "other" || check === "cannot") {
    const words = `${TROUBLES[check]} You can still vote.`;
    return shop === null && !hasTurn ? { foot: words } : { title: "Look at your neighbour’s phone.", more: words };
  }
  if (shop !== null) return { title: "The shop opens.", more: "This phone is computing the lecturer’s run." };
  if (check === undefined || hash !== run.mark.stand?.hash) return {};
  return { foot: `This phone has computed the lecturer’s run too, and has the same run hash: ${hash}.` };
}
