/** `npm run -s search`: finds the nearest rows in a file of vectors. The standard output has only the answers. */
import { readVectors } from "../data/readers/readVectors.ts";
import { problemWords, type ReadChoices, type ReadProblem, rowPlace, type VectorTable } from "../data/readers/table.ts";
import { installFastestKernel } from "../host/kernel.ts";
import { type Answer, answerQueries } from "./answer.ts";
import { InputError, reportProblem, runCommand } from "./ending.ts";
import { bytesIn } from "./readFile.ts";
import { readSearchOptions, SEARCH_HELP } from "./searchOptions.ts";

async function load(path: string, choices: ReadChoices): Promise<VectorTable> {
  const bytes = bytesIn(path);
  if (typeof bytes === "string") throw new InputError(`${path} ${bytes}`);
  const read = await readVectors(path, bytes, choices);
  if (!read.ok) throw new InputError(`${path}: ${problemWords(read.problem)}${remedies(read.problem)}`);
  for (const note of [read.taken, ...(read.notes ?? [])]) if (note !== undefined) reportProblem(`${path}: ${note}`);
  return read.table;
}

/** A sentence with the options that would make the file readable; empty if there are none. */
function remedies({ message, columns, samples = [], canLeaveOut = false, wantsEncoding = false }: ReadProblem): string {
  if (wantsEncoding) return " --encoding NAME says it.";
  if (columns !== undefined && !message.startsWith("--")) return " --vector-columns NAME says it.";
  if (canLeaveOut) return " --leave-out-non-finite reads the others.";
  if (samples.length === 0) return "";
  const options = samples.map((sample) =>
    "first" in sample ? `--sample first:${sample.first}` : `--sample every:${sample.every}`,
  );
  return ` ${options.join(" or ")} reads a part.`;
}

function textOf(answers: readonly Answer[], { ids, texts }: VectorTable): string {
  const textById = new Map(ids.map((id, row) => [id, texts[row] ?? ""]));
  const lines = answers.flatMap((found, row) => [
    `${rowPlace(row + 1)} of the queries:`,
    ...found.ids.map((id, at) => `  ${(found.scores[at] ?? 0).toFixed(6)}  ${id}  ${JSON.stringify(textById.get(id))}`),
  ]);
  return `${lines.join("\n")}\n`;
}

async function main(args: readonly string[]): Promise<number> {
  const { file, queryFile, k, json, choices } = readSearchOptions(args);
  const data = await load(file, choices);
  // Each query needs an answer, so no row of the query file may be left out.
  const all = { ...choices, sample: undefined, leavesOutNonFinite: undefined };
  const queries = await load(queryFile, { ...all, dimension: data.dimension, queries: true });
  installFastestKernel();
  const answers = answerQueries(data, queries, k);
  process.stdout.write(json ? `${JSON.stringify(answers)}\n` : textOf(answers, data));
  return 0;
}

await runCommand(SEARCH_HELP, main);
