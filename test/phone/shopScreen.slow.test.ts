// Checks that the shop on each phone agrees with the projector's summary. Each side simulates the run independently.
import { expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { millis } from "../../src/base/units.ts";
import type { PhoneShopState } from "../../src/data/classroom/classMessages.ts";
import { MAX_FOLLOWED_LINK_LENGTH, MAX_PHONES } from "../../src/data/classroom/limits.ts";
import { PHONE_SEARCH_RESULT_COUNT } from "../../src/data/classroom/phoneOrders.ts";
import { PHONE_SEARCHES } from "../../src/data/classroom/phoneSearches.ts";
import { embedQuery } from "../../src/data/datasets/embedQuery.ts";
import known from "../../src/data/wordVectors/questions.json" with { type: "json" };
import {
  applyRunEvent,
  applyWorkerResponse,
  describeIdleScreen,
  getUnsentHashCheck,
  INITIAL_CUSTOMER_STATE,
} from "../../src/phone/customerState.ts";
import { RunFollower } from "../../src/phone/run/runFollower.ts";
import { handlePhoneRequest } from "../../src/phone/run/workerProtocol.ts";
import { isLectureId } from "../../src/view/store/lessons/lectureState.ts";
import { LESSON_PHASES } from "../../src/view/store/lessons/lessonProgress.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import { countOrderOutcomes, groupPhonesByClient } from "../../src/view/ui/teaching/presenter/customerStats.ts";
import { summarizeCustomers } from "../../src/view/ui/teaching/presenter/customerText.ts";
import { takeDueOrders } from "../../src/view/ui/teaching/presenter/phoneOrders.ts";
import { getPhoneShop } from "../../src/view/ui/teaching/presenter/phoneShop.ts";
import { caseCount } from "../support/cases.ts";
import { buildFollowedRun } from "../support/followedRun.ts";
import { planInline } from "../support/inlineServices.ts";
import { initialLessonProgress, lessonNamed, lessonStops } from "../support/lessonStops.ts";

const [search] = PHONE_SEARCHES;
const shop: PhoneShopState = { search, takesOrders: false, isTold: false };
const numbersTo = (last: number) => Array.from({ length: last }, (_, at) => at + 1);

it("offers only searches that need no word vectors", () => {
  expect(known.questions).toEqual(expect.arrayContaining([...PHONE_SEARCHES]));
});

it("shows a stale price on as many phones as the projector reports, and marks it only after the reveal", async () => {
  const { session, stopAt } = await lessonStops(lessonNamed("cut-off-shop"));
  const { frame } = await stopAt(2, "answered");
  const query = embedQuery("products", search, frame.config.workload.embedding);
  if (!query.ok) throw new Error(query.message);
  const crowds = groupPhonesByClient(
    frame,
    await session.query("search", query.vector, PHONE_SEARCH_RESULT_COUNT),
    numbersTo(20),
  );
  const headline = (isMarked: boolean) =>
    summarizeCustomers({ ...crowds, search, orders: undefined }, isMarked).sentence;
  expect([headline(false), headline(true)]).toEqual([
    "Compare prices with your neighbour.",
    "6 of 20 see a stale price.",
  ]);

  const [follower, run] = [new RunFollower(), await buildFollowedRun(session)];
  const screenOf = async (number: number, isTold: boolean) =>
    assertDefined(
      (await handlePhoneRequest(follower, { run, number, shop: { ...shop, isTold }, search: undefined })).screen,
      "a shop",
    );
  const told = await Promise.all(numbersTo(20).map((number) => screenOf(number, true)));
  expect(told.filter(({ rows }) => rows.some(({ staleness }) => staleness === "old"))).toHaveLength(6);
  for (const [at, { price }] of crowds.shops.entries()) {
    const { rows, footer } = await screenOf(at + 1, false);
    expect(rows.find(({ name }) => name === crowds.product)?.price).toBe(price);
    expect(rows.map(({ note, staleness }) => note || staleness)).toEqual(
      Array(PHONE_SEARCH_RESULT_COUNT).fill(undefined),
    );
    expect(footer).toBe(`Your client reads from r${at + 1}.`);
  }
  expect(follower.follow(run).run.hash()).toBe(frame.runHash);
});

it("keeps the shop in the lesson on stale reads closed from the partition until the question is over", async () => {
  const scenario = lessonNamed("cut-off-shop");
  const begun = await initialLessonProgress(scenario);
  const id = "lecture-1";
  if (!isLectureId(id)) throw new Error("That should be an id.");
  const classSession = {
    connection: "open",
    addresses: [],
    phoneCount: 1,
    isDoorOpen: true,
    showsCode: false,
  } as const;
  const lecture = {
    id,
    isBlack: false,
    beganAt: 0,
    timedLesson: undefined,
    timetableStart: undefined,
    votes: {},
    classSession,
  };
  const state = { ...createViewStore().getState(), scenario, config: scenario.inputs.config, lecture };
  const openAt = (at: number) =>
    LESSON_PHASES.filter((step) => getPhoneShop({ ...state, lessonProgress: { ...begun, sceneIndex: at, step } }));
  expect(openAt(0)).toContain("said");
  expect([openAt(1), openAt(2)]).toEqual([["coming"], ["over"]]);
});

it("accepts one order per phone in the lesson on failover, and shows each phone that its order was lost", async () => {
  const scenario = lessonNamed("forty-orders");
  const { session, stopAt } = await lessonStops(scenario);
  const phones = caseCount(MAX_PHONES, 80);
  const wishes = () => new Map(numbersTo(phones).map((number) => [number, number % 200]));
  const give = async (waiting: Map<number, number>) => {
    const due = takeDueOrders(waiting, await session.pull(), await session.query("progress"));
    for (const order of due) await session.command(order);
    return due.length;
  };
  const follower = new RunFollower();
  const orderOf = async (number: number) => {
    const run = await buildFollowedRun(session);
    expect(run.link.length).toBeLessThanOrEqual(MAX_FOLLOWED_LINK_LENGTH);
    const { hashCheck, screen } = await handlePhoneRequest(follower, { run, number, shop, search: undefined });
    expect(hashCheck?.check).toBe("same");
    return screen?.order;
  };
  await stopAt(0, "said");
  const waiting = wishes();
  expect([await give(new Map([[1, 999]])), await give(waiting), await give(waiting)]).toEqual([0, 64, 0]);
  expect([(await orderOf(1))?.title, await orderOf(65)]).toEqual(["Order sent.", undefined]);
  for (let at = 2_420; at < 4_250; at += 400) {
    await session.runTo(millis(at));
    await give(waiting);
  }
  expect(await give(wishes())).toBe(0);
  await session.runTo(millis(4_250));
  expect(await orderOf(phones)).toMatchObject({ title: "Your order is confirmed.", note: "only r1 has it" });

  await session.runTo(millis(11_000));
  expect(await orderOf(phones)).toMatchObject({ title: "Your order was lost.", note: "only r1 (down) has it" });
  await session.runTo(millis(12_900));
  const progress = await session.query("progress");
  expect(countOrderOutcomes(progress)).toEqual({ given: phones, saved: 0, lost: phones });
  expect(await orderOf(1)).toMatchObject({
    title: "Your order was lost.",
    subtitle: expect.stringContaining(`${phones - 1} classmates lost theirs too.`),
    note: "no replica has it",
  });
  // The lesson's text counts the phones' orders as well as its own forty.
  const { scenes, until } = scenario.lesson;
  const asked = scenes.findIndex(({ ask }) => ask !== undefined);
  const own = (await planInline(scenario.inputs, scenes, until))[asked];
  const changed = (await planInline(progress.inputs, scenes, until))[asked];
  expect([own?.provided, changed?.provided, changed?.answer?.value]).toEqual([[40], [40 + phones], 0]);
});

it("reports a run hash mismatch, and an order that missed the run", () => {
  const mark = { at: 1, commands: 0, stand: null };
  const inRun = applyRunEvent(INITIAL_CUSTOMER_STATE, { kind: "run", run: { link: "", mark } });
  const open = applyRunEvent(inRun, { kind: "shop", shop: { ...shop, takesOrders: true } });
  const hashCheck = { check: "other", hash: null } as const;
  const differs = applyWorkerResponse(applyWorkerResponse(open, { hashCheck, screen: undefined }), {
    hashCheck: undefined,
    screen: undefined,
  });
  expect(describeIdleScreen(differs).subtitle).toContain("does not match");
  expect([getUnsentHashCheck(differs), getUnsentHashCheck({ ...differs, reportedCheck: hashCheck })]).toEqual([
    hashCheck,
    undefined,
  ]);
  const missed = applyRunEvent({ ...open, order: { product: 1 } }, { kind: "shop", shop });
  expect(missed.order).toBe("missed");
  expect(applyRunEvent(missed, { kind: "shop", shop: open.shop }).order).toBeUndefined();
});

it("invites the class to order until somebody does", () => {
  const headline = (given: number) =>
    summarizeCustomers({ search, product: "", shops: [], orders: { given, saved: 0, lost: 0 } }, false).sentence;
  expect([headline(0), headline(2)]).toEqual(["Order something on your phone.", "2 phones have ordered."]);
});
