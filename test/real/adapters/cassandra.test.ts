import { errors, types } from "cassandra-driver";
import { describe, expect, it } from "vitest";
import { readWriteLevel } from "./cassandraClient.ts";
import { listItems, readRows } from "./cassandraItems.ts";
import { chooseToken, findShardKeys } from "./cassandraRing.ts";
import { listNodeSettings, MAX_HITS } from "./cassandraServer.ts";

const { all, quorum, one, localQuorum } = types.consistencies;
const toHost = (ordinal: number) => ({ name: `m${ordinal}`, ip: `127.1.0.1${ordinal}` });

describe("Cassandra's ring", () => {
  it("is divided evenly, in the order of the addresses", () => {
    const members = [3, 1, 2, 4].map(toHost);
    expect(members.map((host) => chooseToken(host, members))).toEqual([1n, -3n, -1n, 3n].map((at) => at * 2n ** 61n));
  });

  const shards = [
    ["m1", "m2"],
    ["m2", "m1"],
  ];

  it("gives each shard the keys of its own range", () => {
    const listReplicas = (key: string) => (/[02468]$/.test(key) ? ["m2", "m1"] : ["m1", "m2"]);
    expect(findShardKeys(shards, listReplicas, 2)).toEqual([
      ["item-1", "item-3"],
      ["item-0", "item-2"],
    ]);
  });

  it("must have a range for every shard", () => {
    expect(() => findShardKeys(shards, () => ["m1", "m2"], 2)).toThrow("does not place the shards");
  });
});

describe("Cassandra's settings", () => {
  it.each([true, false])("reach the server: hinted_handoff_enabled=%s", (value) => {
    const settings = { hinted_handoff_enabled: value };
    expect(listNodeSettings(toHost(1), { replicas: [toHost(1)], settings })).toMatchObject(settings);
  });

  it("reach the client", () => {
    const levels = ["ONE", "QUORUM", "ALL", "LOCAL_QUORUM"];
    expect(levels.map((consistency) => readWriteLevel({ settings: { consistency } }))).toEqual([
      one,
      quorum,
      all,
      localQuorum,
    ]);
    expect(() => readWriteLevel({ settings: {} })).toThrow();
  });
});

describe("Cassandra's items", () => {
  const row = { id: "item-1", version: "written" };

  /** A node that answers only at one level, and fails with this code at the others. */
  const answerAt = (level: number, code: number) => ({
    execute: async (_query: string, _values: unknown, { consistency }: { readonly consistency?: number }) => {
      if (consistency !== level) throw new errors.ResponseError(code, "refused");
      return { rows: [row] };
    },
  });

  it("are not taken from an answer that may have been cut off", () => {
    expect(() => readRows(Array.from({ length: MAX_HITS }, () => row))).toThrow("fills its limit");
  });

  it.each([all, quorum, one])("are read at the highest level that has enough replicas: %i", async (level) => {
    const node = answerAt(level, types.responseErrorCodes.unavailableException);
    await expect(listItems(node)).resolves.toEqual({ "item-1": "written" });
  });

  it("are not read from fewer replicas after a timeout, because a stale one would show false losses", async () => {
    await expect(listItems(answerAt(one, types.responseErrorCodes.readTimeout))).rejects.toThrow("refused");
  });
});
