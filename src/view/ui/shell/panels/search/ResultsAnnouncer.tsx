/** Announces search results to screen readers once per query, even though the table keeps updating. */

import { useEffect, useRef, useState } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { SearchComparison } from "../../../../../model/protocol/search/searchComparison.ts";
import { displayName } from "../../../../names/shownNames.ts";
import type { SearchQuery } from "../../../../store/search/searchState.ts";
import { buildSearchTable, summarizeSearchFaults } from "../../../../store/search/searchTable.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

const MAX_ANNOUNCED_ITEMS = 3;

/** An announcement such as "Results for “warm jacket” at 5.000 s: r1 correct; r3 2 missing." */
function formatAnnouncement(label: string, comparison: SearchComparison): string {
  const { columns, rows } = buildSearchTable(comparison);
  const summaries = columns.map((column) => `${displayName(column.replicaId)} ${summarizeSearchFaults(column)}`);
  const itemNames = rows.slice(0, MAX_ANNOUNCED_ITEMS).map(({ item }) => item.payload.name);
  const truth = itemNames.length === 0 ? "" : ` The correct results start with ${itemNames.join(", ")}.`;
  return `Results for “${label}” at ${formatClock(comparison.at)}: ${summaries.join("; ")}.${truth}`;
}

interface Announcement {
  readonly query: SearchQuery;
  readonly branch: number;
  readonly text: string;
}

export function ResultsAnnouncer({ comparison }: { readonly comparison: SearchComparison }) {
  const query = useViewState((state) => state.query);
  const isAnswered = useViewState((state) => state.answeredQuery.vector === state.query.vector);
  const branch = useViewState((state) => state.extent.branch);
  const [announcement, setAnnouncement] = useState<Announcement>();
  /** The last query announced. */
  const lastAnnounced = useRef<SearchQuery>(undefined);
  // A panel that is opened again begins with the results that it last showed, until the next poll replaces them.
  const { frames } = useServices();
  const [staleComparison] = useState(() => (comparison.at < (frames.latest?.virtualNow ?? 0) ? comparison : undefined));
  useEffect(() => {
    if (lastAnnounced.current === query || !isAnswered || comparison === staleComparison) return;
    lastAnnounced.current = query;
    setAnnouncement({ query, branch, text: formatAnnouncement(query.label, comparison) });
  }, [query, isAnswered, branch, comparison, staleComparison]);
  return (
    <p className="sr-only" role="status">
      {announcement?.query === query && announcement.branch === branch ? announcement.text : ""}
    </p>
  );
}
