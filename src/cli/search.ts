/** `npm run -s search`: finds the nearest rows in a file of texts or vectors. Notes go to standard error. */
import { EMBEDDERS } from "../data/texts/textEmbedder.ts";
import { installFastestKernel } from "../host/kernel.ts";
import type { EmbedderName } from "../model/protocol/dataset.ts";
import { MODEL_COMMAND } from "./embedders.ts";
import { runCommand } from "./exit.ts";
import { findNearestRows, type NearestRows } from "./nearestRows.ts";
import { prepareSearch, type SearchInputs } from "./searchInputs.ts";
import { readSearchOptions, SEARCH_HELP } from "./searchOptions.ts";

const EMBEDDER_LINES: Readonly<Record<EmbedderName, string>> = {
  minilm: `Embedder: minilm (${EMBEDDERS.minilm.label}), which searches by meaning and is made for English.`,
  lexical: "Embedder: lexical, which matches words, not meaning.",
};

function formatResults(
  answers: readonly NearestRows[],
  { items, queries, embedder }: SearchInputs,
  isJson: boolean,
): string {
  const textById = new Map(items.ids.map((id, row) => [id, items.texts[row] ?? ""]));
  const rows = answers.map((nearest, row) => ({
    ...nearest,
    texts: nearest.ids.map((id) => textById.get(id)),
    query: queries.data.embedder === undefined ? undefined : queries.texts[row],
    embedder,
  }));
  if (isJson) return JSON.stringify(embedder === undefined ? answers : rows);
  const lines = rows.flatMap(({ ids, scores, texts, query }, row) => [
    query === undefined ? `Row ${row + 1} of the queries:` : `Query ${row + 1}: ${JSON.stringify(query)}`,
    ...ids.map((id, index) => `  ${(scores[index] ?? 0).toFixed(6)}  ${id}  ${JSON.stringify(texts[index])}`),
  ]);
  return (embedder === undefined ? lines : [EMBEDDER_LINES[embedder], ...lines]).join("\n");
}

async function main(args: readonly string[]): Promise<number> {
  const options = readSearchOptions(args);
  const inputs = await prepareSearch(options);
  const { items, queries, embedder, lacksModel = false } = inputs;
  installFastestKernel();
  const answers = findNearestRows(items, queries, options.k);
  if (options.isJson && embedder !== undefined) console.error(EMBEDDER_LINES[embedder]);
  if (lacksModel) console.error(`To search English texts by meaning, download the model with "${MODEL_COMMAND}".`);
  process.stdout.write(`${formatResults(answers, inputs, options.isJson)}\n`);
  return 0;
}

await runCommand(SEARCH_HELP, main);
