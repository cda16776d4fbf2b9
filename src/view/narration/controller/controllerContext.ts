/** The input to the stories of an unsharded cluster with a controller, and the phrases and suggestions that they share. */

import { formatDuration } from "../../../base/formatTime.ts";
import { CONTROLLER, type ReplicaId } from "../../../base/ids.ts";
import { toSeconds } from "../../../base/units.ts";
import { silenceTimeoutOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { ControllerConfig, ControllerFrame, Countdown } from "../../../model/protocol/controller/controller.ts";
import { conditionOf } from "../../../model/protocol/controller/controllerMembers.ts";
import { displayName } from "../../names/shownNames.ts";
import type { SkippableWait } from "../../store/controller/countdowns.ts";
import { formatNames } from "../../store/format.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { isResponsive } from "../clusterHealth.ts";
import { offerNormalSpeed } from "../faults/slowdownStories.ts";
import { suggestFix } from "../faults/suggestFix.ts";
import { createHealButton } from "../storyButtons.ts";
import { offerSpeedUp, type StoryContext, suggestWaiting } from "../storyContext.ts";
import { formatReplicaCount } from "../storyPhrases.ts";
import type { StoryButton, StorySuggestion } from "../storyTypes.ts";
import { findWritableReplicas } from "../writes/writeAvailability.ts";
import { createSkipButton } from "./controllerButtons.ts";

export interface ControllerContext extends StoryContext {
  readonly controller: ControllerFrame;
  readonly options: ControllerConfig;
}

/** True if the replica's pings arrive, whether or not the replies do. */
export function doPingsReachController({ controller, state }: ControllerContext, replica: ReplicaSummary): boolean {
  const isDisconnected = state.disconnectedLinks.some(
    ({ from, to }) => from === replica.replicaId && to === CONTROLLER,
  );
  return conditionOf(controller) === "up" && isResponsive(replica) && !isDisconnected;
}

/** True if the replica's pings are answered. */
export function isInContact({ controller }: ControllerContext, replica: ReplicaSummary): boolean {
  return isResponsive(replica) && controller.connected.includes(replica.replicaId);
}

export function isInSync({ controller }: ControllerContext, { replicaId }: ReplicaSummary): boolean {
  return controller.assignment.inSync.includes(replicaId);
}

export function canBeAppointed(context: ControllerContext, replica: ReplicaSummary): boolean {
  return isInContact(context, replica) && context.controller.eligible.includes(replica.replicaId);
}

/** The earliest countdown that has one of these kinds and concerns one of these replicas. */
export function findCountdown(
  { controller }: ControllerContext,
  replicas: readonly ReplicaId[],
  ...kinds: readonly Countdown["kind"][]
): Countdown | undefined {
  return controller.countdowns.find(({ kind, replicaId }) => kinds.includes(kind) && replicas.includes(replicaId));
}

/** The appointment of the current leader; undefined for the first leader, or if the event is no longer known. */
export function findAppointment({ history, controller }: ControllerContext) {
  const event = history.events.findLast(({ fact }) => fact.kind === "leaderAppointed");
  return event?.fact.kind === "leaderAppointed" && event.fact.term === controller.assignment.term
    ? { ...event.fact, event }
    : undefined;
}

const MAX_NAMED_REPLICAS = 4;

export function nameOrCount(replicas: readonly ReplicaId[]): string {
  return replicas.length > MAX_NAMED_REPLICAS ? formatReplicaCount(replicas.length) : formatNames(replicas);
}

export function describeInSyncSet({
  controller: {
    assignment: { inSync },
  },
}: ControllerContext): string {
  if (inSync.length === 0) return "The in-sync set is empty.";
  return inSync.length === 1
    ? `Only ${formatNames(inSync)} is in the in-sync set.`
    : `The in-sync set has ${nameOrCount(inSync)}.`;
}

/** True if an election among the controller's members has restarted this timeout. */
export function isRestarted({ history, options }: ControllerContext, { since }: Countdown): boolean {
  return (
    !options.keepsTimers &&
    history.events.some(({ at, fact }) => at > since && fact.kind === "controllerResumed" && fact.isElected)
  );
}

/** Gives the whole timeout rather than the time left, so that screen readers do not repeat the story. */
export function describeCountdown(context: ControllerContext, countdown: Countdown): string {
  const { options, controller } = context;
  const { kind, replicaId } = countdown;
  const name = displayName(replicaId);
  const silence = formatDuration(silenceTimeoutOf(options));
  switch (kind) {
    case "silence":
      return isRestarted(context, countdown)
        ? `The controller's election restarted ${name}'s timeout of ${silence}.`
        : `The controller gives up on ${name} after ${silence} of silence.`;
    case "lag":
      return `${displayName(controller.assignment.leader)} gives up on ${name} after ${formatDuration(options.maxLag)} of lag.`;
    case "lease":
      return `${name} cannot renew its lease (its permission to lead).`;
    case "demotion":
      return `${name} has heard of its successor, but takes ${formatDuration(options.demoteAfter)} to step down.`;
  }
}

export function suggestSkipping(
  { state }: ControllerContext,
  countdown: SkippableWait,
  question: string,
): StorySuggestion {
  return { question, button: createSkipButton(countdown, state.virtualNow) };
}

/** Asks about a step that may have to wait for the next ping, and that may never end while something is slow. */
export function suggestWatching(context: ControllerContext, question: string): StorySuggestion {
  const button = context.state.isPlaying ? offerSpeedUp(context, toSeconds(context.options.pingInterval)) : undefined;
  const next = button ? { question, button } : suggestWaiting(context, question, "Watch the controller.");
  const alternativeButton = offerNormalSpeed(context);
  return alternativeButton ? { ...next, note: "A slow replica or link may delay this.", alternativeButton } : next;
}

export function suggestRepair({ health }: ControllerContext): StorySuggestion {
  return (
    suggestFix(
      health,
      (healthAfter) =>
        findWritableReplicas(healthAfter, "now").length + findWritableReplicas(healthAfter, "next").length > 0,
    ) ?? {
      question: "How can writes resume?",
      button: { label: "Restart run", action: { kind: "restart" } },
    }
  );
}

/** Offers whatever lets `replica` reach a working controller again. */
export function findReconnectButton({ health }: ControllerContext, { replicaId }: ReplicaSummary): StoryButton {
  return (
    suggestFix(health, ({ inputs }) => inputs.controller?.connected.includes(replicaId) === true)?.button ??
    createHealButton()
  );
}
