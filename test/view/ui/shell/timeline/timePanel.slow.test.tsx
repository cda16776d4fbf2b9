/** Tests the timeline panel through its accessible roles and names. */
import { act, fireEvent, screen, within } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { logIndex, type ReplicaId, term } from "../../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../../src/base/units.ts";
import type { ClusterEvent } from "../../../../../src/model/protocol/events/events.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import { TimePanel } from "../../../../../src/view/ui/shell/timeline/TimePanel.tsx";
import { aFrame, aLeadership, aReplica, leading, r1, r2, r3 } from "../../../../support/frames.ts";
import { mockDesktopViewport, mockPhoneViewport } from "../../../../support/mockViewport.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { renderPart } from "../../../../support/renderPart.tsx";

/** 1000 px for the axis and 68 for its values; the whole run, 12.742 s, takes 930 of them. */
const PLOT_WIDTH = 1_068;

beforeEach(() => {
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(PLOT_WIDTH);
});

afterEach(() => vi.restoreAllMocks());

const crash: ClusterEvent = {
  at: millis(3_000),
  sequence: 1,
  source: "world",
  fact: { kind: "commandDone", command: { kind: "crash", replicaId: r2 } },
};
const election: ClusterEvent = {
  at: millis(3_250),
  sequence: 2,
  source: "replica",
  replicaId: r1,
  fact: { kind: "electionStarted", term: term(4), preVote: false },
};
const lost: ClusterEvent = {
  at: millis(9_000),
  sequence: 3,
  source: "world",
  fact: { kind: "writeLost", id: "p-306", version: { term: term(3), logIndex: logIndex(56) }, requestId: 7 },
};

/** r2 led term 3 and was killed at 3 s; r1 is leader in term 4; r3 lags by 348 ms. */
const aHistory: Partial<Frame> = {
  virtualNow: millis(12_742),
  leaderships: [aLeadership(r2, 3, millis(400), millis(3_000)), aLeadership(r1, 4, millis(3_460))],
  replicas: [
    aReplica(r1, { status: leading([r2, r3], { currentTerm: term(4) }) }),
    aReplica(r2, { alive: false }),
    aReplica(r3, { lag: millis(348), queueDepth: 4, status: { currentTerm: term(4) } }),
  ],
  lanes: [
    { at: millis(1_000), lag: [0, millis(12), 0], queueDepth: [0, 1, 0] },
    { at: millis(12_000), lag: [0, Number.NaN, millis(300)], queueDepth: [0, Number.NaN, 3] },
  ],
  recalls: [
    { at: seconds(1), recall: [1, 0.95, 1] },
    { at: seconds(12), recall: [1, Number.NaN, 0.8125] },
  ],
  writes: [
    { at: millis(900), latency: millis(26), outcome: "acknowledged" },
    { at: millis(11_000), latency: seconds(2), outcome: "unknown" },
  ],
  events: [crash, election, lost],
};

/** Shows the time panel alone. Its menus open in the section around it. */
const showHistory = () =>
  renderPart(
    <section>
      <TimePanel />
    </section>,
    { frame: aFrame(aHistory) },
  );
/** Shows the whole page, for keys and parts outside the time panel. */
const showWholePage = () => renderApp({ frame: aFrame(aHistory) });
const axis = () => screen.getByRole("slider", { name: "Playhead" });
const row = (name: RegExp) => {
  const label = screen.getByText(name, { selector: "dt" });
  return label.parentElement?.querySelector("dd")?.textContent;
};

describe("playback controls", () => {
  it("plays, and then offers to pause", async () => {
    const { user, session, emit } = await showHistory();
    await user.click(screen.getByRole("button", { name: "Play" }));
    expect(session.frame.isPlaying).toBe(true);
    await emit();
    await user.click(screen.getByRole("button", { name: "Pause" }));
    expect(session.frame.isPlaying).toBe(false);
  });

  it("steps one event", async () => {
    const { user, session } = await showHistory();
    await user.click(screen.getByRole("button", { name: "Step forward" }));
    expect(session.steps).toBe(1);
  });

  it("restarts the same run from its beginning", async () => {
    const { user, session } = await showHistory();
    await user.click(screen.getByRole("button", { name: "Restart run" }));
    await vi.waitFor(() => expect(session.opened).toHaveLength(1));
    expect(session.opened[0]?.inputs).toMatchObject({ config: { seed: 7 }, commands: [] });
  });

  it("shows virtual time as a timer that is not announced", async () => {
    const { emit } = await showHistory();
    const clock = screen.getByRole("timer", { name: "Virtual time" });
    expect(clock).toHaveTextContent("12.742 s");
    expect(clock).toHaveAttribute("aria-live", "off");
    await emit({ virtualNow: seconds(62.5) });
    expect(clock).toHaveTextContent("1:02.500");
  });

  it("names the run by seed and hash, and copies the whole hash", async () => {
    const { user, store } = await showHistory();
    const copied = vi.spyOn(navigator.clipboard, "writeText").mockResolvedValue();
    const stamp = screen.getByRole("button", { name: "Copy run hash 7f3ac21e00d1b52a, shown as run 7f3a c21e" });
    expect(stamp).toHaveTextContent("7f3a c21e");
    await user.click(stamp);
    expect(copied).toHaveBeenCalledWith("7f3ac21e00d1b52a");
    await vi.waitFor(() => expect(store.getState().notice?.text).toBe("Run hash copied."));
  });
});

describe("the speed", () => {
  it("shows how much virtual time passes per second", async () => {
    await showHistory();
    expect(screen.getByText("50 ms per second")).toBeVisible();
    expect(screen.getByRole("slider", { name: "Speed" })).toHaveAttribute(
      "aria-valuetext",
      "1/20×: 50 ms of simulated time per second",
    );
  });

  it("goes through 1, 2, 5 of every decade by arrow keys", async () => {
    const { user, session } = await showHistory();
    screen.getByRole("slider", { name: "Speed" }).focus();
    await user.keyboard("{ArrowRight}");
    await user.keyboard("{ArrowRight}");
    await user.keyboard("{ArrowLeft}");
    expect(session.rates.map((rate) => Number(rate.toFixed(4)))).toEqual([0.1, 0.2, 0.1]);
  });

  it("offers slow and real presets, and marks the active one", async () => {
    const { user, session, emit } = await showHistory();
    const named = within(screen.getByRole("group", { name: "Speed presets" }));
    expect(named.getByRole("button", { name: "slow" })).toHaveAttribute("aria-pressed", "true");
    await user.click(named.getByRole("button", { name: "real" }));
    expect(session.rates).toEqual([1]);
    await emit();
    expect(named.getByRole("button", { name: "real" })).toHaveAttribute("aria-pressed", "true");
  });

  it("shows the actual speed when the workers cannot keep up", async () => {
    const { emit } = await showHistory();
    vi.useFakeTimers();
    try {
      await emit({ isPlaying: true, playbackRate: 100, actualRate: 31.2 });
      await vi.advanceTimersByTimeAsync(2_000);
    } finally {
      vi.useRealTimers();
    }
    expect(await screen.findByText("31× instead of 100×")).toBeVisible();
  });
});

/** Also shows the lane of individual writes, which is hidden at first. */
async function showHistoryWithWrites() {
  const app = await showHistory();
  await app.user.click(screen.getByRole("button", { name: "Lanes and values" }));
  await app.user.click(await screen.findByRole("menuitemcheckbox", { name: "Individual writes" }));
  await app.user.keyboard("{Escape}");
  return app;
}

describe("the axis", () => {
  it("shows each lane's current value and its replica", async () => {
    await showHistoryWithWrites();
    expect(row(/^Term/)).toBe("4");
    expect(row(/^Lag/)).toBe("348 ms");
    expect(screen.getByText("Lag", { selector: "dt" })).toHaveTextContent("Lag r3");
    expect(row(/^Queue/)).toBe("4");
    expect(row(/^Write$/)).toBe("unknown");
  });

  it.each([
    ["Lag", "replication_lag_seconds"],
    ["Queue", "replication_queue_depth"],
  ])("names the metric of the lane %s in its label and its tooltip", async (lane, metric) => {
    const { user } = await showHistory();
    expect(screen.getByTitle(metric)).toHaveTextContent(`${lane} r3 ${metric}`);
    axis().focus();
    await user.keyboard("{Shift>}{ArrowDown}{/Shift}");
    expect(screen.getByText(new RegExp(`^${lane}, ${metric}: r1 `))).toBeVisible();
  });

  it("reports the worst lag unless another replica is under the pointer", async () => {
    const { store } = await showHistoryWithWrites();
    act(() => store.patchState({ selection: { kind: "replica", replicaId: r1 } }));
    expect(screen.getByText("Lag", { selector: "dt" })).toHaveTextContent("Lag r3");
    act(() => store.getState().hover(r1));
    expect(screen.getByText("Lag", { selector: "dt" })).toHaveTextContent("Lag r1");
  });

  it("reports the lag of a replica that is being inspected", async () => {
    const { store } = await showHistory();
    act(() => store.getState().openDialog({ kind: "machine", replicaId: r1 }));
    expect(screen.getByText("Lag", { selector: "dt" })).toHaveTextContent("Lag r1");
  });

  it("names the follower that a waiting leader's lag comes from", async () => {
    const { emit } = await showHistory();
    await emit({ replicas: [aReplica(r1, { lag: seconds(2) }), aReplica(r2, { lag: seconds(2), queueDepth: 9 })] });
    expect(screen.getByText("Lag", { selector: "dt" })).toHaveTextContent("Lag r2");
  });

  it("has a lag lane while collapsed only once lag has reached a second", async () => {
    const { store } = await showHistory();
    const hasLane = (lag: number) => {
      act(() => store.patchState(({ peaks }) => ({ isTimelineOpen: false, peaks: { ...peaks, lag: seconds(lag) } })));
      return screen.queryByText("Lag", { selector: "dt" }) !== null;
    };
    expect([0, 0.9, 1, 5].map(hasLane)).toEqual([false, false, true, true]);
  });

  it("shows the values under the pointer, and highlights the lagging replica", async () => {
    const { store } = await showHistoryWithWrites();
    fireEvent.pointerMove(axis(), { clientX: 100, clientY: 25, pointerType: "mouse" });
    expect(row(/^Term/)).toBe("3");
    expect(row(/^Lag/)).toBe("12 ms");
    expect(row(/^Write$/)).toBe("26 ms");
    expect(store.getState().hoveredReplica).toBe(r2);
    fireEvent.pointerLeave(axis(), { pointerType: "mouse" });
    expect(row(/^Lag/)).toBe("348 ms");
    expect(store.getState().hoveredReplica).toBeUndefined();
  });

  it("shows the lowest recall, also on hover and to screen readers", async () => {
    const { user, store } = await showHistory();
    if (screen.queryByText(/^Recall/, { selector: "dt" }) === null) {
      await user.click(screen.getByRole("button", { name: "Lanes and values" }));
      await user.click(await screen.findByRole("menuitemcheckbox", { name: "Search recall" }));
      await user.keyboard("{Escape}");
    }
    expect(row(/^Recall/)).toBe("81.3%");
    expect(screen.getByText("Recall", { selector: "dt" })).toHaveTextContent("Recall r3");
    // The third lane: below marks, terms, lag and queue.
    fireEvent.pointerMove(axis(), { clientX: 100, clientY: 150, pointerType: "mouse" });
    expect(row(/^Recall/)).toBe("95%");
    expect(store.getState().hoveredReplica).toBe(r2);
    fireEvent.pointerLeave(axis(), { pointerType: "mouse" });
    expect(store.getState().hoveredReplica).toBeUndefined();
    axis().focus();
    await user.keyboard("{Shift>}{ArrowDown}{/Shift}");
    expect(axis()).toHaveAttribute("aria-valuetext", expect.stringContaining("search recall 81.3% on r3"));
  });

  it("inspects values by keyboard without seeking, until Escape", async () => {
    const { user, session } = await showWholePage();
    axis().focus();
    await user.keyboard("{Shift>}{ArrowDown}{/Shift}");
    expect(axis()).toHaveAttribute("aria-valuenow", "12.5");
    expect(axis()).toHaveAttribute(
      "aria-valuetext",
      expect.stringMatching(/^12\.500 s: r1 is leader in term 4; lag 300 ms on r3/),
    );
    await user.keyboard("{ArrowUp}");
    expect(axis()).toHaveAttribute("aria-valuetext", expect.stringMatching(/^12\.550 s: r1 is leader/));
    await user.keyboard("{Escape}");
    expect(row(/^Lag/)).toBe("348 ms");
    expect(session.sought).toEqual([]);
  });

  it("seeks to a clicked or typed time", async () => {
    const { user, session } = await showHistory();
    fireEvent.pointerDown(axis(), { clientX: 100, clientY: 25, button: 0 });
    fireEvent.pointerUp(axis(), { clientX: 100, clientY: 25, button: 0 });
    await vi.waitFor(() => expect(session.sought).toHaveLength(1));
    const [clicked] = session.sought;
    expect(clicked).toBeGreaterThan(millis(1_300));
    expect(clicked).toBeLessThan(millis(1_400));
    await user.click(screen.getByRole("button", { name: "Jump to a time" }));
    const field = screen.getByRole("textbox", { name: "Jump to time" });
    await user.clear(field);
    await user.type(field, "soon{Enter}");
    expect(field).toHaveAccessibleDescription("Enter a time such as 12.5, 1:02.742, 5 min or +10 s.");
    await user.clear(field);
    await user.type(field, "0:07,25{Enter}");
    await vi.waitFor(() => expect(session.sought.at(-1)).toBe(millis(7_250)));
    expect(screen.getByRole("timer", { name: "Virtual time" })).toBeVisible();
  });

  it("seeks by keyboard: by event, second or key event, and to either end", async () => {
    const { user, session, emit } = await showHistory();
    axis().focus();
    await user.keyboard("{ArrowLeft}{ArrowRight}{ArrowRight}");
    expect([session.stepsBack, session.steps]).toEqual([1, 2]);
    await user.keyboard("{Shift>}{ArrowLeft}{/Shift}");
    expect(session.sought.at(-1)).toBe(millis(11_742));
    await emit({ extent: { end: millis(12_742), lastSequence: 3, branch: 0 } });
    await user.keyboard("{PageUp}");
    expect(session.sought.at(-1)).toEqual({ shard: 0, at: lost.at, sequence: lost.sequence });
    await emit({ extent: { end: millis(12_742), lastSequence: 3, branch: 0 } });
    await user.keyboard("{PageUp}");
    expect(session.sought.at(-1)).toEqual({ shard: 0, at: election.at, sequence: election.sequence });
    await user.keyboard("{Home}");
    expect(session.sought.at(-1)).toBe(0);
    await emit({ extent: { end: millis(12_742), lastSequence: 0, branch: 0 } });
    await user.keyboard("{PageDown}");
    expect(session.sought.at(-1)).toEqual({ shard: 0, at: crash.at, sequence: crash.sequence });
    await emit({ extent: { end: millis(12_742), lastSequence: 1, branch: 0 } });
    await user.keyboard("{End}");
    expect(session.sought.at(-1)).toBe(millis(12_742));
  });

  it("shows the values at the playhead, and dims later markers", async () => {
    const { emit } = await showHistoryWithWrites();
    await emit({ virtualNow: millis(3_100), extent: { end: millis(12_742), lastSequence: 1, branch: 0 } });
    expect(row(/^Write$/)).toBe("26 ms");
    const marks = within(screen.getByRole("group", { name: "Timeline markers" })).getAllByRole("button");
    expect(marks.map((mark) => mark.classList.contains("is-later"))).toEqual([false, true, true]);
    expect(screen.getByRole("button", { name: "Back to now" })).toBeEnabled();
  });

  it("shows the same term for a past moment as it did at the time", async () => {
    const { emit } = await showHistory();
    const follower = (id: ReplicaId, of: number) => aReplica(id, { status: { currentTerm: term(of) } });
    const moments: readonly (readonly [Partial<Frame>, string])[] = [
      // At the time of the crash, just before it happens.
      [
        {
          virtualNow: millis(3_000),
          replicas: [
            follower(r1, 3),
            aReplica(r2, { status: leading([r1, r3], { currentTerm: term(3) }) }),
            follower(r3, 3),
          ],
        },
        "3",
      ],
      // During the election for term 4.
      [
        { virtualNow: millis(3_300), replicas: [follower(r1, 4), aReplica(r2, { alive: false }), follower(r3, 3)] },
        "4",
      ],
    ];
    for (const [moment, told] of moments) {
      await emit({ ...moment, extent: { end: millis(12_742), lastSequence: 1, branch: 0 } });
      expect(row(/^Term/)).toBe(told);
      await emit(moment);
      expect(row(/^Term/)).toBe(told);
    }
  });

  it("runs to the next event of a kind, or reports that there is none", async () => {
    const { user, session } = await showWholePage();
    session.finding = "nothing";
    await user.click(screen.getByRole("button", { name: "Run to…" }));
    await user.click(await screen.findByRole("menuitem", { name: "Next lost write" }));
    expect(session.soughtNext).toEqual([{ what: "lost", until: millis(3_612_742) }]);
    expect(await screen.findByText("No acknowledged write is lost up to 1:00:12.742.")).toBeVisible();
    await user.click(screen.getByRole("button", { name: "Run to…" }));
    await user.click(await screen.findByRole("menuitem", { name: "One minute ahead" }));
    expect(session.sought.at(-1)).toBe(millis(72_742));
  });

  it("branches on a command in the past, and can switch, rename and delete branches", async () => {
    const { user, session, store, emit } = await showWholePage();
    await emit({ virtualNow: millis(3_100), extent: { end: millis(12_742), lastSequence: 1, branch: 0 } });
    await user.keyboard("k");
    expect(await screen.findByText(/^A new branch starts at 3\.100 s/)).toBeVisible();
    const { branches, currentBranch } = store.getState();
    expect(branches).toMatchObject([{ name: "First run", at: millis(12_742) }]);
    expect(currentBranch.name).toMatch(/^Killed r1.*, at 3\.100 s$/);
    await user.click(screen.getByRole("button", { name: /^Branches: Killed r1/ }));
    const list = within(await screen.findByRole("dialog", { name: "Branches of this run" }));
    await user.click(list.getByRole("button", { name: "Rename First run" }));
    const field = list.getByRole("textbox", { name: "Name of the branch First run" });
    await user.clear(field);
    await user.type(field, "Nobody dies{Enter}");
    await user.click(list.getByRole("button", { name: /^Nobody dies/ }));
    await vi.waitFor(() => expect(session.opened.at(-1)?.at).toBe(millis(12_742)));
    expect(store.getState().currentBranch.name).toBe("Nobody dies");
    await user.click(screen.getByRole("button", { name: /^Branches: Nobody dies/ }));
    const again = within(await screen.findByRole("dialog", { name: "Branches of this run" }));
    await user.click(again.getByRole("button", { name: /^Delete Killed r1/ }));
    await user.click(again.getByRole("button", { name: /^Really delete Killed r1/ }));
    expect(store.getState().branches).toEqual([]);
  });

  it("shows each marker as a labelled button that seeks to its event", async () => {
    const { user, session } = await showHistory();
    const marks = within(screen.getByRole("group", { name: "Timeline markers" }));
    expect(marks.getByRole("button", { name: "3.250 s: r1 asks for votes in term 4" })).toBeInTheDocument();
    await user.click(marks.getByRole("button", { name: /^3\.000 s: You killed r2/ }));
    expect(session.sought).toEqual([{ shard: 0, at: crash.at, sequence: crash.sequence }]);
  });

  it("has one mark in the tab order, and arrow keys continue from there", async () => {
    const { user } = await showHistory();
    const marks = within(screen.getByRole("group", { name: "Timeline markers" })).getAllByRole("button");
    expect(marks.map((mark) => mark.getAttribute("tabindex"))).toEqual(["-1", "-1", "0"]);
    marks[2]?.focus();
    await user.keyboard("{ArrowLeft}");
    expect(marks[1]).toHaveFocus();
    expect(axis()).toHaveAttribute("aria-valuenow", "3.25");
  });

  it("shows the recall lane automatically when a replica's recall stays low", async () => {
    const { emit } = await renderApp();
    const sample = (second: number, recall: readonly number[]) => ({ at: seconds(second), recall });
    await emit({ recalls: [sample(1, [1, 1, 0.8]), sample(2, [1, 0.8, 1]), sample(3, [1, 1, 0.8])] });
    expect(screen.queryByText("Recall")).toBeNull();
    await emit({ recalls: [sample(4, [1, 1, 0.6]), sample(5, [1, 1, 0.4])] });
    expect(await screen.findByText("Recall")).toBeVisible();
  });

  it("zooms in, and returns to following the run", async () => {
    const { user } = await showHistory();
    const window = within(screen.getByRole("group", { name: "Timeline range" }));
    await user.click(window.getByRole("button", { name: "Show a shorter period" }));
    expect(window.getByText("6.9 s")).toBeVisible();
    expect(screen.queryByRole("button", { name: "Follow now" })).toBeNull();
    axis().focus();
    await user.keyboard("{Shift>}{ArrowDown>150/}{/Shift}");
    const follow = screen.getByRole("button", { name: "Follow now" });
    await user.click(follow);
    expect(follow).not.toBeInTheDocument();
  });

  it("shows the lanes that were chosen, and all values as a table", async () => {
    const { user } = await showWholePage();
    expect(screen.queryByText("Available", { selector: "dt" })).toBeNull();
    await user.click(screen.getByRole("button", { name: "Lanes and values" }));
    await user.click(await screen.findByRole("menuitemcheckbox", { name: "Availability" }));
    await user.click(screen.getByRole("menuitemcheckbox", { name: "Queue depth" }));
    expect(screen.getByRole("menuitemcheckbox", { name: "Search recall" })).toBeInTheDocument();
    expect(screen.queryByText(/^Queue/, { selector: "dt" })).toBeNull();
    fireEvent.pointerMove(axis(), { clientX: 70, clientY: 25, pointerType: "mouse" });
    expect(row(/^Available/)).toBe("100%");
    await user.click(screen.getByRole("menuitem", { name: "Values as a table…" }));
    const table = within(await screen.findByRole("dialog", { name: "Timeline values" }));
    expect(table.getAllByRole("row")).toHaveLength(25);
    expect(table.getByRole("row", { name: /^12\.742 s 4 300 ms r3 3 r3 81\.3% r3 unknown/ })).toBeInTheDocument();
  });

  it("provides leaders and markers as tables for screen readers", async () => {
    await showHistory();
    const leaders = within(screen.getByRole("table", { name: "Leaders over time" }));
    expect(leaders.getByRole("row", { name: "3 r2 0.400 s 3.000 s" })).toBeInTheDocument();
    expect(leaders.getByRole("row", { name: "4 r1 3.460 s now" })).toBeInTheDocument();
    const marks = within(screen.getByRole("table", { name: "Timeline markers" }));
    expect(marks.getByRole("row", { name: /^9\.000 s The acknowledged write of p-306 is lost/ })).toBeInTheDocument();
  });
});

it("has the fault buttons in a spacious viewport", async () => {
  mockDesktopViewport();
  const { user, session } = await showHistory();
  await user.click(screen.getByRole("button", { name: "Kill the leader" }));
  expect(session.commands).toMatchObject([{ kind: "crash", replicaId: r1 }]);
  expect(screen.getByRole("button", { name: "Partition the network" })).toBeVisible();
});

describe("on a phone", () => {
  beforeEach(mockPhoneViewport);

  it("keeps the speed, fault and search buttons when the timeline closes", async () => {
    const { user, session } = await showHistory();
    expect(screen.getByRole("timer", { name: "Virtual time" })).toHaveTextContent("12.742 s");
    expect(screen.getByRole("button", { name: /^Copy run hash 7f3ac21e00d1b52a/ })).toBeVisible();
    await user.click(screen.getByRole("button", { name: "Timeline" }));
    await user.selectOptions(screen.getByRole("combobox", { name: "Speed presets" }), "real");
    expect(session.rates).toEqual([1]);
    await user.click(screen.getByRole("button", { name: "Kill leader" }));
    expect(session.commands).toEqual([{ kind: "crash", replicaId: r1, silent: false }]);
    expect(screen.getByRole("button", { name: "Partition the network" })).toBeVisible();
    expect(screen.getByRole("button", { name: "Search products" })).toBeVisible();
  });

  it("says that you are in the past while the timeline is closed, and offers the way back", async () => {
    const { user, session, emit } = await showHistory();
    await user.click(screen.getByRole("button", { name: "Timeline" }));
    expect(screen.queryByText(/in the past/)).toBeNull();
    await emit({ virtualNow: millis(2_742), extent: { ...aFrame().extent, end: millis(12_742) } });
    expect(screen.getByText("You are 10 s in the past.")).toBeVisible();
    await user.click(screen.getByRole("button", { name: "Back to now" }));
    await vi.waitFor(() => expect(session.sought).toHaveLength(1));
    expect(session.sought[0]).toEqual(millis(12_742));
  });

  it("shows either a panel or the timeline, which opens for a jump to a time", async () => {
    const { user, store } = await showWholePage();
    act(() => store.getState().closePanel());
    act(() => store.getState().openPanel("search"));
    expect(store.getState().layout).toMatchObject({ isTimelineExpanded: false, sidePanel: "search" });
    await user.keyboard("j");
    expect(store.getState().layout).toMatchObject({ isTimelineExpanded: true, sidePanel: undefined });
    expect(screen.getByRole("textbox", { name: "Jump to time" })).toBeVisible();
  });
});
