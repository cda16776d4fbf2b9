/** Lost and failed writes by replication mode. */
import type { ReplicationMode } from "../../model/protocol/config.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import type { ModeResult } from "../../model/protocol/modeCounts.ts";
import { addFailures, countFailures } from "../../model/protocol/requests.ts";
import { classifyLosses } from "./lostWrites.ts";
import type { ViewState } from "./viewStore.ts";

/** Adds up the results of each mode. The modes are in the order of their last result. */
function sumByMode(results: readonly ModeResult[]): readonly ModeResult[] {
  const sums = new Map<ReplicationMode, ModeResult>();
  for (const one of results) {
    const sum = sums.get(one.mode);
    sums.delete(one.mode);
    sums.set(
      one.mode,
      sum === undefined
        ? one
        : {
            ...sum,
            acknowledged: sum.acknowledged + one.acknowledged,
            failures: addFailures(sum.failures, one.failures),
            lost: sum.lost + one.lost,
            atRisk: sum.atRisk + one.atRisk,
          },
    );
  }
  return [...sums.values()];
}

/** Adds up the counts of several shards, or reads those of one cluster. */
export function sumModeCounts(parts: readonly Pick<Frame, "modes">[]): readonly ModeResult[] {
  const results = parts
    .flatMap(({ modes }) => modes)
    .map((counts) => {
      const { mode, acknowledged, failures, stranded } = counts;
      const { lost, pending } = classifyLosses(counts);
      return { mode, acknowledged, failures, lost, atRisk: pending + stranded };
    });
  return sumByMode(results);
}

export function hasHarmedWrites({ lost, atRisk, failures }: ModeResult): boolean {
  return lost + atRisk + countFailures(failures) > 0;
}

function subtractReplay(result: ModeResult, replayed: ModeResult): ModeResult {
  const [now, then] = [result.failures, replayed.failures];
  // A write whose outcome was unknown at the end of the replay may have been acknowledged since.
  const unknown = now.unknown - then.unknown;
  const failures = {
    failed: Math.max(0, now.failed - then.failed),
    unknown: Math.max(0, unknown),
    succeededLate: Math.max(0, now.succeededLate - then.succeededLate + Math.min(0, unknown)),
    skipped: Math.max(0, now.skipped - then.skipped),
  };
  return { ...result, acknowledged: Math.max(0, result.acknowledged - replayed.acknowledged), failures };
}

export type ModeFacts = Partial<Pick<ViewState, "modes" | "currentBranch" | "virtualNow" | "shard">>;

/**
 * The results of the run's modes, and of those before a switch that replayed the run. A replay meets the faults of all
 * earlier modes, which would make its mode look worse than it is. It is therefore left out, unless that would hide a loss.
 */
export function listModeResults({ modes = [], currentBranch, virtualNow, shard }: ModeFacts): readonly ModeResult[] {
  // The earlier results are those of the whole cluster.
  if (currentBranch?.modeSwitch === undefined || shard !== undefined) return modes;
  const { at, earlier, replayed } = currentBranch.modeSwitch;
  if (replayed !== undefined && replayed.lost + replayed.atRisk === 0 && (virtualNow ?? at) >= at)
    return sumByMode([
      ...earlier,
      ...modes.map((one) => (one.mode === replayed.mode ? subtractReplay(one, replayed) : one)),
    ]);
  const repeated = (replayed ?? modes[0])?.mode;
  return sumByMode([
    ...earlier.filter(({ mode }) => mode !== repeated),
    ...modes.map((one): ModeResult => (one.mode === repeated ? { ...one, includesReplay: true } : one)),
  ]);
}

/**
 * The modes to show side by side, with the current mode last. Empty while no other mode has lost or failed a write,
 * because the run's totals are then those of the current mode.
 */
export function selectComparedModes(facts: ModeFacts): readonly ModeResult[] {
  const results = listModeResults(facts);
  if (rankOtherModes(results).length === 0) return [];
  return results.filter((one) => one === results.at(-1) || one.acknowledged > 0 || hasHarmedWrites(one));
}

/** The compared modes other than the current one that harmed a write, starting with the most losses. */
export function rankOtherModes(modes: readonly ModeResult[]): readonly ModeResult[] {
  return modes
    .slice(0, -1)
    .filter(hasHarmedWrites)
    .sort((a, b) => b.lost - a.lost || b.atRisk - a.atRisk);
}
