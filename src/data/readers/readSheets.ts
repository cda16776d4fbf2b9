/** Chooses the columns of a file's sheets, then reads a vector, an id and a text from each row. */

import { isMissing, parseCellNumber, quoteCell } from "./cellParsing.ts";
import { cellLabel, cellNumber, describeCell, isNumeric, isPresentVector, parseCellVector } from "./cellValues.ts";
import { decideColumns, rejectUnknownColumn, surveySheet } from "./columnDetection.ts";
import { describeDoubtedColumns, looksLikeEmbedding } from "./embeddingDetection.ts";
import { decideLegacyColumns } from "./legacyColumnDetection.ts";
import { findSanityWarnings } from "./sanityWarnings.ts";
import type { ColumnDecision, Sheet, SheetColumn, SheetSurvey } from "./sheet.ts";
import { TableBuilder } from "./tableBuilder.ts";
import { findTextColumns, joinTextCells } from "./textColumns.ts";
import {
  formatRowLocation,
  type ReadTable,
  rejectFile,
  VectorFileError,
  type VectorReadOptions,
} from "./vectorTable.ts";

/** For example: "Ids: column 1. Texts: none. Vectors: column 2." */
function describeChosenColumns({ sheet, id, texts, joinsTexts, vector }: ColumnDecision): string {
  const named = ({ at, name }: SheetColumn, path: readonly string[] = []) => {
    if (sheet.fields?.[at]?.place === "key") return "the keys";
    const whole = [...path, name].filter(Boolean).join(".");
    return whole ? quoteCell(whole) : sheet.fields ? "each list" : `column ${at + 1}`;
  };
  const path = sheet.fields && vector.length === 1 ? sheet.path : [];
  const ends = vector.filter((_, at) => at === 0 || at === vector.length - 1).map((column) => named(column, path));
  const text = (joinsTexts ? texts : texts.slice(0, 1)).map((column) => named(column)).join(" and ");
  return `Ids: ${id ? named(id) : "row numbers"}. Texts: ${text || "none"}. Vectors: ${ends.join(" to ")}.`;
}

type VectorReader = (cells: readonly unknown[]) => ArrayLike<number> | string;

/**
 * Reads a vector spread over several columns. A missing number becomes NaN; in text files it is an error unless the
 * user chose to skip such rows.
 */
function createMultiColumnReader(
  { sheet, vector }: ColumnDecision,
  choices: VectorReadOptions,
  place: () => string,
): VectorReader {
  const read = sheet.numberOf ?? parseCellNumber;
  const columns = vector.map(({ at }) => at);
  const values = new Float64Array(columns.length);
  const refuseCell = (cell: unknown, at: number) => {
    const name = sheet.header?.[at];
    const where = `column ${at + 1}${name === undefined ? "" : ` (${quoteCell(name)})`}`;
    return rejectFile(`${place()}: ${describeCell(cell)} in ${where} is not a number.`, {
      canLeaveOut: isMissing(cell),
    });
  };
  return (cells) => {
    let gap = -1;
    for (let at = 0; at < columns.length; at += 1) {
      const column = columns[at] ?? 0;
      const cell = cells[column];
      const value = typeof cell === "string" ? read(cell) : cellNumber(cell);
      if (value === undefined && !isMissing(cell)) refuseCell(cell, column);
      if (value === undefined && gap < 0 && typeof cell === "string") gap = column;
      values[at] = value ?? Number.NaN;
    }
    const isRefused = gap >= 0 && choices.leavesOutNonFinite !== true && !values.every(Number.isNaN);
    return isRefused ? refuseCell(cells[gap], gap) : values;
  };
}

function idIn(cell: unknown, place: string): string {
  if (cell === null || cell === undefined) rejectFile(`${place} has no id.`);
  return cellLabel(cell) ?? rejectFile(`${place}: the id is ${describeCell(cell)}, not a string or a number.`);
}

async function readRows(decision: ColumnDecision, choices: VectorReadOptions): Promise<ReadTable> {
  const { sheet, vector, texts, textOf, idSource } = decision;
  const id = choices.queries === true ? undefined : decision.id?.at;
  const table = new TableBuilder(choices, sheet.rows);
  const list = vector.length === 1 && !isNumeric(vector[0]?.kind) ? vector[0] : undefined;
  let place = "";
  const read: VectorReader = list
    ? (cells) => parseCellVector(cells[list.at], list.packing)
    : createMultiColumnReader(decision, choices, () => place);
  const first = list?.cells.map((cell) => parseCellVector(cell, list.packing)).find(isPresentVector);
  const notes = await sheet.feed({
    table,
    choices,
    id,
    wanted: [...vector, ...texts].map(({ at }) => at).concat(id ?? []),
    dimension: list ? (first?.length ?? 0) : vector.length,
    take(cells, share, line) {
      place = formatRowLocation(table.rows + 1, line);
      const values = read(cells);
      if (typeof values === "string") rejectFile(`${place}: ${values}.`);
      if (!isPresentVector(values)) return table.leaveOut(place);
      const text = decision.joinsTexts
        ? joinTextCells(cells, texts)
        : texts.map(({ at }) => textOf(cells[at])).find(Boolean);
      table.add({ place, values, text, id: id === undefined ? undefined : idIn(cells[id], place) }, share);
    },
  });
  const { isNumbered, ...found } = table.finish(idSource);
  const rejected = idSource?.areTexts && decision.id ? [decision.id] : texts;
  return {
    ...found,
    taken: describeChosenColumns(isNumbered ? { ...decision, id: undefined, texts: rejected } : decision),
    columns: sheet.header?.filter((name, at) => !sheet.fields || (name !== "" && sheet.fields[at]?.place !== "key")),
    notes: [
      ...found.notes,
      ...notes,
      ...decision.notes,
      ...findSanityWarnings(found.table, sheet.header !== undefined),
    ],
  };
}

/** Takes the rows' texts from the columns that the user chose. The option describes the data file, not the queries. */
function applyTextColumn(decision: ColumnDecision, survey: SheetSurvey, choices: VectorReadOptions): ColumnDecision {
  const { textColumn, queries } = choices;
  if (textColumn === undefined || queries) return decision;
  const texts =
    findTextColumns(survey, textColumn, choices) ?? rejectUnknownColumn("text-column", textColumn, [survey]);
  return {
    ...decision,
    texts,
    joinsTexts: true,
    idSource: decision.idSource && { ...decision.idSource, areTexts: false },
  };
}

/** Reads the vectors in a file's sheets. An error about a row also says which columns were chosen. */
export async function readSheets(sheets: readonly Sheet[], choices: VectorReadOptions): Promise<ReadTable> {
  const surveys = sheets.filter(({ sample }) => sample.length > 0).map((sheet) => surveySheet(sheet, choices));
  if (surveys.length === 0) rejectFile("The file has no rows.");
  const guess = ((choices.model ?? 6) >= 6 ? decideColumns : decideLegacyColumns)(surveys, choices);
  const survey = surveys.find(({ sheet }) => sheet === guess.sheet) ?? surveySheet(guess.sheet, choices);
  const decision = applyTextColumn(guess, survey, choices);
  try {
    const read = await readRows(decision, choices);
    if (choices.vectorColumns !== undefined || looksLikeEmbedding(survey, decision.vector)) return read;
    return { ...read, doubt: { message: describeDoubtedColumns(decision.vector), textColumn: undefined } };
  } catch (error) {
    throw error instanceof VectorFileError
      ? new VectorFileError({ ...error.problem, taken: describeChosenColumns(decision) })
      : error;
  }
}
