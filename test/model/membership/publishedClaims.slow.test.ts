// Reproduces published claims about membership changes.
// Titles number the claims; test/real/results/published.md has the sources.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { majorityOf, type ReplicaId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { millis, seconds, toSeconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { type Command, createKillCommand } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";
import { isMajorityOf } from "../../../src/model/protocol/membership/membership.ts";
import { bytesOfDisk } from "../../../src/model/protocol/network/byteSizes.ts";
import { caseCount } from "../../support/cases.ts";
import type { CheckedRunOptions } from "../../support/checkedRuns.ts";
import {
  c1,
  c2,
  c3,
  growToFiveDuringPartition,
  MembershipRun,
  membershipTestConfig,
  partitionInto,
  r1,
  r2,
  r3,
  r4,
  r5,
  r6,
  runOverlappingRemovals,
} from "../../support/membershipScenarios.ts";

const groupOf = (parts: Partial<CheckedRunOptions> = {}) => new MembershipRun(membershipTestConfig(parts));
const ofProducts = (parts: Partial<CheckedRunOptions> = {}) =>
  new MembershipRun(
    membershipTestConfig({ ...parts, workload: { dataset: "products", ...parts.workload } }),
    datasetByName("products"),
  );

const ADD: Command = { kind: "addReplica" };
const ADD_VOTER: Command = { kind: "addReplica", voter: true };
const remove = (id: ReplicaId): Command => ({ kind: "removeReplica", replicaId: id });
const restart = (id: ReplicaId): Command => ({ kind: "restart", replicaId: id });
const limitBandwidth = (to: ReplicaId, bandwidth: number): Command => ({
  kind: "setLink",
  from: r1,
  to,
  quality: { ...DEFAULT_NETWORK.quality, bandwidth },
});

function runStory(story: typeof growToFiveDuringPartition, parts: Partial<CheckedRunOptions>): MembershipRun {
  const group = groupOf(parts);
  story(group.run);
  return group;
}

/** True if the two groups of voters have majorities that share no replica. */
function haveDisjointMajorities(one: readonly ReplicaId[], other: readonly ReplicaId[]): boolean {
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
  ] as const)(
    "1, 4: growing from three to five %s during a partition lets both sides acknowledge writes",
    (_, parts) => {
      const group = runStory(growToFiveDuringPartition, parts);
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
    },
  );

  it.each(["single", "joint"] as const)(
    "1, 7: the same partition loses nothing with %s changes",
    (membershipChange) => {
      for (const learnersFirst of [true, false]) {
        const group = runStory(growToFiveDuringPartition, { cluster: { membershipChange }, rules: { learnersFirst } });
        // The next leader can reach only two replicas, so it refuses to add voters directly.
        expect([group.lost, group.broken, group.voters]).toEqual([0, [], replicaIds(learnersFirst ? 5 : 3)]);
      }
    },
  );

  it("2, 19: majorities always meet when one voter changes, and not always when two do", () => {
    for (let count = 1; count <= 9; count += 1)
      expect(haveDisjointMajorities(replicaIds(count), replicaIds(count + 1))).toBe(false);
    expect(haveDisjointMajorities(replicaIds(3), replicaIds(5))).toBe(true);
    expect(haveDisjointMajorities([r1, r2], [r2, r3])).toBe(false);
    expect(haveDisjointMajorities(replicaIds(4), [r1, r2])).toBe(false);
  });

  it("3: the single-server change bug of 2015 loses writes only without commitBeforeChange", () => {
    const lost = (commitBeforeChange: boolean) =>
      [1, 2, 3, 4].map(
        (seed) => runStory(runOverlappingRemovals, { seed, replicas: 4, rules: { commitBeforeChange } }).lost,
      );
    expect(Math.max(...lost(false))).toBeGreaterThan(100);
    expect(lost(true)).toEqual([0, 0, 0, 0]);
  });

  it("4: a second change is written only when the first is committed", () => {
    const group = groupOf().at(1, ADD_VOTER, ADD_VOTER).at(3);
    const [first, second] = group.facts("membersWritten");
    expect(second?.when).toBeGreaterThanOrEqual(assertDefined(group.facts("membersCommitted")[0], "a commit").when);
    expect([first, second].map((one) => one?.configuration.members.voters.length)).toEqual([4, 5]);
  });

  it("5: a configuration takes effect when appended and is rolled back with its entry", () => {
    const group = groupOf()
      .at(1, ADD_VOTER, partitionInto([r1, r4], [r2, r3, c1, c2, c3]))
      .at(1.1, { kind: "cancelOrder" });
    const goesBy = () => group.run.state.replicas[0]?.status.members?.voters ?? replicaIds(3);
    expect(goesBy()).toEqual(replicaIds(4));
    group.at(3, { kind: "heal" }).at(4);
    expect(goesBy()).toEqual(replicaIds(3));
    expect(group.facts("membersUndone")).toHaveLength(1);
  });

  it("6: a learner grants its vote before it learns of its promotion", () => {
    const group = groupOf({ replicas: 2 }).at(1, ADD);
    while (group.facts("membersWritten").length < 2) group.run.step();
    group.run.command({ kind: "cut", from: r1, to: r3 });
    group.at(1.5, createKillCommand(r1));
    expect(group.run.state.replicas[2]?.status.members?.learners).toEqual([r3]);
    expect(group.at(3).facts("becameLeader").at(-1)?.votes).toEqual([r2, r3]);
  });

  it("7: from three to nine others, a decision takes two of the three and five of the nine", () => {
    const nine = Array.from({ length: 9 }, (_, at) => replicaId(at + 4));
    const saves = (dead: readonly ReplicaId[]) => {
      const group = groupOf({ cluster: { membershipChange: "joint" } }).at(1, { kind: "changeMembers", voters: nine });
      while (!group.facts("membersWritten").some(({ configuration }) => configuration.members.outgoing))
        group.run.step();
      for (const id of dead) group.run.command(createKillCommand(id));
      return group.at(4).saved(3, 4) > 0;
    };
    expect(saves([r3, ...nine.slice(5)])).toBe(true);
    expect(saves([r2, r3])).toBe(false);
    expect(saves(nine.slice(4))).toBe(false);
  });
});

describe("availability", () => {
  const BANDWIDTH = 200_000;

  it("8: adding an empty voter before a crash blocks writes until it catches up; adding a learner does not", () => {
    const after = (add: Command) =>
      ofProducts({ workload: { writesPerSecond: 20 } })
        .at(1, add, limitBandwidth(r4, BANDWIDTH))
        .at(1.1, createKillCommand(r3))
        .at(6);
    const voter = after(ADD_VOTER);
    const copy = bytesOfDisk({ ...assertDefined(voter.run.state.replicas[3], "r4").disk, entries: [] }) / BANDWIDTH;
    expect(toSeconds(voter.longestPause(1, 6)) / copy).toBeGreaterThan(0.85);
    expect(toSeconds(voter.longestPause(1, 6)) / copy).toBeLessThan(1.15);
    expect(after(ADD).longestPause(1, 6)).toBeLessThan(millis(150));
  });

  it("9: adding three empty voters in quick succession blocks writes without any crash", () => {
    const group = ofProducts({ workload: { writesPerSecond: 20 } });
    group.at(1, ADD_VOTER, ADD_VOTER, ADD_VOTER, ...[r4, r5, r6].map((id) => limitBandwidth(id, BANDWIDTH))).at(6);
    expect(group.longestPause(1, 6)).toBeGreaterThan(seconds(1));
    expect(group.voters).toEqual(replicaIds(6));
  });

  it("10: catch-up rounds shrink geometrically, unless the bandwidth is too low for the write rate", () => {
    const rounds = (bandwidth: number) =>
      ofProducts({ workload: { writesPerSecond: 20 } })
        .at(1, ADD, limitBandwidth(r4, bandwidth))
        .at(30)
        .facts("roundEnded");
    const wide = rounds(80_000);
    const [first = 0, second = 0, third = 0] = wide.map(({ took }) => took);
    expect(wide.at(-1)?.caughtUp).toBe(true);
    expect(second / first).toBeLessThan(0.6);
    expect(third / second / (second / first)).toBeCloseTo(1, 0);
    expect(rounds(25_000).filter(({ caughtUp }) => caughtUp)).toEqual([]);
  });

  it("10: a learner is not promoted after ten rounds that each take an election timeout or longer", () => {
    const far = { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: millis(200) } } as const;
    const group = groupOf().at(1, ADD, { kind: "setLink", from: r1, to: r4, quality: far }).at(8);
    expect(group.facts("roundEnded").map(({ number }) => number)).toEqual(replicaIds(10));
    expect(group.voters).toEqual(replicaIds(3));
  });

  it("11: etcd's partition examples block writes with a new voter, but never with a learner", () => {
    const saves = (add: Command, story: (group: MembershipRun) => MembershipRun, replicas = 3) => {
      const group = groupOf({ replicas, rules: { strictReconfigCheck: false } });
      const newcomer = replicaId(replicas + 1);
      // A new replica that rejects entries is never promoted.
      return (
        story(group.at(1, add, { kind: "refuseWrites", replicaId: newcomer }))
          .at(5)
          .saved(4, 5) > 0
      );
    };
    const stories = [
      (group: MembershipRun) => group.at(2, partitionInto([r4])),
      (group: MembershipRun) => group.at(2, partitionInto([r3, r4])),
      (group: MembershipRun) => group.at(1, partitionInto([r3]), createKillCommand(r4)),
    ];
    const never = (group: MembershipRun) => group.at(1, createKillCommand(r2));
    expect([...stories.map((story) => saves(ADD_VOTER, story)), saves(ADD_VOTER, never, 1)]).toEqual([
      true,
      false,
      false,
      false,
    ]);
    expect([...stories.map((story) => saves(ADD, story)), saves(ADD, never, 1)]).toEqual([true, true, true, true]);
  });

  it("12: with one replica down, adding a dead voter is rejected or irreversible, but adding a learner can be cancelled", () => {
    const after = (add: Command, strictReconfigCheck: boolean) =>
      groupOf({ rules: { strictReconfigCheck } })
        .at(1, createKillCommand(r3))
        .at(2, add, createKillCommand(r4))
        .at(3, { kind: "cancelOrder" })
        .at(5);
    const refused = after(ADD_VOTER, true);
    expect(refused.facts("changeRefused")).toMatchObject([{ voters: 4, needed: 3, answering: 2 }]);
    expect(refused.longestPause(2, 5)).toBeLessThan(millis(100));
    expect(after(ADD_VOTER, false).saved(2.1, 5)).toBe(0);
    const learner = after(ADD, false);
    expect([learner.longestPause(2, 5) < millis(100), learner.run.state.group?.departed]).toEqual([true, [r4]]);
  });

  it("12: a fourth voter that never started can be removed after a death only where changes count once written", () => {
    const saves = (changeCounts: "written" | "committed") =>
      groupOf({ cluster: { changeCounts }, rules: { checkQuorum: false } })
        .at(1, ADD_VOTER, createKillCommand(r4))
        .at(2, createKillCommand(r3))
        .at(3, remove(r4))
        .at(5);
    expect([saves("written").saved(2.1, 3), saves("committed").saved(2.1, 5)]).toEqual([0, 0]);
    expect(saves("written").saved(4, 5)).toBeGreaterThan(35);
    expect(saves("committed").at(5, restart(r3)).at(7).voters).toEqual(replicaIds(3));
  });

  it("13: adding before removing tolerates a crash at every step; removing first does not", () => {
    const group = groupOf().at(1, { kind: "replaceReplica", replicaId: r3 }).at(3);
    const sizes = group.facts("membersCommitted").map(({ configuration }) => configuration.members.voters.length);
    expect(sizes.map((size) => size - majorityOf(size))).toEqual([1, 1, 1]);
    expect(groupOf().at(1, remove(r3)).at(2, createKillCommand(r2)).at(4).saved(2.1, 4)).toBe(0);
  });

  it("14: a leader being removed does not count itself, and causes an election timeout unless it hands over", () => {
    const alone = groupOf({ rules: { checkQuorum: false, strictReconfigCheck: false } })
      .at(1, createKillCommand(r3), remove(r1))
      .at(3);
    expect([alone.saved(1.1, 3), alone.voters]).toEqual([0, replicaIds(3)]);
    const pause = (command: Command) => groupOf().at(2, command).at(4).longestPause(2, 4);
    expect(pause(remove(r1))).toBeGreaterThan(millis(150));
    expect(pause({ kind: "removeReplica", replicaId: r1, handOver: true })).toBeLessThan(millis(150));
  });

  it("15: with two replicas, a leader must be re-elected to replicate its own removal", () => {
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
    const group = groupOf({ rules }).at(1, createKillCommand(r3)).at(2, remove(r3)).at(3, restart(r3)).at(8);
    expect(group.facts("becameLeader").length > 1).toBe(deposes);
    expect(group.lost).toBe(0);
  });

  it("20: a dead replica is replaced in three configurations without blocking writes", () => {
    const group = ofProducts().at(1, createKillCommand(r3)).at(2, { kind: "replaceReplica", replicaId: r3 }).at(4);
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
    const runs = Array.from({ length: caseCount(20, 3) }, (_, at) =>
      groupOf({ seed: at + 1 })
        .at(1, { kind: "restartAll", lasts: seconds(1), caughtUp: true, leaderLast, handOver })
        .at(6),
    );
    const median = (of: (group: MembershipRun) => number) =>
      runs.map(of).sort((a, b) => a - b)[runs.length >> 1] ?? Number.NaN;
    return {
      unanswered: median((group) => group.facts("writeUnknown").length + group.facts("writeFailed").length),
      pause: median((group) => group.longestPause(1, 6)),
      elections: median((group) => group.facts("becameLeader").length - 1),
    };
  }

  it("costs two elections in order, one with the leader last, and no pause to speak of after a handover", () => {
    const [inOrder, last, handed] = [cost(false, false), cost(true, false), cost(true, true)];
    expect([inOrder.elections >= 2, last.elections, handed.elections]).toEqual([true, 1, 1]);
    expect(last.pause).toBeGreaterThan(millis(150));
    expect([handed.unanswered, handed.pause < millis(150)]).toEqual([0, true]);
  });
});
