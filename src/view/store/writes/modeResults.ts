/** Lost and failed writes by replication mode. */
import type { ReplicationMode } from "../../../model/protocol/config/config.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { addFailures, countFailures, NO_FAILURES } from "../../../model/protocol/requests/requests.ts";
import type { ModeResult } from "../../../model/protocol/writes/modeCounts.ts";
import type { ViewState } from "../viewStore.ts";
import { classifyLosses } from "./lostWrites.ts";

/** Adds up the counts of several shards, or reads one cluster's counts. */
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

export function hasHarmedWrites({ lost, atRisk, failures }: ModeResult): boolean {
  return lost + atRisk + countFailures(failures) > 0;
}

function subtractReplay(result: ModeResult, replayed: ModeResult): ModeResult {
  const [now, replay] = [result.failures, replayed.failures];
  // A write whose outcome was unknown at the end of the replay may have been acknowledged since.
  const unknown = now.unknown - replay.unknown;
  const failures = {
    failed: Math.max(0, now.failed - replay.failed),
    unknown: Math.max(0, unknown),
    succeededLate: Math.max(0, now.succeededLate - replay.succeededLate + Math.min(0, unknown)),
    skipped: Math.max(0, now.skipped - replay.skipped),
  };
  return {
    ...result,
    acknowledged: Math.max(0, result.acknowledged - replayed.acknowledged),
    failures,
    replay: "excluded",
  };
}

export type ModeFacts = Partial<Pick<ViewState, "modeResults" | "currentBranch" | "virtualNow" | "shard">>;

/**
 * The results of the run's modes, and of those before a switch that replayed the run. A replay meets the faults of all
 * earlier modes, which would make its mode look worse than it is. It is therefore left out, unless that would hide a
 * loss or the mode's own earlier faults. No result mixes two branches: the open run's figures replace recorded ones,
 * unless the replay has moved a mode's faults to another mode, which would make the first look harmless.
 */
export function listModeResults({
  modeResults = [],
  currentBranch,
  virtualNow,
  shard,
}: ModeFacts): readonly ModeResult[] {
  // The earlier results describe the whole cluster.
  if (currentBranch?.modeSwitch === undefined || shard !== undefined) return modeResults;
  const { at, to, earlier, replayed } = currentBranch.modeSwitch;
  const startsAtSwitch =
    replayed !== undefined &&
    replayed.lost + replayed.atRisk === 0 &&
    (virtualNow ?? at) >= at &&
    !earlier.some((result) => result.mode === to && hasHarmedWrites(result));
  const hidesLosses = (current: ModeResult): boolean =>
    earlier.some((past) => past.mode === current.mode && past.lost + past.atRisk > current.lost + current.atRisk);
  const visible = modeResults.filter(
    (result) => result.mode === to || result === modeResults.at(-1) || !hidesLosses(result),
  );
  const recorded = earlier.filter(({ mode }) => visible.every((result) => result.mode !== mode));
  return [
    ...recorded.map((result) => ({ ...result, isRecorded: true })),
    ...visible.map((result): ModeResult => {
      if (result.mode !== to) return result;
      return startsAtSwitch ? subtractReplay(result, replayed) : { ...result, replay: "included" };
    }),
  ];
}

/**
 * The modes to show side by side, with the current mode last. Empty while no other mode has lost or failed a write,
 * because the run's totals then describe the current mode.
 */
export function selectComparedModes(facts: ModeFacts): readonly ModeResult[] {
  const results = listModeResults(facts);
  if (rankOtherModes(results).length === 0) return [];
  return results.filter((result) => result === results.at(-1) || result.acknowledged > 0 || hasHarmedWrites(result));
}

/** The compared modes other than the current one that harmed a write, starting with the most losses. */
export function rankOtherModes(modes: readonly ModeResult[]): readonly ModeResult[] {
  return modes
    .slice(0, -1)
    .filter(hasHarmedWrites)
    .sort((a, b) => b.lost - a.lost || b.atRisk - a.atRisk);
}
