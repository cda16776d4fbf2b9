// Runs one step of a suite as a child process. It is killed only after prolonged silence, so a slow machine does not
// fail the step.

import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { StepExit } from "./stepOutcome.ts";

export interface NpmOptions {
  readonly folder: string;
  readonly environment: Readonly<Record<string, string>>;
  /** Receives each line of stdout and stderr. */
  readonly printLine: (line: string) => void;
  /** The process counts as hung after this many minutes without output. */
  readonly silentMinutes: number;
}

/** The functions that end the running processes. */
const running = new Set<() => void>();

export function endAllProcesses(): void {
  for (const end of running) end();
}

export function runNpm(args: readonly string[], options: NpmOptions): Promise<StepExit> {
  const { folder, environment, printLine, silentMinutes } = options;
  const onWindows = process.platform === "win32";
  // npm sets this for its scripts. Otherwise npm is looked up on PATH.
  const itself = process.env.npm_execpath;
  const [command, first] = itself === undefined ? ["npm", []] : [process.execPath, [itself]];
  return new Promise((resolve) => {
    const child = spawn(command, [...first, ...args], {
      cwd: folder,
      env: { ...process.env, ...environment },
      stdio: ["ignore", "pipe", "pipe"],
      shell: onWindows && itself === undefined,
      // Use a separate process group, so that its children can be killed with it.
      detached: !onWindows,
    });
    let mishap: string | undefined;
    const end = () => {
      if (child.pid === undefined) return;
      try {
        process.kill(onWindows ? child.pid : -child.pid, "SIGKILL");
      } catch {
        // Already gone.
      }
    };
    const silence = setTimeout(() => {
      mishap = `ended after ${silentMinutes} minutes without a word`;
      end();
    }, silentMinutes * 60_000);
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", () => silence.refresh());
      createInterface({ input: stream, crlfDelay: Number.POSITIVE_INFINITY }).on("line", printLine);
    }
    running.add(end);
    const settle = (ending: StepExit) => {
      clearTimeout(silence);
      running.delete(end);
      resolve(mishap === undefined ? ending : { ...ending, mishap });
    };
    child.once("error", (error) => settle({ exitCode: null, mishap: `could not be started: ${error.message}` }));
    child.once("close", (exitCode) => settle({ exitCode }));
  });
}
