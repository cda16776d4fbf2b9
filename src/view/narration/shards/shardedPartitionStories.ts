/** What the stories of a sharded cluster say while every shard accepts writes, but not from everyone or not safely. */
import { plural } from "../../../base/formatText.ts";
import { shardName } from "../../../model/protocol/shards/shards.ts";
import { pickFittingHeadline } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import {
  describeStalledClients,
  describeWritesAtRisk,
  isWritingAtRisk,
  listClientsReaching,
} from "../writes/writeAccessText.ts";
import { findWritableReplicas } from "../writes/writeAvailability.ts";
import { describeUnavailableMachines, joinReasonsIfShort } from "./machineStatusText.ts";
import { assessShardHealth, isPartlyReachable, type ShardedStoryContext } from "./shardAvailability.ts";
import { createShowShardButton, pickBestRecoveryButton } from "./shardedStoryButtons.ts";

/** The sentence that replaces "All shards are available"; undefined if the clients would agree with that. */
export function describeLimitedAccess({ sharded, cluster, state }: ShardedStoryContext): string | undefined {
  const isPartial = sharded.shards.some((_, shard) =>
    isPartlyReachable(assessShardHealth(sharded, shard, cluster, state.clients)),
  );
  return isPartial
    ? "Some clients cannot write."
    : describeStalledClients({ clients: state.clients, requests: sharded.requests });
}

/** The story while an isolated leader acknowledges writes that its successor will not have, in any shard or in `onlyShard`. */
export function narrateIsolatedLeaders(context: ShardedStoryContext, onlyShard?: number): Story | undefined {
  const { sharded, cluster, state } = context;
  const risky = sharded.shards.flatMap((_, shard) => {
    if (shard !== (onlyShard ?? shard)) return [];
    const health = assessShardHealth(sharded, shard, cluster, state.clients);
    const [leader, rivalLeader] = findWritableReplicas(health, "now");
    if (leader === undefined || rivalLeader !== undefined || !isWritingAtRisk(health, leader)) return [];
    return { shard, writers: listClientsReaching(health, leader) };
  });
  const [first] = risky;
  if (first === undefined) return undefined;
  const similarShards = risky.filter(({ writers }) => writers.join() === first.writers.join());
  const targetText = ` to ${similarShards.length === 1 ? `shard ${shardName(first.shard)}` : plural(similarShards.length, "shard")}`;
  const unavailableText = describeUnavailableMachines(context);
  return {
    explainedFailures: "someFailures",
    warnsOfLoss: true,
    headline: pickFittingHeadline(
      describeWritesAtRisk(first.writers, state.clients.length, targetText),
      `New writes${targetText} are at risk.`,
    ),
    reason: joinReasonsIfShort(
      unavailableText && `${unavailableText}.`,
      "No replica that could take over receives these writes.",
    ),
    question: "What happens after recovery?",
    button: pickBestRecoveryButton(context) ?? createShowShardButton(first.shard),
  };
}
