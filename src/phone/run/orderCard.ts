/** Describes what happened to a student's order, according to the phone's replay of the run. */

import { formatList } from "../../base/formatText.ts";
import { nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import { toSeconds } from "../../base/units.ts";
import { findPhoneOrders, phoneOrderId } from "../../data/classroom/phoneOrders.ts";
import { datasetByName } from "../../data/datasets/dataset.ts";
import type { Run } from "../../model/cluster/run.ts";
import { monitorOf } from "../../model/observers/monitor.ts";
import { userWriteOutcomes } from "../../model/observers/writes/lostWrites.ts";
import { receiptFrame } from "../../model/observers/writes/writeReceipts.ts";
import { listAwaitedReplicas, type Receipt, type UserWriteOutcome } from "../../model/protocol/requests/receipt.ts";
import { findProductImage } from "../../view/ui/drawing/productImages/findProductImage.ts";

export interface OrderCard {
  readonly title: string;
  readonly more: string;
  readonly name: string;
  readonly picture: string | undefined;
  /** Says which replicas have the order. */
  readonly note: string;
  readonly isLost: boolean;
  readonly isAtRisk?: boolean;
}

function describeReplicas({ state }: Run, copies: readonly ReplicaId[]): string {
  const named = copies.map((id) => `${nameOf(id)}${state.members[slotOf(id)]?.alive === true ? "" : " (down)"}`);
  if (named.length === 0) return "no replica has it";
  if (named.length > 3) return `${named.length} replicas have it`;
  return named.length === 1 ? `only ${formatList(named)} has it` : `${formatList(named)} have it`;
}

function describeOutcome(
  outcome: UserWriteOutcome,
  { clientId, askedAt, latency, lacksMetadata }: Receipt,
  othersLost: number,
): readonly [string, string] {
  const shop = `Client ${nameOf(clientId)}`;
  const told = `The write was acknowledged at ${(toSeconds(askedAt) + (latency ? toSeconds(latency) : 0)).toFixed(1)} s.`;
  switch (outcome) {
    case "pending":
      return ["Order sent.", `${shop} is waiting for an acknowledgement.`];
    case "acknowledged":
      return ["Your order is confirmed.", told];
    case "atRisk":
      return ["Your order is at risk.", `${told} Too few replicas have it.`];
    case "lost":
      return [
        "Your order was lost.",
        othersLost === 0
          ? told
          : `${told} ${othersLost} ${othersLost === 1 ? "classmate" : "classmates"} lost theirs too.`,
      ];
    case "discarded":
      return ["A restore discarded your order.", told];
    case "unknown":
      return ["Your order timed out.", `${shop} does not know whether the write succeeded.`];
    case "failed":
      return [
        "Your order failed.",
        lacksMetadata ? "The write was refused without the metadata’s leader." : "The write was never acknowledged.",
      ];
  }
}

/** Returns undefined if the run contains no order from phone `number`. */
export function buildOrderCard(run: Run, number: number): OrderCard | undefined {
  const orders = findPhoneOrders(run.commands);
  const name = orders.get(number);
  if (name === undefined) return undefined;
  const ordered = datasetByName("products").items.find(({ drafts }) => drafts[0]?.payload.name === name)?.drafts[0];
  const product = { name, picture: ordered && findProductImage(ordered.payload) };
  const { receipts, truth } = monitorOf(run.state);
  const record = receipts.findLast(({ write }) => write.operation.id === phoneOrderId(number));
  if (record === undefined) {
    return {
      ...product,
      title: "You placed an order.",
      more: "Its receipt is no longer available.",
      note: "",
      isLost: false,
    };
  }
  const outcomes = userWriteOutcomes(run.state, monitorOf(run.state));
  const receipt = receiptFrame(run.state, truth.lineage, record);
  const outcome = outcomes.get(phoneOrderId(number)) ?? receipt.outcome;
  const othersLost = [...orders.keys()].filter(
    (other) => other !== number && outcomes.get(phoneOrderId(other)) === "lost",
  );
  const [title, more] = describeOutcome(outcome, receipt, othersLost.length);
  const running = run.state.members.flatMap(({ id, alive, status }) =>
    alive ? { replicaId: id, awaited: status.awaited } : [],
  );
  const awaited = listAwaitedReplicas(receipt, running).map(nameOf);
  const note = `${describeReplicas(run, receipt.copies)}${awaited.length === 0 ? "" : `, waiting for ${formatList(awaited)}`}`;
  return { ...product, title, more, note, isLost: outcome === "lost", isAtRisk: outcome === "atRisk" };
}
