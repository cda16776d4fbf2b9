// Compares previews of sharded searches with sent searches, and the similarities of both with the replicas' vectors.
import { describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { clientId, replicaId } from "../../src/base/ids.ts";
import { addTime, millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { UserCommand } from "../../src/model/protocol/commands.ts";
import type { Item } from "../../src/model/protocol/item.ts";
import type { MergedItems } from "../../src/model/protocol/shards/shardSearch.ts";
import type { MergedAnswer } from "../../src/model/protocol/shards/shards.ts";
import { describeShardPreview } from "../../src/view/narration/shards/shardPreviewText.ts";
import { buildShardPreview, type ShardPreview } from "../../src/view/store/shards/shardPreview.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { cosine } from "../support/cosine.ts";
import { InlineHost } from "../support/inlineHost.ts";

type Answer = MergedAnswer & { readonly items: MergedItems };

const K = 5;
const [C1, C3] = [clientId(1), clientId(3)];
const QUIET = { writesPerSecond: 0, searchesPerSecond: 0, readsPerSecond: 0 };

/** Returns the session at 1 s, and an item of the first shard, which is on m1, m2 and m3. */
async function open(file: object): Promise<{ session: HostedSession; item: Item }> {
  const session = new HostedSession({ host: new InlineHost(), hostShard: () => new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(compileInputs({ workload: QUIET, ...file }), seconds(0));
  await session.runTo(seconds(1));
  return { session, item: assertDefined((await session.query("items"))[0], "an item") };
}

async function run(session: HostedSession, ...commands: readonly UserCommand[]): Promise<void> {
  for (const command of commands) expect(await session.command(command)).toMatchObject({ isAccepted: true });
  await session.runTo(addTime((await session.query("hashNow")).at, seconds(3)));
}

function crash(...machines: readonly number[]): readonly UserCommand[] {
  return machines.map((machine) => ({ kind: "crash", replicaId: replicaId(machine) }));
}

async function preview(session: HostedSession, like: Item, client = C1): Promise<ShardPreview> {
  return buildShardPreview(
    assertDefined(await session.query("shardSearch", like.embedding.values, K, client), "a preview"),
  );
}

async function send(session: HostedSession, like: Item, client = C1): Promise<Answer> {
  await run(session, { kind: "search", client, values: like.embedding.values, k: K });
  const answer = assertDefined((await session.pull()).sharded?.lastUserSearch, "an answer");
  return { ...answer, items: assertDefined(await session.query("mergedItems", answer.searchNumber), "its items") };
}

function summarize({ outcome, neighbours, missing, trueNearest, parts, items }: Answer): object {
  const returned = items.returned.toSorted((a, b) => a.id.localeCompare(b.id));
  const outcomes = parts.map((part) => [part.shard, part.outcome]);
  return { outcome, neighbours, missing, truth: trueNearest, outcomes, returned, best: items.trueNearest };
}

async function expectAgreement(session: HostedSession, like: Item, client = C1): Promise<ShardPreview> {
  const predicted = await preview(session, like, client);
  expect(summarize(predicted)).toEqual(summarize(await send(session, like, client)));
  for (const { id, shard, score } of predicted.neighbours) {
    await session.showShard(shard);
    const answerer = predicted.parts.find((part) => part.shard === shard)?.queriedReplicas[0]?.replica;
    const copies = await session.query("itemCopies", id);
    const held = assertDefined(copies.find((copy) => copy.replicaId === answerer)?.searchable, "the replica's item");
    expect(score).toBeCloseTo(cosine(like.embedding.values, held.embedding.values), 5);
    expect(predicted.items.returned).toContainEqual(held);
  }
  for (const { score, item } of predicted.items.trueNearest)
    expect(score).toBeCloseTo(cosine(like.embedding.values, item.embedding.values), 5);
  return predicted;
}

const RENAMED = { kind: "product", name: "Renamed", description: "", category: "tents", priceCents: 100 } as const;

/** Cuts off c3 with the third machine, and then changes the item's vector and price on the other side. */
async function makeStale(session: HostedSession, { id, embedding }: Item): Promise<void> {
  await run(session, { kind: "partition", groups: [[replicaId(3), C3]] });
  const values = embedding.values.map((value, at) => (at % 4 === 0 ? 0 : value));
  await run(session, { kind: "write", client: C1, draft: { kind: "put", id, values, payload: RENAMED } });
}

describe("the preview of a sharded search", () => {
  describe.each([
    ["Raft", {}],
    ["leader reads", { readPolicy: "leader" }],
    ["linearizable reads", { readPolicy: "linearizable" }],
    ["quorum reads", { readPolicy: "quorum" }],
    ["a controller", { preset: "opensearch" }],
    ["no leader", { mode: "leaderless" }],
  ])("with %s", (_, cluster) => {
    it.each([true, false])("equals a sent search as machines die (partial answers: %s)", async (partialAnswers) => {
      const { session, item } = await open({ cluster, shards: { count: 6, machines: 6, partialAnswers } });
      expect(await expectAgreement(session, item)).toMatchObject({ outcome: "whole", missing: [] });
      for (const command of crash(1, 2, 3)) {
        await run(session, command);
        await expectAgreement(session, item);
      }
      const last = await expectAgreement(session, item);
      expect(last.outcome).toBe(partialAnswers ? "partial" : "none");
      if (partialAnswers) expect(last.missing).toContainEqual({ id: item.id, shard: 0, why: "silent" });
    });
  });

  it("names the dead machines and their cost", async () => {
    const { session, item } = await open({ shards: { count: 6, machines: 6 } });
    const describeNow = async (): Promise<string> => describeShardPreview(await preview(session, item), 6);
    await run(session, ...crash(1));
    expect(await describeNow()).toBe("c1 would hear from 6 of 6 shards. m1 is down, but other replicas answer.");
    await run(session, ...crash(2, 3));
    expect(await describeNow()).toMatch(
      /^Shard A would not answer: m1, m2 and m3 are down\. That costs (one|two|three) of the best five\.$/,
    );
  });

  it("leaves out the shards that the client omits", async () => {
    const { session, item } = await open({ shards: { count: 6, machines: 6, omitAfter: "1s", partialAnswers: false } });
    await run(session, ...crash(1, 2, 3));
    expect((await expectAgreement(session, item)).missing).toContainEqual({ id: item.id, shard: 0, why: "omitted" });
  });

  it("queries only the nearest shards", async () => {
    const { session, item } = await open({ shards: { count: 6, machines: 6, by: "nearness", nprobe: 2 } });
    expect((await expectAgreement(session, item)).parts).toHaveLength(2);
  });

  it("has the stale vector and price behind a partition", async () => {
    const { session, item } = await open({ shards: { count: 6, machines: 6 } });
    await makeStale(session, item);
    const { neighbours, items } = await expectAgreement(session, item, C3);
    expect(neighbours[0]).toMatchObject({ id: item.id, fault: "outdated", latestPayload: RENAMED });
    expect(items.returned[0]).toEqual(item);
  });

  it.each(["nearest", "random", "leastBusy"])("follows %s routing, and changes no hash", async (routing) => {
    const { session, item } = await open({ workload: {}, shards: { count: 4, machines: 6, routing } });
    const listAsked = ({ parts }: Answer): unknown => parts.map(({ queriedReplicas }) => queriedReplicas[0]?.replica);
    expect(listAsked(await preview(session, item))).toEqual(listAsked(await send(session, item)));
    await run(session, ...crash(1));
    await preview(session, item);
    await run(session);
    const { at, runHash } = await session.query("hashNow");
    const { inputs } = await session.inputs();
    expect(replay(inputs, datasetByName(inputs.config.workload.dataset), at).hash()).toBe(runHash);
  });
});

it("reports only the last of several sharded searches that a client sends at one instant", async () => {
  const { session, item } = await open({ shards: { count: 3, machines: 3 } });
  for (const k of [1, 2, 3]) await session.command({ kind: "search", client: C1, values: item.embedding.values, k });
  const lengths = new Set<number | undefined>();
  for (let elapsed = 1; elapsed < 100; elapsed += 1) {
    await session.runTo(millis(1_000 + elapsed));
    lengths.add((await session.pull()).sharded?.lastUserSearch?.neighbours.length);
  }
  expect([...lengths]).toEqual([undefined, 3]);
});

describe("a sent search without shards", () => {
  it.each([{}, { mode: "leaderless", readQuorum: 1 }])(
    "keeps the versions that were returned (%o)",
    async (cluster) => {
      const { session, item } = await open({ cluster });
      const { values } = item.embedding;
      await makeStale(session, item);
      await run(session, { kind: "write", client: C1, draft: { kind: "put", id: "new", values, payload: RENAMED } });
      await run(session, ...[C1, C3].map((client): UserCommand => ({ kind: "search", client, values, k: K })));
      await run(session, { kind: "heal" });
      const { searches } = await session.pull();
      expect(searches[0]?.neighbours[0]).toMatchObject({ fault: "outdated", item, latestPayload: RENAMED });
      expect(searches[0]?.missing).toMatchObject([{ id: "new", item: { payload: RENAMED } }]);
      for (const hit of searches.flatMap(({ neighbours, missing }) => [...neighbours, ...missing]))
        expect(hit.score).toBeCloseTo(cosine(values, assertDefined(hit.item, "an item").embedding.values), 5);
    },
  );
});
