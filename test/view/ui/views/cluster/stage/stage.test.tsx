// Tests the stage from the user's side: accessible names, appearance, menus and gestures.
import { act, createEvent, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../../src/base/assert.ts";
import { logIndex, type ReplicaId, term } from "../../../../../../src/base/ids.ts";
import { micros, millis, seconds } from "../../../../../../src/base/units.ts";
import { HEALTHY } from "../../../../../../src/model/protocol/replication/step.ts";
import { selectStory } from "../../../../../../src/view/narration/selectStory.ts";
import { calmCounters, type ReplicaParts } from "../../../../../support/frameBuilders.ts";
import {
  aClient,
  aConfig,
  aFlight,
  aFrame,
  anOperation,
  aProgress,
  aReplica,
  aStrip,
  c1,
  cutsBetween,
  electionOfFive,
  healthyTrio,
  leading,
  partitionOfFive,
  r1,
  r2,
  r3,
  r4,
} from "../../../../../support/frames.ts";
import { chooseMenuItem } from "../../../../../support/menus.ts";
import { renderStage } from "../../../../../support/renderStage.tsx";
import { countShapes, figure, inside, isShown, readPart, readTimer } from "../../../../../support/replicaBoxes.ts";
import { Shortcuts } from "../../../../../support/Shortcuts.tsx";
import { createSandboxScenario } from "../../../../../support/sandboxScenario.ts";
import { done, lost } from "../../../../store/eventFixtures.ts";

describe("the stage", () => {
  it("draws interpolated frames as well as final ones", async () => {
    const { services } = await renderStage({ frame: electionOfFive });
    const left = () => assertDefined(readTimer(figure(/replica r5/)), "a timer");
    const before = left();
    services.frames.show({ ...electionOfFive, virtualNow: micros(electionOfFive.virtualNow - 10_000) });
    const onTheWay = left();
    expect(onTheWay).toBeGreaterThan(before);
    services.frames.publish(electionOfFive);
    expect(left()).toBe(before);
  });

  it("changes its elements only with a key frame", async () => {
    const { services } = await renderStage({ frame: electionOfFive });
    const timer = () => readTimer(figure(/replica r5/));
    const before = timer();
    const later = { ...electionOfFive, isPlaying: true, virtualNow: micros(electionOfFive.virtualNow + 10_000) };
    services.frames.publish(later, false);
    expect(timer()).toBe(before);
    services.frames.publish(later, true);
    expect(timer()).not.toBe(before);
  });

  it("counts the messages between key frames in a link's rate", async () => {
    const { services } = await renderStage({ frame: healthyTrio });
    const now = healthyTrio.virtualNow;
    const playing = { ...healthyTrio, isPlaying: true, playbackRate: 1 };
    const flight = aFlight(r1, r2, 0.5, { sentAt: micros(now - 100), deliverAt: micros(now + 100) });
    services.frames.publish({ ...playing, flights: [flight] }, false);
    services.frames.publish({ ...playing, flights: [] }, true);
    expect(document.querySelector(".stage-link-label[data-kind=count]")).toHaveTextContent(/\d.*\/s/);
  });
});

describe("a replica on the stage", () => {
  it("is a button named by its role, term and lag", async () => {
    await renderStage({ frame: electionOfFive });
    expect(figure(/^replica r1, down, term 4$/)).toBeInTheDocument();
    expect(figure(/^replica r3, candidate, term 5, 2 of 3 votes$/)).toBeInTheDocument();
    expect(figure(/^replica r5, follower of r1, term 4, lag 348 ms$/)).toBeInTheDocument();
    expect(figure(/^replica r2, follower, voted for r3, term 5$/)).toBeInTheDocument();
  });

  it("has an outline, a name and a number for its role and term, not colour alone", async () => {
    await renderStage({ frame: electionOfFive });
    const looks = [/replica r1/, /replica r2/, /replica r3/].map((name) => figure(name).dataset.look);
    expect(looks).toEqual(["dead", "follower", "candidate"]);
    expect(readPart(figure(/replica r3/), "header")).toEqual(["r3", "candidate", "term 5"]);
    expect(readPart(figure(/replica r1/), "header")).toEqual(["r1", "down", "term 4"]);
    expect(figure(/replica r2/)).toHaveAttribute("data-hue", "5");
  });

  it("shows its remaining election timeout, emphasised near expiry", async () => {
    await renderStage({ frame: electionOfFive });
    expect(readTimer(figure(/replica r5/))).toBeCloseTo(0.16, 2);
    expect(inside(figure(/replica r5/), ".stage-timer")).toHaveAttribute("data-state", "urgent");
    expect(inside(figure(/replica r2/), ".stage-timer")).toHaveAttribute("data-state", "running");
    expect(readTimer(figure(/replica r1/))).toBeUndefined();
  });

  it.each(["plain", "all"] as const)("shows its votes and its timer as a candidate on the %s stage", async (shows) => {
    await renderStage({ frame: electionOfFive, shows });
    const candidate = figure(/replica r3/);
    expect(readPart(candidate, "footer")).toEqual(["2 of 3", "votes"]);
    expect(["filled", "hollow"].map((look) => countShapes(inside(candidate, `.stage-votes .${look}`)))).toEqual([2, 1]);
    expect(readTimer(candidate)).toBeGreaterThan(0);
  });

  it("calls the leader of an older term stale and counts what it will lose", async () => {
    await renderStage({ frame: partitionOfFive });
    const stale = figure(/^replica r1, old leader, term 4, 7 acknowledged writes will be rolled back$/);
    expect(readPart(stale, "header")).toEqual(["r1", "old leader", "term 4"]);
    expect(readPart(stale, "note-list")).toEqual(["7 at risk"]);
    expect(figure(/^replica r4, leader, term 5$/)).toBeInTheDocument();
  });

  it("shows its queue as a pile, hollow once the leader that owed it is dead, and as a count", async () => {
    const { emit } = await renderStage({ frame: electionOfFive });
    const slabs = inside(figure(/replica r5/), ".stage-slabs");
    expect(countShapes(slabs)).toBe(4);
    expect(slabs).toHaveAttribute("data-blocked");
    const { replicas } = electionOfFive;
    await emit({
      replicas: replicas.map((replica, index) =>
        index === 4 ? { ...replica, queueDepth: 27 } : { ...replica, alive: true },
      ),
    });
    expect(countShapes(slabs)).toBeGreaterThan(4);
    expect(slabs).not.toHaveAttribute("data-blocked");
    expect(readPart(figure(/replica r5/), "pile-count")).toEqual(["27"]);
  });

  it("shows snapshot transfer progress", async () => {
    const status = leading([r2, r3], {
      progress: [aProgress(r2, { state: "snapshot", snapshotSent: 60, snapshotTotal: 240 }), aProgress(r3)],
    });
    await renderStage({ frame: aFrame({ replicas: [aReplica(r1, { status }), aReplica(r2), aReplica(r3)] }) });
    expect(readPart(figure(/replica r2/), "details")).toEqual(["snapshot", "60 of 240"]);
  });

  it("does not flicker with momentary lag at real-time speed", async () => {
    const lagging = aReplica(r2, { lag: millis(12), lagEntries: 1, queueDepth: 1 });
    await renderStage({
      frame: aFrame({ isPlaying: true, playbackRate: 1, replicas: [aReplica(r1, { status: leading([r2]) }), lagging] }),
    });
    expect(readPart(figure(/replica r2/), "footer")).toEqual(["lag 0 ms"]);
    expect(readPart(figure(/replica r2/), "pile-count")).toEqual([]);
  });
});

describe("a log strip", () => {
  it("distinguishes committed, appended and missing entries", async () => {
    await renderStage({ frame: electionOfFive });
    const states = (name: RegExp) =>
      [...figure(name).querySelectorAll(".stage-cell")].map((cell) => cell.getAttribute("data-state"));
    expect(states(/replica r1/).slice(6)).toEqual(["committed", "appended", "appended", "empty"]);
    expect(states(/replica r5/).slice(4)).toEqual([
      "committed",
      "elsewhere",
      "elsewhere",
      "elsewhere",
      "elsewhere",
      "empty",
    ]);
  });

  it("does not show snapshotted entries as missing", async () => {
    const logCells = aStrip("1111111").map((cell, at) => (at < 2 ? { ...cell, term: term(0) } : cell));
    await renderStage({ frame: aFrame({ replicas: [aReplica(r1), aReplica(r2, { logCells }), aReplica(r3)] }) });
    const cells = [...figure(/replica r2/).querySelectorAll(".stage-cell")];
    const states = cells.map((cell) => cell.getAttribute("data-state"));
    expect([...states.slice(0, 3), states.at(-1)]).toEqual(["covered", "covered", "committed", "empty"]);
  });

  it("numbers the first entry of each term", async () => {
    await renderStage({ frame: electionOfFive });
    const digits = [...figure(/replica r2/).querySelectorAll(".stage-cell-digit")]
      .filter((digit) => digit.getAttribute("display") !== "none")
      .map((digit) => digit.textContent);
    expect(digits).toEqual(["3", "4"]);
  });

  it("crosses out acknowledged entries that will be lost", async () => {
    await renderStage({ frame: partitionOfFive });
    const struck = [...figure(/replica r1/).querySelectorAll(".stage-cell-strike")].filter(
      (strike) => strike.getAttribute("display") !== "none",
    );
    expect(struck).toHaveLength(7);
  });

  it("has equal cells without protocol marks, and a cross for each loss at a skipped index", async () => {
    const logCells = aStrip("1111").map((cell, at) => ({ ...cell, isDoomed: at > 0 && at < 4 }));
    const replicas = [
      aReplica(r1, { logCells, doomedCount: 7, lastLogIndex: logIndex(8) }),
      ...[r2, r3].map((id) => aReplica(id, { logCells: aStrip("122222222") })),
    ];
    const stripIndices = [1, 2, 3, 8, 9, 10, 11, 12, 13, 14].map(logIndex);
    await renderStage({ beside: <Shortcuts />, frame: aFrame({ replicas, stripIndices }), shows: "plain" });
    expect(figure(/^replica r1/).querySelectorAll('.stage-cell-strike:not([display="none"])')).toHaveLength(7);
    const boxes = [...figure(/^replica r2/).querySelectorAll(".stage-cell rect")];
    expect(new Set(boxes.map((box) => box.getAttribute("width"))).size).toBe(1);
  });
});

describe("links and clients", () => {
  it("emphasises the links between the leader and running replicas", async () => {
    const replicas = [aReplica(r1), aReplica(r2, { status: leading([r1, r3]) }), aReplica(r3, { alive: false })];
    await renderStage({ frame: aFrame({ replicas }) });
    expect([...document.querySelectorAll("[data-of-leader]")]).toEqual([figure(/^link r1 to r2/)]);
  });

  it("names a link by its ends and what is wrong with it", async () => {
    const { network } = aConfig(3);
    const slow = {
      latency: { kind: "constant", value: millis(62.5) },
      loss: 0,
      duplication: 0,
      reordering: 0,
    } as const;
    const config = { ...aConfig(3), network: { ...network, overrides: [{ from: r1, to: r2, quality: slow }] } };
    await renderStage({ frame: aFrame({ config, disconnectedLinks: [{ from: r2, to: r3 }] }) });
    expect(figure(/^link r1 to r2, slow, 63 ms one way$/)).toHaveAttribute("data-style", "slow");
    expect(figure(/^link r2 to r3, blocked from r2$/)).toHaveAttribute("data-style", "cutForth");
    expect(figure(/^link r1 to r3, healthy$/)).toHaveAttribute("data-style", "healthy");
  });

  it.each([
    ["no dots if it is the quickest, and a replica is far", 25, 80, false],
    ["dots if another is quicker, though those of a far replica are slower", 60, 80, true],
    ["dots if no replica is far", 25, 25, true],
  ])("gives a slow link %s", async (_, between, toThird, hasDots) => {
    const { network } = aConfig(4);
    const link = (one: ReplicaId, other: ReplicaId, time: number) => {
      const quality = { ...network.quality, latency: { kind: "constant", value: millis(time) } } as const;
      return [
        { from: one, to: other, quality },
        { from: other, to: one, quality },
      ];
    };
    const toFourth = [r1, r2].flatMap((id) => link(id, r4, 25));
    const overrides = [...link(r1, r2, between), ...toFourth, ...[r1, r2, r4].flatMap((id) => link(id, r3, toThird))];
    const config = { ...aConfig(4), network: { ...network, overrides } };
    await renderStage({ frame: aFrame({ config, replicas: [r1, r2, r3, r4].map((id) => aReplica(id)) }) });
    const line = (name: RegExp) => figure(name).querySelector(".stage-link-line");
    await waitFor(() => expect(line(/^link r1 to r3/)?.hasAttribute("stroke-dasharray")).toBe(toThird === 25));
    expect(line(/^link r1 to r2/)?.hasAttribute("stroke-dasharray")).toBe(hasDots);
  });

  it("opens the menu of a link by its label", async () => {
    const { network } = aConfig(3);
    const quality = {
      latency: { kind: "constant", value: millis(10) },
      loss: 0.3,
      duplication: 0,
      reordering: 0,
    } as const;
    const config = { ...aConfig(3), network: { ...network, overrides: [{ from: r2, to: r3, quality }] } };
    const { user } = await renderStage({ beside: <Shortcuts />, frame: aFrame({ config }) });
    await user.click(screen.getByText(/30/, { selector: ".stage-link-label" }));
    expect(await screen.findByRole("menuitem", { name: "Disconnect r3 → r2" })).toBeVisible();
    expect(figure(/^link r2 to r3/)).toHaveAttribute("aria-expanded", "true");
  });

  it("darkens only the links that carry something", async () => {
    await renderStage({ frame: healthyTrio });
    expect(figure(/link r1 to r2/)).toHaveAttribute("data-carries");
    expect(figure(/link r2 to r3/)).not.toHaveAttribute("data-carries");
  });

  it("shows a count instead of messages once they are too quick to follow", async () => {
    const flights = Array.from({ length: 8 }, () => aFlight(r1, r2, 0.5));
    const { emit } = await renderStage({ frame: aFrame({ flights, isPlaying: true, playbackRate: 1 }) });
    await emit();
    expect(screen.getByText(/^\d+\/s$/, { selector: ".stage-link-label" })).toBeVisible();
    await emit({ isPlaying: false });
    expect(screen.queryByText(/\/s$/, { selector: ".stage-link-label" })).not.toBeInTheDocument();
  });

  it("shows the outcome of a client's last operation", async () => {
    const asked = (outcome: "unknown" | "empty" | "acknowledged") =>
      aFrame({ clients: [aClient(c1, r1, { openRequestCount: 1, last: anOperation(r1, { outcome }) })] });
    const { emit } = await renderStage({ frame: asked("acknowledged") });
    expect(figure(/^client c1, put p-318: acknowledged in 26 ms, 1 active$/)).toBeInTheDocument();
    await emit({ clients: asked("unknown").clients });
    expect(figure(/^client c1, put p-318: no reply in 2 s: unknown, 1 active$/)).toBeInTheDocument();
    await emit({ clients: asked("empty").clients });
    expect(figure(/client c1.*found nothing, 1 active$/)).toBeInTheDocument();
  });

  it("shows a client's pending write even after a later search is answered", async () => {
    const openWrite = anOperation(r1, { outcome: "open", endedAt: undefined });
    const last = anOperation(r1, { operation: "search", id: "", outcome: "answered" });
    await renderStage({ frame: aFrame({ clients: [aClient(c1, r1, { openRequestCount: 1, openWrite, last })] }) });
    expect(figure(/^client c1, put p-318: waiting for r1, 1 active$/)).toBeInTheDocument();
  });
});

describe("action menus", () => {
  it("isolates the replica chosen on the stage", async () => {
    const { user, session } = await renderStage({ frame: healthyTrio });
    await user.click(figure(/replica r2, follower/));
    await user.click(await screen.findByRole("menuitem", { name: "Isolate" }));
    expect(session.commands).toEqual([{ kind: "isolate", replicaId: r2 }]);
  });

  it("kills a live replica and restarts a dead one", async () => {
    const { user, session } = await renderStage({ frame: electionOfFive });
    await user.click(figure(/replica r1, down/));
    await user.click(await screen.findByRole("menuitem", { name: "Restart" }));
    await user.click(figure(/replica r2/));
    await user.click(await screen.findByRole("menuitem", { name: /^Kill/ }));
    expect(session.commands).toEqual([
      { kind: "restart", replicaId: r1 },
      { kind: "crash", replicaId: r2, silent: false },
    ]);
  });

  it("opens from the keyboard, and gives the focus back", async () => {
    const { user } = await renderStage({ frame: healthyTrio });
    const replica = figure(/replica r3/);
    act(() => replica.focus());
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("menu", { name: "Actions for r3" })).toBeInTheDocument();
    await user.keyboard("{Escape}");
    await waitFor(() => expect(replica).toHaveFocus());
  });

  it("disconnects one direction of a link, slows it, and resets its settings", async () => {
    const { user, session, emit } = await renderStage({ frame: healthyTrio });
    await user.click(figure(/link r1 to r2/));
    await user.click(await screen.findByRole("menuitem", { name: "Disconnect r1 → r2" }));
    await user.click(figure(/link r1 to r2/));
    await user.click(await screen.findByRole("menuitem", { name: "Increase latency 5×" }));
    await waitFor(() => expect(session.commands).toHaveLength(3));
    expect(session.commands[0]).toEqual({ kind: "cut", from: r1, to: r2 });
    const slow = {
      latency: { kind: "uniform", low: millis(50), high: millis(75) },
      loss: 0,
      duplication: 0,
      reordering: 0,
    };
    expect(session.commands.slice(1)).toEqual([
      { kind: "setLink", from: r1, to: r2, quality: slow },
      { kind: "setLink", from: r2, to: r1, quality: slow },
    ]);
    const { network } = aConfig(3);
    const quality = { ...network.quality, loss: 0.2 };
    await emit({ config: { ...aConfig(3), network: { ...network, overrides: [{ from: r1, to: r2, quality }] } } });
    await user.click(figure(/link r1 to r2/));
    await user.click(await screen.findByRole("menuitem", { name: "Reset to network defaults" }));
    await waitFor(() => expect(session.commands).toHaveLength(5));
    expect(session.commands.at(-1)).toEqual({ kind: "setLink", from: r2, to: r1, quality: undefined });
  });

  it("opens the write panel from a client", async () => {
    const { user, store } = await renderStage({ beside: <Shortcuts />, frame: healthyTrio });
    await user.click(figure(/^client c1/));
    await user.click(await screen.findByRole("menuitem", { name: "Write…" }));
    expect(store.getState().panel).toBe("write");
    expect(store.getState().selection).toEqual({ kind: "client", clientId: c1 });
  });
});

describe("the keyboard", () => {
  it("focuses a replica with its digit key, and opens its menu with Enter", async () => {
    const { user, store } = await renderStage({ beside: <Shortcuts />, frame: healthyTrio });
    await user.keyboard("2");
    expect(figure(/^replica r2/)).toHaveFocus();
    expect(store.getState().selection).toEqual({ kind: "replica", replicaId: r2 });
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("menu", { name: "Actions for r2" })).toBeInTheDocument();
  });

  it("moves around the ring with arrow keys, with one tab stop for all replicas", async () => {
    const { user } = await renderStage({ frame: healthyTrio });
    act(() => figure(/replica r1/).focus());
    await user.keyboard("{ArrowLeft}");
    expect(figure(/replica r3/)).toHaveFocus();
    await user.keyboard("{ArrowRight}{ArrowRight}");
    expect(figure(/replica r2/)).toHaveFocus();
    expect(figure(/replica r2/)).toHaveAttribute("tabindex", "0");
    expect(figure(/replica r1/)).toHaveAttribute("tabindex", "-1");
  });
});

/**
 * Simulates a drag that starts on `pressed`, calling `end` before the release. In this DOM, stage and page coordinates
 * are equal.
 */
function drawLine(from: readonly [number, number], to: readonly [number, number], end: () => void, pressed?: Element) {
  const stage = screen.getByRole("group", { name: "Cluster of 3 replicas" });
  const send = (
    kind: "mouseDown" | "mouseMove" | "mouseUp",
    target: Element | Window,
    [clientX, clientY]: readonly [number, number],
  ) => {
    const event = createEvent[kind](target, { clientX, clientY, button: 0 });
    // happy-dom does not set `view`, which browsers set on every mouse event.
    Object.defineProperty(event, "view", { value: window });
    fireEvent(target, event);
  };
  send("mouseDown", pressed ?? stage, from);
  send("mouseMove", window, [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2]);
  send("mouseMove", window, to);
  end();
  send("mouseUp", window, to);
}

describe("a dragged replica", () => {
  const away = { conditions: { ...HEALTHY, extraLatency: millis(40) } };
  const far = aFrame({
    replicas: [aReplica(r1, { status: leading([r2, r3]) }), aReplica(r2, { status: away }), aReplica(r3)],
  });
  const placeOf = (name: RegExp) => {
    const { left, top, width, height } = figure(name).style;
    const [x = 0, y = 0, across = 0, down = 0] = [left, top, width, height].map(Number.parseFloat);
    return [x + across / 2, y + down / 2];
  };

  it("follows the pointer, shows its latency, and sends one command on release", async () => {
    const { session } = await renderStage({ frame: healthyTrio });
    const [x = 0, y = 0] = placeOf(/^replica r2/);
    const held = () => {
      expect(placeOf(/^replica r2/)).toEqual([x + 85, y]);
      expect(screen.getByText("53 ms to the nearest replica")).toBeVisible();
      expect(figure(/^link r1 to r2, slow, 53 ms one way/)).toBeInTheDocument();
      expect(session.commands).toEqual([]);
    };
    drawLine([x, y], [x + 85, y], held, figure(/^replica r2/));
    await waitFor(() => expect(session.commands).toEqual([{ kind: "distance", replicaId: r2, extra: millis(40) }]));
  });

  it("snaps back on Escape or when released near its start", async () => {
    const { session } = await renderStage({ frame: healthyTrio });
    const [x = 0, y = 0] = placeOf(/^replica r2/);
    drawLine([x, y], [x + 200, y], () => fireEvent.keyDown(window, { key: "Escape" }), figure(/^replica r2/));
    drawLine([x, y], [x + 14, y], () => {}, figure(/^replica r2/));
    expect([placeOf(/^replica r2/), session.commands]).toEqual([[x, y], []]);
  });

  it("takes its distance from the frame, and can be moved one step from its menu", async () => {
    const { session, user, services } = await renderStage({ beside: <Shortcuts />, frame: far });
    const there = placeOf(/^replica r2/);
    for (const name of ["Increase latency: 93 ms", "Decrease latency: 33 ms"]) {
      act(() => figure(/^replica r2/).focus());
      await user.keyboard("{Enter}");
      await chooseMenuItem(user, "More", "Network", name);
      await waitFor(() => expect(screen.queryByRole("menu")).not.toBeInTheDocument());
    }
    expect(session.commands).toMatchObject([{ extra: millis(80) }, { extra: millis(20) }]);
    act(() => services.frames.publish(healthyTrio));
    expect(placeOf(/^replica r2/)).not.toEqual(there);
  });

  it("stays in its region, and the page says why", async () => {
    const { config } = healthyTrio;
    const regions = [{ name: "Ireland", replicas: [r1, r2, r3] }];
    const frame = { ...healthyTrio, config: { ...config, cluster: { ...config.cluster, regions } } };
    const { session, services } = await renderStage({ frame });
    const [x = 0, y = 0] = placeOf(/^replica r2/);
    drawLine([x, y], [x + 200, y], () => expect(placeOf(/^replica r2/)).toEqual([x, y]), figure(/^replica r2/));
    expect(session.commands).toEqual([]);
    expect(JSON.stringify(services.store.getState().notice)).toContain("These replicas are in regions.");
  });
});

describe("a partition", () => {
  it("is created by drawing a line across the links", async () => {
    const { session } = await renderStage({ frame: { ...healthyTrio, clients: [] } });
    drawLine([60, 330], [1080, 330], () => {
      expect(screen.getByText("r1 | r2 r3")).toBeInTheDocument();
      expect(figure(/link r1 to r2/)).toHaveAttribute("data-threatened");
      expect(figure(/link r2 to r3/)).not.toHaveAttribute("data-threatened");
    });
    await waitFor(() => expect(session.commands).toEqual([{ kind: "partition", groups: [[r1], [r2, r3]] }]));
  });

  it("is not created after Escape, or by a line that separates nothing", async () => {
    const { session } = await renderStage({ frame: { ...healthyTrio, clients: [] } });
    drawLine([60, 330], [1080, 330], () => fireEvent.keyDown(window, { key: "Escape" }));
    drawLine([20, 640], [1100, 640], () => {});
    expect(session.commands).toEqual([]);
  });

  it("has a label with its age", async () => {
    const groups = [[r1], [r2, r3]];
    const frame = aFrame({ groups, partitionedAt: seconds(0.8), disconnectedLinks: cutsBetween(groups) });
    await renderStage({ frame });
    expect(screen.getByRole("img", { name: /^partition, 4.2 s: r1 from r2 and r3$/ })).toHaveTextContent(
      /^partition, 4.2 s$/,
    );
    expect(figure(/link r1 to r2, blocked by the partition/)).toHaveAttribute("data-style", "walled");
  });

  it("leaves no line once it has healed, even while the story tells of its lost writes", async () => {
    const groups = [[r1], [r2, r3]];
    const { emit, store } = await renderStage({
      frame: aFrame({ groups, disconnectedLinks: cutsBetween(groups) }),
      shows: "plain",
    });
    const listLines = () =>
      [...document.querySelectorAll(".stage-partition path")].filter((path) => isShown(path) && countShapes(path) > 0);
    await waitFor(() => expect(listLines()).not.toEqual([]));
    const counters = { ...calmCounters, acknowledgedWritesLost: 1 };
    const events = [done({ kind: "partition", groups }), done({ kind: "heal" }), lost(1, 44, seconds(5))].map(
      (event, sequence) => ({ ...event, sequence: sequence + 1 }),
    );
    await emit(aFrame({ counters, events }));
    expect(selectStory(store.getState()).headline).toMatch(/lost/);
    expect(listLines()).toEqual([]);
    expect(screen.queryByRole("img", { name: /^partition/ })).toBeNull();
  });

  it("has no age on its tag within the first second", async () => {
    const groups = [[r1], [r2, r3]];
    await renderStage({
      frame: aFrame({ groups, partitionedAt: seconds(4.5), disconnectedLinks: cutsBetween(groups) }),
    });
    expect(screen.getByRole("img", { name: "partition: r1 from r2 and r3" })).toHaveTextContent(/^partition$/);
  });
});

describe("a machine fault", () => {
  const ill = (conditions: Partial<typeof HEALTHY>, parts: ReplicaParts = {}) =>
    aFrame({
      replicas: [
        aReplica(r1, { status: leading([r2]) }),
        aReplica(r2, { ...parts, status: { ...parts.status, conditions: { ...HEALTHY, ...conditions } } }),
      ],
    });

  it.each([
    ["paused", "paused", ill({ paused: true })],
    ["slow ×5", "5 times slower", ill({ slowFactor: 5 })],
    ["rejects writes", "rejects replicated writes", ill({ refusesWrites: true })],
    ["quarantined", "quarantined: its log is corrupt", ill({}, { status: { isQuarantined: true } })],
    ["unsafe sync", "its disk reports syncs too early", ill({}, { disk: { isLying: true, isDamaged: false } })],
    ["slow disk", "its disk takes 20 ms longer to sync", ill({ extraDiskSync: millis(20) })],
    ["corrupt record", "a record on its disk is corrupt", ill({}, { disk: { isLying: false, isDamaged: true } })],
    ["clock 1 s behind, 20% fast", "clock 1 s behind, 20% fast", ill({ clockOffset: seconds(-1), clockDrift: 0.2 })],
  ])("appears as a note, as an icon and in the accessible name: %s", async (words, told, frame) => {
    await renderStage({ frame });
    const sick = figure(new RegExp(`^replica r2, follower of r1, term 1, ${told}$`));
    expect(readPart(sick, "note-list")).toEqual([words]);
    const icon = inside(sick, ".stage-header .stage-fault .hollow");
    expect([isShown(icon), countShapes(icon) > 0]).toEqual([true, true]);
    expect(figure(/^replica r1/).querySelector(".stage-fault")).toBeNull();
  });

  it("does not say that a leader rejects writes", async () => {
    await renderStage({ frame: ill({ refusesWrites: true }, { status: { role: "leader" } }) });
    expect(readPart(figure(/^replica r2/), "note-list")).toEqual(["rejects if follower"]);
  });

  it("is listed with the others, the most important first", async () => {
    await renderStage({ frame: ill({ paused: true, slowFactor: 3, refusesWrites: true }) });
    expect(readPart(figure(/^replica r2/), "note-list")).toEqual(["paused", "rejects writes", "slow ×3"]);
  });

  it("lists clock skew before refused writes, since it can cause an election", async () => {
    await renderStage({ frame: ill({ refusesWrites: true, clockDrift: 1 }) });
    expect(readPart(figure(/^replica r2/), "note-list")).toEqual(["clock twice as fast", "rejects writes"]);
  });
});

describe("a candidate that lags", () => {
  it("has its votes above the lag", async () => {
    const candidate = aReplica(r2, {
      lag: millis(1_200),
      lastLogIndex: logIndex(1),
      status: { role: "candidate", currentTerm: term(2), leaderId: undefined, votedFor: r2, votes: [r2] },
    });
    await renderStage({ frame: aFrame({ replicas: [aReplica(r1), candidate, aReplica(r3)] }) });
    const box = figure(/^replica r2, candidate/);
    expect([readPart(box, "note-list"), readPart(box, "footer")]).toEqual([["1 of 2"], ["lag 1.2 s"]]);
  });
});

describe("the legend", () => {
  it("keeps what was seen a moment ago, so that it can be read", async () => {
    const { emit } = await renderStage({ frame: healthyTrio });
    const legend = within(screen.getByRole("list", { name: "Legend" }));
    const { virtualNow } = healthyTrio;
    await emit({ flights: [], virtualNow: micros(virtualNow + 500_000) });
    expect(legend.getByText("entries")).toBeInTheDocument();
    await emit({ flights: [], virtualNow: micros(virtualNow + 5_000_000) });
    expect(legend.queryByText("entries")).not.toBeInTheDocument();
  });

  it("explains the shapes in use, and no others", async () => {
    await renderStage({ frame: healthyTrio });
    const legend = within(screen.getByRole("list", { name: "Legend" }));
    expect(legend.getByText("entries")).toBeInTheDocument();
    expect(legend.getByText("accepted")).toBeInTheDocument();
    expect(legend.queryByText("vote request")).not.toBeInTheDocument();
  });
});

describe("a presented stage", () => {
  it("distinguishes uncommitted entries, and explains only the symbols of the simple view", async () => {
    const { services, emit } = await renderStage({ frame: electionOfFive });
    act(() =>
      services.store.patchState({
        isPresenting: true,
        scenario: createSandboxScenario(),
        showsProtocolMarks: false,
        panelMode: "closed",
      }),
    );
    await emit();
    expect(figure(/^replica r1/).querySelectorAll('[data-state="appended"]')).toHaveLength(2);
    const entries = () => [...screen.getByRole("list", { name: "Legend" }).children].map((item) => item.textContent);
    expect(entries().slice(0, 3)).toEqual(["candidate", "committed", "uncommitted"]);
    expect(entries()).not.toContain("commit index");
    await emit({ ...healthyTrio, replicas: [...healthyTrio.replicas, { ...aReplica(r4), membership: "learner" }] });
    expect(entries().slice(0, 2)).toEqual(["leader", "learner (no vote)"]);
  });
});

describe("another run", () => {
  it("may have more replicas", async () => {
    const { emit } = await renderStage({ frame: healthyTrio });
    await emit({ ...electionOfFive, runId: 2 });
    expect(screen.getAllByRole("button", { name: /^replica r/ })).toHaveLength(5);
    await emit({
      ...aFrame({
        replicas: [
          aReplica(r1, {
            status: leading([], { currentTerm: term(7) }),
            lastLogIndex: logIndex(3),
            logCells: aStrip("7"),
          }),
        ],
      }),
      runId: 3,
    });
    expect(screen.getAllByRole("button", { name: /^replica r/ })).toHaveLength(1);
    // Term 1 led earlier and has the first colour.
    expect(figure(/replica r1/)).toHaveAttribute("data-hue", "4");
  });
});
