/** The button that opens the shop on the phones of a class, in a presented run without a lesson. */
import { hasShops } from "../../../data/class/customers.ts";
import { closeWindow } from "../../page/customer.ts";
import { changeRoom } from "../../store/changeRoom.ts";
import { playOf } from "../../store/course.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";

export function canSendToPhones(state: ViewState): boolean {
  const { presents, presenting, config } = state;
  const isFollowed = presents && presenting?.room !== undefined && presenting.room.whyVotesOnly === undefined;
  return isFollowed && playOf(state) === undefined && config !== undefined && hasShops(config.workload);
}

export function ToPhones() {
  const services = useServices();
  const { store } = services;
  if (!useView(canSendToPhones)) return null;
  const send = () => {
    changeRoom(store, () => ({ sentSearch: store.getState().question.label, toldIn: undefined }));
    // The count of the phones takes the room of the window.
    closeWindow(services);
  };
  return (
    <Button className="fixed unbroken" onClick={send}>
      To the phones
    </Button>
  );
}
