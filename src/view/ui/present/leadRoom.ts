/** Leads the room of a class while the page presents: question and run go to the phones, and their answers into the store. */
import { isSame } from "../../../base/equality.ts";
import type { LeadEvent, Roster, RunCheck } from "../../../data/class/classMessages.ts";
import { changeRoom } from "../../store/changeRoom.ts";
import { type ClassRoom, isOpening, questionKey, withPhoneVotes } from "../../store/presenting.ts";
import type { AppServices } from "../appContext.ts";
import { isReachable, pageHere } from "../ownAddress.ts";
import { openComingTurn } from "./classTurn.ts";
import { phoneQuestionOf } from "./phoneQuestion.ts";
import { RoomLine } from "./roomLine.ts";
import { RunLead } from "./runLead.ts";
import { computeTurns, offeredTurnOf, takePresses } from "./turnLead.ts";

/** Behind a proxy the server does not know the address by which it is reached, but this page was opened by it. */
function addressesFor(ofServer: readonly string[]): readonly string[] {
  const own = isReachable(pageHere()) ? [new URL("v", pageHere()).href] : [];
  return [...new Set([...own, ...ofServer])];
}

/** Leads the room until the returned function is called. */
export function leadRoom(services: AppServices): () => void {
  const { store } = services;
  const run = new RunLead(services, (order) => line.say(order));
  /** The keys of the questions that were asked, by their ids in the room. */
  const keys = new Map<string, string>();
  let addresses: readonly string[] = [];

  const takeRoster = ({ question, isDoorOpen, phones }: Roster) => {
    const { presenting } = store.getState();
    if (presenting === undefined) return;
    const key = keys.get(question ?? "");
    const heard = Object.fromEntries(phones.map(({ tag, first, second }) => [tag, [first, second] as const]));
    const counted = key === undefined ? presenting : withPhoneVotes(presenting, key, heard);
    // The first roster says how the door stands, for a page that was loaded again. From then on the page decides.
    const known = presenting.room ?? { isDoorOpen, showsCode: false, addresses };
    const here = phones.filter(({ isHere }) => isHere);
    const withCheck = (wanted: RunCheck) => here.filter(({ check }) => check === wanted).length;
    const checks = { same: withCheck("same"), other: withCheck("other"), cannot: withCheck("cannot") };
    const room: ClassRoom = { ...known, line: "open", here: here.length, checks };
    if (counted !== presenting || !isSame(room, presenting.room)) store.setState({ presenting: { ...counted, room } });
    run.takePhones(phones);
  };
  const onEvent = (event: LeadEvent) => {
    if (event.kind === "roster") {
      takeRoster(event.roster);
      return takePresses(store, event.roster);
    }
    if (event.kind === "orders") return run.takeOrders(event.orders);
    addresses = addressesFor(event.addresses);
    // The lecturer may have chosen another network than the first.
    return changeRoom(store, (room) => (isSame(room.addresses.toSorted(), addresses.toSorted()) ? {} : { addresses }));
  };
  const line: RoomLine = new RoomLine({ onEvent, onEnd: (why) => changeRoom(store, () => ({ line: why })) });

  const tell = () => {
    openComingTurn(store);
    const state = store.getState();
    const room = state.presenting?.room;
    if (room === undefined) return;
    const [question, key] = [phoneQuestionOf(state), questionKey(state)];
    if (question !== null && key !== undefined) keys.set(question.id, key);
    line.say({ kind: "asks", question });
    // The way back from a "what if" opens the chapter anew. A phone that lost its turn meanwhile would begin again.
    if (!isOpening(state)) line.say({ kind: "turn", turn: offeredTurnOf(state) });
    line.say({ kind: "door", isOpen: room.isDoorOpen });
  };
  const stop = store.subscribe(tell);
  const stopTurns = computeTurns(services);
  tell();
  return () => {
    stop();
    stopTurns();
    run.close();
    line.say({ kind: "asks", question: null });
    line.say({ kind: "turn", turn: null });
    line.close();
  };
}
