// Tests puzzles on a headless page: move limits, outcomes, links and reloads.

import { expect, it } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../../src/data/link/runDocument.ts";
import { type Command, createKillCommand } from "../../../../../src/model/protocol/commands.ts";
import { dispatchCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import { undoRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import { actionById } from "../../../../../src/view/ui/shared/actions/actions.ts";
import { performAction } from "../../../../../src/view/ui/shared/actions/performAction.ts";
import { captureOpenRun, openRunContent } from "../../../../../src/view/ui/shell/share/runContent.ts";
import { attachLessonProgress } from "../../../../../src/view/ui/teaching/lessons/savedProgress.ts";
import { takeBackMove } from "../../../../../src/view/ui/teaching/puzzle/attempts.ts";
import { caseCount } from "../../../../support/cases.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
import { followed, opened, r1, r2 } from "./attemptsHelpers.ts";

it("waits for a move, rejects a second, and stops at the end to be judged, even after undo", async () => {
  const { page, session, stands, notice, why } = await opened("two-leaders");
  expect(await session.pull()).toMatchObject({ virtualNow: seconds(2), isPlaying: false });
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

it("keeps its moves through a reload, where one can still be undone", async () => {
  const { page, session, scenario } = await opened("lose-ten");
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
  expect(again.scenario).toMatchObject({ name: "lose-ten", puzzle: scenario.puzzle });
  await again.stands("waiting", 2);
  await takeBackMove(next, again.scenario, 1);
  await again.stands("waiting", 1);
  expect((await next.session.pull()).virtualNow).toBe(seconds(3));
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
  const { page, session, stands, why, scenario } = await opened("end-the-storm");
  for (const move of moves) await dispatchCommand(page, move);
  await session.seek(scenario.puzzle.until);
  await stands("missed", moves.length);
  expect(why()).toContain(reason);
});
