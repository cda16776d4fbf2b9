/** The path of a search through an index, in words. */
import type { ReactNode } from "react";
import { formatCount } from "../../../../../base/formatText.ts";
import type { SearchPath } from "../../../../../model/protocol/search/indexReports.ts";

const MAX_LISTED_STEPS = 24;

export function summarizePath({ layers, steps, scoredCount, ef, foundIds }: SearchPath): string {
  const [entry] = steps;
  const from = entry === undefined ? "" : `, starting from ${entry.id} in layer ${entry.layer}`;
  return `Visited ${formatCount(scoredCount)} of ${formatCount(layers[0] ?? 0)} nodes${from}, kept the best ${ef} and returned ${foundIds.length}.`;
}

/** The replica may have no index, may be rebuilding it, or may have fewer items than the search keeps. */
export function explainMissingPath(name: string, isAlive: boolean): string {
  return isAlive ? `${name} scans every searchable item.` : `${name} is down.`;
}

export function PathSteps({ steps }: Pick<SearchPath, "steps">): ReactNode {
  const hiddenCount = steps.length - MAX_LISTED_STEPS;
  return (
    <>
      <ol className="bullet-list">
        {steps.slice(0, MAX_LISTED_STEPS).map(({ layer, id, score, isDead }, index) => (
          <li key={index}>
            Layer {layer}: <code>{id}</code> {score.toFixed(3)}
            {isDead ? ", deleted or replaced (used only for routing)" : ""}
          </li>
        ))}
      </ol>
      {hiddenCount > 0 ? <p className="note">And {hiddenCount} more.</p> : null}
    </>
  );
}
