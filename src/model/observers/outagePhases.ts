/** Splits a client's wait into phases, from the obstacles that were recorded during the run. */
import type { ReplicaId } from "../../base/ids.ts";
import { earlier, later, type Micros, NEVER } from "../../base/units.ts";
import { LASTING_OBSTACLES, type OutagePhase, type PhaseKind, type TimeSpan } from "../protocol/causes.ts";
import type { Obstacle } from "./writeObstacles.ts";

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
}

interface Stretch extends TimeSpan {
  readonly kinds: readonly PhaseKind[];
}

export function isLasting(kind: PhaseKind): boolean {
  return LASTING_OBSTACLES.some((one) => one === kind);
}

function listStretches(changes: readonly ObstacleChange[], endings: readonly WaitEnding[]): readonly Stretch[] {
  return changes.flatMap(({ at, obstacles }, position) => {
    const end = changes[position + 1]?.at ?? NEVER;
    const cut = earlier(end, later(at, obstacles.find(({ until }) => until !== undefined)?.until ?? end));
    const resolve = ({ kind, replica, until = NEVER }: Obstacle, from: Micros): PhaseKind => {
      if (from >= until) return "controllerElection";
      const ending = replica && endings.find((one) => one.replica === replica && one.at > from)?.kind;
      // A leader leaves the in-sync set only after it has been replaced.
      return ending === undefined || (ending === "followerLag" && kind === "leaderTimeout") ? kind : ending;
    };
    return [
      { from: at, to: cut },
      { from: cut, to: end },
    ]
      .filter(({ from, to }) => from < to)
      .map((span) => ({ ...span, kinds: obstacles.map((one) => resolve(one, span.from)) }));
  });
}

/**
 * Where obstacles overlap, the one that ends last owns the time, because removing another would gain nothing. One lasting
 * obstacle can turn into another, as when a replica returns but may not lead, so they end together.
 */
function findOwners(stretches: readonly Stretch[], position: number): readonly PhaseKind[] {
  const kinds = stretches[position]?.kinds ?? [];
  const findEnd = (isSame: (kind: PhaseKind) => boolean): number => {
    let end = position;
    while (stretches[end]?.kinds.some(isSame)) end += 1;
    return end;
  };
  const ends = kinds.map((kind) => findEnd(isLasting(kind) ? isLasting : (other) => other === kind));
  const last = kinds.filter((_, at) => ends[at] === Math.max(...ends));
  if (!last.some(isLasting)) return last;
  const ownEnds = last.map((kind) => (isLasting(kind) ? findEnd((other) => other === kind) : 0));
  return last.filter((_, at) => ownEnds[at] === Math.max(...ownEnds));
}

/** The phases follow each other without gaps, and cover exactly `wait`. */
export function splitWait(
  changes: readonly ObstacleChange[],
  endings: readonly WaitEnding[],
  wait: TimeSpan,
): readonly OutagePhase[] {
  const stretches = listStretches(changes, endings);
  const phases: OutagePhase[] = [];
  for (const [position, stretch] of stretches.entries()) {
    const [from, to] = [later(stretch.from, wait.from), earlier(stretch.to, wait.to)];
    if (from >= to) continue;
    const [kind = "unknown", ...alongside] = findOwners(stretches, position);
    const previous = phases.at(-1);
    if (previous?.kind === kind) phases[phases.length - 1] = { ...previous, to };
    else phases.push({ kind, from, to, alongside });
  }
  return phases;
}
