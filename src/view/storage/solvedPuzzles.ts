/** Stores the puzzles that the user has solved, with the best move count for each. */
import { tryLocalStorage, trySetLocalItem } from "./safeLocalStorage.ts";

const STORAGE_KEY = "replicascope-puzzles";

/** The fewest moves by the name of the puzzle; empty when the browser stores nothing, or the stored text is invalid. */
export function loadSolvedPuzzles(): ReadonlyMap<string, number> {
  try {
    const stored: unknown = JSON.parse(tryLocalStorage()?.getItem(STORAGE_KEY) ?? "{}");
    return new Map(Object.entries(stored ?? {}).filter(([, moves]) => Number.isInteger(moves)));
  } catch {
    return new Map();
  }
}

/** Remembers that the puzzle `name` was solved. Returns true if the browser has stored it. */
export function saveSolvedPuzzle(name: string, moves: number): boolean {
  const solvedPuzzles = loadSolvedPuzzles();
  const fewest = Math.min(moves, solvedPuzzles.get(name) ?? moves);
  return trySetLocalItem(STORAGE_KEY, JSON.stringify({ ...Object.fromEntries(solvedPuzzles), [name]: fewest }));
}
