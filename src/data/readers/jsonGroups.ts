/** Collects the items of a JSON file that sorts them into groups, at any depth: categories with their questions. */
import { ANSWER_NAMES, BODY_NAMES, HEADING_NAMES, QUESTION_NAMES } from "./columnNames.ts";
import { findTextPaths } from "./jsonTextPaths.ts";
import { EACH_ELEMENT, type JsonVectorPath } from "./jsonVectorPaths.ts";
import { childAt, childEntries, isNested } from "./nestedValues.ts";
import { SAMPLE_ROWS } from "./sheet.ts";
import { rankColumnName, readCellText } from "./textColumns.ts";

interface Item {
  readonly record: object;
  /** The keys that lead to the record, without positions in lists. */
  readonly path: readonly string[];
  readonly container: object | undefined;
  readonly isQuestion: boolean;
}

/** Matches "categories.articles" and "menu.items", but not "products.reviews", which belong to their product. */
const GROUPED_PATH = /(?:categor|section|group|topic|chapter)\w*\.[^.]+$|\.(?:items|entries|articles|children)$/i;

function hasTextFields(record: object, ...nameLists: readonly (readonly string[])[]): boolean {
  const keys = [...childEntries(record, SAMPLE_ROWS)].filter(([, part]) => readCellText(part)).map(([key]) => key);
  return nameLists.every((names) => keys.some((key) => Number.isFinite(rankColumnName(key, names))));
}

/** Looks at no more than `maxParts` parts of each list or record. */
function collectItems(value: object, maxParts: number, path: readonly string[], container?: object): readonly Item[] {
  const isList = Array.isArray(value);
  if (!isList && hasTextFields(value, QUESTION_NAMES, ANSWER_NAMES))
    return [{ record: value, path, container, isQuestion: true }];
  const parts = [...childEntries(value, maxParts)].flatMap(([key, part]) =>
    isNested(part) ? [collectItems(part, maxParts, isList ? path : [...path, key], value)] : [],
  );
  // If only a few products have questions, the products are no groups.
  if (isList) return parts.filter((items) => items.length > 0).length * 2 < parts.length ? [] : parts.flat();
  if (parts.some((items) => items.length > 0)) return parts.flat();
  const isGrouped = Array.isArray(container) && GROUPED_PATH.test(path.join("."));
  return isGrouped && hasTextFields(value, HEADING_NAMES, BODY_NAMES)
    ? [{ record: value, path, container, isQuestion: false }]
    : [];
}

/** Other records beside questions are something else, such as contacts. */
function findItems(root: unknown, maxParts: number): readonly Item[] {
  const items = isNested(root) ? collectItems(root, maxParts, []) : [];
  return items.some(({ isQuestion }) => isQuestion) ? items.filter(({ isQuestion }) => isQuestion) : items;
}

/** Empty if the items are in a single list or dictionary, which the other paths find. */
function findGroupedPaths(root: unknown): readonly JsonVectorPath[] {
  const [first, ...others] = findItems(root, SAMPLE_ROWS);
  if (first === undefined || others.every(({ container }) => container === first.container)) return [];
  const rows = findItems(root, Number.POSITIVE_INFINITY).map(({ record }) => record);
  return [{ steps: [EACH_ELEMENT], isList: false, rows, groupPath: first.path }];
}

export function findItemPaths(root: unknown): readonly JsonVectorPath[] {
  // Chroma answers queries with one group for each: `{"ids": [["a"]], "documents": [["At nine."]]}`.
  if (["ids", "documents"].every((key) => Array.isArray(childAt(childAt(root, key), "0"))))
    return [{ steps: ["documents", EACH_ELEMENT, EACH_ELEMENT], isList: false }];
  return [...findTextPaths(root), ...findGroupedPaths(root)];
}
