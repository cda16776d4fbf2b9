/** Checks that the options in `cluster.controller` fit each other and the cluster. */
import { controllerMemberId, MAX_LISTED_MEMBERS, nameOf } from "../../../base/ids.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import { DEFAULT_CLUSTER } from "../../../model/protocol/config/defaults.ts";
import { parseDuration, serializeDuration } from "../../formats/duration.ts";
import { replicaCountOf } from "../config/defaults.ts";
import type { ScenarioFile } from "../schema.ts";
import { buildShardsConfig } from "../shards/shardsSchema.ts";
import { findFirstProblem, problemAt } from "../validation/scenarioProblem.ts";
import type { Problem } from "../validation/topology.ts";
import { shapeOfScenario } from "../validation/unsupportedFeatures.ts";
import { controller as controllerCodec, MACHINE_NAME } from "./controllerOptions.ts";

type ControllerFile = Parameters<typeof controllerCodec.read>[0];

const PATH = ["cluster", "controller"];

const RENEWED_BY_PINGS = [
  ["failoverAfter", "healthy replicas would be declared down"],
  ["lease", "a healthy leader would lose its lease"],
] as const;

function checkTimeouts(controllerOptions: ControllerFile): Problem {
  const config = controllerCodec.read(controllerOptions);
  return findFirstProblem(RENEWED_BY_PINGS, ([option, consequence]) => {
    const timeout = config[option];
    if (timeout === undefined || timeout > config.pingInterval) return undefined;
    const value = `${controllerOptions[option] === undefined ? "the default of " : ""}${serializeDuration(timeout)}`;
    return problemAt(
      [...PATH, option],
      `${value} is not longer than "pingInterval" (${serializeDuration(config.pingInterval)}), so ${consequence}. Raise "${option}" or lower "pingInterval".`,
    );
  });
}

function checkDropTimeout({ cluster }: ScenarioFile, controllerOptions: ControllerFile): Problem {
  const { dropFollowerAfter } = controllerCodec.read(controllerOptions);
  const heartbeat = cluster?.heartbeatInterval ?? serializeDuration(DEFAULT_CLUSTER.heartbeatInterval);
  if (dropFollowerAfter === undefined || dropFollowerAfter > parseDuration(heartbeat)) return undefined;
  return problemAt(
    [...PATH, "dropFollowerAfter"],
    `must be longer than "heartbeatInterval" (${heartbeat}), or healthy followers would be dropped. To turn it off, use "0s".`,
  );
}

function checkCounts(file: ScenarioFile, { minInSync = 1, minFollowers = 0 }: ControllerFile): Problem {
  const replicas = replicaCountOf(file);
  if (minFollowers >= replicas)
    return problemAt(
      [...PATH, "minFollowers"],
      `must be from 0 to ${replicas - 1} (the number of followers)`,
      minFollowers,
    );
  if (minInSync <= replicas) return undefined;
  return problemAt([...PATH, "minInSync"], `must be from 1 to ${replicas} (the number of replicas)`, minInSync);
}

function listPlaceNames({ cluster, shards }: ScenarioFile): readonly string[] {
  const sites = shards === undefined ? cluster?.regions : buildShardsConfig(shards).zones;
  return (sites ?? []).map(({ name }) => name);
}

function describeMachines(file: ScenarioFile): {
  isMachine(name: string): boolean;
  machines: string;
  siteNoun: string;
} {
  const { shards } = file;
  const count = shards === undefined ? replicaCountOf(file) : buildShardsConfig(shards).machines;
  const [prefix, noun, siteNoun] = shards === undefined ? ["r", "replicas", "regions"] : ["m", "machines", "zones"];
  const isMachine = (name: string): boolean =>
    MACHINE_NAME.test(name) && name.startsWith(prefix) && Number(name.slice(1)) <= count;
  return { isMachine, machines: `one of the ${noun} ${prefix}1 to ${prefix}${count}`, siteNoun };
}

function checkMembers(file: ScenarioFile, { members = "separate", firstMember, region }: ControllerFile): Problem {
  if (members === "separate") return undefined;
  if (region !== undefined)
    return problemAt([...PATH, "region"], `places a separate controller. Remove it, or list "${region}" in "members".`);
  const { isMachine, machines, siteNoun } = describeMachines(file);
  if (firstMember !== undefined && !isMachine(firstMember))
    return problemAt([...PATH, "firstMember"], `must be ${machines}`, firstMember);
  if (members === "shared") return undefined;
  if (firstMember !== undefined && !members.includes(firstMember))
    return problemAt([...PATH, "firstMember"], 'must be listed in "members"', firstMember);
  if (members.includes("separate") && listPlaceNames(file).includes("separate"))
    return problemAt(
      [...PATH, "members"],
      `uses "separate" for a machine in none of the ${siteNoun}, but one of them has that name. Rename it.`,
    );
  const zones = listPlaceNames(file).filter((name) => !MACHINE_NAME.test(name));
  const expected = `${machines}${zones.length === 0 ? "" : `, one of the ${siteNoun} ${zones.join(", ")},`} or "separate"`;
  return findFirstProblem(members, (name, index) => {
    const path = [...PATH, "members", index];
    if (!isMachine(name))
      return name === "separate" || zones.includes(name) ? undefined : problemAt(path, `must be ${expected}`, name);
    return members.indexOf(name) < index
      ? problemAt(path, `${name} is listed twice. A machine runs at most one member.`)
      : undefined;
  });
}

function checkRegion(file: ScenarioFile, { region }: ControllerFile): Problem {
  const { shards } = file;
  const names = listPlaceNames(file);
  const [noun, list] = shards === undefined ? ["region", ["cluster", "regions"]] : ["zone", ["shards", "zones"]];
  if (names.includes("controller"))
    return problemAt(list, `the name "controller" refers to the cluster's controller. Rename that ${noun}.`);
  if (region === undefined || names.includes(region)) return undefined;
  return names.length === 0
    ? problemAt([...PATH, "region"], `this cluster has no ${noun}s. Set "${list.join(".")}", or remove this option.`)
    : problemAt([...PATH, "region"], `must be one of the ${noun}s ${names.join(", ")}`, region);
}

export function validateController(file: ScenarioFile): Problem {
  const controllerOptions = file.cluster?.controller;
  if (controllerOptions === undefined) return undefined;
  if (!hasLeader(shapeOfScenario(file).cluster))
    return problemAt(
      PATH,
      "A leaderless cluster has no leader to appoint. Use a mode with a leader, or remove this option.",
    );
  // A saved run must open even if the user has since changed the timeouts, replicas or regions. The model tolerates that.
  if (file.inclusive) return undefined;
  return (
    checkTimeouts(controllerOptions) ??
    checkDropTimeout(file, controllerOptions) ??
    checkCounts(file, controllerOptions) ??
    checkRegion(file, controllerOptions) ??
    checkMembers(file, controllerOptions)
  );
}

export function validateMetadata(file: ScenarioFile): Problem {
  const firstMember = file.cluster?.metadata?.firstMember;
  if (firstMember === undefined || file.inclusive) return undefined;
  const { isMachine, machines } = describeMachines(file);
  return isMachine(firstMember)
    ? undefined
    : problemAt(["cluster", "metadata", "firstMember"], `must be ${machines}`, firstMember);
}

/** The names by which a partition can place members. A saved run may name any, because its members may have changed. */
export function listOwnMachineMembers(file: ScenarioFile): readonly string[] {
  const { members, minMembers = 0 } = file.cluster?.controller ?? {};
  const hasOwnMachine = (index: number): boolean => {
    if (members === "shared") return file.shards === undefined && index >= replicaCountOf(file) && index < minMembers;
    return Array.isArray(members) && index < members.length && !MACHINE_NAME.test(members[index] ?? "");
  };
  const positions = Array.from({ length: MAX_LISTED_MEMBERS }, (_, index) => index);
  return positions
    .filter((index) => file.inclusive || hasOwnMachine(index))
    .map((index) => nameOf(controllerMemberId(index + 1)));
}
