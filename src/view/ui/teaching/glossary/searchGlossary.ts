/** Joins the glossary with the catalog's lessons, and searches it. */
import { capitalize } from "../../../../base/formatText.ts";
import { type CatalogEntry, catalogEntries } from "../../../../data/lessons/catalog.ts";
import { GLOSSARY } from "./glossary.ts";
import { rankMatches, type Searchable, SYNONYM_RANK, splitWords } from "./rankMatches.ts";

export interface GlossaryRow extends Searchable {
  readonly term: string;
  readonly lesson: CatalogEntry | undefined;
}

/** Every term, in alphabetical order. */
export const GLOSSARY_ROWS: readonly GlossaryRow[] = GLOSSARY.map(({ term, definition, synonyms, lesson }) => ({
  term,
  title: capitalize(term),
  description: definition,
  synonyms,
  lesson: catalogEntries.find(({ kind, name }) => kind === "lesson" && name === lesson),
})).toSorted((a, b) => a.term.localeCompare(b.term, "en"));

/** Shown by a search that found nothing. */
export const SEARCH_ADVICE = "Try fewer words, or a broader topic such as quorum, failover or consistency.";

/** Returns the terms that the query names, best first, without those whose definition merely mentions the query. */
export function findNamedTerms(query: string): readonly GlossaryRow[] {
  if (splitWords(query).length === 0) return [];
  return rankMatches(GLOSSARY_ROWS, query).flatMap(({ item, rank }) => (rank <= SYNONYM_RANK ? [item] : []));
}
