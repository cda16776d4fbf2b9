/** Adapts Parquet and Arrow tables to a `Sheet`. Struct columns are flattened like nested JSON. */

import { cellLabel, fieldPaths } from "./cellValues.ts";
import { STRICT_DUPLICATE_SHARE } from "./idDetection.ts";
import { cellAt } from "./nestedValues.ts";
import { SAMPLE_ROWS, type Sheet } from "./sheet.ts";
import { checkSize, MAX_ROWS } from "./vectorTable.ts";

interface TypedTable {
  readonly names: readonly string[];
  readonly rowCount: number;
  /** The description that the library pandas adds to the files that it writes. */
  readonly pandas: string | undefined;
  readonly notes: readonly string[];
  /** Calls `onRow` for each of the first `rows` rows, with a function that gives its cells in `columns`. */
  read(
    columns: readonly number[],
    rows: number,
    onRow: (cells: () => readonly unknown[]) => void,
  ): void | Promise<void>;
}

export const MAX_CELLS_PER_BATCH = 1 << 22;
const MANY_COLUMNS = 64;

export async function createTypedSheet({ names, rowCount, pandas = "", notes, read }: TypedTable): Promise<Sheet> {
  const firstRows = async (columns: readonly number[], maxRows: number) => {
    const collectedRows: (readonly unknown[])[] = [];
    await read(columns, Math.min(rowCount, maxRows), (cells) => collectedRows.push(cells()));
    return collectedRows;
  };
  // A column is decoded page by page. With a column for each number, the first pages are often the whole table.
  const isReadAtOnce = names.length > MANY_COLUMNS && rowCount * names.length <= MAX_CELLS_PER_BATCH;
  const loadedRows = await firstRows([...names.keys()], isReadAtOnce ? rowCount : SAMPLE_ROWS);
  const sampleRows = loadedRows.slice(0, SAMPLE_ROWS);
  const columns = names.flatMap((name, columnIndex) => {
    const paths = new Map(
      sampleRows.flatMap((row) => [...fieldPaths(row[columnIndex])]).map((path) => [path.join("."), path]),
    );
    // A group that is missing in some rows is no cell of its own.
    if (paths.size > 1) paths.delete("");
    return [...paths.values()].map((path) => ({ index: columnIndex, path, name: [name, ...path].join(".") }));
  });
  const header = columns.map(({ name }) => name);
  const sample = sampleRows.map((row) => columns.map(({ index: at, path }) => cellAt(row[at], path)));
  const mayBeIds = sampleRows.some(([cell]) => typeof cell !== "object" && cellLabel(cell) !== undefined);
  // pandas stores its index as a column, unless it only counts the rows.
  const index = header.indexOf(/"index_columns":\s*\["([^"]+)"\]/.exec(pandas)?.[1] ?? "\0");
  const isRowNumber =
    typeof sample[0]?.[index] !== "string" || header.some((name) => name.trim().toLowerCase() === "id");
  return {
    header,
    width: header.length,
    sample,
    firstCells: mayBeIds ? (await firstRows([0], MAX_ROWS)).map(([cell]) => cell) : [],
    keys: index < 0 ? undefined : { column: index, isRowNumber, maxRepeatShare: STRICT_DUPLICATE_SHARE },
    form: "typed",
    rowCount,
    async feed({ table, neededColumns, dimension, readOptions, addRow }) {
      checkSize(rowCount, dimension, readOptions);
      const neededRows =
        readOptions.sample && "first" in readOptions.sample ? Math.min(rowCount, readOptions.sample.first) : rowCount;
      const columnIndexes = isReadAtOnce
        ? [...names.keys()]
        : [...new Set(neededColumns.map((column) => columns[column]?.index ?? 0))];
      const positions = columns.map(({ index: at }) => columnIndexes.indexOf(at));
      const cells = header.map((): unknown => undefined);
      const takeRow = (cellsOf: () => readonly unknown[]) => {
        if (table.skipsNextRow()) return;
        const row = cellsOf();
        for (const column of neededColumns) {
          const cell = row[positions[column] ?? 0];
          cells[column] = typeof cell === "object" ? cellAt(cell, columns[column]?.path ?? []) : cell;
        }
        addRow(cells, table.rows / rowCount);
      };
      if (isReadAtOnce) for (const row of loadedRows) takeRow(() => row);
      else await read(columnIndexes, neededRows, takeRow);
      table.rows = rowCount;
      return notes;
    },
  };
}
