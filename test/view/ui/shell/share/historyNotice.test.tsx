// A stored run whose history has changed says so once, whether it is a saved run or a file.
import "fake-indexeddb/auto";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { ZERO } from "../../../../../src/base/units.ts";
import { unpackFragment } from "../../../../../src/data/link/fragment.ts";
import { undoRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import { openSavedRun } from "../../../../../src/view/ui/shell/share/openSavedRun.ts";
import { RunSaver } from "../../../../../src/view/ui/shell/share/runSaver.ts";
import { openScenario } from "../../../../../src/view/ui/teaching/lessons/openScenario.ts";
import record from "../../../../released/browser-record.json";
import model7 from "../../../../released/model-7.json";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";

const DIFFERS = "It was made with an older model, and its history now differs from the original.";
const changed = assertDefined(model7[0], "the run with a wiped leader");
const unchanged = assertDefined(model7.at(-1), "the run with the defaults");

/** A page whose tab has the link's document as its autosave. */
async function pageWithSavedRun(link: string, id: string) {
  const page = await createHeadlessPage();
  const platform = { storage: undefined, locks: undefined, freshId: () => id, requestPersistence: async () => true };
  const saver = await RunSaver.open(page, false, platform);
  await saver.storage.putNamedRun({
    ...record,
    kind: "named",
    name: "Old",
    at: ZERO,
    id,
    text: String(unpackFragment("run", link)),
  });
  const open = async (isNew: boolean) => {
    page.store.getState().dismissNotice();
    await openSavedRun(page, assertDefined(await saver.storage.getRun(id), "the run"), isNew);
    return page.store.getState().notice;
  };
  return { saver, open };
}

describe("a saved run of an older model", () => {
  it("says after a reload that its history has changed, and not after the next reload", async () => {
    const { saver, open } = await pageWithSavedRun(changed.link, "changed");
    expect((await open(false))?.text).toBe(`Your previous run is open again. ${DIFFERS}`);
    await saver.autosave();
    expect(await open(false)).toBeUndefined();
  });

  it("says in full that its history has changed when it is opened from the list", async () => {
    const { open } = await pageWithSavedRun(changed.link, "listed");
    expect(await open(true)).toMatchObject({ text: `Opened “Old”. ${DIFFERS}`, action: "undo", isShownInFull: true });
  });

  it("says nothing if its history is the same", async () => {
    expect(await (await pageWithSavedRun(unchanged.link, "unchanged")).open(false)).toBeUndefined();
  });
});

describe("an exported file", () => {
  async function noticeAfterOpening(file: object, seed?: number) {
    const page = await createHeadlessPage();
    await openScenario(page, JSON.stringify(file), "old.json", { seed });
    return page.store.getState().notice;
  }

  it("says that its history has changed, and still offers Undo", async () => {
    const notice = await noticeAfterOpening({ ...JSON.parse(changed.file), hash: changed.runHash });
    expect(notice).toMatchObject({ text: `Opened “old.json”. ${DIFFERS}`, action: "undo", isShownInFull: true });
  });

  it("lets the user act while its history is being compared", async () => {
    let finish = (_hash: string): void => undefined;
    const comparison = new Promise<string>((resolve) => (finish = resolve));
    const page = { ...(await createHeadlessPage()), computeHashAt: () => comparison };
    const opening = openScenario(
      page,
      JSON.stringify({ ...JSON.parse(changed.file), hash: changed.runHash }),
      "old.json",
    );
    await undoRun(page);
    expect(page.store.getState().redoRuns).toHaveLength(1);
    finish(changed.runHash);
    await opening;
  });

  it("says that it cannot be compared if it has no hash", async () => {
    const notice = await noticeAfterOpening({ ...JSON.parse(changed.file), hash: undefined });
    expect(notice?.text).toContain("cannot be compared");
  });

  it("does not mention its model if the history is the same, or if it opens with another seed", async () => {
    const file = { ...JSON.parse(unchanged.file), hash: unchanged.runHash };
    expect((await noticeAfterOpening(file))?.text).toMatch(/^Started /);
    expect((await noticeAfterOpening(file, file.seed + 1))?.text).toMatch(/^Started /);
  });
});
