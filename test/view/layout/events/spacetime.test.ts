// Tests the space-time diagram's time scale, lifelines, arrows and segment merging, and its ShiViz export.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { micros, millis, seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { Timeline } from "../../../../src/model/history/checkpointTimeline.ts";
import { MODEL_VERSION } from "../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { Chronicle } from "../../../../src/model/protocol/events/chronicle.ts";
import type { RunInputs } from "../../../../src/model/protocol/session.ts";
import { SHIVIZ_PATTERN, ShivizWriter } from "../../../../src/view/layout/events/shivizLog.ts";
import {
  arrowsWithin,
  buildLifelineIntervals,
  buildMessageArrows,
  EMPTY_SEGMENT,
  type LifelineInterval,
  layoutLifelines,
  maxTravelTime,
  timeScale,
} from "../../../../src/view/layout/events/spacetime.ts";
import { hitTestDiagram, layoutSpacetime } from "../../../../src/view/layout/events/spacetimeLayout.ts";
import { extendSegment, MAX_SEGMENT_EVENTS } from "../../../../src/view/layout/events/spacetimeSegments.ts";
import { caseCount } from "../../../support/cases.ts";
import { recordChronicle } from "../../../support/recordChronicle.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];
const inputs = {
  modelVersion: MODEL_VERSION,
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

describe("the scale of the diagram", () => {
  it.each(["true", "even"] as const)("is increasing and invertible: %s", (spacing) => {
    const { positionOf, timeOf } = timeScale(passage, spacing);
    let last = Number.NEGATIVE_INFINITY;
    for (let at = 0; at < seconds(8); at += 7_777) {
      const place = positionOf(at);
      expect(place).toBeGreaterThan(last);
      expect(timeOf(place)).toBeCloseTo(at, 3);
      last = place;
    }
  });

  it("spaces events evenly, regardless of where the loaded range starts", () => {
    const later = chronicle(seconds(4), seconds(6));
    const [whole, part] = [timeScale(passage, "even"), timeScale(later, "even")];
    const [first, second] = later.events.filter(({ id }) => id > 0).slice(40);
    const [a, b] = [assertDefined(first, "an event"), assertDefined(second, "the next")];
    expect(part.positionOf(a.at)).toBeCloseTo(whole.positionOf(a.at), 6);
    expect(part.positionOf(b.at) - part.positionOf(a.at)).toBeCloseTo((b.id - a.id) * 4, 6);
  });
});

describe("lifelines", () => {
  it("are distinct and within bounds, with replicas before clients", () => {
    const lines = [...layoutLifelines(3, 2, 400)];
    expect(lines.map(([who]) => who)).toEqual([r1, r2, replicaId(3), clientId(1), clientId(2)]);
    expect(lines.every(([, y], at) => y > (lines[at - 1]?.[1] ?? 0) && y < 400)).toBe(true);
  });

  it("have no gaps, and start a new interval at each crash, pause or term", () => {
    const stretches = buildLifelineIntervals(passage);
    for (const who of [r1, r2, replicaId(3)]) {
      const line = stretches.filter((stretch) => stretch.address === who).sort((a, b) => a.from - b.from);
      expect(line[0]?.from).toBe(0);
      expect(line.at(-1)?.to).toBe(seconds(6));
      expect(line.every(({ from }, at) => at === 0 || from === line[at - 1]?.to)).toBe(true);
    }
    const down = stretches.filter(({ state }) => state === "down");
    expect(down).toMatchObject([{ address: r1, from: seconds(3), to: seconds(5) }]);
    const paused = stretches.filter(({ state }) => state === "paused");
    expect(paused[0]).toMatchObject({ address: r2, from: seconds(2) });
    expect(paused.at(-1)?.to).toBe(millis(2_400));
    expect(stretches.filter(({ role }) => role === "leader").length).toBeGreaterThan(0);
  });
});

describe("arrows", () => {
  const arrows = buildMessageArrows(passage);
  const longestTravel = maxTravelTime(arrows);

  it("are selected exactly when they overlap the time range", () => {
    const [from, to] = [millis(2_950), millis(3_050)];
    const found = arrowsWithin(arrows, longestTravel, from, to);
    expect(found).toEqual(arrows.filter(({ sentAt, arrivesAt }) => sentAt <= to && arrivesAt >= from));
    expect(found.length).toBeGreaterThan(5);
  });

  it("break off where the message was lost", () => {
    const broken = arrows.filter(({ message }) => message.lost !== undefined);
    expect(broken.length).toBeGreaterThan(0);
    expect(broken.every(({ drawnFraction }) => drawnFraction < 1 && drawnFraction > 0)).toBe(true);
    expect(arrows.filter(({ drawnFraction }) => drawnFraction < 1)).toEqual(broken);
  });

  it.each(["right", "down"] as const)("can be hit-tested, like events, with time running %s", (direction) => {
    const scale = timeScale(passage, "true");
    const lines = layoutLifelines(3, 3, 600);
    const zoom = { pixels: 2, offset: -scale.positionOf(millis(2_800)) * 2 };
    const parts = {
      scale,
      zoom,
      direction,
      length: 1_000,
      lines,
      arrows,
      longestTravel,
      intervals: buildLifelineIntervals(passage),
    };
    const plan = layoutSpacetime({ ...parts, events: passage.events });
    expect(plan.from).toBeCloseTo(millis(2_800), 3);
    expect(plan.to).toBeCloseTo(millis(3_300), 3);
    const crash = assertDefined(
      plan.events.find(({ event }) => event.id < 0),
      "the crash",
    );
    expect(hitTestDiagram(plan, crash.point)).toMatchObject({ kind: "event", event: { id: crash.event.id } });
    const across = direction === "right" ? crash.point.y : crash.point.x;
    expect(across).toBe(lines.get(r1));
    // A message lost halfway from r1 to r3 must not appear to end at r2's lifeline.
    const r3 = replicaId(3);
    const way = arrows.find(({ message: { from, to } }) => from === r1 && to === r3);
    const lost = { ...assertDefined(way, "a message"), drawnFraction: 0.5 };
    const everywhere = { pixels: 2, offset: -scale.positionOf(lost.sentAt) * 2 };
    const [broken] = layoutSpacetime({ ...parts, zoom: everywhere, arrows: [lost], events: [] }).arrows;
    const ends = direction === "right" ? broken?.to.y : broken?.to.x;
    const gaps = [...lines.values()].map((line) => Math.abs(line - (ends ?? line)));
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(9.9);
    const alone = { ...plan, events: [] };
    const one = assertDefined(plan.arrows[3], "an arrow");
    const middle = { x: (one.from.x + one.to.x) / 2, y: (one.from.y + one.to.y) / 2 };
    const pointed = hitTestDiagram({ ...alone, arrows: [one] }, middle);
    expect(pointed).toMatchObject({ kind: "message", arrow: { message: { id: one.arrow.message.id } } });
    expect(hitTestDiagram(alone, { x: -5_000, y: -5_000 })).toBeUndefined();
  });
});

describe("run segments", () => {
  it("extend at either end without gaps or duplicates", () => {
    const [early, middle, late] = [
      chronicle(seconds(1), seconds(3)),
      chronicle(seconds(3), seconds(4)),
      chronicle(seconds(4), seconds(6)),
    ];
    const all = extendSegment(extendSegment(extendSegment(EMPTY_SEGMENT, middle), late), early);
    const straight = chronicle(seconds(1), seconds(6));
    expect([all.from, all.to]).toEqual([seconds(1), seconds(6)]);
    expect(all.events.map(({ id }) => id)).toEqual(straight.events.map(({ id }) => id));
    const ids = all.messages.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(new Set(ids)).toEqual(new Set(straight.messages.map(({ id }) => id)));
    expect(buildLifelineIntervals(all)).toEqual(buildLifelineIntervals(straight));
  });

  it("are replaced by a non-adjacent part, and trimmed at the far end when too long", () => {
    const early = chronicle(0, seconds(2));
    const late = chronicle(seconds(4), seconds(6));
    expect(extendSegment(extendSegment(EMPTY_SEGMENT, early), late).events).toEqual(late.events);
    const copies = Math.ceil(MAX_SEGMENT_EVENTS / early.events.length) + 1;
    const long = { ...early, events: Array.from({ length: copies }, () => early.events).flat() };
    const kept = extendSegment(extendSegment(EMPTY_SEGMENT, long), chronicle(seconds(2), seconds(6)));
    expect(kept.events).toHaveLength(MAX_SEGMENT_EVENTS);
    expect(kept.to).toBe(seconds(6));
    expect(kept.initialStates).toHaveLength(3);
  });

  it("keep the same lifelines after trimming past any command, whether or not it took effect", () => {
    const commands = [
      { at: millis(1_000), command: { kind: "wipe", replicaId: r1 } },
      { at: millis(1_100), command: { kind: "restart", replicaId: r1 } },
      { at: millis(1_500), command: { kind: "pause", replicaId: r2 } },
      { at: millis(1_600), command: { kind: "crash", replicaId: r2 } },
      { at: millis(1_700), command: { kind: "pause", replicaId: r2 } },
      { at: millis(1_900), command: { kind: "restart", replicaId: r2 } },
    ] as const;
    const early = chronicle(0, seconds(2), { ...inputs, commands });
    const quiet = { ...assertDefined(early.events.at(-1), "an event"), actor: undefined, at: seconds(2) };
    const given = early.events.flatMap(({ trigger }, at) => (trigger.kind === "command" ? [at] : []));
    expect(given).toHaveLength(commands.length);
    for (const place of given) {
      const count = MAX_SEGMENT_EVENTS - early.events.length + place + 1;
      const late = { ...early, from: early.to, to: seconds(3), events: Array.from({ length: count }, () => quiet) };
      const kept = extendSegment(extendSegment(EMPTY_SEGMENT, early), late);
      expect(kept.from).toBe(early.events[place + 1]?.at);
      const whole = buildLifelineIntervals({ ...early, to: late.to }).filter(({ to }) => to > kept.from);
      const inOrder = (stretches: readonly LifelineInterval[]) =>
        stretches.toSorted((a, b) => a.address - b.address || a.from - b.from);
      const cut = whole.map((stretch) => ({ ...stretch, from: Math.max(stretch.from, kept.from) }));
      expect(inOrder(buildLifelineIntervals(kept))).toEqual(inOrder(cut));
    }
  });
});

describe("the log for ShiViz, in parts", () => {
  it("equals the log written in one pass", () => {
    const words = ({ id }: { readonly id: number }) => `event ${id}`;
    const timeline = new Timeline(inputs, datasetByName("products"));
    const whole = new ShivizWriter(words).next(passage.events, passage.messages);
    for (const limit of [250, 37, 999].slice(0, caseCount(3, 1))) {
      const writer = new ShivizWriter(words);
      let log = "";
      for (let from = 0; ; ) {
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
