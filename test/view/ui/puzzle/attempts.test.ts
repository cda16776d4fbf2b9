// A puzzle on a page without a picture: the run waits, moves are counted and refused, and links and reloads keep it.
import { expect, it, onTestFinished, vi } from "vitest";
import { present } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { documentText, readDocument } from "../../../../src/data/link/document.ts";
import { contentFromLink } from "../../../../src/data/link/handing.ts";
import { readLink } from "../../../../src/data/link/link.ts";
import { puzzleNamed, puzzleNames } from "../../../../src/data/puzzles/puzzles.ts";
import { killOf } from "../../../../src/model/protocol/commands.ts";
import { chooseMode } from "../../../../src/view/page/changeCluster.ts";
import { giveCommand } from "../../../../src/view/page/giveCommand.ts";
import { endScript, startLesson, undoRun } from "../../../../src/view/page/runChanges.ts";
import { actionById } from "../../../../src/view/ui/actions.ts";
import { withPlace } from "../../../../src/view/ui/course/keptPlace.ts";
import { performAction } from "../../../../src/view/ui/performAction.ts";
import { followAttempts, type PuzzleAttempt, takeBack } from "../../../../src/view/ui/puzzle/attempts.ts";
import { failureWords } from "../../../../src/view/ui/puzzle/missWords.ts";
import { goalFigure, stageOfPuzzle } from "../../../../src/view/ui/puzzle/puzzleWords.ts";
import { requestIn } from "../../../../src/view/ui/share/address.ts";
import { openFile, runInFile } from "../../../../src/view/ui/share/files.ts";
import {
  builtInPuzzle,
  isPuzzleLesson,
  puzzleAddress,
  puzzleInContent,
} from "../../../../src/view/ui/share/puzzleLessons.ts";
import { contentNow, openContent } from "../../../../src/view/ui/share/runContent.ts";
import { cases } from "../../../support/cases.ts";
import { type PictureLessPage, pictureLessPage } from "../../../support/pictureLessPage.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];
const puzzle = (name: string) => present(builtInPuzzle(name), "a puzzle");

/** Follows the puzzle that is open on `page`, as its panel does. */
function followed(page: PictureLessPage) {
  const { lesson } = page.store.getState();
  if (!isPuzzleLesson(lesson)) throw new Error("No puzzle is open.");
  let tried: PuzzleAttempt = { moves: [] };
  onTestFinished(followAttempts(page, lesson, (next) => (tried = next)));
  const stands = (stage: string, moves: number) =>
    vi.waitFor(() => {
      expect([stageOfPuzzle(lesson.puzzle, tried, page.store.getState()), tried.outcome?.moves]).toEqual([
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
    why: () => failureWords(lesson.puzzle, tried, page.store.getState()),
  };
}

async function opened(name: string) {
  const page = await pictureLessPage();
  await page.session.play();
  await startLesson(page, puzzle(name));
  const open = followed(page);
  await open.stands("waiting", 0);
  return open;
}

it.each(puzzleNames)("%s opens without its solution, by name and as a file", (name) => {
  const { inputs, at } = puzzle(name);
  expect(inputs.commands.filter((timed) => timed.at === at || timed.script !== true)).toEqual([]);
  expect(runInFile(JSON.stringify(puzzleNamed(name)), "mine.json")).toMatchObject({
    inputs,
    puzzle: puzzle(name).puzzle,
  });
});

it("waits for its move, refuses a second one, and is held and judged at its end, also after undo", async () => {
  const { page, session, stands, notice, why } = await opened("two-leaders");
  expect(await session.pull()).toMatchObject({ virtualNow: seconds(2), playing: false });
  await giveCommand(page, killOf(r1));
  expect(await giveCommand(page, killOf(r2))).toBe(false);
  expect(notice()).toBe("The puzzle allows only one move. Take one back first.");
  await stands("waiting", 1);
  await session.seek(seconds(60));
  await stands("missed", 1);
  expect(why()).toMatch(/^r\d took over, but r1 is down\. A dead server does not lead\.$/);

  await undoRun(page);
  await stands("waiting", 0);
  await giveCommand(page, { kind: "isolate", replicaId: r1 });
  await stands("waiting", 1);
  await session.seek(seconds(60));
  await stands("solved", 1);
  expect((await session.pull()).virtualNow).toBe(seconds(8));
});

it("waits at its beginning when its file is dropped on a run that plays", async () => {
  const page = await pictureLessPage();
  await page.session.play();
  await openFile(page, new File([JSON.stringify(puzzleNamed("one-cut"))], "mine.json"));
  await followed(page).stands("waiting", 0);
  expect(await page.session.pull()).toMatchObject({ virtualNow: seconds(2), playing: false, cuts: [] });
});

it("says who answered where another server was to find the shoe", async () => {
  const { page, session, stands, why } = await opened("find-the-shoe");
  await giveCommand(page, { kind: "setPolicy", readPolicy: "leader", stalenessBound: seconds(1) });
  await stands("waiting", 1);
  await session.seek(seconds(60));
  await stands("missed", 1);
  expect(why()).toBe("r1 answered the search, and not r3.");
});

const atOnce = { kind: "setMode", mode: "asynchronous" } as const;
const forAll = { kind: "setMode", mode: "synchronous" } as const;
const isolating = { kind: "isolate", replicaId: r1 } as const;
const MISSES = [
  ["lose-ten", [atOnce, isolating], "r3 leads, and has all that was saved. r1 is cut off from the shops, so it"],
  ["save-the-order", [forAll], "r5 leads now, and lacks 1 saved change."],
  ["one-cut", [isolating], "r3 leads, and can get three copies. That is enough to save."],
  ["two-leaders", [{ kind: "promote", replicaId: r2 }], "r2 took over, but r1 has stepped down."],
  ["two-leaders", [killOf(r2)], "r1 is still the only leader."],
  ["lose-ten", [atOnce, killOf(r1)], "r1 is down, and a dead server says “saved” to nobody."],
  ["lose-ten", [isolating], "“Saved” waits for three copies, and that is a majority."],
  ["find-the-shoe", [forAll], "r3 answered before its shop had heard “saved”."],
] as const;

it.each(MISSES.slice(0, cases(MISSES.length, 3)))(
  "explains a miss in %s by its goal: %j",
  async (name, moves, words) => {
    const { page, session, stands, why } = await opened(name);
    for (const move of moves) await giveCommand(page, move);
    await stands("waiting", moves.length);
    await session.seek(seconds(60));
    await stands("missed", moves.length);
    expect(why()).toContain(words);
  },
);

it("does not compare the modes, which would show a solution", async () => {
  const { page, notice } = await opened("lose-ten");
  await performAction(actionById("compare"), page);
  expect([page.store.getState().dialog, notice()]).toEqual([undefined, "That could give the puzzle’s solution away."]);
});

it("refuses moves in its past and at its end, and changes that make another run", async () => {
  const { page, session, lesson, notice } = await opened("save-the-order");
  await session.seek(seconds(1));
  await giveCommand(page, killOf(r1));
  expect(notice()).toMatch(/^The puzzle begins at 2\.000 s/);
  await session.seek(seconds(3));
  for (const change of [() => chooseMode(page, "leaderless"), () => endScript(page)]) {
    page.store.getState().dismissNotice();
    await change();
    expect(notice()).toBe("That makes another run, so it is no move in this puzzle.");
  }
  await session.seek(seconds(8));
  await giveCommand(page, killOf(r2));
  expect(notice()).toMatch(/^The time of the puzzle is over/);
  expect((await session.inputs()).inputs).toEqual(lesson.inputs);
});

it("keeps its moves through a reload, where one can still be taken back", async () => {
  const { page, session, lesson } = await opened("lose-ten");
  await giveCommand(page, { kind: "setMode", mode: "asynchronous" });
  await session.seek(seconds(3));
  await giveCommand(page, killOf(r1));
  const read = readDocument(documentText(withPlace(await contentNow(page), page.store.getState())));
  if (!read.ok) throw new Error(read.problem);
  const next = await pictureLessPage();
  await openContent(next, read.content, false);
  const again = followed(next);
  expect(again.lesson).toMatchObject({ name: "lose-ten", puzzle: lesson.puzzle });
  await again.stands("waiting", 2);
  await takeBack(next, again.lesson, 1);
  await again.stands("waiting", 1);
  expect((await next.session.pull()).virtualNow).toBe(seconds(3));
});

it("has a link for a friend that opens it unsolved: by its name, or whole if it came from a file", () => {
  const own = puzzle("save-the-order");
  expect(puzzleAddress(own, 1)).toBe("?scenario=save-the-order&solved=1");
  expect(requestIn(puzzleAddress(own, 1))).toEqual({
    kind: "builtIn",
    lesson: { ...own, puzzle: { ...own.puzzle, friend: 1 } },
  });
  expect(requestIn("?scenario=save-the-order&solved=7")).toEqual({ kind: "builtIn", lesson: own });
  const read = readLink(puzzleAddress({ ...own, name: "mine.json" }, 1).slice(1));
  if (!read.ok) throw new Error(read.problem);
  const sent = puzzleInContent(contentFromLink(read.content));
  expect(sent).toMatchObject({ at: own.at, inputs: own.inputs, puzzle: { ...own.puzzle, friend: 1 } });
});

it("never shows a time that misses its limit as one that meets it", () => {
  const { puzzle: rules } = puzzle("two-leaders");
  const shown = (reading: number) => goalFigure(rules, present(rules.goal[0], "a requirement"), reading);
  expect(shown(2.98)).toMatchObject({ value: "2.9 s", wanted: "at least 3 s", isMet: false });
  expect(shown(3)).toMatchObject({ value: "3 s", isMet: true, share: 1 });
});

it.each([{ goal: [] }, { until: seconds(0) }])("refuses a link whose puzzle has %j", (change) => {
  const own = puzzle("two-leaders");
  const read = readLink(puzzleAddress({ ...own, name: "mine.json", puzzle: { ...own.puzzle, ...change } }, 1).slice(1));
  expect(read).toMatchObject({ ok: false, fault: "damaged" });
});
