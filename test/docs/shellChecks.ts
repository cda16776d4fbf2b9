/** Finds commands that would break when a reader pastes them into zsh, bash, cmd or PowerShell 7. */
import { listCodeBlocks, listCodeSpans, removeCodeBlocks } from "./markdown.ts";

type Rule = readonly [pattern: RegExp, problem: string];

/** The rules see a command with the contents of its quotes removed, apart from what double quotes do not protect. */
const COMMENT: Rule = [/(^|\s)#/, "interactive zsh and cmd pass a comment as arguments"];

const PORTABILITY_RULES: readonly Rule[] = [
  [/[\\^`]/, "each shell has its own escapes and line continuations"],
  [/'/, "cmd has no single quotes"],
  [/[$%!~]|^\s*\w+=/, "each shell has its own syntax for variables"],
  [/[*?[\]{}();<]/, "some shells interpret this character unless it is in double quotes"],
  [/,/, "PowerShell can split a value at a comma unless it is in double quotes"],
  [/\bnpm .* -- (.* )?-/, "PowerShell can drop the --, and npm then takes the options for its own"],
  [/^\s*(cp|mv|rm|cat|echo|export|source|sudo|\S+\.sh)(\s|$)/, "this command differs or is missing on Windows"],
];

function checkCommand(command: string, rules: readonly Rule[]): readonly string[] {
  const bare = command.replace(/"[^"]*"|'[^']*'/g, (quoted) => quoted.replace(/[^"'$%!`\\]/g, ""));
  return rules.filter(([pattern]) => pattern.test(bare)).map(([, problem]) => `${command.trim()}: ${problem}`);
}

/** An `sh` block and a command in prose are for every shell. A `bash` block is for the system that its page names. */
export function findShellProblems(page: string): readonly string[] {
  const prose = removeCodeBlocks(page);
  const listLines = (languages: RegExp): readonly string[] =>
    listCodeBlocks(page).flatMap(({ language, code }) => (languages.test(language) ? code.trim().split("\n") : []));
  const portable = [
    ...listLines(/^(sh|shell|console)$/),
    ...listCodeSpans(prose).filter((span) => /^np[mx] /.test(span)),
  ];
  const posix = listLines(/^(bash|zsh)$/);
  return [
    ...portable.flatMap((command) => checkCommand(command, [COMMENT, ...PORTABILITY_RULES])),
    ...posix.flatMap((command) => checkCommand(command, [COMMENT])),
    ...(posix.length === 0 || /Linux|macOS/.test(page.split(/```(?:bash|zsh)/)[0] ?? "")
      ? []
      : ["The page names no system before its first bash block."]),
  ];
}
