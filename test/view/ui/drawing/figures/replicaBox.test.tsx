// Tests what a replica's box says and draws, in every state and at every size.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { logIndex, term } from "../../../../../src/base/ids.ts";
import { micros, millis, seconds, ZERO } from "../../../../../src/base/units.ts";
import { DEFAULT_CONTROLLER } from "../../../../../src/model/protocol/controller/controller.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import { initialMembers } from "../../../../../src/model/protocol/membership/membership.ts";
import {
  BOX_SIZES,
  type BoxSize,
  computeStageSizes,
  type StageScope,
} from "../../../../../src/view/layout/stage/stageSizes.ts";
import { createBacklogFigures } from "../../../../../src/view/ui/drawing/figures/backlogFigures.ts";
import { createLeaderlessFigure } from "../../../../../src/view/ui/drawing/figures/leaderlessFigure.ts";
import {
  buildLeaderlessContext,
  buildLeaderlessViewModel,
} from "../../../../../src/view/ui/drawing/figures/leaderlessViewModel.ts";
import { createRaftReplicaFigure } from "../../../../../src/view/ui/drawing/figures/raftReplicaFigure.ts";
import { createReplicaBox, type ReplicaUiState } from "../../../../../src/view/ui/drawing/figures/replicaBox.ts";
import {
  buildClusterContext,
  buildReplicaViewModel,
  type ReplicaViewModel,
} from "../../../../../src/view/ui/drawing/figures/replicaViewModel.ts";
import {
  aConfig,
  aFrame,
  aProgress,
  aReplica,
  calmCounters,
  leading,
  type ReplicaParts,
  r1,
  r2,
} from "../../../../support/frameBuilders.ts";
import { leaderlessTrouble } from "../../../../support/leaderlessFrames.ts";
import { countShapes, inside, isShown, listShownTexts, readPart, readTimer } from "../../../../support/replicaBoxes.ts";

const PAUSED: ReplicaUiState = {
  isSelected: false,
  isFocusStop: false,
  lostCount: 0,
  hadLostWrites: false,
  extraTexts: [],
  isAnimated: false,
  realNow: 0,
  isSlowMotion: true,
  isPaused: true,
};
const PLAYING = { isSlowMotion: false, isPaused: false };
const SIZE_NAMES = BOX_SIZES.map(({ name }) => name);

interface BoxOptions extends Partial<ReplicaUiState> {
  readonly size?: BoxSize["name"];
  readonly scope?: StageScope;
  readonly frame?: Partial<Frame>;
  /** The other replica, r2. By default it is the leader. */
  readonly other?: ReplicaParts;
  readonly model?: Partial<ReplicaViewModel>;
}

function createBox({ size = "medium", scope = "plain" }: BoxOptions, hasLog: boolean) {
  const sizes = computeStageSizes(
    assertDefined(
      BOX_SIZES.find(({ name }) => name === size),
      size,
    ),
    { scope, hasLog },
  );
  const box = createReplicaBox(document.createElement("div"), r1, createBacklogFigures);
  box.applyLayout({ replicaId: r1, x: 0, y: 0, box: { x: 0, y: 0, width: sizes.width, height: sizes.height } }, sizes);
  return { box, sizes };
}

/** Draws r1 in a cluster of two. */
function drawBox(parts: ReplicaParts, options: BoxOptions = {}): HTMLElement {
  const replica = aReplica(r1, parts);
  const replicas = [replica, aReplica(r2, options.other ?? { status: leading([r1]) })];
  const frame = aFrame({ replicas, doomedWrites: replica.doomedCount, ...options.frame });
  const cluster = buildClusterContext(frame);
  const model = { ...buildReplicaViewModel(replica, cluster, frame.virtualNow), ...options.model };
  const strip = {
    ...replica,
    ...replica.status,
    cells: [],
    indices: [],
    terms: [],
    isLossPending: false,
    hues: cluster.hues,
  };
  const { box, sizes } = createBox(options, true);
  createRaftReplicaFigure(box).draw(model, strip, sizes, { ...PAUSED, ...options });
  return box.element;
}

function drawPeer(
  parts: { alive?: boolean; lag?: number; staleItemCount?: number },
  options: BoxOptions = {},
): HTMLElement {
  const { alive = true, lag = 0, staleItemCount = 0 } = parts;
  const template = assertDefined(leaderlessTrouble.replicas[2], "r3");
  const peer = { ...assertDefined(template.leaderless, "its items"), staleItemCount };
  const model = buildLeaderlessViewModel(
    { ...template, alive, lag: micros(lag) },
    peer,
    buildLeaderlessContext(leaderlessTrouble),
  );
  const { box, sizes } = createBox(options, false);
  createLeaderlessFigure(box).draw(model, undefined, sizes, { ...PAUSED, ...options });
  return box.element;
}

const readFooter = (parts: ReplicaParts, options?: BoxOptions) => readPart(drawBox(parts, options), "footer");

it("names the log in a box with space for the word", () => {
  const readName = (size: BoxSize["name"]) => inside(drawBox({}, { size }), ".stage-log-name").textContent;
  expect([readName("medium"), readName("small")]).toEqual(["log", ""]);
});

describe("the pile and the bar", () => {
  /** The drawn height of the pile, as a share of the space below its count. */
  function measurePile(queueDepth: number, size: BoxSize["name"], extraPixels = 0): number {
    const box = drawBox({ queueDepth }, { size });
    const height = Number(inside(box, ".stage-pile svg").getAttribute("height"));
    const top = /^M1 ([\d.]+)/.exec(inside(box, ".stage-slabs").getAttribute("d") ?? "")?.[1];
    return top === undefined ? 0 : (height - Number(top) + extraPixels) / (height - 14);
  }

  const measureBar = (box: Element) => Number.parseFloat(inside(box, ".stage-lag-bar").style.width);
  const pairsOf = (max: number) => fc.tuple(fc.nat(max), fc.nat(max)).map((pair) => pair.toSorted((a, b) => a - b));
  const anySize = fc.constantFrom(...SIZE_NAMES);

  it("never draws a longer queue as a lower pile, even in a box of another size", async () => {
    const depths = fc.oneof(pairsOf(30), pairsOf(1_500));
    const property = fc.property(depths, anySize, anySize, ([short = 0, long = 0], size, otherSize) => {
      expect(measurePile(long, size)).toBeGreaterThanOrEqual(measurePile(short, size));
      // Paths are rounded to a tenth of a pixel.
      expect(measurePile(long, otherSize, 0.2)).toBeGreaterThanOrEqual(measurePile(short, size));
    });
    await fc.assert(property, { seed: 161, numRuns: 60 });
  });

  it("never draws a longer lag as a shorter bar, on any kind of replica", async () => {
    const lags = fc.oneof(pairsOf(millis(100)), pairsOf(seconds(15)));
    const property = fc.property(lags, anySize, anySize, ([short = 0, long = 0], size, otherSize) => {
      const shortBar = measureBar(drawBox({ lag: micros(short) }, { size }));
      expect(measureBar(drawBox({ lag: micros(long) }, { size: otherSize }))).toBeGreaterThanOrEqual(shortBar);
      expect(measureBar(drawPeer({ lag: long, staleItemCount: 1 }, { size: otherSize }))).toBeGreaterThanOrEqual(
        shortBar,
      );
    });
    await fc.assert(property, { seed: 161, numRuns: 60 });
  });

  it.each(SIZE_NAMES)("grows from empty until 1,000 writes and 10 s fill a %s box", (size) => {
    const piles = [0, 1, 13, 187, 900, 1_000, 50_000].map((depth) => measurePile(depth, size));
    const bars = [0, 4, 80, 1_200, 9_000, 10_000, 60_000].map(
      (lag) => measureBar(drawBox({ lag: millis(lag) }, { size })) / 100,
    );
    for (const shares of [piles, bars]) {
      expect([shares[0], ...shares.slice(-2)]).toEqual([0, 1, 1]);
      expect([...new Set(shares)].toSorted((a, b) => a - b)).toEqual(shares.slice(0, -1));
    }
  });

  it("draws a slab for each write of a short queue in a large box", () => {
    expect(
      [1, 3].map((queueDepth) => countShapes(inside(drawBox({ queueDepth }, { size: "large" }), ".stage-slabs"))),
    ).toEqual([1, 3]);
  });

  it("names its metric in a tooltip", () => {
    for (const box of [drawBox({}), drawPeer({})]) {
      expect(inside(box, ".stage-pile").title).toContain("replication_queue_depth");
      expect(inside(box, ".stage-footer").title).toContain("replication_lag_seconds");
    }
  });
});

describe.each(SIZE_NAMES)("a %s box", (size) => {
  it.each(["follower", "candidate", "leader"] as const)("shows the lag and the queue of a %s", (role) => {
    const box = drawBox({ lag: seconds(3), queueDepth: 11, status: { role } }, { size });
    expect(readPart(box, "footer")).toContain("lag 3 s");
    expect(readPart(box, "pile-count")).toEqual(["11"]);
  });

  it("names the replica, its term and any role but follower", () => {
    const read = (parts: ReplicaParts) => listShownTexts(drawBox(parts, { size }));
    expect(read({ status: leading([r2], { currentTerm: term(38) }) })).toEqual(
      expect.arrayContaining(["r1", "leader", "term 38"]),
    );
    expect(read({ alive: false })).toEqual(expect.arrayContaining(["r1", "down", "term 1"]));
  });

  it("calls writes at risk even after earlier losses", () => {
    const frame = { counters: { ...calmCounters, acknowledgedWritesLost: 3 } };
    const read = (alive: boolean) => listShownTexts(drawBox({ doomedCount: 14, alive }, { size, frame, lostCount: 3 }));
    expect(read(false)).toEqual(expect.arrayContaining(["down", "14 at risk"]));
    expect(read(true)).toEqual(expect.arrayContaining(["14 at risk", expect.stringMatching(/^3 (writes )?lost$/)]));
  });

  it("counts the lost writes, and says if only this replica had them", () => {
    const texts = listShownTexts(drawBox({}, { size, lostCount: 14, hadLostWrites: true }));
    expect(texts).toEqual(expect.arrayContaining(["only r1 had them", expect.stringMatching(/^14 (writes )?lost$/)]));
  });

  it("shows the progress of a snapshot with protocol marks", () => {
    const progress = [aProgress(r1, { state: "snapshot", snapshotSent: 60, snapshotTotal: 240 })];
    const box = drawBox({}, { size, scope: "all", other: { status: leading([r1], { progress }) } });
    expect(listShownTexts(box).join(" ")).toMatch(/snapshot\W+60 of 240/);
  });
});

describe("the footer", () => {
  const NO_LEADER = { other: { alive: false, lastLogIndex: logIndex(99) } };

  it("says that there is no lag only on a running follower of a live leader", () => {
    expect(readFooter({})).toEqual(["lag 0 ms"]);
    expect(readFooter({ alive: false })).toEqual([]);
    expect(readFooter({}, NO_LEADER)).toEqual(["no leader"]);
    expect(readFooter({ status: leading([r2]) })).toEqual([expect.stringMatching(/^\d+ vectors$/)]);
    expect(readFooter({ membership: "learner" })).toEqual([]);
  });

  it("gives the lag of a replica that is behind, even if it is down or has no leader", () => {
    const lag = millis(350);
    for (const footer of [readFooter({ lag }), readFooter({ lag, alive: false }), readFooter({ lag }, NO_LEADER)])
      expect(footer).toEqual(["lag 350 ms"]);
  });

  it("says that there is no lag only on a running leaderless replica that lacks nothing", () => {
    const footers = [{}, { alive: false }, { staleItemCount: 2 }, { staleItemCount: 2, lag: millis(40) }];
    expect(footers.map((parts) => readPart(drawPeer(parts), "footer"))).toEqual([
      ["lag 0 ms"],
      [],
      ["lacks 2"],
      ["lag 40 ms", "lacks 2"],
    ]);
  });

  it("shows a long lag and its queue from the first frame of a playing run", () => {
    const lag = seconds(3);
    for (const box of [drawBox({ lag, queueDepth: 11 }, PLAYING), drawPeer({ lag, staleItemCount: 11 }, PLAYING)])
      expect([readPart(box, "footer"), readPart(box, "pile-count")]).toEqual([["lag 3 s"], ["11"]]);
  });

  it("counts lost writes once, and not on a replica that is down", () => {
    const listLosses = (box: Element) => listShownTexts(box).filter((text) => text.endsWith("lost"));
    const options = { lostCount: 7, frame: { pendingLosses: 0 } };
    const live = [drawBox({}, options), drawBox({ doomedCount: 7 }, options), drawPeer({}, options)];
    expect(live.map(listLosses)).toEqual([["7 lost"], ["7 lost"], ["7 lost"]]);
    expect([drawBox({ alive: false }, options), drawPeer({ alive: false }, options)].flatMap(listLosses)).toEqual([]);
  });

  it("does not call a replica in sync while it is down", () => {
    const inSync = [r1, r2];
    const assignment = {
      version: 1,
      term: term(1),
      leader: r2,
      leaderStartedAt: ZERO,
      inSync,
      members: initialMembers(2),
    };
    const controller = {
      status: "up",
      assignment,
      down: [],
      connected: inSync,
      eligible: inSync,
      countdowns: [],
    } as const;
    const frame = { config: aConfig(2, { controller: DEFAULT_CONTROLLER }), controller };
    expect([true, false].map((alive) => readFooter({ alive }, { frame }))).toEqual([["lag 0 ms", "in sync"], []]);
  });

  it("says how long a leader's writes wait for another region", () => {
    expect(readFooter({ status: leading([r2]) }, { model: { writeWait: "70 ms" } })).toEqual(["writes wait 70 ms"]);
  });

  it.each([
    [2, "old leader"],
    [3, "leader"],
  ])("shows that %i of 5 voters respond to a lagging %s", (responding, role) => {
    const model = { roleText: "old leader", voterTallies: [{ responding, needed: 3, voters: 5 }] };
    const box = drawBox({ lag: seconds(3), queueDepth: 11, status: { role: "leader" } }, { model });
    expect(readPart(box, "header")).toContain(role);
    expect([readPart(box, "footer"), readPart(box, "note-list")]).toEqual([["lag 3 s"], ["needs 3"]]);
    const silentVoters = inside(box, ".stage-voters .hollow");
    expect([isShown(silentVoters), countShapes(silentVoters)]).toEqual([true, 5 - responding]);
  });
});

it("fills a learner's strip as it receives the snapshot", () => {
  const progress = [aProgress(r1, { state: "snapshot", snapshotSent: 60, snapshotTotal: 240 })];
  const box = drawBox({ membership: "learner" }, { other: { status: leading([r1], { progress }) } });
  expect([readTimer(box), readPart(box, "header"), readPart(box, "footer")]).toEqual([
    0.25,
    ["r1", "learner", "term 1"],
    ["60 of 240"],
  ]);
});
