// A scene can compare two replicas on the map, and a measure can compare the answers of two clients.
import { expect, it } from "vitest";
import file from "../../../../src/data/lessons/not-yet-searchable.json" with { type: "json" };
import { checkScenario } from "../../../../src/data/scenarios/scenario.ts";

const scene = { at: "1s", say: "Look.", picture: "map", compare: ["r3", "r1"] };

function refusal(pattern: RegExp) {
  return { ok: false, problem: expect.stringMatching(pattern) };
}

it("accepts two replicas on the map", () => {
  expect(checkScenario({ ...file, scenes: [scene] }).ok).toBe(true);
});

it.each([
  [{ compare: ["r1", "r1"] }, /scenes\[0\]\.compare.*two different replicas/],
  [{ compare: ["r1"] }, /scenes\[0\]\.compare.*two different replicas/],
  [{ compare: ["r1", "r2", "r3"] }, /scenes\[0\]\.compare.*two different replicas/],
  [{ compare: ["r1", "r4"] }, /scenes\[0\]\.compare\[1\].*r4/],
  [{ picture: "logs" }, /scenes\[0\]\.compare.*Set picture to "map"/],
])("refuses a scene with %j", (changes, problem) => {
  expect(checkScenario({ ...file, scenes: [{ ...scene, ...changes }] })).toMatchObject(refusal(problem));
});

it("refuses a comparison without a search by text", () => {
  const actions = [{ at: "1s", do: "search", like: { id: "p-001" } }];
  expect(checkScenario({ ...file, actions, scenes: [scene] })).toMatchObject(refusal(/compare.*needs a search/));
});

it("refuses a comparison in a sharded cluster", () => {
  const sharded = { ...file, cluster: {}, shards: { count: 2, machines: 3 }, scenes: [scene] };
  expect(checkScenario(sharded)).toMatchObject(refusal(/compare.*not available in a sharded cluster/));
});

it.each([
  [undefined, /clients.*is missing/],
  [["c1", "c1"], /clients.*two different clients/],
  [["c1", "c9"], /clients\[1\].*c9/],
])("refuses to compare the answers of the clients %j", (clients, problem) => {
  const provided = { differing: { measure: { of: "differingAnswers", clients }, is: 0 } };
  expect(checkScenario({ ...file, scenes: [{ at: "1s", say: "Look.", provided }] })).toMatchObject(refusal(problem));
});
