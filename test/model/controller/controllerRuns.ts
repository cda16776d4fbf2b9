// Runs small scenarios with a controller, and keeps their events.
import { assertDefined } from "../../../src/base/assert.ts";
import { toSeconds } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import { buildControllerPart } from "../../../src/model/observers/controller/controllerFrame.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";

export interface Setup {
  readonly cluster?: object;
  readonly controller?: object;
  readonly network?: object;
  readonly shards?: object;
  readonly workload?: object;
  readonly until?: string;
}

/** Two synchronous replicas unless `cluster` says otherwise. */
export function compileWithController(actions: readonly object[], { cluster, controller = {}, ...rest }: Setup = {}) {
  return compileTestScenario({
    format: "replicascope-scenario",
    version: 1,
    cluster: { replicas: 2, mode: "sync", controller, ...cluster },
    workload: { dataset: "colours", writesPerSecond: 20 },
    actions,
    until: "6s",
    ...rest,
  });
}

export function runWithController(actions: readonly object[], setup?: Setup) {
  const events: ClusterEvent[] = [];
  const result = runScenario(compileWithController(actions, setup), [{ fact: (event) => events.push(event) }]);
  const eventsOf = (kind: ClusterEvent["fact"]["kind"]) =>
    events.filter(({ fact }) => fact.kind === kind).map(({ at, fact }) => ({ ...fact, second: toSeconds(at) }));
  return {
    ...result,
    controller: assertDefined(buildControllerPart(result.state).controller, "a controller"),
    eventsOf,
    acknowledgedBetween: (from: number, to: number) =>
      eventsOf("writeAcknowledged").filter(({ second }) => second >= from && second < to).length,
  };
}

export const act = (second: number, verb: string, replica?: string, more?: object) => ({
  at: `${second}s`,
  do: verb,
  ...(replica && { replica }),
  ...more,
});

export const ISOLATE_LEADER = act(1, "partition", undefined, {
  groups: [
    ["r1", "c1"],
    ["r2", "controller"],
  ],
});

/** The follower misses a second of writes, and returns when the leader is gone. */
export const STALE_SURVIVOR = [act(1, "crash", "r2"), act(2.5, "crash", "r1"), act(3, "restart", "r2")];
