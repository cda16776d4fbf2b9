import { describe, expect, it } from "vitest";
import { assert, assertDefined } from "../../../src/base/assert.ts";
import { replicaIds } from "../../../src/base/ids.ts";
import { NEVER, seconds, ZERO } from "../../../src/base/units.ts";
import { ScriptedRun } from "../../../src/drill/scriptedRun.ts";
import type { Effect } from "../../../src/model/protocol/replication/step.ts";
import { isSetSettled, requestChange } from "../../../src/model/replica/inSyncSet.ts";
import type { ReplicaState } from "../../../src/model/replica/state.ts";
import { createPicker, type Pick } from "../../support/seededPicker.ts";

const IDS = replicaIds(4);
const NOW = seconds(5);
const CASES_PER_SEED = 500;
const CHOICES_PER_CASE = 40;

function startLeader(): ReplicaState {
  const script = new ScriptedRun({ cluster: { replicas: IDS.length, mode: "sync", controller: { maxLag: "2s" } } }, 1);
  script.wait(NOW);
  const leader = [...script.run.replicas.values()].find(({ role }) => role === "leader");
  assert(leader?.role === "leader", "the cluster has a leader");
  return leader;
}

/** Varies what decides the in-sync set, also in ways that a run rarely reaches. */
function varyLeader(leader: ReplicaState, pick: Pick) {
  const pickMost = () => IDS.filter(() => pick(true, true, true, true, true, false));
  const pickFew = () => IDS.filter(() => pick(false, false, false, false, false, false, false, true));
  const { controller } = leader;
  const voters = pickMost();
  const assignment = {
    ...assertDefined(controller?.assignment, "an assignment"),
    inSync: pickMost(),
    members: { voters, learners: IDS.filter((id) => !voters.includes(id)) },
  };
  const session = {
    ...assertDefined(controller, "a session"),
    assignment,
    down: pickFew(),
    joining: pickFew(),
    changeAt: pick(NEVER, NEVER, NEVER, NOW),
  };
  const state: ReplicaState = {
    ...leader,
    controller: session,
    config: { ...leader.config, mode: pick("synchronous", "quorum", "asynchronous"), writeQuorum: pick(2, 3) },
    peers: leader.peers.map((peer) => ({ ...peer, lastHeardAt: pick(NOW, NOW, peer.lastHeardAt, ZERO) })),
  };
  return { state, session, assignment };
}

describe("a settled in-sync set", () => {
  it.each([1, 2, 3, 4])("is one that the full computation leaves alone, with seed %i", (seed) => {
    const [leader, pick] = [startLeader(), createPicker(seed, CASES_PER_SEED * CHOICES_PER_CASE)];
    let settled = 0;
    for (let count = 0; count < CASES_PER_SEED; count += 1) {
      const { state, session, assignment } = varyLeader(leader, pick);
      const effects: Effect[] = [];
      const context = { state, at: NOW, effects };
      if (!isSetSettled(context, session, assignment)) continue;
      settled += 1;
      const before = { ...session };
      requestChange(context, session, assignment);
      expect({ session, effects, handover: state.handover }).toEqual({ session: before, effects: [] });
    }
    expect(settled).toBeGreaterThan(0);
  });
});
