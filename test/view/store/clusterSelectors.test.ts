import { expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { HEALTHY } from "../../../src/model/protocol/replication/step.ts";
import { findApplyDelay } from "../../../src/view/store/clusterSelectors.ts";

it("a replica lags behind only while it has the fault and does not lead", () => {
  const conditions = { ...HEALTHY, applyDelay: seconds(1) };
  expect(findApplyDelay({ role: "follower", conditions })).toBe(seconds(1));
  expect(findApplyDelay({ role: "peer", conditions })).toBe(seconds(1));
  expect(findApplyDelay({ role: "leader", conditions })).toBeUndefined();
  expect(findApplyDelay({ role: "follower", conditions: HEALTHY })).toBeUndefined();
});
