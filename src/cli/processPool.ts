/** Runs the trials of experiments and drills in one child process per core, handing each process one job at a time. */
import { type ChildProcess, fork } from "node:child_process";
import { availableParallelism } from "node:os";
import { extname, join } from "node:path";
import type { Job, JobReply, JobResults } from "./trialMessages.ts";

// In the package, the bundled script of the child process is in the same folder as this one.
const CHILD_SCRIPT = join(import.meta.dirname, `trialProcess${extname(import.meta.filename)}`);

export interface ProcessPool {
  /** The number of jobs that run at once. Further jobs wait, and start in the order in which they arrived. */
  readonly capacity: number;
  /** A failed job does not give its process back, so its error must end the work. */
  run<Given extends Job>(job: Given): Promise<JobResults[Given["kind"]]>;
}

function runInChild<Result>(child: ChildProcess, job: Job): Promise<Result> {
  return new Promise((resolve, reject) => {
    const onExit = (code: number | null, signal: string | null): void =>
      reject(new Error(`a worker process exited unexpectedly with ${signal ?? `code ${code}`}`));
    child.once("exit", onExit).once("error", reject);
    child.once("message", (reply: JobReply<Result>) => {
      child.off("exit", onExit).off("error", reject);
      if (reply.ok) resolve(reply.result);
      else reject(Object.assign(new Error(reply.message), { stack: reply.stack }));
    });
    child.send(job);
  });
}

/**
 * Gives `work` a pool whose processes start on demand. When `work` ends or fails, the processes are killed and the
 * waiting jobs are dropped. If this process dies instead, its children notice and exit.
 */
export async function withProcessPool<Result>(work: (pool: ProcessPool) => Promise<Result>): Promise<Result> {
  const capacity = availableParallelism();
  const children: ChildProcess[] = [];
  const idle: ChildProcess[] = [];
  const waiting: ((child: ChildProcess) => void)[] = [];
  let isClosed = false;

  const acquire = (): ChildProcess | Promise<ChildProcess> => {
    if (isClosed) throw new Error("the process pool is closed");
    const free = idle.pop();
    if (free !== undefined) return free;
    if (children.length === capacity) return new Promise((resolve) => waiting.push(resolve));
    // The pipe tells a child process when this one is gone.
    const child = fork(CHILD_SCRIPT, [], { stdio: ["pipe", "ignore", "inherit", "ipc"] });
    children.push(child);
    return child;
  };

  const run: ProcessPool["run"] = async (job) => {
    const child = await acquire();
    const result = await runInChild<JobResults[(typeof job)["kind"]]>(child, job);
    const next = waiting.shift();
    if (next === undefined) idle.push(child);
    else next(child);
    return result;
  };

  try {
    return await work({ capacity, run });
  } finally {
    isClosed = true;
    waiting.length = 0;
    for (const child of children) child.kill("SIGKILL");
  }
}
