/** Checks that the options in `cluster.controller` are in range, and fit each other and the cluster. */
import { hasLeader } from "../../model/protocol/clusterTraits.ts";
import { LIMITS } from "../../model/protocol/limits.ts";
import { controller as controllerCodec } from "./clusterOptions.ts";
import { replicaCountOf } from "./defaults.ts";
import { parseDuration, serializeDuration } from "./duration.ts";
import { findFirstProblem, problemAt } from "./scenarioProblem.ts";
import type { ScenarioFile } from "./schema.ts";
import { buildShardsConfig } from "./shardsSchema.ts";
import type { Problem } from "./topology.ts";
import { shapeOfScenario } from "./unsupportedFeatures.ts";

type ControllerFile = Parameters<typeof controllerCodec.read>[0];

const PATH = ["cluster", "controller"];

const DURATION_LIMITS = [
  ["pingInterval", LIMITS.timing],
  ["failoverAfter", LIMITS.controllerTimeout],
  ["maxLag", LIMITS.controllerTimeout],
  ["lease", LIMITS.controllerTimeout],
  ["demoteAfter", LIMITS.demoteAfter],
] as const;

const RENEWED_BY_PINGS = [
  ["failoverAfter", "healthy replicas would be declared down"],
  ["lease", "a healthy leader would lose its lease"],
] as const;

function checkRanges(given: ControllerFile): Problem {
  return findFirstProblem(DURATION_LIMITS, ([option, { min, max }]) => {
    const text = given[option];
    if (text === undefined) return undefined;
    const value = parseDuration(text);
    if (value >= min && value <= max) return undefined;
    if (option === "lease" && value === 0)
      return problemAt([...PATH, option], "must be longer than zero. For no lease, remove this option.");
    const bound = value < min ? `at least ${serializeDuration(min)}` : `at most ${serializeDuration(max)}`;
    return problemAt([...PATH, option], `must be ${bound}`, text);
  });
}

function checkTimeouts(given: ControllerFile): Problem {
  const config = controllerCodec.read(given);
  return findFirstProblem(RENEWED_BY_PINGS, ([option, consequence]) => {
    const timeout = config[option];
    if (timeout === undefined || timeout > config.pingInterval) return undefined;
    const value = `${given[option] === undefined ? "the default of " : ""}${serializeDuration(timeout)}`;
    return problemAt(
      [...PATH, option],
      `${value} is not longer than "pingInterval" (${serializeDuration(config.pingInterval)}), so ${consequence}. Raise "${option}" or lower "pingInterval".`,
    );
  });
}

function checkMinInSync(file: ScenarioFile, { minInSync = 1 }: ControllerFile): Problem {
  const replicas = replicaCountOf(file);
  if (minInSync <= replicas) return undefined;
  return problemAt([...PATH, "minInSync"], `must be from 1 to ${replicas} (the number of replicas)`, minInSync);
}

function checkRegion({ cluster, shards }: ScenarioFile, { region }: ControllerFile): Problem {
  const places = shards === undefined ? cluster?.regions : buildShardsConfig(shards).zones;
  const names = (places ?? []).map(({ name }) => name);
  const [noun, list] = shards === undefined ? ["region", ["cluster", "regions"]] : ["zone", ["shards", "zones"]];
  if (names.includes("controller"))
    return problemAt(list, `the name "controller" refers to the cluster's controller. Rename that ${noun}.`);
  if (region === undefined || names.includes(region)) return undefined;
  return names.length === 0
    ? problemAt([...PATH, "region"], `this cluster has no ${noun}s. Set "${list.join(".")}", or remove this option.`)
    : problemAt([...PATH, "region"], `must be one of the ${noun}s ${names.join(", ")}`, region);
}

export function validateController(file: ScenarioFile): Problem {
  const given = file.cluster?.controller;
  if (given === undefined) return undefined;
  if (!hasLeader(shapeOfScenario(file).cluster))
    return problemAt(
      PATH,
      "A leaderless cluster has no leader to appoint. Use a mode with a leader, or remove this option.",
    );
  // A saved run must open even if the user has since changed the timeouts, replicas or regions. The model tolerates that.
  if (file.inclusive) return checkRanges(given);
  return checkRanges(given) ?? checkTimeouts(given) ?? checkMinInSync(file, given) ?? checkRegion(file, given);
}
