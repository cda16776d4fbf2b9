/** Tells whether today's model repeats the history of a stored run, and says so if it may not. */

export type HistoryMatch = "same" | "other" | "unknown";

/** Compares the run hash at which a run was stored, if it has one, with the hash that its replay has there. */
export function compareHistory(storedHash: string | undefined, replayedHash: string | undefined): HistoryMatch {
  if (storedHash === undefined) return "unknown";
  return storedHash === replayedHash ? "same" : "other";
}

/** A sentence about the run as "It", or undefined if there is no reason to doubt its history. */
export function describeHistoryChange(match: HistoryMatch, isFromOlderModel: boolean): string | undefined {
  if (match === "same") return undefined;
  if (!isFromOlderModel) return match === "other" ? "It does not match the original." : undefined;
  return match === "other"
    ? "It was made with an older model, and its history now differs from the original."
    : "It was made with an older model and has no run hash, so it cannot be compared with the original.";
}
