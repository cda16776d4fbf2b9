/** Random changes of members in any host: the history of one thread, also after travel and a branch across them. */
import { expect, it, onTestFinished } from "vitest";
import { present } from "../../src/base/assert.ts";
import { after, micros, seconds, ZERO } from "../../src/base/units.ts";
import { MODEL_VERSION } from "../../src/model/protocol/config.ts";
import { NO_HOLDINGS_KNOWN } from "../../src/model/protocol/holdings.ts";
import { changingConfig, changingRun } from "../support/changingMembers.ts";
import { hashesInOneThread } from "./histories.ts";
import { expectReplayable, type Subject, type SubjectOptions } from "./session.contract.ts";

/** Tries the seeds from 1 to `count` in sessions that `create` makes. */
export function itFollowsChanges(create: (options: SubjectOptions) => Promise<Subject>, count: number): void {
  it.each(Array.from({ length: count }, (_, at) => at + 1))(
    "follows random changes of members, seed %i",
    async (seed) => {
      const { commands } = changingRun(seed, 8).run.state;
      const inputs = { modelVersion: MODEL_VERSION, config: changingConfig(seed), commands };
      const end = after(present(commands.at(-2), "the last mending").at, seconds(0.5));
      const middle = micros(Math.floor(end / 2));
      const [there, atEnd] = hashesInOneThread({ name: "changes", inputs, comparedAt: [middle, end] }, "event");
      const subject = await create({ lookahead: true });
      onTestFinished(() => subject.close());
      const { session } = subject;
      await session.pause();
      await session.open(inputs, ZERO);
      await session.runTo(end);
      expect(await session.ask("hashNow")).toEqual(atEnd);
      const { replicas, failure } = await session.pull();
      expect([failure, subject.machines()]).toEqual([undefined, replicas.filter(({ alive }) => alive).length]);
      await session.ask("holdings", NO_HOLDINGS_KNOWN);
      await session.seek(middle);
      expect(await session.ask("hashNow")).toEqual(there);
      expect(await session.command({ kind: "addReplica" })).toMatchObject({ taken: true });
      await session.runTo(after(middle, seconds(0.4)));
      await expectReplayable(session);
    },
  );
}
