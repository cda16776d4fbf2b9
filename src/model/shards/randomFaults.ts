/** Random faults in a sharded cluster. Each hits a machine or a zone, except that a single replica rejects writes. */
import { assertDefined } from "../../base/assert.ts";
import type { ReplicaId } from "../../base/ids.ts";
import { randomIntBelow } from "../../base/rng.ts";
import { addTime, type Micros, minTime, NEVER } from "../../base/units.ts";
import { resolveFaultEnd } from "../cluster/activeFaults.ts";
import { recoveryCommandFor } from "../cluster/faults.ts";
import type { Command, RandomFaultPlan } from "../protocol/commands.ts";
import { FAULTS } from "../protocol/faults/faultTable.ts";
import { isPossible, runInternalCommand } from "./internalCommands.ts";
import { recordCrashDuringRestart } from "./rollingRestart.ts";
import type { InternalCommand, ShardedState, ShardedWorld, ShardLifecycle } from "./state.ts";

/** The timeline marks this many of the newest faults and ends. */
const MAX_MARKED_COMMANDS = 500;

interface DrawnFault extends InternalCommand {
  readonly recovery: Command;
}

/** For each target, the commands that would hit its running members. */
function listTargets({ state, clusters }: ShardedWorld, { fault, byZone }: RandomFaultPlan): readonly DrawnFault[][] {
  const faultOn = (replicaId: ReplicaId, shard?: number): DrawnFault => {
    const command = { ...fault, replicaId };
    return { command, shard, recovery: recoveryCommandFor(command) };
  };
  if (FAULTS[fault.kind].target === "replica")
    return clusters.flatMap(({ replicas }, shard) =>
      replicas.filter(({ alive }) => alive).map(({ id }) => [faultOn(id, shard)]),
    );
  if (!byZone) return state.machines.filter(({ isUp }) => isUp).map(({ id }) => [faultOn(id)]);
  return (state.config.shards.zones ?? []).map((zone) => {
    const machines = state.machines.filter(({ id }) => zone.machines.includes(id));
    const running = machines.filter(({ isUp }) => isUp);
    // The machines of an isolated zone still reach each other.
    return fault.kind === "isolate" && running.length > 0
      ? [{ command: { kind: "partition", groups: [machines.map(({ id }) => id)] }, recovery: { kind: "heal" } }]
      : running.map(({ id }) => faultOn(id));
  });
}

/** Draws a target, if any can be hit, and schedules its faults for now and their ends for later. */
function drawTarget(sharded: ShardedWorld, plan: RandomFaultPlan): void {
  const { randomFaults, now, selectors } = sharded.state;
  randomFaults.nextAt = addTime(now, plan.every);
  const targets = listTargets(sharded, plan)
    .map((faults) => faults.filter((fault) => isPossible(sharded, fault)))
    .filter((faults) => faults.length > 0);
  if (targets.length === 0) return;
  randomFaults.faultCount += 1;
  const pending = [...randomFaults.pending];
  for (const { command, recovery, shard } of assertDefined(
    targets[randomIntBelow(selectors.rng, targets.length)],
    "a target",
  )) {
    randomFaults.lastFault -= 1;
    const id = randomFaults.lastFault;
    pending.push(
      { at: now, command, shard, starts: id },
      { at: addTime(now, plan.lasts), command: recovery, shard, ends: id },
    );
  }
  randomFaults.pending = pending.sort((a, b) => a.at - b.at);
}

/** Undefined if the command would end a fault that is over, or that another fault prolongs. */
function resolveEnd({ state, clusters }: ShardedWorld, dueCommand: InternalCommand): InternalCommand | undefined {
  if (dueCommand.ends === undefined) return dueCommand;
  const owner = dueCommand.shard === undefined ? state : assertDefined(clusters[dueCommand.shard], "a shard");
  const resolved = resolveFaultEnd(owner, dueCommand.ends, dueCommand.command);
  return "command" in resolved ? { ...dueCommand, command: resolved.command } : undefined;
}

export function nextRandomFaultAt({ randomFaults: { nextAt, pending } }: ShardedState): Micros {
  return minTime(nextAt, pending[0]?.at ?? NEVER);
}

/** Does one piece of the work that is due at {@link nextRandomFaultAt}. An old fault ends before the next is drawn. */
export function continueRandomFaults(sharded: ShardedWorld): readonly ShardLifecycle[] {
  const { randomFaults, now } = sharded.state;
  const [dueCommand, ...laterCommands] = randomFaults.pending;
  if (dueCommand === undefined || dueCommand.at > now) {
    drawTarget(sharded, assertDefined(randomFaults.plan, "a plan for random faults"));
    return [];
  }
  randomFaults.pending = laterCommands;
  const next = resolveEnd(sharded, dueCommand);
  if (next === undefined || !isPossible(sharded, next)) return [];
  recordCrashDuringRestart(sharded.state, next.command, next.starts);
  randomFaults.recent = [...randomFaults.recent.slice(1 - MAX_MARKED_COMMANDS), { ...next, at: now, isRandom: true }];
  return runInternalCommand(sharded, next, "gameDay");
}
