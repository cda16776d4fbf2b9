/** A program that kills the processes of its own pool, and prints the outcome of each job. */
import { ChildProcess } from "node:child_process";
import { subscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { assertDefined } from "../../src/base/assert.ts";
import { errorMessage } from "../../src/base/formatText.ts";
import { type ProcessPool, withProcessPool } from "../../src/cli/processPool.ts";

const children: ChildProcess[] = [];
subscribe("child_process", (message) => {
  if (message instanceof Object && "process" in message && message.process instanceof ChildProcess)
    children.push(message.process);
});

async function killNewestChild(): Promise<void> {
  const child = assertDefined(children.at(-1), "a child process");
  child.kill("SIGKILL");
  await Promise.all([once(child, "exit"), once(child, "disconnect")]);
}

await withProcessPool(async (pool: ProcessPool<"drill">) => {
  const runJob = (): Promise<void> =>
    pool.run({ kind: "drill", task: { kind: "sequence", setup: { cluster: { leader: "r1" } }, steps: [] } }).then(
      ({ kind }) => console.log(`${kind} from process ${children.length}`),
      (error: unknown) => console.log(errorMessage(error)),
    );
  await Promise.all([runJob(), killNewestChild()]);
  await runJob();
  await killNewestChild();
  await runJob();
});
