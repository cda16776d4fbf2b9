// Acts out the figures of a Raft lecture step by step, and reads the captions.
import { expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { addTime, millis, seconds } from "../../../../src/base/units.ts";
import { cut, start, to, write } from "./stepStoryHelpers.ts";

it("explains a vote that was split on purpose", async () => {
  const walk = await start();
  await walk.wait(30);
  await walk.give(to("crash", 1), to("timeOut", 2), to("timeOut", 3));
  await walk.stepUntil(/r3 has timed out/);
  expect(await walk.stepUntil(/wins/)).toMatchInlineSnapshot(`
    [
      "r2 refuses r3, because it voted for itself in term 2. A replica votes once in each term. If no candidate gets a majority, the vote is split.",
      "r3 refuses r2, because it voted for itself in term 2. A replica votes once in each term. If no candidate gets a majority, the vote is split.",
      "r3 receives r2's refusal. The vote is split: every running replica has voted for itself. Nobody leads until a new election.",
      "r2 receives r3's refusal. The vote is split: every running replica has voted for itself. Nobody leads until a new election.",
      "r3 has timed out, and asks for votes. The vote was split in term 2. Random timeouts usually let one candidate start first.",
      "r2 has timed out, and asks for votes. The vote was split in term 2. Random timeouts usually let one candidate start first.",
      "r2 refuses r3, because it voted for itself in term 3. A replica votes once in each term. If no candidate gets a majority, the vote is split.",
      "r3 refuses r2, because it voted for itself in term 3. A replica votes once in each term. If no candidate gets a majority, the vote is split.",
      "r3 receives r2's refusal. The vote is split: every running replica has voted for itself. Nobody leads until a new election.",
      "r2 receives r3's refusal. The vote is split: every running replica has voted for itself. Nobody leads until a new election.",
      "r3 has timed out, and asks for votes. 2 elections have failed, the last by a split vote. Random timeouts usually let one candidate start first.",
      "r2 votes for r3 in term 4. Their last terms are equal, and r3's log is no shorter than r2's. r2 adopts term 4 and ends its own election.",
      "r3 wins term 4, and becomes the leader. It has the votes of r2 and r3. It begins the term with entry 2, a no-op. r1 is down.",
    ]
  `);
});

it.each([
  [false, /r1 commits its log up to entry 2.*the rule against that is off/, ["LeaderCompleteness"]],
  [true, /r1 learns that r\d has entry 2. It counts copies on r1, r2 and r3. An entry of term 1 commits only/, []],
])("acts out figure 8 of the Raft paper (commit rule: %s)", async (isOn, onMajority, violated) => {
  const walk = await start({
    replicas: 5,
    entriesPerMessage: 1,
    electionTimeout: ["5s", "9s"],
    rules: { commitCurrentTermOnly: isOn },
  });
  await walk.give(cut(1, 3), cut(1, 4), cut(1, 5), write);
  await walk.stepUntil(/r2 stores entry 2/);
  await walk.give(to("crash", 1), { kind: "heal" }, to("timeOut", 5));
  await walk.stepUntil(/r5 wins term 2/);
  await walk.give({ kind: "partition", groups: [[replicaId(5)]] }, to("crash", 5), to("restart", 1), cut(1, 4));
  await walk.give(to("timeOut", 1), to("timeOut", 1));
  await walk.stepUntil(onMajority);
  await walk.give(cut(1, 3), to("crash", 1), { kind: "heal" }, to("restart", 5), to("timeOut", 5), to("timeOut", 5));
  await walk.stepUntil(/r3 replaces its entry 2 with r5's entry 2/);
  const broken = walk.store
    .getState()
    .eventFeed.flatMap(({ fact }) => (fact.kind === "verdictBroken" ? fact.name : []));
  expect(broken.filter((name) => name === "LeaderCompleteness")).toEqual(violated);
});

it("drops the caption after a command, and says when nothing is left", async () => {
  const walk = await start();
  await walk.step();
  await walk.give(to("crash", 1), to("crash", 2), to("crash", 3));
  expect(walk.story).toBeUndefined();
  expect(await walk.step()).toBe(false);
  expect(walk.frame.stepOutcome?.isAtEnd).toBe(true);
  await walk.give(to("restart", 1));
  expect(await walk.step()).toBe(true);
});

it("steps in a long run, and stays within a lesson's limit", async () => {
  const walk = await start();
  await walk.session.seek(seconds(120));
  await walk.step();
  const { runHash, virtualNow } = walk.frame;
  await walk.step("back");
  await walk.step();
  expect(walk.frame.runHash).toBe(runHash);
  const limit = addTime(virtualNow, millis(0.01));
  await walk.session.holdAt(limit);
  await walk.step();
  expect(walk.frame.virtualNow).toBe(limit);
});
