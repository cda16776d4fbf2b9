// A scene can show the hash ring only for a cluster that the ring explains.
import { expect, it } from "vitest";
import file from "../../../../src/data/lessons/hash-ring.json" with { type: "json" };
import { checkScenario } from "../../../../src/data/scenarios/scenario.ts";

function checkRingScene(changes: object | undefined) {
  const shards = changes && { ...file.shards, ...changes };
  return checkScenario({ ...file, shards, actions: [], scenes: file.scenes.slice(0, 1) });
}

it.each([
  [undefined, "requires consistent hashing"],
  [{ placement: "modulo" }, "requires consistent hashing"],
  [{ zones: 2 }, "override the ring"],
  [{ room: 10 }, "override the ring"],
  [{ count: 27 }, "at most 26 shards"],
  [{ virtualNodes: 5 }, "at most 16 points, but the machines have 20"],
])("refuses the ring with the shard options %j", (changes, reason) => {
  expect(checkRingScene(changes)).toMatchObject({
    ok: false,
    problem: expect.stringMatching(new RegExp(`scenes\\[0\\]\\.picture.*${reason}`)),
  });
});

it("accepts the largest ring", () => {
  expect(checkRingScene({ count: 26, virtualNodes: 4 }).ok).toBe(true);
});

it("refuses virtual nodes in a scene without the ring", () => {
  expect(checkScenario({ ...file, scenes: [{ at: "1s", say: "Look.", virtualNodes: 16 }] })).toMatchObject({
    ok: false,
    problem: expect.stringMatching(/scenes\[0\]\.virtualNodes.*only to the hash ring/),
  });
});
