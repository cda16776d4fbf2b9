/** Checks that an action's timing is complete, and that its targets exist. */

import { partsOf } from "../../../model/protocol/config/settingParts.ts";
import { findFault, type ReplicaCommand } from "../../../model/protocol/faults/faultTable.ts";
import { shardName, shardNamed } from "../../../model/protocol/shards/shards.ts";
import { parseDuration } from "../../formats/duration.ts";
import { indexShape } from "../config/clusterOptions.ts";
import { findRangeProblem } from "../config/optionFields.ts";
import { isMessageKind, MESSAGE_KINDS, toOptionName } from "../parsing/modelNames.ts";
import type { ScenarioFile } from "../schema.ts";
import { buildShardsConfig } from "../shards/shardsSchema.ts";
import { suggestMemberName } from "../validation/didYouMean.ts";
import { findFirstProblem, type JsonPath, problemAt, VALUE_PLACEHOLDER } from "../validation/scenarioProblem.ts";
import {
  betweenProblem,
  indexProblem,
  listControllerNames,
  memberProblem,
  type Problem,
  quorumsProblem,
  type Topology,
} from "../validation/topology.ts";
import { explainUnsupportedVerb } from "../validation/unsupportedFeatures.ts";
import type { EncodedAction, FileActionOf } from "./actionSchema.ts";
import { setMembersProblem } from "./addedReplicas.ts";
import { isReversibleSetting } from "./temporarySettings.ts";

/** Catches a flat list of names, which would put every member in a group of its own. */
function flatProblem({ regions }: Topology, path: JsonPath, groups: FileActionOf<"partition">["groups"]): Problem {
  const isMember = (group: unknown) => typeof group === "string" && !regions.some(({ name }) => name === group);
  if (groups.length < 2 || !groups.every(isMember)) return undefined;
  const [combined, separate] = [JSON.stringify([groups]), JSON.stringify(groups.map((name) => [name]))];
  return problemAt(
    path,
    `needs more brackets. Write ${combined} for one group, or ${separate} for separate groups.`,
    groups,
  );
}

function groupsProblem(topology: Topology, path: JsonPath, groups: FileActionOf<"partition">["groups"]): Problem {
  const nestingProblem = flatProblem(topology, path, groups);
  if (nestingProblem !== undefined) return nestingProblem;
  const seenNames = new Set<string>();
  const checkMember = (namePath: JsonPath, name: string): Problem => {
    const isMember = topology.controllerMembers.includes(name);
    if (name !== "controller" && !isMember && !/^[rmc][1-9]\d*$/.test(name)) {
      const regions = [...topology.regions.map((region) => region.name), ...listControllerNames(topology)];
      const suggestion = suggestMemberName(name, topology.machines === undefined ? /^[rc]/ : /^[mc]/, regions);
      return problemAt(
        namePath,
        `must be ${topology.machines === undefined ? "a replica, a client or a region" : "a machine, a client or a zone"}, not ${VALUE_PLACEHOLDER}${suggestion}`,
        name,
      );
    }
    const unknown = isMember ? undefined : memberProblem(topology, namePath, name);
    if (unknown !== undefined) return unknown;
    if (seenNames.has(name)) return problemAt(namePath, `${name} is listed twice. Put it in only one group.`, name);
    seenNames.add(name);
    return undefined;
  };
  const takeName = (namePath: JsonPath, name: string): Problem => {
    const region = topology.regions.find((candidate) => candidate.name === name);
    if (region === undefined || listControllerNames(topology).includes(name)) return checkMember(namePath, name);
    return findFirstProblem(region.replicas, (replica) => checkMember(namePath, replica));
  };
  return findFirstProblem(groups, (group, index) =>
    typeof group === "string"
      ? takeName([...path, index], group)
      : findFirstProblem(group, (name, position) => takeName([...path, index, position], name)),
  );
}

function clientsProblem(topology: Topology, path: JsonPath, clients: FileActionOf<"reembed">["clients"]): Problem {
  if (clients === undefined || topology.regions.some(({ name }) => name === clients)) return undefined;
  return findFirstProblem(typeof clients === "string" ? [clients] : clients, (name, index) => {
    const namePath = typeof clients === "string" ? path : [...path, index];
    return /^c[1-9]\d*$/.test(name)
      ? memberProblem(topology, namePath, name)
      : problemAt(namePath, "must be a client or the name of a region", name);
  });
}

export function timingProblem(path: JsonPath, action: EncodedAction): Problem {
  const { at, every } = action;
  if (at === undefined && every === undefined)
    return problemAt([...path, "at"], 'is missing. Say when the action runs, as in "at": "5s".');
  if (action.for !== undefined && findFault(action.do)?.repair === undefined && !isReversibleSetting(action)) {
    return problemAt([...path, "for"], `"${action.do}" cannot be undone automatically. Remove "for".`, action.for);
  }
  if (every === undefined || parseDuration(every) > 0) return undefined;
  return problemAt([...path, "every"], "must be longer than zero", every);
}

/** The problem of an action for a message, which needs either both ends of the link or the number of the message. */
function messageProblem(topology: Topology, path: JsonPath, { from, to, flight }: FileActionOf<"message">): Problem {
  if (flight !== undefined) return undefined;
  if (from === undefined) return problemAt([...path, "from"], "is missing");
  if (to === undefined) return problemAt([...path, "to"], "is missing");
  return betweenProblem(topology, path, from, to);
}

type TargetFields = Pick<FileActionOf<"crash">, "replica" | "machine" | "zone" | "label" | "was">;

function zoneProblem(
  { machines, regions }: Topology,
  path: JsonPath,
  { zone, replica, machine }: TargetFields,
): Problem {
  const namePath = [...path, "zone"];
  if (machines === undefined || regions.length === 0) {
    return problemAt(
      namePath,
      `there is no zone ${VALUE_PLACEHOLDER} here. Set "shards.zones", and do not combine "zone" with "shard".`,
      zone,
    );
  }
  if (replica !== undefined || machine !== undefined)
    return problemAt(namePath, 'cannot be combined with "machine" or "replica". Remove one of them.');
  if (regions.some(({ name }) => name === zone)) return undefined;
  return problemAt(namePath, `must be one of the zones ${regions.map(({ name }) => name).join(", ")}`, zone);
}

/** The problem of an action's replica. "same" needs the label of an earlier action. */
function targetProblem(topology: Topology, path: JsonPath, action: TargetFields): Problem {
  if (action.zone !== undefined) return zoneProblem(topology, path, action);
  const { label, was } = action;
  const [key, otherKey] =
    topology.machines === undefined ? (["replica", "machine"] as const) : (["machine", "replica"] as const);
  const { [key]: replica, [otherKey]: strange } = action;
  if (strange !== undefined) {
    const message =
      key === "replica"
        ? 'applies only to a whole sharded cluster. Use "replica" here.'
        : 'needs a "shard" in a sharded cluster. Add one, or use "machine" instead.';
    return problemAt([...path, otherKey], message, strange);
  }
  if (replica === undefined)
    return problemAt([...path, key], `is missing. Name the target, as in "${key}": "${key.charAt(0)}1".`);
  const wasProblem = memberProblem(topology, [...path, "was"], was);
  if (wasProblem !== undefined) return wasProblem;
  if (replica !== "same") return memberProblem(topology, [...path, key], replica);
  if (label !== undefined) return undefined;
  const message = `is missing. "same" refers to the target of an earlier action, so give both actions the same label.`;
  return problemAt([...path, "label"], message);
}

/** The settings whose command is named differently from their action. */
const COMMAND_KINDS = { link: "setLink", randomFaults: "setGameDay", setHedgeAfter: "setAskAgain" } as const;

/** `leftOut` may list only settings that the action changes. */
function leftOutProblem(path: JsonPath, action: EncodedAction): Problem {
  if (!("leftOut" in action) || !Array.isArray(action.leftOut)) return undefined;
  const kind =
    action.do === "link" || action.do === "randomFaults" || action.do === "setHedgeAfter"
      ? COMMAND_KINDS[action.do]
      : action.do;
  const keys: readonly string[] = partsOf({ kind }).map(toOptionName);
  if (keys.length === 0) return problemAt([...path, "leftOut"], "must be true or false", action.leftOut);
  return findFirstProblem(action.leftOut, (key, index) =>
    keys.includes(key) ? undefined : problemAt([...path, "leftOut", index], `must be one of ${keys.join(", ")}`, key),
  );
}

function isReplicaAction(action: EncodedAction): action is FileActionOf<ReplicaCommand["kind"]> {
  const target = findFault(action.do)?.target;
  return target === "machine" || target === "replica";
}

function verbProblem(topology: Topology, path: JsonPath, action: EncodedAction): Problem {
  if (isReplicaAction(action)) return targetProblem(topology, path, action);
  switch (action.do) {
    case "cut":
    case "restore":
    case "link":
      return betweenProblem(topology, path, action.from, action.to);
    case "message":
      if (action.of !== undefined && !isMessageKind(action.of)) {
        return problemAt([...path, "of"], `must be one of ${MESSAGE_KINDS.join(", ")}`, action.of);
      }
      if (action.action === "delay" && action.by === undefined)
        return problemAt([...path, "by"], 'is missing. Give the delay, as in "by": "100ms".');
      return messageProblem(topology, path, action);
    case "partition":
      return groupsProblem(topology, [...path, "groups"], action.groups);
    case "setQuorum":
      return quorumsProblem(topology, path, action);
    case "reembed":
      return clientsProblem(topology, [...path, "clients"], action.clients);
    case "setSearchIndex":
      // In a sharded cluster, these names refer to each shard's replicas, not to machines.
      return (
        indexProblem({ ...topology, machines: undefined }, path, action.replicas) ??
        findRangeProblem(indexShape, path, action)
      );
    case "write":
    case "delete":
    case "read":
      return (
        memberProblem(topology, [...path, "client"], action.client) ??
        memberProblem(topology, [...path, "to"], action.to)
      );
    case "setMembers":
      return setMembersProblem(path, action, topology.replicas);
    case "addReplica":
      return memberProblem({ ...topology, machines: undefined }, [...path, "beside"], action.beside);
    case "removeMachine":
      return topology.machines === undefined && action.machine !== undefined && action.zone === undefined
        ? undefined
        : targetProblem(topology, path, action);
    case "restoreBackup":
      return memberProblem({ ...topology, machines: undefined }, [...path, "only"], action.only);
    case "deleteCategory":
    case "retry":
    case "search":
      return memberProblem(topology, [...path, "client"], action.client);
    default:
      return undefined;
  }
}

function shardProblem(file: ScenarioFile, path: JsonPath, { shard, do: verb }: EncodedAction): Problem {
  // The verb is checked before the names, since no name would make such an action right.
  const refusal = explainUnsupportedVerb(verb, file);
  if (refusal !== undefined) return problemAt(path, refusal);
  if (shard === undefined) return undefined;
  const { shards } = file;
  if (shards === undefined)
    return problemAt(
      [...path, "shard"],
      'requires a sharded cluster. Add "shards" to the scenario, or remove "shard".',
      shard,
    );
  const { count } = buildShardsConfig(shards);
  if (shardNamed(shard) < count) return undefined;
  return problemAt([...path, "shard"], `must be one of the shards A to ${shardName(count - 1)}`, shard);
}

/** Checks everything but the timing, which the action of a lesson's button does not have. */
export function validateAction(file: ScenarioFile, topology: Topology, path: JsonPath, action: EncodedAction): Problem {
  return shardProblem(file, path, action) ?? leftOutProblem(path, action) ?? verbProblem(topology, path, action);
}
