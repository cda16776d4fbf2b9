// The simulator's results for every recorded cell. Computing them takes minutes, so `npm run docs:generate` saves them
// in simulatedCells.json. The scores come from that file, and the tests hold the file to the simulator.

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import type { CellPrediction } from "./predictCell.ts";
import { listRecordingNames, nameCell, type RecordedCell, type Recording, readRecording } from "./recording.ts";
import { simulateCell } from "./scoreRecording.ts";

export const SIMULATED_CELLS_FILE = new URL("simulatedCells.json", import.meta.url);

interface SimulatedCell {
  /** A digest of the result with one seed and the first run's times, which shows a change of the simulator cheaply. */
  readonly firstSeed: string;
  readonly allSeeds: CellPrediction;
}

export type SimulatedCells = Readonly<Record<string, SimulatedCell>>;

function identify(recording: Recording, cell: RecordedCell): string {
  return `${recording.name}: ${nameCell(cell)}`;
}

function digestFirstSeed(recording: Recording, cell: RecordedCell): string {
  return createHash("sha256")
    .update(JSON.stringify(simulateCell(recording, { ...cell, runs: cell.runs.slice(0, 1) }, 1)))
    .digest("hex")
    .slice(0, 12);
}

/** One line for each cell, so that a diff shows which cells have moved. */
export function renderSimulatedCells(): string {
  const lines = listRecordingNames()
    .map(readRecording)
    .flatMap((recording) =>
      recording.cells.map((cell) => {
        const simulated = { firstSeed: digestFirstSeed(recording, cell), allSeeds: simulateCell(recording, cell) };
        return `${JSON.stringify(identify(recording, cell))}: ${JSON.stringify(simulated)}`;
      }),
    );
  return `{\n${lines.join(",\n")}\n}\n`;
}

export function readSimulatedCells(): SimulatedCells {
  return JSON.parse(readFileSync(SIMULATED_CELLS_FILE, "utf8"));
}

export function findSimulatedCell(saved: SimulatedCells, recording: Recording, cell: RecordedCell): SimulatedCell {
  const found = saved[identify(recording, cell)];
  if (found === undefined) throw new Error(`${identify(recording, cell)} is new. Run npm run docs:generate -- scores.`);
  return found;
}

/** The cells of the recording for which the simulator no longer gives the saved result. */
export function listOutdatedCells(
  saved: SimulatedCells,
  recording: Recording,
  seeds: keyof SimulatedCell,
): readonly string[] {
  const isOutdated = (cell: RecordedCell): boolean => {
    const today = seeds === "firstSeed" ? digestFirstSeed(recording, cell) : simulateCell(recording, cell);
    return !isDeepStrictEqual(JSON.parse(JSON.stringify(today)), findSimulatedCell(saved, recording, cell)[seeds]);
  };
  return recording.cells.filter(isOutdated).map((cell) => identify(recording, cell));
}
