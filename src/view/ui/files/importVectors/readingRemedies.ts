/** Offers to read a file again with different options. */
import type { DataFileOptions } from "../../../../data/importing/fileReading.ts";
import { ordinal, type ReadProblem } from "../../../../data/readers/vectorTable.ts";
import type { RowSample } from "../../../../model/protocol/dataset.ts";
import { formatCount } from "../../../store/format.ts";

export interface ReadingRemedy {
  readonly label: string;
  readonly parseOptions: DataFileOptions;
}

export function describeSample(sample: RowSample | undefined): string {
  if (sample === undefined) return "Import all rows";
  return "first" in sample
    ? `Import the first ${formatCount(sample.first)} rows`
    : `Import every ${ordinal(sample.every)} row`;
}

export function suggestRemedies(
  { samples = [], canLeaveOut, hasTexts }: ReadProblem,
  choices: DataFileOptions,
): readonly ReadingRemedy[] {
  const remedies = samples.map(
    (sample): ReadingRemedy => ({ label: describeSample(sample), parseOptions: { ...choices, sample } }),
  );
  if (canLeaveOut) remedies.push({ label: "Skip these rows", parseOptions: { ...choices, leavesOutNonFinite: true } });
  if (hasTexts)
    remedies.push({
      label: "Embed its texts instead",
      parseOptions: { ...choices, vectorColumns: undefined, content: "texts" },
    });
  return remedies;
}
