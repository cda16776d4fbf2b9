/** Reads and measures the columns of a table of texts, and finds those that the user names. */
import { isMissing } from "./cellParsing.ts";
import { cellLabel } from "./cellValues.ts";
import { columnNamed, NO_TEXT } from "./columnDetection.ts";
import { BODY_NAMES, splitColumnName } from "./columnNames.ts";
import { childEntries } from "./nestedValues.ts";
import type { SheetColumn, SheetSurvey } from "./sheet.ts";
import type { VectorReadOptions } from "./vectorTable.ts";

/** Matches the words in names such as `author_name`, which describe something other than the item. */
export const OTHER_SUBJECT =
  /^(?:user|author|first|last|file|category|brand|customer|reviewer|host|label|instructor|screen)$/;
/** Matches the names of texts that are the item, whoever wrote them: `customer_question`. */
const UTTERANCE = /^(?:question|query|prompt|answer|reply|response|review|message)/;

/** A list of strings gives one line for each. Undefined for an object and other cells that cannot be read as text. */
export function readCellText(cell: unknown): string | undefined {
  if (!Array.isArray(cell)) return cellLabel(cell)?.trim() ?? (isMissing(cell) ? "" : undefined);
  const parts = Array.from(childEntries(cell), ([, part]) => part ?? "");
  return parts.every((part) => typeof part === "string") ? parts.join("\n").trim() : undefined;
}

/** The text of a row: its filled cells, each on a new line, with the same line endings in every file. */
export function joinTextCells(
  cells: readonly unknown[],
  columns: readonly SheetColumn[],
  clean: (text: string) => string = (text) => text,
): string {
  const texts = columns.map(({ index }) => clean(readCellText(cells[index]) ?? ""));
  return texts
    .filter(Boolean)
    .join("\n")
    .replace(/\r{1,2}\n|\r/g, "\n");
}

/** Finds the columns of a `textColumn`: names or numbers, joined by "+". The longest name that matches wins. */
export function findTextColumns(
  survey: SheetSurvey,
  requestedNames: string,
  choices: VectorReadOptions,
): readonly SheetColumn[] | undefined {
  const find = (name: string): SheetColumn | undefined =>
    name.trim() === ""
      ? undefined
      : (columnNamed(survey, name, choices) ??
        columnNamed(survey, name.trim(), choices) ??
        survey.columns[Number(name) - 1]);
  const parts = requestedNames.split("+");
  for (let count = parts.length; count > 0; count -= 1) {
    const firstColumn = find(parts.slice(0, count).join("+"));
    if (firstColumn === undefined) continue;
    const laterColumns = count === parts.length ? [] : findTextColumns(survey, parts.slice(count).join("+"), choices);
    return laterColumns && [firstColumn, ...laterColumns];
  }
  return undefined;
}

/** True for plain text and for a list of strings, which have no columns to choose from. */
export function isPlainList({ columns }: SheetSurvey): boolean {
  return columns.length === 1 && !columns[0]?.name;
}

/** The `textColumn` that finds exactly these columns. Uses numbers where names are missing or ambiguous. */
export function formatTextColumns(
  survey: SheetSurvey,
  columns: readonly SheetColumn[],
  choices: VectorReadOptions,
): string | undefined {
  if (isPlainList(survey)) return undefined;
  const spellings = [columns.map(({ index, name }) => name || index + 1), columns.map(({ index }) => index + 1)];
  return spellings
    .map((parts) => parts.join("+"))
    .find((requestedNames) => {
      const foundColumns = findTextColumns(survey, requestedNames, choices);
      return (
        foundColumns?.length === columns.length && foundColumns.every((column, index) => column === columns[index])
      );
    });
}

/** The number of characters in a column's different texts, without dates, hashes and addresses. */
export function measureText({ cells, name }: SheetColumn): number {
  // Lists with other names are tags, or the rows of another table.
  const readCell = Number.isFinite(rankColumnName(name, BODY_NAMES)) ? readCellText : cellLabel;
  const texts = [...new Set(cells.map((cell) => readCell(cell)?.trim() ?? ""))];
  const isText = (text: string): boolean => !NO_TEXT.test(text) && !/^(?:\w+:\/\/|[\w.]+@)\S+$/.test(text);
  return texts.filter(isText).reduce((sum, text) => sum + text.length, 0);
}

/** The position among `names` of the last word of a column's name, or Infinity. Whole names come first. */
export function rankColumnName(name: string | undefined, names: readonly string[]): number {
  // "question_text" is a question, and "title_en" and "Title (EN)" are titles.
  const words = splitColumnName(
    name?.replace(/(?<=question|title|answer)[\s_]?text$|[\s_.]en$|\([^()]*\)$|(?<=^about)[\s_].*/i, ""),
  );
  const rank = names.findIndex((candidate) => [candidate, `${candidate}s`].includes(words.at(-1) ?? ""));
  const namesOtherSubject = words.some((word) => OTHER_SUBJECT.test(word)) && !UTTERANCE.test(words.at(-1) ?? "");
  if (rank < 0 || namesOtherSubject) return Number.POSITIVE_INFINITY;
  return words.length === 1 ? rank : rank + names.length / 4;
}
