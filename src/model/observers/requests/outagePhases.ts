/** Splits a client's wait into phases, from the obstacles that were recorded during the run. */
import type { ReplicaId } from "../../../base/ids.ts";
import { type Micros, maxTime, minTime, NEVER, ZERO } from "../../../base/units.ts";
import { isLasting, type OutagePhase, type PhaseKind, type TimeSpan } from "../../protocol/requests/causes.ts";
import type { Obstacle } from "../writes/writeObstacles.ts";

/** A second obstacle is named too if it lasts for this share of the first, as when one repair ends both. */
const ALONGSIDE_SHARE = 0.9;

export interface ObstacleChange {
  readonly at: Micros;
  /** They hold until the next change. Empty if nothing is known to block writes, and the client is not served either. */
  readonly obstacles: readonly Obstacle[];
}

/** How the wait for an absent replica ended. `kind` replaces the obstacle's kind, unless its timeout ran out. */
export interface WaitEnding {
  readonly at: Micros;
  readonly replica: ReplicaId;
  readonly kind: "disconnect" | "followerLag" | "replicaRestart" | undefined;
  /** True if the wait would have been shorter with a working controller. */
  readonly wasProlonged: boolean;
}

interface ObstacleSpan extends TimeSpan {
  readonly kinds: readonly PhaseKind[];
}

function listObstacleSpans(
  changes: readonly ObstacleChange[],
  waitEndings: readonly WaitEnding[],
): readonly ObstacleSpan[] {
  return changes.flatMap(({ at, obstacles }, position) => {
    const end = changes[position + 1]?.at ?? NEVER;
    const splitAt = minTime(end, maxTime(at, obstacles.find(({ until }) => until !== undefined)?.until ?? end));
    const resolve = (
      { kind, replica, waitsForController, until = NEVER, next }: Obstacle,
      from: Micros,
    ): readonly PhaseKind[] => {
      if (from >= until) return next === undefined ? [] : [next];
      const ending = waitEndings.find((candidate) => candidate.replica === replica && candidate.at > from);
      if (waitsForController && ending?.wasProlonged !== false) return [];
      // A leader leaves the in-sync set only after it has been replaced.
      return [(ending?.kind === "followerLag" && kind === "leaderTimeout" ? undefined : ending?.kind) ?? kind];
    };
    return [
      { from: at, to: splitAt },
      { from: splitAt, to: end },
    ]
      .filter(({ from, to }) => from < to)
      .map((span) => ({ ...span, kinds: obstacles.flatMap((obstacle) => resolve(obstacle, span.from)) }));
  });
}

/**
 * Where obstacles overlap, the one that ends last owns the time, because removing another would gain nothing. One lasting
 * obstacle can turn into another, as when a replica returns but may not lead, so they end together.
 */
function findOwners(obstacleSpans: readonly ObstacleSpan[], position: number, end: Micros): readonly PhaseKind[] {
  const { kinds = [], from = ZERO } = obstacleSpans[position] ?? {};
  const measure = (isSame: (kind: PhaseKind) => boolean): number => {
    let last = position;
    while (obstacleSpans[last + 1]?.kinds.some(isSame)) last += 1;
    return minTime(obstacleSpans[last]?.to ?? from, end) - from;
  };
  const lengths = kinds.map((kind) => {
    const duration = measure((candidate) => candidate === kind);
    return { kind, ownDuration: duration, groupDuration: isLasting(kind) ? measure(isLasting) : duration };
  });
  const [mainPhase, ...otherPhases] = lengths.sort(
    (a, b) => b.groupDuration - a.groupDuration || b.ownDuration - a.ownDuration,
  );
  if (mainPhase === undefined) return [];
  const concurrentKinds = otherPhases
    .filter(({ ownDuration }) => ownDuration >= ALONGSIDE_SHARE * mainPhase.ownDuration)
    .map(({ kind }) => kind);
  // If a replica is back before anybody has missed it, the rules for its absence have not come into play.
  return [mainPhase.kind, ...concurrentKinds].includes("replicaRestart")
    ? ["replicaRestart"]
    : [mainPhase.kind, ...concurrentKinds.filter(isLasting)];
}

/** The phases follow each other without gaps, and cover exactly `wait`. */
export function splitWait(
  changes: readonly ObstacleChange[],
  waitEndings: readonly WaitEnding[],
  wait: TimeSpan,
): readonly OutagePhase[] {
  const obstacleSpans = listObstacleSpans(changes, waitEndings);
  const phases: OutagePhase[] = [];
  for (const [position, obstacleSpan] of obstacleSpans.entries()) {
    const [from, to] = [maxTime(obstacleSpan.from, wait.from), minTime(obstacleSpan.to, wait.to)];
    if (from >= to) continue;
    const [kind = "unknown", ...alongside] = findOwners(obstacleSpans, position, wait.to);
    const last = phases.at(-1);
    if (last?.kind === kind) phases[phases.length - 1] = { ...last, to };
    else phases.push({ kind, from, to, alongside });
  }
  return phases;
}
