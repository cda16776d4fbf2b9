/** Remembers the puzzles that a person has solved in this browser, each with the fewest moves. */
import { storageHere, storeHere } from "./storageHere.ts";

const KEY = "replicascope-puzzles";

/** The fewest moves by the name of the puzzle; empty when the browser stores nothing, or the stored text is invalid. */
export function solvedPuzzles(): ReadonlyMap<string, number> {
  try {
    const known: unknown = JSON.parse(storageHere()?.getItem(KEY) ?? "{}");
    return new Map(Object.entries(known ?? {}).filter(([, moves]) => Number.isInteger(moves)));
  } catch {
    return new Map();
  }
}

/** Remembers that the puzzle `name` was solved. Returns true if the browser has stored it. */
export function noteSolved(name: string, moves: number): boolean {
  const solved = solvedPuzzles();
  const fewest = Math.min(moves, solved.get(name) ?? moves);
  return storeHere(KEY, JSON.stringify({ ...Object.fromEntries(solved), [name]: fewest }));
}
