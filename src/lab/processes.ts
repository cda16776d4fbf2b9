/** Spreads trials over all cores. Each child process runs this same code and gets one piece of work at a time. */
import { type ChildProcess, fork } from "node:child_process";
import { availableParallelism } from "node:os";
import { extname, join } from "node:path";
import type { Trial } from "./experiments/experiment.ts";
import type { Piece } from "./pieces.ts";

/** Largest number of seeds in a piece. With this many, sending the piece costs next to nothing. */
const LARGEST_PIECE = 20;
/** Smallest number of pieces for each process. With several small pieces no process waits long for the last one. */
const PIECES_EACH = 4;

/** Number of trials in each piece of work, if `trials` trials are spread over all cores. */
export function pieceSize(trials: number): number {
  return Math.max(1, Math.min(LARGEST_PIECE, Math.ceil(trials / (PIECES_EACH * availableParallelism()))));
}

// In the package, the bundled script of the child process is in the same folder as this one.
const child = join(import.meta.dirname, `trialProcess${extname(import.meta.filename)}`);

function runPiece(process: ChildProcess, piece: Piece): Promise<readonly Trial[]> {
  return new Promise((resolve, reject) => {
    const ended = (code: number | null) => reject(new Error(`a process of the experiment ended with ${code}`));
    process.once("exit", ended);
    process.once("message", (trials: readonly Trial[]) => {
      process.off("exit", ended);
      resolve(trials);
    });
    process.send(piece);
  });
}

/** Runs all pieces and returns their trials in order. `progress` is called with the number of finished trials. */
export async function runPieces(
  pieces: readonly Piece[],
  progress: (trials: number) => void,
): Promise<readonly Trial[]> {
  const done: (readonly Trial[])[] = [];
  // All processes take from this one iterator.
  const waiting = pieces.entries();
  let trials = 0;
  const work = async () => {
    // The pipe tells a child process when this one is gone.
    const process = fork(child, [], { stdio: ["pipe", "ignore", "inherit", "ipc"] });
    try {
      for (const [at, piece] of waiting) {
        done[at] = await runPiece(process, piece);
        trials += piece.count;
        progress(trials);
      }
    } finally {
      process.disconnect();
    }
  };
  const processes = Math.max(1, Math.min(availableParallelism(), pieces.length));
  await Promise.all(Array.from({ length: processes }, work));
  return done.flat();
}
