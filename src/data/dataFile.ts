import { choicesIn, type LoadedData } from "../model/protocol/dataset.ts";
import { digestOfBytes, digestOfTable } from "./loaded.ts";
import { readVectors } from "./readers/readVectors.ts";
import { problemWords, type ReadChoices } from "./readers/table.ts";
import { baseName, type DataFileResult, type WantedChoices } from "./reading.ts";

/**
 * Reads a person's file of vectors. If the result lacks the digest `wanted` by an existing run, the file is read again
 * by the rules of older versions, the latest first.
 */
export async function readDataFile(
  name: string,
  bytes: Uint8Array,
  { wanted, ...choices }: ReadChoices & WantedChoices,
): Promise<DataFileResult> {
  const now = await readTable(name, bytes, choices);
  if (wanted === undefined || (now.ok && now.table.data.digest === wanted)) return now;
  let found = now;
  for (const model of [5, 4, 3] as const) {
    const before = await readTable(name, bytes, { ...choices, model });
    if (before.ok && before.table.data.digest === wanted) return before;
    if (before.ok && !found.ok) found = before;
  }
  return found;
}

async function readTable(name: string, bytes: Uint8Array, choices: ReadChoices): Promise<DataFileResult> {
  const read = await readVectors(name, bytes, choices);
  if (!read.ok) return { ok: false, problem: { ...read.problem, message: problemWords(read.problem) } };
  const { ids, texts, vectors: found, dimension, norms } = read.table;
  const vectors =
    found.buffer instanceof ArrayBuffer
      ? new Float32Array(found.buffer, found.byteOffset, found.length)
      : found.slice();
  const content = { ids, texts, vectors };
  const data: LoadedData = {
    file: baseName(name),
    bytes: bytes.length,
    digest: digestOfTable(content, dimension),
    fileDigest: digestOfBytes(bytes),
    rows: ids.length,
    dimension,
    ...choicesIn(choices),
  };
  const { taken, columns, notes } = read;
  return {
    ok: true,
    table: { data, ...content },
    norms,
    ...(taken === undefined ? {} : { taken }),
    ...(columns === undefined ? {} : { columns }),
    ...(notes === undefined ? {} : { notes }),
  };
}
