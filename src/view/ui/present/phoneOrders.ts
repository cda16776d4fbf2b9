/** Gives the orders of phones to the lecturer's run: many in one step, and never more than a shop holds open. */
import { orderCommand, ordersIn, shopOfPhone } from "../../../data/class/customers.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { RunProgress } from "../../../model/protocol/session.ts";
import type { AppServices } from "../appContext.ts";

/**
 * Takes from `waiting`, the products by the number of their phone, the orders for which the shops have room. It drops
 * those of phones that have ordered in this run, and those of no product.
 */
export function takeDueOrders(waiting: Map<number, number>, frame: Frame, progress: RunProgress): readonly Command[] {
  const { config, clients } = frame;
  const taken = progress.inputs.commands.slice(0, progress.commands);
  const ordered = ordersIn(taken);
  const open = new Map(clients.map((client) => [client.clientId, client.open]));
  // In a run that stands, a client has not yet heard of the commands of this instant.
  for (const { at, command } of taken) {
    if (at < frame.virtualNow || (command.kind !== "write" && command.kind !== "search")) continue;
    open.set(command.client, (open.get(command.client) ?? 0) + 1);
  }
  const due: Command[] = [];
  for (const [number, product] of waiting) {
    const shop = shopOfPhone(number, config.workload);
    const command = ordered.has(number) ? undefined : orderCommand(config, number, product);
    const held = open.get(shop) ?? 0;
    if (command !== undefined && held >= config.workload.maxOpen) continue;
    waiting.delete(number);
    if (command === undefined) continue;
    open.set(shop, held + 1);
    due.push(command);
  }
  return due;
}

/** Gives the orders as one change, which one undo takes back. A phone whose order is refused sends it again. */
export async function giveOrders(
  { session, store }: AppServices,
  waiting: Map<number, number>,
  frame: Frame,
): Promise<void> {
  const progress = await session.ask("progress");
  const outcomes = await Promise.all(takeDueOrders(waiting, frame, progress).map((order) => session.command(order)));
  const first = outcomes.find((outcome) => outcome.taken);
  if (first === undefined) return;
  const { inputs: before } = progress;
  const given = { before, at: first.at, end: frame.travelled.end, name: "Orders of the phones", rate: undefined };
  store.getState().noteCommandGiven(given);
}
