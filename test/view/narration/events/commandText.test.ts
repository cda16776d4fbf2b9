// The descriptions of commands that need details from the run. The events come from a real session.
import { expect, it } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import { describeEvent } from "../../../../src/view/narration/events/eventText.ts";
import { readBuiltInFile } from "../../../support/builtInScenarios.ts";
import { startWalk } from "../../../support/itemWalk.ts";

async function describeCommands(scenario: object) {
  const { store } = await startWalk(scenario, "p-043", seconds(2));
  const commands = store.getState().eventFeed.filter(({ fact }) => fact.kind === "commandDone");
  return commands.map((event) => describeEvent(event, { leaderships: [] }));
}

it("names the sender and the receiver of a delayed message", async () => {
  const sentences = await describeCommands(readBuiltInFile("figure-linearizability"));
  expect(sentences.filter((sentence) => sentence.includes("delayed"))).toEqual([
    "You delayed a message from r1 to r2 by 250 ms",
    "You delayed a message from r1 to r3 by 250 ms",
  ]);
});

it.each([
  [{ readRepair: "blocking" }, "From now on, reads wait for read repair"],
  [{ sloppyQuorum: false }, "From now on, stand-ins no longer count towards W and R"],
  [
    { readRepair: "blocking", conflictRule: "siblings" },
    "From now on, both versions are kept and reads wait for read repair",
  ],
  [{ bootstrap: false, readRepair: "blocking" }, "From now on, reads wait for read repair"],
  [{ antiEntropy: true, antiEntropyInterval: "2s" }, "From now on, anti-entropy runs every 2 s"],
  [
    { maxHints: 5, sloppyQuorum: false },
    "From now on, stand-ins no longer count towards W and R and “maxHints” has a new value",
  ],
  [{ sloppyQuorum: true }, expect.stringMatching(/^From now on, the later timestamp wins, .* count all regions$/)],
])("names only the leaderless settings that change: %j", async (change, sentence) => {
  const actions = [{ at: "1s", do: "setLeaderless", ...change }];
  expect(await describeCommands({ ...readBuiltInFile("figure-sloppy-quorum"), actions })).toEqual([sentence]);
});
