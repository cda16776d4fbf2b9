import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { applyChange } from "../../../../../src/drill/suggestions/applyChange.ts";
import { compareWithDefaults } from "../../../../../src/drill/vendorDefaults.ts";
import { findColumn } from "../../../../../src/view/ui/views/drill/clusterList.ts";
import { planSetups } from "../../../../support/drills.ts";

it("finds the default of one preset in the column of another preset of the same database", () => {
  const synchronous = { cluster: { preset: "patroni-sync" } } as const;
  const usual = assertDefined(applyChange(synchronous, compareWithDefaults(synchronous)), "the default");
  expect(findColumn(planSetups([synchronous]).columns, usual)).toBeUndefined();
  const { columns } = planSetups([{ cluster: { preset: "patroni" } }, synchronous]);
  expect(findColumn(columns, usual)).toBe(0);
});
