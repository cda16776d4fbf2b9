/** Runs the trials of experiments and drills in one child process per core. */
import { type ChildProcess, fork } from "node:child_process";
import { availableParallelism } from "node:os";
import { extname, join } from "node:path";
import { type PoolWorker, WorkerPool } from "../host/workerPool.ts";
import { packEmbeddedTables } from "./embeddedTables.ts";
import type { Job, JobReply, JobResults } from "./trialMessages.ts";

// In the package, the bundled script of the child process is in the same folder as this one.
const CHILD_SCRIPT = join(import.meta.dirname, `trialProcess${extname(import.meta.filename)}`);

export type ProcessPool<Kind extends Job["kind"]> = WorkerPool<Job & { readonly kind: Kind }, JobResults[Kind]>;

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

function startChild<Result>(): PoolWorker<Job, Result> {
  // The pipe tells a child process when this one is gone.
  const child = fork(CHILD_SCRIPT, [], { stdio: ["pipe", "ignore", "inherit", "ipc"] });
  for (const table of packEmbeddedTables()) child.send(table);
  return { run: (job) => runInChild(child, job), isAlive: () => child.connected, end: () => child.kill("SIGKILL") };
}

/**
 * Gives `work` a pool whose processes start on demand. When `work` ends or fails, the processes are killed and the
 * waiting jobs are rejected. If this process dies instead, its children notice and exit.
 */
export async function withProcessPool<Kind extends Job["kind"], Result>(
  work: (pool: ProcessPool<Kind>) => Promise<Result>,
): Promise<Result> {
  const pool = new WorkerPool<Job & { readonly kind: Kind }, JobResults[Kind]>(availableParallelism(), startChild);
  try {
    return await work(pool);
  } finally {
    pool.close();
  }
}
