// Tracks acknowledged writes across disks. A write is lost once a majority holds a later term at its index, or no disk
// holds it.

import { describe, expect, it } from "vitest";
import { logIndex, term } from "../../../../src/base/ids.ts";
import { ZERO } from "../../../../src/base/units.ts";
import { applyDiskChange, wipeDisk } from "../../../../src/model/cluster/disk.ts";
import type { GroundTruth } from "../../../../src/model/observers/groundTruth.ts";
import {
  afterDiskChange,
  afterDiskReplaced,
  createGroundTruth,
  recordAcknowledgedWrite,
  unsettledAt,
} from "../../../../src/model/observers/writes/writeDurability.ts";
import { DEFAULT_CLUSTER } from "../../../../src/model/protocol/config/defaults.ts";
import type { Disk, DiskChange, Snapshot } from "../../../../src/model/protocol/replication/log.ts";
import { createDisk } from "../../../../src/model/replica/state.ts";
import { anEntry, anItem, aSnapshot, put } from "../../../support/replicaBuilders.ts";

const start = aSnapshot(0, 0, [anItem("old", 0, 0)]);

/** Three disks and what was acknowledged of them. */
class Disks {
  readonly disks: readonly Disk[] = [createDisk(start), createDisk(start), createDisk(start)];
  readonly acknowledged: GroundTruth = createGroundTruth(DEFAULT_CLUSTER, start);

  change(slot: number, change: DiskChange): readonly string[] {
    const disk = this.disks[slot];
    if (disk === undefined) throw new Error("three disks");
    const removed = applyDiskChange(disk, change);
    return afterDiskChange(this.acknowledged, change, removed, slot, disk).map(({ operation }) => operation.id);
  }

  append(slots: readonly number[], ofTerm: number, index: number, id = `x${index}`): readonly string[] {
    const entry = anEntry(ofTerm, index, { operation: put(id), requestId: index });
    return slots.flatMap((slot) => this.change(slot, { kind: "append", entries: [entry] }));
  }

  truncate(slot: number, from: number): readonly string[] {
    return this.change(slot, { kind: "truncate", from: logIndex(from) });
  }

  fold(slot: number, snapshot: Snapshot, keepTail: boolean): readonly string[] {
    return this.change(slot, { kind: "snapshot", snapshot, keepTail });
  }

  /** A wiped disk does not even hold the dataset. */
  wipe(slot: number): readonly string[] {
    const disk = this.disks[slot];
    if (disk === undefined) throw new Error("three disks");
    wipeDisk(disk);
    const members = this.disks.map((each) => ({ disk: each }));
    return afterDiskReplaced(this.acknowledged, slot, members).map(({ operation }) => operation.id);
  }

  acknowledge(ofTerm: number, index: number, operation: ReturnType<typeof put> | { kind: "delete"; id: string }) {
    const version = { term: term(ofTerm), logIndex: logIndex(index) };
    const write = {
      requestId: index,
      version,
      operation,
      acknowledgedAt: ZERO,
      isLate: false,
      mode: "quorum" as const,
      requiredAcks: 2,
    };
    return recordAcknowledgedWrite(
      this.acknowledged,
      write,
      this.disks.map((disk) => ({ disk })),
    );
  }
}

describe("when an acknowledged write is lost", () => {
  it("once a majority holds an entry of a later term in its place, and only once", () => {
    const three = new Disks();
    three.append([0], 1, 1);
    three.acknowledge(1, 1, put("x1"));
    expect(three.append([1], 2, 1, "other")).toEqual([]);
    expect(three.append([2], 2, 1, "other")).toEqual(["x1"]);
    expect(three.truncate(0, 1)).toEqual([]);
  });

  it("once no disk holds it any more", () => {
    const three = new Disks();
    three.append([0, 1], 1, 1);
    three.acknowledge(1, 1, put("x1"));
    expect(three.truncate(0, 1)).toEqual([]);
    expect(three.truncate(1, 1)).toEqual(["x1"]);
  });

  it("not when an unacknowledged write to the same item supersedes it", () => {
    const other = new Disks();
    other.append([0, 1], 1, 1, "x");
    other.acknowledge(1, 1, put("x"));
    const operation = { kind: "delete", id: "x" } as const;
    const entries = [anEntry(1, 2, { operation, requestId: 2 })];
    for (const slot of [0, 1]) expect(other.change(slot, { kind: "append", entries })).toEqual([]);
    const folded = aSnapshot(1, 2, [anItem("old", 0, 0)]);
    for (const slot of [2, 1, 0]) expect(other.fold(slot, folded, false)).toEqual([]);
    // Without the delete, a snapshot that lacks the item has lost the write.
    const early = aSnapshot(1, 3, [anItem("old", 0, 0)]);
    const without = new Disks();
    without.append([0, 1], 1, 1, "x");
    without.acknowledge(1, 1, put("x"));
    expect([1, 0].flatMap((slot) => without.fold(slot, early, false))).toEqual(["x"]);
  });

  it("at once, where it was lost before the client heard", () => {
    const three = new Disks();
    three.append([0], 1, 1);
    three.append([1, 2], 2, 1, "other");
    expect(three.acknowledge(1, 1, put("x1"))).toHaveLength(1);
  });

  it("never while a majority could still bring it back", () => {
    const three = new Disks();
    three.append([0, 1], 1, 1);
    three.acknowledge(1, 1, put("x1"));
    expect(three.append([2], 2, 1, "other")).toEqual([]);
    expect(three.truncate(2, 1)).toEqual([]);
    expect(three.append([2], 1, 1)).toEqual([]);
    expect(unsettledAt(three.acknowledged, logIndex(1))).toEqual([]);
  });
});

describe("a write that every disk holds", () => {
  /** Of two writes of one item the newer counts. */
  function settled(): Disks {
    const three = new Disks();
    for (const [index, id] of ["x", "y", "x"].entries()) {
      three.append([0, 1, 2], 1, index + 1, id);
      three.acknowledge(1, index + 1, put(id));
    }
    expect(three.acknowledged.unsettled.size).toBe(0);
    return three;
  }

  it("is lost once all disks are wiped one after the other, and only once", () => {
    const three = settled();
    expect(three.wipe(0)).toEqual([]);
    expect(three.wipe(1)).toEqual([]);
    expect(three.wipe(2)).toEqual(["x", "y"]);
    expect(three.wipe(2)).toEqual([]);
    expect(three.acknowledged.unsettled.size).toBe(0);
  });

  it("is not lost when each disk has recovered before the next is wiped", () => {
    const three = settled();
    for (const slot of [0, 1, 2]) {
      expect(three.wipe(slot)).toEqual([]);
      expect(three.fold(slot, start, false)).toEqual([]);
      for (const [index, id] of ["x", "y", "x"].entries()) expect(three.append([slot], 1, index + 1, id)).toEqual([]);
      expect(three.acknowledged.unsettled.size).toBe(0);
    }
  });
});

describe("compacted writes", () => {
  it("are held by a snapshot that has them, or something newer under the id", () => {
    const three = new Disks();
    three.append([0, 1], 1, 1);
    three.acknowledge(1, 1, put("x1"));
    expect(three.fold(2, aSnapshot(1, 5, [anItem("x1", 1, 4)]), false)).toEqual([]);
    expect(unsettledAt(three.acknowledged, logIndex(1))).toEqual([]);
  });

  // Two of three were down, the item was deleted since, and they return by a snapshot without it.
  it("are not called lost because they were deleted since", () => {
    const three = new Disks();
    three.append([0, 1], 1, 1);
    three.acknowledge(1, 1, put("x1"));
    three.acknowledge(1, 4, { kind: "delete", id: "x1" });
    const snapshot = aSnapshot(1, 5);
    expect([1, 2].flatMap((slot) => three.fold(slot, snapshot, false))).toEqual([]);
  });

  it("are overwritten by a snapshot of a history without them", () => {
    const three = new Disks();
    three.append([0], 1, 1);
    three.acknowledge(1, 1, put("x1"));
    expect([1, 2].flatMap((slot) => three.fold(slot, aSnapshot(2, 5), false))).toEqual(["x1"]);
  });
});

describe("the ground truth", () => {
  it("applies acknowledged writes in version order, including lost ones", () => {
    const three = new Disks();
    three.append([0, 1, 2], 1, 1);
    three.append([0, 1, 2], 2, 2);
    three.acknowledge(2, 2, put("a", 0, 1));
    three.acknowledge(1, 1, put("a", 1, 0));
    expect(three.acknowledged.latestById.get("a")?.version).toEqual({ term: 2, logIndex: 2 });
    three.acknowledge(3, 3, { kind: "delete", id: "old" });
    expect(three.acknowledged.latestById.get("old")).toMatchObject({ item: undefined });
    expect(three.acknowledged.latestById.get("old")?.write?.isLost).toBe(true);
  });

  it("begins with the dataset", () => {
    expect([...new Disks().acknowledged.latestById.keys()]).toEqual(["old"]);
  });
});
