/** A command aimed at "the leader" can hit a different replica in each compared run. These notes say where it did. */

import { formatClock } from "../../../../base/formatTime.ts";
import { nameOf } from "../../../../base/ids.ts";
import type { ResolvedTarget } from "../../../../model/protocol/comparison.ts";
import { hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { ClusterKind } from "../../../../model/protocol/config/config.ts";
import { formatList } from "../../../store/format.ts";
import { COMPARISON_OPTIONS_BY_KIND } from "./optionsByClusterKind.ts";
import type { NamedRun } from "./runNames.ts";

/** Identifies a command across runs. Its index would not, because runs can have different numbers of commands. */
function commandKey({ at, action, originalTarget }: ResolvedTarget): string {
  return `${at} ${action} ${originalTarget}`;
}

/** A sentence for each command that hit different replicas: "crash at 6.000 s: r1 in the open run, r2 in Quorum". */
export function describeDifferentTargets(runs: readonly NamedRun[]): readonly string[] {
  const byKey = new Map(runs.flatMap(({ run }) => run.targets.map((target) => [commandKey(target), target])));
  const sortedTargets = [...byKey].sort(([, a], [, b]) => a.at - b.at);
  return sortedTargets.flatMap(([key, { at, action, originalTarget }]) => {
    const otherTexts = runs.flatMap(({ title, run }) => {
      const target = run.targets.find((candidate) => commandKey(candidate) === key);
      return target === undefined || target.target === originalTarget ? [] : [`${formatTarget(target)} in ${title}`];
    });
    if (otherTexts.length === 0) return [];
    return [`${action} at ${formatClock(at)}: ${nameOf(originalTarget)} in the current run, ${formatList(otherTexts)}`];
  });
}

function formatTarget({ target }: ResolvedTarget): string {
  return target === undefined ? "nobody" : nameOf(target);
}

/**
 * The sentence above the list of commands for "the leader" that hit different replicas in the compared runs. `isSame`
 * is true if the list is empty, because each command hit the same replica in every run.
 */
export function introduceFaultTargets(runs: readonly NamedRun[], kind: ClusterKind, isSame: boolean): string {
  const { targetName, introduceOtherTargets } = COMPARISON_OPTIONS_BY_KIND[kind];
  if (isSame) return `Faults aimed at ${targetName} hit the same replica in every run.`;
  return introduceOtherTargets(runs.every(({ run }) => hasLeader(run.settings)));
}

export function FaultTargetNotes({ runs, kind }: { readonly runs: readonly NamedRun[]; readonly kind: ClusterKind }) {
  if (runs.every(({ run }) => run.targets.length === 0)) return null;
  const sentences = describeDifferentTargets(runs);
  return (
    <div className="note">
      <p>{introduceFaultTargets(runs, kind, sentences.length === 0)}</p>
      <ul className="stack gap-1 pad-x-4">
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </div>
  );
}
