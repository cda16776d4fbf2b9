// One process of npm for a step of `npm test`. It is ended when it hangs, never because the machine is slow.

import { spawn } from "node:child_process";
import type { Ending } from "./stepOutcome.ts";

export interface NpmOptions {
  readonly folder: string;
  readonly environment: Readonly<Record<string, string>>;
  /** Receives all that the process prints. */
  readonly print: (text: string) => void;
  /** The process is taken to hang when it prints nothing for so many minutes. */
  readonly silentMinutes: number;
}

/** The functions that end the running processes. */
const running = new Set<() => void>();

export function endAllProcesses(): void {
  for (const end of running) end();
}

export function runNpm(args: readonly string[], options: NpmOptions): Promise<Ending> {
  const { folder, environment, print, silentMinutes } = options;
  const onWindows = process.platform === "win32";
  // npm tells its scripts where it is; run by hand, the shell finds it.
  const itself = process.env.npm_execpath;
  const [command, first] = itself === undefined ? ["npm", []] : [process.execPath, [itself]];
  return new Promise((resolve) => {
    const child = spawn(command, [...first, ...args], {
      cwd: folder,
      env: { ...process.env, ...environment },
      stdio: ["ignore", "pipe", "pipe"],
      shell: onWindows && itself === undefined,
      // A process group of its own, so that what it started ends with it.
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
      stream.setEncoding("utf8").on("data", (text: string) => {
        silence.refresh();
        print(text);
      });
    }
    running.add(end);
    const settle = (ending: Ending) => {
      clearTimeout(silence);
      running.delete(end);
      resolve(mishap === undefined ? ending : { ...ending, mishap });
    };
    child.once("error", (error) => settle({ exitCode: null, mishap: `could not be started: ${error.message}` }));
    child.once("close", (exitCode) => settle({ exitCode }));
  });
}
