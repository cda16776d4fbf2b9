// Compares the read prediction from a single frame with what the client and replica really do, under random faults and
// policy changes.

import { expect, it } from "vitest";
import { clientId, clientSlotOf, type ReplicaId, replicaId } from "../../../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow, rngStream, StreamKind } from "../../../../src/base/rng.ts";
import { type Micros, millis, seconds } from "../../../../src/base/units.ts";
import { stepClient } from "../../../../src/model/client/client.ts";
import type { ClientRequest } from "../../../../src/model/client/state.ts";
import { validateUserCommand } from "../../../../src/model/cluster/commandTargets.ts";
import { InlineRun, type StepMode } from "../../../../src/model/cluster/inlineRun.ts";
import { hasLog } from "../../../../src/model/cluster/replicaRuntime.ts";
import { buildFrame } from "../../../../src/model/observers/buildFrame.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { ReadPolicy } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_WORKLOAD, defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { Frame } from "../../../../src/model/protocol/frame.ts";
import { DEFAULT_LEADERLESS } from "../../../../src/model/protocol/leaderless/leaderless.ts";
import type { ClientFrame } from "../../../../src/model/protocol/requests/clientFrame.ts";
import { step } from "../../../../src/model/replica/step.ts";
import { predictRead } from "../../../../src/view/store/search/readPrediction.ts";
import { caseCount } from "../../../support/cases.ts";
import { runWithDataChurn } from "../../../support/dataChurnRun.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const POLICIES: readonly ReadPolicy[] = ["any", "session", "bounded"];
const request: ClientRequest = { kind: "read", question: { kind: "get", id: "c-1" } };

function pictureOf(run: InlineRun): Frame {
  const extent = { end: run.state.now, lastSequence: 0, branch: 0 };
  const playback = { runId: 1, isPlaying: true, playbackRate: 1, actualRate: 1, runError: undefined, extent };
  return buildFrame(run.state, playback);
}

/** The message that the client would really send now. Undefined if it has too many open operations. */
function reallyAsked({ state }: InlineRun, client: ClientFrame, at: Micros) {
  const machine = structuredClone(state.clients[clientSlotOf(client.clientId)]);
  if (machine === undefined) throw new Error("there is no such client");
  const effects = stepClient(machine, { kind: "ask", request }, at, state.config);
  return effects.find((effect) => effect.kind === "send");
}

/** Whether the replica would answer that message immediately. */
function answersAtOnce(
  { replicas }: InlineRun,
  sent: NonNullable<ReturnType<typeof reallyAsked>>,
  from: ClientFrame,
  at: Micros,
) {
  const replica = replicas.get(sent.to);
  if (replica === undefined || !hasLog(replica) || sent.message.kind !== "readRequest") return false;
  const { requestId } = sent.message;
  const { effects } = step(
    structuredClone(replica),
    { kind: "message", from: from.clientId, message: sent.message },
    at,
  );
  return effects.some(
    (effect) =>
      effect.kind === "send" && effect.message.kind === "clientReply" && effect.message.requestId === requestId,
  );
}

/** Whether a request and its reply would get through: no crash, partition or pause. */
function canAnswer(run: InlineRun, id: ReplicaId, { clientId }: ClientFrame): boolean {
  const replica = run.replicas.get(id);
  const { links } = run.state.network;
  const isCut = [...links.values()].some(
    ({ from, to, isDisconnected }) =>
      isDisconnected && ((from === clientId && to === id) || (from === id && to === clientId)),
  );
  if (replica === undefined || !hasLog(replica)) return false;
  return !isCut && !replica.conditions.paused && replica.quarantinedUntil === undefined;
}

/** Faults and settings that the standard fault generator does not produce. */
function randomExtraFault(rng: RngState): Command {
  const id = replicaId(1 + randomIntBelow(rng, 5));
  const choice = randomIntBelow(rng, 4);
  if (choice === 0) return { kind: "pause", replicaId: id };
  if (choice === 1) return { kind: "resume", replicaId: id };
  if (choice === 2) {
    const offset = millis(randomIntBelow(rng, 1_000) - 500);
    return { kind: "clock", replicaId: id, offset, drift: randomIntBelow(rng, 150) / 100 - 0.5 };
  }
  const readPolicy = POLICIES[randomIntBelow(rng, POLICIES.length)] ?? "any";
  return { kind: "setPolicy", readPolicy, stalenessBound: millis(1 + randomIntBelow(rng, 300)) };
}

const RUNS: readonly (readonly [seed: number, stepping: StepMode])[] = [
  [8, "event"],
  [5, "window"],
  [3, "event"],
  [4, "window"],
];

it.each(RUNS.slice(0, caseCount(4, 1)))(
  "correctly predicts which replica is queried and whether the client waits: seed %i, %s",
  (seed, stepping) => {
    const rng = rngStream(seed, StreamKind.faults, 17);
    const seen = new Set<string>();
    let looks = 0;
    const look = (run: InlineRun) => {
      looks += 1;
      if (looks % caseCount(1, 10) !== 0) return;
      const frame = pictureOf(run);
      const { readPolicy } = frame.config.cluster;
      const client = frame.clients[randomIntBelow(rng, frame.clients.length)];
      if (client === undefined) throw new Error("there are clients");
      const sent = reallyAsked(run, client, frame.virtualNow);
      if (sent === undefined) return;
      const said = predictRead(frame, client.clientId);
      expect(client.readReplica).toBe(sent.to);
      if (frame.replicas[sent.to - 1]?.refusesConnections === true && said.replicaId !== undefined) {
        expect(canAnswer(run, said.replicaId, client)).toBe(true);
        return;
      }
      if (!canAnswer(run, sent.to, client)) {
        expect(said).toMatchObject({ replicaId: undefined, waits: "no" });
        seen.add("nobody");
        return;
      }
      if (frame.replicas[sent.to - 1]?.status.needsCatchUp === true) {
        expect(said.replicaId).not.toBe(sent.to);
        expect(said.reason).toContain("redirects the search");
        seen.add("redirected");
        return;
      }
      const waits = answersAtOnce(run, sent, client, frame.virtualNow) ? "no" : "yes";
      expect(said, `${readPolicy} at ${frame.virtualNow}: ${said.reason}`).toMatchObject({ replicaId: sent.to, waits });
      seen.add(`${readPolicy} ${waits}`);
    };
    const lookAndDisturb = (run: InlineRun) => {
      look(run);
      if (!nextChance(rng, 0.05)) return;
      const command = randomExtraFault(rng);
      if (validateUserCommand(run.state, command) === undefined) run.command(command);
    };
    runWithDataChurn(seed, seconds(30), lookAndDisturb, { stepping });
    // Every case must have occurred. A wiped replica redirects under any policy.
    const asked = ["any no", "redirected", "bounded no", "bounded yes", "session no", "session yes"];
    expect([...seen].sort()).toEqual([...asked, "nobody"].sort());
  },
);

it("consistently predicts the fallback replica after a client's own replica is killed", () => {
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours" } as const;
  const run = withMonitor(new InlineRun({ ...defaultRun(1), workload }, tinyDataset));
  run.runUntil(seconds(1));
  run.command({ kind: "crash", replicaId: replicaId(3), silent: false });
  const said = Array.from({ length: 30 }, () => {
    run.runFor(millis(100));
    return predictRead(pictureOf(run), clientId(3)).replicaId;
  });
  expect(new Set(said)).toEqual(new Set([replicaId(1)]));
});

it("does not count other regions towards a regional read quorum", () => {
  const config = defaultRun(1);
  const regions = [{ name: "East", replicas: [replicaId(1), replicaId(2)] }];
  const leaderless = { ...DEFAULT_LEADERLESS, quorumOf: "region" } as const;
  const cluster = { ...config.cluster, mode: "leaderless", leaderless, regions } as const;
  const run = withMonitor(new InlineRun({ ...config, cluster }, tinyDataset));
  run.command({ kind: "crash", replicaId: replicaId(2) });
  expect(predictRead(pictureOf(run), clientId(1)).reason).toBe(
    "r1 reaches only 1 of the 2 replicas in a read quorum, so it cannot answer.",
  );
});
