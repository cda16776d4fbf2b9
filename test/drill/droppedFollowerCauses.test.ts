// The drill blames `dropFollowerAfter` for an outage only if that timeout ends it.
import { expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { millis } from "../../src/base/units.ts";
import { listCellTasks } from "../../src/drill/drillPlan.ts";
import { runFailureTrial } from "../../src/drill/failureTrial.ts";
import { planSetups } from "../support/drills.ts";

it.each([
  ["1s", "separate", "followerDrop"],
  ["3s", "separate", "followerTimeout"],
  ["3s", "shared", "followerDrop"],
] as const)(
  "explains a frozen follower with a timeout of %s and a %s controller by %s",
  (dropFollowerAfter, members, kind) => {
    const controller = { failoverAfter: "2s", maxLag: "10s", dropFollowerAfter, members };
    const column = assertDefined(
      planSetups([{ cluster: { replicas: 2, mode: "sync", controller } }]).columns[0],
      "a column",
    );
    const [task] = listCellTasks(column, { id: "follower-pause", status: "pending" }, 1);
    const { recovery, outage } = runFailureTrial(assertDefined(task, "a task"));
    const long = outage?.phases.find(({ from, to }) => to - from > millis(500));
    expect([recovery, long?.kind]).toEqual(["alone", kind]);
  },
);
