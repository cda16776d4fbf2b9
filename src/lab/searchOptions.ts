/** Reads the command line of `npm run search`. */
import { MAX_ROWS } from "../data/readers/table.ts";
import { choicesIn, type FileChoices, type RowSample } from "../model/protocol/dataset.ts";
import { InputError } from "./ending.ts";
import { digitsFlag, wrongFlag } from "./flags.ts";
import { callOf, helpText, type Options, readArguments } from "./help.ts";

export interface SearchOptions {
  readonly file: string;
  readonly queryFile: string;
  readonly k: number;
  readonly json: boolean;
  /** Choices for reading the file that is searched. They also apply to the file of queries, as far as they fit. */
  readonly choices: FileChoices;
}

const SEARCH_USAGE = `${callOf("search")} --file PATH --query-file PATH --k 10 --json [--id-column NAME|N] [--vector-columns A-B]`;

const DEFAULT_K = 10;

const OPTIONS = {
  file: { value: "PATH", about: "the vectors that are searched (required)" },
  "query-file": { value: "PATH", about: "the vectors to find neighbours of (required)" },
  k: { value: "N", about: `neighbours of each, 1 to ${MAX_ROWS} (default ${DEFAULT_K})` },
  json: { about: "print one JSON array instead of lines for people" },
  "id-column": { value: "NAME|N", about: "the column with the ids, by name or number" },
  "vector-columns": { value: "A-B", about: "the columns with the vector, by name or number" },
  separator: { value: "C", about: 'what parts the cells of a text: one character, "tab" or "space"' },
  encoding: { value: "NAME", about: "the encoding of a text, such as windows-1252 (default UTF-8)" },
  sample: { value: "first:N|every:N", about: "read only the first N rows, or every Nth" },
  "leave-out-non-finite": { about: "leave out rows with NaN or an infinity, in place of a refusal" },
} satisfies Options;

export const SEARCH_HELP = helpText({
  usage: `${callOf("search")} --file PATH --query-file PATH [options]`,
  about:
    "Finds the nearest rows of one file of vectors to each row of another, as a replica that holds the file answers.",
  groups: [{ heading: "Options", options: OPTIONS }],
  more: "Exit code: 0 answered, 2 bad input. Output: docs/command-line.md. Files: docs/embeddings.md.",
});

function separatorOf(given: string | undefined): string | undefined {
  if (given === "tab") return "\t";
  if (given === "space") return " ";
  if (given === undefined || [...given].length === 1) return given;
  throw wrongFlag("separator", 'must be one character, "tab" or "space"', given);
}

/** The rows to read, in a text such as "first:12000" or "every:5". */
function sampleOf(given: string | undefined): RowSample | undefined {
  if (given === undefined) return undefined;
  const [, which, digits] = /^(first|every):([1-9]\d{0,8})$/.exec(given) ?? [];
  if (digits === undefined) throw wrongFlag("sample", "must be first:N or every:N, as in first:12000", given);
  return which === "first" ? { first: Number(digits) } : { every: Number(digits) };
}

/** The options in the command line of `search`. Throws an {@link InputError}. */
export function readSearchOptions(args: readonly string[]): SearchOptions {
  const advice = `. Usage: ${SEARCH_USAGE}`;
  const { values } = readArguments(args, OPTIONS, { advice });
  const { file, "query-file": queryFile, json = false } = values;
  if (file === undefined) throw new InputError(`--file is missing${advice}`);
  if (queryFile === undefined) throw new InputError(`--query-file is missing${advice}`);
  const k = digitsFlag(values, "k", 1, MAX_ROWS) ?? DEFAULT_K;
  const choices = choicesIn({
    idColumn: values["id-column"],
    vectorColumns: values["vector-columns"],
    separator: separatorOf(values.separator),
    encoding: values.encoding,
    sample: sampleOf(values.sample),
    leavesOutNonFinite: values["leave-out-non-finite"],
  });
  return { file, queryFile, k, json, choices };
}
