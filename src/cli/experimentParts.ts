/** Implements `--part` and `--merge`, which split an experiment across computers and combine the results. */
import { decodeTextFile } from "../data/scenarios/parsing/fileText.ts";
import { MODEL_VERSION } from "../model/protocol/config/config.ts";
import { InputError } from "./exit.ts";
import type { Trial } from "./experiments/experiment.ts";
import { tryReadFile } from "./readFile.ts";
import type { ExperimentSpec } from "./trialMessages.ts";

/** One part of a divided experiment: number `part` of `parts`, counted from 1. */
export interface ExperimentPart {
  readonly part: number;
  readonly parts: number;
}

interface PartFile extends ExperimentPart {
  readonly format: "replicascope-part";
  readonly modelVersion: number;
  readonly order: ExperimentSpec;
  /** Hash of the files that the trials depend on; null if they need no files. */
  readonly inputs: string | null;
  readonly trials: readonly Trial[];
}

/** Returns the part's half-open range of trial numbers, out of `trialCount` trials. */
export function getPartRange({ part, parts }: ExperimentPart, trialCount: number): readonly [number, number] {
  return [Math.floor(((part - 1) * trialCount) / parts), Math.floor((part * trialCount) / parts)];
}

export function serialisePart(
  spec: ExperimentSpec,
  inputs: string | undefined,
  selectedPart: ExperimentPart,
  trials: readonly Trial[],
): string {
  const file: PartFile = {
    format: "replicascope-part",
    modelVersion: MODEL_VERSION,
    order: spec,
    inputs: inputs ?? null,
    ...selectedPart,
    trials,
  };
  return `${JSON.stringify(file)}\n`;
}

/** Checks only the format marker, because `--part` always writes the other fields with it. */
function isPartFile(value: unknown): value is PartFile {
  return typeof value === "object" && value !== null && "format" in value && value.format === "replicascope-part";
}

function readPart(path: string): PartFile {
  const bytes = tryReadFile(path);
  if (typeof bytes === "string") throw new InputError(`${path} ${bytes}`);
  // Windows shells write redirected output as UTF-16.
  const text = decodeTextFile(bytes);
  if (!text.ok) throw new InputError(`${path}: ${text.problem}`);
  let value: unknown;
  try {
    value = JSON.parse(text.value);
  } catch {
    throw new InputError(`${path}: is not the complete output of --part. Run that part again.`);
  }
  if (!isPartFile(value)) throw new InputError(`${path}: is not the output of --part`);
  if (value.modelVersion !== MODEL_VERSION) {
    throw new InputError(
      `${path}: was computed by another version of Replicascope. Run that part again with this version.`,
    );
  }
  return value;
}

/** Everything that the parts of one experiment share. The scenario's path may differ between machines. */
function getExperimentIdentity({ order: { subject, ...spec }, inputs, parts }: PartFile): string {
  return JSON.stringify([spec, inputs, parts]);
}

/** The trials in all part files together, in order. Throws an {@link InputError}. */
export function mergeParts(paths: readonly string[]): Pick<PartFile, "order" | "trials"> {
  const byPart = new Map<number, { readonly path: string; readonly file: PartFile }>();
  for (const path of paths) {
    const file = readPart(path);
    const [firstFile] = byPart.values();
    if (firstFile !== undefined && getExperimentIdentity(firstFile.file) !== getExperimentIdentity(file)) {
      throw new InputError(`${path}: does not belong to the same experiment as ${firstFile.path}`);
    }
    const duplicate = byPart.get(file.part);
    if (duplicate !== undefined) throw new InputError(`${path}: is part ${file.part}, and so is ${duplicate.path}`);
    byPart.set(file.part, { path, file });
  }
  const [anyFile] = byPart.values();
  if (anyFile === undefined) throw new InputError("--merge: no file is given");
  const { parts } = anyFile.file;
  const trialsByPart = Array.from({ length: parts }, (_, index) => byPart.get(index + 1)?.file.trials);
  const missing = trialsByPart.flatMap((trials, index) => (trials === undefined ? [index + 1] : []));
  if (missing.length > 0) {
    const [firstMissing, ...otherMissing] = missing;
    throw new InputError(
      `--merge: part ${firstMissing} of ${parts} is missing${otherMissing.length > 0 ? `, and ${otherMissing.length} more` : ""}`,
    );
  }
  // Use part 1's scenario name, so that the output does not depend on the order of the files.
  const { order } = (byPart.get(1) ?? anyFile).file;
  return { order, trials: trialsByPart.flatMap((trials) => trials ?? []) };
}
