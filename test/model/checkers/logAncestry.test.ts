// Deduces which entries a snapshot includes from each leader's log at its election.
import { describe, expect, it } from "vitest";
import { logIndex, term } from "../../../src/base/ids.ts";
import { LogAncestry } from "../../../src/model/checkers/logAncestry.ts";
import type { Version } from "../../../src/model/protocol/item.ts";
import { anEntry, aSnapshot } from "../../support/replicaBuilders.ts";

function version(ofTerm: number, index: number): Version {
  return { term: term(ofTerm), logIndex: logIndex(index) };
}

/** Term 1 writes 1 to 20; the leader of term 2 has 10 of them and writes 11 to 15; that of term 3 has 20 of term 1. */
function threeTerms(): LogAncestry {
  const lineage = new LogAncestry();
  lineage.recordElection(term(1), version(0, 0));
  lineage.recordElection(term(2), version(1, 10));
  lineage.recordElection(term(3), version(1, 20));
  return lineage;
}

describe("a snapshot's ancestry", () => {
  it.each([
    ["an entry of its own term", aSnapshot(2, 15), version(2, 11), true],
    ["an entry of an earlier term that its leader had", aSnapshot(2, 15), version(1, 10), true],
    ["none that its leader lacked", aSnapshot(2, 15), version(1, 11), false],
    ["none of a term that another leader has overwritten", aSnapshot(3, 30), version(2, 11), false],
    ["none behind its end", aSnapshot(3, 30), version(3, 31), false],
    ["none of a later term", aSnapshot(1, 20), version(2, 11), false],
  ])("includes %s", (_, snapshot, entry, folds) => {
    expect(threeTerms().isFolded(snapshot, entry)).toBe(folds);
  });

  it("identifies the removed entries that were rolled back", () => {
    const removed = [anEntry(1, 10), anEntry(1, 11), anEntry(1, 12)];
    expect(threeTerms().undone(aSnapshot(2, 15), removed)).toEqual(removed.slice(1));
  });

  it("tolerates two elections in the same term", () => {
    const lineage = threeTerms();
    lineage.recordElection(term(2), version(1, 20));
    lineage.recordElection(term(4), version(4, 40));
    expect(lineage.isFolded(aSnapshot(2, 15), version(1, 11))).toBe(false);
    expect(lineage.isFolded(aSnapshot(4, 50), version(3, 25))).toBe(true);
  });
});
