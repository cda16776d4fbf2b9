/** Chooses the columns of a file's sheets, then reads a vector, an id and a text from each row. */

import { isMissing, parseCellNumber, quoteCell } from "./cellParsing.ts";
import { cellLabel, cellNumber, describeCell, isNumeric, isPresentVector, parseCellVector } from "./cellValues.ts";
import { decideColumns, rejectUnknownColumn, surveySheet } from "./columnDetection.ts";
import { sampleOtherColumns } from "./columnSamples.ts";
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
  const describeColumn = ({ index, name }: SheetColumn, path: readonly string[] = []) => {
    if (sheet.fields?.[index]?.origin === "key") return "the keys";
    const fullName = [...path, name].filter(Boolean).join(".");
    return fullName ? quoteCell(fullName) : sheet.fields ? "each list" : `column ${index + 1}`;
  };
  const path = sheet.fields && vector.length === 1 ? sheet.path : [];
  const endNames = vector
    .filter((_, index) => index === 0 || index === vector.length - 1)
    .map((column) => describeColumn(column, path));
  const text = (joinsTexts ? texts : texts.slice(0, 1)).map((column) => describeColumn(column)).join(" and ");
  return `Ids: ${id ? describeColumn(id) : "row numbers"}. Texts: ${text || "none"}. Vectors: ${endNames.join(" to ")}.`;
}

type VectorReader = (cells: readonly unknown[]) => ArrayLike<number> | string;

/**
 * Reads a vector spread over several columns. A missing number becomes NaN; in text files it is an error unless the
 * user chose to skip such rows.
 */
function createMultiColumnReader(
  { sheet, vector }: ColumnDecision,
  choices: VectorReadOptions,
  location: () => string,
): VectorReader {
  const parseNumber = sheet.numberOf ?? parseCellNumber;
  const columns = vector.map(({ index }) => index);
  const values = new Float64Array(columns.length);
  const refuseCell = (cell: unknown, index: number) => {
    const name = sheet.header?.[index];
    const columnText = `column ${index + 1}${name === undefined ? "" : ` (${quoteCell(name)})`}`;
    return rejectFile(`${location()}: ${describeCell(cell)} in ${columnText} is not a number.`, {
      canLeaveOut: isMissing(cell),
    });
  };
  return (cells) => {
    let gapIndex = -1;
    for (let index = 0; index < columns.length; index += 1) {
      const column = columns[index] ?? 0;
      const cell = cells[column];
      const value = typeof cell === "string" ? parseNumber(cell) : cellNumber(cell);
      if (value === undefined && !isMissing(cell)) refuseCell(cell, column);
      if (value === undefined && gapIndex < 0 && typeof cell === "string") gapIndex = column;
      values[index] = value ?? Number.NaN;
    }
    const isRefused = gapIndex >= 0 && choices.leavesOutNonFinite !== true && !values.every(Number.isNaN);
    return isRefused ? refuseCell(cells[gapIndex], gapIndex) : values;
  };
}

function parseId(cell: unknown, location: string): string {
  if (cell === null || cell === undefined) rejectFile(`${location} has no id.`);
  return cellLabel(cell) ?? rejectFile(`${location}: the id is ${describeCell(cell)}, not a string or a number.`);
}

async function readRows(decision: ColumnDecision, readOptions: VectorReadOptions): Promise<ReadTable> {
  const { sheet, vector, texts, textOf, idSource } = decision;
  const id = readOptions.queries === true ? undefined : decision.id?.index;
  const table = new TableBuilder(readOptions, sheet.rowCount);
  const list = vector.length === 1 && !isNumeric(vector[0]?.kind) ? vector[0] : undefined;
  let location = "";
  const readVector: VectorReader = list
    ? (cells) => parseCellVector(cells[list.index], list.packing)
    : createMultiColumnReader(decision, readOptions, () => location);
  const firstVector = list?.cells.map((cell) => parseCellVector(cell, list.packing)).find(isPresentVector);
  const notes = await sheet.feed({
    table,
    readOptions,
    id,
    neededColumns: [...vector, ...texts].map(({ index }) => index).concat(id ?? []),
    dimension: list ? (firstVector?.length ?? 0) : vector.length,
    addRow(cells, progress, line) {
      location = formatRowLocation(table.rows + 1, line);
      const values = readVector(cells);
      if (typeof values === "string") rejectFile(`${location}: ${values}.`);
      if (!isPresentVector(values)) return table.leaveOut(location);
      const text = decision.joinsTexts
        ? joinTextCells(cells, texts)
        : texts.map(({ index }) => textOf(cells[index])).find(Boolean);
      table.add({ location, values, text, id: id === undefined ? undefined : parseId(cells[id], location) }, progress);
    },
  });
  const { isNumbered, ...finishedTable } = table.finish(idSource);
  const rejected = idSource?.areTexts && decision.id ? [decision.id] : texts;
  return {
    ...finishedTable,
    columnSummary: describeChosenColumns(isNumbered ? { ...decision, id: undefined, texts: rejected } : decision),
    columns: sheet.header?.filter(
      (name, index) => !sheet.fields || (name !== "" && sheet.fields[index]?.origin !== "key"),
    ),
    notes: [
      ...finishedTable.notes,
      ...notes,
      ...decision.notes,
      ...findSanityWarnings(finishedTable.table, sheet.header !== undefined),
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
  const detection = ((choices.model ?? 6) >= 6 ? decideColumns : decideLegacyColumns)(surveys, choices);
  const survey = surveys.find(({ sheet }) => sheet === detection.sheet) ?? surveySheet(detection.sheet, choices);
  const decision = applyTextColumn(detection, survey, choices);
  try {
    const table = {
      ...(await readRows(decision, choices)),
      columnSamples: sampleOtherColumns(survey, decision, choices),
    };
    if (choices.vectorColumns !== undefined || looksLikeEmbedding(survey, decision.vector)) return table;
    return { ...table, doubt: { message: describeDoubtedColumns(decision.vector), textColumn: undefined } };
  } catch (error) {
    throw error instanceof VectorFileError
      ? new VectorFileError({ ...error.problem, columnSummary: describeChosenColumns(decision) })
      : error;
  }
}
