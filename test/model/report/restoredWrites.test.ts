// Lost, discarded and recovered writes when restores follow the loss of every disk, so that terms and indexes repeat.

import { describe, expect, it } from "vitest";
import { millis } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { loadWordTable } from "../../../src/data/wordVectors/wordTable.ts";
import { replay } from "../../../src/model/history/replay.ts";
import type { Observer } from "../../../src/model/observers/combineObservers.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import { createLossLookup } from "../../../src/model/observers/writes/lossLookup.ts";
import { listUserWriteOutcomes } from "../../../src/model/observers/writes/writeReceipts.ts";
import { caseCount } from "../../support/cases.ts";
import { compileInputs, compileRun } from "../../support/compileInputs.ts";
import { createPicker } from "../../support/seededPicker.ts";

await loadWordTable();

const REPLICAS = ["r1", "r2", "r3"];

const wipeAll = (at: number) => REPLICAS.map((replica) => ({ at: `${at}ms`, do: "wipe", replica }));
const restore = (at: number, options = {}) => ({ at: `${at}ms`, do: "restoreBackup", ...options });
/** Each write has an item of its own, so the data shows which writes it includes. */
const write = (from: number, length: number) =>
  Array.from({ length }, (_, index) => from + 60 * index).map((at) => ({
    at: `${at}ms`,
    do: "write",
    id: `note-${at}`,
    text: "note",
  }));

function countWrites(scenario: object, observers: Observer[] = []) {
  const { writes, backups } = runScenario(compileRun(scenario), observers).report;
  return { lost: writes.lost, discarded: backups?.discardedWrites, recovered: backups?.recoveredWrites };
}

/** Four writes precede the backup, and two follow it. */
function afterBackup(actions: readonly object[]) {
  const start = [...write(200, 4), { at: "1s", do: "backup" }, ...write(1_200, 2)];
  return { cluster: { leader: "r1" }, workload: {}, actions: [...start, ...actions], until: "8s" };
}

const DISASTER = [...wipeAll(2_000), ...write(3_000, 3), restore(4_000)];

function randomDisasters(seed: number) {
  const pick = createPicker(seed);
  const steps = Array.from({ length: 12 }, (_, step) => {
    const at = 2_000 * (step + 1);
    const restored = [
      restore(at, { to: `${Math.max(1_000, at - pick(0, 900, 2_900, 7_000))}ms`, replayLog: pick(true, false) }),
    ];
    const crash = [{ at: `${at}ms`, do: "crash", replica: pick("r1", "r2", "r3"), for: "500ms" }];
    const backup = [{ at: `${at + pick(950, 1_100, 1_800)}ms`, do: "backup", keep: 20 }];
    return [
      ...pick<readonly object[]>(wipeAll(at), restored, restored, crash),
      ...write(at + 1_000, pick(0, 2, 9)),
      ...pick(backup, []),
    ];
  });
  return {
    ...afterBackup(steps.flat()),
    seed,
    cluster: { leader: "r1", mode: pick("async", "quorum", "sync") },
    until: "27s",
  };
}

/** Follows the writes by their items, and never looks at a term or an index. */
function createRecount() {
  const acknowledged: string[] = [];
  const lost = new Set<string>();
  let stored: string[] = [];
  const observer: Observer = {
    fact: ({ fact }) => {
      if (fact.kind === "writeAcknowledged") for (const ids of [acknowledged, stored]) ids.push(fact.operation.id);
      if (fact.kind === "commandDone" && fact.command.kind === "wipe") for (const id of stored.splice(0)) lost.add(id);
    },
    onRestore: ({ items }) => {
      stored = acknowledged.filter((id) => items.some((item) => item.id === id));
    },
  };
  const read = () => ({
    lost: lost.size,
    discarded: acknowledged.filter((id) => !lost.has(id) && !stored.includes(id)).length,
    recovered: stored.filter((id) => lost.has(id)).length,
  });
  return { observer, read };
}

describe("losing every disk", () => {
  it.each([
    ["before a restore", DISASTER, { lost: 6, discarded: 3, recovered: 4 }],
    ["before two restores", [...DISASTER, ...write(5_000, 1), restore(6_000)], { lost: 6, discarded: 4, recovered: 4 }],
    ["before and after a restore", [...DISASTER, ...wipeAll(6_000)], { lost: 6, discarded: 3, recovered: 0 }],
    ["after a restore", [restore(2_000), ...wipeAll(4_000)], { lost: 4, discarded: 2, recovered: 0 }],
    [
      "before each replica is restored alone",
      [...wipeAll(2_000), ...REPLICAS.map((only) => restore(2_010, { only }))],
      { lost: 6, discarded: 0, recovered: 4 },
    ],
  ])("%s counts each write once", (_, actions, expected) => {
    expect(countWrites(afterBackup(actions))).toEqual(expected);
  });

  it("leaves each write's receipt with the right outcome", () => {
    const { state } = replay(compileInputs(afterBackup(DISASTER)), datasetByName("products"), millis(5_000));
    const { receipts, truth } = monitorOf(state);
    expect([...listUserWriteOutcomes(receipts, createLossLookup(state, truth)).values()]).toEqual([
      ...Array(4).fill("acknowledged"),
      ...Array(2).fill("lost"),
      ...Array(3).fill("discarded"),
    ]);
  });

  it.each(Array.from({ length: caseCount(200, 12) }, (_, index) => index + 1))(
    "among random restores agrees with a recount (seed %i)",
    (seed) => {
      const { observer, read } = createRecount();
      expect(countWrites(randomDisasters(seed), [observer])).toEqual(read());
    },
  );
});
