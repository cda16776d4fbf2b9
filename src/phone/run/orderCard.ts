/** The fate of a phone's order, as the phone finds it in its own run. */
import { clientSlotOf, nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import { toSeconds } from "../../base/units.ts";
import { list } from "../../base/wording.ts";
import { orderIdOf, ordersIn } from "../../data/class/customers.ts";
import { datasetByName } from "../../data/dataset.ts";
import type { Run } from "../../model/cluster/run.ts";
import type { Receipt } from "../../model/protocol/receipt.ts";
import { outcomesOf } from "../../model/watch/losses.ts";
import { monitorOf } from "../../model/watch/monitor.ts";
import { receiptFrame } from "../../model/watch/receipts.ts";
import { pictureOf } from "../../view/ui/goods/pictureOf.ts";

export interface OrderCard {
  readonly title: string;
  readonly more: string;
  readonly name: string;
  readonly picture: string | undefined;
  /** The servers that have the order. */
  readonly note: string;
  readonly isLost: boolean;
}

function copyWords({ state }: Run, copies: readonly ReplicaId[]): string {
  const named = copies.map((id) => `${nameOf(id)}${state.members[slotOf(id)]?.alive === true ? "" : " (down)"}`);
  if (named.length === 0) return "no server has it";
  if (named.length > 3) return `${named.length} servers have it`;
  return named.length === 1 ? `only ${list(named)} has it` : `${list(named)} have it`;
}

function fateWords({ outcome, clientId, askedAt, latency }: Receipt, othersLost: number): readonly [string, string] {
  const shop = `Shop ${clientSlotOf(clientId) + 1}`;
  const told = `${shop} told you “saved” at ${(toSeconds(askedAt) + (latency ? toSeconds(latency) : 0)).toFixed(1)} s.`;
  switch (outcome) {
    case "pending":
      return ["Your order is in the run.", `${shop} has not heard “saved” yet.`];
    case "acknowledged":
      return ["Your order is saved.", told];
    case "lost":
      return ["Your order is gone.", othersLost === 0 ? told : `${told} In this room ${othersLost} more lost theirs.`];
    case "unknown":
      return ["Your order got no answer.", `${shop} has stopped waiting. It does not know whether the order is saved.`];
    case "failed":
      return ["Your order was not saved.", `${shop} has promised nothing.`];
  }
}

/** Undefined if the run has no order of the phone `number`. */
export function orderCard(run: Run, number: number): OrderCard | undefined {
  const orders = ordersIn(run.commands);
  const name = orders.get(number);
  if (name === undefined) return undefined;
  const ordered = datasetByName("products").items.find(({ drafts }) => drafts[0]?.payload.name === name)?.drafts[0];
  const product = { name, picture: ordered && pictureOf(ordered.payload) };
  const { receipts, truth } = monitorOf(run.state);
  const record = receipts.findLast(({ write }) => write.operation.id === orderIdOf(number));
  if (record === undefined) {
    return {
      ...product,
      title: "You have ordered.",
      more: "The run has no receipt of it any more.",
      note: "",
      isLost: false,
    };
  }
  const outcomes = outcomesOf(run.state, monitorOf(run.state));
  const kept = receiptFrame(run.state.members, truth.lineage, record);
  const receipt = { ...kept, outcome: outcomes.get(orderIdOf(number)) ?? kept.outcome };
  const othersLost = [...orders.keys()].filter(
    (other) => other !== number && outcomes.get(orderIdOf(other)) === "lost",
  );
  const [title, more] = fateWords(receipt, othersLost.length);
  return { ...product, title, more, note: copyWords(run, receipt.copies), isLost: receipt.outcome === "lost" };
}
