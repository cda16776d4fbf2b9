// Plays random demonstrations, and checks after each step that all views agree with each other and with the history.

import { beforeAll, describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../src/base/ids.ts";
import { micros, millis } from "../../src/base/units.ts";
import type { UserCommand } from "../../src/model/protocol/commands.ts";
import { controllerStories, regionStories } from "../../src/view/narration/lazyStories.ts";
import { caseCount } from "../support/cases.ts";
import { listExportedRequests } from "../support/exportedHistory.ts";
import { type ItemWalk, startWalk } from "../support/itemWalk.ts";
import { findContradictions, findRevivedWrites } from "../support/screenContradictions.ts";
import { readScreen } from "../support/screenReading.ts";
import { createPicker, type Pick } from "../support/seededPicker.ts";

beforeAll(() => Promise.all([controllerStories.load(), regionStories.load()]));

const CONTROLLER = { pingInterval: "500ms", failoverAfter: "2s" };
const REGIONS = ["r1", "r2", "r3"].map((replica, index) => ({ name: `region${index}`, replicas: [replica] }));

const CLUSTERS = {
  "asynchronous Raft": { cluster: { mode: "async", leader: "r1" } },
  "Raft with a quorum": { cluster: { mode: "quorum", leader: "r1" } },
  "synchronous Raft": { cluster: { mode: "sync", leader: "r1" } },
  "Raft without the check of the log": { cluster: { leader: "r1", rules: { logUpToDateCheck: false } } },
  "three regions": { cluster: { mode: "async", leader: "r1", regions: REGIONS } },
  "an asynchronous controller": { cluster: { mode: "async", controller: CONTROLLER } },
  "a synchronous controller": { cluster: { mode: "sync", controller: CONTROLLER } },
  "no leader": { cluster: { mode: "leaderless" } },
  "no leader and W = R = 1": { cluster: { mode: "leaderless", writeQuorum: 1, readQuorum: 1 } },
  shards: { cluster: { mode: "async" }, shards: { count: 2, machines: 3 } },
  "leaderless shards": { cluster: { mode: "leaderless" }, shards: { count: 2, machines: 3 } },
};

const QUIET = { clients: 3, writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
const BUSY = { clients: 3, writesPerSecond: 8, readsPerSecond: 2, searchesPerSecond: 2 };
const STEPS = 30;

type Step = readonly [name: string, perform: () => Promise<unknown>];

/** As on the page, a write or read is followed by its first step. */
function createSteps(walk: ItemWalk) {
  return {
    write: (client: number, price: number): Step => [
      `c${client} writes €${price}`,
      () => walk.write(client, price).then(() => walk.step()),
    ],
    read: (client: number): Step => [`c${client} reads`, () => walk.read(client).then(() => walk.step())],
    play: (milliseconds: number): Step => [`play ${milliseconds} ms`, () => walk.wait(milliseconds)],
    give: (command: UserCommand): Step => [command.kind, () => walk.give(command)],
    next: ["next step", () => walk.step()] satisfies Step,
  };
}

function pickStep(pick: Pick, walk: ItemWalk, price: number): Step {
  const [client, replica, wait] = [pick(1, 2, 3), pick(1, 1, 2, 3), pick(20, 150, 600, 2_500)];
  const [id, { replicas }] = [replicaId(replica), walk.store.getState()];
  const down = replicas.find(({ alive }) => !alive)?.replicaId ?? id;
  const steps = createSteps(walk);
  const [write, read, play, { next }] = [steps.write(client, price), steps.read(client), steps.play(wait), steps];
  const mode = pick("asynchronous", "quorum", "synchronous" as const);
  const readPolicy = pick("any", "session", "leader", "quorum" as const);
  const groups = [[id, clientId(replica)]];
  const fault = pick<Step>(
    [`kill r${replica}`, () => walk.give({ kind: "crash", replicaId: id })],
    [`partition r${replica}`, () => walk.give({ kind: "partition", groups })],
    [`partition r${replica}`, () => walk.give({ kind: "partition", groups })],
    [`pause r${replica}`, () => walk.give({ kind: "pause", replicaId: id, lasts: millis(3_000) })],
    [`wipe r${replica}`, () => walk.give({ kind: "wipe", replicaId: id })],
    [`r${replica} lags`, () => walk.give({ kind: "lag", replicaId: id, delay: millis(1_000) })],
    [`slow r${replica}`, () => walk.give({ kind: "slow", replicaId: id, factor: 90 })],
    [`${readPolicy} reads`, () => walk.give({ kind: "setPolicy", readPolicy, stalenessBound: millis(500) })],
    [`switch to ${mode}`, () => walk.give({ kind: "setMode", mode })],
    [`r${replica}'s clock`, () => walk.give({ kind: "clock", replicaId: id, offset: millis(-1_000), drift: 0 })],
  );
  const repair = pick<Step>(
    ["heal", () => walk.give({ kind: "heal" })],
    [`restart r${down}`, () => walk.give({ kind: "restart", replicaId: down })],
  );
  return pick(write, write, read, play, play, play, next, next, fault, fault, repair);
}

/** Returns the first contradictions, after the steps that led to them. */
async function demonstrate(walk: ItemWalk, steps: Iterable<Step>): Promise<readonly string[]> {
  const names: string[] = [];
  for (const [name, perform] of steps) {
    names.push(name);
    await perform();
    const [{ inputs }, at] = [await walk.session.inputs(), walk.store.getState().virtualNow];
    // The History view includes the whole instant of a command, so that a new request appears at once.
    const hasCommand = inputs.commands.some((timed) => timed.at === at);
    const barRequests = hasCommand ? await listExportedRequests(walk, micros(at + 1)) : undefined;
    const contradictions = findContradictions(await readScreen(walk), await listExportedRequests(walk), barRequests);
    if (contradictions.length > 0) return [names.join("; "), ...contradictions];
  }
  return [];
}

function* pickSteps(seed: number, walk: ItemWalk): Generator<Step> {
  const pick = createPicker(seed);
  for (let index = 0; index < STEPS; index++) yield pickStep(pick, walk, 300 + index);
}

describe.each(Object.entries(CLUSTERS))("with %s", (name, scenario) => {
  const seeds = Array.from({ length: caseCount(40, 4) }, (_, index) => 100 * name.length + index);
  it.each(seeds)("all views agree in the demonstration with seed %i", async (seed) => {
    const walk = await startWalk({ ...scenario, seed, workload: seed % 2 === 0 ? QUIET : BUSY });
    expect(await demonstrate(walk, pickSteps(seed, walk))).toEqual([]);
  });
});

describe("in demonstrations with a known ending", () => {
  const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

  async function start(cluster: object, workload: object = QUIET) {
    const walk = await startWalk({ cluster, workload });
    const expectAgreement = async (...steps: readonly Step[]) => {
      expect(await demonstrate(walk, steps)).toEqual([]);
      return readScreen(walk);
    };
    return { ...createSteps(walk), walk, expectAgreement };
  }

  it.each([
    ["a write that awaits its rollback is not yet called lost", "three regions", 1320],
    ["a copy is stale if a later write with a slow clock is acknowledged", "no leader", 918],
  ] as const)("%s", async (_, name, seed) => {
    const walk = await startWalk({ ...CLUSTERS[name], seed, workload: QUIET });
    expect(await demonstrate(walk, pickSteps(seed, walk))).toEqual([]);
  });

  it("a read is stale if it misses a write that a slow clock has lost", async () => {
    const { give, write, read, play, expectAgreement } = await start({ mode: "leaderless" });
    const skew = give({ kind: "clock", replicaId: r2, offset: millis(-1_000), drift: 0 });
    const lost = await expectAgreement(skew, write(1, 149), play(200), write(2, 99), play(200));
    expect(lost.caption).toMatch(/€149 has the later timestamp: .*>.* was written later, but r\d's clock was/);
    const { rows, caption } = await expectAgreement(read(2), play(200));
    expect(rows.at(-1)?.text).toBe("c2 read €149: through r2, stale: missed its own write");
    expect(caption).toContain("so the answer is stale");
  });

  it("a write that timed out is unknown, and its acknowledgement is late", async () => {
    const { give, write, play, walk, expectAgreement } = await start({ mode: "sync", leader: "r1", degrade: false });
    const unknown = await expectAgreement(give({ kind: "crash", replicaId: r3 }), write(1, 149), play(2_500));
    expect(unknown.toolbar).toBe("1 write unknown, nothing lost");
    await expectAgreement(give({ kind: "restart", replicaId: r3 }));
    await walk.stepUntil(/^The acknowledgement of €149 reaches c1 late/);
    const late = await expectAgreement(play(500));
    expect([late.toolbar, late.rows[0]?.text, late.bars[0]?.text]).toEqual([
      "1 write late, nothing lost",
      "c1 wrote €149: late, on all replicas",
      "writes €149.00, late",
    ]);
  });

  it("a write on an isolated leader is at risk everywhere, and then lost everywhere", async () => {
    const { give, write, play, expectAgreement } = await start({ mode: "async", leader: "r1" });
    const partition = give({ kind: "partition", groups: [[r1, clientId(1)]] });
    for (const steps of [[partition, write(1, 149), play(30)], [play(2_000)]]) {
      const { toolbar, rows, replicas } = await expectAgreement(...steps);
      expect([toolbar, rows[0]?.text]).toEqual(["1 write at risk", "c1 wrote €149: at risk, on 1 of 3"]);
      expect(replicas[1]).toMatchObject({ mapCaption: "lacks 1 at risk", tab: "lacks 1 at risk" });
    }
    const { toolbar, replicas } = await expectAgreement(give({ kind: "heal" }), play(1_000));
    expect([toolbar, replicas[1]?.mapCaption, replicas[1]?.tab]).toEqual(["1 write lost", "1 lost", "1 lost"]);
  });

  it("writes stay at risk after their entries are replaced, until their leader rolls them back", async () => {
    const { give, play, expectAgreement } = await start({ mode: "async", leader: "r1" }, BUSY);
    const partition = give({ kind: "partition", groups: [[r1, clientId(1)]] });
    const { toolbar, lossNotes } = await expectAgreement(partition, play(4_000), give({ kind: "heal" }));
    expect([toolbar, lossNotes[0]]).toEqual([expect.stringContaining("at risk"), expect.stringContaining("at risk")]);
  });

  it("a replaced write stays replaced while a lagging replica applies it", async () => {
    const { give, write, play, next, expectAgreement } = await start({ mode: "quorum", leader: "r1" });
    let before = await expectAgreement(
      ...[give({ kind: "lag", replicaId: r3, delay: millis(1_000) }), write(1, 149), play(200)],
      ...[give({ kind: "setMode", mode: "synchronous" }), give({ kind: "crash", replicaId: r2 }), write(1, 99)],
    );
    for (let step = 0; step < 8; step++) {
      const after = await expectAgreement(next);
      expect(findRevivedWrites(before, after)).toEqual([]);
      before = after;
    }
    expect(before.rows[0]?.text).toBe("c1 wrote €149: replaced by €99");
  });

  it("the timeline counts the losses of an outdated replica's election as the headline does", async () => {
    const cluster = { leader: "r1", rules: { logUpToDateCheck: false } };
    const { give, play, expectAgreement } = await start(cluster, BUSY);
    const { toolbar, markers } = await expectAgreement(
      ...[give({ kind: "refuseWrites", replicaId: r3 }), play(10_000), give({ kind: "crash", replicaId: r1 })],
      ...[give({ kind: "timeOut", replicaId: r3 }), play(150), play(1_000)],
    );
    expect(markers).toContain(`lost ×${Number.parseInt(toolbar, 10)}`);
  });
});
