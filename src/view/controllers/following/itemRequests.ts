/** Chooses the item to follow, and sends the user's writes and reads of it. */

import type { ClientId } from "../../../base/ids.ts";
import { SerialQueue } from "../../../base/serialQueue.ts";
import type { Command, CommandProblem } from "../../../model/protocol/commands.ts";
import { withShownNames } from "../../names/shownNames.ts";
import { afterPreview } from "../lessons/closePreview.ts";
import { notifyOnError } from "../notifyOnError.ts";
import { setDefaultQuery } from "../search/search.ts";
import type { AppServices } from "../services.ts";
import { takeStep } from "../steps/steps.ts";
import { tryCommand } from "../tryCommand.ts";

/** The best result of the search panel's query, so that a search shows the effect of a write. */
async function findProminentItem(services: AppServices): Promise<string | undefined> {
  const { store, session } = services;
  await setDefaultQuery(services);
  const { vector } = store.getState().query;
  const [first] =
    vector === undefined ? await session.query("items") : (await session.query("search", vector, 1)).trueNearest;
  return first?.id;
}

/** Unless an item is chosen, chooses one of the shown shard, preferably the one that the user wrote last. */
export async function chooseDefaultItem(services: AppServices): Promise<void> {
  const { store } = services;
  const { chosenItem, receipts, shard, runId } = store.getState();
  const id =
    chosenItem ?? receipts.at(-1)?.operation.id ?? (await notifyOnError(services, () => findProminentItem(services)));
  const state = store.getState();
  if (state.chosenItem === undefined && state.shard === shard && state.runId === runId) store.getState().chooseItem(id);
}

type ItemRequest = Extract<Command, { kind: "write" | "read" | "retry" }>;

/** A session refuses commands while it computes the step after a request, so a quick second request has to wait. */
const requests = new SerialQueue();

/** Pauses the run at the moment when the request leaves its client. Returns true if the request was accepted. */
export function sendItemRequest(
  services: AppServices,
  command: ItemRequest,
  onProblem = ({ message }: CommandProblem): void => services.store.getState().notify(withShownNames(message)),
): Promise<boolean> {
  return requests.enqueue(() => sendAndStep(services, command, onProblem));
}

async function sendAndStep(
  services: AppServices,
  command: ItemRequest,
  onProblem: (problem: CommandProblem) => void,
): Promise<boolean> {
  // On a phone, an earlier notice would cover the headline.
  services.store.getState().clearTemporaryNotice();
  const outcome = await notifyOnError(services, async () => {
    await afterPreview(services, () => services.session.pause());
    return tryCommand(services, command);
  });
  if (outcome?.isAccepted !== true) {
    if (outcome !== undefined) onProblem(outcome.problem);
    return false;
  }
  if (command.kind === "write") services.store.getState().chooseItem(command.draft.id);
  await takeStep(services, "next", "item", { onlyIfPaused: true });
  return true;
}

export async function readChosenItem(services: AppServices, client: ClientId): Promise<void> {
  await chooseDefaultItem(services);
  const id = services.store.getState().chosenItem;
  if (id !== undefined) await sendItemRequest(services, { kind: "read", client, id });
}
