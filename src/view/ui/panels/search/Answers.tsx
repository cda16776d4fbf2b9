import { useRef } from "react";
import type { SearchComparison } from "../../../../model/protocol/searchComparison.ts";
import { useView } from "../../appContext.ts";
import { useInSight } from "../../controls/useInSight.ts";
import { SearchControls } from "./SearchControls.tsx";
import { SearchResults } from "./SearchResults.tsx";
import { SpokenAnswers } from "./SpokenAnswers.tsx";

interface AnswersProps {
  readonly comparison: SearchComparison;
  readonly similarity: string;
}

/** The answers of all replicas to the present search, as a table and in words for screen readers. */
export default function Answers({ comparison, similarity }: AnswersProps) {
  const table = useRef<HTMLTableElement>(null);
  useInSight(
    table,
    useView((state) => state.question.label),
  );
  return (
    <>
      <SpokenAnswers comparison={comparison} />
      <SearchControls />
      <SearchResults comparison={comparison} similarity={similarity} tableRef={table} />
    </>
  );
}
