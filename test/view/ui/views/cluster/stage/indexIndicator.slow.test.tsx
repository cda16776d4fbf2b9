// Tests the index indicator on real runs: its states, what it withholds in a lesson, and where the page shows it.
import { screen } from "@testing-library/react";
import { describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../../src/base/ids.ts";
import { millis } from "../../../../../../src/base/units.ts";
import type { Frame } from "../../../../../../src/model/protocol/frame.ts";
import { selectStory } from "../../../../../../src/view/narration/selectStory.ts";
import type { LessonPhase } from "../../../../../../src/view/store/lessons/lessonProgress.ts";
import {
  describeIndexState,
  formatIndexState,
  type HiddenSpoiler,
  selectWithheld,
} from "../../../../../../src/view/store/search/indexState.ts";
import { buildLegendContent } from "../../../../../../src/view/ui/views/cluster/stage/legendContent.ts";
import { IndexIndicator } from "../../../../../../src/view/ui/views/map/IndexIndicator.tsx";
import {
  describeMember,
  listReplicaMembers,
} from "../../../../../../src/view/ui/views/parts/compactCluster/clusterMembers.ts";
import { compileInputs } from "../../../../../support/compileInputs.ts";
import { lessonNamed, lessonStops } from "../../../../../support/lessonStops.ts";
import { renderPanel } from "../../../../../support/renderPanel.tsx";
import { renderPart } from "../../../../../support/renderPart.tsx";
import { renderStage } from "../../../../../support/renderStage.tsx";
import { openPausedSession } from "../../../../../support/runRoundTrip.ts";
import { openSettings } from "../../../../../support/settings.ts";

const INDEXED = { leader: "r1", scanTime: "100ms", searchIndex: { insertTime: "25ms" } };
const REFRESHED = { leader: "r1", refreshInterval: "1s" };
const RESTART = { at: "1s", do: "crash", replica: "r2", for: "1s" };
const UPDATE = { at: "2s", do: "write", id: "p-001", draft: 1 };

async function frameAt(time: number, cluster: object, ...actions: readonly object[]): Promise<Frame> {
  const session = await openPausedSession(compileInputs({ cluster, workload: {}, actions }), millis(time));
  onTestFinished(() => session.close());
  return session.pull();
}

function stateOf(frame: Frame, id: number, withheld?: HiddenSpoiler) {
  const state = describeIndexState(assertDefined(frame.replicas[id - 1], "a replica"), frame, withheld);
  return state && { text: formatIndexState(state), kind: state.kind, fraction: state.progress };
}

describe("the state of a replica's index", () => {
  it("is absent without an index or a refresh interval, and while the replica is down", async () => {
    expect(stateOf(await frameAt(500, {}), 1)).toBeUndefined();
    expect(stateOf(await frameAt(1_500, INDEXED, RESTART), 2)).toBeUndefined();
  });

  it("says which replicas search exactly", async () => {
    const frame = await frameAt(500, { searchIndex: { replicas: ["r1"] } });
    expect([1, 2].map((id) => stateOf(frame, id)?.text)).toEqual([
      "240 stored, 240 searchable",
      "240 stored, exact search",
    ]);
  });

  it("counts the writes that await a refresh, although an update adds no item", async () => {
    const frame = await frameAt(2_100, REFRESHED, UPDATE);
    const expected = {
      text: "1 write stored, searchable in 0.9 s",
      kind: "awaitingRefresh",
      fraction: expect.closeTo(0.1),
    };
    expect(stateOf(frame, 1)).toEqual(expected);
    expect(stateOf(await frameAt(3_100, REFRESHED, UPDATE), 1)?.kind).toBe("current");
  });

  it("shows no countdown for a refresh that a pause delays", async () => {
    const frame = await frameAt(4_000, REFRESHED, UPDATE, { at: "2100ms", do: "pause", replica: "r1" });
    expect(stateOf(frame, 1)?.text).toBe("1 write stored, refresh is due");
  });

  it("follows a rebuild, which stands still during a pause", async () => {
    const frame = await frameAt(5_000, INDEXED, RESTART);
    expect(stateOf(frame, 2)).toEqual({
      text: "240 stored, 120 indexed, 3.0 s left",
      kind: "rebuilding",
      fraction: 0.5,
    });
    expect(stateOf(frame, 2, "outcome")).toEqual({ text: "240 stored, rebuilding the index", kind: "rebuilding" });
    const paused = await frameAt(20_000, INDEXED, RESTART, { at: "5s", do: "pause", replica: "r2" });
    expect(stateOf(paused, 2)).toMatchObject({ text: "240 stored, 120 indexed, paused", fraction: 0.5 });
  });

  it("does not call an empty replica searchable", async () => {
    const frame = await frameAt(1_001, INDEXED, { at: "1s", do: "wipe", replica: "r2" });
    expect(stateOf(frame, 2)?.text).toBe("0 stored, not searchable");
  });

  it("gives the facts but not the answer until a lesson's question is answered", async () => {
    const scenario = lessonNamed("not-yet-searchable");
    const { stopAt } = await lessonStops(scenario);
    const textAt = async (scene: number, step: LessonPhase) => {
      const { lessonProgress, frame } = await stopAt(scene, step);
      return stateOf(frame, 1, selectWithheld({ scenario, lessonProgress }))?.text;
    };
    expect(await textAt(0, "said")).toBe("240 stored, no refresh due");
    expect(await textAt(1, "coming")).toBe("1 write stored, next refresh in 0.9 s");
    expect(await textAt(1, "asking")).toBe("1 write stored, next refresh in 0.9 s");
    expect(await textAt(1, "answered")).toBe("1 write stored, searchable in 0.8 s");
    expect(await textAt(3, "said")).toBe("241 stored, 241 searchable");
  });

  it("hides the time of a refresh from a question about the time of a search", async () => {
    const frame = await frameAt(2_100, REFRESHED, UPDATE);
    expect(stateOf(frame, 1, "time")).toEqual({ text: "1 write stored, refresh pending", kind: "awaitingRefresh" });
  });
});

describe("the page during a rebuild", () => {
  it("shows it in the replica's box and in its accessible name, until the index is switched off", async () => {
    const app = await renderStage();
    await app.emit(await frameAt(5_000, INDEXED, RESTART));
    const r2 = screen.getByRole("button", { name: /^replica r2.*, 240 stored, 120 indexed, 3\.0 s left$/ });
    expect(r2.querySelector(".index-figure")).toHaveTextContent("240 stored, 120 indexed, 3.0 s left");
    await app.emit(await frameAt(5_000, INDEXED, RESTART, { at: "4s", do: "setSearchIndex", kind: "none" }));
    expect(r2.querySelector(".index-figure")).not.toBeVisible();
    expect(r2).not.toHaveAccessibleName(/stored/);
  });

  it("shows it above a map, and nothing there in a run without an index", async () => {
    const app = await renderPart(<IndexIndicator replicaId={replicaId(2)} />);
    expect(document.querySelector(".index-indicator")).toBeNull();
    await app.emit(await frameAt(5_000, INDEXED, RESTART));
    expect(document.querySelector(".index-indicator")).toHaveTextContent("240 stored, 120 indexed, 3.0 s left");
  });

  it("lists it in the legend and the compact cluster", async () => {
    const frame = await frameAt(5_000, INDEXED, RESTART);
    expect(buildLegendContent(frame, new Map(), false).marks).toEqual(
      expect.arrayContaining(["rebuilding", "searchable"]),
    );
    expect(listReplicaMembers(frame).map(describeMember)).toContain("r2, follower, term 1, indexing");
  });

  it.each([
    ["Raft", {}, true],
    ["no leader", { mode: "leaderless", leader: undefined }, true],
    ["exact searches that take no time", { scanTime: "0s" }, false],
    ["searches that only the leader answers", { readPolicy: "leader" }, false],
  ])("explains it in the headline only if it slows searches: %s", async (_, cluster, isSlow) => {
    const app = await renderStage();
    await app.emit(await frameAt(5_000, { ...INDEXED, ...cluster }, RESTART));
    const { headline } = selectStory(app.store.getState());
    expect(headline === "r2 is rebuilding its index, so its searches are slow.").toBe(isSlow);
  });
});

it("sets the time of a rebuild in Settings, and warns if exact searches take no time", async () => {
  const app = await renderPanel();
  await app.emit(await frameAt(500, { searchIndex: { insertTime: "1ms" } }));
  await openSettings(app, "Search index");
  const field = await screen.findByRole("textbox", { name: "Rebuild time per vector" });
  expect(screen.getByText(/so a rebuild slows nothing down/)).toBeVisible();
  expect(screen.getByRole("button", { name: "Replay with 100 ms per exact search" })).toBeVisible();
  await app.user.clear(field);
  await app.user.type(field, "5");
  expect(app.session.commands).toMatchObject([{ kind: "setSearchIndex", index: { insertTime: millis(5) } }]);
});
