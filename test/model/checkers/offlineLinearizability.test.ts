// The Wing-Gong-Lowe search for a linearization of a complete history, and the pairing of history events into
// operations.
import { describe, expect, it } from "vitest";
import { checkHistory } from "../../../src/model/checkers/offlineLinearizability.ts";
import {
  type HistoryEvent,
  type HistoryOperation,
  pairHistoryEvents,
} from "../../../src/model/checkers/operationHistory.ts";

/** An operation as `c1 put a 0-5`; an open end is an unknown outcome. */
function operation(text: string): HistoryOperation {
  const [process = "", kind, value = "", times = ""] = text.split(" ");
  const [start, end] = times.split("-");
  return {
    process,
    kind: kind === "put" || kind === "delete" ? kind : "get",
    id: "lamp",
    value: value === "nothing" ? null : value,
    startedAt: Number(start),
    endedAt: end === "" ? Number.POSITIVE_INFINITY : Number(end),
  };
}

function check(...texts: readonly string[]) {
  return checkHistory(texts.map(operation), { initially: () => null });
}

describe("the search for a linearization", () => {
  it("finds one where reads show the newest write", () => {
    expect(check("c1 put a 0-1", "c2 get a 2-3", "c1 put b 4-5", "c2 get b 6-7").linearizable).toBe(true);
  });

  it("reports the first unexplainable read and the possible values", () => {
    const writes = ["c1 put a 0-1", "c1 put b 2-3"];
    expect(check(...writes, "c3 get a 7-9", "c2 get a 4-5", "c2 get b 10-11")).toEqual({
      linearizable: false,
      answer: operation("c2 get a 4-5"),
      possibleValues: ["b"],
    });
  });

  it("lets a compare-and-set write only over what it expects", () => {
    const swap = (text: string, expected: string) => ({ ...operation(text), kind: "cas", expected }) as const;
    const write = operation("c1 put a 0-1");
    expect(checkHistory([write, swap("c1 put b 2-3", "a"), operation("c2 get b 4-5")]).linearizable).toBe(true);
    const wrong = swap("c1 put b 2-3", "c");
    expect(checkHistory([write, wrong])).toEqual({ linearizable: false, answer: wrong, possibleValues: ["a"] });
    // Only one of two compare-and-sets that expect the same value can succeed.
    const both = [swap("c1 put b 2-9", "a"), swap("c2 put c 2-8", "a")];
    expect(checkHistory([write, ...both]).linearizable).toBe(false);
    // A compare-and-set of unknown outcome may or may not have taken effect.
    const late = swap("c1 put b 2-", "a");
    expect(checkHistory([write, late, swap("c2 put d 5-6", "b")]).linearizable).toBe(true);
    expect(checkHistory([write, late, swap("c2 put d 5-6", "a")]).linearizable).toBe(true);
  });

  it("lets concurrent operations take effect in either order, but in one for all", () => {
    expect(check("c1 put a 0-9", "c2 put b 0-9", "c3 get a 10-11").linearizable).toBe(true);
    expect(check("c1 put a 0-9", "c2 put b 0-9", "c3 get a 10-11", "c3 get b 12-13").linearizable).toBe(false);
  });

  it("lets a write of unknown outcome take effect at any later time, or never", () => {
    expect(check("c1 put a 0-", "c2 get nothing 5-6", "c2 get a 7-8").linearizable).toBe(true);
    expect(check("c1 put a 0-", "c2 get a 5-6", "c2 get nothing 7-8").linearizable).toBe(false);
    expect(check("c1 put a 5-", "c2 get a 1-2").linearizable).toBe(false);
  });

  it("infers an unknown initial value from the first read", () => {
    const reads = ["c1 get x 0-1", "c1 get x 2-3"].map(operation);
    expect(checkHistory(reads).linearizable).toBe(true);
    expect(checkHistory([...reads, operation("c1 get y 4-5")]).linearizable).toBe(false);
  });

  it("checks each id independently", () => {
    const other = { ...operation("c1 get nothing 2-3"), id: "chair" };
    expect(checkHistory([operation("c1 put a 0-1"), other], { initially: () => null }).linearizable).toBe(true);
  });

  it("finds its way through thousands of operations of one id", () => {
    const operations = Array.from({ length: 6_000 }, (_, index) => {
      const at = index * 10;
      return index % 2 === 0
        ? operation(`c1 put v${index} ${at}-${at + 15}`)
        : operation(`c2 get v${index - 1} ${at}-${at + 15}`);
    });
    expect(checkHistory(operations, { initially: () => null }).linearizable).toBe(true);
    const stale = operation("c3 get v0 70000-70001");
    expect(checkHistory([...operations, stale], { initially: () => null }).linearizable).toBe(false);
  });

  it("says so when it gives up", () => {
    const concurrent = Array.from({ length: 16 }, (_, index) => operation(`c${index + 1} put v${index} 0-200`));
    const reads = ["v1 101-102", "v2 103-104", "v1 105-106", "v2 107-108"];
    const impossible = reads.map((read) => operation(`c20 get ${read}`));
    const found = checkHistory([...concurrent, ...impossible], { limit: 100 });
    expect(found).toMatchObject({ linearizable: undefined, key: "lamp" });
  });

  it("gives up sooner when its search states are large", () => {
    const unknown = Array.from({ length: 400 }, (_, index) => operation(`c${index + 1} put v${index % 4} 0-`));
    const last = Array.from({ length: 30 }, (_, index) =>
      operation(`c500 get v${3 - (index % 2)} ${index + 1}-${index + 1}`),
    );
    const steps: number[] = [];
    for (const count of [40, 400]) {
      let asked = 0;
      const isOver = () => {
        asked += 1;
        return false;
      };
      const impossible = operation("c501 get x 90-91");
      checkHistory([...unknown.slice(0, count), ...last, impossible], { limit: 1_000, isOver });
      steps.push(asked);
    }
    expect(steps[1]).toBeLessThan(steps[0] ?? 0);
  });
});

describe("operations of a history file", () => {
  const line = (
    process: string,
    type: HistoryEvent["type"],
    f: HistoryEvent["f"],
    value: string | null,
    time: number,
  ) => ({
    ...{ process, type, f, value, time },
    id: "lamp",
  });

  it("pair invocations with completions, dropping failures and leaving unknown writes open", () => {
    expect(
      pairHistoryEvents([
        line("c1.0", "invoke", "put", "w1", 0),
        line("c2.0", "invoke", "get", null, 1),
        line("c1.0", "ok", "put", "w1", 2),
        line("c2.0", "ok", "get", "w1", 3),
        line("c1.0", "invoke", "put", "w2", 4),
        line("c1.0", "fail", "put", "w2", 5),
        line("c1.0", "invoke", "delete", null, 6),
        line("c2.0", "invoke", "get", null, 6),
        line("c1.0", "info", "delete", null, 7),
        line("c3.0", "invoke", "put", "w3", 8),
      ]),
    ).toEqual([
      { process: "c1.0", kind: "put", id: "lamp", value: "w1", startedAt: 0, endedAt: 2, event: 2 },
      { process: "c2.0", kind: "get", id: "lamp", value: "w1", startedAt: 1, endedAt: 3, event: 3 },
      { process: "c1.0", kind: "delete", id: "lamp", value: null, startedAt: 6, endedAt: Number.POSITIVE_INFINITY },
      { process: "c3.0", kind: "put", id: "lamp", value: "w3", startedAt: 8, endedAt: Number.POSITIVE_INFINITY },
    ]);
  });

  it.each([
    ["an end without a beginning", [line("c1.0", "ok", "put", "w1", 0)], "that it never invoked"],
    [
      "two beginnings",
      [line("c1.0", "invoke", "get", null, 0), line("c1.0", "invoke", "get", null, 1)],
      "before its previous operation has completed",
    ],
    [
      "the end of something else",
      [line("c1.0", "invoke", "get", null, 0), line("c1.0", "ok", "put", "w1", 1)],
      "invoked get lamp but completes put lamp",
    ],
    [
      "an end before the beginning",
      [line("c1.0", "invoke", "get", null, 5), line("c1.0", "ok", "get", "w1", 1)],
      "earlier time than it was invoked",
    ],
    ["a put of nothing", [line("c1.0", "invoke", "put", null, 0)], "a put without a value"],
  ])("cannot be made of %s", (_, events, message) => {
    expect(pairHistoryEvents(events)).toMatchObject({
      event: events.length - 1,
      message: expect.stringContaining(message),
    });
  });
});
