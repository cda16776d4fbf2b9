// Compares the pauses in writes during membership changes with measurements of etcd.
import { describe, expect, it } from "vitest";
import { seconds, toMillis } from "../../../src/base/units.ts";
import { type Command, createKillCommand } from "../../../src/model/protocol/commands.ts";
import { isLongSuite } from "../../support/cases.ts";
import { r1, r2, r3 } from "../../support/membershipScenarios.ts";
import { likeEtcd } from "./etcdHelpers.ts";

/** The median of the longest time without a write, in milliseconds, after a command in the fourth second. */
function pauseAfter(command: Command, ...before: readonly Command[]): number {
  const pauses = Array.from({ length: 21 }, (_, at) =>
    likeEtcd(at + 1)
      .at(1, ...before)
      .at(4, command)
      .at(9)
      .longestPause(4, 9),
  );
  return toMillis(pauses.sort((a, b) => a - b)[pauses.length >> 1] ?? seconds(9));
}

describe("as in etcd", () => {
  it.runIf(isLongSuite)(
    "no write waits for a learner, for the removal of a follower, or for the replacement of a dead one",
    () => {
      expect(pauseAfter({ kind: "addReplica" })).toBeLessThan(100);
      expect(pauseAfter({ kind: "removeReplica", replicaId: r2 })).toBeLessThan(100);
      expect(pauseAfter({ kind: "replaceReplica", replicaId: r3 }, createKillCommand(r3))).toBeLessThan(100);
    },
  );

  it("writes pause within 25% of 1,181 to 1,486 ms on removing the leader, or 245 to 260 ms with a handover", () => {
    const removed = pauseAfter({ kind: "removeReplica", replicaId: r1 });
    expect(removed).toBeGreaterThan(0.75 * 1_181);
    expect(removed).toBeLessThan(1.25 * 1_486);
    const handed = pauseAfter({ kind: "removeReplica", replicaId: r1, handOver: true });
    expect(handed).toBeGreaterThan(0.75 * 245);
    expect(handed).toBeLessThan(1.25 * 260);
  });
});
