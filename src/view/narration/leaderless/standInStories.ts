/** Stories about the stand-ins of a leaderless cluster: what they are for, what they hold and when they count. */

import { capitalize } from "../../../base/formatText.ts";
import { leaderlessConfigOf } from "../../../model/protocol/config/effectiveConfig.ts";
import { countUsableStandIns, isStandIn } from "../../../model/protocol/leaderless/standIns.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatNames } from "../../store/format.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import { assessClusterHealth, findReachableStandIns, isResponsive } from "../clusterHealth.ts";
import { createHealButton, createIsolateButton, createRecoverButton } from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { nameStandIns } from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { assessClientAvailability, type ClientAvailability } from "./leaderlessAvailability.ts";
import { createSettingButton } from "./repairStories.ts";

/** For a story about blocked clients. Undefined unless a sloppy quorum would let more of them write. */
export function suggestSloppyQuorum(
  context: StoryContext,
  current: readonly ClientAvailability[],
): StorySuggestion | undefined {
  const { config, health } = context;
  if (config.standIns === undefined) return undefined;
  const sloppyConfig = { ...config, leaderless: { ...leaderlessConfigOf(config), sloppyQuorum: true } };
  const sloppy = assessClientAvailability(assessClusterHealth(health.inputs, sloppyConfig));
  if (!sloppy.some(({ canWrite }, index) => canWrite && !current[index]?.canWrite)) return undefined;
  const button = createSettingButton("Use a sloppy quorum", context, { sloppyQuorum: true });
  return { question: "What if the stand-ins counted?", button };
}

/** Why writes continue while replicas are unavailable. Undefined unless a coordinator can use a stand-in. */
export function describeStandInUse({ config, health }: StoryContext): string | undefined {
  const isReached = health.liveReplicas.some(
    (replica) => isResponsive(replica) && findReachableStandIns(health, replica).length > 0,
  );
  return countUsableStandIns(config) > 0 && isReached
    ? "A stand-in keeps a write for a silent replica, and counts towards W in its place (sloppy quorum)."
    : undefined;
}

function describeHandover({ config, health, history }: StoryContext): Pick<Story, "headline" | "reason"> | undefined {
  const holders = health.inputs.standIns.filter(({ hints }) => hints.length > 0);
  const homes = [...new Set(holders.flatMap(({ hints }) => hints.map(({ to }) => to)))];
  if (holders.length > 0)
    return {
      headline: `${formatNames(listReplicaIds(holders))} still ${holders.length === 1 ? "holds" : "hold"} writes for ${homes.length > 3 ? "the replicas" : formatNames(homes)}.`,
      reason: "A stand-in offers its hints in rounds. Until they arrive, a read may be stale.",
    };
  const lastCommand = history.executedCommands.at(-1)?.event.sequence ?? 0;
  const hasDelivered = history.events.some(
    (event) =>
      event.sequence > lastCommand &&
      event.fact.kind === "lettersHandedOver" &&
      event.source === "replica" &&
      isStandIn(config, event.replicaId),
  );
  return hasDelivered
    ? {
        headline: "The handover is complete.",
        reason: "A stand-in deletes a hint once its replica has confirmed it, so the stand-ins are empty.",
      }
    : undefined;
}

/** The story while all replicas are available. Undefined in a cluster without stand-ins. */
export function narrateStandIns(context: StoryContext): Story | undefined {
  const { config, health, state } = context;
  const [{ standIns }, [first]] = [health.inputs, health.liveReplicas];
  if (standIns.length === 0 || first === undefined) return undefined;
  const absent = standIns.find((standIn) => !findReachableStandIns(health, first).includes(standIn));
  if (absent !== undefined)
    return {
      headline: `The stand-in ${displayName(absent.replicaId)} is ${!absent.alive ? "down" : isResponsive(absent) ? `separated from ${displayName(first.replicaId)}` : "paused"}.`,
      reason:
        absent.hints.length > 0
          ? "It still holds hints."
          : "It holds no hints, and no write needs it while all replicas answer.",
      question: "What if it were back?",
      button: isResponsive(absent) ? createHealButton() : createRecoverButton(absent),
    };
  const ids = listReplicaIds(standIns);
  return {
    headline: `${capitalize(nameStandIns(ids))} ${ids.length === 1 ? "is" : "are"} empty.`,
    reason:
      countUsableStandIns(config) > 0
        ? "In a sloppy quorum, a stand-in keeps a write for a silent replica, and counts in its place."
        : "The quorum is strict, so only replicas count towards W and R.",
    ...describeHandover(context),
    question: "What if the network is partitioned?",
    button: createIsolateButton(first.replicaId, state.clients, ids),
  };
}
