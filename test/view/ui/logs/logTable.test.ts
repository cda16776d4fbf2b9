// The diagram of the logs, built from the frames of the lessons that use it.
import { expect, it } from "vitest";
import { logIndex, replicaId, term } from "../../../../src/base/ids.ts";
import type { Frame } from "../../../../src/model/protocol/frame.ts";
import { buildLogTable, describeLogRow, MAX_LOG_COLUMNS } from "../../../../src/view/ui/diagrams/logs/logTable.ts";
import { aFrame, aReplica } from "../../../support/frameBuilders.ts";
import { lessonNamed, lessonStops } from "../../../support/lessonStops.ts";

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
  expect(await describeR2(1, "said")).toBe(
    "r2: leader, term 2, isolated. Entries 1 to 3: term 1, committed. Entry 4: term 2, committed. " +
      "Entries 5 to 7: term 2, uncommitted. The leader’s nextIndex is 10.",
  );
  expect(await describeR2(2, "said")).toMatch(/^r2: follower, term 4, rejects\..* is 10\.$/);
  expect(await describeR2(3, "asking")).toMatch(/^r2: follower, term 4\..* is 8\.$/);
  expect(await describeR2(3, "answered")).toMatch(/rejects\..* is 8\.$/);
  expect(await describeR2(4, "asking")).toMatch(/uncommitted.* is 4\.$/);
  expect(await describeR2(4, "answered")).toContain("Entry 4: term 2, committed. Entries 5 to 9: term 3, committed.");
});

it("shortens long logs to panels (c) and (d) of Figure 8", async () => {
  const { stopAt } = await lessonStops(lessonNamed("earlier-term"));
  const { frame } = await stopAt(3, "asking");
  expect(buildLogTable(frame).columns.map(({ from }) => from)).toEqual([1, 2, 3, 66, 67]);
  expect(drawRows(frame)).toEqual(["1 2 2 4?", "1 2 2 4?", "1 2? 2?", "1", "1 3?"]);
  expect(buildLogTable(frame).rows.at(-1)?.role).toBe("down");
  expect(drawRows((await stopAt(3, "answered")).frame)).toEqual(["1 2 2 2 4?", "1 3 5", "1 3 5", "1 3 5", "1 3 5"]);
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
