// A what-if value shows a fully simulated preview run and leaves the real run unchanged.
import { expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { seconds, toMillis } from "../../../../src/base/units.ts";
import { buildWhatIfInputs } from "../../../../src/data/scenarios/lessons/whatIfInputs.ts";
import { defaultInputs } from "../../../../src/host/firstRun.ts";
import type { TimedCommand } from "../../../../src/model/protocol/commands.ts";
import { dispatchCommand } from "../../../../src/view/controllers/dispatchCommand.ts";
import { describeWhatIfResult } from "../../../../src/view/controllers/lessons/whatIfHeadline.ts";
import { startWhatIf, type WhatIfOffer } from "../../../../src/view/controllers/lessons/whatIfPreviews.ts";
import { createQuorumWhatIf } from "../../../../src/view/controllers/replication/quorumReplay.ts";
import type { AppServices } from "../../../../src/view/controllers/services.ts";
import { extractMessageSequence, measurePath } from "../../../../src/view/narration/messageDiagram/messageSequence.ts";
import {
  getSelectedOutcome,
  isPreviewPending,
  previewKey,
  selectPreviewSpan,
} from "../../../../src/view/store/lessons/whatIfState.ts";
import { countLostWrites } from "../../../../src/view/store/writes/lostWrites.ts";
import { actionById } from "../../../../src/view/ui/shared/actions/actions.ts";
import { performAction } from "../../../../src/view/ui/shared/actions/performAction.ts";
import { captureOpenRun } from "../../../../src/view/ui/shell/share/runContent.ts";
import { SANDBOX_ACTIONS } from "../../../../src/view/ui/teaching/lessons/sandbox.ts";
import { ChronicleWindow } from "../../../../src/view/ui/views/spacetime/chronicleWindow.ts";
import { caseCount, isLongSuite } from "../../../support/cases.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";
import { planInline } from "../../../support/inlineServices.ts";
import { initialLessonProgress, lessonNamed } from "../../../support/lessonStops.ts";

const draggingOf = ({ store }: AppServices) => assertDefined(store.getState().whatIf, "a drag");
const titleOf = (page: AppServices) => describeWhatIfResult(draggingOf(page)).title.replaceAll("\u00a0", " ");

/** Opens a lesson at the answer to its first question, and builds that scene's what-if offer. */
async function atAnswer(name: string) {
  const page = await createHeadlessPage();
  const scenario = lessonNamed(name);
  const { scenes, until: end } = scenario.lesson;
  const index = scenes.findIndex((scene) => scene.ask !== undefined);
  const { at, answer } = (await initialLessonProgress(scenario)).plan[index] ?? {};
  const ask = assertDefined(scenes[index]?.ask, "the question");
  const drag = assertDefined(ask.drag, "the drag");
  await page.session.open(scenario.inputs, assertDefined(answer, "the answer").reveal);
  await vi.waitFor(() => expect(page.store.getState().virtualNow).toBe(answer?.reveal));
  const offer: WhatIfOffer = {
    question: drag,
    from: assertDefined(at, "the stop"),
    until: drag.until ?? ask.until,
    end,
    inputsOf: (open, choice) => buildWhatIfInputs(open, drag, choice, end),
  };
  return { page, offer, scenario };
}

async function move(page: AppServices, number: number, place: number): Promise<void> {
  page.store.getState().chooseWhatIfValue(number, place);
  const key = previewKey(draggingOf(page), draggingOf(page).chosen);
  await vi.waitFor(() => expect(page.store.getState().preview).toBe(key));
}

it("previews the selected values, then restores the real run with its history", async () => {
  const { page, offer, scenario } = await atAnswer("forty-orders");
  const { runHash, eventFeed, lanes } = page.store.getState();
  const content = await captureOpenRun(page);
  onTestFinished(startWhatIf(page, offer));
  await move(page, 0, 1);
  const shown = page.store.getState();
  expect(titleOf(page)).toBe("Orders lost: 18 (was 40). Orders acknowledged: 18 (was 40).");
  expect(countLostWrites(shown).total).toBe(18);
  expect(shown.eventFeed.filter(({ fact }) => fact.kind === "writeAcknowledged")).toHaveLength(18);
  // Autosave and links still refer to the real run.
  expect(await captureOpenRun(page)).toEqual(content);

  await move(page, 1, 1);
  expect(titleOf(page)).toMatch(/^Orders lost: 0 \(was 18\)/);
  await move(page, 1, 0);
  expect(page.store.getState().eventFeed).toEqual(shown.eventFeed);
  page.store.getState().resetWhatIf();
  await vi.waitFor(() => expect(page.store.getState().preview).toBeUndefined());
  expect(page.store.getState()).toMatchObject({ runHash, eventFeed, lanes });

  await page.session.open(offer.inputsOf(scenario.inputs, [1, 0]), shown.virtualNow);
  expect((await page.session.query("hashNow")).runHash).toBe(shown.runHash);
});

it.each(["one-write", "far-copy", ...(isLongSuite ? ["other-continent", "write-meets-read"] : [])])(
  "the message diagram of %s shows the write latency that the headline reports",
  async (name) => {
    const { page, offer } = await atAnswer(name);
    onTestFinished(startWhatIf(page, offer));
    await move(page, 0, assertDefined(offer.question.numbers[0], "a number").values.length - 1);
    const span = assertDefined(selectPreviewSpan(page.store.getState()), "a span");
    const sequence = extractMessageSequence(await page.session.query("chronicle", span), span.to);
    const waited = measurePath(sequence?.writePath ?? []);
    expect(titleOf(page)).toContain(`${Math.round(toMillis(assertDefined(waited, "a saved write")))} ms`);
  },
);

it("changes a value before its preview is ready, and computes that preview next", async () => {
  const { page, offer } = await atAnswer("one-write");
  const waiting: (() => void)[] = [];
  const slowPlan: typeof planInline = async (...asked) => {
    await new Promise<void>((goOn) => waiting.push(goOn));
    return await planInline(...asked);
  };
  onTestFinished(startWhatIf({ ...page, planLessons: (_, work) => work(slowPlan) }, offer));
  await vi.waitFor(() => expect(waiting).toHaveLength(1));
  page.store.getState().chooseWhatIfValue(0, 2);
  expect(isPreviewPending(page.store.getState())).toBe(true);
  expect(describeWhatIfResult(draggingOf(page))).toEqual({
    title: "What if a write waits for 3 of 3 replicas?",
    more: "Computing the run…",
  });
  waiting[0]?.();
  await vi.waitFor(() => expect(waiting).toHaveLength(2));
  waiting[1]?.();
  await vi.waitFor(() => expect(page.store.getState().config?.cluster.writeQuorum).toBe(3));
  expect(isPreviewPending(page.store.getState())).toBe(false);
});

it("resets the value when the user changes the real run", async () => {
  const { page, offer } = await atAnswer("one-write");
  onTestFinished(startWhatIf(page, offer));
  await move(page, 0, 2);
  await page.session.command({ kind: "crash", replicaId: replicaId(3) });
  await vi.waitFor(() => expect(draggingOf(page)).toMatchObject({ chosen: [1], previous: undefined }));
  expect(page.store.getState().config?.cluster.writeQuorum).toBe(2);
});

it("removes the controls and reports the error if previews cannot be computed", async () => {
  const { page, offer } = await atAnswer("one-write");
  onTestFinished(startWhatIf({ ...page, planLessons: () => Promise.reject(new Error("no thread")) }, offer));
  await vi.waitFor(() => expect(page.store.getState().notice?.text).toMatch(/no thread/));
  expect(page.store.getState().whatIf).toBeUndefined();
});

it("does not start a branch on a command when only the preview has run further", async () => {
  const { page, offer } = await atAnswer("far-copy");
  onTestFinished(startWhatIf(page, offer));
  await move(page, 1, 2);
  expect(await dispatchCommand(page, { kind: "crash", replicaId: replicaId(3) })).toBe(true);
  expect(page.store.getState().branches).toEqual([]);
});

it("builds shortcut commands from the real run, not the preview", async () => {
  const { page, offer } = await atAnswer("forty-orders");
  onTestFinished(startWhatIf(page, offer));
  await move(page, 1, 1);
  await SANDBOX_ACTIONS["+"](page);
  expect(page.store.getState().notice?.text).toMatch(/still wait for 1 of 3 replicas/);
  await move(page, 1, 1);
  const seen: (string | undefined)[] = [];
  const kill = actionById("killLeader");
  await performAction({ ...kill, perform: ({ store }) => void seen.push(store.getState().preview) }, page);
  expect(seen).toEqual([undefined]);
});

it("resets the value when a dialog or a view without preview support opens", async () => {
  const { page, offer } = await atAnswer("one-write");
  const { openDialog, closeDialog, openView } = page.store.getState();
  onTestFinished(startWhatIf(page, offer));
  for (const leave of [() => openView("compare"), () => openDialog({ kind: "share" }), () => openView("map")]) {
    closeDialog();
    await move(page, 0, 2);
    leave();
    expect(draggingOf(page).previous).toBeUndefined();
    await vi.waitFor(() => expect(page.store.getState().preview).toBeUndefined());
  }
  page.store.getState().chooseWhatIfValue(0, 2);
  expect(page.store.getState().view).toBe("stage");
});

it("keeps the preview's messages out of the real run's message diagram", async () => {
  const { page, offer } = await atAnswer("one-write");
  onTestFinished(startWhatIf(page, offer));
  const whole = (window: ChronicleWindow) =>
    window.load(assertDefined(page.frames.latest, "a frame"), page.store.getState().extent.end, 100_000);
  const own = await whole(new ChronicleWindow(page.session));
  const feed = new ChronicleWindow(page.session);
  await move(page, 0, 0);
  expect(await whole(feed)).not.toEqual(own);
  page.store.getState().resetWhatIf();
  await vi.waitFor(() => expect(page.store.getState().preview).toBeUndefined());
  expect(await whole(feed)).toEqual(own);
});

it("recomputes a preview that the session has discarded", async () => {
  const { page, offer, scenario } = await atAnswer("one-write");
  onTestFinished(startWhatIf(page, offer));
  await vi.waitFor(() => expect(Object.keys(draggingOf(page).outcomes)).toHaveLength(3));
  // Reopen the run, as undo does.
  await page.session.open(scenario.inputs, page.store.getState().virtualNow);
  page.store.getState().chooseWhatIfValue(0, 2);
  await vi.waitFor(() => expect(page.store.getState().config?.cluster.writeQuorum).toBe(3));
});

const SEEDS = Array.from({ length: caseCount(12, 1) }, (_, at) => at + 1);

it.each(SEEDS)(
  "after a loss, the result for each write quorum matches the preview's counters (seed %i)",
  async (seed) => {
    const page = await createHeadlessPage();
    const [usual, cause] = [defaultInputs(), seconds(2)];
    const config = { ...usual.config, seed, cluster: { ...usual.config.cluster, initialLeader: replicaId(1) } };
    const commands: readonly TimedCommand[] = [
      { at: seconds(1), command: { kind: "setMode", mode: "asynchronous" } },
      { at: cause, command: { kind: "partition", groups: [[replicaId(1), clientId(1)]] } },
      { at: seconds(6), command: { kind: "heal" } },
    ];
    await page.session.open({ ...usual, config, commands }, seconds(7));
    await vi.waitFor(() => expect(countLostWrites(page.store.getState()).total).toBeGreaterThan(0));
    const own = countLostWrites(page.store.getState()).total;
    onTestFinished(startWhatIf(page, assertDefined(createQuorumWhatIf(page.store.getState(), cause), "an offer")));
    const lost = [];
    for (const place of [2, 1, 0]) {
      await move(page, 0, place);
      const state = page.store.getState();
      expect(getSelectedOutcome(state.whatIf)?.values).toEqual([
        state.counters?.writesAcknowledged,
        countLostWrites(state).total,
      ]);
      lost.push(countLostWrites(state).total);
    }
    expect(lost).toEqual([0, 0, own]);
  },
);
