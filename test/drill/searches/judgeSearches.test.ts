// The judge gets hand-written records here, as it would from real servers.
import { describe, expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { judgeItem } from "../../../src/drill/searches/judgeItems.ts";
import { judgeSearches } from "../../../src/drill/searches/judgeSearches.ts";
import type { SearchConditions } from "../../../src/drill/searches/searchTypes.ts";
import {
  INITIAL_VERSION,
  type SearchRecords,
  type WriteRecord,
} from "../../../src/model/protocol/search/searchRecords.ts";

const CONDITIONS: SearchConditions = {
  repairAt: seconds(20),
  faultLength: seconds(10),
  grace: seconds(2),
  clientTimeout: seconds(2),
  searchInterval: seconds(1),
  clients: ["c1", "c2"],
  isolatedClients: [],
};

function write(version: string, sent: number, acknowledged: number | null, isLost = false): WriteRecord {
  const acknowledgedAt = acknowledged === null ? null : seconds(acknowledged);
  return { version, isDelete: version === "delete", sentAt: seconds(sent), acknowledgedAt, isLost };
}

/** One item on two replicas, probed from 10 s to 30 s. The replica r1 always shows the initial version. */
function record(
  showOnR2: (at: number) => string | null,
  writes: WriteRecord[] = [],
  cutOffFrom: string[] = [],
): SearchRecords {
  const probes = Array.from({ length: 40 }, (_, index) => 10.25 + index / 2).map((at) => {
    const replicas = [
      { replica: "r1", member: "r1", state: "answered", cutOffFrom: [], versions: [INITIAL_VERSION] },
      { replica: "r2", member: "r2", state: "answered", cutOffFrom, versions: [showOnR2(at)] },
    ] as const;
    return { at: seconds(at), shards: [{ items: [0], replicas }] };
  });
  return { items: [[{ id: "a", isInitial: true, writes }]], probes, probeInterval: seconds(0.5), searches: [] };
}

const lack = (from: number, to: number) => (at: number) => (at > from && at < to ? null : INITIAL_VERSION);

it.each([
  ["an initial item is always due", [], null, "missing"],
  ["an update is due after the grace", [write("v1", 7, 8)], INITIAL_VERSION, "outdated"],
  ["an update is not due before", [write("v1", 7, 8.1)], INITIAL_VERSION, undefined],
  ["a deleted item must not return", [write("v1", 1, 2), write("delete", 3, 4)], "v1", "deleted"],
  ["a deleted item is not missing", [write("delete", 3, 4)], null, undefined],
  ["an item that was inserted again is due", [write("delete", 1, 2), write("v1", 3, 4)], null, "missing"],
  ["a newer write is acceptable", [write("v1", 1, 2), write("v2", 9, 11)], "v2", undefined],
  ["a concurrent write is acceptable", [write("v1", 1, 3), write("v2", 2, 4)], "v1", undefined],
  ["an unacknowledged write is acceptable", [write("v1", 1, null), write("v2", 2, 4)], "v1", undefined],
  ["a delete that is yet to be sent excuses nothing", [write("delete", 11, 12)], null, "missing"],
  ["a lost write is never due", [write("v1", 1, 2, true)], INITIAL_VERSION, undefined],
] as const)("%s", (_, writes, shown, flaw) => {
  expect(judgeItem({ id: "a", isInitial: true, writes }, shown, seconds(10), seconds(8))).toBe(flaw);
});

describe("wrong answers", () => {
  it("count in all, and agreement counts from the repair", () => {
    const verdict = judgeSearches(JSON.parse(JSON.stringify(record(lack(15, 23)))), CONDITIONS);
    expect(verdict).toMatchObject({
      wrongSeconds: 8,
      agreementSeconds: 3,
      worstAnswer: { missing: 1, deleted: 0, outdated: 0, expected: 1 },
      example: { replica: "r2", itemId: "a", flaw: "missing" },
      spans: [
        { member: "r1", state: "correct", from: seconds(10), to: null },
        { member: "r2", state: "correct" },
        { member: "r2", state: "wrong", from: seconds(15), to: seconds(23) },
        { member: "r2", state: "correct", to: null },
      ],
    });
  });

  it("are endless if the last probe has them", () => {
    expect(judgeSearches(record(lack(15, 99)), CONDITIONS)).toMatchObject({
      wrongSeconds: null,
      agreementSeconds: null,
    });
  });

  it.each([
    [0.5, 2, 0],
    [1, 2, 1],
    [1.5, 3, 0],
    [2, 3, 2],
  ])("of %d s with a grace of %d s count as %d s", (length, grace, counted) => {
    const verdict = judgeSearches(record(lack(20, 20 + length)), { ...CONDITIONS, grace: seconds(grace) });
    expect(verdict).toMatchObject({ wrongSeconds: counted, agreementSeconds: counted });
  });

  it.each([
    ["c2", true],
    ["c1", false],
  ])("out of reach of %s are for isolated clients only: %s", (client, onlyIsolated) => {
    const verdict = judgeSearches(record(lack(12, 20), [], [client]), { ...CONDITIONS, isolatedClients: ["c1"] });
    expect(verdict).toMatchObject({ wrongSeconds: 8, onlyIsolated });
  });

  it("do not include an unacknowledged write, which still makes the replicas differ", () => {
    const verdict = judgeSearches(
      record(() => "v1", [write("v1", 9, null)]),
      CONDITIONS,
    );
    expect(verdict).toMatchObject({ wrongSeconds: 0, agreementSeconds: null });
  });
});

describe("the search outage", () => {
  function judge(from: number, to: number, { isLate = false, isolatedClients = [""] } = {}) {
    const searches = Array.from({ length: 30 }).flatMap((_, at) =>
      CONDITIONS.clients.map((client) => {
        const fails = client === "c1" ? at >= from && at < to : at === 10;
        const endedAt = seconds(at + (fails && isLate ? 2.1 : 0.1));
        return { client, startedAt: seconds(at), endedAt, isComplete: isLate || !fails };
      }),
    );
    const { outageSeconds, recovery } = judgeSearches(
      { ...record(lack(0, 0)), searches },
      { ...CONDITIONS, isolatedClients },
    );
    return [outageSeconds, recovery];
  }

  it("is the worst client's", () => expect(judge(10, 14)).toEqual([4, "alone"]));
  it("includes late answers", () => expect(judge(10, 14, { isLate: true })).toEqual([4, "alone"]));
  it("leaves out isolated clients", () => expect(judge(10, 30, { isolatedClients: ["c1"] })).toEqual([1, "alone"]));
  it("has no end if the last search fails", () => expect(judge(10, 30)).toEqual([20, "never"]));
  it("lasts until the repair if the fault's last 40% has no answer", () => {
    expect([judge(16, 20), judge(17, 20)]).toEqual([
      [4, "afterRepair"],
      [3, "alone"],
    ]);
  });
});
