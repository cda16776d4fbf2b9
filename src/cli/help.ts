/** Command-line options. One table of options drives both the argument parser and the `--help` page. */
import { parseArgs } from "node:util";
import { errorMessage } from "../base/formatText.ts";
import { InputError } from "./exit.ts";
import { layOutLabelled, wrapAtSpaces } from "./textLayout.ts";

/** One option of a command. Without `value` it is a switch. */
interface Option {
  /** Placeholder for the value in the help text, such as `N`. */
  readonly value?: string;
  readonly description: string;
  /** What applies when the option is omitted, as shown in the help text. */
  readonly default?: string | number;
  readonly isRepeatable?: boolean;
}

/** Options by name, without the dashes. */
export type CliOptions = Readonly<Record<string, Option>>;

interface Help {
  readonly usage: string;
  readonly description: string;
  readonly groups: readonly { readonly heading: string; readonly options: CliOptions }[];
  /** Lines that are printed under "Example", indented but never wrapped. */
  readonly example?: string;
  /** Exit codes, and the page with more information. */
  readonly footer: string;
}

/** How a user starts `command`: an npm script in the source tree, `npx` for the package. */
export function formatInvocation(command: string): string {
  // PowerShell drops a bare `--` when it calls npm.ps1.
  const npm = process.platform === "win32" ? "npm.cmd" : "npm";
  return import.meta.url.endsWith(".ts") ? `${npm} run -s ${command} --` : `npx --no-install replicascope ${command}`;
}

/** The end of an error message about how a command was called. */
export const SEE_HELP_SUFFIX = ". Use --help to see the options and an example.";

const HELP: CliOptions = { help: { description: "show this help and exit" } };

/** The options that were given: true for a switch, else the text. A repeated option has one line for each value. */
export type ParsedOptions<Options extends CliOptions> = {
  readonly [Name in keyof Options]?: "value" extends keyof Options[Name] ? string : boolean;
};

/** Parses `args` according to `options`. Throws an {@link InputError} whose message ends with `advice`. */
export function readArguments<Options extends CliOptions>(
  args: readonly string[],
  options: Options,
  { allowPositionals = false, advice = SEE_HELP_SUFFIX } = {},
): { readonly values: ParsedOptions<Options>; readonly positionals: readonly string[] } {
  const kinds = Object.entries(options).map(
    ([name, { value, isRepeatable = false }]) =>
      [name, { type: value === undefined ? "boolean" : "string", multiple: isRepeatable }] as const,
  );
  try {
    const parsed = parseArgs({ args: [...args], options: Object.fromEntries(kinds), allowPositionals });
    const flagValues = Object.entries(parsed.values).map(([name, value]) => [
      name,
      Array.isArray(value) ? value.join("\n") : value,
    ]);
    return { values: Object.fromEntries(flagValues), positionals: parsed.positionals };
  } catch (error) {
    // The other sentences of Node's error are for programmers.
    throw new InputError(`${errorMessage(error).split(/\.\s/)[0]}${advice}`);
  }
}

function formatOptions(options: CliOptions): readonly string[] {
  return layOutLabelled(
    Object.entries(options).map(([name, option]) => [
      option.value === undefined ? `  --${name}` : `  --${name} ${option.value}`,
      [option.default === undefined ? option.description : `${option.description} (default: ${option.default})`],
    ]),
  );
}

/** Wraps each line of `text`, except indented lines, which are tables or commands. */
function wrapProse(text: string): string {
  return text.replace(/^\S.*$/gm, (line) => wrapAtSpaces(line).join("\n"));
}

/** The text that a command prints for `--help`. The last group of options also lists `--help` itself. */
export function formatHelpPage({ usage, description, groups, example, footer }: Help): string {
  const tables = groups.map(({ heading, options }, index) =>
    [heading, ...formatOptions(index === groups.length - 1 ? { ...options, ...HELP } : options)].join("\n"),
  );
  const examples = example === undefined ? [] : [`Example\n${example.replace(/^(?=.)/gm, "  ")}`];
  return `${[`Usage: ${usage}`, wrapProse(description), ...tables, ...examples, wrapProse(footer)].join("\n\n")}\n`;
}
