/** Collects the items of a JSON file that sorts them into groups, at any depth: categories with their questions. */
import { ANSWER_NAMES, BODY_NAMES, HEADING_NAMES, QUESTION_NAMES } from "./columnNames.ts";
import { findTextPaths } from "./jsonTextPaths.ts";
import { EACH_ELEMENT, type JsonVectorPath } from "./jsonVectorPaths.ts";
import { childAt, childEntries, childKeys, isNested, isRecord } from "./nestedValues.ts";
import { SAMPLE_ROWS } from "./sheet.ts";
import { rankColumnName } from "./textColumns.ts";

interface ItemList {
  readonly records: readonly unknown[];
  /** The keys that lead to the list, each followed by a dot. */
  readonly path: string;
  readonly hasQuestions: boolean;
  /** True if `findTextPaths` finds the list as a table of its own. */
  readonly isTable: boolean;
}

/** Matches "categories.posts." and "menu.items.", but not "products.reviews.", which belong to their product. */
const GROUPED_PATH = /(?:categories|sections|groups|topics|chapters)\.[^.]+\.$|\.(?:items|entries|articles)\.$/i;
/** A record with one of these keys is a product, whose questions are only a part of it. */
const PRODUCT_KEY = /^(?:price|sku)$/i;

/** True if at least half of the first parts have a key from each list of names. */
function haveFields(parts: readonly unknown[], ...nameLists: readonly (readonly string[])[]): boolean {
  const hasFields = (keys: readonly string[]): boolean =>
    nameLists.every((names) => keys.some((key) => Number.isFinite(rankColumnName(key, names))));
  const sample = parts.slice(0, SAMPLE_ROWS);
  return sample.filter((part) => isRecord(part) && hasFields(childKeys(part))).length * 2 >= Math.max(1, sample.length);
}

/** Looks at no more than `maxParts` parts of each list or record. */
function collectLists(value: unknown, maxParts: number, path: string, isInList: boolean): readonly ItemList[] {
  const isList = Array.isArray(value);
  const entries = [...childEntries(value, maxParts)];
  if (entries.some(([key, part]) => PRODUCT_KEY.test(key) && !isNested(part))) return [];
  const records = entries.map(([, part]) => part);
  // A dictionary of records, such as intents by their tags, is a list too.
  const mayHoldItems = isList || records.every(isRecord);
  if (mayHoldItems && haveFields(records, [...QUESTION_NAMES, "q"], [...ANSWER_NAMES, "a"])) {
    const hasString = [...childEntries(records[0])].some(([, part]) => typeof part === "string");
    return [{ records, path, hasQuestions: true, isTable: !isInList && (isList || hasString) }];
  }
  const holdsProducts = isList && /products\.$/i.test(path);
  const groups = (holdsProducts ? [] : entries)
    .filter(([, part]) => isNested(part))
    .map(([key, part]) => collectLists(part, maxParts, isList ? path : `${path}${key}.`, isInList || isList))
    .filter((lists) => lists.length > 0);
  // If only a few courses have questions, the courses are no groups.
  if (!isList || groups.length >= (isInList ? 1 : records.length / 2)) return groups.flat();
  const holdsItems = GROUPED_PATH.test(path) && haveFields(records, HEADING_NAMES, BODY_NAMES);
  return holdsItems ? [{ records, path, hasQuestions: false, isTable: !isInList }] : [];
}

/** Other records beside questions are something else, such as contacts. */
function findItemLists(root: unknown, maxParts: number): readonly ItemList[] {
  const lists = collectLists(root, maxParts, "", false);
  return lists.some(({ hasQuestions }) => hasQuestions) ? lists.filter(({ hasQuestions }) => hasQuestions) : lists;
}

export function findItemPaths(root: unknown): readonly JsonVectorPath[] {
  // Chroma answers queries with one group for each: `{"ids": [["a"]], "documents": [["At nine."]]}`.
  if (["ids", "documents"].every((key) => Array.isArray(childAt(childAt(root, key), "0"))))
    return [{ steps: ["documents", EACH_ELEMENT, EACH_ELEMENT], isList: false }];
  const sampledLists = findItemLists(root, SAMPLE_ROWS);
  if (sampledLists.length < 2 && sampledLists.every(({ isTable }) => isTable)) return findTextPaths(root);
  const lists = findItemLists(root, Number.POSITIVE_INFINITY);
  const [rows, groupPaths] = [lists.flatMap(({ records }) => records), [...new Set(lists.map(({ path }) => path))]];
  return [...findTextPaths(root), { steps: [EACH_ELEMENT], isList: false, rows, groupPaths }];
}
