// Checks that the views and commands of a single cluster work for each shard of a sharded cluster.
import { describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { clientId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import { replay } from "../../src/model/history/replay.ts";
import { INITIAL_HOLDINGS_CURSOR } from "../../src/model/protocol/replication/replicaContents.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { InlineHost } from "../support/inlineHost.ts";

const shards = { count: 3, machines: 4 };
const span = { from: seconds(1), to: seconds(4), limit: 40_000 };

async function play(file: object, until: number): Promise<HostedSession> {
  const session = new HostedSession({ host: new InlineHost(), hostShard: () => new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(compileInputs({ shards, ...file }), seconds(0));
  await session.runTo(seconds(until));
  return session;
}

async function expectSameHashAsReplay(session: HostedSession): Promise<void> {
  const { at, runHash } = await session.query("hashNow");
  const { inputs } = await session.inputs();
  expect(replay(inputs, datasetByName(inputs.config.workload.dataset), at).hash()).toBe(runHash);
}

describe.each([
  ["Raft", {}],
  ["a controller", { preset: "opensearch" }],
  ["no leader", { mode: "leaderless" }],
])("a shard with %s", (name, cluster) => {
  const file = { cluster, actions: [{ at: "2s", do: "crash", machine: "m2", silent: false }] };

  it("has its own events, explains them and seeks to them", async () => {
    const session = await play(file, 8);
    const first = await session.query("chronicle", span);
    await session.showShard(1);
    const { events } = await session.query("chronicle", span);
    expect(events).not.toEqual(first.events);
    const wanted = name === "no leader" ? "writeAcknowledged" : "becameLeader";
    const event = assertDefined(
      events.find(({ facts }) => facts.some(({ fact }) => fact.kind === wanted)),
      wanted,
    );
    const { at, sequence } = assertDefined(
      event.facts.find(({ fact }) => fact.kind === wanted),
      wanted,
    );
    expect((await session.query("why", { kind: "fact", at, sequence }))?.events.length).toBeGreaterThan(1);
    await expectSameHashAsReplay(session);
    for (const to of [{ event: event.id }, { at, sequence }]) {
      await session.seek(seconds(8));
      await session.seek({ ...to, shard: 1 });
      expect(await session.pull()).toMatchObject({ virtualNow: at, counters: { eventsProcessed: event.id } });
    }
  });

  it("records a chosen read in the history of the item, also after a seek", async () => {
    const session = await play(file, 4);
    await session.showShard(2);
    const { id } = assertDefined((await session.query("items"))[0], "an item");
    expect(await session.command({ kind: "read", client: clientId(1), id })).toMatchObject({ isAccepted: true });
    await session.runTo(seconds(12));
    const history = await session.query("itemHistory", id);
    expect(history.operations).toContainEqual(expect.objectContaining({ kind: "read", outcome: "ok" }));
    expect((await session.pull()).sharded?.requests.reads).toMatchObject({ requests: 1, succeeded: 1 });
    await expectSameHashAsReplay(session);
    await session.seek(seconds(1));
    await session.seek(seconds(12));
    expect(await session.query("itemHistory", id)).toEqual(history);
  });
});

it("gives a single shard the chronicle of the unsharded cluster", async () => {
  const one = await play({ shards: { count: 1, machines: 3, routing: "next" } }, 5);
  const none = await play({ shards: undefined }, 5);
  expect(await one.query("chronicle", span)).toEqual(await none.query("chronicle", span));
});

describe("a shard that frames have not shown", () => {
  const file = { actions: [{ at: "2s", do: "crash", machine: "m2", for: "2s" }] };

  async function listEvents(session: HostedSession, shard: number) {
    await session.showShard(shard);
    const { events, lanes, writes } = await session.pull();
    return { events, lanes, writes };
  }

  it("keeps its events through seeks, and delivers each once", async () => {
    const session = await play(file, 20);
    await session.pull();
    for (const at of [15, 3, 20]) await session.seek(seconds(at));
    expect(await listEvents(session, 1)).toEqual(await listEvents(await play(file, 20), 1));
    await session.seek(seconds(1));
    await session.seek(seconds(20));
    expect((await listEvents(session, 1)).events).toEqual([]);
  });

  it("keeps only the events before a branch", async () => {
    const session = await play(file, 20);
    await session.pull();
    await session.seek(seconds(10));
    await session.command({ kind: "heal" });
    await session.runTo(seconds(12));
    const straight = await play(file, 10);
    await straight.command({ kind: "heal" });
    await straight.runTo(seconds(12));
    expect(await listEvents(session, 2)).toEqual(await listEvents(straight, 2));
  });

  it("tells its past events from its future events after a rewind", async () => {
    const session = await play(file, 8);
    const { events } = await listEvents(session, 1);
    await session.seek(seconds(3));
    const { extent } = await session.pull();
    const past = events.filter(({ sequence }) => sequence <= extent.lastSequence);
    expect(past).toEqual(events.filter(({ at }) => at < seconds(3)));
    expect(past.length).toBeLessThan(events.length);
  });
});

it("opens a violation at its moment, whichever shard it is in", async () => {
  const actions = [{ at: "3s", do: "partition", groups: [["m2", "c1"]], for: "3s" }];
  const session = await play({ cluster: { mode: "async" }, workload: { writesPerSecond: 30 }, actions }, 9);
  const broken = assertDefined((await session.pull()).sharded, "shards").verdicts.filter(({ count }) => count > 0);
  expect(broken.some(({ shard }) => shard !== 0)).toBe(true);
  for (const { shard = 0, at = seconds(0), sequence = 0 } of broken) {
    await session.seek({ shard, at, sequence });
    expect((await session.pull()).virtualNow).toBe(at);
  }
});

it("shows the selected shard in a preview", async () => {
  const session = await play({}, 4);
  await session.showShard(2);
  const { counters } = await session.pull();
  await session.preparePreview("same", (await session.inputs()).inputs, seconds(4));
  const own = await session.query("chronicle", span);
  await session.showPreview("same");
  expect(await session.pull()).toMatchObject({ preview: "same", counters, sharded: { selectedShard: 2 } });
  expect((await session.query("chronicle", span)).events).toEqual(own.events);
});

it("gives the stage the items of the selected shard, and the items of a preview", async () => {
  const session = await play({}, 4);
  let cursor = INITIAL_HOLDINGS_CURSOR;
  const listNewIds = async () => {
    const points = await session.query("points", { cursor, hidesLosses: false });
    cursor = points.cursor;
    return { at: points.at, ids: points.updates.ids };
  };
  const firstShard = await listNewIds();
  await session.showShard(2);
  const thirdShard = await listNewIds();
  expect(thirdShard.ids).not.toEqual([]);
  expect(thirdShard.ids.filter((id) => firstShard.ids.includes(id))).toEqual([]);
  await session.preparePreview("earlier", (await session.inputs()).inputs, seconds(1));
  await session.showPreview("earlier");
  const preview = await listNewIds();
  expect(preview.at).toBeLessThanOrEqual(seconds(1));
  expect(preview.ids[0]).toBe(thirdShard.ids[0]);
  await session.showPreview(undefined);
  expect(await listNewIds()).toEqual(thirdShard);
});

it("finds the same writes in many short replays as in one", async () => {
  const file = { workload: { writesPerSecond: 20 }, actions: [{ at: "2s", do: "crash", machine: "m1" }] };
  const session = await play(file, 20);
  let list = await session.query("writeList", { budgetMs: 0 });
  expect(list.reachedAt).toBeLessThan(seconds(20));
  while (list.reachedAt !== undefined) list = await session.query("writeList", { budgetMs: 0 });
  expect(list.failed).not.toEqual([]);
  expect(list).toEqual(await (await play(file, 20)).query("writeList", {}));
});
