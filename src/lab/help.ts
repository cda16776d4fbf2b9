/** The form of the options that commands have. One table of options serves both for reading them and for `--help`. */
import { parseArgs } from "node:util";
import { errorWords } from "../base/wording.ts";
import { InputError } from "./ending.ts";

/** One option of a command. Without `value` it is a switch. */
interface Option {
  /** Placeholder for the value in the help text, such as `N`. */
  readonly value?: string;
  readonly about: string;
  readonly repeats?: boolean;
}

/** Options by name, without the dashes. */
export type Options = Readonly<Record<string, Option>>;

interface Help {
  readonly usage: string;
  readonly about: string;
  readonly groups: readonly { readonly heading: string; readonly options: Options }[];
  /** Exit codes, and the page with more information. */
  readonly more: string;
}

/** The words with which a person starts `command`: an npm script in the source tree, `npx` for the package. */
export function callOf(command: string): string {
  return import.meta.url.endsWith(".ts") ? `npm run -s ${command} --` : `npx --no -- replicascope ${command}`;
}

const HELP: Options = { help: { about: "print this and do nothing else" } };

/** The options that were given: true for a switch, else the text. A repeated option has one line for each value. */
type Given<Of extends Options> = {
  readonly [Name in keyof Of]?: "value" extends keyof Of[Name] ? string : boolean;
};

/** Reads a command line by the table of its `options`. Throws an {@link InputError}, whose message ends with `advice`. */
export function readArguments<Of extends Options>(
  args: readonly string[],
  options: Of,
  { allowPositionals = false, advice = "" } = {},
): { readonly values: Given<Of>; readonly positionals: readonly string[] } {
  const kinds = Object.entries(options).map(
    ([name, { value, repeats = false }]) =>
      [name, { type: value === undefined ? "boolean" : "string", multiple: repeats }] as const,
  );
  try {
    const read = parseArgs({ args: [...args], options: Object.fromEntries(kinds), allowPositionals });
    const given = Object.entries(read.values).map(([name, all]) => [name, Array.isArray(all) ? all.join("\n") : all]);
    return { values: Object.fromEntries(given), positionals: read.positionals };
  } catch (error) {
    // The other sentences of Node's error are for programmers.
    throw new InputError(`${errorWords(error).split(". ")[0]}${advice}`);
  }
}

function linesOf(options: Options): readonly string[] {
  const named = Object.entries(options).map(([name, { value, about }]) => ({
    call: value === undefined ? `--${name}` : `--${name} ${value}`,
    about,
  }));
  const width = Math.max(0, ...named.map(({ call }) => call.length));
  return named.map(({ call, about }) => `  ${call.padEnd(width)}  ${about}`);
}

/** The text that a command prints for `--help`. */
export function helpText({ usage, about, groups, more }: Help): string {
  const parts = [...groups, { heading: "Help", options: HELP }];
  const told = parts.map(({ heading, options }) => [heading, ...linesOf(options)].join("\n"));
  return `${[`Usage: ${usage}`, about, ...told, more].join("\n\n")}\n`;
}
