// Tests the export of a run as a log for ShiViz.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { micros, millis, seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { Timeline } from "../../../../src/model/history/checkpointTimeline.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { Chronicle } from "../../../../src/model/protocol/events/chronicle.ts";
import type { RunInputs } from "../../../../src/model/protocol/session.ts";
import { SHIVIZ_PATTERN, ShivizWriter } from "../../../../src/view/layout/events/shivizLog.ts";
import { caseCount } from "../../../support/cases.ts";
import { recordChronicle } from "../../../support/recordChronicle.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];
const inputs = {
  config: defaultRun(1),
  commands: [
    { at: seconds(2), command: { kind: "pause", replicaId: r2 } },
    { at: millis(2_400), command: { kind: "resume", replicaId: r2 } },
    { at: seconds(3), command: { kind: "crash", replicaId: r1 } },
    { at: seconds(5), command: { kind: "restart", replicaId: r1 } },
  ],
} as const;

function chronicle(from: number, to: number, run: RunInputs = inputs): Chronicle {
  const span = { from: micros(from), to: micros(to), limit: 1_000_000 };
  return { runId: 1, branch: 0, ...recordChronicle(new Timeline(run, datasetByName("products")), span) };
}

const passage = chronicle(0, seconds(6));

describe("the log for ShiViz, in parts", () => {
  it("equals the log written in one pass", () => {
    const words = ({ id }: { readonly id: number }) => `event ${id}`;
    const timeline = new Timeline(inputs, datasetByName("products"));
    const whole = new ShivizWriter(words).next(passage.events, passage.messages);
    for (const limit of [250, 37, 999].slice(0, caseCount(3, 1))) {
      const writer = new ShivizWriter(words);
      let log = "";
      for (let from = 0; ;) {
        const part = recordChronicle(timeline, { from: micros(from), to: passage.to, limit });
        log += writer.next(part.events, part.messages);
        if (!part.isTruncated) break;
        from = part.to;
      }
      expect(log).toBe(whole);
      expect(writer.count).toBe(passage.events.length);
    }
  });
});

describe("the log for ShiViz", () => {
  const writer = new ShivizWriter(({ id }) => `event ${id}\nin one line`);
  const log = writer.next(passage.events, passage.messages);
  const found = [...log.matchAll(new RegExp(SHIVIZ_PATTERN, "g"))];

  it("matches its parsing pattern, with a host, clock and description per event", () => {
    expect(found).toHaveLength(passage.events.length);
    expect(new Set(found.map(({ groups }) => groups?.host))).toEqual(
      new Set(["r1", "r2", "r3", "c1", "c2", "c3", "operator"]),
    );
    expect(found[0]?.groups?.event).toMatch(/^event -?\d+ in one line$/);
  });

  it("counts each host's own events one by one, and puts every send before its arrival", () => {
    const clocks = new Map<number, Record<string, number>>();
    const own = new Map<string, number>();
    for (const [at, { groups }] of found.entries()) {
      const host = assertDefined(groups?.host, "a host");
      const clock: Record<string, number> = JSON.parse(assertDefined(groups?.clock, "a clock"));
      expect(clock[host]).toBe((own.get(host) ?? 0) + 1);
      own.set(host, clock[host] ?? 0);
      clocks.set(assertDefined(passage.events[at], "its event").id, clock);
    }
    for (const { sentIn, arrivedIn } of passage.messages) {
      if (sentIn === undefined || arrivedIn === undefined) continue;
      const [sent, arrived] = [
        assertDefined(clocks.get(sentIn), "a send"),
        assertDefined(clocks.get(arrivedIn), "an arrival"),
      ];
      expect(Object.entries(sent).every(([host, count]) => (arrived[host] ?? 0) >= count)).toBe(true);
    }
  });
});
