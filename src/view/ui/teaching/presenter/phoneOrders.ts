/** Submits the phones' orders to the lecturer's run in batches, within each client's limit on outstanding requests. */

import { assertDefined } from "../../../../base/assert.ts";
import { clientForPhone, createOrderCommand, findPhoneOrders } from "../../../../data/classroom/phoneOrders.ts";
import type { Command } from "../../../../model/protocol/commands.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { RunProgress } from "../../../../model/protocol/session.ts";
import { intention } from "../../../controllers/intentions/intention.ts";

/**
 * Removes and returns the orders in `pending` (phone number to product) that their clients have capacity for. Discards
 * orders for unknown products, and orders from phones that have already ordered in this run.
 */
export function takeDueOrders(pending: Map<number, number>, frame: Frame, progress: RunProgress): readonly Command[] {
  const { config, clients } = frame;
  const executed = progress.inputs.commands.slice(0, progress.commandCount);
  const submittedOrders = findPhoneOrders(executed);
  const openByClient = new Map(clients.map((client) => [client.clientId, client.openRequestCount]));
  // In a paused run, the clients' counts do not yet include commands issued at the current time.
  for (const { at, command } of executed) {
    if (at < frame.virtualNow || (command.kind !== "write" && command.kind !== "search")) continue;
    openByClient.set(command.client, (openByClient.get(command.client) ?? 0) + 1);
  }
  const dueCommands: Command[] = [];
  for (const [number, product] of pending) {
    const clientId = clientForPhone(number, config.workload);
    const command = submittedOrders.has(number) ? undefined : createOrderCommand(config, number, product);
    const openCount = openByClient.get(clientId) ?? 0;
    if (command !== undefined && openCount >= config.workload.maxOpen) continue;
    pending.delete(number);
    if (command === undefined) continue;
    openByClient.set(clientId, openCount + 1);
    dueCommands.push(command);
  }
  return dueCommands;
}

/** Submits the batch as a single undo step. A phone whose order is rejected sends it again. */
export const submitPhoneOrders = intention(async ({ run, session, frames }, pending: Map<number, number>) => {
  const progress = await session.query("progress");
  const frame = assertDefined(frames.realFrame, "the run's frame");
  const [first, ...others] = takeDueOrders(pending, frame, progress).map((command) => ({ command }));
  if (first !== undefined) await run.command([first, ...others], () => ({ name: "Orders from phones" }), true);
});
