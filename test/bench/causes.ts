/**
 * Measures the processor time for a whole answer to the "causes" query, for the same story at second ten and at minute
 * ten (3 replicas, 5 writes/s). The session runs in this thread, and has the checkpoints that a jump leaves.
 */
import { seconds, ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import type { OutcomeEvent } from "../../src/model/protocol/events/outcomeCauses.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { type BenchmarkResult, calibrate, median } from "./measure.ts";

interface Story {
  readonly name: string;
  readonly causeCount: number;
  /** `after` counts seconds from the story's start. */
  readonly actions: readonly ({ readonly after: number } & Record<string, unknown>)[];
}

const STORIES: readonly Story[] = [
  {
    name: "an isolated asynchronous leader",
    causeCount: 2,
    actions: [
      { after: 0, do: "setMode", mode: "async" },
      { after: 1, do: "partition", groups: [["r1", "c1"]], for: "3s" },
    ],
  },
  {
    name: "an election without the voting rule",
    causeCount: 3,
    actions: [
      { after: 0, do: "refuseWrites", replica: "r3" },
      { after: 3, do: "setRule", rule: "logUpToDateCheck", on: false },
      { after: 4, do: "crash", replica: "leader" },
    ],
  },
];
const STORY_LENGTH_IN_SECONDS = 8;
const EARLY_START_IN_SECONDS = 10;
/** The cost depends on the distance from a checkpoint, so the late story's start varies. */
const LATE_STARTS_IN_SECONDS = [600, 590, 610, 580, 620, 570, 630];
const ANSWERS_PER_RUN = 3;
const MAX_SEED = 20;

async function jumpToEnd(session: HostedSession, { actions }: Story, start: number, seed: number): Promise<void> {
  const end = start + STORY_LENGTH_IN_SECONDS;
  const inputs = compileInputs({
    seed,
    cluster: { replicas: 3, leader: "r1" },
    workload: { writesPerSecond: 5 },
    until: `${end}s`,
    actions: actions.map(({ after, ...action }) => ({ at: `${start + after}s`, ...action })),
  });
  await session.pause();
  await session.open(inputs, ZERO);
  await session.seek(seconds(end));
}

/** Opens the story with the first seed that loses a write, because the stale replica does not win every election. */
async function openLoss(session: HostedSession, story: Story, start: number): Promise<OutcomeEvent> {
  for (let seed = 1; seed <= MAX_SEED; seed += 1) {
    await jumpToEnd(session, story, start, seed);
    const write = (await session.query("writeList", {})).lost.at(-1);
    if (write !== undefined) return write.lost ?? write.ended;
  }
  throw new Error(`No seed up to ${MAX_SEED} loses a write with ${story.name} at second ${start}.`);
}

/** The median time of several answers about the story's first lost write. */
async function measureAnswerMs(story: Story, start: number): Promise<number> {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  try {
    const loss = await openLoss(session, story, start);
    const times: number[] = [];
    // The session keeps no finished answer, so each question starts a new search.
    while (times.length < ANSWERS_PER_RUN) {
      const before = process.cpuUsage();
      let state = await session.query("causes", loss);
      while (!state.isDone) state = await session.query("causes", loss);
      const { user, system } = process.cpuUsage(before);
      if (state.causes?.causes.length !== story.causeCount)
        throw new Error(`Expected ${story.causeCount} causes at second ${start}, but got: ${state.causes?.summary}`);
      times.push((user + system) / 1_000);
    }
    return median(times);
  } finally {
    session.close();
  }
}

export async function benchmarkCauses(): Promise<readonly BenchmarkResult[]> {
  const results: BenchmarkResult[] = [];
  for (const story of STORIES) {
    // Warms up the JIT.
    for (const start of LATE_STARTS_IN_SECONDS.slice(0, 2)) await measureAnswerMs(story, start);
    const [early, late]: [number[], number[]] = [[], []];
    // Alternates, so that background load affects both equally.
    for (const start of LATE_STARTS_IN_SECONDS) {
      early.push(await measureAnswerMs(story, EARLY_START_IN_SECONDS));
      late.push(await measureAnswerMs(story, start));
    }
    const ratios = late.map((milliseconds) => milliseconds / median(early));
    const [what, calibration] = [`causes of ${story.name}`, [calibrate()]];
    results.push(
      { what: `${what}, at second 10`, unit: "ms", target: "", runs: early, calibration },
      { what: `${what}, at minute 10`, unit: "ms", target: "", runs: late, calibration },
      { what: `${what}, minute 10 beside second 10`, unit: "times", target: "<= 2", runs: ratios, calibration },
    );
  }
  return results;
}
