/** The end of every command. Exit code 2, with one line on the error output, means that there is no answer. */
import { debuglog } from "node:util";

/** An error for arguments or files that a command cannot use. The message is for people. */
export class InputError extends Error {
  override readonly name = "InputError";
}

const LONGEST_LINE = 800;

/** Prints the stack of a fault in the program itself, if NODE_DEBUG=replicascope is set. */
const debug = debuglog("replicascope");

/** Prints one line about the problem that prevents an answer. Returns the exit code of the command. */
export function reportProblem(problem: string): 2 {
  const line = problem.trim().replace(/\s+/g, " ");
  console.error(line.length > LONGEST_LINE ? `${line.slice(0, LONGEST_LINE)}...` : line);
  return 2;
}

/** Prints a line for each thing that does not do what it seems to. The command goes on. */
export function warn(warnings: readonly string[]): void {
  for (const warning of warnings) console.error(`Warning: ${warning}`);
}

/** Reports the error that ends a command. Returns its exit code. */
function stumble(error: unknown): 2 {
  if (error instanceof InputError) return reportProblem(error.message);
  debug("%s", error instanceof Error ? error.stack : error);
  // Errors of the system, for example about a file or a port, are clear enough in its own words.
  if (error instanceof Error && "syscall" in error) return reportProblem(error.message);
  return reportProblem(`There is no answer: Replicascope stumbled over a fault of its own (${String(error)}).`);
}

/**
 * Runs a command with the arguments of the process, and sets the number that it returns as exit code. If they ask for
 * help, all others are ignored, and `help` is printed instead.
 */
export async function runCommand(
  help: string,
  command: (args: readonly string[]) => number | Promise<number>,
): Promise<void> {
  // This handles errors outside the command's promise, such as an output that is closed early.
  process.once("uncaughtException", (error) => process.exit(stumble(error)));
  const args = process.argv.slice(2);
  try {
    if (args.includes("--help") || args.includes("-h")) process.stdout.write(help);
    else process.exitCode = await command(args);
  } catch (error) {
    process.exitCode = stumble(error);
  }
}
