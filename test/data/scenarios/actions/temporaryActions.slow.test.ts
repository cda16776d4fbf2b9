// Checks every statement of the reference's section on what `for` restores, by running the actions.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { seconds } from "../../../../src/base/units.ts";
import { runToScenario } from "../../../../src/data/scenarios/exportScenario.ts";
import { readRepositoryFile } from "../../../docs/markdown.ts";
import { compileInputs } from "../../../support/compileInputs.ts";
import { openPausedSession } from "../../../support/runRoundTrip.ts";

const CLUSTER = { leader: "r1", controller: {}, searchIndex: { ef: 7 } };
const R2 = { replica: "r2" };

/** Everything that an action with `for` can change, at 9 s or at the given second. */
async function observe(actions: readonly object[], second = 9) {
  const session = await openPausedSession(compileInputs({ cluster: CLUSTER, workload: {}, actions }), seconds(second));
  const { replicas, disconnectedLinks, controller, config } = await session.pull();
  session.close();
  return {
    replicas: replicas.map(
      ({
        alive,
        disk,
        status: {
          conditions: { clockSince: _, ...faults },
        },
      }) => ({ alive, disk, faults }),
    ),
    cuts: disconnectedLinks.map(({ from, to }) => `${from}-${to}`).sort(),
    controller: controller?.status,
    rules: config.cluster.rules,
    index: config.cluster.searchIndex,
  };
}

/** Each action that accepts `for`, and an action of the same kind on the same target with other values, if it has any. */
const ACTIONS: readonly (readonly [verb: string, options: object, other?: object])[] = [
  ["crash", R2],
  ["crashController", {}],
  ["pause", R2],
  ["pauseController", {}],
  ["refuseWrites", R2],
  ["slow", { ...R2, factor: 3 }, { ...R2, factor: 5 }],
  ["lag", R2, { ...R2, delay: "2s" }],
  ["clock", { ...R2, offset: "1s" }, { ...R2, drift: 0.1 }],
  ["disk", { ...R2, syncTime: "5ms" }, { ...R2, syncTime: "9ms", lies: true }],
  ["distance", { ...R2, extra: "20ms" }, { ...R2, extra: "40ms" }],
  ["isolate", R2],
  ["cut", { from: "r1", to: "r2" }],
  ["partition", { groups: [["r2"], ["r1", "r3", "controller"]] }],
  ["setRule", { rule: "rejectStaleTerms", on: false }, { rule: "rejectStaleTerms", on: true }],
  ["setSearchIndex", { ef: 20 }, { kind: "none" }],
];

describe.each(ACTIONS.map(([verb, options, other = options]) => ({ verb, options, other })))(
  "$verb with for",
  ({ verb, options, other }) => {
    const first = { do: verb, ...options, at: "1s" };
    const second = { do: verb, ...other, at: "2s" };

    it("is in effect for its time, and then leaves no trace", async () => {
      const healthy = await observe([]);
      expect(await observe([{ ...first, for: "3s" }], 3)).not.toEqual(healthy);
      expect(await observe([{ ...first, for: "3s" }])).toEqual(healthy);
    });

    it("returns to an earlier action that is still active", async () => {
      expect(
        await observe([
          { ...first, for: "20s" },
          { ...second, for: "2s" },
        ]),
      ).toEqual(await observe([first]));
    });

    it("leaves a later action in effect for that action's own time", async () => {
      const actions = [
        { ...first, for: "2s" },
        { ...second, for: "4s" },
      ];
      expect(await observe(actions, 5)).toEqual(await observe([second]));
      expect(await observe(actions)).toEqual(await observe([]));
    });

    it("returns to an earlier action without for", async () => {
      expect(await observe([first, { ...second, for: "2s" }])).toEqual(await observe([first]));
    });

    const isIgnored = /^(crash|pause)/.test(verb);
    it(`${isIgnored ? "ignores" : "does not undo"} a later action without for`, async () => {
      expect(await observe([{ ...first, for: "3s" }, second])).toEqual(await observe(isIgnored ? [] : [second]));
    });
  },
);

it("lets a partition without for replace an isolation without for", async () => {
  const partition = { at: "2s", do: "partition", groups: [["r3"], ["r1", "r2", "controller"]] };
  expect(await observe([{ at: "1s", do: "isolate", ...R2 }, partition])).toEqual(await observe([partition]));
});

it("does not bring back a pause that a crash ended", async () => {
  const actions = [
    { at: "1s", do: "pause", ...R2 },
    { at: "2s", do: "crash", ...R2, for: "1s" },
  ];
  expect(await observe(actions)).toEqual(await observe([]));
});

it("covers every action that the reference says can be undone", () => {
  const page = readRepositoryFile("docs/reference/scenario.md");
  const namesIn = (text: string) => [...text.matchAll(/`(\w+)`/g)].map(([, name]) => name);
  const section = assertDefined(/^### What `for` restores$(.*?)^### /ms.exec(page)?.[1], "the section");
  const explained = section.match(/^\| `.*?\|/gm)?.flatMap(namesIn);
  const marked = [...page.matchAll(/^\| `(\w+)` \|.*\| yes \|$/gm)].map(([, name]) => name);
  const verbs = ACTIONS.map(([verb]) => verb).sort();
  expect(explained?.sort()).toEqual(verbs);
  expect([...marked, "setRule", "setSearchIndex"].sort()).toEqual(verbs);
});

it("exports the end of a temporary setting as an action of its own, so that the file keeps its run", () => {
  const inputs = compileInputs({ cluster: CLUSTER, actions: [{ at: "1s", do: "setSearchIndex", ef: 20, for: "1s" }] });
  const { actions = [] } = runToScenario(inputs, { at: seconds(3), speed: 1 });
  expect(actions).toMatchObject([
    { at: "1s", ef: 20 },
    { at: "2s", ef: 7 },
  ]);
  expect(actions.filter((action) => action.for !== undefined)).toEqual([]);
});

it.each([
  [{ for: "3s" }, { leftOut: true }],
  [{ for: "5s", leftOut: true }, { for: "1s" }],
  [{ for: "2s" }, { for: "3s", leftOut: true }],
])("restores a setting although an overlapping action is left out: %j, %j", async (first, second) => {
  const actions = [
    { at: "1s", do: "setSearchIndex", ef: 20, ...first },
    { at: "2s", do: "setSearchIndex", ef: 30, ...second },
  ];
  expect((await observe(actions)).index?.ef).toBe(CLUSTER.searchIndex.ef);
});
