/** Stories about faults of a disk, a clock or a process that leave the cluster working. */

import { formatDuration } from "../../../base/formatTime.ts";
import { nameOf } from "../../../base/ids.ts";
import { ZERO } from "../../../base/units.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { countRequiredAcks } from "../clusterHealth.ts";
import { canAllCoordinateWrites } from "../leaderless/leaderlessAvailability.ts";
import { createAcceptWritesButton, createCommandButton, createKillButton } from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import type { Story } from "../storyTypes.ts";
import { canWriteWithout } from "./slowdownStories.ts";

function explainSlowDisk({ health }: StoryContext, replica: ReplicaSummary, leader?: ReplicaSummary): string {
  if (replica === leader) {
    return countRequiredAcks(health, leader) === 1
      ? "A write is acknowledged only once it is on a disk."
      : "The leader syncs while a write travels to the followers, which can hide the delay.";
  }
  if (!canWriteWithout(health, leader, (candidate) => candidate === replica)) return "Writes must wait for this disk.";
  return canWriteWithout(health, leader, (candidate) => candidate !== leader && candidate.conditions.extraDiskSync > 0)
    ? "Writes can be acknowledged without waiting for this disk."
    : "Writes must wait for one of the slow disks.";
}

export function narrateDiskFault(
  context: StoryContext,
  replica: ReplicaSummary,
  leader?: ReplicaSummary,
): Story | undefined {
  const { replicaId, disk, conditions } = replica;
  const replicaName = nameOf(replicaId);
  if (disk.isLying) {
    return {
      headline: `${replicaName}'s disk confirms writes before they are safe.`,
      reason: `Clients cannot notice that while ${replicaName} keeps running.`,
      question: `What if ${replicaName} crashes now?`,
      button: createKillButton(replicaId),
    };
  }
  if (conditions.extraDiskSync === 0) return undefined;
  return {
    headline: `${replicaName}'s disk takes ${formatDuration(conditions.extraDiskSync)} longer to sync.`,
    reason: explainSlowDisk(context, replica, leader),
    question: "What if the disk were healthy?",
    button: createCommandButton("Restore disk speed", { kind: "disk", replicaId, syncTime: ZERO, lies: false }),
  };
}

export function narrateCorruptRecord({ replicaId, disk }: ReplicaSummary): Story | undefined {
  if (!disk.isDamaged) return undefined;
  const replicaName = nameOf(replicaId);
  return {
    headline: `A record on ${replicaName}'s disk is corrupt.`,
    reason: `Clients cannot notice that, because ${replicaName} answers from memory.`,
    question: `What if ${replicaName} has to restart?`,
    button: createKillButton(replicaId),
  };
}

function explainWrongClock({ config }: StoryContext, { conditions }: ReplicaSummary): string {
  if (!hasLeader(config))
    return "With these settings, a write replaces the versions that it has read, whatever the time.";
  if (config.readPolicy === "bounded")
    return "Bounded staleness compares clocks, so a search may wait or be too stale.";
  return conditions.clockDrift === 0
    ? "The log orders writes without clocks. Timeouts measure only elapsed time."
    : `The log orders writes without clocks. Its timers fire ${conditions.clockDrift > 0 ? "early" : "late"}.`;
}

/** `leaderless.ts` has the story for clocks that decide which write wins. */
export function narrateWrongClock(context: StoryContext, replica: ReplicaSummary): Story | undefined {
  const { replicaId } = replica;
  const { clockOffset, clockDrift } = replica.conditions;
  if (clockOffset === 0 && clockDrift === 0) return undefined;
  const replicaName = nameOf(replicaId);
  const error =
    clockDrift === 0 ? `is ${clockOffset > 0 ? "ahead" : "behind"}` : `runs ${clockDrift > 0 ? "fast" : "slow"}`;
  return {
    headline: `${replicaName}'s clock ${error}.`,
    reason: explainWrongClock(context, replica),
    question: "What if it showed the right time?",
    button: createCommandButton(`Correct ${replicaName}'s clock`, { kind: "clock", replicaId, offset: ZERO, drift: 0 }),
  };
}

/** A follower that rejects writes counts as unavailable, and has its story there. */
export function narrateRejectedReplication(
  { health }: StoryContext,
  replica: ReplicaSummary,
  leader?: ReplicaSummary,
): Story | undefined {
  if (!replica.conditions.refusesWrites || (leader !== undefined && replica !== leader)) return undefined;
  const replicaName = nameOf(replica.replicaId);
  const next = { question: "What if it accepted them again?", button: createAcceptWritesButton(replica.replicaId) };
  if (replica === leader) {
    return {
      headline: `${replicaName} would reject replicated writes, but is the leader.`,
      reason: "A leader gets its writes from clients, so this fault affects only a follower.",
      ...next,
    };
  }
  return {
    headline: `${replicaName} stores no new writes.`,
    reason: canAllCoordinateWrites(health)
      ? "Enough other replicas store each write."
      : "Some replicas cannot reach a quorum for a write.",
    ...next,
  };
}
