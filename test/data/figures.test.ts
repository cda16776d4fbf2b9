// Runs each textbook figure, and checks its point and every change that its description suggests.
import { describe, expect, it } from "vitest";
import { millis, seconds, ZERO } from "../../src/base/units.ts";
import { figureNames, findFigure } from "../../src/data/figures/figures.ts";
import { catalogEntries } from "../../src/data/lessons/catalog.ts";
import { findLessonFile } from "../../src/data/lessons/lessonIndex.ts";
import { getPrice } from "../../src/model/observers/following/versionRecords.ts";
import type { ItemVersion } from "../../src/model/protocol/following/followedItem.ts";
import { selectVerdict } from "../../src/view/narration/guarantees/verdictText.ts";
import { selectStory } from "../../src/view/narration/selectStory.ts";
import { listTerms } from "../../src/view/ui/views/logs/logTerms.ts";
import { compileTestScenario, runBuiltIn } from "../cli/scenarioHelpers.ts";
import { readBuiltInFile } from "../support/builtInScenarios.ts";
import { startWalk } from "../support/itemWalk.ts";
import { startStepWalk } from "../support/stepWalk.ts";

const [OLD, NEW, OTHER] = [199, 158.9, 208.9];

const toPrices = (versions: readonly ItemVersion[]) => versions.map(({ payload }) => (getPrice(payload) ?? 0) / 100);

/** Steps through a figure to its end. `change` is what the user does at the first step. */
async function play(name: string, ...change: object[]) {
  const file = readBuiltInFile(name);
  const actions = [...(file.actions ?? []), ...change.map((action) => ({ at: "1001ms", ...action }))];
  const walk = await startWalk({ ...file, actions }, file.view?.item, seconds(1));
  const copies = () => walk.item.copies.map(({ applied, logged }) => toPrices([...logged, ...applied]));
  const captions = [];
  let copiesWhenAcknowledged: number[][] | undefined;
  while (await walk.step()) {
    captions.push(walk.caption);
    if (walk.item.operations[0]?.outcome === "acknowledged") copiesWhenAcknowledged ??= copies();
  }
  const { operations } = walk.item;
  return {
    verdict: selectVerdict(walk.store.getState()).label,
    story: captions.join("\n"),
    ending: walk.caption,
    reads: operations.filter((read) => read.kind === "read").map(({ versions }) => toPrices(versions)),
    writes: operations.filter((write) => write.kind === "write").map(({ outcome, fate }) => [outcome, fate]),
    holders: copiesWhenAcknowledged?.map((prices) => prices.includes(NEW)),
    copies: copies(),
  };
}

/** The terms in each log at each of `times`, in milliseconds. */
async function readLogs(name: string, ...times: number[]) {
  const walk = await startStepWalk(readBuiltInFile(name), 0, ZERO);
  const logs = [];
  for (const time of times) {
    await walk.session.runTo(millis(time));
    await walk.look();
    logs.push(walk.frame.replicas.map((replica) => listTerms(replica).join(" ")));
  }
  return logs;
}

describe("every textbook figure", () => {
  it("is in the catalogue", () => {
    const listed = catalogEntries.filter(({ kind }) => kind === "figure").map(({ name }) => name);
    expect(listed.toSorted()).toEqual(figureNames.toSorted());
    expect(listed.length).toBeGreaterThanOrEqual(12);
  });

  it.each(figureNames)("%s opens paused in a view, cites a source and runs without a warning", (name) => {
    const { title, view, warnings } = compileTestScenario(readBuiltInFile(name));
    expect(title).toBe(catalogEntries.find((entry) => entry.name === name)?.title);
    expect(view.initial).toMatchObject({ isPaused: true, picture: view.initial?.item ? "spacetime" : "logs" });
    expect(findFigure(name)?.sources).toMatch(/^(DDIA, chapter \d+ \(1st edition\)|Raft paper, Figure \d)/);
    expect(warnings).toEqual([]);
    expect(runBuiltIn(name).exitCode).toBe(0);
  });
});

describe("the figures with a leader", () => {
  it("waits for one follower, and for both or neither in another mode", async () => {
    expect(await play("figure-followers")).toMatchObject({
      holders: [true, true, false],
      copies: [[NEW], [NEW], [NEW]],
    });
    expect((await play("figure-followers", { do: "setMode", mode: "sync" })).holders).toEqual([true, true, true]);
    expect((await play("figure-followers", { do: "setMode", mode: "async" })).story).toContain("waits for no other");
  });

  it("misses the client's own write, but not under the session policy", async () => {
    const { reads, story } = await play("figure-read-your-writes");
    expect(reads).toEqual([[OLD]]);
    expect(story).toContain("c1 read €199 from r3, missing its own write.");
    expect((await play("figure-read-your-writes", { do: "setPolicy", readPolicy: "session" })).reads).toEqual([[NEW]]);
  });

  it("reads the new price and then the old one, but not under the monotonic policy", async () => {
    const { reads, story } = await play("figure-monotonic-reads");
    expect(reads).toEqual([[NEW], [OLD]]);
    expect(story).toContain("c2 had already read €158.90, so its reads are not monotonic.");
    const changed = await play("figure-monotonic-reads", { do: "setPolicy", readPolicy: "monotonic" });
    expect(changed.reads).toEqual([[NEW], [NEW]]);
  });

  it("loses an acknowledged write in a failover, but acknowledges nothing with a quorum", async () => {
    expect(await play("figure-failover")).toMatchObject({ writes: [["acknowledged", "lost"]], reads: [[OLD]] });
    const { writes } = await play("figure-failover", { do: "setMode", mode: "quorum" });
    expect(writes).toEqual([["unknown", "rolledBack"]]);
  });
});

describe("the leaderless figures", () => {
  it("reads the new price from the one replica in both quorums, but not with R = 1", async () => {
    const { holders, reads, story } = await play("figure-quorums");
    expect({ holders, reads }).toEqual({ holders: [true, true, false], reads: [[NEW]] });
    expect(story).toMatch(/r1 is down\.\nr2 answers r3 with €158\.90/);
    expect((await play("figure-quorums", { do: "setQuorum", readQuorum: 1 })).reads).toEqual([[OLD]]);
  });

  it("repairs r3 by a read, and by nothing else", async () => {
    expect((await play("figure-read-repair")).copies).toEqual([[NEW], [NEW], [NEW]]);
    const { copies } = await play("figure-read-repair", { do: "setLeaderless", readRepair: "off" });
    expect(copies).toEqual([[NEW], [NEW], [OLD]]);
  });

  it("is not linearizable despite overlapping quorums, unless read repair blocks", async () => {
    const { reads, story } = await play("figure-linearizability");
    expect(reads).toEqual([[NEW], [OLD]]);
    expect(story).toContain("c2 had already read €158.90, so the reads are not linearizable.");
    expect(runBuiltIn("figure-linearizability").report.verdicts.Linearizability).toMatchObject({
      holds: false,
      count: 1,
    });
    const changed = await play("figure-linearizability", { do: "setLeaderless", readRepair: "blocking" });
    expect(changed.reads).toEqual([[NEW], [NEW]]);
    expect(changed.story).toContain("The read has waited for its repair, which r2 has now confirmed.");
    expect(changed.story).toContain("This reply confirms a read repair, so it counts for no write.");
    expect(changed.story).not.toContain("back in time");
  });

  it("acknowledges two concurrent writes, and keeps only the later timestamp", async () => {
    const { writes, copies, story, verdict } = await play("figure-last-write-wins");
    expect(writes.map(([outcome]) => outcome)).toEqual(["acknowledged", "acknowledged"]);
    expect(copies).toEqual([[OTHER], [OTHER], [OTHER]]);
    expect(story).toContain("r3 keeps €208.90 instead of €158.90.");
    expect(verdict).toBe("concurrent write discarded");
  });

  it.each([
    ["c2", "r2", "2 writes, nothing lost", false],
    ["c2", "r3", "concurrent write discarded", true],
    ["c1", "r3", "2 writes, nothing lost", false],
  ])(
    "calls %s's later write through %s concurrent only if neither knew the first",
    async (client, to, label, isWarned) => {
      const { verdict, ending } = await play(
        "figure-quorums",
        { at: "1250ms", do: "restart", replica: "r1" },
        { at: "1300ms", do: "write", client, id: "p-043", draft: 2, to },
      );
      expect([verdict, ending.includes("c1 is never told.")]).toEqual([label, isWarned]);
    },
  );

  it("says so if no client can reach a replica", async () => {
    const actions = [
      {
        at: "1s",
        do: "partition",
        groups: [
          ["c1", "c2"],
          ["r1", "r2", "r3"],
        ],
      },
    ];
    const { store } = await startWalk({ ...readBuiltInFile("figure-quorums"), actions });
    expect(selectStory(store.getState()).reason).toBe("No client can reach any replica.");
  });

  it("names the newest earlier write as the winner against a write with a slow clock", async () => {
    const write = { do: "write", id: "p-043", draft: 0 };
    const slowWrite = [
      { at: "2s", do: "clock", replica: "r2", offset: "-2s" },
      { at: "2100ms", ...write, to: "r2" },
    ];
    const { story } = await play("figure-last-write-wins", ...slowWrite);
    expect(story.split("\n").findLast((caption) => caption.includes("has won against"))).toContain("€208.90 has won");
  });

  it("returns two siblings, which the next write replaces", async () => {
    expect(await play("figure-siblings")).toMatchObject({ reads: [[OTHER, NEW]], copies: [[NEW], [NEW], [NEW]] });
  });

  it("acknowledges a write through a stand-in, which a quorum read misses until the hints arrive", async () => {
    expect(await play("figure-sloppy-quorum")).toMatchObject({
      writes: [["acknowledged", "everywhere"]],
      holders: [true, false, false],
      reads: [[OLD], [NEW]],
    });
  });
});

describe("Raft's figures", () => {
  it("makes all logs of Figure 7 equal to the leader's", async () => {
    expect(await readLogs("figure-raft-7", 1_000)).toEqual([Array(7).fill("1 1 1 4 4 5 5 6 6 6 8")]);
    expect(runBuiltIn("figure-raft-7").report.replicas.r1?.role).toBe("leader");
  });

  it("passes through (a) to (d) of Figure 8, and overwrites a committed entry only without the commit rule", async () => {
    expect(await readLogs("figure-raft-8", 5, 140, 320, 1_000)).toEqual([
      ["1 2", "1 2", "1", "1", "1"],
      ["1 2", "1 2", "1", "1", "1 3"],
      ["1 2 4", "1 2", "1 2", "1 2", "1 3"],
      Array(5).fill("1 3 5"),
    ]);
    const { report } = runBuiltIn("figure-raft-8", { cluster: { rules: { commitCurrentTermOnly: false } } });
    expect(report.verdicts.LeaderCompleteness?.count).toBeGreaterThan(0);
  });

  it("commits the old entry in (e), after which r5 cannot win", async () => {
    const { r2, r5 } = runBuiltIn("figure-raft-8e").report.replicas;
    expect(await readLogs("figure-raft-8e", 1_000)).toEqual([["1 2 4", "1 2 4", "1 2 4", "1", "1 3"]]);
    expect(r2?.commitIndex).toBe(3);
    expect(r5).toMatchObject({ role: "candidate", term: 5 });
  });
});

describe("a scenario's initial view", () => {
  const compile = (changes: object) => compileTestScenario({ ...readBuiltInFile("figure-followers"), ...changes });

  it("warns about an item that does not exist", () => {
    expect(compile({ view: { item: "p-43" } }).warnings).toEqual([
      'view.item: "p-43" is neither in the dataset nor written by an action. Use the id of an item.',
    ]);
    expect(compile({ view: { item: "p-001" } }).warnings).toEqual([]);
  });

  it("warns that a lesson chooses its own views", () => {
    const lesson = Object.assign({}, findLessonFile("one-write"), { view: { picture: "logs" } });
    expect(compileTestScenario(lesson).warnings).toEqual([expect.stringMatching(/^view\.picture: has no effect/)]);
  });

  it("refuses an unknown picture, and names the known ones", () => {
    expect(() => compile({ view: { picture: "log" } })).toThrow(/view\.picture.*"logs"/);
  });
});
