// Descriptions of a search sent through a client.
import { describe, expect, it } from "vitest";
import { logIndex, term } from "../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import type { UserSearch } from "../../../../src/model/protocol/requests/receipt.ts";
import {
  describeSearchOutcome,
  describeSearchQuality,
  describeSearchRouting,
} from "../../../../src/view/narration/search/clientSearchText.ts";
import { c1, r1, r2, r3 } from "../../../support/frameBuilders.ts";

const at = (index: number) => ({ term: term(2), logIndex: logIndex(index) });

function anAskedSearch(parts: Partial<UserSearch> = {}): UserSearch {
  return {
    requestId: 7,
    clientId: c1,
    k: 2,
    policy: "any",
    kind: "led",
    startedAt: seconds(5),
    outcome: "answered",
    sentTo: [r1],
    coordinator: undefined,
    parts: [],
    quorumSize: 1,
    waitedFor: undefined,
    answeredBy: r1,
    appliedTo: at(52),
    latency: millis(22),
    recall: 1,
    neighbours: [
      { id: "a", name: "Fern mug", score: 0.5, fault: undefined },
      { id: "b", name: "Oak bowl", score: 0.5, fault: undefined },
    ],
    missing: [],
    ...parts,
  };
}

const quorum = { policy: "quorum", quorumSize: 2, coordinator: r1, answeredBy: r3 } as const;
const parts = [
  { replicaId: r1, lastLogVersion: at(52), applied: undefined },
  { replicaId: r3, lastLogVersion: at(52), applied: at(52) },
];

describe("describing a client's search", () => {
  it("gives the answering replica, the latency and the recall", () => {
    const search = anAskedSearch();
    expect(describeSearchOutcome(search)).toBe("r1 answered with 2 neighbours after 22 ms.");
    expect(describeSearchRouting(search)).toBe(
      "c1 asked r1. r1 answered from its local data, and had applied entry 52 of term 2.",
    );
    expect(describeSearchQuality(search)).toBe("Correct: recall 100% at the time of the search.");
    const incomplete = { ...search, recall: 0.8 };
    expect(describeSearchQuality(incomplete)).toBe("Inexact: recall 80% at the time of the search.");
  });

  it("lists the quorum and explains which replica answered", () => {
    expect(describeSearchRouting(anAskedSearch({ ...quorum, parts }))).toBe(
      "r1 asked all replicas; the first 2 to reply were r1 and r3. r3 was the most up to date, so it answered.",
    );
    expect(describeSearchRouting(anAskedSearch({ ...quorum, parts, waitedFor: at(53) }))).toBe(
      "r1 asked all replicas; the first 2 to reply were r1 and r3. None of them had applied entry 53 of term 2, which was already in a log, so they waited; r3 was first.",
    );
  });

  it("reports an incomplete quorum", () => {
    const search = anAskedSearch({ ...quorum, outcome: "unanswered", answeredBy: undefined, parts: parts.slice(0, 1) });
    expect(describeSearchOutcome(search)).toBe("c1 got no answer.");
    expect(describeSearchRouting(search)).toBe("r1 asked all replicas and needed 2 replies, but only r1 replied.");
    expect(describeSearchQuality(search)).toBe("");
  });

  it("counts each kind of wrong result", () => {
    const search = anAskedSearch({
      recall: 0.5,
      sentTo: [r2, r1],
      neighbours: [
        { id: "a", name: "Fern mug", score: 0.5, fault: "ghost" },
        { id: "b", name: "Oak bowl", score: 0.5, fault: "outdated" },
      ],
      missing: [{ id: "c", name: "Tin cup", score: 0.5, fault: "missing" }],
    });
    expect(describeSearchQuality(search)).toBe(
      "Stale: 1 missing, 1 stale version, 1 deleted; recall 50% at the time of the search.",
    );
    expect(describeSearchRouting(search)).toMatch(/^c1 asked r2 and r1, one after the other\./);
  });

  it("describes pending, skipped and empty searches", () => {
    expect(describeSearchOutcome(anAskedSearch({ outcome: "pending", answeredBy: undefined }))).toBe(
      "c1 is waiting for an answer.",
    );
    expect(describeSearchOutcome(anAskedSearch({ outcome: "skipped", answeredBy: undefined }))).toMatch(
      /skipped the search/,
    );
    expect(describeSearchOutcome(anAskedSearch({ outcome: "empty", neighbours: [] }))).toBe(
      "r1 answered with nothing after 22 ms.",
    );
  });
});
