/** Converts a run's commands to scenario actions. The exact inverse of `actionsToCommands.ts`. */
import { nameOf } from "../../../base/ids.ts";
import { ZERO } from "../../../base/units.ts";
import type { Command, RandomFaultPlan, SkippedScriptStep, TimedCommand } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { partsOf } from "../../../model/protocol/config/settingParts.ts";
import { partsOfRequest } from "../../../model/protocol/replication/log.ts";
import { encodeIndexOptions } from "../config/clusterOptions.ts";
import { explicitLinkQuality } from "../config/networkSchema.ts";
import { toMachineName, toOptionName } from "../parsing/modelNames.ts";
import { actionTimingCodec, type EncodedAction, actionCodec as form } from "./actionSchema.ts";
import { encodeSearchAction, encodeWriteAction, type ScenarioStep } from "./requestActions.ts";

type ActionValue = Parameters<typeof form.write>[0];

function randomFaultsAction(plan: RandomFaultPlan | undefined): ActionValue {
  if (plan === undefined) return { kind: "randomFaults", fault: "none" };
  const { fault, every, lasts, byZone } = plan;
  return {
    kind: "randomFaults",
    fault: fault.kind,
    every,
    lasts,
    ...(byZone && { byZone }),
    ...(fault.kind === "crash" ? { silent: fault.silent ?? true } : {}),
    ...(fault.kind === "slow" ? { factor: fault.factor } : {}),
    ...(fault.kind === "pause" ? { pauseLasts: fault.lasts } : {}),
  };
}

function messageFaultFields(action: Extract<Command, { kind: "message" }>["action"]) {
  return action.kind === "delay" ? ({ action: "delay", by: action.by } as const) : { action: action.kind };
}

function actionOf(command: ScenarioStep, config: RunConfig): ActionValue {
  if ("replicaId" in command) {
    const { replicaId, ...verb } = command;
    return { ...verb, replica: replicaId };
  }
  switch (command.kind) {
    case "leftOut":
      return actionOf(command.step, config);
    case "aimed": {
      const { verb, aim, label, was } = command;
      return { ...verb, replica: aim, label, was };
    }
    case "nextMessage": {
      const { from, to, of, action } = command;
      return { kind: "message", from, to, of, ...messageFaultFields(action) };
    }
    case "message":
      return { kind: "message", flight: command.flight, ...messageFaultFields(command.action) };
    case "partition":
      return { kind: "partition", groups: command.groups.map((group) => group.map(nameOf)), alone: true };
    case "reembed":
      return { ...command, clients: command.clients.map(nameOf) };
    case "write":
      return encodeWriteAction(command, config);
    case "search":
      return encodeSearchAction(command, config);
    case "retry": {
      const { client, count } = partsOfRequest(command.requestId);
      return { kind: "retry", client, request: count };
    }
    case "changeMembers":
      return { kind: "setMembers", voters: command.voters };
    case "setLeaderless":
      return { kind: "setLeaderless", ...command.settings };
    case "setController": {
      const {
        uncleanElection = "default",
        dropFollowerAfter = ZERO,
        lease = ZERO,
        failsafe = "default",
      } = command.options;
      return { kind: "setController", uncleanElection, dropFollowerAfter, lease, failsafe };
    }
    case "setSearchIndex":
      return { kind: "setSearchIndex", ...encodeIndexOptions(command.index) };
    case "setAskAgain":
      return { kind: "setHedgeAfter", hedgeAfter: command.askAgainAfter };
    case "setGameDay":
      return randomFaultsAction(command.plan);
    case "setNetwork":
      return { kind: "setNetwork", ...explicitLinkQuality(command.quality) };
    case "setLink": {
      const { from, to, quality } = command;
      return { kind: "link", from, to, ...(quality === undefined ? { reset: true } : explicitLinkQuality(quality)) };
    }
    case "setRates":
      return { kind: "setRates", ...command.rates };
    default:
      return command;
  }
}

/** Lists the settings of a scripted command that the user overrode, or returns true for all. */
function overriddenOptions({ step, parts = partsOf(step) }: SkippedScriptStep) {
  return parts.length === partsOf(step).length ? true : parts.map(toOptionName);
}

function withMachines(action: EncodedAction): EncodedAction {
  if ("replica" in action) {
    const { replica = "random", was, ...fields } = action;
    return { ...fields, machine: toMachineName(replica), ...(was === undefined ? {} : { was: toMachineName(was) }) };
  }
  if (action.do === "cut" || action.do === "restore" || action.do === "link") {
    return { ...action, from: toMachineName(action.from), to: toMachineName(action.to) };
  }
  if (action.do === "partition") {
    const groups = action.groups.map((group) => (typeof group === "string" ? group : group.map(toMachineName)));
    return { ...action, groups };
  }
  return "to" in action && action.to !== undefined ? { ...action, to: toMachineName(action.to) } : action;
}

/**
 * Writes scripted commands in their original form. The user's own commands are included, so they override the script
 * again when the file is read.
 */
export function commandsToActions(commands: readonly TimedCommand[], config: RunConfig): EncodedAction[] {
  return commands.map(({ at, command, original = command, ...fields }) => {
    const action = form.write(actionOf(original, config));
    const { at: instant, ...timingFields } = actionTimingCodec.write({ at, ...fields });
    return {
      at: instant,
      ...(config.shards === undefined || fields.shard !== undefined ? action : withMachines(action)),
      ...(original.kind === "leftOut" ? { leftOut: overriddenOptions(original) } : {}),
      ...timingFields,
    };
  });
}
