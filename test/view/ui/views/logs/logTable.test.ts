// The diagram of the logs, built from the frames of the lessons that use it.
import { expect, it } from "vitest";
import { logIndex, replicaId, term } from "../../../../../src/base/ids.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import { buildLogTable, describeLogRow, MAX_LOG_COLUMNS } from "../../../../../src/view/ui/views/logs/logTable.ts";
import { aFrame, aReplica } from "../../../../support/frameBuilders.ts";
import { lessonNamed, lessonStops } from "../../../../support/lessonStops.ts";

/** The terms in each row, with a question mark after uncommitted entries. */
function drawRows(frame: Frame): readonly string[] {
  return buildLogTable(frame).rows.map(({ cells }) =>
    cells.flatMap((cell) => ("term" in cell ? `${cell.term}${cell.kind === "committed" ? "" : "?"}` : [])).join(" "),
  );
}

it("shows each rejection, the newest leader's nextIndex and the truncation", async () => {
  const { stopAt } = await lessonStops(lessonNamed("log-repair"));
  const describeR2 = async (...stop: Parameters<typeof stopAt>) =>
    buildLogTable((await stopAt(...stop)).frame).rows.map(describeLogRow)[1];
  expect(await describeR2(2, "said")).toBe(
    "r2: leader, term 2, isolated. Entries 1 to 3: term 1, committed. Entry 4: term 2, committed. " +
      "Entries 5 to 7: term 2, uncommitted. The leader’s nextIndex is 10.",
  );
  expect(await describeR2(3, "said")).toMatch(/^r2: follower, term 4, rejects\..* is 10\.$/);
  expect(await describeR2(4, "asking")).toMatch(/^r2: follower, term 4\..* is 8\.$/);
  expect(await describeR2(4, "answered")).toMatch(/rejects\..* is 8\.$/);
  expect(await describeR2(5, "asking")).toMatch(/uncommitted.* is 4\.$/);
  expect(await describeR2(5, "answered")).toContain("Entry 4: term 2, committed. Entries 5 to 9: term 3, committed.");
  expect(await describeR2(5, "answered")).toContain("Entries 5 to 7: term 2, deleted.");
  expect(await describeR2(5, "asking")).not.toContain("deleted");
});

it("does not advance nextIndex past entries that no follower has confirmed", async () => {
  const { stopAt } = await lessonStops(lessonNamed("log-repair"));
  const { rows } = buildLogTable((await stopAt(1, "said")).frame);
  expect(rows.map(({ nextIndex }) => nextIndex)).toEqual([5, undefined, 5]);
});

it("draws panels (a) to (d) of Figure 8", async () => {
  const { stopAt } = await lessonStops(lessonNamed("earlier-term"));
  expect(drawRows((await stopAt(1, "said")).frame)).toEqual(["1 2?", "1 2?", "1", "1", "1"]);
  expect(drawRows((await stopAt(2, "said")).frame)).toEqual(["1 2?", "1 2?", "1", "1", "1 3?"]);
  expect(drawRows((await stopAt(3, "asking")).frame)).toEqual(["1 2? 4?", "1 2?", "1 2?", "1", "1 3?"]);
  const { frame } = await stopAt(3, "answered");
  expect(drawRows(frame)).toEqual(["1 2? 4?", "1 3?", "1 3?", "1 3?", "1 3? 5?"]);
  const { rows } = buildLogTable(frame);
  expect(rows[0]?.role).toBe("down");
  expect(rows.map(({ cells }) => cells[1]?.deletedTerm)).toEqual([undefined, 2, 2, undefined, undefined]);
});

it("shortens a long log, and keeps columns for deleted entries beyond its end", () => {
  const deletedRanges = [{ term: term(2), from: logIndex(40), to: logIndex(50) }];
  const { columns, rows } = buildLogTable(aFrame({ replicas: [aReplica(replicaId(1), { deletedRanges })] }));
  expect(columns.map(({ from }) => from)).toEqual([1, 40, 43, 51]);
  expect(rows.map(describeLogRow)[0]).toContain("Entries 40 to 50: term 2, deleted.");
});

it("marks entries in a snapshot as not shown", () => {
  const { rows } = buildLogTable(aFrame({ replicas: [aReplica(replicaId(1), { termRanges: [] })] }));
  expect(rows.map(describeLogRow)).toEqual(["r1: follower, term 1. Entries 1 to 42: not shown."]);
});

it("keeps the newest columns when there are too many", () => {
  const termRanges = Array.from({ length: 42 }, (_, at) => ({
    term: term(at + 1),
    from: logIndex(at + 1),
    to: logIndex(at + 1),
  }));
  const { columns } = buildLogTable(aFrame({ replicas: [aReplica(replicaId(1), { termRanges })] }));
  expect([columns.length, columns.at(-1)?.from]).toEqual([MAX_LOG_COLUMNS, 43]);
});
