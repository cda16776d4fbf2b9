/** Reads the rows of any format: the rules decide on the columns, and each row becomes a vector, an id and a text. */
import { TableBuilder } from "./builder.ts";
import { isMissing, numberOf, quoted } from "./cells.ts";
import { decideColumns, surveyOf } from "./columns.ts";
import { doubtsAbout } from "./doubts.ts";
import { formerDecision } from "./former.ts";
import type { ColumnDecision, Sheet, SheetColumn } from "./sheet.ts";
import { type ReadChoices, type ReadTable, Refusal, refuse, rowPlace } from "./table.ts";
import { cellNumber, cellWords, isFilled, isNumeric, labelOf, vectorIn } from "./vectors.ts";

/** The line that tells a person the chosen columns, such as "Ids: column 1. Texts: none. Vectors: column 2." */
function takenWords({ sheet, id, texts: [text], vector }: ColumnDecision): string {
  const named = ({ at, name }: SheetColumn, path: readonly string[] = []) => {
    if (sheet.fields?.[at]?.place === "key") return "the keys";
    const whole = [...path, name].filter(Boolean).join(".");
    return whole ? quoted(whole) : sheet.fields ? "each list" : `column ${at + 1}`;
  };
  const path = sheet.fields && vector.length === 1 ? sheet.path : [];
  const ends = vector.filter((_, at) => at === 0 || at === vector.length - 1).map((column) => named(column, path));
  return `Ids: ${id ? named(id) : "row numbers"}. Texts: ${text ? named(text) : "none"}. Vectors: ${ends.join(" to ")}.`;
}

type VectorReader = (cells: readonly unknown[]) => ArrayLike<number> | string;

/** The reader of a vector in several columns. A missing number is NaN; in a text it needs a person's consent. */
function spreadReader({ sheet, vector }: ColumnDecision, choices: ReadChoices, place: () => string): VectorReader {
  const read = sheet.numberOf ?? numberOf;
  const columns = vector.map(({ at }) => at);
  const values = new Float64Array(columns.length);
  const refuseCell = (cell: unknown, at: number) => {
    const name = sheet.header?.[at];
    const where = `column ${at + 1}${name === undefined ? "" : ` (${quoted(name)})`}`;
    return refuse(`${place()}: ${cellWords(cell)} in ${where} is not a number.`, { canLeaveOut: isMissing(cell) });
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
  if (cell === null || cell === undefined) refuse(`${place} has no id.`);
  return labelOf(cell) ?? refuse(`${place}: the id is ${cellWords(cell)}, not a text or number.`);
}

async function readRows(decision: ColumnDecision, choices: ReadChoices): Promise<ReadTable> {
  const { sheet, vector, texts, textOf, idSource } = decision;
  const id = choices.queries === true ? undefined : decision.id?.at;
  const table = new TableBuilder(choices, sheet.rows);
  const list = vector.length === 1 && !isNumeric(vector[0]?.kind) ? vector[0] : undefined;
  let place = "";
  const read: VectorReader = list
    ? (cells) => vectorIn(cells[list.at], list.packing)
    : spreadReader(decision, choices, () => place);
  const first = list?.cells.map((cell) => vectorIn(cell, list.packing)).find(isFilled);
  const notes = await sheet.feed({
    table,
    choices,
    id,
    wanted: [...vector, ...texts].map(({ at }) => at).concat(id ?? []),
    dimension: list ? (first?.length ?? 0) : vector.length,
    take(cells, share, line) {
      place = rowPlace(table.rows + 1, line);
      const values = read(cells);
      if (typeof values === "string") refuse(`${place}: ${values}.`);
      if (!isFilled(values)) return table.leaveOut(place);
      const text = texts.map(({ at }) => textOf(cells[at])).find(Boolean);
      table.add({ place, values, text, id: id === undefined ? undefined : idIn(cells[id], place) }, share);
    },
  });
  const { isNumbered, ...found } = table.finish(idSource);
  const rejected = idSource?.areTexts && decision.id ? [decision.id] : texts;
  return {
    ...found,
    taken: takenWords(isNumbered ? { ...decision, id: undefined, texts: rejected } : decision),
    columns: sheet.header?.filter((name, at) => !sheet.fields || (name !== "" && sheet.fields[at]?.place !== "key")),
    notes: [...found.notes, ...notes, ...decision.notes, ...doubtsAbout(found.table, sheet.header !== undefined)],
  };
}

/** Reads the vectors of a file with these tables. A refusal of a row says too what was taken for what. */
export async function readSheets(sheets: readonly Sheet[], choices: ReadChoices): Promise<ReadTable> {
  const surveys = sheets.filter(({ sample }) => sample.length > 0).map((sheet) => surveyOf(sheet, choices));
  if (surveys.length === 0) refuse("The file has no rows.");
  const decision = (choices.model === undefined ? decideColumns : formerDecision)(surveys, choices);
  try {
    return await readRows(decision, choices);
  } catch (error) {
    throw error instanceof Refusal ? new Refusal({ ...error.problem, taken: takenWords(decision) }) : error;
  }
}
