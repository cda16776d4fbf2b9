// The description of every event. Users read these sentences, so review each line before updating the snapshot.
import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { describeEvent, getEventImportance } from "../../../../src/view/narration/events/eventText.ts";
import { aLeadership } from "../../../support/frameBuilders.ts";
import { done, everyEvent, replicaEvent } from "../../store/eventFixtures.ts";

const nobodyLed = { leaderships: [] };

describe("descriptions of scripted commands", () => {
  it("do not attribute them to the user", () => {
    const told = everyEvent.flatMap((event) => {
      if (event.source !== "world" || event.fact.kind !== "commandDone") return [];
      return [describeEvent({ ...event, fact: { ...event.fact, by: "script" } }, nobodyLed)];
    });
    expect(told.length).toBeGreaterThan(30);
    expect(told.filter((sentence) => /\byou/i.test(sentence))).toEqual([]);
    expect(told).toContain("The script killed r1");
  });
});

describe("describeEvent", () => {
  it("has a sentence for every kind of event", () => {
    expect(everyEvent.map((event) => describeEvent(event, nobodyLed))).toMatchInlineSnapshot(`
      [
        "r1 asks for votes in term 5",
        "r1 asks whether it could win term 5",
        "r1 votes for r3 in term 5",
        "r1 rejected r2's vote request: r2's log is behind",
        "r1 rejected r2's vote request: r1 has already voted in term 5",
        "r1 rejected r2's vote request: r2's term is out of date",
        "r1 rejected r2's pre-vote request: r1 is still hearing from a leader",
        "r1 is elected leader in term 5 with 3 votes",
        "r1, leader of term 5, steps down: it has seen term 6",
        "r1, leader of term 5, steps down: it cannot reach a majority",
        "r1 abandons its election in term 5: another candidate won",
        "r1 follows r3 in term 5",
        "r1 rolled back entries 52 to 58: 7 applied entries undone",
        "r1 rolled back entry 52",
        "r1 compacted its log up to entry 10000 into a snapshot",
        "r1 sends r3 a snapshot: 240 items up to entry 412",
        "r1 installed the snapshot: 240 items up to entry 412, 2 applied entries undone",
        "r1 rejected a write: the leadership is still changing hands",
        "r1 rejected a write: r3 is the leader",
        "r1 rejected a write: it does not know who the leader is",
        "r1 rejected a write: its log is full",
        "r1 stops waiting for unresponsive replicas and acknowledges writes on its own",
        "r1 waits for all replicas again",
        "r1 dropped its oldest pending read: too many are queued",
        "r1 dropped a read that had waited too long",
        "r1 dropped 12 reads that had waited too long",
        "r1 dropped a message: its queue is full",
        "r1 starts term 6 without asking for votes",
        "r1 found that record 41 is corrupt: it cannot serve reads or vote until a leader repairs its log",
        "r1 is repaired, and can serve reads and vote again",
        "r1 rebuilds its search index, and uses exact search until that is done",
        "r1 has indexed 240 vectors, and searches with its index again",
        "r1 stopped rebuilding its search index, which was switched off",
        "c1's delete of p-318 is acknowledged after 26 ms: entry 42 of term 3",
        "c1 was not told whether its delete of p-318 took effect: outcome unknown",
        "c1's delete of p-318 was refused: nothing was written",
        "r2 redirected c1 to r1",
        "r2 could not tell c1 who the leader is",
        "r3 answered c1's search with 5 items in 22 ms",
        "r3 answered c1's search with nothing in 22 ms",
        "r3 answered c1's read in 22 ms",
        "c1's search got no answer",
        "c1 skipped a write: it has too many pending requests",
        "You killed r1",
        "You restarted r1",
        "You partitioned r1 and c1 from the rest",
        "You partitioned the network: r1 and c1 | r2 and r3",
        "You healed the network",
        "You disconnected the link from r1 to r2",
        "You reconnected the link from r1 to r2",
        "You chose asynchronous replication: a write is acknowledged once the leader has it",
        "You chose quorum replication: a write is acknowledged once W replicas have it",
        "You chose synchronous replication: a write is acknowledged once all replicas have it",
        "You set W to 2 and R to 1",
        "Synchronous replication may now degrade while a replica is unresponsive",
        "Read policy: linearizable",
        "Election timeout 150 to 300 ms, heartbeat 50 ms",
        "Rule off: quorum reads wait",
        "Network: 10 to 15 ms one way, 20% lost, 1% duplicated, 50% out of order",
        "r1 to r3: 10 to 15 ms one way",
        "r1 to r3 uses the network's settings again",
        "Clients now send 5 writes, 1 read and 2 searches per second",
        "You asked c1 to delete p-318",
        "You asked c1 to read p-001",
        "You retried a write with the same request id",
        "You restarted r1 with an empty disk",
        "You paused r1",
        "You paused r1 for 2 s",
        "You resumed r1",
        "You made r1 5 times slower",
        "r1 is back to full speed",
        "You made r1 lag 1 s behind",
        "You ended r1's lag",
        "r1 now rejects replicated writes, but still votes",
        "r1 accepts replicated writes again",
        "You set r1's clock 1 s ahead and 20% fast",
        "You corrected r1's clock",
        "r1's disk now takes 20 ms to sync",
        "r1's disk now reports a sync before the data is safe",
        "You moved r1 away: its messages take 40 ms longer",
        "You moved r1 back near the others",
        "You silently corrupted a record on r1's disk",
        "You promoted r1 without an election",
        "You made r1 time out",
        "You isolated r1",
        "You dropped a message",
        "You delayed a message by 30 ms",
        "You asked c1 to search",
        "Every replica now searches with an HNSW index: M 16, efConstruction 128, ef 64",
        "r1 and r3 now search with an HNSW index: M 8, efConstruction 32, ef 4",
        "Every replica now uses exact search",
        "An operation now takes 1 ms to process, and a disk sync takes 5 ms",
        "You started random faults: kill a replica every 30 s, for 10 s",
        "You stopped the random faults",
        "Changed the retry policy: no retries",
        "Changed the retry policy: 2 retries with a backoff of 500 ms, within a budget of one retry per 10 answers",
        "Changed load balancing: round robin",
        "Changed the queue timeout: 800 ms",
        "Changed the queue timeout: off",
        "Changed the controller’s options: unclean elections off, a 300 ms lease in failsafe mode, silent followers never dropped",
        "Changed queue priority: reads last",
        "c1 deletes every product in “Tents”",
        "A backup was taken",
        "The cluster was restored from the newest backup",
        "The cluster was restored from the last backup up to 5.000 s, with log replay",
        "r3 was restored from the newest backup",
        "Random fault: r1 is killed",
        "Random fault: the partition heals",
        "r1 resumes after its pause",
        "Nothing changed: r1 is running already.",
        "Guarantee violated: r1 and r2 lead term 3",
        "The network is saturated: 20,000 messages are in flight, so new ones are dropped",
        "The data on r1 differs from its log, which is a bug in Replicascope: its recall is unknown",
        "The acknowledged write of p-318 is lost: entry 44 of term 3",
      ]
    `);
  });

  it("says only that the target of a hint has not confirmed the write", () => {
    const kept = replicaEvent(replicaId(1), { kind: "letterKept", for: replicaId(3) });
    expect(describeEvent(kept, nobodyLed)).toBe("r1 stores a hint for r3, which did not confirm a write in time");
  });

  it("uses singular and plural for clients that change their embedding model", () => {
    const told = (...clients: readonly number[]) =>
      describeEvent(done({ kind: "reembed", clients: clients.map(clientId), perSecond: 20 }), nobodyLed);
    expect(told(3)).toBe("c3 switches to another embedding model and rewrites every item, 20 per second");
    expect(told(1, 3)).toBe("c1 and c3 switch to another embedding model and rewrite every item, 20 per second");
  });

  it("says which term a killed leader led", () => {
    const context = { leaderships: [aLeadership(replicaId(1), 4, seconds(2), seconds(6))] };
    expect(describeEvent(done({ kind: "crash", replicaId: replicaId(1) }), context)).toBe(
      "You killed r1, leader of term 4",
    );
  });

  it("does not call a replica leader that led an earlier term", () => {
    const context = { leaderships: [aLeadership(replicaId(1), 4, seconds(2), seconds(3))] };
    expect(describeEvent(done({ kind: "crash", replicaId: replicaId(1) }), context)).toBe("You killed r1");
  });

  it("classifies routine events and key events", () => {
    const routine = everyEvent.filter((event) => getEventImportance(event) === "routine").map(({ fact }) => fact.kind);
    const turns = everyEvent.filter((event) => getEventImportance(event) === "turn").map(({ fact }) => fact.kind);
    expect(new Set(routine)).toEqual(
      new Set(["writeRefused", "writeAcknowledged", "redirected", "answered", "unanswered", "skipped", "readsExpired"]),
    );
    expect(new Set(turns)).toEqual(
      new Set([
        ...["electionStarted", "becameLeader", "steppedDown", "rolledBack", "degraded", "commandDone", "writeLost"],
        ...["promoted", "damageFound", "quarantineEnded", "verdictBroken", "storeDiffers"],
      ]),
    );
  });
});
