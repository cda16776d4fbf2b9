/** Checks a Parquet file's page headers: the library hyparquet trusts them, and could loop without end. */
import type { ColumnMetaData, PageHeader } from "hyparquet";
import { parquetHeader } from "hyparquet/src/column.js";
import { MAX_DECOMPRESSED_BYTES } from "./gzip.ts";
import { rejectFile } from "./vectorTable.ts";

function areCounts(values: readonly unknown[], maxCount: number): boolean {
  return values.every(
    (value) => typeof value === "number" && Number.isInteger(value) && value >= 0 && value <= maxCount,
  );
}

/**
 * Number of values in a page; undefined if its header is impossible. `maxCount`: the number in the whole column chunk.
 */
function countPageValues(header: PageHeader, maxCount: number): number | undefined {
  const { data_page_header: pageV1, data_page_header_v2: two, dictionary_page_header: dictionary } = header;
  const counts = [
    (pageV1 ?? two ?? dictionary)?.num_values,
    ...(two === undefined ? [] : [two.num_nulls, two.num_rows]),
  ];
  const levels = two === undefined ? [] : [two.definition_levels_byte_length, two.repetition_levels_byte_length];
  if (!areCounts(counts, maxCount) || !areCounts(levels, header.compressed_page_size)) return undefined;
  return dictionary === undefined ? counts[0] : 0;
}

function refuseAt(offset: number): never {
  rejectFile(`The file is damaged at byte ${offset}, where a data page should start.`);
}

/**
 * Rejects a column chunk with corrupt pages. Returns the byte length of the leading pages that hold `share` of its
 * values.
 */
export function validateParquetPages(bytes: Uint8Array, meta: ColumnMetaData, share: number): number {
  const start = Number(meta.dictionary_page_offset || meta.data_page_offset);
  const end = start + Number(meta.total_compressed_size);
  if (!areCounts([start, end], bytes.length) || end < start) refuseAt(Math.min(Math.max(0, start), bytes.length));
  const reader = { view: new DataView(bytes.buffer, bytes.byteOffset + start, end - start), offset: 0 };
  const maxCount = Number(meta.num_values);
  let valuesSeen = 0;
  while (reader.offset < end - start && valuesSeen <= maxCount * share) {
    const offset = start + reader.offset;
    let header: PageHeader;
    try {
      header = parquetHeader(reader);
    } catch {
      refuseAt(offset);
    }
    const size = header.compressed_page_size;
    const maxUnpackedBytes = Math.min(Number(meta.total_uncompressed_size), MAX_DECOMPRESSED_BYTES);
    if (
      !areCounts([size], end - start - reader.offset) ||
      !areCounts([header.uncompressed_page_size], maxUnpackedBytes)
    )
      refuseAt(offset);
    valuesSeen += countPageValues(header, maxCount) ?? refuseAt(offset);
    if (valuesSeen > maxCount) refuseAt(offset);
    reader.offset += size;
  }
  return valuesSeen < maxCount * Math.min(1, share) ? refuseAt(end) : reader.offset;
}
