import { describe, expect, it } from "vitest";
import { replicaIds } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { memberEntries } from "../../../src/view/page/memberEntries.ts";
import { plainFacts } from "../../../src/view/store/applyFrame.ts";
import { configForNewRun, crowdProblem } from "../../../src/view/store/roster.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { groupConfig, r1, r2, r3 } from "../../support/memberStories.ts";
import { monitored } from "../../support/monitored.ts";
import { pictureOf } from "../../support/storyClaims.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

/** The facts of a group of three, a second after the last of these commands. */
function factsAfter(...commands: readonly Command[]) {
  const run = monitored(new InlineRun(groupConfig({ workload: { writesPerSecond: 2 } }), tinyDataset));
  for (const command of commands) {
    run.command(command);
    run.runFor(seconds(1));
  }
  return plainFacts(createViewStore().getState(), pictureOf(run));
}

describe("after changes of members", () => {
  it("the facts have the present replicas and the N and W of now, and a new run has those of the beginning", () => {
    const facts = factsAfter({ kind: "replaceReplica", replicaId: r2 }, { kind: "addReplica" });
    expect(facts.replicas.map(({ replicaId }) => replicaId)).toEqual([1, 3, 4, 5]);
    expect(facts.config?.cluster).toMatchObject({ replicaCount: 4, writeQuorum: 3 });
    expect(configForNewRun(facts)?.cluster).toMatchObject({ replicaCount: 3, writeQuorum: 2 });
  });

  it("a menu says the cost of each change, and offers a survivor to go on alone", () => {
    const entriesOf = (facts: ReturnType<typeof factsAfter>) =>
      facts.replicas.filter(({ replicaId }) => replicaId === r1).flatMap((one) => memberEntries(one, facts));
    const oneDead = entriesOf(factsAfter({ kind: "crash", replicaId: r3 }));
    expect(oneDead.slice(0, 2).map(({ name, note }) => [name, note])).toEqual([
      ["Replace r1", "Of three, two must answer. None may die, as now."],
      ["Hand over, then remove", "Of two, two must answer. Only one would be up."],
    ]);
    const twoDead = entriesOf(factsAfter({ kind: "crash", replicaId: r3 }, { kind: "crash", replicaId: r2 }));
    expect(twoDead[0]?.name).toBe("Go on with r1 alone");
  });
});

it("the page takes nine members, and does not count those that are removed", () => {
  const nine = replicaIds(9).map((replicaId) => ({ replicaId }));
  expect(crowdProblem(nine, { kind: "addReplica" })).toBe("The page takes 9 servers at a time. Remove one first.");
  expect(crowdProblem(nine, { kind: "removeReplica", replicaId: r1 })).toBeUndefined();
  expect(
    crowdProblem([{ replicaId: r1, membership: "removed" }, ...nine.slice(1)], { kind: "addReplica" }),
  ).toBeUndefined();
  expect(crowdProblem(nine.slice(0, 3), { kind: "changeMembers", voters: replicaIds(10) })).toBeDefined();
});
