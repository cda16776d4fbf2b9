// Opens the rush hour on a headless page, and checks its story against the run.

import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../../src/data/link/runDocument.ts";
import rushHour from "../../../../../src/data/scenarios/prepared/rush-hour.json" with { type: "json" };
import { createKillCommand } from "../../../../../src/model/protocol/commands.ts";
import { changeConfig } from "../../../../../src/view/controllers/config/changeConfig.ts";
import { dispatchCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import { startRushHour } from "../../../../../src/view/controllers/overload/rushHour.ts";
import { openPreparedRun } from "../../../../../src/view/controllers/preparedRun.ts";
import { redoRun, startDefaultRun, undoRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import { describeClientLimit, narrateOverload } from "../../../../../src/view/narration/overload/overloadStories.ts";
import { openView } from "../../../../../src/view/ui/shared/actions/mainViewActions.ts";
import { captureOpenRun, openRunContent } from "../../../../../src/view/ui/shell/share/runContent.ts";
import { OVERLOAD_REMEDIES } from "../../../../../src/view/ui/teaching/remedies/remedies.ts";
import { describeLoadChart } from "../../../../../src/view/ui/views/load/loadSeries.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";

const r3 = replicaId(3);

async function openWithOutage(until: number) {
  const page = await createHeadlessPage();
  const { session, store } = page;
  const storyAt = async (second: number) => {
    await session.seek(seconds(second));
    await vi.waitFor(() => expect(store.getState().virtualNow).toBe(seconds(second)));
    const stopped = store.getState().replicas.flatMap((replica) => (replica.alive ? [] : replica.replicaId));
    return narrateOverload(await session.query("load"), stopped);
  };
  const apply = (name: string) =>
    changeConfig(page, (config) =>
      assertDefined(
        OVERLOAD_REMEDIES.find(({ term }) => term === name),
        name,
      ).createCommand(config, true),
    );
  await startRushHour(page);
  await session.pause();
  await storyAt(5.5);
  await dispatchCommand(page, createKillCommand(r3));
  await storyAt(until);
  await dispatchCommand(page, { kind: "restart", replicaId: r3 });
  return { page, storyAt, apply };
}

it("narrates each cure, and the past after seeking", async () => {
  const { page, storyAt, apply } = await openWithOutage(15.5);
  const storm = await storyAt(25);
  expect(storm.headline).toBe("r3 is back, but most searches fail.");
  expect(describeLoadChart((await page.session.query("load")).samples)).toContain(
    "At 25 s: attempts 48, capacity 30, goodput 0. r3 down from 5 s to 15 s.",
  );
  await apply("Backoff");
  expect(await storyAt(31)).toEqual(storm);
  await apply("Retry budget");
  expect((await storyAt(38)).reason).toContain("backlog");
  expect(page.store.getState().config?.workload).toMatchObject({
    retries: 1,
    retryBackoff: seconds(2),
    retryBudget: 0.1,
  });
  await apply("Queue timeout");
  expect((await storyAt(43)).headline).toBe("r3 is back, and searches succeed.");
  expect(describeLoadChart((await page.session.query("load")).samples)).toContain(
    "The retry budget was on from 31 s to 43 s. The queue timeout was on from 38 s to 43 s.",
  );
  expect((await storyAt(14)).headline).toBe("r3 is down, and searches are failing.");
  for (const second of [1, 2, 3, 4]) expect((await storyAt(second)).phase).toBe("calm");
  expect((await storyAt(0)).phase).toBe("idle");
});

it("explains that a queue timeout drops searches during an outage", async () => {
  const { page, storyAt, apply } = await openWithOutage(6);
  await apply("Queue timeout");
  await storyAt(8);
  await dispatchCommand(page, createKillCommand(r3));
  expect((await storyAt(16)).reason).toContain("The replicas drop searches");
});

it("reports no failure after a quick restart", async () => {
  const { storyAt } = await openWithOutage(6.2);
  expect((await storyAt(12)).phase).toBe("recovered");
});

it("keeps the diagram with its run through undo, redo, reset and saving", async () => {
  const page = await createHeadlessPage();
  const view = () => page.store.getState().view;
  await startRushHour(page);
  const saved = await captureOpenRun(page);
  for (const [step, expected] of [
    [undoRun, "stage"],
    [redoRun, "load"],
    [startDefaultRun, "stage"],
  ] as const) {
    await step(page);
    expect(view()).toBe(expected);
  }
  await openRunContent(page, saved, true);
  expect(view()).toBe("load");
});

it("says that it starts an example run, whereas the load view keeps the open run", async () => {
  const { page } = await openWithOutage(6);
  page.store.getState().openView("stage");
  await openView(page, "load");
  expect(page.store.getState().view).toBe("load");
  expect((await page.session.inputs()).inputs.commands).toHaveLength(2);
  await startRushHour(page);
  expect(page.store.getState().notice).toMatchObject({ text: expect.stringContaining("example run"), action: "undo" });
  expect((await page.session.inputs()).inputs.commands).toHaveLength(0);
});

it("reopens a saved run with a cure at the same hash", async () => {
  const { page, storyAt, apply } = await openWithOutage(6);
  await apply("Backoff");
  await storyAt(7);
  const saved = parseRunDocument(serializeRunDocument(await captureOpenRun(page)));
  if (!saved.ok) throw new Error("The saved run cannot be read.");
  expect(await openRunContent(page, saved.content, true)).toEqual({ isOpen: true, history: "same" });
});

it.each([
  [2, expect.stringMatching(/limit of 2 in flight.*can hide a retry storm/)],
  [1_000, undefined],
])("says whether a maxInFlight of %i limits the load", async (maxInFlight, expected) => {
  const page = await createHeadlessPage();
  const workload = { ...rushHour.workload, searchesPerSecond: 60, maxInFlight };
  await openPreparedRun(page, { ...rushHour, workload }, "load");
  await page.session.seek(seconds(6));
  const { config } = (await page.session.inputs()).inputs;
  expect(describeClientLimit(await page.session.query("load"), config.workload)).toEqual(expected);
});
