/**
 * Checks that a host matches the single-threaded run through random membership changes, including after seeking and
 * branching.
 */
import { expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { addTime, micros, seconds, ZERO } from "../../src/base/units.ts";
import { INITIAL_HOLDINGS_CURSOR } from "../../src/model/protocol/replication/replicaContents.ts";
import { randomMembershipConfig, runMembershipFuzz } from "../support/membershipFuzzer.ts";
import { computeReferenceHashes } from "./referenceRuns.ts";
import { expectReplayable, type SessionFixture, type SessionFixtureOptions } from "./session.contract.ts";

/** Tries the seeds from 1 to `count` in sessions that `create` makes. */
export function testMembershipChanges(
  create: (options: SessionFixtureOptions) => Promise<SessionFixture>,
  count: number,
): void {
  it.each(Array.from({ length: count }, (_, at) => at + 1))(
    "matches the reference run through random membership changes, seed %i",
    async (seed) => {
      const { commands } = runMembershipFuzz(seed, 8).run.state;
      const inputs = { config: randomMembershipConfig(seed), commands };
      const end = addTime(assertDefined(commands.at(-2), "the last repair").at, seconds(0.5));
      const middle = micros(Math.floor(end / 2));
      const [there, atEnd] = computeReferenceHashes({ name: "changes", inputs, comparedAt: [middle, end] }, "event");
      const subject = await create({ lookahead: true });
      onTestFinished(() => subject.close());
      const { session } = subject;
      await session.pause();
      await session.open(inputs, ZERO);
      await session.runTo(end);
      expect(await session.query("hashNow")).toEqual(atEnd);
      const { replicas, runError } = await session.pull();
      expect([runError, subject.machines()]).toEqual([undefined, replicas.filter(({ alive }) => alive).length]);
      await session.query("holdings", INITIAL_HOLDINGS_CURSOR);
      await session.seek(middle);
      expect(await session.query("hashNow")).toEqual(there);
      expect(await session.command({ kind: "addReplica" })).toMatchObject({ isAccepted: true });
      await session.runTo(addTime(middle, seconds(0.4)));
      await expectReplayable(session);
    },
  );
}
