// How the event feed groups related events into rows.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { logIndex, type ReplicaId, replicaId, term } from "../../../../src/base/ids.ts";
import { type Micros, seconds, ZERO } from "../../../../src/base/units.ts";
import type { ClusterEvent } from "../../../../src/model/protocol/events/events.ts";
import {
  buildFeedRows,
  describeFeedRow,
  getRowBounds,
  sliceRowsAround,
} from "../../../../src/view/narration/events/feedRows.ts";
import { acknowledged, aDelete, clientEvent, done, lost, rolledBack, worldEvent } from "../../store/eventFixtures.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];
const names = new Map([["p-318", "Linen shirt"]]);
const context = { leaderships: [], itemName: (id: string) => names.get(id) };

const lossesOf = (count: number, at = seconds(6)) => Array.from({ length: count }, (_, n) => lost(1, 31 + n, at));
const broken = () =>
  worldEvent({ kind: "verdictBroken", name: "AcknowledgedWritesKept", promised: false, message: "A write is lost." });
const words = (events: readonly ClusterEvent[]) => buildFeedRows(events).map((row) => describeFeedRow(row, context));

describe("the rows of the feed", () => {
  it("combine all losses of one rollback, even across a violation event", () => {
    const events = [lost(1, 31), broken(), ...lossesOf(171), rolledBack(r1, 31, 202)];
    const rows = buildFeedRows(events);
    expect(rows.map((row) => describeFeedRow(row, context))).toEqual([
      "172 acknowledged writes lost when r1 rolled back",
      "Allowed by the settings: A write is lost",
      "r1 rolled back entries 31 to 202: 172 applied entries undone",
    ]);
    const [row] = rows;
    expect(row?.kind === "losses" ? row.losses : []).toHaveLength(172);
    expect(row === undefined ? undefined : getRowBounds(row)).toEqual({ first: events[0], last: events[172] });
  });

  it("do not group a single loss", () => {
    expect(words([lost(1, 31), rolledBack(r1, 31, 31)])).toEqual([
      "The acknowledged write of Linen shirt (p-318) is lost: entry 31 of term 1",
      "r1 rolled back entry 31, which it had applied",
    ]);
  });

  it("report a leaderless loss once, naming the write that replaced it", () => {
    const stamped = (coordinator: ReplicaId, at: Micros) => ({
      ...{ term: term(0), logIndex: logIndex(0) },
      stamp: { at, coordinator, life: ZERO, count: 1 },
    });
    const [version, to] = [stamped(r1, seconds(6)), stamped(r2, seconds(7))];
    expect(words([worldEvent({ kind: "writeLost", id: "p-318", version, requestId: 1, to }), broken()])).toEqual([
      expect.stringMatching(
        /^The acknowledged write of Linen shirt \(p-318\) is lost: .* r1 timestamped 6.* was overwritten by .* r2 timestamped 7/,
      ),
    ]);
  });

  it("separate losses at different times or on different replicas", () => {
    const told = words([
      ...lossesOf(2, seconds(6)),
      rolledBack(r1, 31, 32, seconds(6)),
      ...lossesOf(3, seconds(6)),
      rolledBack(r2, 31, 33, seconds(6)),
      ...lossesOf(2, seconds(7)),
    ]);
    expect(told.filter((sentence) => sentence.includes("lost"))).toEqual([
      "2 acknowledged writes lost when r1 rolled back",
      "3 acknowledged writes lost when r2 rolled back",
      "2 acknowledged writes lost at once: a majority has different entries in their place",
    ]);
  });

  it("blame a command only if it directly precedes the losses", () => {
    const wipe = done({ kind: "wipe", replicaId: r1 });
    expect(words([wipe, ...lossesOf(2)])[1]).toBe(
      "2 acknowledged writes lost when you restarted r1 with an empty disk",
    );
    const [heal, other] = [done({ kind: "heal" }), acknowledged(1, 9)];
    expect(words([heal, other, ...lossesOf(2)]).at(-1)).toMatch(/at once/);
  });
});

describe("writes with an unknown outcome", () => {
  const unknown = (second: number) =>
    clientEvent({ kind: "writeUnknown", requestId: second, operation: aDelete }, seconds(second));
  const one = "c1 was not told whether its delete of Linen shirt (p-318) took effect: outcome unknown";

  it("are grouped only when consecutive", () => {
    const events = [unknown(1), unknown(2), unknown(3), done({ kind: "heal" }), unknown(4)];
    expect(words(events)).toEqual([
      "c1 was not told whether 3 writes took effect: outcome unknown",
      "You healed the network",
      one,
    ]);
  });

  it("are split at the playhead", () => {
    const events = [unknown(1), unknown(2), unknown(3)];
    const rows = buildFeedRows(events, { lastEventSequence: assertDefined(events[1], "the second").sequence });
    expect(rows.map((row) => describeFeedRow(row, context))).toEqual([
      "c1 was not told whether 2 writes took effect: outcome unknown",
      one,
    ]);
  });
});

describe("the visible rows", () => {
  const events = [...Array.from({ length: 9 }, () => done({ kind: "heal" })), ...lossesOf(3)];
  const rows = buildFeedRows(events);
  const sequences = (fact: number | undefined) => {
    const { visibleRows, older, newer } = sliceRowsAround(rows, fact, 4);
    return { first: visibleRows.map((row) => events.indexOf(getRowBounds(row).first)), older, newer };
  };

  it("are the newest at the end of the run, and otherwise surround the playhead", () => {
    expect(sequences(undefined)).toEqual({ first: [6, 7, 8, 9], older: 6, newer: 0 });
    expect(sequences(events[4]?.sequence)).toEqual({ first: [3, 4, 5, 6], older: 3, newer: 5 });
    expect(sequences(0)).toEqual({ first: [0, 1, 2, 3], older: 0, newer: 8 });
  });

  it("treat a group as upcoming until all its events are past", () => {
    expect(sequences(events[10]?.sequence)).toEqual({ first: [6, 7, 8, 9], older: 6, newer: 0 });
  });
});
