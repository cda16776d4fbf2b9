// The shop on the phones beside the projector's words about it, each computed from its own run.
import { expect, it } from "vitest";
import { present } from "../../src/base/assert.ts";
import { millis } from "../../src/base/units.ts";
import type { OpenShop } from "../../src/data/class/classMessages.ts";
import { PRODUCTS_ON_PHONE } from "../../src/data/class/customers.ts";
import { LONGEST_FOLLOWED_LINK, MOST_PHONES } from "../../src/data/class/limits.ts";
import { PHONE_SEARCHES } from "../../src/data/class/searches.ts";
import { embedQuery } from "../../src/data/query.ts";
import known from "../../src/data/words/questions.json" with { type: "json" };
import { afterRunEvent, afterSight, checkToSend, NEW_CUSTOMER, wordsBetween } from "../../src/phone/customer.ts";
import { LinkFollower } from "../../src/phone/run/linkFollower.ts";
import { sightOf } from "../../src/phone/run/sight.ts";
import { COURSE_STEPS } from "../../src/view/store/course.ts";
import { isLectureId } from "../../src/view/store/presenting.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import { crowdsAt, orderFates } from "../../src/view/ui/present/classCustomers.ts";
import { crowdSentences } from "../../src/view/ui/present/crowdWords.ts";
import { takeDueOrders } from "../../src/view/ui/present/phoneOrders.ts";
import { shopOnPhones } from "../../src/view/ui/present/phoneShop.ts";
import { cases } from "../support/cases.ts";
import { followedRunOf } from "../support/followedRun.ts";
import { begunChapter, lessonNamed, lessonStops } from "../support/lessonStops.ts";
import { planHere } from "../support/planHere.ts";

const [search] = PHONE_SEARCHES;
const shop: OpenShop = { search, takesOrders: false, isTold: false };
const numbersTo = (last: number) => Array.from({ length: last }, (_, at) => at + 1);

it("offers only searches that need no table of words", () => {
  expect(known.questions).toEqual(expect.arrayContaining([...PHONE_SEARCHES]));
});

it("shows an old price on as many phones as the projector says, and marks it only once they are told", async () => {
  const { session, stopAt } = await lessonStops(lessonNamed("cut-off-shop"));
  const { frame } = await stopAt(2, "answered");
  const query = embedQuery("products", search, frame.config.workload.embedding);
  if (!query.ok) throw new Error(query.message);
  const crowds = crowdsAt(frame, await session.ask("search", query.vector, PRODUCTS_ON_PHONE), numbersTo(20));
  expect(crowdSentences({ ...crowds, search, orders: undefined }).sentence).toBe("6 of 20 see an old price.");

  const [follower, run] = [new LinkFollower(), await followedRunOf(session)];
  const screenOf = async (number: number, isTold: boolean) =>
    present((await sightOf(follower, { run, number, shop: { ...shop, isTold }, search: undefined })).screen, "a shop");
  const told = await Promise.all(numbersTo(20).map((number) => screenOf(number, true)));
  expect(told.filter(({ rows }) => rows.some(({ mark }) => mark === "old"))).toHaveLength(6);
  for (const [at, { price }] of crowds.shops.entries()) {
    const { rows, foot } = await screenOf(at + 1, false);
    expect(rows.find(({ name }) => name === crowds.product)?.price).toBe(price);
    expect(rows.map(({ note, mark }) => note || mark)).toEqual(Array(PRODUCTS_ON_PHONE).fill(undefined));
    expect(foot).toBe(`Your shop asks r${at + 1}.`);
  }
  expect(follower.follow(run).run.hash()).toBe(frame.runHash);
});

it("keeps the shop of chapter 5 closed from the cut until its question has left the phones", async () => {
  const lesson = lessonNamed("cut-off-shop");
  const begun = await begunChapter(lesson);
  const lecture = "lecture-1";
  if (!isLectureId(lecture)) throw new Error("That should be an id.");
  const room = { line: "open", addresses: [], here: 1, isDoorOpen: true, showsCode: false } as const;
  const presenting = { lecture, isBlack: false, began: 0, chapter: undefined, course: undefined, votes: {}, room };
  const state = { ...createViewStore().getState(), lesson, config: lesson.inputs.config, presenting };
  const openAt = (at: number) =>
    COURSE_STEPS.filter((step) => shopOnPhones({ ...state, course: { ...begun, at, step } }));
  expect(openAt(0)).toContain("said");
  expect([openAt(1), openAt(2)]).toEqual([["coming"], ["over"]]);
});

it("takes one order of each phone in chapter 9, and each phone finds that it is gone", async () => {
  const lesson = lessonNamed("forty-orders");
  const { session, stopAt } = await lessonStops(lesson);
  const phones = cases(MOST_PHONES, 80);
  const wishes = () => new Map(numbersTo(phones).map((number) => [number, number % 200]));
  const give = async (waiting: Map<number, number>) => {
    const due = takeDueOrders(waiting, await session.pull(), await session.ask("progress"));
    for (const order of due) await session.command(order);
    return due.length;
  };
  const follower = new LinkFollower();
  const orderOf = async (number: number) => {
    const run = await followedRunOf(session);
    expect(run.link.length).toBeLessThanOrEqual(LONGEST_FOLLOWED_LINK);
    const { checked, screen } = await sightOf(follower, { run, number, shop, search: undefined });
    expect(checked?.check).toBe("same");
    return screen?.order;
  };
  await stopAt(0, "said");
  const waiting = wishes();
  expect([await give(new Map([[1, 999]])), await give(waiting), await give(waiting)]).toEqual([0, 64, 0]);
  expect([(await orderOf(1))?.title, await orderOf(65)]).toEqual(["Your order is in the run.", undefined]);
  for (let at = 2_420; at < 4_250; at += 400) {
    await session.runTo(millis(at));
    await give(waiting);
  }
  expect(await give(wishes())).toBe(0);
  await session.runTo(millis(4_250));
  expect(await orderOf(phones)).toMatchObject({ title: "Your order is saved.", note: "only r1 has it" });

  await session.runTo(millis(11_000));
  expect(await orderOf(phones)).toMatchObject({ title: "Your order is gone.", note: "only r1 (down) has it" });
  await session.runTo(millis(12_900));
  const progress = await session.ask("progress");
  expect(orderFates(progress)).toEqual({ given: phones, saved: 0, lost: phones });
  expect(await orderOf(1)).toMatchObject({
    title: "Your order is gone.",
    more: expect.stringContaining(`In this room ${phones - 1} more lost theirs.`),
    note: "no server has it",
  });
  // The sentences of the lesson count the orders of the phones beside its own forty.
  const { scenes, until } = lesson.chapter;
  const [, own] = await planHere(lesson.inputs, scenes, until);
  const [, changed] = await planHere(progress.inputs, scenes, until);
  expect([own?.provided, changed?.provided, changed?.answer?.value]).toEqual([[40], [40 + phones], 0]);
});

it("says that a history differs, and that an order has missed the run", () => {
  const mark = { at: 1, commands: 0, stand: null };
  const inRun = afterRunEvent(NEW_CUSTOMER, { kind: "run", run: { link: "", mark } });
  const open = afterRunEvent(inRun, { kind: "shop", shop: { ...shop, takesOrders: true } });
  const checked = { check: "other", hash: null } as const;
  const differs = afterSight(afterSight(open, { checked, screen: undefined }), {
    checked: undefined,
    screen: undefined,
  });
  expect(wordsBetween(differs).more).toContain("another history");
  expect([checkToSend(differs), checkToSend({ ...differs, reported: checked })]).toEqual([checked, undefined]);
  const missed = afterRunEvent({ ...open, order: { product: 1 } }, { kind: "shop", shop });
  expect(missed.order).toBe("missed");
  expect(afterRunEvent(missed, { kind: "shop", shop: open.shop }).order).toBeUndefined();
});
