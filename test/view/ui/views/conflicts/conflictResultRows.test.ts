// Tests which search results the conflict view shows, and how it shortens descriptions.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { conflictsIn } from "../../../../../src/model/observers/leaderless/conflictOutcomes.ts";
import type { ItemPayload } from "../../../../../src/model/protocol/item.ts";
import { selectResultRows, stripSharedSentences } from "../../../../../src/view/ui/views/conflicts/resultRows.ts";
import { runPartitionedWorkload } from "../../../../support/divergedClusters.ts";

const conflict = assertDefined(conflictsIn(runPartitionedWorkload(1, "lastWrite").state).selected, "a conflict");
const both = assertDefined(
  conflict.outcomes.find(({ rule }) => rule === "siblings"),
  "both",
);

/** The rows shown when the conflicting item has rank `place`, or is not found. */
function withItemAt(place: number | undefined) {
  const [answer = []] = both.answers;
  const own = assertDefined(answer[0], "the item itself");
  const others = answer.slice(2).map((found, at) => ({ ...found, id: `other-${at}` }));
  const filler = Array.from({ length: 5 }, (_, at) => ({ ...assertDefined(others[0], "another"), id: `more-${at}` }));
  const made = place === undefined ? filler : filler.with(place - 1, own);
  return selectResultRows(conflict, { ...both, answers: [made] }, 0).map((row) => [row.rank, row.text]);
}

describe("selectResultRows", () => {
  it("shows the top results when the item is among them", () => {
    expect(withItemAt(1)).toEqual([
      [1, 0],
      [2, undefined],
      [3, undefined],
    ]);
  });

  it("shows the item last when it ranks below the visible rows", () => {
    expect(withItemAt(5)).toEqual([
      [1, undefined],
      [2, undefined],
      [5, 0],
    ]);
  });

  it("shows a placeholder first when the item is not found", () => {
    expect(withItemAt(undefined)).toEqual([
      [undefined, 0],
      [1, undefined],
      [2, undefined],
    ]);
  });
});

describe("stripSharedSentences", () => {
  const saying = (description: string): ItemPayload => ({
    ...{ kind: "product", name: "Tent", category: "", priceCents: 1 },
    description,
  });

  it("drops the opening sentences that both versions share", () => {
    const [cheap, renewed] = [saying("Light. For two. Now reduced"), saying("Light. For two. New: pegs")];
    expect(stripSharedSentences(cheap, [cheap, renewed])).toBe("… Now reduced");
    expect(stripSharedSentences(renewed, [cheap, renewed])).toBe("… New: pegs");
  });

  it("keeps the full text if the versions start differently or it is a prefix of the other", () => {
    const [short, long] = [saying("Light"), saying("Light. New: pegs")];
    expect(stripSharedSentences(short, [short, long])).toBe("Light");
    expect(stripSharedSentences(long, [short, long])).toBe("Light. New: pegs");
    expect(stripSharedSentences(saying("Warm"), [saying("Cold")])).toBe("Warm");
  });
});
