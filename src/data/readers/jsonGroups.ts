/** Collects the items of a JSON file that sorts them into groups, at any depth: categories with their questions. */
import { ANSWER_NAMES, BODY_NAMES, HEADING_NAMES, QUESTION_NAMES } from "./columnNames.ts";
import { findTextPaths } from "./jsonTextPaths.ts";
import { EACH_ELEMENT, type JsonVectorPath } from "./jsonVectorPaths.ts";
import { childAt, childEntries, isNested } from "./nestedValues.ts";
import { SAMPLE_ROWS } from "./sheet.ts";
import { rankColumnName, readCellText } from "./textColumns.ts";

/** Where a value stands in its file. */
interface Position {
  /** The keys that lead to it, without positions in lists. */
  readonly path: readonly string[];
  readonly container?: object;
  /** True if its container is itself inside a list. */
  readonly isInGroup?: boolean;
}

interface Item extends Position {
  readonly record: object;
  readonly isQuestion: boolean;
}

/** Matches "categories.articles" and "menu.items", but not "products.reviews", which belong to their product. */
const GROUPED_PATH = /(?:categor|section|group|topic|chapter)\w*\.[^.]+$|\.(?:items|entries|articles|children)$/i;

function hasTextFields(record: object, ...nameLists: readonly (readonly string[])[]): boolean {
  const keys = [...childEntries(record, SAMPLE_ROWS)].filter(([, part]) => readCellText(part)).map(([key]) => key);
  return nameLists.every((names) => keys.some((key) => Number.isFinite(rankColumnName(key, names))));
}

/** Looks at no more than `maxParts` parts of each list or record. */
function collectItems(value: object, maxParts: number, position: Position): readonly Item[] {
  const { path } = position;
  const [isList, isInList] = [Array.isArray(value), Array.isArray(position.container)];
  if (!isList && hasTextFields(value, QUESTION_NAMES, ANSWER_NAMES))
    return [{ ...position, record: value, isQuestion: true }];
  const inside = { container: value, isInGroup: position.isInGroup || isInList };
  const parts = [...childEntries(value, maxParts)].flatMap(([key, part]) =>
    isNested(part) ? [collectItems(part, maxParts, { ...inside, path: isList ? path : [...path, key] })] : [],
  );
  const groupCount = parts.filter((items) => items.length > 0).length;
  // If only a few products have questions, the products are no groups.
  if (isList && groupCount * 2 < parts.length) return [];
  if (isList || groupCount > 0) return parts.flat();
  const isItem = isInList && GROUPED_PATH.test(path.join(".")) && hasTextFields(value, HEADING_NAMES, BODY_NAMES);
  return isItem ? [{ ...position, record: value, isQuestion: false }] : [];
}

/** Other records beside questions are something else, such as contacts. */
function findItems(root: unknown, maxParts: number): readonly Item[] {
  const items = isNested(root) ? collectItems(root, maxParts, { path: [] }) : [];
  return items.some(({ isQuestion }) => isQuestion) ? items.filter(({ isQuestion }) => isQuestion) : items;
}

/** True if the items are one table that `findTextPaths` finds: a list, or a dictionary of records with strings. */
function arePlainRows([first, ...others]: readonly Item[]): boolean {
  if (first?.container === undefined) return true;
  const hasString = [...childEntries(first.record)].some(([, part]) => typeof part === "string");
  const isTable = Array.isArray(first.container) || hasString;
  return isTable && !first.isInGroup && others.every(({ container }) => container === first.container);
}

function findGroupedPaths(root: unknown): readonly JsonVectorPath[] {
  if (arePlainRows(findItems(root, SAMPLE_ROWS))) return [];
  const items = findItems(root, Number.POSITIVE_INFINITY);
  const groupKeys = [...new Set(items.flatMap(({ path }) => path.slice(0, 1)))];
  return [{ steps: [EACH_ELEMENT], isList: false, rows: items.map(({ record }) => record), groupKeys }];
}

export function findItemPaths(root: unknown): readonly JsonVectorPath[] {
  // Chroma answers queries with one group for each: `{"ids": [["a"]], "documents": [["At nine."]]}`.
  if (["ids", "documents"].every((key) => Array.isArray(childAt(childAt(root, key), "0"))))
    return [{ steps: ["documents", EACH_ELEMENT, EACH_ELEMENT], isList: false }];
  return [...findTextPaths(root), ...findGroupedPaths(root)];
}
