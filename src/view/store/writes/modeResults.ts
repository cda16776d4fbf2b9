/** Lost and unsuccessful writes by replication mode. */
import type { ReplicationMode } from "../../../model/protocol/config/config.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { addFailures, countFailures, NO_FAILURES } from "../../../model/protocol/requests/requests.ts";
import { type ModeResult, UNMATCHED_FAULT } from "../../../model/protocol/writes/modeCounts.ts";
import type { ViewState } from "../viewStore.ts";
import { countLossFigures } from "./lostWrites.ts";

/** Adds up the counts of several shards, or reads one cluster's counts. */
export function sumModeCounts(parts: readonly Pick<Frame, "modes">[]): readonly ModeResult[] {
  const results = new Map<ReplicationMode, ModeResult>();
  for (const counts of parts.flatMap(({ modes }) => modes)) {
    const { mode } = counts;
    const sum = results.get(mode) ?? { acknowledged: 0, failures: NO_FAILURES, faults: [], lost: 0, atRisk: 0 };
    const { lost, atRisk } = countLossFigures(counts);
    results.set(mode, {
      mode,
      acknowledged: sum.acknowledged + counts.acknowledged,
      failures: addFailures(sum.failures, counts.failures),
      // A machine hosts the leaders of some shards and followers of others.
      faults:
        parts.length === 1 ? counts.faults : [...(sum.faults ?? []), ...counts.faults.map(({ name }) => ({ name }))],
      lost: sum.lost + lost,
      atRisk: sum.atRisk + atRisk,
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
    faults: result.faults?.slice(replayed.faults?.length),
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
 * The results by mode, with the current mode last. Empty while no other mode has harmed a write,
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

function haveMetSameFaults({ faults = [] }: ModeResult, { faults: otherFaults = [] }: ModeResult): boolean {
  if (faults.length === 0 || faults.length !== otherFaults.length) return false;
  // A leaderless cluster has no leader that a fault could hit.
  return faults.every(({ name, leaderSide }, index) => {
    const other = otherFaults[index];
    const isSameName = name === other?.name && name !== UNMATCHED_FAULT.name;
    return isSameName && (leaderSide ?? other.leaderSide) === (other.leaderSide ?? leaderSide);
  });
}

/**
 * The modes to show side by side: those that have met the same faults and repairs as the current mode, which comes last. Empty if
 * there is none, or if another mode has lost writes that the comparison would hide.
 */
export function selectFairComparison(facts: ModeFacts): readonly ModeResult[] {
  const modes = selectComparedModes(facts);
  const last = modes.at(-1);
  // Until a replayed mode meets a fault of its own, the replay is its result.
  const replayed =
    last?.replay === "excluded" && last.faults?.length === 0 && facts.currentBranch?.modeSwitch?.replayed;
  const current = replayed ? { ...replayed, replay: "included" as const } : last;
  if (current === undefined) return [];
  const otherModes = modes.slice(0, -1);
  const fairModes = otherModes.filter((result) => haveMetSameFaults(result, current));
  const hidesLoss = otherModes.some(
    (result) => !fairModes.includes(result) && !result.isRecorded && result.lost + result.atRisk > 0,
  );
  return hidesLoss || !fairModes.some(hasHarmedWrites) ? [] : [...fairModes, current];
}
