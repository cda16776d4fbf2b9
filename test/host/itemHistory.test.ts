// The history of one product, as the page gets it from a session.
import { describe, expect, it, onTestFinished } from "vitest";
import { clientId } from "../../src/base/ids.ts";
import { millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import { MAX_RECORDED_OPERATIONS } from "../../src/model/protocol/guarantees/itemHistory.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { InlineHost } from "../support/inlineHost.ts";

const TENT = "p-082";
const LOST_REPLY = [
  { at: "1s", do: "write", client: "c1", id: TENT, draft: 1 },
  { at: "1020ms", do: "cut", from: "r1", to: "c1", for: "500ms" },
  { at: "2200ms", do: "retry", client: "c1", request: 1 },
];

async function open(cluster: object, actions: readonly object[], at = seconds(4)) {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(compileInputs({ cluster, actions, workload: { dataset: "products", clientTimeout: "1s" } }), at);
  await session.pause();
  return session;
}

async function listOutcomes(session: HostedSession) {
  return (await session.query("itemHistory", TENT)).operations.map(({ kind, outcome }) => `${kind} ${outcome}`);
}

describe("a product's history", () => {
  it("closes a write when its retry is acknowledged, and follows seeking and branching", async () => {
    const session = await open({ leader: "r1" }, LOST_REPLY);
    expect(await listOutcomes(session)).toEqual(["write ok"]);
    await session.seek(millis(2_100));
    expect(await listOutcomes(session)).toEqual(["write unknown"]);
    await session.seek(millis(1_100));
    await session.command({ kind: "read", client: clientId(2), id: TENT });
    await session.runTo(seconds(4));
    const hash = await session.query("hashNow");
    expect((await listOutcomes(session))[1]).toBe("read ok");
    expect(await session.query("hashNow")).toEqual(hash);
  });

  describe("after a lost reply and another client's write", () => {
    const newId = { do: "write", id: TENT, draft: 1 };
    const listActions = (retry: object): readonly object[] => [
      ...LOST_REPLY.slice(0, 2),
      { at: "1300ms", do: "read", client: "c2", id: TENT, to: "r1" },
      { at: "1600ms", do: "write", client: "c2", id: TENT, draft: 2 },
      { at: "2200ms", client: "c1", ...retry },
      { at: "3s", do: "read", client: "c2", id: TENT, to: "r1" },
    ];

    it.each([
      ["the same id", { do: "retry", request: 1 }, 1, "linearizable"],
      ["a new id", { ...newId, retryOf: 1 }, 2, "conflict"],
    ])("counts a retry with %s as part of its write", async (_, retry, request, kind) => {
      const history = await (await open({ leader: "r1" }, listActions(retry))).query("itemHistory", TENT);
      expect(history).toMatchObject({ total: 4, solution: { kind } });
      expect(history.operations[0]).toMatchObject({
        outcome: "ok",
        retry: { at: millis(2_200), firstRequest: 1, request },
      });
    });

    it.each([
      ["is not declared as a retry", newId],
      ["has other content", { ...newId, draft: 0, retryOf: 1 }],
      ["names no earlier write", { ...newId, retryOf: 9 }],
    ])("keeps a write apart that %s", async (_, write) => {
      const session = await open({ leader: "r1" }, listActions(write));
      expect(await session.query("itemHistory", TENT)).toMatchObject({ total: 5, solution: { kind: "linearizable" } });
    });
  });

  it("shows a leaderless retry as a second write", async () => {
    expect(await listOutcomes(await open({ mode: "leaderless" }, LOST_REPLY))).toEqual(["write unknown", "write ok"]);
  });

  it("finds a stale read", async () => {
    const session = await open({ leader: "r1", readPolicy: "any" }, [
      { at: "990ms", do: "cut", from: "r1", to: "r3" },
      { at: "1s", do: "delete", id: TENT },
      { at: "1100ms", do: "read", client: "c2", id: TENT, to: "r1" },
      { at: "1100ms", do: "read", client: "c3", id: TENT, to: "r3" },
    ]);
    expect(await session.query("itemHistory", TENT)).toMatchObject({
      values: [{ priceCents: 28_900 }, undefined],
      solution: { kind: "conflict", conflict: [0, 2] },
    });
  });

  it.each([
    ["one replica", { leader: "r1", readPolicy: "any" }, [[3], [3]]],
    [
      "a Raft read quorum",
      { leader: "r1", readPolicy: "quorum" },
      [
        [2, 3],
        [1, 3],
      ],
    ],
    [
      "a leaderless quorum",
      { mode: "leaderless" },
      [
        [2, 3],
        [1, 3],
      ],
    ],
    [
      "a busy coordinator's quorum",
      { mode: "leaderless", processingCost: "5ms" },
      [
        [2, 3],
        [1, 3],
      ],
    ],
    ["a quorum of one", { mode: "leaderless", readQuorum: 1, processingCost: "5ms" }, [[3], [3]]],
  ])("names the replicas behind a read from %s", async (_, cluster, expected) => {
    const session = await open(cluster, [
      { at: "990ms", do: "cut", from: "r3", to: "r1", for: "100ms" },
      { at: "1s", do: "read", client: "c1", id: "p-001", to: "r3" },
      { at: "1s", do: "read", client: "c2", id: TENT, to: "r3" },
      { at: "1990ms", do: "cut", from: "r3", to: "r2" },
      { at: "2s", do: "read", client: "c3", id: TENT, to: "r3" },
    ]);
    const { operations } = await session.query("itemHistory", TENT);
    expect(operations.map(({ answeredBy }) => answeredBy)).toEqual(expected);
  });

  it("lists what each running replica holds", async () => {
    const session = await open({ leader: "r1" }, [
      { at: "990ms", do: "isolate", replica: "r3" },
      { at: "1s", do: "delete", id: TENT },
      { at: "2s", do: "crash", replica: "r2" },
    ]);
    expect(await session.query("itemCopies", TENT)).toMatchObject([
      { replicaId: 1, payload: undefined },
      { replicaId: 3, payload: { priceCents: 28_900 } },
    ]);
  });

  it("stops recording at its limit", async () => {
    const session = await open({ leader: "r1" }, [{ at: "1s", do: "read", id: TENT, every: "5ms", times: 550 }]);
    expect(await session.query("itemHistory", TENT)).toMatchObject({
      total: MAX_RECORDED_OPERATIONS,
      solution: { kind: "linearizable" },
    });
  });

  it.each([
    [{}, /item.*is missing/],
    [{ shards: { count: 2 } }, /sharded/],
    [{ cluster: { mode: "leaderless", leaderless: { conflictRule: "siblings" } } }, /lastWrite/],
  ])("is refused in a lesson with %j and no item", (options, message) => {
    const lesson = { question: "Why?", minutes: 1, takeHome: "So.", tryThis: "This." };
    expect(() =>
      compileInputs({ ...options, lesson, scenes: [{ at: "1s", say: "Look.", picture: "history" }] }),
    ).toThrow(message);
  });
});
