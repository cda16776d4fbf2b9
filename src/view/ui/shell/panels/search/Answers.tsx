/** The results section of the Search tab: the table, its controls and a screen reader announcement. */

import { useRef } from "react";
import type { SearchComparison } from "../../../../../model/protocol/searchComparison.ts";
import { useScrollIntoView } from "../../../shared/controls/useScrollIntoView.ts";
import { useView } from "../../../shared/hooks/appContext.ts";
import { PairOffer } from "./PairOffer.tsx";
import { ResultsAnnouncer } from "./ResultsAnnouncer.tsx";
import { SearchControls } from "./SearchControls.tsx";
import { SearchResults } from "./SearchResults.tsx";

interface AnswersProps {
  readonly comparison: SearchComparison;
  readonly similarity: string;
}

export default function Answers({ comparison, similarity }: AnswersProps) {
  const table = useRef<HTMLTableElement>(null);
  useScrollIntoView(
    table,
    useView((state) => state.question.label),
  );
  return (
    <>
      <ResultsAnnouncer comparison={comparison} />
      <SearchControls />
      <SearchResults comparison={comparison} similarity={similarity} tableRef={table} />
      <PairOffer comparison={comparison} />
    </>
  );
}
