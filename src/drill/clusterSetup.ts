/** Converts between a cluster's description, scenario files and run configurations. */

import { nameOf, type ReplicaId } from "../base/ids.ts";
import type { Micros } from "../base/units.ts";
import { serializeDuration } from "../data/formats/duration.ts";
import { buildRunConfig } from "../data/scenarios/config/buildConfig.ts";
import { checkScenario, type ScenarioResult } from "../data/scenarios/scenario.ts";
import { SCENARIO_FORMAT, SCENARIO_VERSION, type ScenarioFile } from "../data/scenarios/schema.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { machineName } from "../model/protocol/shards/shards.ts";
import type { ClusterSetup } from "./drillTypes.ts";

/** Leaves out given logs and manual election timers, which belong to one exercise and not to a cluster. */
export function setupOfScenario({ cluster, shards, network, workload }: ClusterSetup): ClusterSetup {
  const { initialLogs: _logs, electionTimers: _timers, ...options } = cluster ?? {};
  return {
    ...(cluster && { cluster: options }),
    ...(shards && { shards }),
    ...(network && { network }),
    ...(workload && { workload }),
  };
}

/** A scenario without actions. */
export function scenarioOfSetup(setup: ClusterSetup): ScenarioFile {
  return { format: SCENARIO_FORMAT, version: SCENARIO_VERSION, ...setupOfScenario(setup) };
}

/** Validates a setup as a handwritten scenario is validated. The problem names the option. */
export function checkSetup(setup: object): ScenarioResult<ClusterSetup> {
  const checkResult = checkScenario({ format: SCENARIO_FORMAT, version: SCENARIO_VERSION, ...setupOfScenario(setup) });
  return checkResult.ok ? { ok: true, value: setupOfScenario(checkResult.value) } : checkResult;
}

/** The setup must be valid. */
export function configOfSetup(setup: ClusterSetup, seed?: number): RunConfig {
  return buildRunConfig(scenarioOfSetup(setup), seed);
}

/** The name of a replica or, with shards, of a machine. */
export function nameMember({ shards }: RunConfig, id: ReplicaId): string {
  return shards === undefined ? nameOf(id) : machineName(id);
}

export function withRestartTime(setup: ClusterSetup, time: Micros): ClusterSetup {
  return { ...setup, cluster: { ...setup.cluster, restartTime: serializeDuration(time) } };
}
