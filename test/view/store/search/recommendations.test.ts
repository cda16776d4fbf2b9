// Recommendations, and which replica answers under each read policy.
import { describe, expect, it } from "vitest";
import { logIndex, type ReplicaId, term } from "../../../../src/base/ids.ts";
import { micros, millis, seconds } from "../../../../src/base/units.ts";
import type { ReadPolicy } from "../../../../src/model/protocol/config/config.ts";
import type { Frame } from "../../../../src/model/protocol/frame.ts";
import type { ReplicaStatus } from "../../../../src/model/protocol/replication/step.ts";
import type { JudgedNeighbour, SearchComparison } from "../../../../src/model/protocol/search/searchComparison.ts";
import { extractFrameState } from "../../../../src/view/store/applyFrame.ts";
import { createEmptyRunState } from "../../../../src/view/store/runState.ts";
import { predictRead } from "../../../../src/view/store/search/readPrediction.ts";
import {
  buildRecommendations,
  describeMissingPrice,
  explainRecommendations,
  getProductStatus,
  toPendingRecommendations,
} from "../../../../src/view/store/search/recommendations.ts";
import { buildSearchTable } from "../../../../src/view/store/search/searchTable.ts";
import { aConfig, aFrame, aReplica, c1, cutsBetween, healthyTrio, r1, r2, r3 } from "../../../support/frames.ts";
import { aLeaderlessReplica } from "../../../support/leaderlessFrames.ts";

function neighbour(id: string, index = 1): JudgedNeighbour {
  const version = { term: term(1), logIndex: logIndex(index) };
  const embedding = { values: new Float32Array([1, 0]), digestLow: 0, digestHigh: 0 };
  const payload = { kind: "product" as const, name: id, description: "", category: "", priceCents: index * 100 };
  return { id, score: 1, version, item: { id, version, embedding, payload } };
}

type Standing = SearchComparison["latestItems"][number];

function asked(
  trueNearest: readonly JudgedNeighbour[],
  answer: readonly JudgedNeighbour[],
  standing: readonly Partial<Standing>[] = [],
  alive = true,
): SearchComparison {
  const known = trueNearest.map(({ id, version }) => ({ id, version, deleted: false, isLost: false }));
  const more = standing.map(({ id = "", ...rest }) => ({
    id,
    version: { term: term(1), logIndex: logIndex(9) },
    deleted: false,
    isLost: false,
    ...rest,
  }));
  return {
    at: seconds(5),
    k: 3,
    trueNearest,
    answers: [{ replicaId: r3, alive, neighbours: answer, vectorCount: 240 }],
    latestItems: [...known.filter(({ id }) => more.every((other) => other.id !== id)), ...more],
  };
}

function summary(parts: Parameters<typeof aReplica>[1] = {}) {
  const frame = aFrame({ config: aConfig(3), replicas: [aReplica(r3, parts)] });
  return extractFrameState(createEmptyRunState(), frame).replicas[0];
}

const mug = neighbour("Fern mug", 2);
const shelf = [neighbour("the product"), mug, neighbour("Oak bowl", 3)];
const windowOf = (comparison: SearchComparison) => buildRecommendations(comparison, r3, "the product", 2);

describe("the recommendation list", () => {
  it("is correct when it matches the ground truth, excluding the product itself", () => {
    const window = windowOf(asked(shelf, shelf));
    expect(window.state).toBe("right");
    expect(window.cards.map(({ item }) => item.id)).toEqual(["Fern mug", "Oak bowl"]);
    expect(explainRecommendations(window, summary())).toBe("r3 recommends the correct items.");
  });

  it("reports a deleted product and how far behind the replica is", () => {
    const gone = neighbour("Tin cup", 1);
    const window = windowOf(asked(shelf, [...shelf.slice(0, 2), gone], [{ id: "Tin cup", deleted: true }]));
    expect(window.state).toBe("wrong");
    expect(window.cards.map(({ mark }) => mark)).toEqual([undefined, "ghost"]);
    expect(explainRecommendations(window, summary({ lagEntries: 4, lag: millis(900) }))).toBe(
      "r3 has not applied 4 writes; it still recommends Tin cup, which was deleted.",
    );
  });

  it("shows an old version beside what it should be", () => {
    const window = windowOf(asked(shelf, [shelf[0] ?? mug, neighbour("Fern mug", 1), neighbour("Oak bowl", 3)]));
    expect(window.cards[0]).toMatchObject({ mark: "outdated", truth: { payload: { priceCents: 200 } } });
    expect(explainRecommendations(window, summary({ lagEntries: 1 }))).toBe(
      "r3 has not applied 1 write; it shows a stale version of Fern mug.",
    );
  });

  it("uses the past tense if the replica has since caught up", () => {
    const old = windowOf(asked(shelf, [shelf[0] ?? mug, neighbour("Fern mug", 1), neighbour("Oak bowl", 3)]));
    const { status } = aLeaderlessReplica(r3, "==");
    expect(explainRecommendations(old, summary({ status }))).toBe(
      "r3 has every write now; when it was asked, it showed a stale version of Fern mug.",
    );
  });

  it("names missing and lost products", () => {
    const lacking = windowOf(asked(shelf, shelf.slice(0, 2)));
    expect(explainRecommendations(lacking, summary())).toMatch(/now; when it was asked, it was missing Oak bowl\.$/);
    const lost = windowOf(
      asked(shelf, shelf.slice(0, 2), [
        { id: "Oak bowl", isLost: true, ...{ version: shelf[2]?.version ?? mug.version } },
      ]),
    );
    expect(lost.lost.map(({ id }) => id)).toEqual(["Oak bowl"]);
    expect(explainRecommendations(lost, summary())).toBe("r3: Oak bowl is permanently lost.");
  });

  it("attributes a skipped product to the index, even on a lagging replica", () => {
    const comparison = asked(shelf, shelf.slice(0, 2));
    const [answer] = comparison.answers;
    if (answer === undefined) throw new Error("r3 answers");
    const window = windowOf({ ...comparison, answers: [{ ...answer, unanswered: ["Oak bowl"] }] });
    expect(window).toMatchObject({ state: "wrong", missing: [], skipped: [{ id: "Oak bowl" }] });
    expect(explainRecommendations(window, summary({ lagEntries: 4 }))).toBe(
      "r3 has Oak bowl, but its approximate search misses it.",
    );
  });

  it("does not treat unacknowledged writes as errors, but still reports other errors", () => {
    const comparison = asked(shelf, [shelf[0] ?? mug, neighbour("New", 20), mug]);
    const answers = comparison.answers.map((answer) => ({ ...answer, unconfirmed: ["Oak bowl"] }));
    const window = windowOf({ ...comparison, answers });
    expect(window).toMatchObject({ state: "right", missing: [], unconfirmed: [{ id: "Oak bowl" }] });
    expect(window.cards.map(({ mark }) => mark)).toEqual(["unconfirmed", undefined]);
    expect(explainRecommendations(window, summary())).toBe(
      "r3 recommends the correct items, including writes that are not yet acknowledged.",
    );
    expect(windowOf(comparison)).toMatchObject({ state: "wrong", missing: [{ id: "Oak bowl" }] });
  });

  it("distinguishes lost updates and lost deletes from staleness", () => {
    const version = { term: term(1), logIndex: logIndex(2) };
    const answer = [shelf[0] ?? mug, neighbour("Fern mug", 1), neighbour("Oak bowl", 3)];
    const older = windowOf(asked(shelf, answer, [{ id: "Fern mug", isLost: true, version }]));
    expect(older.cards.map(({ mark }) => mark)).toEqual(["newerLost", undefined]);
    expect(explainRecommendations(older, summary({ lagEntries: 2 }))).toBe(
      "r3: the acknowledged update of Fern mug is permanently lost.",
    );
    const back = windowOf(asked(shelf, answer, [{ id: "Fern mug", isLost: true, deleted: true }]));
    expect(back.cards[0]?.mark).toBe("deleteLost");
    expect(explainRecommendations(back, summary())).toBe(
      "r3: the acknowledged delete of Fern mug is permanently lost.",
    );
  });

  it("marks every card consistently with the search table", () => {
    const tableMarks = {
      outdated: "outdated",
      ghost: "ghost",
      unsearchable: "unsearchable",
      unconfirmed: "unconfirmed",
      atRisk: "atRisk",
      newerLost: "lost",
      deleteLost: "lost",
    };
    for (let bits = 0; bits < 12; bits += 1) {
      const [isLost, deleted, index] = [(bits & 1) === 1, (bits & 2) === 2, 8 + (bits >> 2)];
      const comparison = asked([mug], [neighbour("Fern mug", index)], [{ id: "Fern mug", isLost, deleted }]);
      const mark = windowOf(comparison).cards[0]?.mark;
      const cell = buildSearchTable(comparison).rows[0]?.cells[0];
      expect(mark === undefined ? undefined : tableMarks[mark], `${bits}`).toBe(cell?.mark);
    }
  });

  it("hides only wrong results while the client may have to wait", () => {
    const gone = neighbour("Tin cup", 1);
    const wrong = windowOf(asked(shelf, [...shelf.slice(0, 2), gone], [{ id: "Tin cup", deleted: true }]));
    expect(toPendingRecommendations(wrong)).toEqual({
      state: "waits",
      cards: [],
      missing: [],
      unsearchable: [],
      displaced: [],
      skipped: [],
      unconfirmed: [],
      atRisk: [],
      lost: [],
    });
    const right = windowOf(asked(shelf, shelf));
    expect(toPendingRecommendations(right)).toEqual({ ...right, state: "waits" });
  });

  it("reports the status of the product itself", () => {
    const gone = neighbour("Tin cup", 1);
    const comparison = asked(shelf, [...shelf, gone], [{ id: "Tin cup", deleted: true }]);
    expect(getProductStatus(comparison, "the product")).toBe("known");
    expect(getProductStatus(comparison, "Tin cup")).toBe("deleted");
    expect(getProductStatus(asked(shelf, [neighbour("New", 20), ...shelf]), "New")).toBe("unconfirmed");
    expect(getProductStatus(comparison, "Nobody’s")).toBe("nowhere");
    const lost = asked(shelf, [...shelf, gone], [{ id: "Tin cup", deleted: true, isLost: true }]);
    expect(getProductStatus(lost, "Tin cup")).toBe("deleteLost");
    expect(getProductStatus(asked([], shelf, [{ id: "Fern mug", isLost: true }]), "Fern mug")).toBe("lost");
  });

  it("does not call the product missing when no replica answers", () => {
    expect(describeMissingPrice(asked(shelf, []).answers[0])).toBe("not found on this replica");
    expect(describeMissingPrice(asked(shelf, [], [], false).answers[0])).toBe("no replica answers");
    expect(describeMissingPrice(undefined)).toBe("no replica answers");
  });

  it("is empty at a replica that is down, or holds nothing", () => {
    const down = windowOf(asked(shelf, [], [], false));
    expect(down.state).toBe("empty");
    expect(explainRecommendations(down, summary({ alive: false }))).toBe(
      "r3 is down, so there are no recommendations.",
    );
    const wiped = windowOf(asked(shelf, []));
    expect(explainRecommendations(wiped, summary({ status: { vectorCount: 0 }, lagEntries: 30 }))).toBe(
      "r3 has nothing to recommend: it has not applied 30 writes.",
    );
  });
});

function withPolicy(readPolicy: ReadPolicy, parts: Partial<Frame> = {}): Frame {
  return { ...healthyTrio, config: aConfig(3, { readPolicy }), ...parts };
}

const dead = (frame: Frame, id: ReplicaId) =>
  frame.replicas.map((replica) => (replica.replicaId === id ? { ...replica, alive: false } : replica));
const leader = healthyTrio.replicas.find(({ status }) => status.role === "leader")?.replicaId ?? r1;
const home = healthyTrio.clients.find(({ clientId }) => clientId === c1)?.homeReplica ?? r1;

describe("the predicted responder", () => {
  it("is the client's own replica, none while that is down, and then the next replica", () => {
    expect(predictRead(withPolicy("any"), c1)).toMatchObject({ replicaId: home });
    const replicas = dead(healthyTrio, home);
    expect(predictRead(withPolicy("any", { replicas }), c1)).toMatchObject({
      replicaId: undefined,
      reason: "c1 asks r1, which is down. After 2 s without an answer, it will try another replica.",
    });
    const clients = healthyTrio.clients.map((client) =>
      client.clientId === c1 ? { ...client, readReplica: r2 } : client,
    );
    expect(predictRead(withPolicy("any", { replicas, clients }), c1)).toMatchObject({
      replicaId: r2,
      reason: "c1 has not heard from r1 recently, so it asks r2, and any replica may answer.",
    });
    const disconnectedLinks = cutsBetween([[c1], [r1]]);
    expect(predictRead(withPolicy("any", { disconnectedLinks }), c1).reason).toMatch(
      /^c1 asks r1, which is unreachable\. /,
    );
  });

  it("is the leader, or none if the client reaches no leader", () => {
    expect(predictRead(withPolicy("leader"), c1)).toMatchObject({ replicaId: leader, waits: "no" });
    const nobody = predictRead(withPolicy("leader", { replicas: dead(healthyTrio, leader) }), c1);
    expect(nobody).toMatchObject({ replicaId: undefined, reason: "c1 cannot reach a leader, so it gets no answer." });
  });

  it("is not a leader that a majority cannot confirm", () => {
    const others = [r1, r2, r3].filter((id) => id !== leader);
    const disconnectedLinks = cutsBetween([[leader, c1], others]);
    expect(predictRead(withPolicy("linearizable", { disconnectedLinks }), c1).reason).toMatch(
      /reaches only 1 of the 2 replicas needed to confirm/,
    );
    expect(predictRead(withPolicy("leader", { disconnectedLinks }), c1).replicaId).toBe(leader);
  });

  const ahead = { term: term(3), logIndex: logIndex(999) };
  const with2Ahead = healthyTrio.replicas.map((replica) =>
    replica.replicaId === r2
      ? {
          ...replica,
          lastLogTerm: ahead.term,
          lastLogIndex: ahead.logIndex,
          status: { ...replica.status, appliedTo: ahead },
        }
      : replica,
  );

  it("is the most up-to-date member of the quorum, or none without a quorum", () => {
    // c1 is attached to r1, so r1 and r2 form the quorum, and r2 is ahead.
    const answer = predictRead(withPolicy("quorum", { replicas: with2Ahead }), c1);
    expect(home).toBe(r1);
    expect(answer).toMatchObject({ replicaId: r2, waits: "no" });
    expect(answer.reason).toBe(
      "r1 asks all replicas and uses the first 2 replies. If they come from r1 and r2, r2 is the most up to date.",
    );
    const disconnectedLinks = cutsBetween([[home, c1], [r1, r2, r3].filter((id) => id !== home)]);
    expect(predictRead(withPolicy("quorum", { disconnectedLinks }), c1)).toMatchObject({
      replicaId: undefined,
      reason: "r1 reaches only 1 of the 2 replicas in a read quorum, so it cannot answer.",
    });
  });

  it("may wait in a quorum read for a logged but unapplied entry", () => {
    const replicas = with2Ahead.map((replica) => ({ ...replica, lastLogTerm: term(4) }));
    const answer = predictRead(withPolicy("quorum", { replicas }), c1);
    expect(answer.waits).toBe("perhaps");
    expect(answer.reason).toMatch(/the search waits until it is applied\.$/);
  });

  function withStatus(status: Partial<ReplicaStatus>) {
    return healthyTrio.replicas.map((replica) => ({ ...replica, status: { ...replica.status, ...status } }));
  }

  it("waits under the monotonic policy for what the client has read", () => {
    const clients = healthyTrio.clients.map((client) => ({ ...client, newestRead: ahead }));
    expect(predictRead(withPolicy("monotonic", { clients }), c1).reason).toContain("behind what c1 has already read");
    const there = withPolicy("monotonic", { clients, replicas: withStatus({ appliedTo: ahead }) });
    expect(predictRead(there, c1)).toMatchObject({ waits: "no" });
  });

  it("waits in a session for the client's own last write, and for nothing else", () => {
    const clients = healthyTrio.clients.map((client) => ({ ...client, lastWrite: ahead }));
    const late = predictRead(withPolicy("session", { clients }), c1);
    expect(late).toMatchObject({ replicaId: home, waits: "yes" });
    expect(late.reason).toBe("c1’s local replica is r1. r1 has not applied c1’s own last write yet, so c1 waits.");
    const there = withPolicy("session", { clients, replicas: withStatus({ appliedTo: ahead }) });
    expect(predictRead(there, c1)).toMatchObject({ waits: "no" });
    // Lag on other clients' writes does not matter.
    const behind = healthyTrio.replicas.map((replica) => ({ ...replica, lag: millis(900), lagEntries: 3 }));
    expect(predictRead(withPolicy("session", { replicas: behind }), c1)).toMatchObject({ waits: "no" });
  });

  it("waits under bounded staleness even if it has applied everything", () => {
    const { virtualNow } = healthyTrio;
    const fresh = withStatus({ freshUntil: virtualNow });
    expect(predictRead(withPolicy("bounded", { replicas: fresh }), c1)).toMatchObject({ waits: "no" });
    const stale = withStatus({ freshUntil: micros(virtualNow - 1) });
    const late = predictRead(withPolicy("bounded", { replicas: stale }), c1);
    expect(late).toMatchObject({ replicaId: home, waits: "yes" });
    expect(late.reason).toBe(
      "c1’s local replica is r1. r1 cannot confirm that it was up to date within the last 500 ms, so c1 waits.",
    );
    expect(predictRead(withPolicy("any", { replicas: stale }), c1)).toMatchObject({ waits: "no" });
  });

  it("waits under any policy if it lacks the initial data", () => {
    const replicas = withStatus({ appliedTo: { term: term(0), logIndex: logIndex(-1) } });
    const answer = predictRead(withPolicy("any", { replicas }), c1);
    expect(answer).toMatchObject({ replicaId: home, waits: "yes" });
    expect(answer.reason).toMatch(/r1 started with an empty disk and needs a snapshot, so c1 waits\.$/);
  });
});
