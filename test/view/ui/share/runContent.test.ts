// From a run that a person has open to a link and back, over real sessions: wherever it stands, between two events of one
// instant too, what opens elsewhere is at the same event with the same run hash.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { micros, seconds } from "../../../../src/base/units.ts";
import type { RunContent } from "../../../../src/data/link/content.ts";
import { linkFragment, readLink } from "../../../../src/data/link/link.ts";
import { defaultInputs } from "../../../../src/host/firstRun.ts";
import { MODEL_VERSION } from "../../../../src/model/protocol/config.ts";
import { fileText, runInFile } from "../../../../src/view/ui/share/files.ts";
import { contentAtRest, openContent, openedWords } from "../../../../src/view/ui/share/runContent.ts";
import { cases } from "../../../support/cases.ts";
import { pictureLessPage as aPage, type PictureLessPage as Page } from "../../../support/pictureLessPage.ts";

/** The content as it arrives at the other end of a link. */
function sent(content: RunContent): RunContent {
  const read = readLink(linkFragment(content));
  if (!read.ok) throw new Error(read.problem);
  return read.content;
}

async function placeOf({ session }: Page) {
  const { virtualNow, counters, runHash } = await session.pull();
  return { at: virtualNow, events: counters.eventsProcessed, hash: runHash };
}

/** What a person may do before sharing. */
const deed = fc.oneof(
  fc.record({ kind: fc.constant("seek" as const), at: fc.integer({ min: 0, max: 6_000_000 }).map(micros) }),
  fc.constant({ kind: "step" as const }),
  fc.constant({ kind: "back" as const }),
  fc.record({ kind: fc.constant("crash" as const), replica: fc.integer({ min: 1, max: 3 }).map(replicaId) }),
  fc.record({ kind: fc.constant("restart" as const), replica: fc.integer({ min: 1, max: 3 }).map(replicaId) }),
);

type Deed = typeof deed extends fc.Arbitrary<infer One> ? One : never;

async function perform({ session }: Page, done: Deed): Promise<unknown> {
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
  it("opens at the same event with the same hash, after whatever seeks, steps and commands", async () => {
    const [here, there] = [await aPage(), await aPage()];
    await fc.assert(
      fc.asyncProperty(fc.array(deed, { minLength: 1, maxLength: 8 }), async (deeds) => {
        await here.session.open(defaultInputs(), seconds(2));
        for (const done of deeds) await perform(here, done);
        const { content } = await contentAtRest(here);
        expect(content.place).toEqual(await placeOf(here));
        const opened = await openContent(there, sent(content), false);
        expect(await placeOf(there)).toEqual(content.place);
        expect(opened).toEqual({ isOpen: true, hash: "same" });
      }),
      { numRuns: cases(25, 3) },
    );
  });

  it("comes with its branches, the open one by name, and the panel", async () => {
    const [here, there] = [await aPage(), await aPage()];
    const { inputs } = await here.session.inputs();
    const commands = [{ at: seconds(3), command: { kind: "crash", replicaId: replicaId(1) } }] as const;
    const kept = { id: 7, name: "With a crash", inputs: { ...inputs, commands }, at: seconds(4) };
    here.store.getState().adoptBranches([kept], { id: 8, name: "Without" });
    here.store.getState().setPanel("events");
    const { content } = await contentAtRest(here);
    await openContent(there, sent(content), true);
    const { branches, currentBranch, panel, undoRuns } = there.store.getState();
    expect(branches).toMatchObject([{ name: "With a crash", at: seconds(4), inputs: { commands } }]);
    expect(currentBranch.name).toBe("Without");
    expect(panel).toBe("events");
    // It names the tab in front, and opens nothing.
    expect(there.store.getState().sheetOpen).toBe(false);
    expect(undoRuns).toHaveLength(1);
  });

  it("keeps the number of the model that it was made with, in its branches too", async () => {
    const { content } = await contentAtRest(await aPage());
    const made = { ...content.inputs, modelVersion: 3 };
    const page = await aPage();
    await openContent(
      page,
      { ...content, inputs: made, branches: [{ name: "Other", inputs: made, at: seconds(1) }] },
      false,
    );
    const again = (await contentAtRest(page)).content;
    expect([again.inputs, again.branches[0]?.inputs].map((inputs) => inputs?.modelVersion)).toEqual([3, 3]);
  });

  it("says in words how the hashes compare, and names an older model only where that may matter", async () => {
    const { content } = await contentAtRest(await aPage());
    const older = { ...content, inputs: { ...content.inputs, modelVersion: 1 } };
    expect(openedWords(content, { isOpen: true, hash: "same" })).toContain("exactly as it was sent");
    expect(openedWords(content, { isOpen: true, hash: "other" })).toContain("is not as it was sent");
    expect(openedWords(content, { isOpen: true, hash: "unknown" })).toBe("The shared run, at 2.000 s.");
    expect(openedWords(older, { isOpen: true, hash: "same" })).toBe(
      openedWords(content, { isOpen: true, hash: "same" }),
    );
    expect(openedWords(older, { isOpen: true, hash: "other" })).toBe(
      `The shared run, at 2.000 s. It was made with an older model (1; this is ${MODEL_VERSION}), in which it went another way: the run hash here is not the one of the link.`,
    );
    expect(openedWords(older, { isOpen: true, hash: "unknown" })).toBe(
      `The shared run, at 2.000 s. It was made with an older model (1; this is ${MODEL_VERSION}) and came without a run hash: whether it went the same way there cannot be compared.`,
    );
    const page = await aPage();
    const changed = { ...content, place: { ...content.place, hash: "0123456789abcdef" } };
    expect(await openContent(page, changed, false)).toEqual({ isOpen: true, hash: "other" });
  });

  it("stands at the shared instant, though the model that it was made with counted more events up to there", async () => {
    const { content } = await contentAtRest(await aPage());
    const { place } = content;
    const page = await aPage();
    const made = { ...content, place: { ...place, events: (place.events ?? 0) + 500, hash: "0123456789abcdef" } };
    expect(await openContent(page, made, false)).toEqual({ isOpen: true, hash: "other" });
    expect(await placeOf(page)).toEqual(place);
  });
});

describe("a scenario file", () => {
  it("of a run is read as that run, commands that are still to come included", async () => {
    const page = await aPage();
    await page.session.seek(seconds(3));
    await page.session.command({ kind: "crash", replicaId: replicaId(2) });
    await page.session.seek(micros(2_345_678));
    const { content } = await contentAtRest(page);
    const found = runInFile(fileText(content, ""), "mine.json");
    expect(found).toMatchObject({
      title: "mine.json",
      at: 2_345_678,
      inputs: { commands: [{ at: seconds(3), command: { kind: "crash", replicaId: 2 } }] },
    });
  });

  it("may have comments, and tells of the first thing in it that has no effect", () => {
    const warningOf = (parts: string) => {
      const found = runInFile(`{ "format": "replicascope-scenario", "version": 1, // Mine.\n${parts}, }`, "a.json");
      return "problem" in found ? found.problem : found.warning;
    };
    const [twice, rare] = ['"seed": 1,\n"seed": 2', '"cluster": { "heartbeatInterval": "500ms" }'];
    expect(warningOf(twice)).toBe(
      "“a.json” runs, with a warning: seed: is there twice, in lines 2 and 3: the first has no effect",
    );
    expect(warningOf(rare)).toContain("with a warning: A heartbeat every 500 ms comes too rarely");
    expect(warningOf(`${rare}, ${twice}`)).toContain("with 2 warnings. The first: seed: ");
    expect(warningOf(`${rare}, "inclusive": true`)).toBeUndefined();
    // The page plays on after the end of the file's run.
    expect(warningOf('"actions": [{ "at": "90s", "do": "heal" }]')).toBeUndefined();
  });

  it.each([
    ["{", "“a.json” cannot be opened: the file is not JSON: it ends too early, at line 1, column 2"],
    ["format: replicascope-scenario", "“a.json” cannot be opened: the file is YAML"],
    ["[]", "“a.json” cannot be opened: must be an object, not []"],
    [`{"format":"replicascope-scenario","version":9}`, "“a.json” cannot be opened: version: is newer than 1"],
    [" ".repeat(4_000_001), "“a.json” is too large for a scenario file."],
  ])("that is none says why", (text, words) => {
    const found = runInFile(text, "a.json");
    expect("problem" in found ? found.problem : "").toContain(words);
  });
});
