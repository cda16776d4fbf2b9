/** One bar for each replica or machine, which shows when it was down and when its answers were wrong. */
import type { ReactNode } from "react";
import type { TrialSearches } from "../../../../drill/drillTypes.ts";
import { buildMemberChart } from "./memberChart.ts";
import { TimeBar } from "./TimeBar.tsx";

export function MemberBars({ searches }: { readonly searches: TrialSearches }): ReactNode {
  const noun = searches.scenario.shards === undefined ? "replica" : "machine";
  const { axis, rows, ticks, omittedText } = buildMemberChart(searches, noun);
  return (
    <figure className="drill-members small" aria-label={`Each ${noun}’s answers, from the start of the failure`}>
      <dl className="drill-bars">
        {rows.map((row) => (
          <TimeBar key={row.title} {...row} axis={axis} />
        ))}
      </dl>
      <div className="drill-ticks muted" aria-hidden="true">
        {ticks.map(({ fraction, text }) => (
          <span key={text} style={{ left: `${100 * fraction}%` }}>
            {text}
          </span>
        ))}
      </div>
      {omittedText === undefined ? null : <p className="whole-row muted">{omittedText}</p>}
      {searches.onlyRealDiffer ? (
        <p className="whole-row muted">The bars show the simulation. Real replicas may stay out of sync.</p>
      ) : null}
    </figure>
  );
}
