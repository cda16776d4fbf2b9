export interface GlossaryEntry {
  readonly term: string;
  readonly definition: string;
  /** Other words that a search finds the term by. */
  readonly synonyms: readonly string[];
  /** The name of the built-in lesson that comes closest to the term. */
  readonly lesson?: string;
}
