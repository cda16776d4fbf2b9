/** Error handling for every command. A failure prints one line to stderr and exits with code 2. */
import { debuglog } from "node:util";

/** Invalid arguments or input files. The message is shown to the user. */
export class InputError extends Error {
  override readonly name = "InputError";
}

const MAX_ERROR_LENGTH = 800;

/** Prints stack traces when NODE_DEBUG=replicascope is set. */
const debug = debuglog("replicascope");

/** Prints the problem on one line and returns the exit code. */
export function reportProblem(problem: string): 2 {
  const line = problem.trim().replace(/\s+/g, " ");
  console.error(line.length > MAX_ERROR_LENGTH ? `${line.slice(0, MAX_ERROR_LENGTH)}...` : line);
  return 2;
}

export function warn(warnings: readonly string[], toLines = (text: string): readonly string[] => [text]): void {
  for (const warning of warnings) console.error(toLines(`Warning: ${warning}`).join("\n"));
}

/** Reports the error that ends a command. Returns its exit code. */
function reportError(error: unknown): 2 {
  if (error instanceof InputError) return reportProblem(error.message);
  debug("%s", error instanceof Error ? error.stack : error);
  // System errors about files or ports already have clear messages.
  if (error instanceof Error && "syscall" in error) return reportProblem(error.message);
  return reportProblem(
    `Internal error: ${String(error)}. This is a bug in Replicascope. Set NODE_DEBUG=replicascope to see the stack trace.`,
  );
}

/**
 * Runs `command` with the process arguments and uses its result as the exit code. With `--help` or `-h`, prints `help`
 * instead.
 */
export async function runCommand(
  help: string,
  command: (args: readonly string[]) => number | Promise<number>,
): Promise<void> {
  // This handles errors outside the command's promise, such as an output that is closed early.
  process.once("uncaughtException", (error) => process.exit(reportError(error)));
  const args = process.argv.slice(2);
  try {
    if (args.includes("--help") || args.includes("-h")) process.stdout.write(help);
    else process.exitCode = await command(args);
  } catch (error) {
    process.exitCode = reportError(error);
  }
}
