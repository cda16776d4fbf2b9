// The ring diagram agrees with real runs, and keeps a lesson's answers hidden until they are due.
import { act, render, screen, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds, ZERO } from "../../../../../src/base/units.ts";
import type { Command } from "../../../../../src/model/protocol/commands.ts";
import { type Placement, shardName } from "../../../../../src/model/protocol/shards/shards.ts";
import { shardedGauges } from "../../../../../src/model/shards/shardedGauges.ts";
import { createLessonProgress, type LessonPhase } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { HostTable } from "../../../../../src/view/ui/views/ring/HostTable.tsx";
import { buildHashRing, layOutRing, type RingArc } from "../../../../../src/view/ui/views/ring/hashRing.ts";
import { spreadLabels } from "../../../../../src/view/ui/views/ring/spreadLabels.ts";
import { mockDesktopViewport } from "../../../../support/mockViewport.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { captureShardedFrame, createMonitoredShardedRun } from "../../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../../support/tinyDataset.ts";
import "../../../../../src/view/ui/views/ring/HashRingDiagram.tsx";

const scenario = loadBuiltInLesson("hash-ring");
if ("problem" in scenario) throw new Error(scenario.problem);
const { config } = scenario.inputs;
const JOIN: Command = { kind: "addMachine" };
const LEAVE: Command = { kind: "removeMachine", machine: replicaId(2) };

/** Changes the machines of the lesson's cluster, and runs until the moves have finished. */
function runChange(placement: Placement, seed: number, virtualNodes: number, commands: readonly Command[]) {
  const shards = { ...assertDefined(config.shards, "the lesson's shards"), placement, virtualNodes };
  const run = createMonitoredShardedRun({ ...config, seed, shards }, tinyDataset);
  for (const command of commands) run.command(command);
  run.runUntil(seconds(4));
  const frame = captureShardedFrame(run);
  const sharded = assertDefined(frame.sharded, "a sharded frame");
  expect(sharded.moves).toEqual([]);
  return { run, frame, arrived: sharded.completedMoves, ring: buildHashRing(sharded, frame.config) };
}

function listOwners(arcs: readonly RingArc[], position: number) {
  return arcs
    .filter(({ from, position: at }) => [position, position - 1].some((one) => one > from && one <= at))
    .map(({ machine }) => machine);
}

describe.each([
  ["a machine joins", config.seed, 1, [JOIN]],
  ["two machines with virtual nodes join", 2, 3, [JOIN, JOIN]],
  ["a machine leaves", 3, 2, [LEAVE]],
] as const)("when %s", (_change, seed, virtualNodes, commands) => {
  it("each shard is on its host's arc, and exactly the shards on the taken arcs have moved", () => {
    const { ring, arrived } = runChange("ring", seed, virtualNodes, commands);
    expect(arrived).not.toEqual([]);
    for (const [shard, { position, hasMoved }] of ring.shards.entries()) {
      const destinations = arrived.filter((move) => move.shard === shard).map(({ to }) => to);
      expect(listOwners(ring.arcs, position)).toEqual(ring.actual.after[shard]);
      expect(listOwners(ring.reassignedArcs, position)).toEqual(destinations);
      expect(hasMoved).toBe(destinations.length > 0);
    }
  });

  it("the modulo column and the measure equal a real run with modulo placement", () => {
    const { ring, run } = runChange("ring", seed, virtualNodes, commands);
    const real = runChange("modulo", seed, virtualNodes, commands);
    expect(ring.modulo.after).toEqual(real.run.sharded.state.table);
    const [gauge] = shardedGauges(run.sharded, [
      { measure: { of: "moduloMoves" }, span: { from: ZERO, to: seconds(4) } },
    ]);
    expect(gauge?.read()).toBe(real.arrived.length);
  });
});

it("lists the shards that moved to a new machine in the column of their placement", () => {
  const onRing = runChange("ring", config.seed, 1, [JOIN]);
  const byModulo = runChange("modulo", config.seed, 1, [JOIN]);
  const expected = [onRing, byModulo].map(({ arrived }) =>
    arrived
      .filter(({ to }) => to === replicaId(5))
      .toSorted((a, b) => a.shard - b.shard)
      .map(({ shard }) => `${shardName(shard)} (moved), `)
      .join(""),
  );
  expect(expected[0]).not.toBe(expected[1]);
  render(<HostTable ring={onRing.ring} hasModulo />);
  const cells = within(screen.getByRole("row", { name: /^m5/ })).getAllByRole("cell");
  expect(cells.map(({ textContent }) => textContent)).toEqual(expected);
});

it("lays out the same virtual nodes as a real run that has them", () => {
  const { frame } = runChange("ring", config.seed, 1, [JOIN]);
  const layout = layOutRing(assertDefined(frame.sharded, "a sharded frame"), frame.config, 16);
  expect(layout.arcs).toHaveLength(80);
  expect(runChange("ring", config.seed, 16, [JOIN]).ring).toMatchObject(layout);
});

it("separates labels across the top of the ring, and leaves a lone label in place", () => {
  const labels = spreadLabels([{ position: 0.99 }, { position: 0.5 }, { position: 0.01 }], 0.1).map(
    ({ labelAt }) => labelAt,
  );
  expect(labels).toEqual([expect.closeTo(0.05), 0.5, expect.closeTo(0.95)]);
});

it("describes the ring in words, and shows each answer only after its question", async () => {
  mockDesktopViewport();
  const { store } = await renderApp({ frame: runChange("ring", config.seed, 1, [JOIN]).frame, shows: "plain" });
  const answer = { reveal: ZERO, value: 4, curve: [], provided: [] };
  const plan = scenario.lesson.scenes.map(({ ask }) => ({ at: ZERO, answer: ask && answer }));
  const show = (at: number, step: LessonPhase) =>
    act(() =>
      store.patchState({
        scenario,
        lessonProgress: { ...createLessonProgress(scenario.lesson, plan), sceneIndex: at, step },
      }),
    );
  const findModulo = () => screen.queryByRole("columnheader", { name: /^Modulo/ });
  show(2, "asking");
  const figure = await screen.findByRole("img", { name: /^The arcs of the hash ring/ });
  expect(figure).not.toHaveAccessibleName(/took over/);
  show(2, "answered");
  expect(figure).toHaveAccessibleName(/m5 took over \d+% of the ring, with \w, \w, \w, \w\.$/);
  expect(findModulo()).toBeNull();
  show(3, "asking");
  expect(findModulo()).toBeNull();
  show(3, "answered");
  expect(findModulo()).toHaveTextContent("Modulo: 16 would move");
  expect(screen.getByRole("columnheader", { name: /^Ring: 4\smoved$/ })).toBeVisible();
  show(4, "said");
  expect(screen.getByRole("img", { name: /16 points per machine/ })).toHaveTextContent("thick arcs: m5");
  expect(screen.getByRole("row", { name: "m1 10% 22%" })).toBeVisible();
});
