/** Divides an experiment into parts that several machines compute, each in a file, and merges these files. */
import { textOfFile } from "../data/scenarios/fileText.ts";
import { MODEL_VERSION } from "../model/protocol/config.ts";
import { InputError } from "./ending.ts";
import type { Trial } from "./experiments/experiment.ts";
import type { ExperimentOrder } from "./pieces.ts";
import { bytesIn } from "./readFile.ts";

/** One part of a divided experiment: number `part` of `parts`, counted from 1. */
export interface Share {
  readonly part: number;
  readonly parts: number;
}

interface PartFile extends Share {
  readonly format: "replicascope-part";
  readonly modelVersion: number;
  readonly order: ExperimentOrder;
  /** Hash of the files that the trials depend on; null if they need no files. */
  readonly inputs: string | null;
  readonly trials: readonly Trial[];
}

/** The numbers of a part's first trial, and of the first trial after it. `all` is the number of trials in all parts. */
export function rangeOf({ part, parts }: Share, all: number): readonly [number, number] {
  return [Math.floor(((part - 1) * all) / parts), Math.floor((part * all) / parts)];
}

/** The content of the file with one part of an experiment. */
export function partText(
  order: ExperimentOrder,
  inputs: string | undefined,
  share: Share,
  trials: readonly Trial[],
): string {
  const file: PartFile = {
    format: "replicascope-part",
    modelVersion: MODEL_VERSION,
    order,
    inputs: inputs ?? null,
    ...share,
    trials,
  };
  return `${JSON.stringify(file)}\n`;
}

/** True if the content of a file is a part. Its first key shows this, because `--part` wrote all keys together. */
function isPart(value: unknown): value is PartFile {
  return typeof value === "object" && value !== null && "format" in value && value.format === "replicascope-part";
}

function readPart(path: string): PartFile {
  const bytes = bytesIn(path);
  if (typeof bytes === "string") throw new InputError(`${path} ${bytes}`);
  // Windows shells write redirected output as UTF-16.
  const text = textOfFile(bytes);
  if (!text.ok) throw new InputError(`${path}: ${text.problem}`);
  let value: unknown;
  try {
    value = JSON.parse(text.value);
  } catch {
    throw new InputError(`${path}: is not what --part prints, or not all of it`);
  }
  if (!isPart(value)) throw new InputError(`${path}: is not what --part prints`);
  if (value.modelVersion !== MODEL_VERSION) {
    throw new InputError(`${path}: was computed by another version of Replicascope: compute it anew`);
  }
  return value;
}

/** Everything that the parts of one experiment share. The scenario's path may differ between machines. */
function commonOf({ order: { subject, ...order }, inputs, parts }: PartFile): string {
  return JSON.stringify([order, inputs, parts]);
}

/** The trials in all part files together, in order. Throws an {@link InputError}. */
export function mergeParts(paths: readonly string[]): Pick<PartFile, "order" | "trials"> {
  const byPart = new Map<number, { readonly path: string; readonly file: PartFile }>();
  for (const path of paths) {
    const file = readPart(path);
    const [first] = byPart.values();
    if (first !== undefined && commonOf(first.file) !== commonOf(file)) {
      throw new InputError(`${path}: is no part of the same experiment as ${first.path}`);
    }
    const same = byPart.get(file.part);
    if (same !== undefined) throw new InputError(`${path}: is part ${file.part}, and so is ${same.path}`);
    byPart.set(file.part, { path, file });
  }
  const [any] = byPart.values();
  if (any === undefined) throw new InputError("--merge: no file is given");
  const { parts } = any.file;
  const inOrder = Array.from({ length: parts }, (_, at) => byPart.get(at + 1)?.file.trials);
  const missing = inOrder.flatMap((trials, at) => (trials === undefined ? [at + 1] : []));
  if (missing.length > 0) {
    const [next, ...more] = missing;
    throw new InputError(
      `--merge: part ${next} of ${parts} is missing${more.length > 0 ? `, and ${more.length} more` : ""}`,
    );
  }
  // The experiment names the scenario as the first part does, in whatever order the files are given.
  const { order } = (byPart.get(1) ?? any).file;
  return { order, trials: inOrder.flatMap((trials) => trials ?? []) };
}
