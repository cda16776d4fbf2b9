/** Checks that `cluster.refreshInterval` is in range and suits the cluster. */
import { LIMITS } from "../../model/protocol/limits.ts";
import { parseDuration, serializeDuration } from "./duration.ts";
import { problemAt, type ScenarioProblem } from "./scenarioProblem.ts";
import type { ScenarioFile } from "./schema.ts";
import { findFeatureProblem } from "./unsupportedFeatures.ts";

export function validateRefreshInterval(file: ScenarioFile): ScenarioProblem | undefined {
  const value = file.cluster?.refreshInterval;
  if (value === undefined || parseDuration(value) === 0) return undefined;
  const path = ["cluster", "refreshInterval"];
  const { max } = LIMITS.refreshInterval;
  if (parseDuration(value) > max) return problemAt(path, `must be at most ${serializeDuration(max)}`, value);
  return findFeatureProblem("refresh", file, path, 'Use a mode with a leader, or set this option to "0s".');
}
