/**
 * Stories about replicas that the user has dragged far away: whether writes wait for them, and how latency has changed.
 */

import { capitalize } from "../../../base/formatText.ts";
import { nameOf } from "../../../base/ids.ts";
import { ZERO } from "../../../base/units.ts";
import { formatDuration } from "../../store/format.ts";
import type { ClientSummary, ReplicaSummary } from "../../store/runState.ts";
import { assessClusterHealth, canAcknowledgeWrites } from "../clusterHealth.ts";
import { canAllCoordinateWrites } from "../leaderless/leaderlessAvailability.ts";
import { createCommandButton } from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { formatReplicaCount, formatReplicaNames, isOrAre, pickFittingHeadline } from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { compareWriteLatency } from "../writes/writeLatency.ts";
import { canWriteWithout } from "./slowdownStories.ts";

function isFar({ conditions }: ReplicaSummary): boolean {
  return conditions.distance !== undefined;
}

const MAX_NAMED_REPLICAS = 2;

function whoIsFar(far: readonly ReplicaSummary[]): string {
  return `${far.length > MAX_NAMED_REPLICAS ? capitalize(formatReplicaCount(far.length)) : formatReplicaNames(far)} ${isOrAre(far)} far away`;
}

function suggestMovingBack([first, ...others]: readonly [ReplicaSummary, ...ReplicaSummary[]]): StorySuggestion {
  const back = ({ replicaId }: ReplicaSummary) => ({ kind: "distance", replicaId, extra: ZERO }) as const;
  const who = others.length > 0 ? "them" : nameOf(first.replicaId);
  const step = createCommandButton(`Bring ${who} back`, back(first), ...others.map(back));
  if (others.length > 0) return { question: "What if they were nearby again?", step };
  return { about: first.replicaId, question: `What if ${who} were nearby again?`, step };
}

/** Formats these clients' write latency, such as "52 ms (was 49 ms)". Undefined until a write completes. */
function formatLatencyChange(context: StoryContext, shops: readonly ClientSummary[]): string | undefined {
  const { now, before } = compareWriteLatency(context, shops);
  if (now === undefined) return undefined;
  // A number stays on one line with its unit.
  const [is, was] = [now, before].map((time) => time && formatDuration(time).replace(" ", "\u00a0"));
  return was === undefined ? `${is}` : `${is} (was ${was})`;
}

/** Compares the write latency of nearby clients with the latency of the clients attached to `about`. */
function describeWriteLatency(context: StoryContext, about: ReplicaSummary): string {
  const { clients, replicas } = context.facts;
  const isNear = ({ home }: ClientSummary) => !replicas.some((one) => one.replicaId === home && isFar(one));
  const own = clients.filter(({ home }) => home === about.replicaId);
  const [near, there] = [formatLatencyChange(context, clients.filter(isNear)), formatLatencyChange(context, own)];
  const at = `For ${nameOf(about.replicaId)}'s client,`;
  if (near === undefined)
    return there === undefined ? "Messages take longer over that distance." : `${at} a write takes ${there}.`;
  if (own.length === 0) return `A write takes ${near}.`;
  return `For a nearby client, a write takes ${near}.${there === undefined ? "" : ` ${at} it takes ${there}.`}`;
}

/** True if distance alone determines which replicas a write waits for. */
function isOnlyDistance({ run, facts, health }: StoryContext): boolean {
  const isSlowed = ({ conditions }: ReplicaSummary) => conditions.slowFactor > 1 || conditions.extraDiskSync > 0;
  return (
    run.network.overrides.length === 0 &&
    run.cluster.regions.length === 0 &&
    facts.cuts.length === 0 &&
    !health.alive.some(isSlowed)
  );
}

/** Returns undefined unless a replica is distant and writes still succeed. Omit `leader` in a leaderless cluster. */
export function narrateDistantReplicas(context: StoryContext, leader?: ReplicaSummary): Story | undefined {
  const { health, past, config } = context;
  const [first, ...others] = health.alive.filter(isFar);
  if (first === undefined || !(leader ? canAcknowledgeWrites(health, leader) : canAllCoordinateWrites(health)))
    return undefined;
  const far = [first, ...others] as const;
  const moved = past.done.findLast(({ command }) => command.kind === "distance")?.command;
  const about = far.find(({ replicaId }) => moved?.kind === "distance" && moved.replicaId === replicaId) ?? first;
  const [who, them] = [whoIsFar(far), others.length === 0 ? "it" : "them"];
  const reason = describeWriteLatency(context, about);
  const back = { reason, ...suggestMovingBack(far) };
  if (leader !== undefined && far.includes(leader)) {
    return { sentence: `${nameOf(leader.replicaId)} is far away, and every write goes through it.`, ...back };
  }
  if (!isOnlyDistance(context)) return { sentence: `${who}.`, ...back };
  if (!canWriteWithout(health, leader, isFar)) {
    const sentence =
      others.length === 0
        ? `${who}, and every write waits for it.`
        : pickFittingHeadline(`${who}. Writes need at least one of them.`, `${who}. Writes must wait longer.`);
    return { sentence, ...back };
  }
  const sentence = `${who}. Writes don't wait for ${them}.`;
  const ofAll = { ...config, mode: "synchronous", synchronousDegrades: false } as const;
  // An in-sync set drops a distant follower even in synchronous mode.
  if (
    leader === undefined ||
    leader.awaited !== undefined ||
    !canAcknowledgeWrites(assessClusterHealth(health.facts, ofAll), leader)
  )
    return { sentence, ...back };
  const step = createCommandButton("Switch to synchronous", { kind: "setMode", mode: "synchronous" });
  return { sentence, reason, question: "What if writes waited for every replica?", step };
}

/** True if the last command moved a replica. That story then takes priority over earlier faults. */
export function wasReplicaJustMoved({ past }: StoryContext): boolean {
  return past.done.at(-1)?.command.kind === "distance";
}

/** Explains an election whose votes may arrive after the election timeout. Undefined if they can arrive in time. */
export function explainSlowVotes({
  health,
  config,
}: StoryContext): (StorySuggestion & Pick<Story, "reason">) | undefined {
  const { alive, majority } = health;
  const [first, ...others] = alive.filter(isFar);
  const distances = alive.map(({ conditions }) => conditions.distance ?? ZERO).sort((a, b) => a - b);
  // The best case: the nearest replica is the candidate, and waits for the last vote of a majority.
  const way = (distances[0] ?? 0) + (distances[majority - 1] ?? 0);
  if (first === undefined || majority < 2 || 2 * way < config.electionTimeout.min) return undefined;
  return {
    reason: "Votes travel so far that a candidate may time out before they arrive.",
    ...suggestMovingBack([first, ...others]),
  };
}
