// Starts one run in new user, network, mount, IPC and process namespaces.
import { spawn } from "node:child_process";
import { closeSync, mkdirSync, openSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { RunMessage, RunPlan, RunResult } from "./layout.ts";
import { searchPath } from "./programs.ts";
import { MAX_RUN_SECONDS } from "./workload.ts";

export const NAMESPACE_FLAGS: readonly string[] =
  "--user --map-root-user --net --mount --ipc --pid --fork --mount-proc --kill-child".split(" ");

/** The shell stays as process 1 and reaps orphans. Patroni would take an unreaped PostgreSQL for a running one. */
const UNDER_SHELL = ["sh", "-c", '"$@"; exit $?', "sh"];
const TRIAL_PROCESS = fileURLToPath(new URL("trialProcess.ts", import.meta.url));

export interface Launch {
  readonly plan: RunPlan;
  /** Emptied first. */
  readonly logFolder: string;
  /** Called when the cluster is up, and the clients begin. */
  readonly onStarted: () => void;
  readonly signal: AbortSignal;
}

export function launchTrial({ plan, logFolder, onStarted, signal }: Launch): Promise<RunResult> {
  rmSync(logFolder, { recursive: true, force: true });
  mkdirSync(logFolder, { recursive: true });
  const log = openSync(join(logFolder, "rig.log"), "w");
  const node = [process.execPath, "--import", import.meta.resolve("tsx"), TRIAL_PROCESS];
  const child = spawn("unshare", [...NAMESPACE_FLAGS, ...UNDER_SHELL, ...node], {
    // Inside the namespace, tsx takes itself for root, and could not write to the real root's cache.
    env: { PATH: searchPath(), TMPDIR: dirname(logFolder) },
    detached: true,
    stdio: ["ignore", log, log, "ipc"],
    signal,
    killSignal: "SIGKILL",
  });
  closeSync(log);
  const deadline = setTimeout(() => child.kill("SIGKILL"), 1_000 * MAX_RUN_SECONDS).unref();
  return new Promise((resolve, reject) => {
    let last: RunMessage | undefined;
    child.on("message", (message: RunMessage) => {
      last = message;
      if (message.kind === "loaded") child.send({ plan, logFolder });
      if (message.kind === "started") onStarted();
    });
    child.once("error", reject);
    child.once("close", () => {
      clearTimeout(deadline);
      if (last?.kind === "finished") return resolve(last.result);
      const ended = child.killed ? `The run took more than ${MAX_RUN_SECONDS} s.` : "The run ended without a result.";
      reject(new Error(last?.kind === "failed" ? last.problem : ended));
    });
  });
}
