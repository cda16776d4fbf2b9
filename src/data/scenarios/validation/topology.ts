/** Checks names and quorums against the members that a scenario has, for its sections and its actions alike. */

import type { FileActionOf } from "../actions/actionSchema.ts";
import { explainNotSimulated } from "../databases/notSimulated.ts";
import { suggestMemberName } from "./didYouMean.ts";
import {
  findFirstProblem,
  type JsonPath,
  problemAt,
  type ScenarioProblem,
  VALUE_PLACEHOLDER,
} from "./scenarioProblem.ts";

export type Problem = ScenarioProblem | undefined;

/** The replicas, clients, machines and regions that a scenario can name. */
export interface Topology {
  readonly replicas: number;
  readonly clients: number;
  /** "ignored": a saved run may still name a controller that the user has removed. */
  readonly controller: "present" | "absent" | "ignored";
  /** The names of the controller's members that run on no data machine, such as "controller3". */
  readonly controllerMembers: readonly string[];
  /** Highest number of a machine; undefined where the file has to name replicas instead. */
  readonly machines?: number | undefined;
  readonly regions: readonly { readonly name: string; readonly replicas: readonly string[] }[];
}

export function memberProblem(topology: Topology, path: JsonPath, name: string | undefined): Problem {
  if (name === undefined || name === "leader" || name === "random") return undefined;
  if (name === "controller") {
    const message = 'this cluster has no controller. Set "cluster.controller", or remove this name.';
    return topology.controller === "absent" ? problemAt(path, message) : undefined;
  }
  const ordinal = Number(name.slice(1));
  const { replicas, machines } = topology;
  if (machines !== undefined && !name.startsWith("c") && (name.startsWith("r") || ordinal > machines)) {
    return problemAt(
      path,
      `must be one of the machines m1 to m${machines}, not ${VALUE_PLACEHOLDER}${name.startsWith("r") ? '. To name a replica, add "shard"' : ""}`,
      name,
    );
  }
  if (machines === undefined && (name.startsWith("m") || (name.startsWith("r") && ordinal > replicas))) {
    return problemAt(path, `must be one of the replicas r1 to r${replicas}`, name);
  }
  if (name.startsWith("c") && ordinal > topology.clients) {
    return problemAt(path, `must be one of the clients c1 to c${topology.clients}`, name);
  }
  return undefined;
}

export function quorumsProblem(
  { replicas }: Topology,
  path: JsonPath,
  quorums: Pick<FileActionOf<"setQuorum">, "writeQuorum" | "readQuorum">,
): Problem {
  const key = (["writeQuorum", "readQuorum"] as const).find((name) => (quorums[name] ?? 0) > replicas);
  return key && problemAt([...path, key], `must be from 1 to ${replicas} (the number of replicas)`, quorums[key]);
}

export function listControllerNames({ controller }: Topology): readonly string[] {
  return controller === "present" ? ["controller"] : [];
}

function endpointProblem(topology: Topology, path: JsonPath, name: string): Problem {
  if (/^[rmc][1-9]\d*$/.test(name)) return memberProblem(topology, path, name);
  const isSharded = topology.machines !== undefined;
  const zones = isSharded ? topology.regions.map((zone) => zone.name) : [];
  if (zones.includes(name)) return undefined;
  if (name === "controller") return memberProblem(topology, path, name);
  const limitation = explainNotSimulated(name, zones);
  if (limitation !== undefined)
    return problemAt(path, `must be one end of a network link, not ${VALUE_PLACEHOLDER}. ${limitation}`, name);
  const expected = isSharded ? "a machine, a client or a zone" : 'a replica or a client, such as "r1" or "c1"';
  return problemAt(
    path,
    `must be ${expected}, not ${VALUE_PLACEHOLDER}${suggestMemberName(name, isSharded ? /^[mc]/ : /^[rc]/, [...zones, ...listControllerNames(topology)])}`,
    name,
  );
}

export function betweenProblem(topology: Topology, path: JsonPath, from: string, to: string): Problem {
  const problem = endpointProblem(topology, [...path, "from"], from) ?? endpointProblem(topology, [...path, "to"], to);
  if (problem !== undefined) return problem;
  if (from === to)
    return problemAt([...path, "to"], `must be different from "from", but both are ${VALUE_PLACEHOLDER}`, to);
  if (
    topology.controller === "present" &&
    [from, to].includes("controller") &&
    [from, to].some((name) => /^c\d+$/.test(name))
  )
    return problemAt(
      path,
      "there is no link between a client and the controller. Only replicas contact the controller.",
    );
  if ([from, to].every((name) => /^c\d+$/.test(name)))
    return problemAt(
      [...path, "to"],
      `must be a replica, not ${VALUE_PLACEHOLDER}. There are no links between clients.`,
      to,
    );
  return undefined;
}

export function indexProblem(topology: Topology, path: JsonPath, replicas: readonly string[] | undefined): Problem {
  return findFirstProblem(replicas ?? [], (replica, index) =>
    memberProblem(topology, [...path, "replicas", index], replica),
  );
}
