// Tests the app shell on a fake session: toolbar, shortcuts, dialogs and the failure banner.

import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it, vi } from "vitest";
import { millis, seconds } from "../../../../src/base/units.ts";
import { DEFAULT_CLUSTER } from "../../../../src/model/protocol/config/defaults.ts";
import { describeKeyEvents } from "../../../../src/view/ui/shell/notices/eventAnnouncements.ts";
import { findKeyEventsSince, joinAnnouncement } from "../../../../src/view/ui/shell/notices/LiveRegion.tsx";
import { submitReplicaCount } from "../../../support/clusterForm.ts";
import { aConfig, aFrame, healthyTrio, partitionOfFive, r1, r2 } from "../../../support/frames.ts";
import { findPartitionPanel } from "../../../support/partitionPanel.ts";
import { renderApp } from "../../../support/renderApp.tsx";
import { openClusterMenu, openCounts } from "../../../support/toolbar.ts";
import { acknowledged, done, lost, rolledBack } from "../../store/eventFixtures.ts";

describe("the page", () => {
  it("shows the current headline", async () => {
    await renderApp({ frame: healthyTrio });
    expect(screen.getByRole("heading", { level: 2, name: "Three replicas hold the same vectors." })).toBeVisible();
  });

  it("shows cancellable progress while a run is opening", async () => {
    const { user, session, emit } = await renderApp({ frame: healthyTrio });
    const cancel = vi.spyOn(session, "cancelOpening");
    await emit({ loadProgress: { reachedAt: seconds(30), end: seconds(120) } });
    const card = within(await screen.findByRole("region", { name: "Computing a run" }));
    expect(card.getByRole("progressbar")).toHaveAttribute("value", String(seconds(30)));
    await user.click(card.getByRole("button", { name: "Cancel" }));
    expect(cancel).toHaveBeenCalledOnce();
  });

  it("shows counters for acknowledged writes and failed searches", async () => {
    const { user } = await renderApp({ frame: partitionOfFive });
    const counters = await openCounts(user);
    expect(counters.getByText("1,204")).toBeVisible();
    expect(counters.getByRole("button", { name: /failed searches$/ })).toHaveAccessibleDescription(
      /Searches that timed out/,
    );
  });

  it("changes theme on the document", async () => {
    const { user } = await renderApp();
    expect(document.documentElement.dataset.theme).toBe("light");
    await user.keyboard("t");
    expect(document.documentElement.dataset.theme).toBe("dark");
    await user.keyboard("t");
  });
});

describe("the toolbar", () => {
  it("has protocol marks under View, which start off and follow the I key", async () => {
    const { user, store } = await renderApp({ shows: "plain" });
    await user.click(screen.getByRole("button", { name: "View: Cluster" }));
    await user.click(await screen.findByRole("menuitemcheckbox", { name: "Protocol marks", checked: false }));
    expect(store.getState()).toMatchObject({ showsProtocolMarks: true, panelMode: "closed", isTimelineOpen: false });
    await user.keyboard("{Escape}");
    await waitFor(() => expect(screen.queryByRole("menu")).toBeNull());
    await user.keyboard("i");
    expect(store.getState().showsProtocolMarks).toBe(false);
  });

  it("closes the cluster menu with a second click on its button", async () => {
    const { user } = await renderApp();
    await openClusterMenu(user);
    await user.click(screen.getByRole("button", { name: /^Cluster: / }));
    expect(screen.getByRole("button", { name: /^Cluster: / })).toHaveAttribute("aria-expanded", "false");
  });

  it("asks before a step of N replaces a scenario", async () => {
    const { user, session, store } = await renderApp();
    const { inputs, at } = await session.inputs();
    act(() => store.patchState({ scenario: { name: "a", title: "A", about: "", inputs, at, speed: 1 } }));
    await user.click((await openClusterMenu(user)).getByRole("button", { name: "Increase N" }));
    expect(await screen.findByRole("button", { name: "From the beginning" })).toBeVisible();
    expect(session.opened).toEqual([]);
  });

  it("starts a new run with each step of N, and keeps W a majority", async () => {
    const { user, session, store } = await renderApp();
    const menu = await openClusterMenu(user);
    await user.click(menu.getByRole("button", { name: "Increase N" }));
    await waitFor(() => expect(store.getState().notice?.text).toBe("Started a new run with 4 replicas."));
    expect(session.opened).toMatchObject([{ inputs: { config: { cluster: { replicaCount: 4, writeQuorum: 3 } } } }]);
    expect(store.getState().undoRuns).toHaveLength(1);
  });

  it("sends a mode change, and shows the new mode only once the run reports it", async () => {
    const { user, session, emit } = await renderApp();
    await user.click(screen.getByRole("button", { name: /^Async/ }));
    expect(session.commands).toEqual([{ kind: "setMode", mode: "asynchronous" }]);
    expect(screen.getByRole("button", { name: "Quorum" })).toHaveAttribute("aria-pressed", "true");
    await emit({ config: aConfig(3, { mode: "asynchronous" }) });
    expect(screen.getByRole("button", { name: /^Async/ })).toHaveAttribute("aria-pressed", "true");
  });

  it("shows the sum of W and R only while the quorums overlap", async () => {
    const { emit, user } = await renderApp();
    const menu = await openClusterMenu(user);
    expect(menu.queryByText(/overlaps/)).toBeNull();
    await emit({ config: aConfig(5, { mode: "leaderless", writeQuorum: 3, readQuorum: 3 }) });
    expect(menu.getByText("3 + 3 > 5: every read quorum overlaps every write quorum")).toBeVisible();
    await emit({ config: aConfig(5, { mode: "leaderless", writeQuorum: 2, readQuorum: 3 }) });
    expect(menu.queryByText(/overlaps/)).toBeNull();
  });

  it("steps W and R within the cluster, and warns in words", async () => {
    const { emit, session, user } = await renderApp();
    await openClusterMenu(user);
    await user.click(screen.getByRole("button", { name: "Decrease W" }));
    expect(session.commands).toEqual([{ kind: "setQuorum", writeQuorum: 1, readQuorum: 2 }]);
    await emit({ config: aConfig(3, { writeQuorum: 1, readPolicy: "quorum" }) });
    expect(screen.getByText("W is below a majority: acknowledged writes can be lost")).toBeVisible();
    expect(screen.getByText("W + R does not exceed 3: reads may be stale")).toBeVisible();
    // At its limit, a stepper keeps the focus but sends no command.
    const least = screen.getByRole("button", { name: "Decrease W" });
    expect(least).toHaveAttribute("aria-disabled", "true");
    expect(least).toHaveFocus();
    await user.keyboard("{Enter}");
    expect(session.commands).toHaveLength(1);
  });

  it.each([
    [3, "3 replicas", "Decrease R"],
    [1, "one replica", "Increase R"],
  ])("shows R as 1 until the first press enables quorum reads with R = %i", async (readQuorum, words, press) => {
    const off = { readPolicy: "any", readQuorum } as const;
    const { emit, session, store, user } = await renderApp({ frame: aFrame({ config: aConfig(3, off) }) });
    await openClusterMenu(user);
    expect(screen.getByRole("status", { name: "R, read quorum of 3, off" })).toHaveTextContent("1");
    expect(screen.getByText(/^R is unused: any one replica answers/)).toBeVisible();
    expect(screen.getByRole("button", { name: "Decrease R" })).toHaveAttribute("aria-disabled", "true");
    await user.click(screen.getByRole("button", { name: "Increase R" }));
    const { stalenessBound } = DEFAULT_CLUSTER;
    expect(session.commands).toEqual([{ kind: "setPolicy", readPolicy: "quorum", stalenessBound }]);
    expect(store.getState().undoRuns).toHaveLength(1);
    expect(store.getState().notice?.text).toBe(`Quorum reads are on: each read waits for ${words}.`);
    await emit({ config: aConfig(3, { ...off, readPolicy: "quorum" }) });
    await emit();
    expect(screen.getByRole("status", { name: "R, read quorum of 3" })).toHaveTextContent(String(readQuorum));
    await user.click(screen.getByRole("button", { name: press }));
    expect(session.commands.at(-1)).toEqual({ kind: "setQuorum", writeQuorum: 2, readQuorum: 2 });
  });

  it("shows a scenario's N even if it exceeds the page's limit", async () => {
    await renderApp({ frame: aFrame({ config: aConfig(12) }) });
    expect(screen.getByRole("button", { name: /^Cluster: 12 replicas/ })).toHaveTextContent("12");
  });

  it("asks for confirmation before the form changes N", async () => {
    const { user, session } = await renderApp();
    await openClusterMenu(user);
    await submitReplicaCount(user, 5);
    const anew = await screen.findByRole("button", { name: "From the beginning" });
    expect(anew).toHaveAccessibleDescription(/with 5 replicas\. Undo brings this run back/);
    expect(session.commands).toEqual([]);
  });

  it("explains that R applies only to quorum reads", async () => {
    const { user } = await renderApp();
    await openClusterMenu(user);
    expect(screen.getByRole("button", { name: "What R means" })).toHaveAccessibleDescription(
      /applies only to quorum reads/,
    );
  });

  it("shows a neutral verdict for losses that the mode allows", async () => {
    const { emit } = await renderApp({ frame: aFrame({ config: aConfig(3, { mode: "asynchronous" }) }) });
    expect(screen.getByRole("status", { name: "Guarantees: No acknowledged write lost" })).toBeVisible();
    const kept = {
      name: "AcknowledgedWritesKept",
      promised: false,
      withdrawnBy: "asynchronous replication",
      sequence: undefined,
      brokenPromise: false,
      count: 5,
      at: millis(5_000),
      message: "",
    } as const;
    await emit({ counters: { ...aFrame().counters, acknowledgedWritesLost: 5 }, verdicts: [kept] });
    expect(
      screen.getByRole("status", {
        name: "Guarantees: not guaranteed by asynchronous replication: 5 acknowledged writes lost",
      }),
    ).toBeVisible();
  });
});

describe("keyboard shortcuts", () => {
  it("plays, steps, kills the leader and heals", async () => {
    const { user, session, emit } = await renderApp({ frame: partitionOfFive });
    await user.keyboard(" ");
    expect(session.frame.isPlaying).toBe(true);
    await emit();
    await user.keyboard("w");
    expect(session.rates).toEqual([1]);
    await user.keyboard(".kh");
    expect(session.steps).toBe(1);
    expect(session.commands).toEqual([{ kind: "crash", replicaId: 4, silent: false }, { kind: "heal" }]);
  });

  it("ignores shortcuts while the user types in a field", async () => {
    const { user, session } = await renderApp();
    await user.keyboard("/");
    expect(screen.getByRole("textbox", { name: "Search products" })).toHaveFocus();
    await user.keyboard("k .");
    expect(session.commands).toEqual([]);
    expect(session.steps).toBe(0);
  });

  it("lets Space activate a button that has keyboard focus", async () => {
    const { user, session } = await renderApp();
    await user.tab();
    screen.getByRole("button", { name: /^Sync/ }).focus();
    await user.keyboard(" ");
    expect(session.frame.isPlaying).toBe(false);
    expect(session.commands).toEqual([{ kind: "setMode", mode: "synchronous" }]);
  });

  it("plays on Space after a button was clicked", async () => {
    const { user, session } = await renderApp();
    await user.click(screen.getByRole("button", { name: /^Async/ }));
    await user.keyboard(" ");
    expect(session.frame.isPlaying).toBe(true);
    expect(session.commands).toHaveLength(1);
  });

  it("selects a replica by digit, and clears the selection with Escape", async () => {
    const { user, store } = await renderApp();
    await user.keyboard("2");
    expect(store.getState().selection).toEqual({ kind: "replica", replicaId: r2 });
    await user.keyboard("9");
    expect(store.getState().selection).toEqual({ kind: "replica", replicaId: r2 });
    await user.keyboard("{Escape}");
    expect(store.getState().selection).toBeUndefined();
  });

  it("lists the registered shortcuts in the help dialog", async () => {
    const { user } = await renderApp();
    await user.keyboard("?");
    const sheet = within(await screen.findByRole("dialog", { name: "Keyboard shortcuts" }));
    expect(sheet.getByText("Kill the leader")).toBeVisible();
    expect(sheet.getByText("C, then 1 – 5")).toBeVisible();
    expect(sheet.getByText("1 – 3")).toBeVisible();
    await user.keyboard("{Escape}");
    await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  });
});

describe("the partition panel", () => {
  it("explains what each side can do, and applies the chosen partition", async () => {
    const { user, session } = await renderApp();
    await user.keyboard("p");
    const panel = within(await findPartitionPanel());
    await user.click(panel.getByRole("button", { name: "Leader alone" }));
    expect(panel.queryByText(/^The side with/)).toBeNull();
    await user.click(panel.getByRole("button", { name: "Show what will happen" }));
    expect(
      panel.getByText("The side with r1 (1 of 3 replicas) can neither elect a leader nor acknowledge writes."),
    ).toBeVisible();
    await user.click(panel.getByText("Choose each side"));
    await user.click(panel.getByRole("radio", { name: "client c1 on side A" }));
    expect(
      panel.getByText(
        "The side with r1 and client c1 (1 of 3 replicas) can neither elect a leader nor acknowledge writes.",
      ),
    ).toBeVisible();
    await user.click(panel.getByRole("button", { name: "Partition the network" }));
    expect(session.commands).toEqual([
      {
        kind: "partition",
        groups: [
          [r1, 101],
          [2, 3, 102, 103],
        ],
      },
    ]);
    await waitFor(() => expect(screen.queryByRole("region", { name: "Partition the network" })).toBeNull());
  });

  it("previews the line on the stage until the panel closes", async () => {
    const { user, session } = await renderApp();
    const countLines = () => document.querySelectorAll(".stage-partition:not([display=none])").length;
    await user.keyboard("p");
    const panel = within(await findPartitionPanel());
    await waitFor(() => expect(countLines()).toBe(1));
    await user.click(panel.getByRole("button", { name: "Cancel" }));
    await waitFor(() => expect(countLines()).toBe(0));
    expect(session.commands).toEqual([]);
  });

  it("isolates the leader and its clients by default, using the stage's terms", async () => {
    const { user, session } = await renderApp();
    await user.keyboard("p");
    const panel = await findPartitionPanel();
    const ready = within(panel).getByRole("button", { name: "Leader and its clients" });
    expect(ready).toHaveAttribute("aria-pressed", "true");
    await waitFor(() => expect(within(panel).getByRole("button", { name: "Partition the network" })).toHaveFocus());
    expect(panel.textContent).not.toMatch(/server|shop|save/i);
    await user.keyboard("{Enter}");
    expect(session.commands).toMatchObject([
      {
        kind: "partition",
        groups: [
          [r1, 101],
          [2, 3, 102, 103],
        ],
      },
    ]);
    await waitFor(() => expect(screen.queryByRole("region", { name: "Partition the network" })).toBeNull());
  });

  it("keeps focus on a preset when a leader crash renames it", async () => {
    const { user, emit } = await renderApp();
    await user.keyboard("p");
    await user.click(await screen.findByText("Leader alone"));
    await emit({ replicas: healthyTrio.replicas.map((replica) => ({ ...replica, alive: replica.replicaId !== r1 })) });
    expect(await screen.findByText("r2 alone")).toHaveFocus();
  });

  it("applies a chosen preset to the cluster as it is now", async () => {
    const { user, emit, session } = await renderApp();
    await user.keyboard("p");
    const panel = within(await findPartitionPanel());
    await user.click(panel.getByText("Leader alone"));
    await emit({ replicas: healthyTrio.replicas.map((replica) => ({ ...replica, alive: replica.replicaId !== r1 })) });
    await panel.findByRole("button", { name: "r2 alone", pressed: true });
    await user.click(panel.getByRole("button", { name: "Partition the network" }));
    expect(session.commands).toEqual([{ kind: "partition", groups: [[r2], [1, 3, 101, 102, 103]] }]);
  });

  it.each(["{Enter}", "{Escape}"])("gives back the previous panel and the focus after %s", async (key) => {
    const { user, store } = await renderApp();
    act(() => store.getState().openPanel("events"));
    const opener = screen.getByRole("button", { name: /^replica r2/ });
    act(() => opener.focus());
    await user.keyboard("p");
    const panel = within(await findPartitionPanel());
    await waitFor(() => expect(panel.getByRole("button", { name: "Partition the network" })).toHaveFocus());
    await user.keyboard(key);
    expect(await screen.findByRole("region", { name: "Events panel" })).toBeVisible();
    expect(opener).toHaveFocus();
  });

  it("disables the button while everyone is on one side", async () => {
    const { user } = await renderApp();
    await user.keyboard("p");
    const panel = within(await findPartitionPanel());
    await user.click(panel.getByRole("button", { name: "Leader alone" }));
    await user.click(panel.getByText("Choose each side"));
    await user.click(panel.getByRole("radio", { name: "r1 on side B" }));
    expect(panel.getByText("A partition needs at least two sides.")).toBeVisible();
    expect(panel.getByRole("button", { name: "Partition the network" })).toBeDisabled();
  });
});

describe("a failure", () => {
  const runError = { replicaId: r2, at: healthyTrio.virtualNow, seed: 7, message: "term 3 is not above 4", trace: [] };

  it.each([true, false])("names the replica, time and seed, and offers a restart (playing: %s)", async (isPlaying) => {
    const { user, session, store } = await renderApp({ frame: aFrame({ runError, isPlaying }) });
    const banner = within(screen.getByRole("alert"));
    expect(banner.getByRole("heading", { name: /Replica r2 failed at simulated time 5.000 s/ })).toBeVisible();
    expect(banner.getByText("term 3 is not above 4")).toBeVisible();
    expect(banner.getByText(/with seed 7/)).toBeVisible();
    await user.click(banner.getByRole("button", { name: "Restart run" }));
    await waitFor(() => expect(session.opened).toHaveLength(1));
    expect(session.opened[0]?.inputs).toMatchObject({ config: { seed: 7, cluster: DEFAULT_CLUSTER }, commands: [] });
    await waitFor(() => expect(store.getState().notice?.text).toMatch(/^Restarted the run/));
    expect(session.frame.isPlaying).toBe(isPlaying);
  });
});

describe("the counters", () => {
  it("count stale reads and searches, but not approximate index misses", async () => {
    const searches = { right: 9, wrong: 4, outdated: 1, missing: 1, ghost: 0, skipped: 2, empty: 0 };
    const { emit, user } = await renderApp();
    await openCounts(user);
    await emit({ searchQuality: { ...searches, lastCorrectAt: seconds(1), stale: 37 } });
    const name = screen.getByRole("button", { name: "37 stale results" });
    expect(name.closest("dl")).toHaveTextContent(/37$/);
  });
});

describe("the live region", () => {
  it("announces only key events, merged into one message", () => {
    const crash = done({ kind: "crash", replicaId: r1 });
    expect(findKeyEventsSince([acknowledged(1, 1), crash, acknowledged(1, 2)], 0)).toEqual([crash]);
    expect(findKeyEventsSince([crash], crash.sequence)).toEqual([]);
    expect(joinAnnouncement(["One", "two"])).toBe("One. two.");
    expect(joinAnnouncement(["a", "b", "c", "d", "e"])).toBe("2 more events, then: c. d. e.");
    expect(joinAnnouncement(["a", "b", "c", "d"])).toBe("1 more event, then: b. c. d.");
  });

  it("summarises simultaneous lost writes, and names a single one", async () => {
    const { store } = await renderApp();
    const many = Array.from({ length: 172 }, (_, n) => lost(1, 31 + n, seconds(62)));
    const turns = [...many, rolledBack(r1, 31, 202, seconds(62)), lost(1, 30, seconds(63), "p-001")];
    expect(joinAnnouncement(describeKeyEvents(turns, store.getState))).toBe(
      "172 acknowledged writes lost when r1 rolled back, at 1:02.000. " +
        "r1 rolled back entries 31 to 202: 172 applied entries undone. " +
        "The acknowledged write of Larch waterproof trail shoe (p-001) is lost: entry 30 of term 1.",
    );
  });
});
