/** The story of a replica that the user has made lag behind. */

import { formatDuration } from "../../../base/formatTime.ts";
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { ZERO } from "../../../base/units.ts";
import { meetsQuorum } from "../../../model/protocol/replication/quorumRules.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { createCommandButton } from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import type { Story } from "../storyTypes.ts";

/** Undefined if no running replica lags. Omit `leader` in a leaderless cluster. */
export function narrateLag({ health, config }: StoryContext, leader?: ReplicaSummary): Story | undefined {
  const laggingReplicas = health.liveReplicas.filter(({ conditions }) => conditions.applyDelay !== undefined);
  const replica = laggingReplicas.find((candidate) => candidate !== leader) ?? laggingReplicas[0];
  if (replica === undefined || health.voterCount === 1) return undefined;
  const { replicaId, conditions } = replica;
  const name = nameOf(replicaId);
  const button = createCommandButton("Stop lagging", { kind: "lag", replicaId, delay: ZERO });
  const story = {
    subjectId: replicaId,
    headline: `${name} applies writes ${formatDuration(conditions.applyDelay ?? ZERO)} late.`,
    question: `What if ${name} stops lagging?`,
    button,
  };
  if (replica === leader)
    return {
      ...story,
      headline: `${name} would lag behind, but is the leader.`,
      reason: "A leader applies each write as soon as it is committed.",
    };
  if (leader !== undefined)
    return { ...story, reason: "It stores and confirms them without delay, but its reads see only applied writes." };
  const exception = "Only the writes that it coordinates are on time.";
  const { writeQuorum, readQuorum } = config;
  const onTimeIds = listReplicaIds(health.liveReplicas.filter((other) => !laggingReplicas.includes(other)));
  const coordinatorIds = listReplicaIds(health.liveReplicas).filter((id) => id !== replicaId);
  const mustWait = (id: ReplicaId): boolean => !meetsQuorum(health.rules.writeQuorum(id, []), [id, ...onTimeIds]);
  if (coordinatorIds.length > 0 && coordinatorIds.every(mustWait))
    return { ...story, reason: "To reach its write quorum, every other coordinator must wait for a lagging replica." };
  if (readQuorum === 1) return { ...story, reason: `A read that asks only ${name} can be stale. ${exception}` };
  return {
    ...story,
    reason: `A read asks ${readQuorum} replicas, which can hide that. ${exception}`,
    question: "What if a read asks only one?",
    button: createCommandButton("Set R to 1", { kind: "setQuorum", writeQuorum, readQuorum: 1 }),
    secondaryButton: button,
  };
}
