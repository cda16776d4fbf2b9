// Tests puzzles on a headless page: move limits, outcomes, links and reloads.

import { expect, it, onTestFinished, vi } from "vitest";
import { present } from "../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { readLink } from "../../../../../src/data/link/link.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../../src/data/link/runDocument.ts";
import { contentFromLink } from "../../../../../src/data/link/sharing.ts";
import { findPuzzleFile, puzzleNames } from "../../../../../src/data/puzzles/puzzles.ts";
import { type Command, createKillCommand } from "../../../../../src/model/protocol/commands.ts";
import { dispatchCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import { setReplicationMode } from "../../../../../src/view/controllers/replicationMode.ts";
import { endScript, startLesson, undoRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import { isLoadedPuzzle } from "../../../../../src/view/ui/files/scenarios/loadedPuzzle.ts";
import { parseScenarioRun } from "../../../../../src/view/ui/files/scenarios/scenarioFiles.ts";
import { actionById } from "../../../../../src/view/ui/shared/actions/actions.ts";
import { performAction } from "../../../../../src/view/ui/shared/actions/performAction.ts";
import { openFile } from "../../../../../src/view/ui/shell/share/openFile.ts";
import { captureOpenRun, openRunContent } from "../../../../../src/view/ui/shell/share/runContent.ts";
import { parseUrlQuery } from "../../../../../src/view/ui/shell/share/urlQuery.ts";
import { attachLessonProgress } from "../../../../../src/view/ui/teaching/lessons/savedProgress.ts";
import {
  type PuzzleAttempt,
  takeBackMove,
  watchPuzzleAttempts,
} from "../../../../../src/view/ui/teaching/puzzle/attempts.ts";
import { explainPuzzleFailure } from "../../../../../src/view/ui/teaching/puzzle/explainFailure.ts";
import {
  buildPuzzleLink,
  deserializePuzzle,
  loadBuiltInPuzzle,
} from "../../../../../src/view/ui/teaching/puzzle/puzzleLoading.ts";
import { formatGoalMetric, getPuzzleStage } from "../../../../../src/view/ui/teaching/puzzle/puzzleText.ts";
import { caseCount } from "../../../../support/cases.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../../support/headlessPage.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];
const puzzle = (name: string) => present(loadBuiltInPuzzle(name), "a puzzle");

/** Follows the puzzle that is open on `page`, as its panel does. */
function followed(page: HeadlessPage) {
  const { lesson } = page.store.getState();
  if (!isLoadedPuzzle(lesson)) throw new Error("No puzzle is open.");
  let tried: PuzzleAttempt = { moves: [] };
  onTestFinished(watchPuzzleAttempts(page, lesson, (next) => (tried = next)));
  const stands = (stage: string, moves: number) =>
    vi.waitFor(() => {
      expect([getPuzzleStage(lesson.puzzle, tried, page.store.getState()), tried.outcome?.moves]).toEqual([
        stage,
        moves,
      ]);
    });
  const notice = () => page.store.getState().notice?.text;
  return {
    ...page,
    page,
    lesson,
    stands,
    notice,
    why: () => explainPuzzleFailure(lesson.puzzle, tried, page.store.getState()),
  };
}

async function opened(name: string) {
  const page = await createHeadlessPage();
  await page.session.play();
  await startLesson(page, puzzle(name));
  const open = followed(page);
  await open.stands("waiting", 0);
  return open;
}

it.each(puzzleNames)("%s opens without its solution, by name and as a file", (name) => {
  const { inputs, at } = puzzle(name);
  expect(inputs.commands.filter((timed) => timed.at === at || timed.script !== true)).toEqual([]);
  expect(parseScenarioRun(JSON.stringify(findPuzzleFile(name)), "mine.json")).toMatchObject({
    inputs,
    puzzle: puzzle(name).puzzle,
  });
});

it("waits for a move, rejects a second, and stops at the end to be judged, even after undo", async () => {
  const { page, session, stands, notice, why } = await opened("two-leaders");
  expect(await session.pull()).toMatchObject({ virtualNow: seconds(2), playing: false });
  await dispatchCommand(page, createKillCommand(r1));
  expect(await dispatchCommand(page, createKillCommand(r2))).toBe(false);
  expect(notice()).toBe("The puzzle allows only one move. Undo a move first.");
  await stands("waiting", 1);
  await session.seek(seconds(60));
  await stands("missed", 1);
  expect(why()).toMatch(/^r\d took over, but r1 is down\. A dead replica does not count as a leader\.$/);

  await undoRun(page);
  await stands("waiting", 0);
  await dispatchCommand(page, { kind: "isolate", replicaId: r1 });
  await stands("waiting", 1);
  await session.seek(seconds(60));
  await stands("solved", 1);
  expect((await session.pull()).virtualNow).toBe(seconds(8));
});

it("starts paused when its file is dropped on a playing run", async () => {
  const page = await createHeadlessPage();
  await page.session.play();
  await openFile(page, new File([JSON.stringify(findPuzzleFile("one-cut"))], "mine.json"));
  await followed(page).stands("waiting", 0);
  expect(await page.session.pull()).toMatchObject({ virtualNow: seconds(2), playing: false, cuts: [] });
});

it("explains that the wrong replica answered the search", async () => {
  const { page, session, stands, why } = await opened("find-the-shoe");
  await dispatchCommand(page, { kind: "setPolicy", readPolicy: "leader", stalenessBound: seconds(1) });
  await stands("waiting", 1);
  await session.seek(seconds(60));
  await stands("missed", 1);
  expect(why()).toBe("r1 answered the search instead of r3.");
});

const atOnce = { kind: "setMode", mode: "asynchronous" } as const;
const forAll = { kind: "setMode", mode: "synchronous" } as const;
const isolating = { kind: "isolate", replicaId: r1 } as const;
const MISSES = [
  [
    "lose-ten",
    [atOnce, isolating],
    "r3 is leader and has every acknowledged write. r1 is isolated from the clients, so it",
  ],
  ["save-the-order", [forAll], "r5 is now leader and is missing 1 acknowledged write."],
  ["one-cut", [isolating], "r3 is leader and can store writes on 3 replicas, which is enough."],
  [
    "two-leaders",
    [{ kind: "promote", replicaId: r2 }],
    "r2 took over, but r1 stepped down, so there is only one leader.",
  ],
  ["two-leaders", [createKillCommand(r2)], "r1 is still the only leader."],
  ["lose-ten", [atOnce, createKillCommand(r1)], "r1 is down, so it cannot acknowledge writes."],
  ["lose-ten", [isolating], "Each write waits for 3 replicas, which is a majority."],
  ["find-the-shoe", [forAll], "r3 answered the search before the write was acknowledged."],
] as const;

it.each(MISSES.slice(0, caseCount(MISSES.length, 3)))(
  "explains a failed attempt at %s in terms of its goal: %j",
  async (name, moves, words) => {
    const { page, session, stands, why } = await opened(name);
    for (const move of moves) await dispatchCommand(page, move);
    await stands("waiting", moves.length);
    await session.seek(seconds(60));
    await stands("missed", moves.length);
    expect(why()).toContain(words);
  },
);

it("does not compare the modes, which would show a solution", async () => {
  const { page, notice } = await opened("lose-ten");
  await performAction(actionById("view-compare"), page);
  expect([page.store.getState().dialog, notice()]).toEqual([undefined, "That could give away the puzzle’s solution."]);
});

it("rejects moves before the start or at the end, and changes that need a new run", async () => {
  const { page, session, lesson, notice } = await opened("save-the-order");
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
  expect((await session.inputs()).inputs).toEqual(lesson.inputs);
});

it("keeps its moves through a reload, where one can still be undone", async () => {
  const { page, session, lesson } = await opened("lose-ten");
  await dispatchCommand(page, { kind: "setMode", mode: "asynchronous" });
  await session.seek(seconds(3));
  await dispatchCommand(page, createKillCommand(r1));
  const read = parseRunDocument(
    serializeRunDocument(attachLessonProgress(await captureOpenRun(page), page.store.getState())),
  );
  if (!read.ok) throw new Error(read.problem);
  const next = await createHeadlessPage();
  await openRunContent(next, read.content, false);
  const again = followed(next);
  expect(again.lesson).toMatchObject({ name: "lose-ten", puzzle: lesson.puzzle });
  await again.stands("waiting", 2);
  await takeBackMove(next, again.lesson, 1);
  await again.stands("waiting", 1);
  expect((await next.session.pull()).virtualNow).toBe(seconds(3));
});

it("recognises a built-in puzzle that an earlier release saved, but not one with another seed", () => {
  const own = puzzle("save-the-order");
  const { config } = own.inputs;
  const addressWith = (change: object) =>
    buildPuzzleLink({ ...own, inputs: { ...own.inputs, config: { ...config, ...change } } });
  const cluster = {
    ...config.cluster,
    recovery: undefined,
    rollingRestart: undefined,
    restartQuorum: undefined,
    wipedLeader: undefined,
  };
  const workload = { ...config.workload, leaderProbes: undefined, readFailover: undefined, onLateReply: undefined };
  expect(addressWith({ cluster, workload })).toBe(buildPuzzleLink(own));
  expect(addressWith({ seed: config.seed + 1 })).not.toBe(buildPuzzleLink(own));
});

it("shares an unsolved puzzle by name, or in full if it came from a file", () => {
  const own = puzzle("save-the-order");
  expect(buildPuzzleLink(own, 1)).toBe("?scenario=save-the-order&solved=1");
  expect(parseUrlQuery(buildPuzzleLink(own, 1))).toEqual({
    kind: "builtIn",
    lesson: { ...own, puzzle: { ...own.puzzle, friend: 1 } },
  });
  expect(parseUrlQuery("?scenario=save-the-order&solved=7")).toEqual({ kind: "builtIn", lesson: own });
  const read = readLink(buildPuzzleLink({ ...own, name: "mine.json" }, 1).slice(1));
  if (!read.ok) throw new Error(read.problem);
  const sent = deserializePuzzle(contentFromLink(read.content));
  expect(sent).toMatchObject({ at: own.at, inputs: own.inputs, puzzle: { ...own.puzzle, friend: 1 } });
});

it("never shows a time that misses its limit as one that meets it", () => {
  const { puzzle: rules } = puzzle("two-leaders");
  const shown = (reading: number) => formatGoalMetric(rules, present(rules.goal[0], "a requirement"), reading);
  expect(shown(2.98)).toMatchObject({ value: "2.9 s", wanted: "at least 3 s", isMet: false });
  expect(shown(3)).toMatchObject({ value: "3 s", isMet: true, share: 1 });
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

const READ_ANYWHERE: Command = { kind: "setPolicy", readPolicy: "any", stalenessBound: seconds(1) };

it.each<[string, readonly Command[]]>([
  ["The leader gets every search", [{ kind: "setQueueTimeout", queueTimeout: seconds(0.5) }]],
  [
    "Replicas still process every queued search",
    [READ_ANYWHERE, { kind: "setRetries", retries: 1, retryBackoff: seconds(2) }],
  ],
  ["Right, but too slow", [READ_ANYWHERE, { kind: "setRetries", retries: 1, retryBudget: 0.1 }]],
])("explains a failed attempt at the retry storm with “%s”", async (reason, moves) => {
  const { page, session, stands, why, lesson } = await opened("end-the-storm");
  for (const move of moves) await dispatchCommand(page, move);
  await session.seek(lesson.puzzle.until);
  await stands("missed", moves.length);
  expect(why()).toContain(reason);
});
