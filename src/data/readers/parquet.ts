/** Reader of Parquet files with a column of lists, or a column for each number of the vector. */
import { gunzipSync } from "fflate";
import {
  type Compressors,
  type FileMetaData,
  parquetMetadata,
  parquetRead,
  parquetSchema,
  type RowGroup,
} from "hyparquet";
import { hasSignature, strictUtf8Decoder } from "./bytes.ts";
import { quoteCell } from "./cellParsing.ts";
import { brotli, lz4Block, lz4OfOldParquet, zstandard } from "./columnCodecs.ts";
import { validateParquetPages } from "./parquetPages.ts";
import type { Sheet } from "./sheet.ts";
import { createTypedSheet, MAX_CELLS_PER_BATCH } from "./typedTable.ts";
import { firstErrorLine, rejectFile } from "./vectorTable.ts";

/** The signature at both ends of a Parquet file. */
const MAGIC = "PAR1";

const parsers = { stringFromBytes: (bytes: Uint8Array | undefined) => bytes && strictUtf8Decoder.decode(bytes) };

const compressors: Compressors = {
  GZIP: (input, length) => gunzipSync(input, { out: new Uint8Array(length) }),
  ZSTD: zstandard,
  LZ4_RAW: lz4Block,
  LZ4: lz4OfOldParquet,
  BROTLI: brotli,
};

function metadataOf(bytes: Uint8Array): FileMetaData {
  if (bytes.length < 12 || !hasSignature(bytes, MAGIC, bytes.length - 4)) {
    rejectFile(`The file ends at byte ${bytes.length} without its closing signature: it is truncated.`);
  }
  try {
    return parquetMetadata(bytes, { geoparquet: false });
  } catch (error) {
    rejectFile(`The footer before byte ${bytes.length - 8} is damaged (${firstErrorLine(error)}).`);
  }
}

/** A group of rows with only the columns `names`, and of these only the pages with its first `rows` rows. */
function trimRowGroup(bytes: Uint8Array, group: RowGroup, names: ReadonlySet<string>, rows: number): RowGroup {
  const columns = group.columns.flatMap(({ meta_data: meta, file_offset }) => {
    const [name = ""] = meta?.path_in_schema ?? [];
    if (meta === undefined || !names.has(name)) return [];
    if (!["UNCOMPRESSED", "SNAPPY", ...Object.keys(compressors)].includes(meta.codec)) {
      const subject = `The compression ${meta.codec ?? "(unknown)"} of column ${quoteCell(name)}`;
      rejectFile(`${subject} is not supported. Use Snappy, gzip, Zstandard, LZ4, Brotli or no compression.`);
    }
    // The library reads all pages of a column with lists. Twice the share is kept, since lists may differ in length.
    const size = validateParquetPages(bytes, meta, (2 * rows) / Number(group.num_rows));
    return [{ file_offset, meta_data: { ...meta, total_compressed_size: BigInt(size) } }];
  });
  return { ...group, columns };
}

export function parquetSheet(bytes: Uint8Array): Promise<Sheet> {
  const metadata = metadataOf(bytes);
  const names = parquetSchema(metadata).children.map(({ element }) => element.name);
  const file = { byteLength: bytes.length, slice: (start: number, end?: number) => bytes.slice(start, end).buffer };
  return createTypedSheet({
    names,
    rowCount: Number(metadata.num_rows),
    pandas: metadata.key_value_metadata?.find(({ key }) => key === "pandas")?.value,
    notes: [],
    async read(columnIndexes, rows, onRow) {
      const columns = columnIndexes.map((columnIndex) => names[columnIndex] ?? "");
      let rowsDone = 0;
      for (const rowGroup of metadata.row_groups) {
        const count = Math.min(rows - rowsDone, Number(rowGroup.num_rows));
        if (count <= 0) continue;
        const group = trimRowGroup(bytes, rowGroup, new Set(columns), count);
        const options = {
          file,
          metadata: { ...metadata, row_groups: [group] },
          columns,
          parsers,
          compressors,
          utf8: false,
        };
        // Rows with a cell for each number are read in portions, since all of them would not fit into memory.
        const haveLists = group.columns.some(({ meta_data }) => meta_data?.path_in_schema.length !== 1);
        const step = haveLists ? count : Math.ceil(MAX_CELLS_PER_BATCH / columns.length);
        for (let rowStart = 0; rowStart < count; rowStart += step) {
          const rowEnd = Math.min(count, rowStart + step);
          let batchRows: readonly (readonly unknown[])[] = [];
          const onComplete = (parsedRows: typeof batchRows) => {
            batchRows = parsedRows;
          };
          await parquetRead({ ...options, rowStart, rowEnd, onComplete }).catch((error) => {
            const subject = `Rows ${rowsDone + rowStart + 1} to ${rowsDone + rowEnd}`;
            rejectFile(`${subject} cannot be read: the file is damaged (${firstErrorLine(error)}).`);
          });
          for (const cells of batchRows) onRow(() => cells);
        }
        rowsDone += count;
      }
      if (rowsDone < rows) rejectFile(`Row ${rowsDone + 1} is missing in the file.`);
    },
  });
}
