// Checks that released controls and shortcuts stay reachable, on the first screen or after one click.
import { act, screen } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ZERO } from "../../../../src/base/units.ts";
import { createPatchedRun } from "../../../../src/view/store/runInputs.ts";
import { ACTIONS } from "../../../../src/view/ui/shared/actions/actions.ts";
import { Toolbar } from "../../../../src/view/ui/shell/toolbar/Toolbar.tsx";
import { healthyTrio } from "../../../support/frames.ts";
import { chooseFromMainMenu, chooseMenuItem } from "../../../support/menus.ts";
import { mockDesktopViewport, mockPhoneViewport } from "../../../support/mockViewport.ts";
import { renderApp } from "../../../support/renderApp.tsx";
import { renderPart } from "../../../support/renderPart.tsx";

beforeEach(mockDesktopViewport);
afterEach(() => vi.restoreAllMocks());

/** Maps each released shortcut to its action. */
const KEYS: Readonly<Record<string, string>> = {
  ...{ ",": "stepBack", b: "turnBefore", n: "turnAfter", j: "jump", e: "backToNow", Space: "playPause", ".": "step" },
  ...{ w: "slowReal", k: "killLeader", p: "partition", h: "heal", g: "gameDay", l: "lessons", a: "addScene" },
  ...{
    m: "view-compare",
    s: "share",
    o: "runs",
    r: "restartRun",
    "Mod+z": "undo",
    "Mod+Shift+z": "redo",
    f: "present",
  },
  ...{
    "/": "search",
    d: "view-spacetime",
    v: "view-map",
    q: "view-conflicts",
    t: "theme",
    "?": "keys",
    Escape: "escape",
  },
  ...{ 1: "select-r1", 2: "select-r2", 3: "select-r3", 4: "select-r4", 5: "select-r5", 6: "select-r6" },
  ...{ 7: "select-r7", 8: "select-r8", 9: "select-r9" },
};

const FIRST_CONTROLS = [
  ...["Lessons", "Menu", /Kill the leader/, /^\d+ writes, nothing lost$/, /^Jump to a time/, "View: Cluster"],
  ...[/^Async/, "Quorum", /^Sync/, "Leaderless", "slow", "real", "Step back", "Step forward"],
];

/** The other released controls, after the button that reveals them. */
const REVEALED_CONTROLS = [
  [
    /^Cluster: /,
    ["N", "W", "R"].flatMap((letter) => [`What ${letter} means`, `Decrease ${letter}`, `Increase ${letter}`]),
  ],
  [/nothing lost$/, [/^\d+ writes$/, /stale results$/, /failed searches$/]],
  [
    "Timeline",
    [
      ...["Restart run", "Previous key event", "Next key event", "Run to…", /^Branches/, "Show a longer period"],
      ...["Show a shorter period", "Lanes and values", /^Copy run hash/],
    ],
  ],
] as const;

/** The released menu entries. */
const MENU = {
  Cluster: ["Add a replica", "Rolling restart", "Equivalent database settings…"],
  Data: ["Search products", "Compare replicas’ results", "Import vectors or texts…"],
  Faults: ["Kill the leader", "Partition", "Heal", "Inject random"],
  Run: [
    ...["Restart run", "Reset cluster", "Change seed…", "Stop scripted events", "Save or open…"],
    ...["Add a scene…", "Edit my lesson…", "Example run: Rush hour", "Example run: A bad import"],
  ],
  "Glossary and help": ["Keyboard shortcuts", "About"],
};
const TOP_LEVEL = ["Commands…", "Share…", "View", "Timeline", "Theme", "Lessons…", "Present", "Undo", "Redo"];

it("keeps every shortcut's action", () => {
  const now = Object.fromEntries(ACTIONS.flatMap(({ key, id }) => (key === undefined ? [] : [[key, id]])));
  expect(now).toMatchObject(KEYS);
});

it("shows every control, initially or after one click", async () => {
  const { user } = await renderApp({ frame: { ...healthyTrio, isPlaying: false }, shows: "plain" });
  for (const name of FIRST_CONTROLS) expect(screen.getAllByRole("button", { name })[0], String(name)).toBeVisible();
  for (const [opener, names] of REVEALED_CONTROLS) {
    await user.keyboard("{Escape}");
    await user.click(await screen.findByRole("button", { name: opener }));
    for (const name of names) expect(await screen.findByRole("button", { name })).toBeVisible();
  }
  for (const name of ["Speed", "Playhead"]) expect(screen.getByRole("slider", { name })).toBeVisible();
});

it("keeps every released view in the View switcher", async () => {
  const { user } = await renderPart(<Toolbar />, { frame: healthyTrio, shows: "plain" });
  await user.click(screen.getByRole("button", { name: "View: Cluster" }));
  await chooseMenuItem(user, "More views");
  for (const name of [/^Message diagram/, /^Embedding map/, /^Compare modes/, /^Conflict resolution/, /^History of/])
    expect(await screen.findByRole("menuitemradio", { name })).toBeVisible();
});

it("opens every released panel from the View switcher", async () => {
  const { user } = await renderApp({ frame: healthyTrio, shows: "plain" });
  for (const name of ["Search", "Write", "Events", "Settings"]) {
    await user.click(screen.getByRole("button", { name: "View: Cluster" }));
    await chooseMenuItem(user, name);
    expect(await screen.findByRole("region", { name: `${name} panel` })).toBeVisible();
  }
});

async function expectMenuItems(names: readonly string[]): Promise<void> {
  for (const name of names)
    expect(await screen.findByRole("menuitem", { name: (found) => found.startsWith(name) })).toBeVisible();
}

it.each([
  ["laptop", mockDesktopViewport],
  ["phone", mockPhoneViewport],
])("keeps every menu entry within 15 rows on a %s", async (_, mockViewport) => {
  mockViewport();
  const { user, store } = await renderPart(<Toolbar />, { frame: healthyTrio, shows: "plain" });
  await chooseFromMainMenu(user);
  await expectMenuItems(TOP_LEVEL);
  expect(screen.getAllByRole("menuitem")).toHaveLength(15);
  for (const [submenu, names] of Object.entries(MENU)) {
    await chooseMenuItem(user, submenu);
    await expectMenuItems(names);
  }
  const inputs = createPatchedRun(healthyTrio.config, {});
  act(() => store.patchState({ scenario: { name: "a", title: "A", about: "", inputs, at: ZERO, speed: 1 } }));
  await expectMenuItems(["Leave lesson"]);
});
