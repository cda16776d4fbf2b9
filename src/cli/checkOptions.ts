/** Reads the command line of `npm run check`. */
import { InputError } from "./exit.ts";
import { type CliOptions, formatHelpPage, formatInvocation, readArguments, SEE_HELP_SUFFIX } from "./help.ts";
import { abbreviateValue } from "./histories/abbreviate.ts";
import { UNKNOWN_INITIAL_VALUE } from "./histories/historyFile.ts";

interface CheckOptions {
  readonly path: string;
  readonly initial: string | undefined;
  readonly seconds: number;
}

const DEFAULT_SECONDS = 60;
const MAX_SECONDS = 1_000_000;

export const CHECK_OPTIONS = {
  initial: {
    value: "VALUE",
    description: `initial value of every register, or "${UNKNOWN_INITIAL_VALUE}" if it is unknown`,
    default: "nil for a Jepsen history; the data set's items for a history from sim",
  },
  seconds: { value: "N", description: `time limit in seconds, up to ${MAX_SECONDS}`, default: DEFAULT_SECONDS },
} satisfies CliOptions;

export const CHECK_HELP = formatHelpPage({
  usage: `${formatInvocation("check")} HISTORY [options]`,
  description:
    'Check whether a history of reads and writes is linearizable. HISTORY is a file written by "sim --history", or by a Jepsen register test (history.edn, history.txt, jepsen.log or JSON). It may be gzipped.',
  groups: [{ heading: "Options", options: CHECK_OPTIONS }],
  example: `${formatInvocation("sim")} split-brain --history history.jsonl\n${formatInvocation("check")} history.jsonl`,
  footer: `Exit codes
  0  linearizable
  1  not linearizable
  2  invalid input
  3  unknown: the check reached its time or memory limit, or no operation succeeded

See docs/reference/cli.md for the history formats.`,
});

function parseSeconds(text = String(DEFAULT_SECONDS)): number {
  const seconds = Number(text);
  if (seconds > 0 && seconds <= MAX_SECONDS) return seconds;
  throw new InputError(
    `--seconds: must be a number greater than 0 and at most ${MAX_SECONDS}, not ${abbreviateValue(text)}`,
  );
}

/** Parses the arguments of `check`. Throws an {@link InputError}. */
export function readCheckOptions(args: readonly string[]): CheckOptions {
  const { values, positionals } = readArguments(args, CHECK_OPTIONS, { allowPositionals: true });
  const [path, extraArgument] = positionals;
  if (path === undefined) throw new InputError(`Missing history: give the file to check${SEE_HELP_SUFFIX}`);
  if (extraArgument !== undefined)
    throw new InputError(`Unexpected argument ${abbreviateValue(extraArgument)}: check reads one history at a time.`);
  return { path, initial: values.initial, seconds: parseSeconds(values.seconds) };
}
