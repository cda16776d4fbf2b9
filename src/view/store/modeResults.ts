/** Lost and failed writes by replication mode. */
import type { ReplicationMode } from "../../model/protocol/config.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import { addFailures, countFailures, NO_FAILURES } from "../../model/protocol/requests.ts";
import { classifyLosses } from "./lostWrites.ts";
import type { ModeResult } from "./runState.ts";
import type { ViewState } from "./viewStore.ts";

/** Adds up the counts of several shards, or reads those of one cluster. */
export function sumModeCounts(parts: readonly Pick<Frame, "modes">[]): readonly ModeResult[] {
  const results = new Map<ReplicationMode, ModeResult>();
  for (const counts of parts.flatMap(({ modes }) => modes)) {
    const { mode } = counts;
    const sum = results.get(mode) ?? { acknowledged: 0, failures: NO_FAILURES, lost: 0, atRisk: 0 };
    const { lost, pending } = classifyLosses(counts);
    results.set(mode, {
      mode,
      acknowledged: sum.acknowledged + counts.acknowledged,
      failures: addFailures(sum.failures, counts.failures),
      lost: sum.lost + lost,
      atRisk: sum.atRisk + pending + counts.stranded,
    });
  }
  return [...results.values()];
}

function hasHarmedWrites({ lost, atRisk, failures }: ModeResult): boolean {
  return lost + atRisk + countFailures(failures) > 0;
}

export type ModeFacts = Partial<Pick<ViewState, "modes" | "keptModes" | "feed" | "travelled">>;

/** The failed writes by which the modes are compared. */
export function countComparedFailures({ failures, replay }: ModeResult): number {
  return Math.max(0, countFailures(failures) - (replay?.failed ?? 0));
}

/**
 * A replay meets the faults of all earlier modes, which would make its mode look worse than it is. Once the user has
 * gone on, the count therefore starts where the replay ended, unless that would hide a loss.
 */
function separateReplay(result: ModeResult, { keptModes, feed, travelled }: ModeFacts): ModeResult {
  const replayed = keptModes?.replayed.find(({ mode }) => mode === result.mode);
  if (keptModes === undefined || replayed === undefined || replayed.lost + replayed.atRisk > 0) return result;
  const last = feed?.findLast(
    ({ fact, sequence }) => fact.kind === "commandDone" && sequence <= (travelled?.fact ?? 0),
  );
  if (last === undefined || last.at < keptModes.at) return result;
  return { ...result, replay: { until: keptModes.at, failed: countFailures(replayed.failures) } };
}

/**
 * The modes to show side by side, with the current mode last. Empty while no other mode has lost or failed a write,
 * because the run's totals are then those of the current mode.
 */
export function selectComparedModes(facts: ModeFacts): readonly ModeResult[] {
  const { modes = [], keptModes } = facts;
  const current = modes.at(-1);
  // Just after a branch is opened, the kept results are still its own.
  const kept = keptModes?.modes.filter(({ mode }) => modes.every((one) => one.mode !== mode)) ?? [];
  const others = [...kept, ...modes.slice(0, -1)].filter((one) => one.acknowledged > 0 || hasHarmedWrites(one));
  return current !== undefined && others.some(hasHarmedWrites)
    ? [...others, current].map((one) => (one.branch === undefined ? separateReplay(one, facts) : one))
    : [];
}

/** The compared modes other than the current one that harmed a write, starting with the most losses. */
export function rankOtherModes(modes: readonly ModeResult[]): readonly ModeResult[] {
  return modes
    .slice(0, -1)
    .filter(hasHarmedWrites)
    .sort((a, b) => b.lost - a.lost || b.atRisk - a.atRisk);
}
