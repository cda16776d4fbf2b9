// Every entry of the replica and link menus that changes the cluster also changes the headline, to a true one.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { type Address, clientId, replicaId } from "../../../../src/base/ids.ts";
import { nextChance } from "../../../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../../../src/base/units.ts";
import type { ReplicationMode } from "../../../../src/model/protocol/config/config.ts";
import type { Story } from "../../../../src/view/narration/storyTypes.ts";
import { buildLinkMenu } from "../../../../src/view/ui/views/cluster/stage/linkMenu.ts";
import type { MenuEntry } from "../../../../src/view/ui/views/cluster/stage/menuEntry.ts";
import { FAULT_CLAIMS, randomMildFault } from "../../../support/faultClaims.ts";
import { LEADER_BASED_CLAIMS } from "../../../support/leaderBasedClaims.ts";
import { LEADERLESS_CLAIMS } from "../../../support/leaderlessClaims.ts";
import { buildMenuConfig, MenuRun } from "../../../support/menuRun.ts";
import {
  checkNarrationScenarios,
  findStyleProblems,
  type NarrationScenario,
  type SeededNarrationScenario,
  toSentenceTemplate,
} from "../../../support/narrationChecker.ts";

const [r1, r3, r4, c3] = [replicaId(1), replicaId(3), replicaId(4), clientId(3)];
const MODES: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous", "leaderless"];

/** These entries open a panel, send a request, or repair a fault that a healthy replica does not have. */
const NO_FAULTS: readonly string[] = [
  "search",
  "write",
  "machine",
  "inspect",
  "tune",
  "slow1",
  "diskFast",
  "clockRight",
];

function listFaults(entries: readonly MenuEntry[]): readonly MenuEntry[] {
  return entries
    .filter(({ id, unavailableReason }) => unavailableReason === undefined && !NO_FAULTS.includes(id))
    .flatMap((entry) => (entry.choices ? listFaults(entry.choices) : entry));
}

const linkMenu = (from: Address, to: Address) => (page: MenuRun) =>
  buildLinkMenu(from, to, page.store.getState(), undefined).flat();

const MENUS: Readonly<Record<string, (page: MenuRun) => readonly MenuEntry[]>> = {
  "r1, the leader if there is one": (page) => page.menuOf(r1),
  r3: (page) => page.menuOf(r3),
  "the link from r1 to r3": linkMenu(r1, r3),
  "the link from r3 to r4": linkMenu(r3, r4),
  "the link from c3 to r3": linkMenu(c3, r3),
};

describe.each(MODES)("in %s mode", (mode) => {
  it.each(Object.entries(MENUS))("every fault in the menu of %s changes the headline", async (_, buildMenu) => {
    const config = buildMenuConfig({ mode });
    const healthy = new MenuRun(config);
    const usual = toSentenceTemplate(healthy.storyAfter(ZERO).headline);
    const faults = listFaults(buildMenu(healthy));
    expect(faults.length).toBeGreaterThan(5);
    for (const { name, perform } of faults) {
      const page = new MenuRun(config);
      await assertDefined(perform, name)(page.services);
      // An idle link has no next message, and a notice says so.
      if (page.rejections.some(({ field }) => field === "flight")) continue;
      for (const span of [millis(300), seconds(1.5)]) {
        const story = page.storyAfter(span);
        expect.soft(toSentenceTemplate(story.headline), name).not.toBe(usual);
        expect.soft([...findStyleProblems(story), ...page.findFalseClaims(FAULT_CLAIMS, story)], name).toEqual([]);
      }
    }
  });
});

it("says that writes wait once too few healthy disks are left for a quorum", () => {
  const page = new MenuRun(buildMenuConfig({ mode: "quorum" }));
  const waits = { headline: "Writes must wait for one of the slow disks." };
  const results = [r3, r4, replicaId(5)].map((id) => {
    page.run.command({ kind: "disk", replicaId: id, syncTime: millis(20), lies: false });
    const story = page.storyAfter(seconds(1));
    const isTrue = page.findFalseClaims(FAULT_CLAIMS, { ...story, ...waits }).length === 0;
    return { isSaid: story.reason?.includes(waits.headline), isTrue };
  });
  expect(results).toEqual([false, false, true].map((holds) => ({ isSaid: holds, isTrue: holds })));
});

it("the stories about mild faults and backlogs are true in random runs", () => {
  const scenarios = MODES.flatMap((mode): readonly SeededNarrationScenario[] => {
    const common = {
      run: { cluster: buildMenuConfig({ mode }).cluster },
      claims: mode === "leaderless" ? LEADERLESS_CLAIMS : LEADER_BASED_CLAIMS,
    };
    const slowing: NarrationScenario["setting"] = (rng) => ({
      kind: "slow",
      replicaId: r4,
      factor: nextChance(rng, 0.6) ? 90 : 1,
    });
    return [
      [{ ...common, setting: randomMildFault, only: ["disk", "clock", "setLink", "wipe"], obeys: 0 }, 1],
      [{ ...common, setting: slowing, only: ["slow"] }, 1],
    ];
  });
  const situations = [/is falling behind/, /has caught up/, /longer to sync/, /empty disk/, /of packets/];
  expect(checkNarrationScenarios(scenarios, situations)).toEqual({ wrong: [], missed: [] });
});

it.each(MODES)("in %s mode, the story of a lag answers its questions", async (mode) => {
  const page = new MenuRun(buildMenuConfig({ mode }, { readsPerSecond: 0, searchesPerSecond: 0 }));
  const follow = (): Story => {
    const { action } = assertDefined(page.storyAfter(seconds(3)).button, "a button");
    for (const command of action.kind === "sendCommands" ? action.commands : []) page.run.command(command);
    return page.storyAfter(seconds(3));
  };
  await page.choose(r3, "Lag behind");
  expect(page.storyAfter(seconds(20)).headline).toMatch(/^r3 applies writes 1\ss late/);
  if (mode === "leaderless") expect(follow().reason).toContain("A read that asks only r3 can be stale.");
  expect(follow().headline).toBe("r3 has stopped lagging.");
});

it.each(["quorum", "leaderless"] as const)("in %s mode, a lag is why a client misses its own write", async (mode) => {
  const page = new MenuRun(buildMenuConfig({ mode }));
  page.run.command({ kind: "setQuorum", writeQuorum: 3, readQuorum: 1 });
  await page.choose(r3, "Lag behind");
  const reasons = Array.from({ length: 60 }, () => page.storyAfter(millis(500)).reason);
  expect(reasons).toContain("r3 answered, but lags behind and had not applied the write.");
});

it.each([1, 3])(
  "with W = N and R = %i, writes wait for a lagging replica, and no read is stale",
  async (readQuorum) => {
    const page = new MenuRun(buildMenuConfig({ mode: "leaderless" }, { readsPerSecond: 0, searchesPerSecond: 0 }));
    page.run.command({ kind: "setQuorum", writeQuorum: 5, readQuorum });
    await page.choose(r3, "Lag behind");
    expect(page.storyAfter(seconds(20))).toMatchObject({
      reason: "To reach its write quorum, every other coordinator must wait for a lagging replica.",
      button: { label: "Stop lagging" },
    });
  },
);
