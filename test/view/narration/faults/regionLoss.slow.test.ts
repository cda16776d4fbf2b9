// A region's menu, and the story after each of its actions, checked against what happens to writes.
import { beforeAll, describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { seconds } from "../../../../src/base/units.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CONTROLLER } from "../../../../src/model/protocol/controller/controller.ts";
import { controllerStories, regionStories } from "../../../../src/view/narration/lazyStories.ts";
import { applyRegionDraft, createRegionDraft } from "../../../../src/view/ui/shell/regions/regionDraft.ts";
import { buildRegionMenu, describeRegion } from "../../../../src/view/ui/views/cluster/stage/regionMenu.ts";
import { buildMenuConfig, MenuRun } from "../../../support/menuRun.ts";
import { findStyleProblems } from "../../../support/narrationChecker.ts";

const TWO = createRegionDraft(["Virginia", 3], ["Ireland", 2]);
const THREE = createRegionDraft(["Virginia", 2], ["Ireland", 2], ["Singapore", 1]);

function start(cluster: Partial<ClusterConfig>, draft = TWO) {
  const page = new MenuRun(applyRegionDraft(buildMenuConfig(cluster), draft));
  const listAvailable = (region: string) =>
    buildRegionMenu(region, page.store.getState())
      .flat()
      .filter(({ unavailableReason }) => unavailableReason === undefined);
  return {
    page,
    offered: (region: string) => listAvailable(region).map(({ name }) => name),
    choose: async (action: string, region: string) => {
      await assertDefined(listAvailable(region).find(({ name }) => name === action)?.perform, action)(page.services);
      expect(page.rejections).toEqual([]);
      return page.storyAfter(seconds(8));
    },
    acknowledgesWrites: () => {
      const before = page.store.getState().counters?.writesAcknowledged;
      page.storyAfter(seconds(4));
      return page.store.getState().counters?.writesAcknowledged !== before;
    },
  };
}

beforeAll(() => Promise.all([regionStories.load(), controllerStories.load()]));

describe.each(["asynchronous", "quorum", "synchronous", "leaderless"] as const)("in %s mode", (mode) => {
  it.each(["Virginia", "Ireland"])("the menu predicts the loss of %s, and the headline names it", async (region) => {
    const { page, choose, offered, acknowledgesWrites } = start({ mode });
    const stops = /no majority|too few/.test(describeRegion(region, page.store.getState()) ?? "");
    const story = await choose("Kill", region);
    expect(story.headline).toContain(`${region} is down`);
    expect(story.headline.startsWith("Writes have stopped")).toBe(stops);
    expect(story.button?.label).toBe(`Restore ${region}`);
    expect(findStyleProblems(story)).toEqual([]);
    expect(acknowledgesWrites()).toBe(!stops);
    expect(offered(region)).toEqual(["Isolate", "Restore"]);
    expect((await choose("Restore", region)).headline).not.toContain("down");
    expect(acknowledgesWrites()).toBe(true);
  });
});

it("names a lost region in a cluster with a controller", async () => {
  const { choose } = start({ controller: DEFAULT_CONTROLLER });
  expect((await choose("Kill", "Ireland")).headline).toBe("Ireland is down. Writes continue.");
});

it("reconnects two regions from either side", async () => {
  const { page, choose } = start({});
  expect((await choose("Isolate", "Virginia")).headline).toBe("Ireland is isolated from Virginia. Writes continue.");
  await choose("Restore", "Ireland");
  expect(page.store.getState().disconnectedLinks).toEqual([]);
});

it("isolates and restores one of three regions without changing the others", async () => {
  const { choose, offered, acknowledgesWrites } = start({}, THREE);
  await choose("Isolate", "Ireland");
  await choose("Isolate", "Singapore");
  expect(acknowledgesWrites()).toBe(false);
  expect((await choose("Restore", "Ireland")).headline).toContain("Singapore is isolated");
  expect(offered("Ireland")).toEqual(["Kill", "Isolate"]);
  expect(offered("Singapore")).toEqual(["Kill", "Restore"]);
});
