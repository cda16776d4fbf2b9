/** Chooses the headline while an item is followed, and the action that would move a stuck write on. */
import type { Address } from "../../../base/ids.ts";
import type { FollowedItem, ItemMessage } from "../../../model/protocol/following/followedItem.ts";
import { displayName } from "../../names/shownNames.ts";
import { getEventContext } from "../../store/clusterKind.ts";
import { selectShownItem } from "../../store/following/followedItem.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { assessClusterHealth, isResponsive } from "../clusterHealth.ts";
import { describeEvent } from "../events/eventText.ts";
import { createCommandButton, createHealButton, createKillButton, createRecoverButton } from "../storyButtons.ts";
import { pickFittingHeadline } from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { type CaptionContext, createCaption, listWrites, nameNewest, nameReceivers } from "./captionPhrases.ts";
import { narrateClientStep } from "./clientCaptions.ts";
import { narrateReplicaStep } from "./replicaCaptions.ts";
import { narrateConflict, narrateStatus } from "./statusCaptions.ts";

/** The copies in flight whose sender has stopped since. */
function listOrphanedCopies({ messages, copies }: FollowedItem): readonly ItemMessage[] {
  const isStopped = (address: Address): boolean =>
    copies.some((replica) => replica.replicaId === address && replica.isStopped);
  return messages.filter(
    ({ role, from, to, obstacle }) => role === "copy" && obstacle === undefined && isStopped(from) && !isStopped(to),
  );
}

function narrateOrphanedCopies(item: FollowedItem): Story | undefined {
  const orphans = listOrphanedCopies(item);
  const [first] = orphans;
  return (
    first &&
    createCaption(
      `${displayName(first.from)} is down, but ${nameNewest(first.versions)} is still in flight.`,
      `A crash does not recall messages that have left. The write can still reach ${nameReceivers(orphans)}.`,
    )
  );
}

/** True if Next step has found nothing from here. */
export function hasNoNextStep({ followedItem }: ViewState): boolean {
  return followedItem?.isAtEnd === true;
}

/** Undefined if the cluster's own story should be shown. */
export function selectItemStory(state: ViewState): Story | undefined {
  const { config, runError, replicas, isPlaying } = state;
  const item = selectShownItem(state);
  if (item === undefined || config === undefined || runError !== undefined) return undefined;
  const context: CaptionContext = { item, replicas, health: assessClusterHealth(state, config.cluster) };
  const step = item.isAtStep && !isPlaying && !hasNoNextStep(state) ? item.step : undefined;
  if (step?.kind === "replica") return narrateReplicaStep(context, step);
  if (step?.kind === "client")
    return (step.operation.outcome === "acknowledged" && narrateConflict(context)) || narrateClientStep(context, step);
  const orphanedStory = narrateOrphanedCopies(item);
  const status = orphanedStory ?? narrateStatus(context);
  if (step === undefined || status === undefined || orphanedStory !== undefined) return status;
  const { fact } = step.event;
  // One press may drop several messages, and the stage shows which.
  if (fact.kind === "commandDone" && fact.command.kind === "message") return status;
  const sentence = pickFittingHeadline(`${describeEvent(step.event, getEventContext(state))}.`, status.headline);
  return sentence === status.headline ? status : createCaption(sentence, status.headline, status.reason);
}

/** The button's commands leave the run paused, so that their effect can be stepped through. */
export function selectItemSuggestion(state: ViewState): StorySuggestion | undefined {
  const item = selectShownItem(state);
  if (item === undefined) return undefined;
  const [drop, ...drops] = listOrphanedCopies(item).map(
    ({ messageId }) => ({ kind: "message", flight: messageId, action: { kind: "drop" } }) as const,
  );
  if (drop !== undefined)
    return state.isPlaying
      ? undefined
      : { question: "What if they are lost?", button: createCommandButton("Drop the copies", drop, ...drops) };
  const write = listWrites(item).findLast(({ isBackground }) => !isBackground);
  const { step: last, isAtStep } = item;
  const isAcknowledging =
    isAtStep && last?.kind === "replica" && last.isLeader && last.sent.some(({ role }) => role === "acknowledged");
  if (isAcknowledging && write?.holders.length === 1 && item.copies.length > 1)
    return { question: "What if it crashes now?", button: createKillButton(last.replicaId) };
  if (write === undefined || write.fate === "waiting") return undefined;
  const hasDisconnectedLinks = state.disconnectedLinks.length > 0;
  if (hasDisconnectedLinks && item.conflict.length > 0)
    return { question: "Which one survives?", button: createHealButton() };
  const { fate, holders } = write;
  // A lost write stays on an absent replica until that replica rolls it back.
  const isStuck = fate === "spreading" || fate === "unknown" || (fate === "lost" && holders.length > 0);
  if (fate !== "atRisk" && !(isStuck && hasNoNextStep(state))) return undefined;
  const stoppedReplicas = state.replicas.filter((replica) => !isResponsive(replica));
  const absentReplica = stoppedReplicas.find(({ replicaId }) => holders.includes(replicaId)) ?? stoppedReplicas[0];
  const button =
    absentReplica === undefined ? hasDisconnectedLinks && createHealButton() : createRecoverButton(absentReplica);
  return button ? { question: "What becomes of it?", button } : undefined;
}
