// What a replica with a slow disk may confirm before and after a sync completes.
import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { addTime, type Micros, millis, seconds, toMillis } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { applyDiskChange, damageRecord, loseUnsynced } from "../../../src/model/cluster/disk.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { runReplica } from "../../../src/model/cluster/replicaRuntime.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { Message } from "../../../src/model/protocol/network/messages.ts";
import type { Disk, DiskChange } from "../../../src/model/protocol/replication/log.ts";
import type { ReplicaInput } from "../../../src/model/protocol/replication/step.ts";
import { createDisk, type ReplicaState } from "../../../src/model/replica/state.ts";
import { checkedRunConfig } from "../../support/checkedRuns.ts";
import { requireRaftReplica } from "../../support/raftReplicas.ts";
import {
  accepted,
  aFollower,
  anEntry,
  append,
  aSnapshot,
  received,
  requestVote,
  sentMessages,
  timerFired,
  voteGranted,
  writeRequest,
} from "../../support/replicaBuilders.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
const slow = { diskSync: millis(100) };

/** What a replica sends until `until`, its timers included: when, and what. */
function sentUntil(state: ReplicaState, until: Micros, inputs: readonly (readonly [number, ReplicaInput])[] = []) {
  const timed = inputs.map(([at, input]) => ({ at: millis(at), source: 0, counter: 0, input }));
  const { records } = runReplica(state, { inputs: timed, until, limit: 1_000 });
  return records.flatMap(({ at, effects }) =>
    sentMessages(effects).map(({ to, message }) => ({ at: toMillis(at), to, message })),
  );
}

/** Accepted answers as [when, to whom, up to which entry]. */
function confirmed(sent: ReturnType<typeof sentUntil>) {
  return sent.flatMap(({ at, to, message }) =>
    message.kind === "appendReply" && message.success ? [[at, to, message.matchIndex]] : [],
  );
}

const heartbeat = (at: number, ofTerm: number, behind: readonly [number, number]) =>
  [at, received(r2, append(ofTerm, behind, [], { round: millis(at) }))] as const;

describe("a follower whose disk takes 100 ms", () => {
  it("confirms durable entries immediately and the rest after the sync", () => {
    const follower = aFollower({ id: r1, log: [1], cluster: slow });
    const entries = received(r2, append(1, [1, 1], [anEntry(1, 2)], { round: millis(1) }));
    const sent = sentUntil(follower, millis(140), [[1, entries], heartbeat(50, 1, [1, 2]), heartbeat(120, 1, [1, 2])]);
    expect(confirmed(sent)).toEqual([
      [1, r2, 1],
      [50, r2, 1],
      [101, r2, 2],
      [120, r2, 2],
    ]);
  });

  it("answers entries that come between two heartbeats once, when the disk has them", () => {
    const follower = aFollower({ id: r1, log: [1], cluster: slow });
    const entry = (at: number) =>
      [at, received(r2, append(1, [1, at - 1], [anEntry(1, at)], { round: millis(1) }))] as const;
    const sent = sentUntil(follower, millis(140), [heartbeat(1, 1, [1, 1]), entry(2), entry(3)]);
    expect(confirmed(sent)).toEqual([
      [1, r2, 1],
      [102, r2, 2],
      [103, r2, 3],
    ]);
  });

  it("does not confirm replacement entries when an earlier sync completes", () => {
    const follower = aFollower({ id: r1, log: [1], cluster: slow });
    const old = received(r2, append(1, [1, 1], [anEntry(1, 2), anEntry(1, 3)]));
    const other = received(r3, append(2, [1, 1], [anEntry(2, 2), anEntry(2, 3)]));
    const sent = sentUntil(follower, millis(200), [
      [1, old],
      [60, other],
    ]);
    expect(confirmed(sent).filter(([, to]) => to === r3)).toEqual([[160, r3, 3]]);
    expect(confirmed(sent).filter(([, , index]) => index === 3)).toHaveLength(1);
  });

  it("sends a vote when it is on the disk, and a refusal at once", () => {
    const follower = aFollower({ id: r1, cluster: slow });
    const sent = sentUntil(follower, millis(140), [
      [1, received(r2, requestVote(1, 0, 0))],
      [2, received(r3, requestVote(1, 0, 0))],
    ]);
    expect(sent.map(({ at, to }) => [at, to])).toEqual([
      [2, r3],
      [101, r2],
    ]);
  });
});

describe("a candidate whose disk takes 100 ms", () => {
  // Unlike the paper, the candidate does not wait for its term and vote to sync. A simulated crash never loses them
  // (see `loseUnsynced`).
  it("leads at once with the votes of a majority, its own among them", () => {
    const candidate = aFollower({ id: r1, cluster: slow });
    const from = candidate.electionDeadline;
    const asked = sentUntil(candidate, addTime(from, millis(1)));
    expect(asked.map(({ message }) => message.kind)).toEqual(["requestVote", "requestVote"]);
    sentUntil(candidate, addTime(from, millis(60)), [[toMillis(from) + 20, received(r2, voteGranted(1))]]);
    expect(candidate.role).toBe("leader");
  });
});

describe("a leader whose disk takes 100 ms", () => {
  it("counts its own copy when its disk has it, and tells the followers at once", () => {
    const leader = aFollower({ id: r1, currentTerm: 1, votedFor: r1, cluster: { ...slow, mode: "synchronous" } });
    const sent = sentUntil(leader, millis(130), [
      [0, { kind: "lead" }],
      [1, received(clientId(1), writeRequest(7))],
      [20, received(r2, accepted(1, 2))],
      [21, received(r3, accepted(1, 2))],
    ]);
    const committed = sent.flatMap(({ at, message }) =>
      message.kind === "appendEntries" && message.leaderCommit === 2 ? [at] : [],
    );
    // Two of three have it without the leader: it is committed then, and acknowledged at three.
    expect(committed[0]).toBe(21);
    expect(sent.filter(({ message }) => message.kind === "clientReply").map(({ at }) => at)).toEqual([101]);
  });
});

describe("one slow disk in a synchronous cluster", () => {
  function runWith(syncTime: Micros) {
    const cluster = { mode: "synchronous", initialLeader: r1 } as const;
    const config = checkedRunConfig({ seed: 3, replicas: 3, cluster, rules: { checkQuorum: true } });
    const run = withMonitor(new InlineRun(config, tinyDataset));
    run.runFor(seconds(1));
    run.command({ kind: "disk", replicaId: r2, syncTime, lies: false });
    monitorOf(run.state).outbox.events = [];
    run.runFor(seconds(5));
    return run;
  }

  it("makes every write wait for it, and neither deposes the leader nor puts the follower out of step", () => {
    const run = runWith(seconds(1));
    const latencies = monitorOf(run.state).outbox.events.flatMap((event) =>
      event.source === "client" && event.fact.kind === "writeAcknowledged" ? [event.fact.latency] : [],
    );
    expect(latencies.length).toBeGreaterThan(15);
    // The first was asked before the disk became slow.
    for (const latency of latencies.slice(1)) expect(latency).toBeGreaterThan(seconds(1));
    expect(run.replicas.get(r1)).toMatchObject({ role: "leader", currentTerm: 1 });
    expect(requireRaftReplica(run.replicas.get(r1)).peers.map(({ state }) => state)).toEqual([
      "replicate",
      "replicate",
    ]);
  });

  it("is confirmed to be following meanwhile: linearizable reads do not wait for it", () => {
    const run = runWith(seconds(1));
    const heard = requireRaftReplica(run.replicas.get(r1)).peers.find(({ id }) => id === r2)?.confirmedRound ?? 0;
    expect(run.state.now - heard).toBeLessThan(millis(120));
  });
});

describe("a snapshot for a slow disk", () => {
  it("is sent once, and counts when the disk has it", () => {
    const config = checkedRunConfig({ seed: 3, replicas: 3, cluster: { initialLeader: r1 } });
    const run = new InlineRun(config, datasetByName("colours"));
    run.runFor(millis(500));
    run.command({ kind: "disk", replicaId: r3, syncTime: millis(400), lies: false });
    const sent: Message[] = [];
    run.state.observer = {
      replica: () => {},
      client: () => {},
      onSend: ({ message }) => void sent.push(message),
      onMessageLost: () => {},
      fact: () => {},
    };
    run.command({ kind: "wipe", replicaId: r3 });
    run.runFor(millis(300));
    const peer = () => requireRaftReplica(run.replicas.get(r1)).peers.find(({ id }) => id === r3);
    expect(peer()).toMatchObject({ state: "snapshot", matchIndex: 0 });
    run.runFor(millis(900));
    expect(peer()?.state).toBe("replicate");
    const offsets = sent.flatMap((message) =>
      message.kind === "installSnapshot" && message.items.length > 0 ? [message.offset] : [],
    );
    // A heartbeat may repeat a chunk that is under way; none is sent from the beginning again.
    expect(offsets).toEqual(offsets.toSorted((a, b) => a - b));
    expect(new Set(offsets).size).toBeGreaterThan(2);
  });
});

describe("a crash during pending syncs", () => {
  const at = (begins: number, change: DiskChange): DiskChange => ({
    ...change,
    sync: { beginsAt: millis(begins), endsAt: millis(begins + 10) },
  });
  const changes: readonly DiskChange[] = [
    at(0, { kind: "vote", currentTerm: anEntry(1, 1).term, votedFor: r2 }),
    at(1, { kind: "append", entries: [anEntry(1, 1), anEntry(1, 2), anEntry(1, 3)] }),
    at(2, { kind: "truncate", from: anEntry(1, 2).index }),
    at(3, { kind: "append", entries: [anEntry(2, 2), anEntry(2, 3)] }),
    at(4, { kind: "snapshot", snapshot: aSnapshot(2, 2), keepTail: true }),
    at(5, { kind: "append", entries: [anEntry(2, 4)] }),
    at(6, { kind: "snapshot", snapshot: aSnapshot(3, 9), keepTail: false }),
    at(7, { kind: "append", entries: [anEntry(3, 10)] }),
  ];
  const diskAfter = (count: number): Disk => {
    const disk = createDisk(aSnapshot(0, 0));
    for (const { sync: _, ...change } of changes.slice(0, count)) applyDiskChange(disk, change);
    return disk;
  };

  it.each(changes.map((_, count) => count))("leaves the log as it was after change %d, and term and vote", (count) => {
    const disk = createDisk(aSnapshot(0, 0));
    for (const change of changes) applyDiskChange(disk, change);
    expect(loseUnsynced(disk, millis(count + 9))).toBe(true);
    const { currentTerm, votedFor } = diskAfter(changes.length);
    expect(disk).toEqual({ ...diskAfter(count), currentTerm, votedFor, unsynced: undefined });
  });

  it("loses nothing once all syncs have ended", () => {
    const disk = createDisk(aSnapshot(0, 0));
    for (const change of changes) applyDiskChange(disk, change);
    expect(loseUnsynced(disk, millis(17))).toBe(false);
    expect(disk).toEqual({ ...diskAfter(changes.length), unsynced: undefined });
  });

  it("does not repair a corrupt record", () => {
    const disk = createDisk(aSnapshot(0, 0));
    applyDiskChange(disk, { kind: "append", entries: [anEntry(1, 1)] });
    applyDiskChange(disk, at(0, { kind: "append", entries: [anEntry(1, 2, { operation: { kind: "noop" } })] }));
    damageRecord(disk);
    loseUnsynced(disk, millis(1));
    expect(disk.entries).toHaveLength(1);
    expect(disk).toMatchObject({ damaged: { index: 1 } });
  });
});

describe("a disk whose syncs take no time any more", () => {
  it("still finishes in order", () => {
    const follower = aFollower({ id: r1, log: [1], cluster: slow });
    const config = { ...follower.config, diskSync: millis(0) };
    const sent = sentUntil(follower, millis(140), [
      heartbeat(1, 1, [1, 1]),
      [2, received(r2, append(1, [1, 1], [anEntry(1, 2)], { round: millis(1) }))],
      [50, { kind: "configure", config }],
      [51, received(r2, append(1, [1, 2], [anEntry(1, 3)], { round: millis(1) }))],
      heartbeat(120, 1, [1, 3]),
    ]);
    expect(confirmed(sent)).toEqual([
      [1, r2, 1],
      [102, r2, 2],
      [102, r2, 3],
      [120, r2, 3],
    ]);
  });

  it("has nothing to wait for", () => {
    const follower = aFollower({ id: r1, log: [1] });
    const sent = sentUntil(follower, millis(10), [[1, received(r2, append(1, [1, 1], [anEntry(1, 2)]))]]);
    expect(confirmed(sent)).toEqual([[1, r2, 2]]);
    expect(follower.syncs).toEqual([]);
    expect(sentUntil(follower, millis(20), [[11, timerFired("release")]])).toEqual([]);
  });
});
