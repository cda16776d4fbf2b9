/** Runs one sequence of faults, repairs everything, and counts the lost writes. */

import { assertDefined } from "../base/assert.ts";
import { capitalize, formatList } from "../base/formatText.ts";
import { addTime, type Micros, millis, minTime, timeBetween, toSeconds, ZERO } from "../base/units.ts";
import type { EncodedAction } from "../data/scenarios/actions/actionSchema.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { restartTimeOf } from "../model/protocol/config/effectiveConfig.ts";
import { measureClients } from "../model/report/clientMeter.ts";
import { measureInitialItems } from "../model/report/initialItemMeter.ts";
import { chooseAbsenceWithinLag, chooseStepInterval, chooseView } from "./drillTiming.ts";
import type { LossStep, MemberRole, SequenceTask, SequenceTrial } from "./drillTypes.ts";
import { createIsolation, findClientBeside, listRoles, toTargetFields } from "./faultTargets.ts";
import { findOpenFaults } from "./lossSteps.ts";
import { ScriptedRun } from "./scriptedRun.ts";

const SEED = 1;
/** Between two writes of the default workload, so that a loss does not depend on catching a write in flight. */
const FIRST_STEP_AT = millis(3_100);

interface PlannedStep {
  readonly action: EncodedAction;
  readonly phrase: string;
}

function planStep(config: RunConfig, step: LossStep, roles: readonly MemberRole[]): PlannedStep {
  const describe = (name: string): string => {
    if (!roles.some(({ member, role }) => member === name && role === "leader")) return name;
    return config.shards === undefined ? `the leader ${name}` : `${name} (shard A’s leader)`;
  };
  switch (step.kind) {
    case "partition": {
      const [firstMember = "", ...otherMembers] = step.members;
      const client = findClientBeside(config, firstMember);
      const phrase = `isolate ${describe(firstMember)} with ${formatList([...otherMembers, `the client ${client}`])}`;
      return { action: createIsolation(config, step.members, client), phrase };
    }
    case "heal":
      return { action: { do: "heal" }, phrase: "heal the network" };
    case "crash":
      return {
        action: { do: "crash", ...toTargetFields(config, step.member), silent: false },
        phrase: `crash ${describe(step.member)}`,
      };
    case "restart":
      return { action: { do: "restart", ...toTargetFields(config, step.member) }, phrase: `restart ${step.member}` };
    case "wipe":
      return {
        action: { do: "wipe", ...toTargetFields(config, step.member) },
        phrase: `wipe the disk of ${describe(step.member)}`,
      };
  }
}

export function runSequenceTrial({ setup, steps }: SequenceTask): SequenceTrial {
  const script = new ScriptedRun(setup, SEED);
  const { run, config } = script;
  const reportNow = measureClients(run);
  const countItems = measureInitialItems(run);
  const readRoles = (): readonly MemberRole[] => assertDefined(listRoles(run)[0], "the first shard");
  const interval = chooseStepInterval(config);
  script.wait(FIRST_STEP_AT);
  const readyAt = new Map<string, Micros>();
  const awaitRestart = (member: string): void => {
    const at = readyAt.get(member) ?? ZERO;
    if (at > script.now) script.wait(timeBetween(script.now, at));
  };
  const faults = steps.map((step) => {
    if (step.kind === "restart" || step.kind === "wipe") awaitRestart(step.member);
    if (step.kind === "crash") readyAt.set(step.member, addTime(script.now, restartTimeOf(config.cluster)));
    const previousRoles = readRoles();
    const { action, phrase } = planStep(config, step, previousRoles);
    const leavesLeader =
      step.kind === "crash" && previousRoles.some(({ member, role }) => role === "leader" && member !== step.member);
    script.act(action);
    script.wait(leavesLeader ? minTime(interval, chooseAbsenceWithinLag(config)) : interval);
    return phrase;
  });
  const areStepsEven =
    script.now === FIRST_STEP_AT + steps.length * interval && restartTimeOf(config.cluster) <= interval;
  const roles = readRoles();
  const { crashed, isolated } = findOpenFaults(steps);
  if (isolated.length > 0) script.act({ do: "heal" });
  // The member that has missed the most returns first, and has time to be elected before the others return.
  for (const [index, member] of crashed.entries()) {
    if (index > 0) script.wait(interval);
    awaitRestart(member);
    script.act({ do: "restart", ...toTargetFields(config, member) });
  }
  script.settle(interval);
  const about =
    faults.length === 0
      ? "Nothing fails."
      : `${capitalize(faults.join(", then "))}. ${areStepsEven ? `Each step lasts ${toSeconds(interval)} s, and then` : "Finally,"} everything is repaired.`;
  const scenario = script.toScenario({
    title: "Shortest way to lose a write",
    about,
    view: chooseView(FIRST_STEP_AT, interval),
  });
  const { lost, lostAfterTimeout } = reportNow().writes;
  return {
    kind: "sequence",
    scenario,
    lostWrites: lost,
    lostAfterTimeout,
    lostItems: countItems().lost,
    faults,
    roles,
  };
}
