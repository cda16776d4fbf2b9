// Every point within one instant keeps its run hash in a link, a saved run and a file.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { replicaId } from "../../src/base/ids.ts";
import { micros, millis, seconds } from "../../src/base/units.ts";
import { runScenario, runScenarioOverChannels } from "../../src/cli/headless.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { createPausedRunContent, type RunContent } from "../../src/data/link/runContent.ts";
import { contentFromLink, contentToShare } from "../../src/data/link/sharing.ts";
import { replay } from "../../src/model/history/replay.ts";
import { runToScenarioText } from "../../src/view/ui/files/scenarios/scenarioFiles.ts";
import { captureRunInTurn, openRunContent } from "../../src/view/ui/shell/share/runContent.ts";
import { isLongSuite } from "../support/cases.ts";
import { compileInputs, compileRun } from "../support/compileInputs.ts";
import { createHeadlessPage, type HeadlessPage } from "../support/headlessPage.ts";
import { roundTripDocument } from "../support/runRoundTrip.ts";

const INSTANT = millis(600);
const SHARDS = { shards: { count: 2, machines: 3 } };

const toFile = (content: RunContent): object => JSON.parse(runToScenarioText(contentToShare(content), "A run"));

async function expectExact(here: HeadlessPage, there: HeadlessPage): Promise<RunContent> {
  const content = assertDefined(await captureRunInTurn(here), "the run");
  const link = contentFromLink(roundTripDocument(contentToShare(content)));
  const saved = roundTripDocument({ ...content, furthestAt: seconds(1) });
  for (const opened of [link, saved]) {
    expect(await openRunContent(there, opened, false)).toEqual({ isOpen: true, history: "same" });
    expect((await captureRunInTurn(there))?.moment).toEqual(content.moment);
  }
  const scenario = compileRun(toFile(content));
  expect(runScenario(scenario).report.runHash, "sim").toBe(content.moment.hash);
  expect((await runScenarioOverChannels(scenario)).report.runHash, "over channels").toBe(content.moment.hash);
  return content;
}

describe.each([
  { about: "without shards", options: {}, first: { replica: "r1" }, second: { replica: "r2" } },
  { about: "with shards", options: SHARDS, first: { machine: "m1" }, second: { machine: "m2" } },
])("a moment $about", ({ options, first, second }) => {
  it("is exact between a kill and a restart, and a file without a hash still runs both", async () => {
    const [here, there] = [await createHeadlessPage(), await createHeadlessPage()];
    const { session } = here;
    await session.open(compileInputs(options), INSTANT);
    await session.command({ kind: "crash", replicaId: replicaId(1) });
    const between = await session.pull();
    await session.command({ kind: "restart", replicaId: replicaId(1) });
    const afterBoth = await session.pull();
    await session.seek({ shard: 0, at: INSTANT, sequence: between.extent.lastSequence });
    const content = await expectExact(here, there);
    expect(content.moment.hash).toBe(between.runHash);
    const runWith = (hash: string | undefined) => runScenario(compileRun({ ...toFile(content), hash }));
    expect(runWith(undefined).report.runHash).toBe(afterBoth.runHash);
    expect(runWith("0123456789abcdef").state.commands).toHaveLength(2);
  });

  const pauses = [first, second].map((target) => ({ at: "500ms", do: "pause", ...target, lasts: "100ms" }));
  const commands = [
    { at: "600ms", do: "isolate", ...second },
    { at: "600ms", do: "heal" },
    { at: "600ms", do: "crash", ...first },
  ];

  it.runIf(isLongSuite).each([
    { what: "the ends of two pauses", actions: pauses },
    { what: "those and three actions", actions: [...pauses, ...commands] },
    {
      what: "a random crash",
      actions: [{ at: "100ms", do: "randomFaults", fault: "crash", interval: "500ms", lasts: "200ms" }],
    },
  ])("is exact after every step and reported event among $what", async ({ actions }) => {
    const [here, there] = [await createHeadlessPage(), await createHeadlessPage()];
    const { session } = here;
    const inputs = compileInputs({ ...options, actions });
    const before = micros(INSTANT - 1);
    const steps = 4;
    // After `open`, the hosts take the steps. After `seek`, a replay does.
    for (const start of [
      () => session.open(inputs, before),
      () => session.open(inputs, INSTANT),
      () => session.seek(before),
    ]) {
      await start();
      for (let step = 0; step < steps; step += 1) {
        await session.step();
        await expectExact(here, there);
      }
    }
    await session.seek(before);
    const { lastSequence } = (await session.pull()).extent;
    for (let step = 1; step <= steps + 1; step += 1) {
      await session.seek({ shard: 0, at: INSTANT, sequence: lastSequence + step });
      await expectExact(here, there);
    }
  });
});

it("opens a link of version 0.6 in which a pause has ended in only one shard", async () => {
  const inputs = compileInputs({ ...SHARDS, actions: [{ at: "500ms", do: "pause", machine: "m1", lasts: "100ms" }] });
  const run = replay(inputs, datasetByName(inputs.config.workload.dataset), micros(INSTANT - 1));
  run.step();
  const moment = { at: run.at, eventCount: run.totalEvents, hash: run.hash() };
  run.alignShards?.();
  expect(run.hash()).not.toBe(moment.hash);
  const content = { ...createPausedRunContent(inputs, INSTANT), moment };
  expect(await openRunContent(await createHeadlessPage(), content, false)).toEqual({ isOpen: true, history: "same" });
});
