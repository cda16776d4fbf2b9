// A file from Share opens like the link from Share, and is still a scenario that can be edited.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../../src/base/units.ts";
import { linkFragment } from "../../../../../src/data/link/link.ts";
import type { RunContent } from "../../../../../src/data/link/runContent.ts";
import { contentToShare } from "../../../../../src/data/link/sharing.ts";
import { switchBranch } from "../../../../../src/view/controllers/runLifecycle.ts";
import { openSearch, setTextQuery } from "../../../../../src/view/controllers/search/search.ts";
import {
  MAX_SCENARIO_BYTES,
  parseScenarioRun,
  runToScenarioText,
} from "../../../../../src/view/ui/files/scenarios/scenarioFiles.ts";
import { openFile } from "../../../../../src/view/ui/shell/share/openFile.ts";
import { parseLink } from "../../../../../src/view/ui/shell/share/parseLink.ts";
import { openSharedRun } from "../../../../../src/view/ui/shell/share/runContent.ts";
import {
  openFromUrlQuery,
  parseUrlQuery,
  resolveRequestedRun,
} from "../../../../../src/view/ui/shell/share/urlQuery.ts";
import { captureRun } from "../../../../support/captureRun.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";

const MATCHES = /^Opened a shared run at [\d.]+ s\. It matches the original exactly\.$/;

/** Shares a run after two steps, with a search in the Logs view and a rewound branch. */
async function shareMoment() {
  const page = await createHeadlessPage();
  await page.session.pause();
  await page.session.step();
  await page.session.step();
  await page.session.pull();
  const { inputs } = await page.session.inputs();
  const commands = [{ at: millis(2_500), command: { kind: "crash", replicaId: replicaId(1) } }] as const;
  const branch = { id: 7, name: "Rewound", inputs: { ...inputs, commands }, at: seconds(1), end: seconds(3) };
  page.store.patchState({ branches: [branch] });
  page.store.getState().replaceViews(["logs"]);
  await openSearch(page);
  await setTextQuery(page, "tent");
  return contentToShare(await captureRun(page));
}

let content: RunContent;
let text: string;

beforeEach(async () => {
  content = await shareMoment();
  text = runToScenarioText(content, "");
});

async function openText(fileText: string) {
  const page = await createHeadlessPage();
  await openFile(page, new File([fileText], "a.json"));
  return page;
}

afterEach(() => void vi.unstubAllGlobals());

describe("a file from Share", () => {
  it("opens paused at the same event, with the view, search, branches and notice of the link", async () => {
    const [fromFile, fromLink] = [await openText(text), await createHeadlessPage()];
    const link = parseLink(linkFragment(content));
    if (!link.ok) throw new Error(link.problem);
    await openSharedRun(fromLink, link.content, true);
    expect(fromFile.store.getState()).toMatchObject({
      isPlaying: false,
      view: "logs",
      query: { text: "tent" },
      notice: { text: expect.stringMatching(MATCHES), action: "undo" },
    });
    const reopened = await captureRun(fromFile);
    expect(reopened.moment).toEqual(content.moment);
    expect(reopened).toEqual(await captureRun(fromLink));
  });

  it("keeps the timeline of a rewound branch", async () => {
    const page = await openText(text);
    await switchBranch(page, assertDefined(page.store.getState().branches[0], "the branch"));
    expect(await page.session.pull()).toMatchObject({ virtualNow: seconds(1), extent: { end: seconds(3) } });
  });

  it("opens in the same way from the address", async () => {
    vi.stubGlobal("fetch", async () => new Response(text));
    expect(await resolveRequestedRun(parseUrlQuery("?scenario=a.json"))).toBeUndefined();
    const page = await createHeadlessPage();
    await openFromUrlQuery(page, "?scenario=a.json");
    expect(page.store.getState().notice?.text).toMatch(MATCHES);
  });
});

describe("an edited file from Share", () => {
  const edit = (changes: object): string => JSON.stringify({ ...JSON.parse(text), ...changes });

  it.each([
    [{ seed: 5 }, /It does not match the original\.$/],
    [{ until: "60s" }, /^Opened a shared run at [\d.]+ s\.$/],
    [{ shared: undefined }, /^Started “a\.json”/],
    [{ view: { picture: "history" } }, /^Started “a\.json”/],
    [{ shared: { branches: 1 } }, /is running, with a warning: shared: is ignored.* branches: must be a list/],
    [{ actions: [{ at: "1s", do: "crash", replica: "r1", for: "1s" }] }, /is running, with a warning: shared: is/],
  ])("opens with %j", async (changes, notice) => {
    expect((await openText(edit(changes))).store.getState().notice?.text).toMatch(notice);
  });

  it("is a plain scenario if the address asks for another seed", () => {
    expect(parseScenarioRun(text, "a.json", { seed: 5 })).toMatchObject({ shared: undefined, warning: undefined });
  });
});

describe("a large scenario file", () => {
  it("is recognised even if its format comes last", async () => {
    const page = await openText(`{${" ".repeat(5_000_000)}${text.slice(1, -2).replace(/^(.*?,)(.*)$/s, "$2,$1")}}`);
    expect(page.store.getState().notice?.text).toMatch(MATCHES);
  });

  it("is refused beyond the limit, instead of being taken for vectors", async () => {
    const page = await createHeadlessPage();
    await openFile(page, Object.defineProperty(new File([text], "a.json"), "size", { value: MAX_SCENARIO_BYTES + 1 }));
    const { notice, dialog } = page.store.getState();
    expect(notice?.text).toMatch(/^“a\.json” is too large for the page, which opens scenario files of up to 100 MB/);
    expect(dialog).toBeUndefined();
  });
});
