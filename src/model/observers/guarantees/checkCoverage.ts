/** Records what the checkers had to judge, so that a property without violations is not mistaken for one that held. */
import type { SessionViolation } from "../../checkers/sessionGuarantees.ts";
import type { VerdictName } from "../../protocol/guarantees/verdict.ts";

export interface CheckCoverage {
  /** The properties of which at least one case has occurred, such as an acknowledged delete. */
  readonly exercised: Set<VerdictName>;
  /** The properties whose checker has skipped a case, because it had reached a bound. */
  readonly skipped: Set<VerdictName>;
  hadLeader: boolean;
}

export function createCheckCoverage(): CheckCoverage {
  return { exercised: new Set(), skipped: new Set(), hadLeader: false };
}

/** What a read has to show: an acknowledged write, the client's own write, and a version that the client has seen. */
type ReadDuties = Readonly<Record<"acknowledged" | "own" | "seen", object | undefined>>;

/**
 * Records the session guarantees that the answer to `readDuties` can violate, under their regional `names` if given.
 */
export function recordAnsweredRead(
  { exercised }: CheckCoverage,
  readDuties: ReadDuties | undefined,
  names?: Readonly<Record<SessionViolation["name"], VerdictName>>,
): void {
  if (readDuties?.acknowledged !== undefined) exercised.add(names?.FreshReads ?? "FreshReads");
  if (readDuties?.own !== undefined) exercised.add(names?.ReadYourWrites ?? "ReadYourWrites");
  if (readDuties?.seen !== undefined) exercised.add(names?.MonotonicReads ?? "MonotonicReads");
}
