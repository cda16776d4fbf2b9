/** The child process of `processPool.ts`. It runs jobs until its parent ends it or dies. */
import { Worker } from "node:worker_threads";
import { errorMessage } from "../base/formatText.ts";
import { runTrial } from "../drill/runTrial.ts";
import { installFastestKernel } from "../host/kernel.ts";
import { installBundledWordVectors } from "./bundledWordVectors.ts";
import { receiveEmbeddedTable, type TableMessage } from "./embeddedTables.ts";
import type { PreparedExperiment, Trial } from "./experiments/experiment.ts";
import { getExperiment } from "./experiments/registry.ts";
import type { Job, JobReply, JobResults, TrialBatch } from "./trialMessages.ts";

/** All batches belong to one experiment, so its files are read only once. */
let prepared: PreparedExperiment | undefined;

async function runBatch({ spec, position, firstSeed, count }: TrialBatch): Promise<readonly Trial[]> {
  prepared ??= await getExperiment(spec.experiment).open(spec.flags, spec.subject);
  const experimentCase = prepared.cases[position];
  if (experimentCase === undefined) throw new Error(`${spec.experiment} has no case ${position}`);
  return Array.from({ length: count }, (_, index) => experimentCase.trial(firstSeed + index));
}

async function runJob(job: Job): Promise<JobReply<JobResults[Job["kind"]]>> {
  try {
    return { ok: true, result: job.kind === "drill" ? runTrial(job.task) : await runBatch(job.batch) };
  } catch (error) {
    return { ok: false, message: errorMessage(error), stack: error instanceof Error ? error.stack : undefined };
  }
}

/**
 * Kills this process when stdin closes, which means that the parent has died. It needs its own thread because a trial
 * blocks the main one.
 */
const parentWatchdogSource = `
  const input = new (require("node:net").Socket)({ fd: 0 });
  input.resume().once("close", () => process.kill(process.pid, "SIGKILL"));
`;
new Worker(parentWatchdogSource, { eval: true }).unref();

installBundledWordVectors();
installFastestKernel();
process.on("message", async (message: Job | TableMessage) => {
  if (message.kind === "table") receiveEmbeddedTable(message);
  else process.send?.(await runJob(message));
});
