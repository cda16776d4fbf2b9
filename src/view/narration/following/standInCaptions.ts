/** Says what a stand-in did in one step of the followed item, or what a coordinator asked of one. */

import { formatDuration } from "../../../base/formatTime.ts";
import { type Address, isReplica } from "../../../base/ids.ts";
import type { ReplicaStep } from "../../../model/protocol/following/followedItem.ts";
import { HINT_AFTER } from "../../../model/protocol/leaderless/leaderless.ts";
import { isStandIn } from "../../../model/protocol/leaderless/standIns.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatList } from "../../store/format.ts";
import { nameStandIns } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import {
  type CaptionContext,
  createCaption,
  filterBySameWrite,
  findWrite,
  nameNewest,
  nameReceivers,
  nameReplicas,
} from "./captionPhrases.ts";
import { describeObstacles } from "./clientCaptions.ts";
import { formatAnswer } from "./versionText.ts";

export function isStandInAddress({ health }: CaptionContext, address: Address | undefined): boolean {
  return address !== undefined && isReplica(address) && isStandIn(health.config, address);
}

/** A coordinator turns to stand-ins, or sends a write to those that it has read from. */
function narrateRecruiting(
  context: CaptionContext,
  { replicaId, sent, received }: ReplicaStep,
  stampText?: string,
): Story | undefined {
  const requests = sent.filter(({ to, role }) => role !== "stored" && isStandInAddress(context, to));
  const [first] = requests;
  if (first === undefined) return undefined;
  const name = displayName(replicaId);
  if (first.role === "read")
    return createCaption(
      `${name} asks ${nameStandIns(requests.map(({ to }) => to))} instead.`,
      `Too few replicas have answered within ${formatDuration(HINT_AFTER)}.`,
      ...describeObstacles(requests),
      "In a sloppy quorum, stand-ins count towards R.",
    );
  const isAwaited = findWrite(context.item, first.versions[0])?.outcome === "pending";
  const homes = requests.flatMap(({ hintFor }) => hintFor ?? []);
  const routes = requests.map(({ to, hintFor }) => `to ${displayName(to)} for ${displayName(hintFor ?? to)}`);
  return createCaption(
    `${name} sends ${nameNewest(first.versions)} ${formatList(routes)}.`,
    received && stampText,
    `${nameReplicas(homes)} did not ${received === undefined ? "confirm the write" : "answer the read"} in time.`,
    ...describeObstacles(requests),
    isAwaited
      ? "In a sloppy quorum, stand-ins count towards W."
      : "A stand-in keeps the write until it can hand it over.",
  );
}

function narrateOwnStep({ replicaId, before, after, received, sent }: ReplicaStep): Story | undefined {
  const [name, [message], added] = [displayName(replicaId), sent, after.hints.slice(before.hints.length).at(-1)];
  if (added !== undefined)
    return createCaption(
      `${name} keeps ${nameNewest([added.version])} as a hint for ${displayName(added.to)}.`,
      `A stand-in confirms the write in place of ${displayName(added.to)}, and hands it over later.`,
    );
  if (received?.role === "stored" && after.hints.length < before.hints.length)
    return createCaption(
      `${name} deletes its hint for ${displayName(received.from)}.`,
      `${displayName(received.from)} has confirmed that it arrived.`,
      after.hints.length === 0 && "The stand-in keeps no copy.",
    );
  if (message?.role === "stored" && received?.role === "copy")
    return createCaption(
      `${name} confirms ${nameNewest(message.versions)} to ${displayName(message.to)}.`,
      "The stand-in already has this hint.",
    );
  if (message?.role === "hint") {
    const offers = filterBySameWrite(sent);
    return createCaption(
      `${name} offers ${nameNewest(message.versions)} to ${nameReceivers(offers)}.`,
      ...describeObstacles(offers),
      "A stand-in offers its hints in rounds, until they are confirmed.",
    );
  }
  if (message?.role !== "answer") return undefined;
  return createCaption(
    `${name} answers ${displayName(message.to)} with ${formatAnswer(message.versions)}.`,
    "A stand-in knows only its hints, but its answer counts towards R.",
  );
}

/** Undefined if the step needs no words of its own about stand-ins. */
export function narrateStandInStep(context: CaptionContext, step: ReplicaStep, stampText?: string): Story | undefined {
  return isStandInAddress(context, step.replicaId) ? narrateOwnStep(step) : narrateRecruiting(context, step, stampText);
}
