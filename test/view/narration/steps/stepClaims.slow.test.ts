// Steps through random faults in every type of cluster, and checks each picture and caption.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaIds } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import type { UserCommand } from "../../../../src/model/protocol/commands.ts";
import type { Frame } from "../../../../src/model/protocol/frame.ts";
import { machineName } from "../../../../src/model/protocol/shards/shards.ts";
import { getEventContext } from "../../../../src/view/store/clusterKind.ts";
import { caseCount } from "../../../support/cases.ts";
import { createPicker, type Pick } from "../../../support/seededPicker.ts";
import { createStepOracle } from "../../../support/stepClaims.ts";
import { startStepWalk } from "../../../support/stepWalk.ts";

const STEPS = caseCount(200, 90);
const REVERSED_STEPS = caseCount(STEPS, 20);
const shards = { count: 2, machines: 5 };
const CLUSTERS = {
  async: { cluster: { mode: "async" } },
  quorum: { cluster: { mode: "quorum", readPolicy: "quorum" } },
  "sync and slow disks": { cluster: { mode: "sync", fsyncTime: "2ms" } },
  "pre-vote": { cluster: { rules: { preVote: true, checkQuorum: true } } },
  "a controller": { cluster: { mode: "sync", controller: {} } },
  "no leader": { cluster: { mode: "leaderless", writeQuorum: 2 } },
  "an opened shard": { cluster: { mode: "async" }, shards },
  "an overview": { cluster: { mode: "quorum" }, shards },
  "a leaderless overview": { cluster: { mode: "leaderless" }, shards },
};

/** A command is always a step, so `factor` must differ each time for the command to change anything. */
function pickFault(pick: Pick, replicas: number, factor: number): UserCommand {
  const [replicaId, other] = [pick(...replicaIds(replicas)), pick(...replicaIds(replicas))];
  return pick<UserCommand>(
    { kind: "crash", replicaId, ...pick({}, { silent: false } as const) },
    { kind: "timeOut", replicaId },
    { kind: pick("restart", "pause", "wipe"), replicaId },
    { kind: "slow", replicaId, factor },
    { kind: "cut", from: replicaId, to: other },
    { kind: "partition", groups: [[replicaId, clientId(pick(1, 2, 3))]] },
  );
}

/** What the stage draws, apart from everything that the clock alone moves. */
function summarizePicture(
  { flights, shardFlights, replicas, disconnectedLinks, clients, sharded, virtualNow }: Frame,
  isOverview: boolean,
) {
  const messages = (isOverview ? (shardFlights ?? []) : [flights]).map((all) =>
    all.filter(({ lostAt, deliverAt }) => (lostAt ?? deliverAt) >= virtualNow).map(({ id }) => id),
  );
  if (isOverview)
    return JSON.stringify([
      messages,
      sharded?.machines,
      sharded?.disconnectedLinks,
      sharded?.shards.map(({ replicas: copies }) => copies),
    ]);
  const states = replicas.map(({ alive, status, queueDepth }) => [
    ...[alive, status.role, status.currentTerm, status.commitIndex, status.lastApplied, status.digest],
    ...[status.conditions, status.inboxDepth, queueDepth],
  ]);
  return JSON.stringify([messages, states, disconnectedLinks, clients]);
}

describe.each(Object.entries(CLUSTERS))("stepping with %s", (name, scenario) => {
  const seeds = Array.from({ length: caseCount(6, 1) }, (_, at) => 100 * name.length + at);
  it.each(seeds)("changes the picture, tells the truth, and can be reversed (seed %i)", async (seed) => {
    const pick = createPicker(seed);
    const [replicas, isOverview] = [pick(3, 3, 5), name.endsWith("overview")];
    const workload = {
      dataset: "colours",
      clients: 3,
      writesPerSecond: pick(5, 15),
      searchesPerSecond: 2,
      readsPerSecond: 2,
    };
    const view = isOverview ? "overview" : Number("shards" in scenario);
    // Each step replays the run from its start, so the faults come early.
    const walk = await startStepWalk(
      { ...scenario, seed, workload, cluster: { ...scenario.cluster, replicas } },
      view,
      millis(400),
    );
    for (let round = 0; round < 4; round += 1) {
      for (const pause of [pick(7, 60), pick(150, 450)]) {
        const fault = pickFault(pick, replicas, 2 * round + (pause < 100 ? 2 : 3));
        const { disconnectedLinks } = walk.frame.sharded ?? walk.frame;
        const isRepeated =
          fault.kind === "cut" && disconnectedLinks.some(({ from, to }) => from === fault.from && to === fault.to);
        if (!isRepeated) await walk.give(fault);
        await walk.wait(pause);
      }
      if (walk.frame.disconnectedLinks.length > 0) await walk.give({ kind: "heal" });
      for (const replicaId of replicaIds(replicas))
        await walk.give({ kind: "restart", replicaId }, { kind: "resume", replicaId });
      await walk.wait(80);
    }
    await walk.session.seek(millis(pick(390, 700)));
    await walk.look();

    const oracle = createStepOracle((await walk.session.inputs()).inputs);
    const [hashes, problems] = [[] as string[], new Set<string>()];
    const describePlace = () => `${walk.frame.virtualNow} ${walk.frame.runHash} ${walk.story?.headline}`;
    while (hashes.length < STEPS) {
      const before = walk.frame;
      hashes.push(describePlace());
      expect(await walk.step()).toBe(true);
      const { frame, caption } = walk;
      const step = assertDefined(frame.stepOutcome?.step, "a step");
      const names =
        frame.sharded?.shards[step.shard]?.replicas.map(({ machine }) => machine && machineName(machine)) ?? [];
      const found = oracle(step, names, { ...getEventContext(walk.store.getState()), isSharded: isOverview })(caption);
      if (summarizePicture(before, isOverview) === summarizePicture(frame, isOverview)) found.push("no change");
      if (assertDefined(walk.story, "a caption").headline.length > 60) found.push("too long");
      for (const problem of found) problems.add(`${problem} <${caption}>`);
    }
    expect([...problems]).toEqual([]);
    for (const hash of hashes.slice(-REVERSED_STEPS).reverse()) {
      await walk.step("back");
      expect(describePlace()).toBe(hash);
    }
  });
});

it("finds a wrong name, a wrong number and an unknown sentence in a caption", async () => {
  const walk = await startStepWalk({ cluster: { leader: "r1" } });
  await walk.give(
    ...replicaIds(2)
      .slice(1)
      .map((replicaId) => ({ kind: "timeOut", replicaId }) as const),
  );
  await walk.stepUntil(/r3 votes for r2 in term 2/);
  const oracle = createStepOracle((await walk.session.inputs()).inputs);
  const listFalse = oracle(
    assertDefined(walk.frame.stepOutcome?.step, "a step"),
    [],
    getEventContext(walk.store.getState()),
  );
  expect(listFalse(walk.caption)).toEqual([]);
  expect(listFalse("r3 votes for r1 in term 2. r3 adopts term 3. r3 is happy.")).toHaveLength(3);
});
