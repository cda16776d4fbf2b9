/** The shop that the phones of a lecture show now. */
import type { OpenShop } from "../../../data/class/classMessages.ts";
import { hasShops } from "../../../data/class/customers.ts";
import { phoneSearchFor } from "../../../data/class/searches.ts";
import { asks, type CoursePlay, isWhatIf, playOf } from "../../store/course.ts";
import { isOpening } from "../../store/presenting.ts";
import type { ViewState } from "../../store/viewStore.ts";

export interface PhoneShop extends Omit<OpenShop, "isTold"> {
  /** Another key is another shop, in which the phones have not been told. */
  readonly key: string;
}

/** The key of the shop that the lecturer has sent from a free run. */
export const SENT_SHOP = "sent";

/** A scene's shop is open from its stop to the next one, except while its question is on the phones. */
function shopOfScene(lesson: string | undefined, play: CoursePlay): PhoneShop | undefined {
  const { chapter, step } = play;
  if (asks(play) && step !== "coming" && step !== "over") return undefined;
  const at = step === "coming" ? play.at - 1 : play.at;
  const customers = chapter.scenes[at]?.customers;
  if (customers === undefined) return undefined;
  return { key: `${lesson} ${at}`, search: phoneSearchFor(customers.search), takesOrders: customers.orders === true };
}

/** Undefined while the phones are no customers. */
export function shopOnPhones(state: ViewState): PhoneShop | undefined {
  const { presenting, config, lesson, virtualNow, travelled } = state;
  const room = presenting?.room;
  if (room === undefined || room.whyVotesOnly !== undefined || isOpening(state)) return undefined;
  if (config === undefined || !hasShops(config.workload)) return undefined;
  const play = playOf(state);
  if (play !== undefined) return shopOfScene(lesson?.name, play);
  if (room.sentSearch !== undefined) {
    // An order in the past would begin another branch of the lecturer's run.
    return { key: SENT_SHOP, search: phoneSearchFor(room.sentSearch), takesOrders: virtualNow >= travelled.end };
  }
  const left = isWhatIf(state) ? lesson?.within?.left : undefined;
  return left && shopOfScene(lesson?.name, left);
}
