/** Carries out the effects of the buttons that the page's texts about the run offer. */

import { REAL_RATE, SLOW_RATE } from "../layout/timeSpeed.ts";
import type { StoryAction } from "../words/story.ts";
import { attempt } from "./attempt.ts";
import { chooseMode } from "./changeCluster.ts";
import { askOther, closeWindow, openServerWindow } from "./customer.ts";
import { giveCommand } from "./giveCommand.ts";
import { canShowBreak, showBreak } from "./lookBack.ts";
import { onOwnRun } from "./ownRun.ts";
import { questionLike } from "./questions.ts";
import { otherRate, REAL_SPEED } from "./realSpeed.ts";
import { endScript, restartRun } from "./runChanges.ts";
import { repeatFaultWithCopies } from "./sameAgain.ts";
import type { AppServices } from "./services.ts";
import { showShard } from "./shards.ts";

type Order = Extract<StoryAction, { readonly kind: "give" }>;

/** The speed at which the effect of a button can be watched, with its notice; undefined if the present one is right. */
function speedFor(services: AppServices, { isReal, isSlow }: Order) {
  const { playbackRate } = services.store.getState();
  if (isSlow === true && playbackRate > 2 * SLOW_RATE) {
    return { next: SLOW_RATE, says: "Time runs slowly now. At real speed this is over in a moment." };
  }
  if (isReal !== true || otherRate(services) === undefined) return undefined;
  const why = playbackRate < REAL_RATE ? " At slow speed this would take long." : "";
  return { next: REAL_RATE, says: `${REAL_SPEED}${why}` };
}

/** Gives all commands of a button so that one undo takes them back, at the speed that it asks for. False if refused. */
export async function giveAtSpeed(services: AppServices, order: Order): Promise<boolean> {
  const { session, store } = services;
  const [first, ...more] = order.commands;
  const { next, says } = speedFor(services, order) ?? {};
  const rate = next === undefined ? undefined : store.getState().playbackRate;
  // The speed comes first: until then the page would offer a button for it.
  if (next !== undefined) await session.setPlaybackRate(next);
  const isTaken = await giveCommand(services, first, { more, says, rate });
  if (!isTaken && rate !== undefined) await session.setPlaybackRate(rate);
  return isTaken;
}

/** Searches, on a replica that lacks it, for items similar to the product that was saved in an event. */
function search(services: AppServices, action: Extract<StoryAction, { readonly kind: "search" }>): void {
  const { sequence, replicaId } = action;
  const { feed, ask } = services.store.getState();
  const saved = feed.find((event) => event.sequence === sequence)?.fact;
  if (saved?.kind !== "writeAcknowledged" || saved.operation.kind !== "put") return;
  const { id, payload, embedding } = saved.operation;
  // The focus stays out of the search field: the space bar would type there, and a phone would show its keyboard.
  ask(questionLike({ id, payload, values: embedding.values }));
  openServerWindow(services, replicaId);
}

async function perform(services: AppServices, action: StoryAction): Promise<void> {
  const { session, store } = services;
  switch (action.kind) {
    case "give":
      // The effect takes time, so the run plays.
      if ((await giveAtSpeed(services, action)) && !store.getState().playing) await session.play();
      return;
    case "choose":
      return await chooseMode(services, action.mode);
    case "again":
      return await repeatFaultWithCopies(services, action.at, action.copies);
    case "search":
      return search(services, action);
    case "ask":
      return askOther(services, action.server);
    case "closeWindow":
      return closeWindow(services);
    case "why":
      return store.getState().askWhy(action.question);
    case "showBreak": {
      const verdict = store.getState().verdicts.find(({ name }) => name === action.verdict);
      return verdict !== undefined && canShowBreak(verdict) ? await showBreak(services, verdict) : undefined;
    }
    case "open":
      return store.getState().openDialog({ kind: action.dialog });
    case "compareRules":
      return store.getState().showPicture("rules");
    case "writeTwice":
      return await (await import("./writeTwice.ts")).writeTwice(services);
    case "showShard":
      return await showShard(services, action.shard);
    case "endScript":
      return await endScript(services);
    case "restart":
      return await restartRun(services);
    case "play":
      if (action.rate !== undefined) await session.setPlaybackRate(action.rate);
      return await session.play();
  }
}

/** Carries out the effect of one button. A notice shows its problem if there is one. */
export async function takeStep(services: AppServices, action: StoryAction): Promise<void> {
  await attempt(services, () => onOwnRun(services, () => perform(services, action)));
}
