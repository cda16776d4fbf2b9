// A dragged number shows a run that was really computed, and the open run is as it was afterwards.
import { expect, it, onTestFinished, vi } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { seconds, toMillis } from "../../../src/base/units.ts";
import { draggedInputs } from "../../../src/data/scenarios/dragRuns.ts";
import { defaultInputs } from "../../../src/host/firstRun.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { messageWay } from "../../../src/view/layout/messageWay.ts";
import { type DragOffer, offerDrag } from "../../../src/view/page/dragNumbers.ts";
import { movedWords } from "../../../src/view/page/dragWords.ts";
import { giveCommand } from "../../../src/view/page/giveCommand.ts";
import { changeDrag } from "../../../src/view/page/ownRun.ts";
import { copiesOffer } from "../../../src/view/page/sameAgain.ts";
import type { AppServices } from "../../../src/view/page/services.ts";
import {
  chosenOutcome,
  isBehindNumber,
  previewKey,
  putBack,
  spanOfPreview,
  withPlaceOf,
} from "../../../src/view/store/dragging.ts";
import { lossCounts } from "../../../src/view/store/losses.ts";
import { actionById } from "../../../src/view/ui/actions.ts";
import { WHAT_IF_ACTIONS } from "../../../src/view/ui/course/whatIf.ts";
import { performAction } from "../../../src/view/ui/performAction.ts";
import { contentNow } from "../../../src/view/ui/share/runContent.ts";
import { ChronicleFeed } from "../../../src/view/ui/spacetime/chronicleFeed.ts";
import { cases, everyCase } from "../../support/cases.ts";
import { begunChapter, lessonNamed } from "../../support/lessonStops.ts";
import { pictureLessPage } from "../../support/pictureLessPage.ts";
import { planHere } from "../../support/planHere.ts";

const draggingOf = ({ store }: AppServices) => present(store.getState().dragging, "a drag");
const titleOf = (page: AppServices) => movedWords(draggingOf(page)).title.replaceAll("\u00a0", " ");

/** A page at the answer to the second scene of a chapter, and the offer of its drag. */
async function atAnswer(name: string) {
  const page = await pictureLessPage();
  const lesson = lessonNamed(name);
  const { scenes, until: end } = lesson.chapter;
  const { at, answer } = (await begunChapter(lesson)).plan[1] ?? {};
  const ask = present(scenes[1]?.ask, "the question");
  const drag = present(ask.drag, "the drag");
  await page.session.open(lesson.inputs, present(answer, "the answer").reveal);
  await vi.waitFor(() => expect(page.store.getState().virtualNow).toBe(answer?.reveal));
  const offer: DragOffer = {
    drag,
    from: present(at, "the stop"),
    until: drag.until ?? ask.until,
    end,
    inputsOf: (open, choice) => draggedInputs(open, drag, choice, end),
  };
  return { page, offer, lesson };
}

async function move(page: AppServices, number: number, place: number): Promise<void> {
  changeDrag(page, (dragging) => withPlaceOf(dragging, number, place));
  const key = previewKey(draggingOf(page), draggingOf(page).chosen);
  await vi.waitFor(() => expect(page.store.getState().preview).toBe(key));
}

it("shows the run of the chosen values, and gives the open run back with all of its history", async () => {
  const { page, offer, lesson } = await atAnswer("forty-orders");
  const { runHash, feed, lanes } = page.store.getState();
  const content = await contentNow(page);
  onTestFinished(offerDrag(page, offer));
  await move(page, 0, 1);
  const shown = page.store.getState();
  expect(titleOf(page)).toBe("Lost orders: 18 (was 40). Orders that heard “saved”: 18 (was 40).");
  expect(lossCounts(shown).total).toBe(18);
  expect(shown.feed.filter(({ fact }) => fact.kind === "writeAcknowledged")).toHaveLength(18);
  // A reload and a link have the lesson's own run.
  expect(await contentNow(page)).toEqual(content);

  await move(page, 1, 1);
  expect(titleOf(page)).toMatch(/^Lost orders: 0 \(was 18\)/);
  await move(page, 1, 0);
  expect(page.store.getState().feed).toEqual(shown.feed);
  changeDrag(page, putBack);
  await vi.waitFor(() => expect(page.store.getState().preview).toBeUndefined());
  expect(page.store.getState()).toMatchObject({ runHash, feed, lanes });

  await page.session.open(offer.inputsOf(lesson.inputs, [1, 0]), shown.virtualNow);
  expect((await page.session.ask("hashNow")).runHash).toBe(shown.runHash);
});

it.each(["one-write", "far-copy", ...(everyCase ? ["other-continent", "write-meets-read"] : [])])(
  "has the way of the write in the picture of %s, with the time that its sentence tells",
  async (name) => {
    const { page, offer } = await atAnswer(name);
    onTestFinished(offerDrag(page, offer));
    await move(page, 0, present(offer.drag.numbers[0], "a number").values.length - 1);
    const span = present(spanOfPreview(page.store.getState()), "a span");
    const waited = messageWay(await page.session.ask("chronicle", span), span.to)?.waited;
    expect(titleOf(page)).toContain(`${Math.round(toMillis(present(waited, "a saved write")))} ms`);
  },
);

it("moves the number before its run is there, and computes that run next", async () => {
  const { page, offer } = await atAnswer("one-write");
  const waiting: (() => void)[] = [];
  const slowPlan: typeof planHere = async (...asked) => {
    await new Promise<void>((goOn) => waiting.push(goOn));
    return await planHere(...asked);
  };
  onTestFinished(offerDrag({ ...page, planMany: (_, work) => work(slowPlan) }, offer));
  await vi.waitFor(() => expect(waiting).toHaveLength(1));
  changeDrag(page, (dragging) => withPlaceOf(dragging, 0, 2));
  expect(isBehindNumber(page.store.getState())).toBe(true);
  expect(movedWords(draggingOf(page))).toEqual({
    title: "What if “saved” waits for 3 of 3 copies?",
    more: "Its run is being computed.",
  });
  waiting[0]?.();
  await vi.waitFor(() => expect(waiting).toHaveLength(2));
  waiting[1]?.();
  await vi.waitFor(() => expect(page.store.getState().config?.cluster.writeQuorum).toBe(3));
  expect(isBehindNumber(page.store.getState())).toBe(false);
});

it("puts the number back when a person does something in the open run", async () => {
  const { page, offer } = await atAnswer("one-write");
  onTestFinished(offerDrag(page, offer));
  await move(page, 0, 2);
  await page.session.command({ kind: "crash", replicaId: replicaId(3) });
  await vi.waitFor(() => expect(draggingOf(page)).toMatchObject({ chosen: [1], before: undefined }));
  expect(page.store.getState().config?.cluster.writeQuorum).toBe(2);
});

it("takes the numbers away and says why if their runs cannot be computed", async () => {
  const { page, offer } = await atAnswer("one-write");
  onTestFinished(offerDrag({ ...page, planMany: () => Promise.reject(new Error("no thread")) }, offer));
  await vi.waitFor(() => expect(page.store.getState().notice?.text).toMatch(/no thread/));
  expect(page.store.getState().dragging).toBeUndefined();
});

it("begins no branch with a command, although the run of the number has gone further", async () => {
  const { page, offer } = await atAnswer("far-copy");
  onTestFinished(offerDrag(page, offer));
  await move(page, 1, 2);
  expect(await giveCommand(page, { kind: "crash", replicaId: replicaId(3) })).toBe(true);
  expect(page.store.getState().branches).toEqual([]);
});

it("makes the commands of keys from the open run, not from the run of the number", async () => {
  const { page, offer } = await atAnswer("forty-orders");
  onTestFinished(offerDrag(page, offer));
  await move(page, 1, 1);
  await WHAT_IF_ACTIONS["+"](page);
  expect(page.store.getState().notice?.text).toMatch(/still comes after 1 of 3 copies/);
  await move(page, 1, 1);
  const seen: (string | undefined)[] = [];
  const kill = present(actionById("killLeader"), "the action");
  await performAction({ ...kill, perform: ({ store }) => void seen.push(store.getState().preview) }, page);
  expect(seen).toEqual([undefined]);
});

it("puts the number back for a dialog, and for a picture that cannot follow it", async () => {
  const { page, offer } = await atAnswer("one-write");
  const { openDialog, closeDialog, showPicture } = page.store.getState();
  onTestFinished(offerDrag(page, offer));
  for (const leave of [() => openDialog({ kind: "compare" }), () => showPicture("map")]) {
    closeDialog();
    await move(page, 0, 2);
    leave();
    expect(draggingOf(page).before).toBeUndefined();
    await vi.waitFor(() => expect(page.store.getState().preview).toBeUndefined());
  }
  changeDrag(page, (dragging) => withPlaceOf(dragging, 0, 2));
  expect(page.store.getState().picture).toBe("stage");
});

it("keeps the messages of the number's run out of the open run's space-time diagram", async () => {
  const { page, offer } = await atAnswer("one-write");
  onTestFinished(offerDrag(page, offer));
  const whole = async (feed: ChronicleFeed) => {
    await vi.waitFor(() => {
      feed.want(0, offer.end);
      expect(feed.passage.to).toBe(page.store.getState().travelled.end + 1);
    });
    return feed.passage;
  };
  const own = await whole(new ChronicleFeed(page, () => undefined));
  const feed = new ChronicleFeed(page, () => undefined);
  await move(page, 0, 0);
  expect(await whole(feed)).not.toEqual(own);
  changeDrag(page, putBack);
  await vi.waitFor(() => expect(page.store.getState().preview).toBeUndefined());
  expect(await whole(feed)).toEqual(own);
});

it("computes a run again that the session no longer has", async () => {
  const { page, offer, lesson } = await atAnswer("one-write");
  onTestFinished(offerDrag(page, offer));
  await vi.waitFor(() => expect(Object.keys(draggingOf(page).outcomes)).toHaveLength(3));
  // Undo opens the run anew.
  await page.session.open(lesson.inputs, page.store.getState().virtualNow);
  changeDrag(page, (dragging) => withPlaceOf(dragging, 0, 2));
  await vi.waitFor(() => expect(page.store.getState().config?.cluster.writeQuorum).toBe(3));
});

const SEEDS = Array.from({ length: cases(12, 1) }, (_, at) => at + 1);

it.each(SEEDS)(
  "after a loss in a free run, says of each number of copies what its counters say (seed %i)",
  async (seed) => {
    const page = await pictureLessPage();
    const [usual, cause] = [defaultInputs(), seconds(2)];
    const config = { ...usual.config, seed, cluster: { ...usual.config.cluster, initialLeader: replicaId(1) } };
    const commands: readonly TimedCommand[] = [
      { at: seconds(1), command: { kind: "setMode", mode: "asynchronous" } },
      { at: cause, command: { kind: "partition", groups: [[replicaId(1), clientId(1)]] } },
      { at: seconds(6), command: { kind: "heal" } },
    ];
    await page.session.open({ ...usual, config, commands }, seconds(7));
    await vi.waitFor(() => expect(lossCounts(page.store.getState()).total).toBeGreaterThan(0));
    const own = lossCounts(page.store.getState()).total;
    onTestFinished(offerDrag(page, present(copiesOffer(page.store.getState(), cause), "an offer")));
    const lost = [];
    for (const place of [2, 1, 0]) {
      await move(page, 0, place);
      const state = page.store.getState();
      expect(chosenOutcome(state.dragging)?.values).toEqual([
        state.counters?.writesAcknowledged,
        lossCounts(state).total,
      ]);
      lost.push(lossCounts(state).total);
    }
    expect(lost).toEqual([0, 0, own]);
  },
);
