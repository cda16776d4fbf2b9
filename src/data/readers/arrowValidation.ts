/**
 * Validates the FlatBuffers metadata of an Arrow file before flechette reads it. The library trusts the list lengths in
 * the file and could loop forever on a corrupt one.
 */
import { toDataView } from "./bytes.ts";
import { rejectFile } from "./vectorTable.ts";

/** A field of a FlatBuffers table: a list, or another table. `inside` returns the fields of the tables in it. */
interface Field {
  /** Size of each entry of the list in bytes; undefined if the field is a table. */
  readonly entryBytes?: number;
  readonly inside?: () => Fields;
}

/** The fields of a FlatBuffers table that are checked, by their position in the table's list of offsets. */
type Fields = Readonly<Record<number, Field>>;

const TABLES = 4;
const pairs: Field = { entryBytes: TABLES };
const column: Fields = { 14: { entryBytes: TABLES, inside: () => column }, 16: pairs };
const schema: Fields = { 6: { entryBytes: TABLES, inside: () => column }, 8: pairs };
const rows: Fields = { 6: { entryBytes: 16 }, 8: { entryBytes: 16 }, 12: { entryBytes: 8 } };
const dictionary: Fields = { 6: { inside: () => rows } };
const footer: Fields = { 6: { inside: () => schema }, 8: { entryBytes: 24 }, 10: { entryBytes: 24 }, 12: pairs };

/** The fields of a message's content, by the number of its type. */
const contents: readonly (Fields | undefined)[] = [undefined, schema, dictionary, rows];

/** The byte offset of a field of the table at `index`; undefined if the table lacks the field. */
function fieldAt(view: DataView, index: number, field: number): number | undefined {
  const table = index + view.getInt32(index, true);
  const offsets = table - view.getInt32(table, true);
  const offset = field < view.getUint16(offsets, true) ? view.getUint16(offsets + field, true) : 0;
  return offset === 0 ? undefined : table + offset;
}

/** Rejects a corrupt Arrow file. `footerEnd` is the offset at which the footer ends, or undefined for a stream. */
export function validateArrowMessages(bytes: Uint8Array, footerEnd: number | undefined): void {
  const view = toDataView(bytes);
  // The number of entries in all lists so far. It cannot exceed the number of bytes in the file.
  let entries = 0;
  const listAt = (offset: number, entryBytes: number) => {
    const start = offset + view.getInt32(offset, true);
    const count = view.getUint32(start, true);
    entries += count + 1;
    if (start + 4 + count * entryBytes > view.byteLength || entries > view.byteLength) {
      throw new RangeError(`a list of ${count} entries`);
    }
    return Array.from({ length: count }, (_, entry) => start + 4 + entry * entryBytes);
  };
  const checkTable = (index: number, fields: Fields): void => {
    for (const [field, { entryBytes, inside }] of Object.entries(fields)) {
      const offset = fieldAt(view, index, Number(field));
      if (offset === undefined) continue;
      const tables = entryBytes === undefined ? [offset] : listAt(offset, entryBytes);
      if (inside !== undefined) for (const table of tables) checkTable(table, inside());
    }
  };
  /** Checks the message at byte `index`. Returns the byte of the next message, or undefined at the end. */
  const checkMessage = (index: number): number | undefined => {
    if (index + 4 > view.byteLength) return undefined;
    const start = view.getInt32(index, true) === -1 ? index + 4 : index;
    const length = view.getInt32(start, true);
    if (length === 0) return undefined;
    const table = start + 4;
    if (length < 0 || table + length > view.byteLength) throw new RangeError(`a message of ${length} bytes`);
    const [kind, content, body] = [6, 8, 10].map((field) => fieldAt(view, table, field));
    const fields = kind === undefined ? undefined : contents[view.getUint8(kind)];
    if (content !== undefined && fields !== undefined) checkTable(content, fields);
    const bodyLength = body === undefined ? 0 : Number(view.getBigInt64(body, true));
    if (bodyLength < 0) throw new RangeError(`a message of ${bodyLength} bytes`);
    return table + length + bodyLength;
  };
  let offset: number | undefined = footerEnd ?? 0;
  try {
    if (footerEnd === undefined) while (offset !== undefined) offset = checkMessage(offset);
    else {
      const index = footerEnd - view.getInt32(footerEnd, true);
      checkTable(index, footer);
      const blocks = [8, 10]
        .map((field) => fieldAt(view, index, field))
        .filter((fieldOffset) => fieldOffset !== undefined);
      for (const block of blocks.flatMap((fieldOffset) => listAt(fieldOffset, 24)))
        checkMessage(Number(view.getBigInt64(block, true)));
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const location =
      footerEnd === undefined ? `at byte ${offset}` : `in a part that is described before byte ${footerEnd}`;
    rejectFile(`The file is truncated or damaged ${location}.`);
  }
}
