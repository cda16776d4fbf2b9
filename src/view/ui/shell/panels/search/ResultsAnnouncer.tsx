/** Announces search results to screen readers once per query, even though the table keeps updating. */

import { useEffect, useRef, useState } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { SearchComparison } from "../../../../../model/protocol/search/searchComparison.ts";
import { shownName } from "../../../../names/shownNames.ts";
import { buildSearchTable, summarizeSearchFaults } from "../../../../store/search/searchTable.ts";
import type { SearchQuery } from "../../../../store/uiState.ts";
import { useView } from "../../../shared/hooks/appContext.ts";

const MAX_ANNOUNCED_ITEMS = 3;

/** An announcement such as "Results for “warm jacket” at 5.000 s: r1 correct; r3 2 missing." */
function formatAnnouncement(label: string, comparison: SearchComparison): string {
  const { columns, rows } = buildSearchTable(comparison);
  const found = columns.map((column) => `${shownName(column.replicaId)} ${summarizeSearchFaults(column)}`);
  const named = rows.slice(0, MAX_ANNOUNCED_ITEMS).map(({ item }) => item.payload.name);
  const truth = named.length === 0 ? "" : ` The correct results start with ${named.join(", ")}.`;
  return `Results for “${label}” at ${formatClock(comparison.at)}: ${found.join("; ")}.${truth}`;
}

interface Announcement {
  readonly question: SearchQuery;
  readonly branch: number;
  readonly text: string;
}

export function ResultsAnnouncer({ comparison }: { readonly comparison: SearchComparison }) {
  const question = useView((state) => state.question);
  const isAnswered = useView((state) => state.answeredQuestion.vector === state.question.vector);
  const branch = useView((state) => state.travelled.branch);
  const [said, setSaid] = useState<Announcement>();
  /** The last query announced. */
  const told = useRef<SearchQuery>(undefined);
  useEffect(() => {
    if (told.current === question || !isAnswered) return;
    told.current = question;
    setSaid({ question, branch, text: formatAnnouncement(question.label, comparison) });
  }, [question, isAnswered, branch, comparison]);
  return (
    <p className="only-read" role="status">
      {said?.question === question && said.branch === branch ? said.text : ""}
    </p>
  );
}
