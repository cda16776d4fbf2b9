// The views that know nothing about backups must still tell the truth across a restore.

import { expect, it, vi } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { clientId } from "../../src/base/ids.ts";
import { millis, seconds } from "../../src/base/units.ts";
import { createOrderCommand } from "../../src/data/classroom/phoneOrders.ts";
import { PHONE_SEARCHES } from "../../src/data/classroom/phoneSearches.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { embedQuery } from "../../src/data/datasets/embedQuery.ts";
import { linkFragment, readLink } from "../../src/data/link/link.ts";
import { createPausedRunContent } from "../../src/data/link/runContent.ts";
import { roundTripsExactly } from "../../src/data/link/runDocument.ts";
import { markAllScripted } from "../../src/data/scenarios/actions/scriptedCommands.ts";
import { RunComparer } from "../../src/model/history/compareRuns.ts";
import { settingsForEveryMode } from "../../src/model/protocol/comparison.ts";
import { REPLICA_ITEM_STATES } from "../../src/model/protocol/replication/replicaContents.ts";
import { RunFollower } from "../../src/phone/run/runFollower.ts";
import { handlePhoneRequest } from "../../src/phone/run/workerProtocol.ts";
import { setReplicationMode } from "../../src/view/controllers/replication/replicationMode.ts";
import { formatExplanation } from "../../src/view/narration/events/causalExplanation.ts";
import { summarizeGuarantees } from "../../src/view/narration/guarantees/guaranteeText.ts";
import { selectStory } from "../../src/view/narration/selectStory.ts";
import {
  describeReceiptOutcome,
  describeReceiptReplication,
} from "../../src/view/narration/writes/writeReceiptText.ts";
import { convertRunToMode } from "../../src/view/store/leaderless/modeConversion.ts";
import { getClientResults } from "../../src/view/store/search/clientResults.ts";
import { convertToSharded } from "../../src/view/store/shards/shardConversion.ts";
import { countOrderOutcomes } from "../../src/view/ui/teaching/presenter/customerStats.ts";
import { summarizeCustomers } from "../../src/view/ui/teaching/presenter/customerText.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { buildFollowedRun } from "../support/followedRun.ts";
import { createHeadlessPage } from "../support/headlessPage.ts";
import {
  hashAfterReopening,
  openPausedSession,
  roundTripDocument,
  sessionToRunContent,
} from "../support/runRoundTrip.ts";

const [RESTORED_AT, END] = [seconds(5), seconds(8)];
const SPAN = { from: seconds(3), to: END, limit: 20_000 };
const CRASH = { at: "3500ms", do: "crash", replica: "r1" };

function compileRestore(options: object = {}, ...faults: readonly object[]) {
  return compileInputs({
    cluster: { leader: "r1" },
    workload: { dataset: "products", writesPerSecond: 5 },
    actions: [
      { at: "2s", do: "backup" },
      { at: "3s", do: "deleteCategory", category: "Tents" },
      ...faults,
      { at: "4999ms", do: "read", id: "p-001" },
      { at: "5s", do: "restoreBackup", ...options },
      { at: "7s", do: "backup" },
    ],
  });
}

it("shows the restore in the story, the toolbar and the timeline, and not before it", async () => {
  const { session, store } = await createHeadlessPage();
  await session.open(compileRestore({}, CRASH), END);
  await expect.poll(() => store.getState().virtualNow).toBe(END);
  const { discarded } = await session.query("backups", "Tents");
  expect(selectStory(store.getState())).toMatchObject({
    headline: "The cluster was restored from a backup.",
    reason: expect.stringContaining(`${discarded} acknowledged writes`),
  });
  expect(summarizeGuarantees(store.getState()).shortText).toBe(`${discarded} discarded`);
  expect(store.getState().lanes.marks.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(["backup", "bulkDelete", "restore"]),
  );
  await session.seek(millis(3_400));
  await expect.poll(() => selectStory(store.getState()).headline).toContain("bulk delete");
  expect(summarizeGuarantees(store.getState()).shortText).toBe("Nothing lost");
});

it("calls an order discarded on its phone, its receipt and the projector", async () => {
  const { session, store } = await createHeadlessPage();
  const inputs = compileRestore();
  await session.open({ ...inputs, commands: inputs.commands.slice(0, 1) }, seconds(3));
  await session.command(assertDefined(createOrderCommand(inputs.config, 1, 0), "an order"));
  const [follower, [search]] = [new RunFollower(), PHONE_SEARCHES];
  const follow = async () =>
    handlePhoneRequest(follower, {
      run: await buildFollowedRun(session),
      number: 1,
      shop: { search, takesOrders: true, isTold: true },
      search: undefined,
    });
  await session.runTo(RESTORED_AT);
  expect((await follow()).screen?.order?.title).toBe("Your order is confirmed.");
  await session.command({ kind: "restoreBackup", replayLog: false });
  for (const at of [RESTORED_AT, END]) {
    await session.runTo(at);
    expect(await follow()).toMatchObject({
      hashCheck: { check: "same" },
      screen: { order: { title: "A restore discarded your order.", note: "no replica has it", isLost: false } },
    });
  }
  const orders = countOrderOutcomes(await session.query("progress"));
  expect(summarizeCustomers({ search, product: "", shops: [], orders }, false).sentence).toBe(
    "A restore discarded 1 of 1 order.",
  );
  await expect.poll(() => store.getState().virtualNow).toBe(END);
  const { receipts, replicas } = store.getState();
  expect(receipts.map((receipt) => describeReceiptOutcome(receipt))).toEqual([
    "acknowledged, then discarded by a restore",
  ]);
  expect(receipts.map((receipt) => describeReceiptReplication(receipt, replicas))).toEqual(["on 0 of 3 replicas"]);
});

it("starts every lifeline again as a follower, even after a crash", async () => {
  const session = await openPausedSession(compileRestore({}, CRASH), END);
  const { events } = await session.query("chronicle", SPAN);
  const restored = events.findLast(({ at, status }) => at <= RESTORED_AT && status !== undefined);
  expect(restored?.status?.members.map(({ state, role }) => `${state} ${role}`)).toEqual([
    "up follower",
    "up follower",
    "up follower",
  ]);
});

it.each([
  ["becameLeader", {}, "the cluster was restored"],
  ["unanswered", {}, "the cluster was restored"],
  ["becameLeader", { only: "r1" }, "r1 was restored"],
])("explains %s by the restore %o", async (kind, options, cause) => {
  const session = await openPausedSession(compileRestore(options), END);
  const { events, messages } = await session.query("chronicle", SPAN);
  expect(messages.filter(({ lost }) => lost?.reason === "cut")).toEqual([]);
  const { at, sequence } = assertDefined(
    events.flatMap(({ facts }) => facts).find(({ fact }) => fact.kind === kind),
    kind,
  );
  const explanation = assertDefined(await session.query("why", { kind: "fact", at, sequence }), "an explanation");
  expect(formatExplanation(explanation, { leaderships: [] })).toContain(cause);
});

it("marks no item on the map as missing, stale or lost after a restore", async () => {
  const session = await openPausedSession(compileRestore(), seconds(4));
  const { cursor } = await session.query("holdings", { epoch: 0, revision: 0 });
  await session.runTo(millis(5_050));
  const { replicas } = await session.query("holdings", cursor);
  const states = replicas.flatMap(({ itemStates }) => [...itemStates].map((state) => REPLICA_ITEM_STATES[state]));
  expect(new Set(states)).toEqual(new Set(["held", "absent"]));
});

it.each([
  ["leader-based", compileRestore({ to: "2900ms", replayLog: true })],
  ["leaderless", convertRunToMode("leaderless", compileRestore(), END, [])],
  ["sharded", convertToSharded(compileRestore(), END)],
])("saves and shares the %s form of a run with a restore", async (_, inputs) => {
  const content = await sessionToRunContent(await openPausedSession(inputs, END));
  expect(roundTripsExactly(createPausedRunContent(inputs, END))).toBe(true);
  expect(readLink(linkFragment(content))).toMatchObject({ ok: true });
  expect(await hashAfterReopening(roundTripDocument(content))).toBe(content.moment.hash);
});

it("shows the same tents in the shop as at the time of the backup", async () => {
  const inputs = compileRestore();
  const session = await openPausedSession(inputs, seconds(2));
  const query = embedQuery("products", "tent", inputs.config.workload.embedding);
  if (!query.ok) throw new Error(query.message);
  const listProductsAt = async (atMs: number) => {
    await session.runTo(millis(atMs));
    return getClientResults(await session.pull(), await session.query("search", query.vector, 5), clientId(1)).answer
      ?.products;
  };
  const backedUp = await listProductsAt(2_001);
  expect(await listProductsAt(4_000)).not.toEqual(backedUp);
  expect(await listProductsAt(5_100)).toEqual(backedUp);
});

it("compares the modes without counting discarded writes as lost", () => {
  const inputs = compileRestore();
  const columns = settingsForEveryMode(inputs.config.cluster);
  const comparer = new RunComparer(
    { kind: "settings", columns, inputs, since: "here", from: seconds(1), to: END },
    datasetByName,
  );
  comparer.advance();
  expect(comparer.result).toMatchObject(columns.map(() => ({ measures: { lost: 0, missing: 0 } })));
});

it("says that a leaderless run skips the restore", async () => {
  const page = await createHeadlessPage();
  await page.session.open(markAllScripted(compileRestore()), seconds(4));
  await page.feed.refresh();
  await setReplicationMode(page, "leaderless");
  const expectNotice = (at: string) =>
    expect(page.store.getState().notice?.text).toContain(
      `no effect at ${at}: A leaderless cluster has no log position`,
    );
  expectNotice("2.000 s");
  await page.session.runTo(seconds(6));
  await vi.waitFor(() => expectNotice("5.000 s"));
});
