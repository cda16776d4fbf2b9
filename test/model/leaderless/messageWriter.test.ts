// `writerOf` finds the coordinator of the write in a leaderless message. The UI colours the message by it.
import { describe, expect, it } from "vitest";
import { clientId, logIndex, type ReplicaId, replicaId, term } from "../../../src/base/ids.ts";
import { millis } from "../../../src/base/units.ts";
import type { StoredVersion, StoreVersions } from "../../../src/model/protocol/leaderless/leaderless.ts";
import { writerOf } from "../../../src/model/protocol/network/messages.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

function written(coordinator: ReplicaId, count: number): StoredVersion {
  const stamp = { at: millis(count), coordinator, life: millis(0), count };
  const version = { term: term(0), logIndex: logIndex(0), stamp };
  return { id: `p-${count}`, version, item: undefined, requestId: count, seen: [] };
}

const sent = (...versions: readonly StoredVersion[]): StoreVersions => ({
  ...{ kind: "store", operation: 1, reason: "repair", versions },
});

describe("the writer of a message", () => {
  it("is the coordinator, not the replica that forwards it", () => {
    expect(writerOf(sent(written(r2, 1)), r3)).toBe(r2);
    expect(writerOf(sent(written(r2, 1), written(r2, 2)), r3)).toBe(r2);
  });

  it("is undefined for versions with several coordinators or none", () => {
    expect(writerOf(sent(written(r2, 1), written(r1, 2)), r3)).toBeUndefined();
    const old = { ...written(r1, 1), version: { term: term(0), logIndex: logIndex(0) } };
    expect(writerOf(sent(old), r3)).toBeUndefined();
    expect(writerOf({ kind: "compareTrees", leaves: [] }, r3)).toBeUndefined();
  });

  it("is the recipient of a write acknowledgement, but not of a repair acknowledgement", () => {
    expect(writerOf({ kind: "stored", operation: 1, reason: "write" }, r1)).toBe(r1);
    expect(writerOf({ kind: "stored", operation: 1, reason: "letter" }, r1)).toBe(r1);
    expect(writerOf({ kind: "stored", operation: 1, reason: "repair" }, r1)).toBeUndefined();
    expect(writerOf({ kind: "stored", operation: 1, reason: "write" }, clientId(1))).toBeUndefined();
  });
});
