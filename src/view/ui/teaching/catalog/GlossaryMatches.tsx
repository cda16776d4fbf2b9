import type { ReactElement } from "react";
import { findNamedTerms, SEARCH_ADVICE } from "../glossary/searchGlossary.ts";
import { DefinitionList } from "./DefinitionList.tsx";

/** Says where to look next, after a search has found no lesson, puzzle or corner case. */
export function suggestNextStep(query: string): string {
  return findNamedTerms(query).length === 0 ? SEARCH_ADVICE : "See the glossary below.";
}

export function GlossaryMatches({ query }: { readonly query: string }): ReactElement | null {
  const rows = findNamedTerms(query);
  if (rows.length === 0) return null;
  return (
    <section aria-labelledby="catalog-glossary">
      <h3 className="catalog-heading bold border-below" id="catalog-glossary">
        Glossary
      </h3>
      <div className="pad-y-2">
        <DefinitionList rows={rows} />
      </div>
    </section>
  );
}
