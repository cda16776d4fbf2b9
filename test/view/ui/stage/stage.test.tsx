// The stage as a person meets it: what every figure is called and looks like, its verbs, and what a gesture orders.
import { act, createEvent, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { present } from "../../../../src/base/assert.ts";
import { logIndex, type ReplicaId, term } from "../../../../src/base/ids.ts";
import { micros, millis, seconds } from "../../../../src/base/units.ts";
import { HEALTHY } from "../../../../src/model/protocol/step.ts";
import type { ReplicaParts } from "../../../support/frameBuilders.ts";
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
} from "../../../support/frames.ts";
import { renderApp, renderStage } from "../../../support/renderApp.tsx";

const figure = (name: RegExp) => screen.getByRole("button", { name });
const inside = (element: Element, selector: string) => present(element.querySelector(selector), selector);

describe("the stage", () => {
  it("moves with the pictures on the way to a step, and not only with the step", async () => {
    const { services } = await renderStage({ frame: electionOfFive });
    const left = () => {
      const arc = inside(figure(/server r5/), ".stage-countdown");
      return Number.parseFloat(arc.getAttribute("stroke-dasharray") ?? "");
    };
    const before = left();
    services.frames.show({ ...electionOfFive, virtualNow: micros(electionOfFive.virtualNow - 10_000) });
    const onTheWay = left();
    expect(onTheWay).toBeGreaterThan(before);
    services.frames.publish(electionOfFive);
    expect(left()).toBe(before);
  });
});

describe("a replica on the stage", () => {
  it("is a button whose name tells role, term and lag", async () => {
    await renderStage({ frame: electionOfFive });
    expect(figure(/^server r1, down, term 4$/)).toBeInTheDocument();
    expect(figure(/^server r3, candidate, term 5, 2 of 3 votes$/)).toBeInTheDocument();
    expect(figure(/^server r5, follower of r1, term 4, lag 348 ms$/)).toBeInTheDocument();
    expect(figure(/^server r2, follower, voted r3, term 5$/)).toBeInTheDocument();
  });

  it("has a shape, a letter and a number for its role and term, not colour alone", async () => {
    await renderStage({ frame: electionOfFive });
    const glyph = (name: RegExp) => inside(figure(name), ".stage-glyph");
    expect(glyph(/server r3/)).toHaveAttribute("data-shape", "candidate");
    expect(inside(glyph(/server r3/), ".stage-glyph-name")).toHaveTextContent("r3");
    expect(inside(glyph(/server r3/), ".stage-term")).toHaveTextContent("5");
    expect(glyph(/server r1/)).toHaveAttribute("data-shape", "dead");
    expect(glyph(/server r2/)).toHaveAttribute("data-hue", "5");
    const disc = inside(glyph(/server r2/), ".stage-body").getAttribute("d");
    expect(inside(glyph(/server r3/), ".stage-body").getAttribute("d")).not.toBe(disc);
  });

  it("shows how much of its election timeout is left, in ink at the end", async () => {
    await renderStage({ frame: electionOfFive });
    const arc = inside(figure(/server r5/), ".stage-countdown");
    expect(Number.parseFloat(arc.getAttribute("stroke-dasharray") ?? "")).toBeCloseTo(0.16, 2);
    expect(arc).toHaveAttribute("data-last");
    expect(inside(figure(/server r2/), ".stage-countdown")).not.toHaveAttribute("data-last");
    expect(inside(figure(/server r1/), ".stage-countdown")).toHaveAttribute("display", "none");
  });

  it("calls the leader of an older term stale and counts what it will lose", async () => {
    await renderStage({ frame: partitionOfFive });
    const stale = figure(/^server r1, leader, stale, term 4, 7 acknowledged writes will be rolled back$/);
    expect(within(stale).getByText("7 acknowledged, to roll back")).toBeInTheDocument();
    expect(figure(/^server r4, leader, term 5$/)).toBeInTheDocument();
  });

  it("shows its queue as pips, hollow once the leader that owed it is dead, and a count above twenty", async () => {
    const { emit } = await renderStage({ frame: electionOfFive });
    const boxes = (look: string) =>
      (inside(figure(/server r5/), `.stage-pips .${look}`).getAttribute("d") ?? "").split("M").length - 1;
    expect([boxes("hollow"), boxes("filled")]).toEqual([4, 0]);
    const [first, ...others] = electionOfFive.replicas;
    const last = present(others.pop(), "r5");
    await emit({ replicas: [present(first, "r1"), ...others, { ...last, queueDepth: 27 }] });
    expect(boxes("hollow")).toBe(1);
    expect(within(figure(/server r5/)).getByText("27 owed")).toBeInTheDocument();
  });

  it("shows how far a snapshot has come", async () => {
    const status = leading([r2, r3], {
      progress: [aProgress(r2, { state: "snapshot", snapshotSent: 60, snapshotTotal: 240 }), aProgress(r3)],
    });
    await renderStage({ frame: aFrame({ replicas: [aReplica(r1, { status }), aReplica(r2), aReplica(r3)] }) });
    expect(within(figure(/server r2/)).getByText("snapshot, 60 of 240")).toBeInTheDocument();
  });

  it("does not flash a lag that nobody could see at live speed", async () => {
    const lagging = aReplica(r2, { lag: millis(12), lagEntries: 1, queueDepth: 1 });
    await renderStage({
      frame: aFrame({ playing: true, playbackRate: 1, replicas: [aReplica(r1, { status: leading([r2]) }), lagging] }),
    });
    expect(within(figure(/server r2/)).queryByText(/^lag/)).not.toBeInTheDocument();
  });
});

describe("a log strip", () => {
  it("fills what is committed, leaves hollow what is only appended, and dots what another replica has", async () => {
    await renderStage({ frame: electionOfFive });
    const states = (name: RegExp) =>
      [...figure(name).querySelectorAll(".stage-cell")].map((cell) => cell.getAttribute("data-state"));
    expect(states(/server r1/).slice(6)).toEqual(["committed", "appended", "appended", "empty"]);
    expect(states(/server r5/).slice(4)).toEqual([
      "committed",
      "elsewhere",
      "elsewhere",
      "elsewhere",
      "elsewhere",
      "empty",
    ]);
  });

  it("does not dot what a snapshot covers", async () => {
    const strip = aStrip("1111111").map((cell, at) => (at < 2 ? { ...cell, term: term(0) } : cell));
    await renderStage({ frame: aFrame({ replicas: [aReplica(r1), aReplica(r2, { strip }), aReplica(r3)] }) });
    const cells = [...figure(/server r2/).querySelectorAll(".stage-cell")];
    const states = cells.map((cell) => cell.getAttribute("data-state"));
    expect([...states.slice(0, 3), states.at(-1)]).toEqual(["covered", "covered", "committed", "empty"]);
  });

  it("opens each term with its number", async () => {
    await renderStage({ frame: electionOfFive });
    const digits = [...figure(/server r2/).querySelectorAll(".stage-cell-digit")]
      .filter((digit) => digit.getAttribute("display") !== "none")
      .map((digit) => digit.textContent);
    expect(digits).toEqual(["3", "4"]);
  });

  it("strikes what was acknowledged and will be lost", async () => {
    await renderStage({ frame: partitionOfFive });
    const struck = [...figure(/server r1/).querySelectorAll(".stage-cell-strike")].filter(
      (strike) => strike.getAttribute("display") !== "none",
    );
    expect(struck).toHaveLength(7);
  });
});

describe("links and clients", () => {
  it("names a link by its ends and what is wrong with it", async () => {
    const { network } = aConfig(3);
    const slow = {
      latency: { kind: "constant", value: millis(62.5) },
      loss: 0,
      duplication: 0,
      reordering: 0,
    } as const;
    const config = { ...aConfig(3), network: { ...network, overrides: [{ from: r1, to: r2, quality: slow }] } };
    await renderStage({ frame: aFrame({ config, cuts: [{ from: r2, to: r3 }] }) });
    expect(figure(/^link r1 to r2, slow, 63 ms one way$/)).toHaveAttribute("data-style", "slow");
    expect(figure(/^link r2 to r3, cut from r2$/)).toHaveAttribute("data-style", "cutForth");
    expect(figure(/^link r1 to r3, healthy$/)).toHaveAttribute("data-style", "healthy");
  });

  it.each([
    ["no dots if it is the quickest, and a server is far", 25, 80, false],
    ["dots if another is quicker, though those of a far server are slower", 60, 80, true],
    ["dots if no server is far", 25, 25, true],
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
    const { user } = await renderApp({ frame: aFrame({ config }) });
    await user.click(screen.getByText(/30/, { selector: ".stage-link-label" }));
    expect(await screen.findByRole("menuitem", { name: "Cut r3 → r2" })).toBeVisible();
    expect(figure(/^link r2 to r3/)).toHaveAttribute("aria-expanded", "true");
  });

  it("darkens only the links that carry something", async () => {
    await renderStage({ frame: healthyTrio });
    expect(figure(/link r1 to r2/)).toHaveAttribute("data-carries");
    expect(figure(/link r2 to r3/)).not.toHaveAttribute("data-carries");
  });

  it("shows a count instead of messages once they are too quick to follow", async () => {
    const flights = Array.from({ length: 8 }, () => aFlight(r1, r2, 0.5));
    const { emit } = await renderStage({ frame: aFrame({ flights, playing: true, playbackRate: 1 }) });
    await emit();
    expect(screen.getByText(/^\d+\/s$/, { selector: ".stage-link-label" })).toBeVisible();
    await emit({ playing: false });
    expect(screen.queryByText(/\/s$/, { selector: ".stage-link-label" })).not.toBeInTheDocument();
  });

  it("tells what became of a client's last operation", async () => {
    const asked = (outcome: "unknown" | "empty" | "acknowledged") =>
      aFrame({ clients: [aClient(c1, r1, { open: 1, last: anOperation(r1, { outcome }) })] });
    const { emit } = await renderStage({ frame: asked("acknowledged") });
    expect(figure(/^shop 1 \(c1\), 1 open, put p-318: acknowledged in 26 ms$/)).toBeInTheDocument();
    await emit({ clients: asked("unknown").clients });
    expect(figure(/^shop 1 \(c1\), 1 open, put p-318: no answer in 2.0 s: unknown$/)).toBeInTheDocument();
    await emit({ clients: asked("empty").clients });
    expect(figure(/shop 1.*found nothing$/)).toBeInTheDocument();
  });

  it("says that a client still waits for its save, though a search was answered since", async () => {
    const openWrite = anOperation(r1, { outcome: "open", endedAt: undefined });
    const last = anOperation(r1, { what: "search", id: "", outcome: "answered" });
    await renderStage({ frame: aFrame({ clients: [aClient(c1, r1, { open: 1, openWrite, last })] }) });
    expect(figure(/^shop 1 \(c1\), 1 open, put p-318: waits for r1$/)).toBeInTheDocument();
  });
});

describe("the verbs", () => {
  it("isolates the replica chosen on the stage", async () => {
    const { user, session } = await renderStage({ frame: healthyTrio });
    await user.click(figure(/server r2, follower/));
    await user.click(await screen.findByRole("menuitem", { name: "Isolate" }));
    expect(session.commands).toEqual([{ kind: "isolate", replicaId: r2 }]);
  });

  it("kills a live replica and restarts a dead one", async () => {
    const { user, session } = await renderStage({ frame: electionOfFive });
    await user.click(figure(/server r1, down/));
    await user.click(await screen.findByRole("menuitem", { name: "Restart" }));
    await user.click(figure(/server r2/));
    await user.click(await screen.findByRole("menuitem", { name: /^Kill/ }));
    expect(session.commands).toEqual([
      { kind: "restart", replicaId: r1 },
      { kind: "crash", replicaId: r2, silent: false },
    ]);
  });

  it("opens from the keyboard, and gives the focus back", async () => {
    const { user } = await renderStage({ frame: healthyTrio });
    const replica = figure(/server r3/);
    act(() => replica.focus());
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("menu", { name: "Actions for r3" })).toBeInTheDocument();
    await user.keyboard("{Escape}");
    await waitFor(() => expect(replica).toHaveFocus());
  });

  it("cuts one direction of a link, slows it, and gives it the network's quality again", async () => {
    const { user, session, emit } = await renderStage({ frame: healthyTrio });
    await user.click(figure(/link r1 to r2/));
    await user.click(await screen.findByRole("menuitem", { name: "Cut r1 → r2" }));
    await user.click(figure(/link r1 to r2/));
    await user.click(await screen.findByRole("menuitem", { name: "Make slow ×5" }));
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
    await user.click(await screen.findByRole("menuitem", { name: "As the network" }));
    await waitFor(() => expect(session.commands).toHaveLength(5));
    expect(session.commands.at(-1)).toEqual({ kind: "setLink", from: r2, to: r1, quality: undefined });
  });

  it("leads from a client to the write panel", async () => {
    const { user, store } = await renderApp({ frame: healthyTrio });
    await user.click(figure(/^shop 1/));
    await user.click(await screen.findByRole("menuitem", { name: "Write…" }));
    expect(store.getState().panel).toBe("write");
    expect(store.getState().selection).toEqual({ kind: "client", clientId: c1 });
  });
});

describe("the keyboard", () => {
  it("goes to a replica with its digit, and on to its verbs with Enter", async () => {
    const { user, store } = await renderApp({ frame: healthyTrio });
    await user.keyboard("2");
    expect(figure(/^server r2/)).toHaveFocus();
    expect(store.getState().selection).toEqual({ kind: "replica", replicaId: r2 });
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("menu", { name: "Actions for r2" })).toBeInTheDocument();
  });

  it("walks around the ring with the arrow keys, one stop of Tab for all replicas", async () => {
    const { user } = await renderStage({ frame: healthyTrio });
    act(() => figure(/server r1/).focus());
    await user.keyboard("{ArrowLeft}");
    expect(figure(/server r3/)).toHaveFocus();
    await user.keyboard("{ArrowRight}{ArrowRight}");
    expect(figure(/server r2/)).toHaveFocus();
    expect(figure(/server r2/)).toHaveAttribute("tabindex", "0");
    expect(figure(/server r1/)).toHaveAttribute("tabindex", "-1");
  });
});

/** Drags the mouse in the stage's own coordinates, with the press on `pressed`; without layout they are the page's. */
function drawLine(from: readonly [number, number], to: readonly [number, number], end: () => void, pressed?: Element) {
  const stage = screen.getByRole("group", { name: "Cluster of 3 servers" });
  const send = (
    kind: "mouseDown" | "mouseMove" | "mouseUp",
    target: Element | Window,
    [clientX, clientY]: readonly [number, number],
  ) => {
    const event = createEvent[kind](target, { clientX, clientY, button: 0 });
    // happy-dom knows no view; in a browser every event of the mouse has one.
    Object.defineProperty(event, "view", { value: window });
    fireEvent(target, event);
  };
  send("mouseDown", pressed ?? stage, from);
  send("mouseMove", window, [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2]);
  send("mouseMove", window, to);
  end();
  send("mouseUp", window, to);
}

describe("a replica that is pulled", () => {
  const away = { conditions: { ...HEALTHY, distance: millis(40) } };
  const far = aFrame({
    replicas: [aReplica(r1, { status: leading([r2, r3]) }), aReplica(r2, { status: away }), aReplica(r3)],
  });
  const placeOf = (name: RegExp) => [figure(name).style.left, figure(name).style.top].map(Number.parseFloat);

  it("follows the pointer, says its latency, and is one command when it is let go", async () => {
    const { session } = await renderStage({ frame: healthyTrio });
    const [x = 0, y = 0] = placeOf(/^server r2/);
    const held = () => {
      expect(placeOf(/^server r2/)).toEqual([x + 85, y]);
      expect(screen.getByText("53 ms to the next server")).toBeVisible();
      expect(figure(/^link r1 to r2, slow, 53 ms one way/)).toBeInTheDocument();
      expect(session.commands).toEqual([]);
    };
    drawLine([x, y], [x + 85, y], held, figure(/^server r2/));
    await waitFor(() => expect(session.commands).toEqual([{ kind: "distance", replicaId: r2, extra: millis(40) }]));
  });

  it("goes back with Escape, and when it is let go where it was", async () => {
    const { session } = await renderStage({ frame: healthyTrio });
    const [x = 0, y = 0] = placeOf(/^server r2/);
    drawLine([x, y], [x + 200, y], () => fireEvent.keyDown(window, { key: "Escape" }), figure(/^server r2/));
    drawLine([x, y], [x + 14, y], () => {}, figure(/^server r2/));
    expect([placeOf(/^server r2/), session.commands]).toEqual([[x, y], []]);
  });

  it("stands where the frame has it, and its menu moves it by one step", async () => {
    const { session, user, services } = await renderApp({ frame: far });
    const there = placeOf(/^server r2/);
    for (const name of ["Further away: 93 ms", "Nearer: 33 ms"]) {
      act(() => figure(/^server r2/).focus());
      await user.keyboard("{Enter}");
      await user.click(await screen.findByRole("menuitem", { name }));
      await waitFor(() => expect(screen.queryByRole("menu")).not.toBeInTheDocument());
    }
    expect(session.commands).toMatchObject([{ extra: millis(80) }, { extra: millis(20) }]);
    act(() => services.frames.publish(healthyTrio));
    expect(placeOf(/^server r2/)).not.toEqual(there);
  });

  it("stays in its region, and the page says why", async () => {
    const { config } = healthyTrio;
    const regions = [{ name: "Ireland", replicas: [r1, r2, r3] }];
    const frame = { ...healthyTrio, config: { ...config, cluster: { ...config.cluster, regions } } };
    const { session, services } = await renderStage({ frame });
    const [x = 0, y = 0] = placeOf(/^server r2/);
    drawLine([x, y], [x + 200, y], () => expect(placeOf(/^server r2/)).toEqual([x, y]), figure(/^server r2/));
    expect(session.commands).toEqual([]);
    expect(JSON.stringify(services.store.getState().notice)).toContain("These servers stand in regions.");
  });
});

describe("a partition", () => {
  it("is ordered by a line across the links: everybody on either side of it, clients too", async () => {
    const { session } = await renderStage({ frame: { ...healthyTrio, clients: [] } });
    drawLine([60, 330], [1080, 330], () => {
      expect(screen.getByText("r1 | r2 r3")).toBeInTheDocument();
      expect(figure(/link r1 to r2/)).toHaveAttribute("data-threatened");
      expect(figure(/link r2 to r3/)).not.toHaveAttribute("data-threatened");
    });
    await waitFor(() => expect(session.commands).toEqual([{ kind: "partition", groups: [[r1], [r2, r3]] }]));
  });

  it("is not ordered when Escape is pressed, nor by a line past everybody", async () => {
    const { session } = await renderStage({ frame: { ...healthyTrio, clients: [] } });
    drawLine([60, 330], [1080, 330], () => fireEvent.keyDown(window, { key: "Escape" }));
    drawLine([20, 640], [1100, 640], () => {});
    expect(session.commands).toEqual([]);
  });

  it("has a tag with its age and a button that heals it", async () => {
    const groups = [[r1], [r2, r3]];
    const frame = aFrame({ groups, partitionedAt: seconds(0.8), cuts: cutsBetween(groups) });
    const { user, session } = await renderStage({ frame });
    await user.click(figure(/^Heal network cut, 4.2 s: r1 from r2 and r3$/));
    expect(session.commands).toEqual([{ kind: "heal" }]);
    expect(figure(/link r1 to r2, cut by the partition/)).toHaveAttribute("data-style", "walled");
  });

  it("has no age on its tag within the first second", async () => {
    const groups = [[r1], [r2, r3]];
    await renderStage({ frame: aFrame({ groups, partitionedAt: seconds(4.5), cuts: cutsBetween(groups) }) });
    expect(figure(/^Heal network cut: r1 from r2 and r3$/)).toHaveTextContent(/^heal network cut$/);
  });
});

describe("what is wrong with a machine", () => {
  const ill = (conditions: Partial<typeof HEALTHY>, parts: ReplicaParts = {}) =>
    aFrame({
      replicas: [
        aReplica(r1, { status: leading([r2]) }),
        aReplica(r2, { ...parts, status: { ...parts.status, conditions: { ...HEALTHY, ...conditions } } }),
      ],
    });

  it.each([
    ["paused", "paused", ill({ paused: true })],
    ["slow ×5", "5 times as slow", ill({ slowFactor: 5 })],
    ["refuses writes", "refuses replicated writes", ill({ refusesWrites: true })],
    ["quarantined", "quarantined: its log is damaged", ill({}, { status: { quarantined: true } })],
    ["lying disk", "its disk lies", ill({}, { disk: { lies: true, damaged: false } })],
    ["slow disk", "its disk takes 20 ms more to sync", ill({ extraDiskSync: millis(20) })],
    ["damaged record", "a record on its disk is damaged", ill({}, { disk: { lies: false, damaged: true } })],
    [
      "clock 1.0 s behind, 20 % fast",
      "clock 1.0 s behind, 20 % fast",
      ill({ clockOffset: seconds(-1), clockDrift: 0.2 }),
    ],
  ])("is a sign and words on the glyph, and told in the name: %s", async (words, told, frame) => {
    await renderStage({ frame });
    const sick = figure(new RegExp(`^server r2, follower of r1, term 1, ${told}$`));
    const plate = inside(sick, ".stage-fault");
    expect(plate).not.toHaveAttribute("hidden");
    expect(plate).toHaveTextContent(words);
    expect(inside(plate, "path").getAttribute("d")).toMatch(/^M/);
    expect(inside(figure(/^server r1/), ".stage-fault")).toHaveAttribute("hidden");
  });

  it("is named twice and then counted", async () => {
    await renderStage({ frame: ill({ paused: true, slowFactor: 3, refusesWrites: true }) });
    expect(inside(figure(/^server r2/), ".stage-fault")).toHaveTextContent("paused, refuses writes, 1 more fault");
  });

  it("names a fast clock before what else is wrong, since an election follows from it", async () => {
    await renderStage({ frame: ill({ refusesWrites: true, clockDrift: 1 }) });
    expect(inside(figure(/^server r2/), ".stage-fault")).toHaveTextContent(/^clock twice as fast/);
  });
});

describe("a candidate that lags", () => {
  it("has its votes beside the lag", async () => {
    const candidate = aReplica(r2, {
      lag: millis(1_200),
      lastLogIndex: logIndex(1),
      status: { role: "candidate", currentTerm: term(2), leaderId: undefined, votedFor: r2, votes: [r2] },
    });
    await renderStage({ frame: aFrame({ replicas: [aReplica(r1), candidate, aReplica(r3)] }) });
    expect(inside(figure(/^server r2, candidate/), ".stage-row")).toHaveTextContent("lag 1.2 s1 of 2votes");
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

describe("another run", () => {
  it("may have more replicas", async () => {
    const { emit } = await renderStage({ frame: healthyTrio });
    await emit({ ...electionOfFive, runId: 2 });
    expect(screen.getAllByRole("button", { name: /^server r/ })).toHaveLength(5);
    await emit({
      ...aFrame({
        replicas: [
          aReplica(r1, {
            status: leading([], { currentTerm: term(7) }),
            lastLogIndex: logIndex(3),
            strip: aStrip("7"),
          }),
        ],
      }),
      runId: 3,
    });
    expect(screen.getAllByRole("button", { name: /^server r/ })).toHaveLength(1);
    // The first colour is that of term 1, which led before.
    expect(inside(figure(/server r1/), ".stage-glyph")).toHaveAttribute("data-hue", "2");
  });
});
