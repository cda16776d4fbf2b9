/** Text search for the command palette, the lessons dialog and the glossary. */

export interface Searchable {
  readonly title: string;
  readonly description: string;
  readonly synonyms: readonly string[];
  /** True for an item that a query such as "3 shards" should find, whatever the number. */
  readonly ignoresNumbers?: boolean;
}

export interface Match<Item> {
  readonly item: Item;
  /** Lower is better: an exact title, the start of a title, words in a title, synonyms, then the description. */
  readonly rank: number;
  /** The synonym that matched, if the title alone did not. */
  readonly synonym?: string | undefined;
}

/** The worst rank of an item that matches by its title alone. */
export const TITLE_RANK = 2;
/** The rank of an item that needs one of its synonyms to match. */
export const SYNONYM_RANK = 3;

export function splitWords(text: string): readonly string[] {
  return text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
}

/** Whether `queryWord` is `word` with a regular ending, as in "vectors", "isolated", "importing" or "dropping". */
function isInflectionOf(word: string, queryWord: string): boolean {
  if (word.length <= 2) return false;
  const stems = [word, word.replace(/e$/, ""), word + word.slice(-1)];
  return queryWord === `${word}s` || stems.some((stem) => queryWord === `${stem}ing` || queryWord === `${stem}ed`);
}

function isNumber(word: string): boolean {
  return /^\d+$/.test(word);
}

/** Only this many letters of a typed word must match, so that "linearizability" finds "linearizable". */
const STEM_LENGTH = 10;

/** Words that a typed question contains, but that say nothing about its topic. */
const FILLER_WORDS: ReadonlySet<string> = new Set(
  splitWords(`a an another the my i is are do does did can be it its of on in to for with
    what why how when if happens goes get gets`),
);

/** A typed word matches the start of a word, or its base form. Numbers must match in full. */
function containsWord(text: string, queryWord: string): boolean {
  return splitWords(text).some((word) =>
    isNumber(queryWord)
      ? word === queryWord
      : word.startsWith(queryWord.slice(0, STEM_LENGTH)) || isInflectionOf(word, queryWord),
  );
}

function matchItem<Item extends Searchable>(item: Item, queryWords: readonly string[]): Match<Item> | undefined {
  const words =
    item.ignoresNumbers && !queryWords.every(isNumber) ? queryWords.filter((word) => !isNumber(word)) : queryWords;
  const missing = words.filter((word) => !containsWord(item.title, word));
  if (missing.length === 0) {
    const [title, query] = [splitWords(item.title).join(" "), words.join(" ")];
    return { item, rank: title === query ? 0 : title.startsWith(query) ? 1 : TITLE_RANK };
  }
  const hasMissing = (text: string) => missing.every((word) => containsWord(text, word));
  const synonym = item.synonyms.find(hasMissing);
  if (synonym !== undefined) return { item, rank: SYNONYM_RANK, synonym };
  const topic = words.filter((word) => !FILLER_WORDS.has(word));
  const text = [item.title, ...item.synonyms, item.description].join(" ");
  return (topic.length > 0 ? topic : words).every((word) => containsWord(text, word)) ? { item, rank: 4 } : undefined;
}

/** True if {@link rankMatches} would return the item. */
export function matchesQuery(item: Searchable, query: string): boolean {
  return matchItem(item, splitWords(query)) !== undefined;
}

/**
 * Returns the items that contain every word of the query apart from filler words, best first. An empty query matches
 * everything.
 */
export function rankMatches<Item extends Searchable>(items: readonly Item[], query: string): readonly Match<Item>[] {
  const words = splitWords(query);
  return items.flatMap((item) => matchItem(item, words) ?? []).toSorted((a, b) => a.rank - b.rank);
}
