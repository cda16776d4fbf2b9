/**
 * Counts the correct, wrong and empty searches so far. Each was checked against the ground truth at the time that it
 * ran.
 */

import { formatDuration } from "../../../../../../base/formatTime.ts";
import { timeBetween } from "../../../../../../base/units.ts";
import { countUnsuccessful } from "../../../../../../model/protocol/requests/requests.ts";
import { formatCount } from "../../../../../store/format.ts";
import { useViewState } from "../../../../shared/hooks/appContext.ts";

/** Large counters. All but the first count failures, and are highlighted when above zero. */
export function SearchCounters({ figures }: { readonly figures: readonly (readonly [name: string, value: number])[] }) {
  return (
    <dl className="flex wrap justify-between">
      {figures.map(([name, value], index) => (
        <div key={name} className="column column-reverse">
          <dt className="small muted">{name}</dt>
          <dd className={index > 0 && value > 0 ? "large bold warning" : "large bold"}>{formatCount(value)}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The numbers of right, wrong and empty answers so far, with the kinds of faults. */
export function SearchStats() {
  const customers = useViewState((state) => state.searchQuality);
  const unansweredCount = useViewState(({ requests }) =>
    requests === undefined ? 0 : countUnsuccessful(requests.searches),
  );
  const now = useViewState((state) => state.virtualNow);
  const isSharded = useViewState(({ sharded }) => sharded !== undefined);
  if (customers === undefined) return null;
  const { right, wrong, empty, lastCorrectAt, missing, outdated, ghost, skipped } = customers;
  const kinds = [
    missing > 0 ? `${formatCount(missing)} with a missing item` : "",
    outdated > 0 ? `${formatCount(outdated)} with a stale version` : "",
    ghost > 0 ? `${formatCount(ghost)} with a deleted item` : "",
    skipped > 0 ? `${formatCount(skipped)} with an item that the index missed` : "",
  ].filter((kind) => kind !== "");
  return (
    <section aria-labelledby="search-counts">
      <h3 id="search-counts">{isSharded ? "This shard’s responses so far" : "All searches so far"}</h3>
      <SearchCounters
        figures={[
          ["correct", right],
          ["stale or inexact", wrong],
          ["empty or failed", empty + unansweredCount],
        ]}
      />
      {kinds.length === 0 ? null : <p className="note">Stale or inexact: {kinds.join(", ")}.</p>}
      <p className="note">
        {lastCorrectAt === undefined
          ? "No correct responses yet."
          : `Last correct response ${formatDuration(timeBetween(lastCorrectAt, now))} ago.`}
      </p>
    </section>
  );
}
