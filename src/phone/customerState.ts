/** Pure state updates for a phone whose user acts as a customer of the shop in the lecturer's run. */
import type { FollowedRun, PhoneCheck, PhoneEvent, PhoneShopState } from "../data/classroom/classMessages.ts";
import type { PhoneWorkerRequest, PhoneWorkerResponse } from "./run/workerProtocol.ts";
import type { VoterScreen } from "./voterScreen.ts";

export interface CustomerState {
  readonly phoneNumber?: number;
  readonly run: FollowedRun | null;
  readonly shop: PhoneShopState | null;
  /** The search chosen on this phone, or undefined to use the lecturer's search. */
  readonly search?: string | undefined;
  /** An order that has not reached the run yet. It becomes "missed" if the shop stops taking orders first. */
  readonly order?: { readonly product: number } | "missed" | undefined;
  /** The worker's latest response, including its comparison of run hashes. */
  readonly workerResponse?: PhoneWorkerResponse;
  /** The hash comparison most recently reported to the server. */
  readonly reportedCheck?: PhoneCheck | undefined;
}

export const INITIAL_CUSTOMER_STATE: CustomerState = { run: null, shop: null };

/**
 * Resets the phone's search when the lecturer changes the search or reveals the stale results, because the projector's
 * counts use the lecturer's search.
 */
function updateShop(customer: CustomerState, shop: PhoneShopState | null): CustomerState {
  const { shop: previousShop, order, search } = customer;
  const isUnchanged = previousShop?.search === shop?.search && previousShop?.isTold === shop?.isTold;
  const keptOrder = order === "missed" ? undefined : order;
  return {
    ...customer,
    shop,
    search: isUnchanged ? search : undefined,
    order: shop?.takesOrders === true ? keptOrder : order && "missed",
  };
}

export function applyRunEvent(customer: CustomerState, event: PhoneEvent): CustomerState {
  switch (event.kind) {
    case "you":
      return { ...customer, phoneNumber: event.number };
    case "run":
      // Every connection starts with this event. The server may have restarted, so report the hash check again.
      return { ...customer, run: event.run, reportedCheck: undefined };
    case "at":
      return { ...customer, run: customer.run && { link: customer.run.link, mark: event.mark } };
    case "shop":
      return updateShop(customer, event.shop);
    default:
      return customer;
  }
}

/** After a hash mismatch, the shop stays hidden until the phone's run matches the lecturer's again. */
export function applyWorkerResponse(customer: CustomerState, response: PhoneWorkerResponse): CustomerState {
  const previousCheck = customer.workerResponse?.hashCheck;
  const hashCheck = response.hashCheck ?? (previousCheck?.check === "other" ? previousCheck : undefined);
  const screen = hashCheck?.check === "other" ? undefined : response.screen;
  return {
    ...customer,
    workerResponse: { hashCheck, screen },
    order: screen?.order === undefined ? customer.order : undefined,
  };
}

/** Returns undefined while there is no run to follow. */
export function buildWorkerRequest({ run, phoneNumber, shop, search }: CustomerState): PhoneWorkerRequest | undefined {
  return run === null || phoneNumber === undefined ? undefined : { run, number: phoneNumber, shop, search };
}

export function getUnsentHashCheck({ workerResponse, reportedCheck }: CustomerState): PhoneCheck | undefined {
  const hashCheck = workerResponse?.hashCheck;
  return hashCheck?.check === reportedCheck?.check && hashCheck?.hash === reportedCheck?.hash ? undefined : hashCheck;
}

const HASH_CHECK_ERRORS = {
  other: "This phone’s simulation does not match the lecturer’s.",
  cannot: "This phone cannot run the simulation.",
} as const;

/** The text shown between questions, when neither the shop nor an exercise is on screen. */
export function describeIdleScreen(
  { run, shop, workerResponse }: CustomerState,
  hasExercise = false,
): Partial<Pick<VoterScreen, "title" | "subtitle" | "footer">> {
  if (run === null) return {};
  const { check, hash } = workerResponse?.hashCheck ?? {};
  if (check === "other" || check === "cannot") {
    const message = `${HASH_CHECK_ERRORS[check]} You can still vote.`;
    return shop === null && !hasExercise
      ? { footer: message }
      : { title: "Look at your neighbour’s phone.", subtitle: message };
  }
  if (shop !== null) return { title: "Opening the shop…", subtitle: "Your phone is catching up with the simulation." };
  if (check === undefined || hash !== run.mark.stand?.hash) return {};
  return { footer: "Your phone is in sync with the lecture." };
}
