/** Finds the vector file that a scenario needs, and checks that the user opened the right one. */

import {
  type DatasetName,
  findTextEmbedder,
  type ImportedDataset,
  type RequiredDataset,
} from "../../model/protocol/dataset.ts";
import { describeMissingData, isDatasetInMemory } from "../datasets/loadedDatasets.ts";
import { choicesIn } from "../importing/fileChoices.ts";
import type { TextFile } from "../texts/textFile.ts";
import type { DataFile } from "./config/workloadSchema.ts";
import type { ScenarioFile } from "./schema.ts";

/** The description of the file's vectors; undefined when the scenario describes them only in part. */
function describedData(file: DataFile) {
  const { file: name, bytes, digest, fileDigest, rows, dimension } = file;
  if (bytes === undefined || digest === undefined || rows === undefined || dimension === undefined) return undefined;
  return {
    file: name,
    bytes,
    digest,
    ...(fileDigest === undefined ? {} : { fileDigest }),
    rows,
    dimension,
    ...choicesIn(file),
  } satisfies ImportedDataset;
}

/** The name of a scenario's dataset; undefined when it is a file whose content is not yet known. */
export function scenarioDataset({ workload }: ScenarioFile): DatasetName | undefined {
  const named = workload?.dataset;
  return typeof named === "object" ? describedData(named) : (named ?? "products");
}

/** The vector file that a scenario names; undefined when its dataset is built in. */
export function scenarioDataFile({ workload }: ScenarioFile): RequiredDataset | undefined {
  return typeof workload?.dataset === "object" ? workload.dataset : undefined;
}

/** Returns the file that the user must open first, or undefined if the data is available. */
export function findMissingDataFile(file: ScenarioFile): RequiredDataset | undefined {
  const dataset = scenarioDataset(file);
  return dataset === undefined || !isDatasetInMemory(dataset) ? scenarioDataFile(file) : undefined;
}

export function describeMissingDataFile(wanted: RequiredDataset): string {
  const { file, bytes } = wanted;
  return bytes === undefined
    ? `This run uses ${file}. Open the file to continue.`
    : describeMissingData({ file, bytes });
}

function sizeOf({ rows, dimension }: RequiredDataset): string | undefined {
  return rows === undefined || dimension === undefined ? undefined : `${rows} x ${dimension}`;
}

/** True if `data` comes from the wanted file: by the digest of its bytes, or in legacy runs by its name and size. */
function isSameFile(wanted: RequiredDataset, data: RequiredDataset): boolean {
  if (wanted.fileDigest !== undefined) return wanted.fileDigest === data.fileDigest;
  return wanted.bytes === data.bytes && wanted.file === data.file;
}

/** Returns an error if the embedder differs from the run's, or if both the file and its vectors do. */
export function describeFileMismatch(wanted: RequiredDataset, data: RequiredDataset): string | undefined {
  if (wanted.embedder !== undefined && wanted.embedder !== findTextEmbedder(data))
    return `${data.file} was not embedded with "${wanted.embedder}", which this run needs.`;
  if (wanted.digest === undefined || wanted.digest === data.digest || isSameFile(wanted, data)) return undefined;
  const [before, now] = [sizeOf(wanted), sizeOf(data)];
  const differs = before === undefined || before === now ? "its contents differ" : `it is ${now} instead of ${before}`;
  return `${data.file} is not the file that this run was made with: ${differs}.`;
}

/** Embedding takes minutes, and cannot give the wanted digest if the number of rows differs. */
export function describeTextMismatch(wanted: RequiredDataset, { source, ids }: TextFile): string | undefined {
  const { embedder, dimension, rows = ids.length } = wanted;
  return rows === ids.length
    ? undefined
    : describeFileMismatch(wanted, { ...source, embedder, dimension, rows: ids.length });
}

/** A note that the right file now gives other vectors than when the run was made; undefined if it does not. */
export function describeParsingChange(wanted: RequiredDataset, data: ImportedDataset): string | undefined {
  if (wanted.digest === undefined || wanted.digest === data.digest) return undefined;
  const [before, now] = [sizeOf(wanted), sizeOf(data)];
  const how = before === now ? "" : ` (${now} instead of ${before})`;
  return `${data.file} is now read differently than when this run was made${how}, so the results may differ.`;
}

/** The scenario with the loaded vectors `data` as its dataset. */
export function withLoadedDataset(file: ScenarioFile, data: ImportedDataset): ScenarioFile {
  return { ...file, workload: { ...file.workload, dataset: data } };
}
