/** Chooses the item to follow, and sends the user's writes and reads of it. */

import type { ClientId } from "../../../base/ids.ts";
import type { Command, CommandProblem } from "../../../model/protocol/commands.ts";
import { withShownNames } from "../../names/shownNames.ts";
import { tryCommand } from "../dispatchCommand.ts";
import { intention } from "../intentions/intention.ts";
import { notifyOnError } from "../notifyOnError.ts";
import { setDefaultQuery } from "../search/search.ts";
import type { AppServices } from "../services.ts";
import { takeStep } from "../steps/steps.ts";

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

/**
 * Pauses the run at the moment when the request leaves its client. Resolves to true if the request was accepted.
 * `onProblem` shows a refusal instead of a notice.
 */
export const sendItemRequest = intention(
  async (turn, command: ItemRequest, onProblem?: (problem: CommandProblem) => void) => {
    // On a phone, an earlier notice would cover the headline.
    turn.store.getState().clearTemporaryNotice();
    await turn.run.pause();
    const outcome = await tryCommand(turn, command);
    if (outcome === undefined) return false;
    if (!outcome.isAccepted) {
      if (onProblem === undefined) turn.refuse(withShownNames(outcome.problem.message));
      else onProblem(outcome.problem);
      return false;
    }
    if (command.kind === "write") turn.store.getState().chooseItem(command.draft.id);
    await takeStep(turn, "next", "item");
    return true;
  },
);

export const readChosenItem = intention(async (turn, client: ClientId) => {
  await chooseDefaultItem(turn);
  const id = turn.store.getState().chosenItem;
  if (id !== undefined) await sendItemRequest(turn, { kind: "read", client, id });
});
