// Recording a chronicle does not affect the run, and gives the same events from any checkpoint and in any slices.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { replicaId } from "../../../src/base/ids.ts";
import { type Micros, micros, millis, seconds, ZERO } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { Timeline } from "../../../src/model/history/checkpointTimeline.ts";
import { ChronicleJob, type WrittenChronicle } from "../../../src/model/history/chronicleJob.ts";
import { ChronicleIndex, causesOf } from "../../../src/model/history/directCauses.ts";
import { Replay, replay } from "../../../src/model/history/replay.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER, defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import type { ChronicleSpan } from "../../../src/model/protocol/events/chronicle.ts";
import { isNextFact } from "../../../src/model/protocol/events/events.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { chaosCommands } from "../../support/chaos.ts";
import { recordChronicle } from "../../support/recordChronicle.ts";

const dataset = datasetByName("products");
const LIMIT = 1_000_000;
const r1 = replicaId(1);

function inputsOf(commands: readonly TimedCommand[], cluster: Partial<typeof DEFAULT_CLUSTER> = {}): RunInputs {
  const config = defaultRun(7);
  return { config: { ...config, cluster: { ...DEFAULT_CLUSTER, ...cluster } }, commands };
}

const chaos = inputsOf(
  chaosCommands(7, { replicaCount: 3, clients: 3, until: seconds(18), modes: ["asynchronous", "quorum"] }),
);

/** A timeline with checkpoints up to `until`. */
function createCheckpointedTimeline(inputs: RunInputs, until: Micros): Timeline {
  const timeline = new Timeline(inputs, dataset, 400);
  const way = new Replay(inputs, dataset, until);
  way.advance(() => {
    timeline.checkpointIfDue(way.run);
    return false;
  });
  return timeline;
}

function recordFromStart(inputs: RunInputs, to: Micros): WrittenChronicle {
  return recordChronicle(new Timeline(inputs, dataset), { from: ZERO, to, limit: LIMIT });
}

describe("a chronicle", () => {
  it("holds every event and every message of the run, in order", () => {
    const { state } = replay(chaos, dataset, seconds(20));
    const { events, messages } = recordFromStart(chaos, seconds(20));
    const processed = events.filter(({ id }) => id > 0);
    expect(processed.map(({ id }) => id)).toEqual(
      Array.from({ length: state.counters.eventsProcessed }, (_, at) => at + 1),
    );
    expect(messages.filter(({ lost }) => lost !== undefined)).toHaveLength(state.counters.messagesDropped);
    expect(messages.filter(({ arrivedIn }) => arrivedIn !== undefined)).toHaveLength(state.counters.messagesDelivered);
    expect(events.every(({ at }, place) => at >= assertDefined(events[Math.max(0, place - 1)], "an event").at)).toBe(
      true,
    );
    const told = events.flatMap(({ facts }) => facts.map(({ sequence }) => sequence));
    expect(told.at(-1)).toBe(state.eventSequence.last);
    expect(told.every((sequence, at) => isNextFact(told[at - 1] ?? 0, sequence))).toBe(true);
  });

  it("names for every event the send, the command or the timer that caused it, all of them earlier", () => {
    const past = new ChronicleIndex(recordFromStart(chaos, seconds(20)));
    for (const event of past.chronicle.events) {
      const causes = causesOf(past, event).map((id) => assertDefined(past.event(id), "a cause"));
      expect(causes.every((cause) => past.isBefore(cause, event))).toBe(true);
      if (event.trigger.kind !== "message") continue;
      expect(causes.map(({ id }) => id)).toContain(
        assertDefined(past.message(event.trigger.messageId), "a message").sentIn,
      );
    }
  });

  it("is the same from a checkpoint, in slices, and taken up where the last one ended", () => {
    const straight = recordFromStart(chaos, seconds(20));
    const timeline = createCheckpointedTimeline(chaos, seconds(20));
    const span: ChronicleSpan = { from: seconds(9), to: seconds(12), limit: LIMIT };
    const expected = straight.events.filter(({ at }) => at >= span.from && at < span.to);
    const plain = recordChronicle(timeline, span);
    expect(plain.events).toEqual(expected.map((event) => ({ ...event, replicaState: event.replicaState })));

    const sliced = new ChronicleJob(timeline, span);
    let looks = 0;
    while (!sliced.advance(() => looks++ % 3 === 2)) expect(looks).toBeLessThan(100_000);
    expect(sliced.result()).toEqual(plain);

    const next = { ...span, from: span.to, to: seconds(14) };
    const goingOn = new ChronicleJob(timeline, next, sliced.chronicler);
    expect(goingOn.chronicler).toBe(sliced.chronicler);
    goingOn.advance();
    expect(goingOn.result().events.map(({ id }) => id)).toEqual(
      recordChronicle(timeline, next).events.map(({ id }) => id),
    );
  });

  it("changes nothing of the run, and nothing of its checkpoints", () => {
    const timeline = createCheckpointedTimeline(chaos, seconds(20));
    recordChronicle(timeline, { from: seconds(3), to: seconds(16), limit: LIMIT });
    const way = timeline.replayTo(seconds(20));
    way.advance();
    expect(way.run.hash()).toBe(replay(chaos, dataset, seconds(20)).hash());
  });

  it("stops at its limit, says so, and says how far it came", () => {
    const { events, isTruncated, to } = recordChronicle(new Timeline(chaos, dataset), {
      from: seconds(2),
      to: seconds(20),
      // The limit is checked between steps, and a step of this run ends here.
      limit: 62,
    });
    expect(events).toHaveLength(62);
    expect(isTruncated).toBe(true);
    expect(to).toBe(events.at(-1)?.at);
  });

  it("shows messages that were under way when it begins, and replicas that were down", () => {
    const inputs = inputsOf([{ at: seconds(2), command: { kind: "crash", replicaId: r1 } }]);
    const { messages, initialStatus } = recordChronicle(new Timeline(inputs, dataset), {
      from: micros(seconds(2) + 1),
      to: seconds(3),
      limit: LIMIT,
    });
    expect(initialStatus.members.map(({ state }) => state)).toEqual(["down", "up", "up"]);
    expect(messages.some(({ sentAt, arrivedIn }) => sentAt <= seconds(2) && arrivedIn !== undefined)).toBe(true);
    const unheard = messages.filter(({ lost }) => lost?.reason === "down");
    expect(unheard.length).toBeGreaterThan(0);
    expect(unheard.every(({ to }) => to === r1)).toBe(true);
  });

  it("links work deferred by a busy replica or a disk sync to its original event", () => {
    const past = new ChronicleIndex(
      recordFromStart(inputsOf([], { processingCost: millis(2), diskSync: millis(3) }), seconds(4)),
    );
    const { events } = past.chronicle;
    const late = events.filter(({ continuesEvent }) => continuesEvent !== undefined);
    expect(late.length).toBeGreaterThan(20);
    for (const event of late) {
      const first = assertDefined(past.event(event.continuesEvent), "what it finishes");
      expect(first.actor).toBe(event.actor);
      expect(past.isBefore(first, event)).toBe(true);
    }
    const released = late.filter(({ trigger }) => trigger.kind === "timer" && trigger.timer === "release");
    const sent = released.flatMap(({ id }) => past.chronicle.messages.filter(({ sentIn }) => sentIn === id));
    expect(sent.length).toBeGreaterThan(0);
  });

  it("links deferred work consistently when recording starts mid-run", () => {
    const commands = [
      { at: seconds(1), command: { kind: "pause", replicaId: replicaId(3) } },
      { at: seconds(2), command: { kind: "resume", replicaId: replicaId(3) } },
      { at: seconds(2), command: { kind: "slow", replicaId: replicaId(2), factor: 30 } },
    ] as const;
    const inputs = inputsOf(commands, { diskSync: millis(40) });
    const from = seconds(1.5);
    const straight = new Map(
      recordFromStart(inputs, seconds(3)).events.map(({ id, continuesEvent }) => [id, continuesEvent]),
    );
    const timeline = new Timeline(inputs, dataset, 20);
    const way = timeline.replayTo(seconds(3));
    way.advance(() => {
      timeline.checkpointIfDue(way.run);
      return false;
    });
    const late = recordChronicle(timeline, { from, to: seconds(3), limit: LIMIT });
    const first = assertDefined(
      late.events.find(({ id }) => id > 0),
      "an event",
    ).id;
    const known = late.events.filter(({ id }) => id > 0 && (straight.get(id) ?? 0) >= first);
    expect(known.length).toBeGreaterThan(20);
    for (const { id, continuesEvent } of late.events) {
      const isOlder = (straight.get(id) ?? first) < first;
      if (!isOlder || continuesEvent !== undefined) expect(continuesEvent).toBe(straight.get(id));
    }
  });
});
