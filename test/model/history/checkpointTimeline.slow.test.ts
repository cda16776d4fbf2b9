// Seeking through checkpoints gives the same hash, digests and verdicts as a direct replay. A copied run shares no
// mutable state with the original.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { hashText } from "../../../src/base/hash.ts";
import { type Micros, micros, seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import type { Run } from "../../../src/model/cluster/run.ts";
import { Timeline } from "../../../src/model/history/checkpointTimeline.ts";
import { copyRun, isImmutable } from "../../../src/model/history/copyRun.ts";
import { Replay, replay } from "../../../src/model/history/replay.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { ReplicationMode } from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_WORKLOAD, defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { type RunInputs, type SeekDestination, totalEvents } from "../../../src/model/protocol/session.ts";
import { caseCount, isLongSuite } from "../../support/cases.ts";
import { chaosCommands } from "../../support/chaos.ts";

/** Colours are cheaper to search. The long run takes the products of the usual run. */
const DATASET = isLongSuite ? "products" : "colours";
const dataset = datasetByName(DATASET);
const SPACING = caseCount(700, 500);
/** Times below are fractions of this duration, which is shorter in `test:all`. */
const END = seconds(caseCount(40, 12));
const modes: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous"];

const share = (ofTheRun: number): Micros => micros(Math.round(END * ofTheRun));

function inputsOf(seed: number): RunInputs {
  const config = defaultRun(seed);
  return {
    config: {
      ...config,
      workload: { ...DEFAULT_WORKLOAD, dataset: DATASET, writesPerSecond: 20, readsPerSecond: 10 },
    },
    commands: chaosCommands(seed, { replicaCount: 3, clients: 3, until: share(0.875), modes }),
  };
}

/** The externally visible state of a run. */
function observableState({ state }: Run) {
  const { now, counters, config, eventSequence, replicas: members } = state;
  const { leaderships } = monitorOf(state);
  const replicas = members.map(({ alive, status, disk }) => ({ alive, status, entries: disk.entries.length }));
  return {
    now,
    counters,
    config,
    facts: eventSequence,
    leaderships,
    replicas,
    hash: hashText(state.hash),
    verdicts: monitorOf(state).listVerdicts(state),
  };
}

/** Computes the run from its beginning to `until`, and shows `timeline` the run after each event. */
function travel(timeline: Timeline, until: Micros): void {
  const way = new Replay(timeline.inputs, dataset, until);
  way.advance(() => {
    timeline.checkpointIfDue(way.run);
    return false;
  });
}

/** A timeline with checkpoints up to `until`. */
function createCheckpointedTimeline(inputs: RunInputs, until: Micros): Timeline {
  const timeline = new Timeline(inputs, dataset, SPACING);
  travel(timeline, until);
  return timeline;
}

function arrive(timeline: Timeline, to: SeekDestination): Run {
  const way = timeline.replayTo(to);
  expect(way.advance()).toBe(true);
  return way.run;
}

describe("a timeline", () => {
  it("takes checkpoints at a fixed event interval", () => {
    const inputs = inputsOf(1);
    const timeline = createCheckpointedTimeline(inputs, END);
    const { eventsProcessed } = replay(inputs, dataset, END).state.counters;
    expect(timeline.size.checkpoints).toBe(Math.floor(eventsProcessed / SPACING));
    expect(timeline.size.checkpoints).toBeGreaterThan(2);
  });

  it("adds no checkpoints on a second pass under a tight memory limit", () => {
    const inputs = inputsOf(1);
    // Half the memory of the shorter run would hold only the two checkpoints that are never evicted.
    const room = createCheckpointedTimeline(inputs, END).size.bytes * caseCount(0.5, 0.75);
    const timeline = new Timeline(inputs, dataset, SPACING, undefined, room);
    travel(timeline, END);
    const way = timeline.replayTo(share(0.375));
    way.advance(() => {
      timeline.checkpointIfDue(way.run, way.to);
      return false;
    });
    // A copy is packed in the course of later calls.
    travel(timeline, END);
    const { size } = timeline;
    expect(size.checkpoints).toBeGreaterThan(2);
    expect(size.bytes).toBeLessThanOrEqual(room);
    travel(timeline, END);
    expect(timeline.size).toEqual(size);
  });

  it("leaves a checkpoint near a far destination, so that steps back from there are short", () => {
    const inputs = inputsOf(1);
    const room = createCheckpointedTimeline(inputs, END).size.bytes / 4;
    const timeline = new Timeline(inputs, dataset, 100, undefined, room);
    travel(timeline, END);
    const begins = (event: number) => timeline.replayTo({ shard: 0, event }).run.totalEvents;
    const all = replay(inputs, dataset, END).totalEvents;
    const ends = Array.from({ length: 20 }, (_, part) => Math.round((all * part) / 20));
    const far = ends.find((event) => event - begins(event) > 700);
    if (far === undefined) throw new Error("no checkpoint is far from the next one");
    const way = timeline.replayTo({ shard: 0, event: far });
    way.advance(() => {
      timeline.checkpointIfDue(way.run, way.to);
      return false;
    });
    expect(far - 20 - begins(far - 20)).toBeLessThanOrEqual(100);
  });

  it("seeks to the same state as a direct replay under random faults", async () => {
    const moment = fc.oneof(
      fc.integer({ min: 0, max: END }).map((at): SeekDestination => micros(at)),
      fc
        .integer({ min: 0, max: caseCount(12_000, 3_600) })
        .map((event): SeekDestination => ({ totalEvents: totalEvents(event) })),
    );
    const journey = fc.array(moment, { minLength: 1, maxLength: 4 });
    const property = fc.property(fc.integer({ min: 1, max: 1_000 }), journey, (seed, moments) => {
      const inputs = inputsOf(seed);
      const timeline = createCheckpointedTimeline(inputs, END);
      for (const to of moments)
        expect(observableState(arrive(timeline, to))).toEqual(observableState(replay(inputs, dataset, to)));
    });
    await fc.assert(property, { numRuns: caseCount(12, 1) });
  });

  it("continues from a moment in the past to the same end", () => {
    const inputs = inputsOf(7);
    const timeline = createCheckpointedTimeline(inputs, END);
    const { run } = timeline.replayTo(share(0.525));
    const way = new Replay(inputs, dataset, END, run);
    way.advance();
    expect(observableState(way.run)).toEqual(observableState(replay(inputs, dataset, END)));
  });

  it("keeps only the checkpoints before a branch point", () => {
    const inputs = inputsOf(3);
    const timeline = createCheckpointedTimeline(inputs, END);
    const before = timeline.size.checkpoints;
    const at = share(0.5);
    const commands = [...inputs.commands.filter((timed) => timed.at <= at), { at, command: { kind: "heal" } as const }];
    const branch = { ...inputs, commands };
    timeline.switchInputs(branch);
    expect(timeline.size.checkpoints).toBeGreaterThan(0);
    expect(timeline.size.checkpoints).toBeLessThan(before);
    for (const to of [share(0.475), share(0.75), END]) {
      expect(observableState(arrive(timeline, to))).toEqual(observableState(replay(branch, dataset, to)));
    }
  });
});

/** Commands that have a prefix of those of `inputs` in common, and then their own. */
function branchOf(inputs: RunInputs, at: Micros, seed: number): RunInputs {
  const shared = inputs.commands.filter((timed) => timed.at < at);
  const own = chaosCommands(seed, { replicaCount: 3, clients: 3, until: share(0.875), modes });
  return { ...inputs, commands: [...shared, ...own.filter((timed) => timed.at >= at)] };
}

describe("a timeline of branches", () => {
  it.runIf(isLongSuite)("matches a direct replay after any sequence of branch switches", async () => {
    const visit = fc.record({
      branch: fc.nat(2),
      at: fc.integer({ min: 0, max: END }).map(micros),
      leaves: fc.boolean(),
    });
    const property = fc.property(
      fc.integer({ min: 1, max: 1_000 }),
      fc.tuple(fc.integer({ min: 0, max: END }), fc.integer({ min: 0, max: END })),
      fc.array(visit, { minLength: 2, maxLength: 4 }),
      (seed, [first, second], visits) => {
        const trunk = inputsOf(seed);
        const bough = branchOf(trunk, micros(first), seed + 1);
        const branches = [trunk, bough, branchOf(bough, micros(second), seed + 2)] as const;
        let timeline = createCheckpointedTimeline(trunk, END);
        for (const { branch, at, leaves } of visits) {
          const inputs = branches[branch] ?? trunk;
          const other = timeline.forkFor(inputs);
          const way = other.replayTo(at);
          way.advance(() => {
            other.checkpointIfDue(way.run);
            return false;
          });
          expect(observableState(way.run)).toEqual(observableState(replay(inputs, dataset, at)));
          // An abandoned seek leaves the current branch unchanged.
          if (leaves) timeline = other;
        }
      },
    );
    await fc.assert(property, { numRuns: 12 });
  });

  it("resumes from the branch point and can return to the original branch", () => {
    const trunk = inputsOf(4);
    const bough = branchOf(trunk, share(0.75), 77);
    const timeline = createCheckpointedTimeline(trunk, END);
    const whole = timeline.size.checkpoints;
    const other = timeline.forkFor(bough);
    const { run } = other.replayTo(share(0.85));
    expect(run.state.now).toBeGreaterThan(share(0.5));
    expect(run.state.now).toBeLessThanOrEqual(share(0.75));
    expect(other.size.checkpoints).toBeLessThan(whole);
    const back = other.forkFor(trunk);
    expect(back.size.checkpoints).toBe(whole);
    expect(back.replayTo(END).run.state.now).toBeGreaterThan(share(0.85));
  });
});

/** Objects that two graphs share and that may change. */
function sharedState(a: object, b: object): readonly string[] {
  const inA = new Set<object>();
  walk(a, "", (value) => inA.add(value));
  const shared: string[] = [];
  walk(b, "", (value, path) => {
    if (inA.has(value)) shared.push(path);
  });
  return shared;
}

function walk(root: object, path: string, visit: (value: object, path: string) => void): void {
  const known = new Set<object>();
  const go = (value: unknown, at: string): void => {
    if (typeof value !== "object" || value === null || known.has(value) || isImmutable(value)) return;
    known.add(value);
    visit(value, at);
    if (value instanceof Map) for (const [key, element] of value) go(element, `${at}[${String(key)}]`);
    else if (value instanceof Set) for (const element of value) go(element, `${at}[]`);
    else if (!ArrayBuffer.isView(value)) for (const [name, field] of Object.entries(value)) go(field, `${at}.${name}`);
  };
  go(root, path);
}

describe("a copy of a run", () => {
  it("shares no mutable state with the original", () => {
    const run = replay(inputsOf(5), dataset, share(0.75));
    const copy = copyRun(run, dataset);
    expect(
      sharedState({ state: run.state, replicas: run.replicas }, { state: copy.state, replicas: copy.replicas }),
    ).toEqual([]);
  });

  it("would fail that check if it shared a disk", () => {
    const run = replay(inputsOf(5), dataset, seconds(3));
    expect(sharedState({ disk: run.state.replicas[0]?.disk }, run.state).length).toBeGreaterThan(0);
  });

  it("continues by itself, and so does the run", () => {
    const inputs = inputsOf(9);
    const straight = observableState(replay(inputs, dataset, share(0.5)));
    const way = new Replay(inputs, dataset, share(0.5));
    let copy: Run | undefined;
    way.advance(() => {
      if (copy === undefined && way.run.state.counters.eventsProcessed === 4_321) copy = copyRun(way.run, dataset);
      return false;
    });
    expect(observableState(way.run)).toEqual(straight);
    const second = new Replay(inputs, dataset, share(0.5), copy);
    second.advance();
    expect(observableState(second.run)).toEqual(straight);
  });
});
