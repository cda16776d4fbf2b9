/** Chooses the product whose history is shown, and makes a client read it or change its price. */

import { useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { formatClock } from "../../../../base/formatTime.ts";
import type { UserCommand, WriteDraft } from "../../../../model/protocol/commands.ts";
import type { ItemHistory } from "../../../../model/protocol/guarantees/itemHistory.ts";
import type { Item } from "../../../../model/protocol/item.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { shownName } from "../../../names/shownNames.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { useServices, useView } from "../../shared/hooks/appContext.ts";
import { findLossTimes } from "./useHistoryItem.ts";

/** An imported data set can have far more items than a list can hold. */
const MAX_LISTED_ITEMS = 1_000;
const PRICE_STEP_CENTS = 1_000;

interface HistoryControlsProps {
  readonly id: string;
  readonly items: readonly Item[];
  readonly history: ItemHistory | undefined;
}

/** A write with a price that the product has never had, so that every read shows which write it saw. */
function createPriceChange(item: Item | undefined, history: ItemHistory | undefined): WriteDraft | undefined {
  if (item?.payload.kind !== "product" || history === undefined) return undefined;
  const prices = history.values.map((value) => (value?.kind === "product" ? value.priceCents : 0));
  const payload = { ...item.payload, priceCents: Math.max(...prices) + PRICE_STEP_CENTS };
  return { kind: "put", id: item.id, values: item.embedding.values, payload };
}

export function HistoryControls({ id, items, history }: HistoryControlsProps) {
  const services = useServices();
  const clients = useView(useShallow((state) => state.clients.map(({ clientId }) => clientId)));
  const isPaused = useView(({ playing }) => !playing);
  const losses = useView(useShallow(findLossTimes));
  const [clientName, setClientName] = useState<string>();
  const client = clients.find((one) => shownName(one) === clientName) ?? clients[0];
  if (client === undefined) return null;
  const item = items.find((one) => one.id === id);
  const listed = items.filter((one, index) => index < MAX_LISTED_ITEMS || one === item);
  const choices = listed.map((one) => ({
    value: one.id,
    label: `${one.payload.name}${losses.has(one.id) ? " (lost a write)" : ""}`,
  }));
  const draft = createPriceChange(item, history);
  const isWaiting = isPaused && history?.operations.some(({ outcome }) => outcome === "pending") === true;
  const lostAt = losses.get(id);
  const loss = lostAt === undefined ? "" : `An acknowledged write was lost at ${formatClock(lostAt)}.`;
  const send = (command: UserCommand): void => {
    // The product may so far only have stood in for one with a history.
    services.store.setState({ chosenItem: id });
    void dispatchCommand(services, command);
  };
  return (
    <div className="history-controls row wrap ends medium">
      <SelectField
        label={listed.length < items.length ? "Product (search to find others)" : "Product"}
        value={id}
        choices={item === undefined ? [id, ...choices] : choices}
        onChoose={(chosenItem) => services.store.setState({ chosenItem })}
      />
      <SelectField label="Client" value={shownName(client)} choices={clients.map(shownName)} onChoose={setClientName} />
      <Button onClick={() => send({ kind: "read", client, id })}>Read it</Button>
      <Button disabled={draft === undefined} onClick={() => draft && send({ kind: "write", client, draft })}>
        Change its price
      </Button>
      <p className="row target quiet" role="status">
        {isWaiting ? "The run is paused. Play it to get the reply." : loss}
      </p>
    </div>
  );
}
