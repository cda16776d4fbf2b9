/** Infers a column's role from its name. */

/** Normalised names of id columns, most likely first. */
export const ID_NAMES = ["customid", "id", "key", "recordid", "docid", "documentid", "uuid"];

/** Normalised names of text columns, most likely first. */
const TEXT_NAMES = [
  ...["text", "title", "name", "document", "content", "description"],
  ...["pagecontent", "chunk", "passage", "sentence", "question", "body", "inputtext", "caption"],
];

/** A name with only its letters and digits, in lower case: `_id` and `ID` both become `id`. */
export function toAlphanumeric(name: string): string {
  return name.toLowerCase().replace(/[^a-z\d]/g, "");
}

/** The last part of a nested name, with only letters and digits: `payload.id` becomes `id`. */
export function normalizeColumnName(name: string): string {
  return toAlphanumeric(name.slice(name.lastIndexOf(".") + 1));
}

/** True if the name has the spelling `expectedName`, in the singular or plural. */
export function matchesColumnName(name: string | undefined, expectedName: string): boolean {
  if (name === undefined) return false;
  const normalized = normalizeColumnName(name);
  return normalized === expectedName || normalized === `${expectedName}s`;
}

/** The position of a name among those for texts; -1 if it is none of them. */
export function textNameRank(name: string | undefined): number {
  return TEXT_NAMES.findIndex((text) => matchesColumnName(name, text));
}

/** Matches names of columns that often have ids. The index of a pandas table has no name, or is called "Unnamed: 0". */
const ID_NAME =
  /^(?:|unnamed: 0|index|idx|keys?|words?|tokens?|vocab|(?:.*[\s_.-])?(?:id|uuid|guid|key|no|nr|number|sku|code|index|file(?:[\s_-]?names?)?|path|url|uri))$/i;
const CAMEL_ID = /[a-z]I[dD]$/;

/** True if columns with this name often have ids: `word`, `file_name`, `product_id`, `userId`. */
export function isIdName(name: string): boolean {
  return ID_NAME.test(name.trim()) || CAMEL_ID.test(name);
}

/** True for the names that the library pandas gives to the index of a table. */
export function isIndexName(name: string | undefined): boolean {
  return name === "" || name === "Unnamed: 0";
}

/** True for the names that only vectors have. */
export function isVectorName(name: string): boolean {
  return matchesColumnName(name, "embedding") || matchesColumnName(name, "vector");
}

/** The number at the end of a name: 12 for "v12". */
export function trailingNumber(name = ""): number {
  return Number(/(?<!\d)\d+$/.exec(name)?.[0]);
}

/** The evidence in a name that its column or field has vectors, from 0 (strong) to 4 (none). */
export function vectorNameRank(name: string): number {
  const normalized = name.trim().toLowerCase();
  if (normalized === "embedding") return 0;
  if (normalized === "vector") return 1;
  if (/^(?:embeddings|vectors|values|float)$/.test(normalized)) return 2;
  return /emb|vec|^v$/.test(normalized) && !/sparse/.test(normalized) ? 3 : 4;
}

/** Positions of names with a number at their end, such as v0, v1, v2, grouped by the part before the number. */
export function groupsByPrefix(names: readonly string[]): ReadonlyMap<string, readonly number[]> {
  const groups = new Map<string, number[]>();
  for (const [index, name] of names.entries()) {
    const prefix = name.replace(/(?<!\d)\d+$/, "");
    if (prefix !== name) (groups.get(prefix) ?? groups.set(prefix, []).get(prefix))?.push(index);
  }
  return groups;
}

/** The positions from name A to name B for a text "A-B". Names may contain hyphens too, so every hyphen is tried. */
export function parseColumnRange(
  text: string,
  find: (name: string) => number | undefined,
): readonly number[] | undefined {
  for (let index = text.indexOf("-"); index >= 0; index = text.indexOf("-", index + 1)) {
    const [from, to = -1] = [find(text.slice(0, index)), find(text.slice(index + 1))];
    if (from !== undefined && to >= from) return Array.from({ length: to - from + 1 }, (_, step) => from + step);
  }
  return undefined;
}

/** The words of a name in lower case: `productName` and "Product name" both give "product" and "name". */
export function splitColumnName(name = ""): readonly string[] {
  return (
    name
      .replace(/(?<=[a-z])(?=[A-Z])/g, " ")
      .toLowerCase()
      .match(/\p{L}+/gu) ?? []
  );
}

/** Names of columns with an item's heading, most likely first. */
export const HEADING_NAMES = [
  ...["question", "title", "headline", "heading", "subject", "name", "query", "prompt", "instruction", "term", "word"],
  ...["product", "course", "item", "problem", "q", "frage", "titel", "titre", "nom", "pregunta", "nombre", "key"],
  "module",
];

/** Names of columns with an item's main text, most likely first. */
export const BODY_NAMES = [
  ...["answer", "text", "description", "body", "content", "abstract", "summary", "overview", "definition", "document"],
  ...["passage", "chunk", "sentence", "response", "reply", "solution", "review", "message", "desc", "detail", "plot"],
  ...["about", "synopsis", "syllabus", "caption", "a"],
  ...["antwort", "beschreibung", "réponse", "respuesta", "descripción", "value"],
];

/** Names of columns with the questions that a column of answers belongs to, most likely first. */
export const QUESTION_NAMES = [
  ...["question", "query", "prompt", "instruction", "pattern", "utterance", "phrase", "example", "input", "text"],
  ...["frage", "pregunta", "问题", "問題", "问", "質問", "คำถาม", "질문"],
];

export const ANSWER_NAMES = [
  ...["answer", "response", "reply", "replies"],
  ...["antwort", "réponse", "respuesta", "答案", "回答", "答", "คำตอบ", "답변"],
];

/** Matches the words in names of prices, ratings and other quantities. */
const QUANTITY_WORD =
  /^(?:price|cost|rating|star|stock|quantity|qty|amount|discount|credit|year|age|vote|view|size|lat|latitude|location|geo|time|hour|date|isbn|qid|phone|preis|prix|precio)s?$/;

export function isQuantityName(name: string | undefined): boolean {
  return splitColumnName(name).some((word) => QUANTITY_WORD.test(word));
}
