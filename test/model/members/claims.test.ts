// Published claims about changes of members, by their numbers in docs/validation.md.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { majorityOf, type ReplicaId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { millis, seconds, toSeconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/dataset.ts";
import { bytesOfDisk } from "../../../src/model/protocol/bytes.ts";
import { type Command, killOf } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_NETWORK } from "../../../src/model/protocol/config.ts";
import { isMajorityOf } from "../../../src/model/protocol/members.ts";
import { cases, everyCase } from "../../support/cases.ts";
import type { RunParts } from "../../support/judgedRuns.ts";
import {
  c1,
  c2,
  c3,
  fiveInACut,
  GroupRun,
  groupConfig,
  r1,
  r2,
  r3,
  r4,
  r5,
  r6,
  sides,
  twoRemovals,
} from "../../support/memberStories.ts";

const groupOf = (parts: Partial<RunParts> = {}) => new GroupRun(groupConfig(parts));
const ofProducts = (parts: Partial<RunParts> = {}) =>
  new GroupRun(
    groupConfig({ ...parts, workload: { dataset: "products", ...parts.workload } }),
    datasetByName("products"),
  );

const ADD: Command = { kind: "addReplica" };
const ADD_VOTER: Command = { kind: "addReplica", voter: true };
const remove = (id: ReplicaId): Command => ({ kind: "removeReplica", replicaId: id });
const restart = (id: ReplicaId): Command => ({ kind: "restart", replicaId: id });
const thin = (to: ReplicaId, bandwidth: number): Command => ({
  kind: "setLink",
  from: r1,
  to,
  quality: { ...DEFAULT_NETWORK.quality, bandwidth },
});

function told(story: typeof fiveInACut, parts: Partial<RunParts>): GroupRun {
  const group = groupOf(parts);
  story(group.run);
  return group;
}

/** True if the two groups of voters have majorities that share no replica. */
function canDecideApart(one: readonly ReplicaId[], other: readonly ReplicaId[]): boolean {
  const all = [...new Set([...one, ...other])];
  return Array.from({ length: 2 ** all.length }, (_, bits) => all.filter((_id, at) => (bits >> at) & 1)).some(
    (side) =>
      isMajorityOf([one], side) &&
      isMajorityOf(
        [other],
        all.filter((id) => !side.includes(id)),
      ),
  );
}

describe("safety", () => {
  it.each([
    ["at once", { cluster: { membershipChange: "atOnce" } }],
    ["with two changes under way", { rules: { oneChangeAtATime: false, learnersFirst: false } }],
  ] as const)("1, 4: three become five in a cut %s, and both sides save", (_, parts) => {
    const group = told(fiveInACut, parts);
    const bySide = new Set(
      group
        .facts("writeAcknowledged")
        .filter(({ when }) => when > seconds(4) && when < seconds(6))
        .map(({ version }) => version.term),
    );
    expect(bySide.size).toBe(2);
    // One client of three writes for four seconds on the side that loses.
    expect(group.lost).toBeGreaterThanOrEqual(48);
    expect(group.lost).toBeLessThanOrEqual(56);
    expect(group.broken).toContain("LeaderCompleteness");
    expect(group.brokenPromises).toEqual([]);
  });

  it.each(["single", "joint"] as const)("1, 7: the same cut loses nothing the %s way", (membershipChange) => {
    for (const learnersFirst of [true, false]) {
      const group = told(fiveInACut, { cluster: { membershipChange }, rules: { learnersFirst } });
      // The next leader hears two replicas, and so refuses newcomers that would vote at once.
      expect([group.lost, group.broken, group.voters]).toEqual([0, [], replicaIds(learnersFirst ? 5 : 3)]);
    }
  });

  it("2, 19: majorities always meet when one voter changes, and not always when two do", () => {
    for (let count = 1; count <= 9; count += 1)
      expect(canDecideApart(replicaIds(count), replicaIds(count + 1))).toBe(false);
    expect(canDecideApart(replicaIds(3), replicaIds(5))).toBe(true);
    expect(canDecideApart([r1, r2], [r2, r3])).toBe(false);
    expect(canDecideApart(replicaIds(4), [r1, r2])).toBe(false);
  });

  it.runIf(everyCase)("3: the story of 2015 loses writes without commitBeforeChange, and none with it", () => {
    const lost = (commitBeforeChange: boolean) =>
      [1, 2, 3, 4].map((seed) => told(twoRemovals, { seed, replicas: 4, rules: { commitBeforeChange } }).lost);
    expect(Math.max(...lost(false))).toBeGreaterThan(100);
    expect(lost(true)).toEqual([0, 0, 0, 0]);
  });

  it("4: a second change is written only when the first is committed", () => {
    const group = groupOf().at(1, ADD_VOTER, ADD_VOTER).at(3);
    const [first, second] = group.facts("membersWritten");
    expect(second?.when).toBeGreaterThanOrEqual(present(group.facts("membersCommitted")[0], "a commit").when);
    expect([first, second].map((one) => one?.configuration.members.voters.length)).toEqual([4, 5]);
  });

  it("5: a configuration counts from the log, and is undone with its entry", () => {
    const group = groupOf()
      .at(1, ADD_VOTER, sides([r1, r4], [r2, r3, c1, c2, c3]))
      .at(1.1, { kind: "cancelOrder" });
    const goesBy = () => group.run.state.members[0]?.status.members?.voters ?? replicaIds(3);
    expect(goesBy()).toEqual(replicaIds(4));
    group.at(3, { kind: "heal" }).at(4);
    expect(goesBy()).toEqual(replicaIds(3));
    expect(group.facts("membersUndone")).toHaveLength(1);
  });

  it("6: a learner that has not heard of its vote gives it", () => {
    const group = groupOf({ replicas: 2 }).at(1, ADD);
    while (group.facts("membersWritten").length < 2) group.run.step();
    group.run.command({ kind: "cut", from: r1, to: r3 });
    group.at(1.5, killOf(r1));
    expect(group.run.state.members[2]?.status.members?.learners).toEqual([r3]);
    expect(group.at(3).facts("becameLeader").at(-1)?.votes).toEqual([r2, r3]);
  });

  it("7: from three to nine others, a decision takes two of the three and five of the nine", () => {
    const nine = Array.from({ length: 9 }, (_, at) => replicaId(at + 4));
    const saves = (dead: readonly ReplicaId[]) => {
      const group = groupOf({ cluster: { membershipChange: "joint" } }).at(1, { kind: "changeMembers", voters: nine });
      while (!group.facts("membersWritten").some(({ configuration }) => configuration.members.outgoing))
        group.run.step();
      for (const id of dead) group.run.command(killOf(id));
      return group.at(4).saved(3, 4) > 0;
    };
    expect(saves([r3, ...nine.slice(5)])).toBe(true);
    expect(saves([r2, r3])).toBe(false);
    expect(saves(nine.slice(4))).toBe(false);
  });
});

describe("availability", () => {
  const BANDWIDTH = 200_000;

  it("8: an empty fourth voter and a death stop saves for the time of the copy; a learner does not", () => {
    const after = (add: Command) =>
      ofProducts({ workload: { writesPerSecond: 20 } })
        .at(1, add, thin(r4, BANDWIDTH))
        .at(1.1, killOf(r3))
        .at(6);
    const voter = after(ADD_VOTER);
    const copy = bytesOfDisk({ ...present(voter.run.state.members[3], "r4").disk, entries: [] }) / BANDWIDTH;
    expect(toSeconds(voter.longestPause(1, 6)) / copy).toBeGreaterThan(0.85);
    expect(toSeconds(voter.longestPause(1, 6)) / copy).toBeLessThan(1.15);
    expect(after(ADD).longestPause(1, 6)).toBeLessThan(millis(150));
  });

  it("9: three empty voters in quick succession stop saves although nobody dies", () => {
    const group = ofProducts({ workload: { writesPerSecond: 20 } });
    group.at(1, ADD_VOTER, ADD_VOTER, ADD_VOTER, ...[r4, r5, r6].map((id) => thin(id, BANDWIDTH))).at(6);
    expect(group.longestPause(1, 6)).toBeGreaterThan(seconds(1));
    expect(group.voters).toEqual(replicaIds(6));
  });

  it.runIf(everyCase)(
    "10: each round is shorter by the share of the line that writes take; a line that is too thin ends no round soon",
    () => {
      const rounds = (bandwidth: number) =>
        ofProducts({ workload: { writesPerSecond: 20 } })
          .at(1, ADD, thin(r4, bandwidth))
          .at(30)
          .facts("roundEnded");
      const wide = rounds(80_000);
      const [first = 0, second = 0, third = 0] = wide.map(({ took }) => took);
      expect(wide.at(-1)?.caughtUp).toBe(true);
      expect(second / first).toBeLessThan(0.6);
      expect(third / second / (second / first)).toBeCloseTo(1, 0);
      expect(rounds(25_000).filter(({ caughtUp }) => caughtUp)).toEqual([]);
    },
  );

  it("10: says so after ten rounds that are no shorter than an election timeout", () => {
    const far = { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: millis(200) } } as const;
    const group = groupOf().at(1, ADD, { kind: "setLink", from: r1, to: r4, quality: far }).at(8);
    expect(group.facts("roundEnded").map(({ number }) => number)).toEqual(replicaIds(10));
    expect(group.voters).toEqual(replicaIds(3));
  });

  it("11: etcd's cuts stop a group with a fourth voter, and none with a learner", () => {
    const saves = (add: Command, story: (group: GroupRun) => GroupRun, replicas = 3) => {
      const group = groupOf({ replicas, rules: { strictReconfigCheck: false } });
      const newcomer = replicaId(replicas + 1);
      // A newcomer that refuses entries stays what it is added as.
      return (
        story(group.at(1, add, { kind: "refuseWrites", replicaId: newcomer }))
          .at(5)
          .saved(4, 5) > 0
      );
    };
    const stories = [
      (group: GroupRun) => group.at(2, sides([r4])),
      (group: GroupRun) => group.at(2, sides([r3, r4])),
      (group: GroupRun) => group.at(1, sides([r3]), killOf(r4)),
    ];
    const never = (group: GroupRun) => group.at(1, killOf(r2));
    expect([...stories.map((story) => saves(ADD_VOTER, story)), saves(ADD_VOTER, never, 1)]).toEqual([
      true,
      false,
      false,
      false,
    ]);
    expect([...stories.map((story) => saves(ADD, story)), saves(ADD, never, 1)]).toEqual([true, true, true, true]);
  });

  it("12: a voter that never starts is refused while one is down, or cannot be taken back; a learner can", () => {
    const after = (add: Command, strictReconfigCheck: boolean) =>
      groupOf({ rules: { strictReconfigCheck } })
        .at(1, killOf(r3))
        .at(2, add, killOf(r4))
        .at(3, { kind: "cancelOrder" })
        .at(5);
    const refused = after(ADD_VOTER, true);
    expect(refused.facts("changeRefused")).toMatchObject([{ voters: 4, needed: 3, answering: 2 }]);
    expect(refused.longestPause(2, 5)).toBeLessThan(millis(100));
    expect(after(ADD_VOTER, false).saved(2.1, 5)).toBe(0);
    const learner = after(ADD, false);
    expect([learner.longestPause(2, 5) < millis(100), learner.run.state.group?.left]).toEqual([true, [r4]]);
  });

  it("12: a fourth voter that never started can be removed after a death only where changes count once written", () => {
    const saves = (changeCounts: "written" | "committed") =>
      groupOf({ cluster: { changeCounts }, rules: { checkQuorum: false } })
        .at(1, ADD_VOTER, killOf(r4))
        .at(2, killOf(r3))
        .at(3, remove(r4))
        .at(5);
    expect([saves("written").saved(2.1, 3), saves("committed").saved(2.1, 5)]).toEqual([0, 0]);
    expect(saves("written").saved(4, 5)).toBeGreaterThan(35);
    expect(saves("committed").at(5, restart(r3)).at(7).voters).toEqual(replicaIds(3));
  });

  it("13: a replacement bears a death at every moment; removing first does not", () => {
    const group = groupOf().at(1, { kind: "replaceReplica", replicaId: r3 }).at(3);
    const sizes = group.facts("membersCommitted").map(({ configuration }) => configuration.members.voters.length);
    expect(sizes.map((size) => size - majorityOf(size))).toEqual([1, 1, 1]);
    expect(groupOf().at(1, remove(r3)).at(2, killOf(r2)).at(4).saved(2.1, 4)).toBe(0);
  });

  it("14: a leader that is removed does not count itself, and leaves an election, unless it hands over", () => {
    const alone = groupOf({ rules: { checkQuorum: false, strictReconfigCheck: false } })
      .at(1, killOf(r3), remove(r1))
      .at(3);
    expect([alone.saved(1.1, 3), alone.voters]).toEqual([0, replicaIds(3)]);
    const pause = (command: Command) => groupOf().at(2, command).at(4).longestPause(2, 4);
    expect(pause(remove(r1))).toBeGreaterThan(millis(150));
    expect(pause({ kind: "removeReplica", replicaId: r1, handOver: true })).toBeLessThan(millis(150));
  });

  it("15: of two, a leader whose removal the other lacks has to lead again", () => {
    const group = groupOf({ replicas: 2 })
      .at(1, { kind: "cut", from: r1, to: r2 }, remove(r1))
      .at(2, { kind: "heal" })
      .at(5);
    const leaders = group.events.flatMap((event) =>
      event.source === "replica" && event.fact.kind === "becameLeader" ? [event.replicaId] : [],
    );
    expect([leaders, group.voters, group.broken]).toEqual([[r1, r1, r2], [r2], []]);
  });

  it.each([
    [{ preVote: false, checkQuorum: false }, true],
    [{ preVote: true, checkQuorum: false }, false],
    [{ preVote: false, checkQuorum: true }, false],
  ])("16: a removed replica that comes back with %o deposes leaders: %s", (rules, deposes) => {
    const group = groupOf({ rules }).at(1, killOf(r3)).at(2, remove(r3)).at(3, restart(r3)).at(8);
    expect(group.facts("becameLeader").length > 1).toBe(deposes);
    expect(group.lost).toBe(0);
  });

  it("20: a lost copy is rebuilt in three configurations, and no write waits", () => {
    const group = ofProducts().at(1, killOf(r3)).at(2, { kind: "replaceReplica", replicaId: r3 }).at(4);
    expect(group.facts("membersCommitted").map(({ configuration }) => configuration.members)).toEqual([
      { voters: [r1, r2, r3], learners: [r4] },
      { voters: [r1, r2, r3, r4], learners: [] },
      { voters: [r1, r2, r4], learners: [] },
    ]);
    expect(group.longestPause(2, 4)).toBeLessThan(millis(100));
    expect(group.broken).toEqual([]);
  });
});

describe("restarting all three", () => {
  /** The median of the writes that get no answer, and of the elections. */
  function cost(leaderLast: boolean, handOver: boolean) {
    const runs = Array.from({ length: cases(20, 3) }, (_, at) =>
      groupOf({ seed: at + 1 })
        .at(1, { kind: "restartAll", lasts: seconds(1), caughtUp: true, leaderLast, handOver })
        .at(6),
    );
    const median = (of: (group: GroupRun) => number) =>
      runs.map(of).sort((a, b) => a - b)[runs.length >> 1] ?? Number.NaN;
    return {
      unanswered: median((group) => group.facts("writeUnknown").length + group.facts("writeFailed").length),
      pause: median((group) => group.longestPause(1, 6)),
      elections: median((group) => group.facts("becameLeader").length - 1),
    };
  }

  it.runIf(everyCase)(
    "costs two elections in order, one with the leader last, and no pause to speak of after a handover",
    () => {
      const [inOrder, last, handed] = [cost(false, false), cost(true, false), cost(true, true)];
      expect([inOrder.elections >= 2, last.elections, handed.elections]).toEqual([true, 1, 1]);
      expect(last.pause).toBeGreaterThan(millis(150));
      expect([handed.unanswered, handed.pause < millis(150)]).toEqual([0, true]);
    },
  );
});
