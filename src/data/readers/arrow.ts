/** The reader of Apache Arrow, as a file (also called Feather, version 2) or as a stream. */
import {
  type Column,
  CompressionType,
  Endianness,
  setCompressionCodec,
  type Table,
  Type,
  tableFromIPC,
} from "@uwdata/flechette";
import { validateArrowMessages } from "./arrowValidation.ts";
import { hasSignature } from "./bytes.ts";
import { type Decompressor, lz4Frame, zstandard } from "./columnCodecs.ts";
import { MAX_DECOMPRESSED_BYTES } from "./gzip.ts";
import type { Sheet } from "./sheet.ts";
import { createTypedSheet } from "./typedTable.ts";
import { formatRowLocation, rejectFile } from "./vectorTable.ts";

/** The signature at both ends of an Arrow file. An Arrow stream has no signature. */
const MAGIC = "ARROW1";
/** The last bytes of a complete Arrow stream. They are missing if its writer was interrupted. */
const STREAM_END = "\xff\xff\xff\xff\0\0\0\0";

function codec(unpack: Decompressor) {
  return {
    decode: (compressed: Uint8Array, length: number) => {
      if (length > MAX_DECOMPRESSED_BYTES) throw new Error("a compressed column expands beyond the size limit");
      return unpack(compressed, length);
    },
    encode: () => {
      throw new Error("nothing is written here");
    },
  };
}

/** Types whose cells the library gives as numbers, though they are no part of a vector. */
const TEMPORAL_TYPES: readonly number[] = [Type.Date, Type.Time, Type.Timestamp, Type.Duration, Type.Interval];

function decodeTable(bytes: Uint8Array): Table {
  const isFile = hasSignature(bytes, MAGIC);
  if (isFile && !hasSignature(bytes, MAGIC, bytes.length - MAGIC.length)) {
    rejectFile(`The file ends at byte ${bytes.length} without its closing signature: it is truncated.`);
  }
  validateArrowMessages(bytes, isFile ? bytes.length - MAGIC.length - 4 : undefined);
  setCompressionCodec(CompressionType.LZ4_FRAME, codec(lz4Frame));
  setCompressionCodec(CompressionType.ZSTD, codec(zstandard));
  // The library reads numbers in place, so the data must begin at a multiple of eight bytes in memory.
  const table = tableFromIPC(bytes.byteOffset % 8 === 0 ? bytes : bytes.slice(), { useBigInt: true });
  if (table.schema.endianness === Endianness.Big)
    rejectFile("The file uses big endian numbers, which are not supported. Export it as little endian.");
  return table;
}

/** Refuses a column in which a list reaches beyond the numbers that are stored. */
function checkLists({ data }: Column<unknown>): void {
  let rowsBefore = 0;
  for (const { length, offsets, sizes, type, children } of data) {
    const [numbers] = children ?? [];
    if (numbers === undefined || (offsets === undefined && type.typeId !== Type.FixedSizeList)) continue;
    const stride = type.typeId === Type.FixedSizeList ? type.stride : 0;
    for (let row = 0; row < length; row += 1) {
      const start = stride > 0 ? row * stride : Number(offsets?.[row]);
      const end = stride > 0 ? start + stride : sizes ? start + Number(sizes[row]) : Number(offsets?.[row + 1]);
      if (start >= 0 && start <= end && end <= numbers.length) continue;
      rejectFile(
        `${formatRowLocation(rowsBefore + row + 1)} extends past the end of the data, so the file is damaged.`,
      );
    }
    rowsBefore += length;
  }
}

/** The reader of a column's cells. The library gives a list of uint8 in the same way as bytes. */
function createCellReader(column: Column<unknown>): (row: number) => unknown {
  if (TEMPORAL_TYPES.includes(column.type.typeId)) return () => null;
  if (!("children" in column.type)) return (row) => column.at(row);
  if (column.type.typeId !== Type.Union) checkLists(column);
  return (row) => {
    const cell = column.at(row);
    return cell instanceof Uint8Array ? [...cell] : cell;
  };
}

/** Reads an Arrow file or stream. A stream without its last bytes is read too, with a note that rows may be missing. */
export function arrowSheet(bytes: Uint8Array): Promise<Sheet> {
  const table = decodeTable(bytes);
  const names = table.schema.fields.map(({ name }) => name);
  const readers = names.map((_, index) => createCellReader(table.getChildAt(index)));
  const isComplete = hasSignature(bytes, MAGIC) || hasSignature(bytes, STREAM_END, bytes.length - 8);
  return createTypedSheet({
    names,
    rowCount: table.numRows,
    pandas: table.schema.metadata?.get("pandas"),
    notes: isComplete ? [] : ["The file has no end marker, so its last rows may be missing."],
    read(columns, rows, onRow) {
      for (let row = 0; row < rows; row += 1) onRow(() => columns.map((columnIndex) => readers[columnIndex]?.(row)));
    },
  });
}
