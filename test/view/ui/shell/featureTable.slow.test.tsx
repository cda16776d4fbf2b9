// Tries every cell of the feature table on a real run: the feature works, or is refused with the table's reason.

import { act, render, screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { describe, expect, it, vi } from "vitest";
import { seconds, ZERO } from "../../../../src/base/units.ts";
import { runScenario } from "../../../../src/cli/headless.ts";
import { whyPhonesCannotFollow } from "../../../../src/data/link/followedRun.ts";
import {
  FEATURE_OF_COMMAND,
  featureOfCommand,
  featureOfKind,
} from "../../../../src/model/protocol/config/commandFeatures.ts";
import { repairDelayOf } from "../../../../src/model/protocol/config/effectiveConfig.ts";
import { whyUnsupported } from "../../../../src/model/protocol/config/features.ts";
import { FEATURES, type Feature } from "../../../../src/model/protocol/config/featureTable.ts";
import { FAULTS } from "../../../../src/model/protocol/faults/faultTable.ts";
import { setReplicationMode } from "../../../../src/view/controllers/replication/replicationMode.ts";
import { getUnavailableReason } from "../../../../src/view/ui/shared/actions/actionAvailability.ts";
import { actionById } from "../../../../src/view/ui/shared/actions/actions.ts";
import type { ActionId } from "../../../../src/view/ui/shared/actions/actionTypes.ts";
import { performAction } from "../../../../src/view/ui/shared/actions/performAction.ts";
import { AppContext, type AppServices } from "../../../../src/view/ui/shared/hooks/appContext.ts";
import Dialogs from "../../../../src/view/ui/shell/dialogs/Dialogs.tsx";
import SettingsPanel from "../../../../src/view/ui/shell/panels/settings/SettingsPanel.tsx";
import { Toolbar } from "../../../../src/view/ui/shell/toolbar/Toolbar.tsx";
import CompareView from "../../../../src/view/ui/views/compare/CompareView.tsx";
import { Diagram } from "../../../../src/view/ui/views/Diagram.tsx";
import { isLongSuite } from "../../../support/cases.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";
import { chooseMenuItem } from "../../../support/menus.ts";
import { readScenario } from "../../../support/scenarioText.ts";

interface Cluster {
  readonly cluster: object;
  readonly shards?: object;
}

const RAFT = { leader: "r1" };
const LEADERLESS = { mode: "leaderless" };
const SHARDS = { count: 2, machines: 4, by: "nearness" };

const CLUSTERS = {
  Raft: { cluster: RAFT },
  controller: { cluster: { controller: {} } },
  leaderless: { cluster: LEADERLESS },
  "leaderless with siblings": { cluster: { ...LEADERLESS, leaderless: { conflictRule: "siblings" } } },
  "leaderless with stand-ins": { cluster: { ...LEADERLESS, standIns: 2, leaderless: { sloppyQuorum: true } } },
  "sharded Raft": { cluster: {}, shards: SHARDS },
  "sharded with a controller": { cluster: { controller: {} }, shards: SHARDS },
  "sharded leaderless": { cluster: LEADERLESS, shards: SHARDS },
} satisfies Record<string, Cluster>;

const LESSON = { question: "Does it work?", minutes: 1, takeHome: "It depends.", tryThis: "Try another cluster." };
const EXERCISE = {
  task: "Rescue the orders.",
  actions: [
    { say: "Heal", do: [{ do: "heal" }] },
    { say: "Restart", do: [{ do: "restartAll" }] },
  ],
  span: "1s",
  outcomeAfter: "1s",
  measures: [
    { of: "lost", label: "orders lost" },
    { of: "refused", label: "orders refused" },
  ],
};

const read = (file: object) =>
  readScenario(JSON.stringify({ format: "replicascope-scenario", version: 1, until: "3s", ...file }));

function compile(file: object) {
  const result = read(file);
  if (!result.ok) throw new Error(result.problem);
  return result.value;
}

/** Uses a feature. Returns the refusal, or undefined after checking that the feature worked. */
type Attempt = (cluster: Cluster) => string | undefined | Promise<string | undefined>;

const inFile =
  (extend: (cluster: Cluster) => object): Attempt =>
  (cluster) => {
    const result = read({ ...cluster, ...extend(cluster) });
    if (!result.ok) return result.problem;
    expect(runScenario(result.value).actionWarnings).toEqual([]);
    return undefined;
  };

const actionsFor = (actions: readonly object[], { shards }: Cluster) =>
  actions.map((action) => ({ at: "1s", ...action, ...(shards === undefined && { shard: undefined }) }));

/** Every list of actions that an attempt uses, to check that no command is forgotten. */
const triedActions: (readonly object[])[] = [];

function withActions(...actions: object[]): Attempt {
  triedActions.push(actions);
  return inFile((cluster) => ({ actions: actionsFor(actions, cluster) }));
}

const withOption = (option: object) => inFile(({ cluster }) => ({ cluster: { ...cluster, ...option } }));

const withScene = (scene: object) => inFile(() => ({ lesson: LESSON, scenes: [{ at: "1s", say: "Look.", ...scene }] }));

async function openPage(cluster: Cluster) {
  const page = await createHeadlessPage();
  await page.session.open({ ...compile(cluster) }, seconds(3));
  await vi.waitFor(() => expect(page.store.getState().virtualNow).toBe(seconds(3)));
  return page;
}

const pageAttempts = new Set<Attempt>();

/** The palette must announce the refusal that performing the action then gives. */
function onPage(
  open: ActionId | ((page: AppServices) => void),
  check: (page: AppServices) => Promise<unknown>,
): Attempt {
  const attempt: Attempt = async (cluster) => {
    const page = await openPage(cluster);
    await (typeof open === "string" ? performAction(actionById(open), page) : open(page));
    const state = page.store.getState();
    if (typeof open === "string") expect(getUnavailableReason(actionById(open), state)).toBe(state.notice?.text);
    expect(state.dialog === undefined && state.view === "stage").toBe(state.notice !== undefined);
    if (state.notice === undefined) await check(page);
    return state.notice?.text;
  };
  pageAttempts.add(attempt);
  return attempt;
}

const showsRole =
  (role: string, content = <Dialogs />) =>
  async (page: AppServices) => {
    const { unmount } = render(<AppContext value={page}>{content}</AppContext>);
    await screen.findAllByRole(role);
    unmount();
  };

/** `healAfter` gets a warning instead of an error. Without shards there is no place to write the option. */
const healing: Attempt = (cluster) => {
  if (cluster.shards === undefined) {
    const { config } = compile(cluster);
    expect(repairDelayOf(config)).toBeUndefined();
    return whyUnsupported("healing", config);
  }
  const actions = [{ at: "1s", do: "crash", machine: "m2" }];
  const scenario = compile({ ...cluster, shards: { ...SHARDS, healAfter: "1s" }, actions, until: "8s" });
  const [warning] = scenario.warnings;
  expect((runScenario(scenario).report.healing?.rebuilt ?? 0) > 0).toBe(warning === undefined);
  return warning;
};

const exercise: Attempt = async (cluster) => {
  const refusal = await withScene({ turn: EXERCISE })(cluster);
  expect(whyPhonesCannotFollow(compile(cluster).config, 0) === undefined).toBe(refusal === undefined);
  return refusal;
};

const ATTEMPTS: Record<Feature, readonly Attempt[]> = {
  elections: [withActions({ do: "setTimings", electionTimeout: ["200ms", "400ms"], heartbeatInterval: "40ms" })],
  refresh: [withOption({ refreshInterval: "1s" })],
  raftRules: [withActions({ do: "setRule", rule: "readConfirmation", on: false })],
  controller: [
    ...["crashController", "pauseController"].map((name) => withActions({ do: name, for: "300ms" })),
    withActions({ do: "setController", lease: "300ms" }),
  ],
  votingRules: [withActions({ do: "setRule", rule: "preVote", on: true })],
  timeOut: [withActions({ do: "timeOut", replica: "r2", shard: "A" })],
  initialLogs: [
    withOption({ initialLogs: [{ terms: "1" }, { terms: "1" }, { terms: "" }], leader: undefined }),
    withOption({ electionTimers: "manual" }),
    withActions({ do: "setElectionTimers", electionTimers: "manual" }),
  ],
  leaderChange: ["transfer", "promote"].map((name) => withActions({ do: name, replica: "r2", shard: "A" })),
  readPolicy: [withActions({ do: "setPolicy", readPolicy: "leader" })],
  degradedMode: [withActions({ do: "setDegrade", on: true })],
  leaderlessSettings: [withActions({ do: "setLeaderless", hintedHandoff: false })],
  standIns: [withOption({ standIns: 2 })],
  overload: [
    withActions({ do: "setRetries", retries: 2 }),
    withActions({ do: "setLoadBalancing", loadBalancing: "roundRobin" }),
    withActions({ do: "setQueueTimeout", queueTimeout: "1s" }),
    withActions({ do: "setQueueOrder", queueOrder: "readsLast" }),
    withOption({ queueOrder: "readsLast" }),
    withScene({ picture: "load" }),
  ],
  backups: [withActions({ do: "backup" }, { at: "2s", do: "restoreBackup" }), withScene({ picture: "backups" })],
  scriptedRead: [withActions({ do: "read", id: "p-001" })],
  bulkDelete: [withActions({ do: "deleteCategory", category: "Tents" })],
  reembedding: [withActions({ do: "reembed" })],
  randomFaults: [withActions({ do: "randomFaults", fault: "slow" }), onPage("gameDay", showsRole("button"))],
  regions: [
    withOption({ regions: [{ name: "East", replicas: ["r1", "r2", "r3"] }] }),
    onPage(({ store }) => store.getState().openDialog({ kind: "regions" }), showsRole("table")),
  ],
  distance: [withActions({ do: "distance", replica: "r2", extra: "20ms" })],
  manualMembership: [
    withActions({ do: "addReplica" }),
    withActions({ do: "removeReplica", replica: "r3" }),
    withActions({ do: "replaceReplica", replica: "r3" }),
    withActions({ do: "setMembers", voters: ["r1", "r2"] }),
  ],
  membershipRules: [withActions({ do: "setMembership", membershipChange: "joint" })],
  forceNewCluster: [withActions({ do: "forceNewCluster", replica: "r1" })],
  rollingRestart: [withActions({ do: "restartAll", lasts: "100ms" })],
  machines: [withActions({ do: "addMachine" }), withActions({ do: "removeMachine", machine: "m3" })],
  searchRouting: [withActions({ do: "setNprobe", nprobe: 1 }), withActions({ do: "setRouting", routing: "random" })],
  hedgeChange: [withActions({ do: "setHedgeAfter", hedgeAfter: "100ms" })],
  healing: [healing],
  history: [
    withScene({ picture: "history", item: "p-001" }),
    onPage("view-history", async ({ session }) =>
      expect(await session.query("itemHistory", "p-001")).toMatchObject({ id: "p-001" }),
    ),
  ],
  logs: [withScene({ picture: "logs" }), onPage("view-logs", showsRole("grid", <Diagram name="logs" />))],
  spacetime: [
    onPage("view-spacetime", async ({ session }) => {
      const { events } = await session.query("chronicle", { from: ZERO, to: seconds(1), limit: 1_000 });
      expect(events).not.toEqual([]);
    }),
  ],
  conflictView: [
    onPage("view-conflicts", async ({ session }) =>
      expect(await session.query("conflicts", {})).toMatchObject({ items: [] }),
    ),
  ],
  comparison: [onPage("view-compare", showsRole("table", <CompareView />))],
  valueTable: [onPage(({ store }) => store.getState().openDialog({ kind: "values" }), showsRole("table"))],
  lessonEditor: [onPage("addScene", showsRole("textbox"))],
  phoneRuns: [exercise],
};

const EVERY_COMMIT = ["Raft", "leaderless", "leaderless with stand-ins", "sharded with a controller"];

describe.each(Object.entries(CLUSTERS).filter(([name]) => isLongSuite || EVERY_COMMIT.includes(name)))(
  "a %s cluster",
  (_name, cluster) => {
    it.each(Object.keys(FEATURES) as Feature[])("runs %s, or refuses with the table's reason", async (feature) => {
      const { config } = compile(cluster);
      for (const attempt of ATTEMPTS[feature]) {
        // The page opens a shard for a feature that needs one, but a lesson cannot.
        const opensShard = "perShard" in FEATURES[feature] && pageAttempts.has(attempt);
        const reason = whyUnsupported(feature, opensShard ? { cluster: config.cluster } : config);
        expect(await attempt(cluster)).toEqual(reason && expect.stringContaining(reason));
      }
    });

    it("refuses a user's command for a missing feature with the table's reason", async () => {
      const { session } = await openPage(cluster);
      const { config } = compile(cluster);
      for (const { command, shard } of listTriedCommands()) {
        const feature = featureOfCommand(command);
        const message = feature && whyUnsupported(feature, config);
        if (message === undefined || command.kind === "aimed" || command.kind === "leftOut") continue;
        expect(await session.command(command, config.shards && shard)).toMatchObject({
          isAccepted: false,
          problem: { message },
        });
      }
    });
  },
);

/** The commands of the tried actions, compiled for the last cluster that supports them. */
function listTriedCommands() {
  return triedActions.flatMap((actions) => {
    const results = Object.values(CLUSTERS).map((cluster) =>
      read({ ...cluster, actions: actionsFor(actions, cluster) }),
    );
    return results.findLast((result) => result.ok)?.value.commands ?? [];
  });
}

it("tries every command that needs a feature", () => {
  const tried = new Set<string>(listTriedCommands().map(({ command }) => command.kind));
  const untried = Object.keys({ ...FEATURE_OF_COMMAND, ...FAULTS }).filter(
    (kind) => featureOfKind(kind) && !tried.has(kind),
  );
  expect(untried).toEqual([]);
});

it("closes a view that the next run lacks, and Undo brings the view back", async () => {
  const page = await openPage(CLUSTERS.leaderless);
  const expectView = (mode: string, picture: string) =>
    vi.waitFor(() => expect(page.store.getState()).toMatchObject({ view: picture, config: { cluster: { mode } } }));
  await performAction(actionById("view-conflicts"), page);
  await performAction(actionById("startAfresh"), page);
  await expectView("quorum", "stage");
  await performAction(actionById("undo"), page);
  await expectView("leaderless", "rules");
  await setReplicationMode(page, "asynchronous");
  await expectView("asynchronous", "stage");
});

describe("a control that cannot work", () => {
  async function renderControls(cluster: Cluster) {
    const page = await openPage(cluster);
    render(
      <AppContext value={page}>
        <Toolbar />
        <SettingsPanel />
      </AppContext>,
    );
    const openModes = () => act(() => performAction(actionById("kind"), page));
    return { openModes };
  }

  it("is disabled in the settings and says why", async () => {
    await renderControls(CLUSTERS["sharded leaderless"]);
    for (const name of [/^Run seed/, /^Regions/]) await userEvent.click(screen.getByRole("button", { name }));
    const control = screen.getByRole("button", { name: "Set up regions…" });
    expect(control).toBeDisabled();
    expect(control.closest("fieldset")).toHaveAccessibleDescription(expect.stringContaining(FEATURES.regions.sharded));
    expect(screen.getByRole("combobox", { name: "Dataset" })).toBeEnabled();
    expect(screen.getByRole("button", { name: "Import vectors or texts…" })).toBeEnabled();
  });

  it("is disabled in the menu and says why", async () => {
    await renderControls(CLUSTERS["sharded Raft"]);
    await userEvent.click(screen.getByRole("button", { name: /^View/ }));
    await chooseMenuItem(userEvent.setup(), "More views");
    const item = await screen.findByRole("menuitemradio", { name: /^Backups/ });
    expect(item).toHaveAttribute("aria-disabled", "true");
    expect(item).toHaveTextContent(FEATURES.backups.sharded);
  });

  it("is disabled in the list of modes and says why", async () => {
    await (await renderControls(CLUSTERS["sharded leaderless"])).openModes();
    const modes = await screen.findByRole("dialog", { name: "Cluster" });
    expect(within(modes).getByRole("button", { name: "Increase N" })).not.toHaveAttribute("aria-disabled", "true");
    expect(within(modes).getByRole("button", { name: /^After/ })).toBeDisabled();
    expect(modes).toHaveTextContent(FEATURES.healing.leaderless);
  });

  it("includes the choice of sharding, if the run needs a feature that shards lack", async () => {
    await (await renderControls({ cluster: { queueOrder: "readsLast" } })).openModes();
    const reason = await screen.findByText(FEATURES.overload.sharded);
    expect(reason.closest("button")).toHaveAttribute("aria-disabled", "true");
  });
});
