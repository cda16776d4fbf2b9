/** Reads the command line of `npm run search`. */

import { pickParseOptions } from "../data/importing/parseOptions.ts";
import { MAX_ROWS } from "../data/readers/vectorTable.ts";
import type { EmbedderName, ParseOptions, RowSample } from "../model/protocol/dataset.ts";
import { InputError } from "./exit.ts";
import { invalidFlagError, parseDigitsFlag } from "./flags.ts";
import { type CliOptions, formatHelpPage, formatInvocation, readArguments, SEE_HELP_SUFFIX } from "./help.ts";

export interface SearchOptions {
  readonly file: string;
  readonly queries: { readonly file: string } | { readonly texts: readonly string[] };
  readonly k: number;
  readonly isJson: boolean;
  /** How to parse the data file and, where applicable, the query file. */
  readonly parseOptions: ParseOptions;
}

const DEFAULT_K = 10;

export const SEARCH_OPTIONS = {
  file: { value: "PATH", description: "file of texts or vectors to search (required)" },
  query: {
    value: "TEXT",
    description: "text to search for; repeat the option or use several lines for several queries",
    isRepeatable: true,
  },
  "query-file": { value: "PATH", description: "file of query texts or vectors, instead of --query" },
  k: { value: "N", description: `neighbours per query, 1 to ${MAX_ROWS}`, default: DEFAULT_K },
  json: { description: "print a JSON array instead of text" },
  "text-column": {
    value: "NAME|N",
    description: "column to embed, by name or number; join several with +",
    default: "detected",
  },
  embedder: {
    value: "minilm|lexical",
    description: "embed the file's texts by meaning (English) or by their words",
    default: "minilm if it is downloaded and can read the texts, else lexical",
  },
  "query-embedder": {
    value: "minilm|lexical",
    description: "embedder that made the file's vectors; skips the check of its texts",
    default: "detected",
  },
  "id-column": { value: "NAME|N", description: "column that holds the ids, by name or number", default: "detected" },
  "vector-columns": {
    value: "A-B",
    description: "column or range of columns that holds the vector, by name or number",
    default: "detected",
  },
  separator: { value: "C", description: 'column separator: one character, "tab" or "space"', default: "detected" },
  encoding: {
    value: "NAME",
    description: "encoding of both files, such as windows-1252 or macintosh; a byte order mark overrules it",
    default: "UTF-8",
  },
  sample: {
    value: "first:N|every:N",
    description: "read only the first N rows, or every Nth row",
    default: "all rows",
  },
  "leave-out-non-finite": { description: "skip rows that contain NaN or infinity instead of rejecting the file" },
} satisfies CliOptions;

export const SEARCH_HELP = formatHelpPage({
  usage: `${formatInvocation("search")} --file PATH (--query TEXT | --query-file PATH) [options]`,
  description:
    "Find each query's nearest neighbours by cosine similarity, with the same exact search that the simulated replicas use. File formats include plain text, Markdown, CSV, JSON, NumPy and Parquet.",
  groups: [{ heading: "Options", options: SEARCH_OPTIONS }],
  example: `${formatInvocation("search")} --file faq.csv --query "I forgot my password"
${formatInvocation("search")} --file items.csv --query-file queries.npy --k 3`,
  footer: `Exit codes
  0  success
  2  invalid input

See docs/reference/cli.md for the output, and docs/guides/own-texts.md and docs/guides/own-embeddings.md for the file formats.`,
});

function parseSeparator(text: string | undefined): string | undefined {
  if (text === "tab") return "\t";
  if (text === "space") return " ";
  if (text === undefined || [...text].length === 1) return text;
  throw invalidFlagError("separator", 'must be one character, "tab" or "space"', text);
}

/** The rows to read, in a text such as "first:12000" or "every:5". */
function parseSample(text: string | undefined): RowSample | undefined {
  if (text === undefined) return undefined;
  const [, sampleKind, digits] = /^(first|every):([1-9]\d{0,8})$/.exec(text) ?? [];
  if (digits === undefined) throw invalidFlagError("sample", "must be first:N or every:N, as in first:12000", text);
  return sampleKind === "first" ? { first: Number(digits) } : { every: Number(digits) };
}

function parseEmbedder(flag: string, text: string | undefined): EmbedderName | undefined {
  if (text === undefined || text === "minilm" || text === "lexical") return text;
  throw invalidFlagError(flag, "must be minilm (searches by meaning) or lexical (matches words)", text);
}

function parseQueries(text: string | undefined, file: string | undefined): SearchOptions["queries"] {
  if (text !== undefined && file !== undefined) throw new InputError("Give either --query or --query-file, not both.");
  if (text !== undefined) return { texts: text.split("\n") };
  if (file !== undefined) return { file };
  throw new InputError(`--query or --query-file is missing: give a text, or a file of queries${SEE_HELP_SUFFIX}`);
}

/** The options in the command line of `search`. Throws an {@link InputError}. */
export function readSearchOptions(args: readonly string[]): SearchOptions {
  const { values, positionals } = readArguments(args, SEARCH_OPTIONS, { allowPositionals: true });
  const { file, json = false } = values;
  if (file === undefined)
    throw new InputError(`--file is missing: give the file of texts or vectors to search${SEE_HELP_SUFFIX}`);
  const queries = parseQueries(values.query, values["query-file"]);
  for (const flag of ["vector-columns", "query-embedder"] as const) {
    if (values.embedder !== undefined && values[flag] !== undefined)
      throw new InputError(
        `--embedder embeds the file's texts, but --${flag} uses its vectors: give only one of them.`,
      );
  }
  if (positionals.length > 0)
    throw new InputError(
      `Unexpected argument ${JSON.stringify(positionals[0])}. Put quotes around a value with spaces, as in --query "two words".`,
    );
  const k = parseDigitsFlag(values, "k", 1, MAX_ROWS) ?? DEFAULT_K;
  const parseOptions = pickParseOptions({
    idColumn: values["id-column"],
    vectorColumns: values["vector-columns"],
    textColumn: values["text-column"],
    embedder: parseEmbedder("embedder", values.embedder),
    queryEmbedder: parseEmbedder("query-embedder", values["query-embedder"]),
    separator: parseSeparator(values.separator),
    encoding: values.encoding,
    sample: parseSample(values.sample),
    leavesOutNonFinite: values["leave-out-non-finite"],
  });
  return { file, queries, k, isJson: json, parseOptions };
}
