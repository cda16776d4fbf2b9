// Members of the controller that restart follow no leader, and so need not wait for its timeout.
import { expect, it } from "vitest";
import { act, runWithController } from "./controllerRuns.ts";

const CONTROLLER = { members: "shared", leaderTimeout: "3s", electionTime: "250ms" };
const powerCut = (replica: string) => act(1, "crash", replica, { silent: true, for: "1s" });

function listResumptions(actions: readonly object[], electsOnStart = true) {
  const setup = { cluster: { replicas: 3 }, controller: { ...CONTROLLER, electsOnStart } };
  return runWithController(actions, setup).eventsOf("controllerResumed");
}

it.each([
  ["all members restart", ["r1", "r2", "r3"].map(powerCut)],
  ["the leading member and one other restart", ["r1", "r2"].map(powerCut)],
  ["the others restart while the leading member is frozen", [act(1, "pause", "r1"), ...["r2", "r3"].map(powerCut)]],
])("skips the timeout if %s", (_, actions) => {
  expect(listResumptions(actions)).toMatchObject([{ second: 2.25, isElected: true }]);
  expect(listResumptions(actions, false)).toMatchObject([{ second: 4.25, isElected: true }]);
});

it("waits if the majority needs a member that still follows the old leader", () => {
  expect(listResumptions([act(1, "pause", "r1"), powerCut("r2")])).toMatchObject([{ second: 4.25 }]);
});

it("holds no election if the restarted members find their leader", () => {
  expect(listResumptions(["r2", "r3"].map(powerCut))).toMatchObject([{ second: 2, isElected: false }]);
});
