// Navigating between key events.
import { describe, expect, it, vi } from "vitest";
import { replicaId, term } from "../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { returnToLive, showViolation } from "../../../../src/view/controllers/guarantees/showViolation.ts";
import { playRun } from "../../../../src/view/controllers/timeline/playback.ts";
import { runToNextEvent, seekTo, stepBack } from "../../../../src/view/controllers/timeline/seek.ts";
import { findNextKeyEvent, findPreviousKeyEvent } from "../../../../src/view/store/events/keyEvents.ts";
import type { AppServices } from "../../../../src/view/ui/shared/hooks/appContext.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";
import { acknowledged, clientEvent, done, replicaEvent } from "../../store/eventFixtures.ts";

describe("key events", () => {
  const election = replicaEvent(replicaId(2), { kind: "electionStarted", term: term(2), preVote: false }, seconds(7));
  const crash = done({ kind: "crash", replicaId: replicaId(1) }, seconds(6));
  const timeouts = [8_000, 8_200, 8_400].map((at) =>
    clientEvent({ kind: "writeUnknown", requestId: 1, operation: { kind: "delete", id: "p-1" } }, millis(at)),
  );
  const known = {
    eventFeed: [crash, acknowledged(1, 1, millis(6_500)), election, ...timeouts],
    lanes: { samples: [], recalls: [], writes: [], leaderships: [], marks: [] },
  };

  it("are found before and after a time, ignoring routine events", () => {
    expect(findPreviousKeyEvent(known, millis(6_800))).toBe(crash);
    expect(findNextKeyEvent(known, seconds(6))).toBe(election);
    expect(findPreviousKeyEvent(known, seconds(6))).toBeUndefined();
  });

  it("count a series of timeouts once", () => {
    expect(findNextKeyEvent(known, seconds(7))).toBe(timeouts[0]);
    expect(findNextKeyEvent(known, seconds(8))).toBeUndefined();
    expect(findPreviousKeyEvent(known, seconds(20))).toBe(timeouts[0]);
  });
});

describe("a notification about one point in time", () => {
  const broken = {
    name: "AcknowledgedWritesKept",
    promised: true,
    withdrawnBy: "",
    brokenPromise: true,
    count: 1,
    at: seconds(1),
    sequence: 1,
    message: "",
  } as const;
  const ways: Readonly<Record<string, (services: AppServices) => Promise<unknown>>> = {
    "going to an instant": (services) => seekTo(services, seconds(1)),
    "a step back": stepBack,
    "going to the next commit": (services) => runToNextEvent(services, "commit"),
    "showing what broke a promise": (services) => showViolation(services, broken),
    "returning from there": returnToLive,
  };

  it("is cleared by every way of moving the playhead", async () => {
    const page = await createHeadlessPage();
    for (const [name, go] of Object.entries(ways)) {
      page.store.getState().notify("A word about this moment.");
      await go(page);
      expect(page.store.getState().notice, name).toBeUndefined();
    }
  });
});

it("keeps a presented run playing when no further event is found", async () => {
  const page = await createHeadlessPage();
  const seek = vi.spyOn(page.session, "seekNext").mockResolvedValue("nothing");
  await playRun(page);
  const play = vi.spyOn(page.session, "play");
  await runToNextEvent(page, "turn");
  expect(play).not.toHaveBeenCalled();
  page.store.patchState({ isPresenting: true });
  await Promise.all([runToNextEvent(page, "turn"), runToNextEvent(page, "turn")]);
  // The second press does not repeat the search.
  expect([seek.mock.calls.length, play.mock.calls.length]).toEqual([2, 2]);
  // An event that a scenario has planned for later is still found.
  const { config } = (await page.session.inputs()).inputs;
  await page.session.open(
    { config, commands: [{ at: seconds(3_000), command: { kind: "heal" }, script: true }] },
    seconds(2),
  );
  await runToNextEvent(page, "turn");
  const [whole = 0, short = 0, planned = 0] = seek.mock.calls.map(([, until]) => until);
  expect(short).toBeLessThan(whole);
  expect(planned).toBeGreaterThan(seconds(3_000));
});
