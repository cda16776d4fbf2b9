// Tests puzzles on a headless page: move limits, outcomes, links and reloads.

import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { readLink } from "../../../../../src/data/link/link.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../../src/data/link/runDocument.ts";
import { contentFromLink } from "../../../../../src/data/link/sharing.ts";
import { findPuzzleFile, puzzleNames } from "../../../../../src/data/puzzles/puzzles.ts";
import { createKillCommand } from "../../../../../src/model/protocol/commands.ts";
import { dispatchCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import { setReplicationMode } from "../../../../../src/view/controllers/replication/replicationMode.ts";
import { endScript } from "../../../../../src/view/controllers/runLifecycle.ts";
import { parseScenarioRun } from "../../../../../src/view/ui/files/scenarios/scenarioFiles.ts";
import { openFile } from "../../../../../src/view/ui/shell/share/openFile.ts";
import { parseUrlQuery } from "../../../../../src/view/ui/shell/share/urlQuery.ts";
import { toInitialRunContent } from "../../../../../src/view/ui/teaching/lessons/lessonSerialization.ts";
import { buildPuzzleLink, deserializePuzzle } from "../../../../../src/view/ui/teaching/puzzle/puzzleLoading.ts";
import { formatGoalMetric } from "../../../../../src/view/ui/teaching/puzzle/puzzleText.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
import { followed, opened, puzzle, r1, r2 } from "./attemptsHelpers.ts";

it.each(puzzleNames)("%s opens without its solution, by name and as a file", (name) => {
  const { inputs, at } = puzzle(name);
  expect(inputs.commands.filter((timed) => timed.at === at || timed.script !== true)).toEqual([]);
  expect(parseScenarioRun(JSON.stringify(findPuzzleFile(name)), "mine.json")).toMatchObject({
    inputs,
    puzzle: puzzle(name).puzzle,
  });
});

it("starts paused when its file is dropped on a playing run", async () => {
  const page = await createHeadlessPage();
  await page.session.play();
  await openFile(page, new File([JSON.stringify(findPuzzleFile("one-cut"))], "mine.json"));
  await followed(page).stands("waiting", 0);
  expect(await page.session.pull()).toMatchObject({ virtualNow: seconds(2), isPlaying: false, disconnectedLinks: [] });
});

it("explains that the wrong replica answered the search", async () => {
  const { page, session, stands, why } = await opened("find-the-shoe");
  await dispatchCommand(page, { kind: "setPolicy", readPolicy: "leader", stalenessBound: seconds(1) });
  await stands("waiting", 1);
  await session.seek(seconds(60));
  await stands("missed", 1);
  expect(why()).toBe("r1 answered the search instead of r3.");
});

it("rejects moves before the start or at the end, and changes that need a new run", async () => {
  const { page, session, scenario, notice } = await opened("save-the-order");
  await session.seek(seconds(1));
  await dispatchCommand(page, createKillCommand(r1));
  expect(notice()).toMatch(/^The puzzle begins at 2\.000 s/);
  await session.seek(seconds(3));
  for (const change of [() => setReplicationMode(page, "leaderless"), () => endScript(page)]) {
    page.store.getState().dismissNotice();
    await change();
    expect(notice()).toBe("That would start a new run, which is not allowed in a puzzle.");
  }
  await session.seek(seconds(8));
  await dispatchCommand(page, createKillCommand(r2));
  expect(notice()).toMatch(/^Time is up/);
  expect((await session.inputs()).inputs).toEqual(scenario.inputs);
});

it("recognises a built-in puzzle that an earlier release saved, but not one with another seed", () => {
  const own = puzzle("save-the-order");
  const { config } = own.inputs;
  const addressWith = (change: object) =>
    buildPuzzleLink({ ...own, inputs: { ...own.inputs, config: { ...config, ...change } } });
  const saved = JSON.parse(serializeRunDocument({ ...toInitialRunContent(own), puzzle: own.puzzle }));
  saved.run.cluster = { ...saved.run.cluster, recovery: "waitForLeader", wipedLeader: "stalls" };
  const upgraded = parseRunDocument(JSON.stringify({ ...saved, model: 6 }));
  expect(upgraded.ok && addressWith(upgraded.content.inputs.config)).toBe("?scenario=save-the-order");
  expect(addressWith({ seed: config.seed + 1 })).not.toBe(buildPuzzleLink(own));
});

it("shares an unsolved puzzle by name, or in full if it came from a file", () => {
  const own = puzzle("save-the-order");
  expect(buildPuzzleLink(own, 1)).toBe("?scenario=save-the-order&solved=1");
  expect(parseUrlQuery(buildPuzzleLink(own, 1))).toEqual({
    kind: "builtIn",
    scenario: { ...own, puzzle: { ...own.puzzle, friend: 1 } },
  });
  expect(parseUrlQuery("?scenario=save-the-order&solved=7")).toEqual({ kind: "builtIn", scenario: own });
  const read = readLink(buildPuzzleLink({ ...own, name: "mine.json" }, 1).slice(1));
  if (!read.ok) throw new Error(read.problem);
  const sent = deserializePuzzle(contentFromLink(read.content));
  expect(sent).toMatchObject({ at: own.at, inputs: own.inputs, puzzle: { ...own.puzzle, friend: 1 } });
});

it("never shows a time that misses its limit as one that meets it", () => {
  const { puzzle: rules } = puzzle("two-leaders");
  const shown = (reading: number) => formatGoalMetric(rules, assertDefined(rules.goal[0], "a requirement"), reading);
  expect(shown(2.98)).toMatchObject({ value: "2.9 s", targetText: "at least 3 s", isMet: false });
  expect(shown(3)).toMatchObject({ value: "3 s", isMet: true, progress: 1 });
});

it.each([{ goal: [] }, { until: seconds(0) }])("refuses a link whose puzzle has %j", (change) => {
  const own = puzzle("two-leaders");
  const read = readLink(
    buildPuzzleLink({ ...own, name: "mine.json", puzzle: { ...own.puzzle, ...change } }, 1).slice(1),
  );
  expect(read).toMatchObject({ ok: false, fault: "damaged" });
});

it("refuses more capacity in the retry storm", async () => {
  const { page } = await opened("end-the-storm");
  for (const command of [
    { kind: "addReplica" },
    { kind: "setSearchIndex", index: undefined },
    { kind: "setCosts", processingCost: seconds(0), diskSync: seconds(0) },
  ] as const) {
    expect(await dispatchCommand(page, command)).toBe(false);
    expect(page.store.getState().notice?.text).toContain("You cannot add replicas or make searches cheaper");
  }
});
