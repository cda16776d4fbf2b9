/** Checks scenario actions against the model's limits. */

import { replicaId } from "../../../base/ids.ts";
import { explainUnsupportedCommand } from "../../../model/cluster/unsupportedCommands.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { validateVector } from "../../../model/vector/embedding.ts";
import { datasetByName, datasetForWorkload } from "../../datasets/dataset.ts";
import {
  type JsonPath,
  problemAt,
  type ScenarioProblem,
  VALUE_PLACEHOLDER,
  valueAt,
} from "../validation/scenarioProblem.ts";
import { explainUnsupportedStep } from "../validation/unsupportedFeatures.ts";
import type { EncodedAction } from "./actionSchema.ts";
import type { ScenarioStep } from "./requestActions.ts";

/** Maps model fields to the scenario options that have a different name. */
const OPTION_PATHS: ReadonlyMap<string, JsonPath> = new Map<string, JsonPath>([
  ["electionTimeoutMin", ["electionTimeout", 0]],
  ["electionTimeoutMax", ["electionTimeout", 1]],
  ["diskSync", ["fsyncTime"]],
  ["synchronousDegrades", ["on"]],
  ["replicaId", ["replica"]],
  ["jitter", ["latency"]],
  ["every", ["interval"]],
  ["askAgainAfter", ["hedgeAfter"]],
]);

/** The command of a step. Replica 1 stands for a replica that the run finds only when the step is due. */
function commandOf(step: ScenarioStep): Command | undefined {
  switch (step.kind) {
    case "leftOut":
      return undefined;
    case "aimed":
      return { ...step.verb, replicaId: replicaId(1) };
    case "nextMessage":
      return { kind: "message", flight: 0, action: step.action };
    default:
      return step;
  }
}

function vectorOf(command: Command): Float32Array | undefined {
  if (command.kind === "search") return command.missing === undefined ? command.values : undefined;
  const putValues = command.kind === "write" && command.draft.kind === "put" ? command.draft.values : undefined;
  return putValues?.length === 0 ? undefined : putValues;
}

function invalidVectorProblem({ workload }: RunConfig, command: Command) {
  const values = vectorOf(command);
  const { dimension } = datasetByName(workload.dataset);
  // If the run can change to another embedding model, a vector may have the numbers of both models.
  const combinedDimension = datasetForWorkload(workload).dimension;
  const message = values && validateVector(values, values.length === combinedDimension ? combinedDimension : dimension);
  return message === undefined ? undefined : { field: "vector", message };
}

function randomPauseProblem(config: RunConfig, command: Command) {
  const fault = command.kind === "setGameDay" ? command.plan?.fault : undefined;
  if (fault?.kind !== "pause") return undefined;
  const problem = explainUnsupportedCommand(config, { ...fault, replicaId: replicaId(1) });
  return problem && { ...problem, field: "pauseLasts" };
}

/** Reports a command that no run could execute. Without this check, the run would skip the action. */
export function findImpossibleAction(
  action: EncodedAction,
  position: number,
  step: ScenarioStep,
  config: RunConfig,
): ScenarioProblem | undefined {
  const command = commandOf(step);
  const problem =
    command &&
    (explainUnsupportedCommand(config, command) ??
      randomPauseProblem(config, command) ??
      invalidVectorProblem(config, command));
  if (problem === undefined) return undefined;
  const { field, message } = problem;
  const keys = OPTION_PATHS.get(field) ?? [field];
  const value = valueAt(action, keys);
  const sentence = (explainUnsupportedStep(step, config) ?? message).replace(/\.$/, "");
  const path = ["actions", position];
  if (value === undefined) return problemAt(path, sentence);
  return problemAt([...path, ...keys], `${sentence}. The value is ${VALUE_PLACEHOLDER}.`, value);
}
