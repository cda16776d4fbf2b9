/** Samples the text columns of a file of vectors, because any of them may be the one that was embedded. */
import { tryNormalize } from "../embeddings/embedding.ts";
import { type ColumnSample, sampleColumn } from "../texts/recognition.ts";
import { cellNumber, parseCellVector } from "./cellValues.ts";
import type { ColumnDecision, SheetColumn, SheetSurvey } from "./sheet.ts";
import { guessTextColumns, listTextColumns } from "./textColumnRules.ts";
import { formatTextColumns, joinTextCells, measureText } from "./textColumns.ts";
import type { VectorReadOptions } from "./vectorTable.ts";

/** The model embeds three texts of each. */
const MAX_SAMPLED_COLUMNS = 10;

function readSampleVector(cells: readonly unknown[], columns: readonly SheetColumn[]): Float32Array | undefined {
  const [list] = columns;
  const values =
    columns.length === 1 && list
      ? parseCellVector(cells[list.index], list.packing)
      : columns.map(({ index }) => cellNumber(cells[index]) ?? Number.NaN);
  return typeof values === "string" ? undefined : tryNormalize(values);
}

/** Tries the columns with the most text first, and then a heading with its body. Empty if no check will need them. */
export function sampleOtherColumns(
  survey: SheetSurvey,
  { texts, id, vector: vectorColumns }: ColumnDecision,
  choices: VectorReadOptions,
): readonly ColumnSample[] {
  if (choices.textColumn !== undefined || choices.queries) return [];
  const rows = survey.sheet.sample.flatMap((cells) => {
    const vector = readSampleVector(cells, vectorColumns);
    return vector === undefined ? [] : { cells, vector };
  });
  const singleColumns = listTextColumns(survey)
    .filter((column) => column !== texts[0] && column !== id)
    .toSorted((a, b) => measureText(b) - measureText(a))
    .slice(0, MAX_SAMPLED_COLUMNS)
    .map((column) => [column]);
  const pair = guessTextColumns(survey, choices);
  return [...singleColumns, ...(pair.length > 1 ? [pair] : [])].map((columns) =>
    sampleColumn(
      formatTextColumns(survey, columns, choices),
      rows.map(({ cells, vector }) => ({ text: joinTextCells(cells, columns), vector })),
    ),
  );
}
