// Round-trips real runs through share links. The reopened run must be at the same event with the same hash, even
// between two events that share a timestamp.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { micros, seconds } from "../../../../../src/base/units.ts";
import { linkFragment, readLink } from "../../../../../src/data/link/link.ts";
import type { RunContent } from "../../../../../src/data/link/runContent.ts";
import { defaultInputs } from "../../../../../src/host/firstRun.ts";
import { parseScenarioRun, runToScenarioText } from "../../../../../src/view/ui/files/scenarios/scenarioFiles.ts";
import { describeSharedRun } from "../../../../../src/view/ui/shell/share/historyNotice.ts";
import { openRunContent } from "../../../../../src/view/ui/shell/share/runContent.ts";
import { captureRun } from "../../../../support/captureRun.ts";
import { caseCount } from "../../../../support/cases.ts";
import { createHeadlessPage as aPage, type HeadlessPage as Page } from "../../../../support/headlessPage.ts";

/** The content as it arrives at the other end of a link. */
function sent(content: RunContent): RunContent {
  const read = readLink(linkFragment(content));
  if (!read.ok) throw new Error(read.problem);
  return read.content;
}

async function placeOf({ session }: Page) {
  const { virtualNow, counters, runHash } = await session.pull();
  return { at: virtualNow, eventCount: counters.eventsProcessed, hash: runHash };
}

/** Something that a user may do before sharing. */
const userAction = fc.oneof(
  fc.record({ kind: fc.constant("seek" as const), at: fc.integer({ min: 0, max: 6_000_000 }).map(micros) }),
  fc.constant({ kind: "step" as const }),
  fc.constant({ kind: "back" as const }),
  fc.record({ kind: fc.constant("crash" as const), replica: fc.integer({ min: 1, max: 3 }).map(replicaId) }),
  fc.record({ kind: fc.constant("restart" as const), replica: fc.integer({ min: 1, max: 3 }).map(replicaId) }),
);

type UserAction = typeof userAction extends fc.Arbitrary<infer One> ? One : never;

async function perform({ session }: Page, done: UserAction): Promise<unknown> {
  switch (done.kind) {
    case "seek":
      return await session.seek(done.at);
    case "step":
      return await session.step();
    case "back":
      return await session.stepBack();
    default:
      return await session.command({ kind: done.kind, replicaId: done.replica });
  }
}

describe("a shared run", () => {
  it("opens at the same event with the same hash after any seeks, steps and commands", async () => {
    const [here, there] = [await aPage(), await aPage()];
    await fc.assert(
      fc.property(fc.array(userAction, { minLength: 1, maxLength: 8 }), async (actions) => {
        await here.session.open(defaultInputs(), seconds(2));
        for (const done of actions) await perform(here, done);
        const content = await captureRun(here);
        expect(content.moment).toEqual(await placeOf(here));
        const opened = await openRunContent(there, sent(content), false);
        expect(await placeOf(there)).toEqual(content.moment);
        expect(opened).toEqual({ isOpen: true, history: "same" });
      }),
      { numRuns: caseCount(25, 3) },
    );
  });

  it("restores its branches, the current branch's name and the selected panel", async () => {
    const [here, there] = [await aPage(), await aPage()];
    const { inputs } = await here.session.inputs();
    const commands = [{ at: seconds(3), command: { kind: "crash", replicaId: replicaId(1) } }] as const;
    const kept = { id: 7, name: "With a crash", inputs: { ...inputs, commands }, at: seconds(4) };
    here.store.patchState({ branches: [kept], currentBranch: { id: 8, name: "Without" } });
    here.store.getState().openPanel("events");
    const content = await captureRun(here);
    await openRunContent(there, sent(content), true);
    const { branches, currentBranch, panel, undoRuns } = there.store.getState();
    expect(branches).toMatchObject([{ name: "With a crash", at: seconds(4), inputs: { commands } }]);
    expect(currentBranch.name).toBe("Without");
    expect(panel).toBe("events");
    // The link selects the tab without opening the side panel.
    expect(there.store.getState().panelMode).toBe("closed");
    expect(undoRuns).toHaveLength(1);
  });

  it("is no longer from an older model once it is captured again", async () => {
    const content = await captureRun(await aPage());
    const page = await aPage();
    await openRunContent(page, { ...content, isFromOlderModel: true }, false);
    expect(sent(await captureRun(page)).isFromOlderModel).toBeUndefined();
  });

  it("reports whether the hashes match, and mentions an older model only when it may matter", async () => {
    const content = await captureRun(await aPage());
    const older = { ...content, isFromOlderModel: true };
    expect(describeSharedRun(content, "same")).toContain("matches the original exactly");
    expect(describeSharedRun(content, "other")).toContain("does not match the original");
    expect(describeSharedRun(content, "unknown")).toBe("Opened a shared run at 2.000 s.");
    expect(describeSharedRun(older, "same")).toBe(describeSharedRun(content, "same"));
    expect(describeSharedRun(older, "other")).toBe(
      `Opened a shared run at 2.000 s. It was made with an older model, and its history now differs from the original.`,
    );
    expect(describeSharedRun(older, "unknown")).toBe(
      `Opened a shared run at 2.000 s. It was made with an older model and has no run hash, so it cannot be compared with the original.`,
    );
    const page = await aPage();
    const changed = { ...content, moment: { ...content.moment, hash: "0123456789abcdef" } };
    expect(await openRunContent(page, changed, false)).toEqual({ isOpen: true, history: "other" });
  });

  it("opens at the shared time even if an older model counted more events", async () => {
    const content = await captureRun(await aPage());
    const { moment } = content;
    const page = await aPage();
    const made = {
      ...content,
      moment: { ...moment, eventCount: (moment.eventCount ?? 0) + 500, hash: "0123456789abcdef" },
    };
    expect(await openRunContent(page, made, false)).toEqual({ isOpen: true, history: "other" });
    expect(await placeOf(page)).toEqual(moment);
  });
});

describe("a scenario file", () => {
  it("round-trips a run, including its future commands", async () => {
    const page = await aPage();
    await page.session.seek(seconds(3));
    await page.session.command({ kind: "crash", replicaId: replicaId(2) });
    await page.session.seek(micros(2_345_678));
    const content = await captureRun(page);
    const found = parseScenarioRun(runToScenarioText(content, ""), "mine.json");
    expect(found).toMatchObject({
      title: "mine.json",
      at: 2_345_678,
      inputs: { commands: [{ at: seconds(3), command: { kind: "crash", replicaId: 2 } }] },
    });
  });

  it("may contain comments, and reports its first warning", () => {
    const warningOf = (parts: string) => {
      const found = parseScenarioRun(
        `{ "format": "replicascope-scenario", "version": 1, // Mine.\n${parts}, }`,
        "a.json",
      );
      return "problem" in found ? found.problem : found.warning;
    };
    const [twice, rare] = ['"seed": 1,\n"seed": 2', '"cluster": { "heartbeatInterval": "500ms" }'];
    expect(warningOf(twice)).toBe(
      "“a.json” cannot be opened: seed: appears twice with different values, on lines 2 and 3. Merge the values, or remove one of them.",
    );
    expect(warningOf(rare)).toContain("with a warning: The heartbeat interval of 500 ms is too long");
    expect(warningOf(`${rare}, "reach": "narrow"`)).toContain("with 2 warnings. The first: reach: ");
    expect(warningOf(`${rare}, "inclusive": true`)).toBeUndefined();
    // The page plays on after the end of the file's run.
    expect(warningOf('"actions": [{ "at": "90s", "do": "heal" }]')).toBeUndefined();
  });

  it.each([
    ["{", "“a.json” cannot be opened: the file is not JSON: it ends unexpectedly at line 1, column 2"],
    ["format: replicascope-scenario", "“a.json” cannot be opened: the file is YAML"],
    ["[]", "“a.json” cannot be opened: must be an object, not []"],
    [`{"format":"replicascope-scenario","version":9}`, "“a.json” cannot be opened: version: the file has version 9"],
  ])("is rejected with a reason if it is invalid", (text, words) => {
    const found = parseScenarioRun(text, "a.json");
    expect("problem" in found ? found.problem : "").toContain(words);
  });
});
