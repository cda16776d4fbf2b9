// Ends the command when npm is killed. SIGKILL cannot be passed on, so the batch would otherwise carry on unseen.
import { readFileSync } from "node:fs";

const CHECK_INTERVAL_MS = 500;

/** npm starts a script through a shell, which may stay in between. Undefined if the parent is no such shell. */
function findShellParent(): string | undefined {
  const status = readFileSync(`/proc/${process.ppid}/status`, "utf8");
  const isNpmShell = process.env.npm_lifecycle_event !== undefined && /^Name:\s+(ba|da)?sh$/m.test(status);
  return isNpmShell ? status.match(/^PPid:\s+(\d+)$/m)?.[1] : undefined;
}

/** An orphan gets a new parent. When the command exits, the channels to its runs close, and the runs end. */
export function exitWithParent(): void {
  const [parent, shellParent] = [process.ppid, findShellParent()];
  setInterval(() => {
    if (process.ppid !== parent || findShellParent() !== shellParent) process.exit(1);
  }, CHECK_INTERVAL_MS).unref();
}
