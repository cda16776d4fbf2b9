// Tests the `itemSteps` query against the chronicle of the same run.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { deepEqual } from "../../src/base/equality.ts";
import { replicaId } from "../../src/base/ids.ts";
import { type Micros, seconds } from "../../src/base/units.ts";
import type { ItemSteps } from "../../src/model/protocol/following/itemSteps.ts";
import { type ItemWalk, PRODUCT, startWalk } from "../support/itemWalk.ts";

const QUORUM = { cluster: { replicas: 3, mode: "quorum", leader: "r1" } };
const CLUSTERS = {
  Raft: QUORUM,
  leaderless: { cluster: { replicas: 3, mode: "leaderless" } },
  sharded: { cluster: { replicas: 3 }, shards: { count: 3, machines: 3 } },
};

function ask({ session }: ItemWalk, limit = 500, until?: Micros): Promise<ItemSteps> {
  return session.query("itemSteps", { id: PRODUCT, limit, until });
}

describe("the steps of an item", () => {
  it.each(Object.entries(CLUSTERS))("agree with the chronicle of a %s cluster", async (_, scenario) => {
    const walk = await startWalk(scenario);
    await walk.write(1, 10);
    await walk.step();
    await walk.step();
    await walk.step();
    await walk.give({ kind: "crash", replicaId: replicaId(1) });
    await walk.wait(2_000);
    await walk.write(2, 11);
    await walk.wait(1_000);
    await walk.give({ kind: "restart", replicaId: replicaId(1) });
    await walk.read(3);
    await walk.wait(1_000);
    const { steps, messages, now } = await ask(walk);
    const chronicle = await walk.session.query("chronicle", { from: seconds(2), to: now, limit: 100_000 });
    // Only replies that nobody waits for come after the last stop.
    const lastStop = steps.findLastIndex(({ step }) => deepEqual(step, walk.item.step));
    expect(lastStop).toBeGreaterThan(0);
    for (const { step } of steps.slice(lastStop + 1))
      expect(step).toMatchObject({ received: { role: expect.stringMatching(/^(stored|answer)$/) }, sent: [] });
    expect(steps.filter(({ step }) => step.kind === "fault").length).toBeGreaterThan(0);
    const positions = steps.map(({ id }) => chronicle.events.findIndex((event) => event.id === id));
    expect(positions).toEqual([...new Set(positions)].toSorted((a, b) => a - b));
    for (const [index, { at, step, status, copies }] of steps.entries()) {
      const event = assertDefined(chronicle.events[positions[index] ?? -1], "the step's event");
      expect(event.at).toBe(at);
      if (step.kind === "fault") expect(event.facts[0]).toEqual(step.event);
      else expect(event.actor).toBe(step.kind === "client" ? step.operation.clientId : step.replicaId);
      for (const { replicaId: id, isStopped } of copies) {
        const member = status.members.find(({ address }) => address === id);
        expect(member?.state === "down").toBe(isStopped);
        const last = chronicle.events
          .slice(0, (positions[index] ?? 0) + 1)
          .findLast(({ actor, replicaState }) => actor === id && replicaState !== undefined)?.replicaState;
        if (last !== undefined) expect(member?.term).toBe(last.term);
        if (step.kind === "replica" && step.replicaId === id) expect(member?.role).toBe(last?.role);
      }
    }
    expect(messages.some(({ lostAt }) => lostAt !== undefined)).toBe(true);
    for (const { message, ...recorded } of messages) {
      const { from, to, term, sentAt, arrivesAt, arrivedIn, lost } = assertDefined(
        chronicle.messages.find(({ id }) => id === message.messageId),
        "the message",
      );
      expect([message.from, message.to]).toEqual([from, to]);
      expect(recorded).toEqual({ term, sentAt, arrivesAt, hasArrived: arrivedIn !== undefined, lostAt: lost?.at });
    }
  });

  it("grow with Next step, and are the same after Back", async () => {
    const walk = await startWalk(QUORUM);
    await walk.give({ kind: "crash", replicaId: replicaId(3) });
    await walk.write(1, 10);
    const answers: ItemSteps[] = [];
    while (answers.length < 6 && (await walk.step())) answers.push(await ask(walk));
    expect(answers.map(({ steps }) => steps.length)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(answers[0]?.messages).toMatchObject([{ hasArrived: false, lostAt: undefined }]);
    for (const answer of answers.toReversed()) {
      expect(await ask(walk)).toEqual(answer);
      await walk.step("back");
    }
  });

  it("do not tell of a loss before it happens", async () => {
    const walk = await startWalk(QUORUM);
    await walk.give({ kind: "isolate", replicaId: replicaId(3) });
    await walk.write(1, 10);
    await walk.step();
    await walk.step();
    const findBlocked = async () => (await ask(walk)).messages.find(({ message }) => message.obstacle === "cut");
    expect(await findBlocked()).toMatchObject({ lostAt: undefined });
    await walk.wait(100);
    expect((await findBlocked())?.lostAt).toBeGreaterThan(seconds(2));
  });

  it("are cut to a range", async () => {
    const walk = await startWalk(QUORUM);
    await walk.write(1, 10);
    await walk.wait(500);
    const { steps, hasEarlier, hasLater } = await ask(walk);
    expect([hasEarlier, hasLater]).toEqual([false, false]);
    const until = steps[3]?.at;
    expect(await ask(walk, 2, until)).toMatchObject({ steps: steps.slice(2, 4), hasEarlier: true, hasLater: true });
  });

  it("end at the last frame during playback", async () => {
    const walk = await startWalk(QUORUM);
    await walk.write(1, 10);
    await walk.session.play();
    await walk.look();
    expect((await ask(walk)).now).toBe(walk.store.getState().virtualNow);
  });

  it("belong to a preview while that is shown", async () => {
    const walk = await startWalk(QUORUM);
    const { inputs } = await walk.session.inputs();
    await walk.write(1, 10);
    await walk.wait(500);
    await walk.session.preparePreview("without", inputs, seconds(3));
    await walk.session.showPreview("without");
    expect(await ask(walk)).toMatchObject({ now: seconds(3), steps: [] });
  });
});
