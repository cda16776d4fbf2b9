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

export type ModeFacts = Partial<Pick<ViewState, "modes" | "keptModes">>;

/**
 * The modes to show side by side, with the current mode last. Empty while no other mode has lost or failed a write,
 * because the run's totals are then those of the current mode.
 */
export function selectComparedModes({ modes = [], keptModes }: ModeFacts): readonly ModeResult[] {
  const current = modes.at(-1);
  // Just after a branch is opened, the kept results are still its own.
  const kept = keptModes?.modes.filter(({ mode }) => modes.every((one) => one.mode !== mode)) ?? [];
  const others = [...kept, ...modes.slice(0, -1)].filter((one) => one.acknowledged > 0 || hasHarmedWrites(one));
  return current !== undefined && others.some(hasHarmedWrites) ? [...others, current] : [];
}

/** The compared modes other than the current one that harmed a write, starting with the most losses. */
export function rankOtherModes(modes: readonly ModeResult[]): readonly ModeResult[] {
  return modes
    .slice(0, -1)
    .filter(hasHarmedWrites)
    .sort((a, b) => b.lost - a.lost || b.atRisk - a.atRisk);
}
