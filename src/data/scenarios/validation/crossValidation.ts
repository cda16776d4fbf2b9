/** Checks whether the values of a scenario fit together: names exist, quorums are possible, groups do not overlap. */

import { MAX_REPLICAS } from "../../../base/ids.ts";
import { supports } from "../../../model/protocol/config/features.ts";
import { LIMITS } from "../../../model/protocol/config/limits.ts";
import { machineName } from "../../../model/protocol/shards/shards.ts";
import { parseDuration, serializeDuration } from "../../formats/duration.ts";
import type { ActionFile } from "../actions/actionSchema.ts";
import { timingProblem, validateAction } from "../actions/actionValidation.ts";
import { highestReplica } from "../actions/addedReplicas.ts";
import { clientCountOf, defaultQuorum, replicaCountOf } from "../config/defaults.ts";
import { findRangeProblem } from "../config/optionFields.ts";
import { OPTION_SECTIONS } from "../config/optionSections.ts";
import { listOwnMachineMembers, validateController, validateMetadata } from "../controller/controllerValidation.ts";
import { validateLessonScenes } from "../lessons/lessonValidation.ts";
import { validatePuzzle } from "../lessons/puzzleFile.ts";
import { validateOverloadOptions } from "../overload/overloadOptions.ts";
import { validateRequirements } from "../requirements.ts";
import type { ScenarioFile } from "../schema.ts";
import { buildShardsConfig, type ShardsFile, validateShards } from "../shards/shardsSchema.ts";
import { findFirstProblem, type JsonPath, problemAt, VALUE_PLACEHOLDER, valueAt } from "./scenarioProblem.ts";
import {
  betweenProblem,
  indexProblem,
  memberProblem,
  type Problem,
  quorumsProblem,
  type Topology,
} from "./topology.ts";
import { findFeatureProblem, shapeOfScenario } from "./unsupportedFeatures.ts";

function clusterProblem(file: ScenarioFile, topology: Topology): Problem {
  const { leader, electionTimeout } = file.cluster ?? {};
  const { min } = LIMITS.timing;
  if (electionTimeout !== undefined && parseDuration(electionTimeout[0]) < min) {
    return problemAt(
      ["cluster", "electionTimeout", 0],
      `must be at least ${serializeDuration(min)}`,
      electionTimeout[0],
    );
  }
  return (
    quorumsProblem(topology, ["cluster"], file.cluster ?? {}) ??
    memberProblem(topology, ["cluster", "leader"], leader) ??
    indexProblem(topology, ["cluster", "searchIndex"], file.cluster?.searchIndex?.replicas) ??
    regionsProblem(topology) ??
    regionQuorumProblem(file, topology)
  );
}

function rangeProblem(file: ScenarioFile): Problem {
  return findFirstProblem(Object.entries(OPTION_SECTIONS), ([section, shape]) => {
    const path = section.split(".");
    return findRangeProblem(shape, path, valueAt(file, path));
  });
}

function refreshProblem(file: ScenarioFile): Problem {
  if (parseDuration(file.cluster?.refreshInterval ?? "0s") === 0) return undefined;
  const advice = 'Use a mode with a leader, or set this option to "0s".';
  return findFeatureProblem("refresh", file, ["cluster", "refreshInterval"], advice);
}

/** Reports a region that is smaller than W or R when quorums are region-local. */
function regionQuorumProblem(file: ScenarioFile, { regions }: Topology): Problem {
  const { leaderless, writeQuorum, readQuorum } = file.cluster ?? {};
  if (!supports("leaderlessSettings", shapeOfScenario(file)) || leaderless?.quorumOf !== "region") return undefined;
  const [smallest] = [...regions].sort((a, b) => a.replicas.length - b.replicas.length);
  if (smallest === undefined) return undefined;
  const most = smallest.replicas.length;
  const range = `${most === 1 ? "1" : `from 1 to ${most}`} (the size of region "${smallest.name}") when "quorumOf" is "region"`;
  const quorum = (key: string, value: number | undefined) => {
    if ((value ?? defaultQuorum(file)) <= most) return undefined;
    const what = value === undefined ? `is missing. It must be ${range}` : `must be ${range}`;
    return problemAt(["cluster", key], what, value);
  };
  return quorum("writeQuorum", writeQuorum) ?? quorum("readQuorum", readQuorum);
}

function regionsProblem(topology: Topology): Problem {
  const { regions } = topology;
  const seen = new Map<string, string>();
  return findFirstProblem(regions, ({ name, replicas }, at) => {
    if (regions.findIndex((other) => other.name === name) < at) {
      return problemAt(
        ["cluster", "regions", at, "name"],
        `another region is already named ${VALUE_PLACEHOLDER}. Choose a unique name.`,
        name,
      );
    }
    return findFirstProblem(replicas, (replica, position) => {
      const path = ["cluster", "regions", at, "replicas", position];
      const other = seen.get(replica);
      if (other !== undefined)
        return problemAt(path, `${replica} is already in region "${other}". List each replica only once.`, replica);
      seen.set(replica, name);
      return memberProblem(topology, path, replica);
    });
  });
}

function networkProblem(network: NonNullable<ScenarioFile["network"]>, topology: Topology): Problem {
  const linkProblem = findFirstProblem(network.links ?? [], ({ from, to }, at) =>
    betweenProblem(topology, ["network", "links", at], from, to),
  );
  const isRegion = (name: string) => topology.regions.some((region) => region.name === name);
  return (
    linkProblem ??
    findFirstProblem(network.regions ?? [], ({ between }, at) =>
      findFirstProblem(between, (name, side) =>
        isRegion(name)
          ? undefined
          : problemAt(
              ["network", "regions", at, "between", side],
              `must be the name of a ${topology.machines === undefined ? "region" : "zone"}`,
              name,
            ),
      ),
    )
  );
}

/** The highest number that a machine can have in this run, including machines that join later. */
function machinesIn({ actions = [] }: ScenarioFile, shards: ShardsFile): number {
  const joining = actions.filter((action) => action.do === "addMachine");
  const times = joining.map(({ every, times: most = MAX_REPLICAS }) => (every === undefined ? 1 : most));
  return Math.min(
    MAX_REPLICAS,
    times.reduce((sum, one) => sum + one, buildShardsConfig(shards).machines),
  );
}

/** The first contradiction in a file whose options and types are correct. */
export function crossValidateScenario(file: ScenarioFile): Problem {
  const hasController = file.cluster?.controller !== undefined;
  const topology: Topology = {
    replicas: replicaCountOf(file),
    clients: clientCountOf(file),
    regions: file.cluster?.regions ?? [],
    controller: hasController ? "present" : file.inclusive ? "ignored" : "absent",
    controllerMembers: listOwnMachineMembers(file),
  };
  const zones = (buildShardsConfig(file.shards ?? {}).zones ?? []).map(({ name, machines }) => ({
    name,
    replicas: machines.map(machineName),
  }));
  const whole =
    file.shards === undefined ? topology : { ...topology, machines: machinesIn(file, file.shards), regions: zones };
  // A self-healing cluster creates replicas with new numbers by itself.
  const highest = highestReplica(
    file.shards?.healAfter === undefined ? topology.replicas : MAX_REPLICAS,
    file.actions ?? [],
  );
  const ever = { ...whole, replicas: highest.ever };
  const topologyFor = (action: ActionFile): Topology => ({
    ...(action.shard === undefined ? whole : topology),
    replicas: action.do === "addReplica" || action.do === "setMembers" ? highest.before(action) : highest.at(action),
  });
  const actionProblem = (path: JsonPath, action: ActionFile) => validateAction(file, topologyFor(action), path, action);
  const sharded = file.shards && {
    shards: buildShardsConfig(file.shards).count,
    machines: machinesIn(file, file.shards),
  };
  const named = { replicas: ever.replicas, clients: topology.clients, sharded, hasController };
  return (
    rangeProblem(file) ??
    clusterProblem(file, topology) ??
    validateOverloadOptions(file) ??
    refreshProblem(file) ??
    validateShards(file, topology.replicas) ??
    validateController(file) ??
    validateMetadata(file) ??
    networkProblem(file.network ?? {}, whole) ??
    findFirstProblem(file.actions ?? [], (action, at) => {
      const path = ["actions", at];
      return timingProblem(path, action) ?? actionProblem(path, action);
    }) ??
    validateRequirements(file.require ?? [], { ...named, expect: file.expect ?? [] }) ??
    validatePuzzle(file, named) ??
    validateLessonScenes((path, name) => memberProblem(ever, path, name), actionProblem, file)
  );
}
