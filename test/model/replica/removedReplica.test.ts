// A timer that stayed due after its step would fire forever at one instant, and hang the run.
import { expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { millis, NEVER } from "../../../src/base/units.ts";
import { step } from "../../../src/model/replica/step.ts";
import { dueTimer, nextTimerAt } from "../../../src/model/replica/timerScheduling.ts";
import { aFollower } from "../../support/replicaBuilders.ts";

it.each(["electionDeadline", "heartbeatAt"] as const)("a removed replica stops its timer at %s", (timer) => {
  const state = aFollower({ id: replicaId(1) });
  state.hasEnded = true;
  state[timer] = millis(50);
  expect(nextTimerAt(state)).toBe(millis(50));
  expect(step(state, dueTimer(state), millis(50)).effects).toEqual([]);
  expect(nextTimerAt(state)).toBe(NEVER);
});
