/** The exact inverse of `commandsOf.ts`: the commands of a run as actions of a scenario file. */
import { nameOf } from "../../base/ids.ts";
import type { Command, GameDay, LeftOut, TimedCommand } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import { partsOfRequest } from "../../model/protocol/log.ts";
import { partsOf } from "../../model/protocol/settings.ts";
import { type ActionFile, action as form, occasion } from "./actionSchema.ts";
import { keysOfIndex } from "./clusterKeys.ts";
import { asMachine, partKey } from "./names.ts";
import { wholeQuality } from "./networkSchema.ts";
import { type ScenarioStep, searchAction, writeAction } from "./words.ts";

type Written = Parameters<typeof form.write>[0];

function gameDayAction(plan: GameDay | undefined): Written {
  if (plan === undefined) return { kind: "gameDay", fault: "none" };
  const { fault, every, lasts } = plan;
  return {
    kind: "gameDay",
    fault: fault.kind,
    every,
    lasts,
    ...(fault.kind === "crash" ? { silent: fault.silent ?? true } : {}),
    ...(fault.kind === "slow" ? { factor: fault.factor } : {}),
    ...(fault.kind === "pause" ? { pauseLasts: fault.lasts } : {}),
  };
}

function meddling(action: Extract<Command, { kind: "message" }>["action"]) {
  return action.kind === "delay" ? ({ action: "delay", by: action.by } as const) : { action: action.kind };
}

function actionOf(command: ScenarioStep, config: RunConfig): Written {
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
      return { kind: "message", from, to, of, ...meddling(action) };
    }
    case "message":
      return { kind: "message", flight: command.flight, ...meddling(command.action) };
    case "partition":
      return { kind: "partition", groups: command.groups.map((group) => group.map(nameOf)), alone: true };
    case "reembed":
      return { ...command, clients: command.clients.map(nameOf) };
    case "write":
      return writeAction(command, config);
    case "search":
      return searchAction(command, config);
    case "retry": {
      const { client, count } = partsOfRequest(command.requestId);
      return { kind: "retry", client, request: count };
    }
    case "changeMembers":
      return { kind: "setMembers", voters: command.voters };
    case "setLeaderless":
      return { kind: "setLeaderless", ...command.settings };
    case "setSearchIndex":
      return { kind: "setSearchIndex", ...keysOfIndex(command.index) };
    case "setGameDay":
      return gameDayAction(command.plan);
    case "setNetwork":
      return { kind: "setNetwork", ...wholeQuality(command.quality) };
    case "setLink": {
      const { from, to, quality } = command;
      return { kind: "link", from, to, ...(quality === undefined ? { reset: true } : wholeQuality(quality)) };
    }
    case "setRates":
      return { kind: "setRates", ...command.rates };
    default:
      return command;
  }
}

/** The settings of a script's command that a person had already set: their keys, or true for all. */
function leftOutOf({ step, parts = partsOf(step) }: LeftOut) {
  return parts.length === partsOf(step).length ? true : parts.map(partKey);
}

function withMachines(action: ActionFile): ActionFile {
  if ("replica" in action) {
    const { replica = "random", was, ...rest } = action;
    return { ...rest, machine: asMachine(replica), ...(was === undefined ? {} : { was: asMachine(was) }) };
  }
  if (action.do === "cut" || action.do === "restore" || action.do === "link") {
    return { ...action, from: asMachine(action.from), to: asMachine(action.to) };
  }
  if (action.do === "partition") {
    const groups = action.groups.map((group) => (typeof group === "string" ? group : group.map(asMachine)));
    return { ...action, groups };
  }
  return "to" in action && action.to !== undefined ? { ...action, to: asMachine(action.to) } : action;
}

/**
 * One action for each command. Commands of the script have their original form; a person's own settings are in the list
 * too, so they take precedence again when the file is read.
 */
export function actionsOf(commands: readonly TimedCommand[], config: RunConfig): ActionFile[] {
  return commands.map(({ at, command, original = command, ...rest }) => {
    const action = form.write(actionOf(original, config));
    const { at: instant, ...beside } = occasion.write({ at, ...rest });
    return {
      at: instant,
      ...(config.shards === undefined || rest.shard !== undefined ? action : withMachines(action)),
      ...(original.kind === "leftOut" ? { leftOut: leftOutOf(original) } : {}),
      ...beside,
    };
  });
}
