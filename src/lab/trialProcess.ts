/** A child process of `processes.ts`: it runs the trials of each piece that it receives, until its parent disconnects. */
import { Worker } from "node:worker_threads";
import { installFastestKernel } from "../host/kernel.ts";
import { experimentNamed } from "./experiments/catalogue.ts";
import type { OpenedExperiment, Trial } from "./experiments/experiment.ts";
import type { Piece } from "./pieces.ts";

/** A process gets pieces of only one experiment, so the experiment's files are read once. */
let opened: OpenedExperiment | undefined;

async function run({ order, position, firstSeed, count }: Piece): Promise<readonly Trial[]> {
  opened ??= await experimentNamed(order.experiment).open(order.flags, order.subject);
  const one = opened.cases[position];
  if (one === undefined) throw new Error(`${order.experiment} has no case ${position}`);
  return Array.from({ length: count }, (_, at) => one.trial(firstSeed + at));
}

/**
 * Ends this process in the middle of a trial if its parent is gone, however that ended: then the standard input closes.
 * A thread of its own has to watch it, since a trial keeps this one busy.
 */
const watching = `
  const input = new (require("node:net").Socket)({ fd: 0 });
  input.resume().once("close", () => process.kill(process.pid, "SIGKILL"));
`;
new Worker(watching, { eval: true }).unref();

installFastestKernel();
process.on("message", async (piece: Piece) => {
  process.send?.(await run(piece));
});
