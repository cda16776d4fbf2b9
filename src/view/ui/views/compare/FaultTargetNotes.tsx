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
function commandKey({ at, verb, was }: ResolvedTarget): string {
  return `${at} ${verb} ${was}`;
}

/** A sentence for each command that hit different replicas: "crash at 6.000 s: r1 in the open run, r2 in Quorum". */
export function describeDifferentTargets(runs: readonly NamedRun[]): readonly string[] {
  const byKey = new Map(runs.flatMap(({ run }) => run.aims.map((target) => [commandKey(target), target])));
  const sortedTargets = [...byKey].sort(([, a], [, b]) => a.at - b.at);
  return sortedTargets.flatMap(([key, { at, verb, was }]) => {
    const otherTexts = runs.flatMap(({ title, run }) => {
      const target = run.aims.find((candidate) => commandKey(candidate) === key);
      return target === undefined || target.found === was ? [] : [`${formatTarget(target)} in ${title}`];
    });
    if (otherTexts.length === 0) return [];
    return [`${verb} at ${formatClock(at)}: ${nameOf(was)} in the current run, ${formatList(otherTexts)}`];
  });
}

function formatTarget({ found }: ResolvedTarget): string {
  return found === undefined ? "nobody" : nameOf(found);
}

/**
 * The sentence above the list of commands for "the leader" that hit different replicas in the compared runs. `isSame`
 * is true if the list is empty, because each command hit the same replica in every run.
 */
export function introduceFaultTargets(runs: readonly NamedRun[], kind: ClusterKind, isSame: boolean): string {
  const { struck, struckElsewhere } = COMPARISON_OPTIONS_BY_KIND[kind];
  if (isSame) return `Faults aimed at ${struck} hit the same replica in every run.`;
  return struckElsewhere(runs.every(({ run }) => hasLeader(run.settings)));
}

export function FaultTargetNotes({ runs, kind }: { readonly runs: readonly NamedRun[]; readonly kind: ClusterKind }) {
  if (runs.every(({ run }) => run.aims.length === 0)) return null;
  const sentences = describeDifferentTargets(runs);
  return (
    <div className="note">
      <p>{introduceFaultTargets(runs, kind, sentences.length === 0)}</p>
      <ul className="rows gap-1 pad-x-4">
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </div>
  );
}
