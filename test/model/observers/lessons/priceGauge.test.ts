// The action "read", and the measure "price" that lessons take from its answer.

import { describe, expect, it } from "vitest";
import { clientId } from "../../../../src/base/ids.ts";
import { seconds, ZERO } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { formatMeasureValue } from "../../../../src/data/scenarios/lessons/lessonAnswers.ts";
import { checkScenario, compileScenario } from "../../../../src/data/scenarios/scenario.ts";
import { planScenes } from "../../../../src/model/history/scenePlan.ts";

const TENT = "p-082";
const PRICE = { of: "price", client: clientId(2), id: TENT, from: ZERO } as const;

/** c1 lowers the tent's price at 1 s. r3 gets the write 800 ms late. */
function compile(actions: readonly object[], more: object = {}) {
  const checked = checkScenario({
    format: "replicascope-scenario",
    version: 1,
    cluster: { leader: "r1", readPolicy: "any", electionTimeout: ["2s", "4s"], heartbeatInterval: "200ms" },
    network: { links: [{ from: "r1", to: "r3", latency: { constant: "800ms" } }] },
    workload: { dataset: "products" },
    actions: [{ at: "1s", do: "write", id: TENT, draft: 1 }, ...actions],
    until: "5s",
    ...more,
  });
  return checked.ok ? compileScenario(checked.value, {}) : checked;
}

function measurePrice(...actions: readonly object[]): number | undefined {
  const made = compile(actions);
  if (!made.ok) throw new Error(made.problem);
  const provided = [{ name: "price", measure: PRICE, is: { low: 0, high: 1_000 } }];
  const scene = { at: seconds(5), say: "", speed: 1, notes: "", provided };
  const inputs = { ...made.value };
  return planScenes(inputs, datasetByName("products"), [scene], seconds(5))[0]?.provided?.[0];
}

const read = (at: string, to: string, id = TENT) => ({ at, do: "read", client: "c2", id, to });

describe("a scripted read", () => {
  it("returns what the replica that it asks holds", () => {
    expect(measurePrice(read("1300ms", "r2"))).toBe(245.9);
    expect(measurePrice(read("1300ms", "r3"))).toBe(289);
  });

  it("is measured only if it is the client's last read of that item", () => {
    expect(measurePrice(read("1200ms", "r2"), read("1400ms", "r3"), read("1500ms", "r1", "p-001"))).toBe(289);
    expect(measurePrice({ ...read("1300ms", "r2"), client: "c3" })).toBeNaN();
  });

  it("measures 0 without an answer or without the product", () => {
    const isolateClient = { at: "1500ms", do: "partition", groups: [["c2"], ["r1", "r2", "r3", "c1", "c3"]] };
    expect(measurePrice(read("1300ms", "r2"), isolateClient, read("2s", "r2"))).toBe(0);
    expect(measurePrice({ at: "1500ms", do: "delete", id: TENT }, read("2s", "r1"))).toBe(0);
  });

  it("is refused for a replica that does not exist", () => {
    expect(compile([read("2s", "r7")])).toMatchObject({ ok: false, problem: expect.stringContaining("r7") });
  });

  it("has its price shown in euros", () => {
    expect([245.9, 0].map((value) => formatMeasureValue(PRICE, value))).toEqual(["€245.90", "no price"]);
  });
});
