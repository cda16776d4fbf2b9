import { expect, it } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { chooseFaultLength } from "../../src/drill/drillTiming.ts";
import { DEFAULT_CLUSTER, defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { type ControllerConfig, DEFAULT_CONTROLLER } from "../../src/model/protocol/controller/controller.ts";

const WAIT = seconds(42);

function chooseWith(options: Partial<ControllerConfig>) {
  const controller = { ...DEFAULT_CONTROLLER, ...options };
  return chooseFaultLength({ ...defaultRun(1), cluster: { ...DEFAULT_CLUSTER, controller } });
}

it.each([
  { failoverAfter: WAIT },
  { lease: WAIT },
  { dropFollowerAfter: WAIT },
  { followerTimeout: WAIT, minFollowers: 1 },
])("makes a fault twice as long as the wait in %j, rounded up to ten seconds", (options) => {
  expect(chooseWith(options)).toBe(seconds(90));
});

it("ignores the followers' timeout if the leader needs no follower", () => {
  expect(chooseWith({ followerTimeout: WAIT, minFollowers: 0 })).toBe(chooseWith({}));
});
