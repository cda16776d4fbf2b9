/** Loads the file of vectors or texts that a scenario names. */
import { dirname, join, resolve } from "node:path";
import type { LoadedTable } from "../data/datasets/loadedDatasets.ts";
import { readDataFile } from "../data/importing/dataFile.ts";
import { choicesIn } from "../data/importing/fileChoices.ts";
import { readImportFile } from "../data/importing/importFile.ts";
import { isSavedVectorFile, nameSavedFile, readSavedVectors } from "../data/importing/savedVectors.ts";
import {
  describeFileMismatch,
  describeParsingChange,
  describeTextMismatch,
} from "../data/scenarios/requiredDataFile.ts";
import { EMBEDDERS } from "../data/texts/textEmbedder.ts";
import type { TextFile } from "../data/texts/textFile.ts";
import { type EmbedderName, findTextEmbedder, type RequiredDataset } from "../model/protocol/dataset.ts";
import { embeddedTables } from "./embeddedTables.ts";
import { loadEmbedder } from "./embedders.ts";
import { embedTexts, printNotes } from "./embedTexts.ts";
import { InputError } from "./exit.ts";
import { tryReadFile } from "./readFile.ts";

interface ScenarioData {
  readonly table: LoadedTable;
  readonly warnings: readonly string[];
}

const EMBEDDER_ADVICE = '"embedder": "minilm" or "lexical" to workload.dataset.';

/** Looks for the wanted vectors under the name that "Save with vectors" gives them. */
function findSavedCopy(wanted: RequiredDataset, folders: readonly string[]): ScenarioData | undefined {
  if (wanted.digest === undefined) return undefined;
  const name = nameSavedFile(wanted.file);
  for (const folder of new Set(folders)) {
    const bytes = tryReadFile(join(folder, name));
    if (typeof bytes === "string" || !isSavedVectorFile(bytes)) continue;
    const read = readSavedVectors(name, bytes);
    if (
      read.ok &&
      read.table.data.digest === wanted.digest &&
      read.table.data.queryEmbedder === findTextEmbedder(wanted)
    ) {
      printNotes(name, [read.taken]);
      return { table: read.table, warnings: [] };
    }
    printNotes(name, [read.ok ? "The file does not hold this run's vectors." : read.problem.message]);
  }
  return undefined;
}

async function readVectorData(wanted: RequiredDataset, path: string, bytes: Uint8Array): Promise<ScenarioData> {
  const read = await readDataFile(path, bytes, { ...choicesIn(wanted), wanted: wanted.digest });
  if (!read.ok) {
    const { message, hasTexts } = read.problem;
    throw new InputError(hasTexts ? `${message} To embed the file's texts, add ${EMBEDDER_ADVICE}` : message);
  }
  const { table, taken, notes = [], doubt } = read;
  checkMatch(wanted, table.data);
  const named = wanted.queryEmbedder && EMBEDDERS[wanted.queryEmbedder];
  if (named !== undefined && named.dimension !== table.data.dimension)
    throw new InputError(
      `The vectors have ${table.data.dimension} numbers, but ${named.label} gives ${named.dimension}. Remove "queryEmbedder".`,
    );
  printNotes(wanted.file, [taken, ...notes]);
  if (doubt === undefined) return { table, warnings: [] };
  const advice =
    doubt.textColumn === undefined
      ? ""
      : ` To embed the texts instead, add "textColumn": ${JSON.stringify(doubt.textColumn)} and ${EMBEDDER_ADVICE}`;
  return { table, warnings: [`${wanted.file}: ${doubt.message}${advice}`] };
}

function checkMatch(wanted: RequiredDataset, data: RequiredDataset): void {
  const mismatch = describeFileMismatch(wanted, data);
  if (mismatch !== undefined) throw new InputError(mismatch);
}

async function embedOnce(wanted: RequiredDataset, file: TextFile, embedder: EmbedderName): Promise<LoadedTable> {
  const { label } = EMBEDDERS[embedder];
  const mismatch = describeTextMismatch(wanted, file);
  if (mismatch !== undefined) throw new InputError(mismatch);
  const key = JSON.stringify({ ...file.source, embedder });
  const known = embeddedTables.get(key);
  if (known !== undefined) return known;
  const loaded = await loadEmbedder(embedder);
  printNotes(wanted.file, [file.taken, ...file.notes, `Embedding the texts with ${label}.`]);
  const table = await embedTexts(file, loaded);
  embeddedTables.set(key, table);
  return table;
}

async function readNamedFile(wanted: RequiredDataset, path: string): Promise<ScenarioData> {
  const bytes = tryReadFile(path);
  if (typeof bytes === "string") throw new InputError(bytes);
  if (wanted.embedder === undefined) return readVectorData(wanted, path, bytes);
  const read = await readImportFile(path, bytes, choicesIn(wanted));
  if (!read.ok) throw new InputError(read.problem.message);
  const table = "textFile" in read ? await embedOnce(wanted, read.textFile, wanted.embedder) : read.table;
  return { table, warnings: [] };
}

/** `folder` holds the scenario. Throws an {@link InputError}, and never uses another embedder than the named one. */
export async function loadScenarioData(wanted: RequiredDataset, folder: string): Promise<ScenarioData> {
  const path = resolve(folder, wanted.file);
  const found = findSavedCopy(wanted, [resolve(folder), dirname(path)]) ?? (await readNamedFile(wanted, path));
  checkMatch(wanted, found.table.data);
  printNotes(wanted.file, [describeParsingChange(wanted, found.table.data)]);
  return found;
}
