/** Checks whether the values of a scenario fit together: names exist, quorums are possible, groups do not overlap. */

import { MAX_REPLICAS, replicaIds } from "../../base/ids.ts";
import { LIMITS } from "../../model/protocol/limits.ts";
import { partsOf } from "../../model/protocol/settings.ts";
import { machineName, shardName, shardNamed } from "../../model/protocol/shards.ts";
import { NOT_IN_STORES } from "../../model/shards/orders.ts";
import type { ActionFile, ActionOf } from "./actionSchema.ts";
import { clientCountOf, defaultQuorum, replicaCountOf } from "./defaults.ts";
import { durationOf, durationText } from "./duration.ts";
import { inverseOf } from "./inverse.ts";
import { isMessageKind, MESSAGE_KINDS, partKey } from "./names.ts";
import { nearestName } from "./nearestWord.ts";
import { highestReplica, setMembersProblem } from "./newcomers.ts";
import { firstWrong, type Path, problemAt, type ScenarioProblem, VALUE } from "./problem.ts";
import { puzzleProblem } from "./puzzleFile.ts";
import { requirementsProblem } from "./requirements.ts";
import { scenesProblem } from "./sceneMeaning.ts";
import type { ScenarioFile } from "./schema.ts";
import { type ShardsFile, shardsOfFile, shardsProblem } from "./shardsFile.ts";

type Problem = ScenarioProblem | undefined;

/** The replicas, clients, machines and regions that a scenario can name. */
interface Cast {
  readonly replicas: number;
  readonly clients: number;
  /** Highest number of a machine; undefined where the file has to name replicas instead. */
  readonly machines?: number | undefined;
  readonly regions: readonly { readonly name: string; readonly replicas: readonly string[] }[];
}

function memberProblem(cast: Cast, path: Path, name: string | undefined): Problem {
  if (name === undefined || name === "leader" || name === "random") return undefined;
  const ordinal = Number(name.slice(1));
  const { replicas, machines } = cast;
  if (machines !== undefined && !name.startsWith("c") && (name.startsWith("r") || ordinal > machines)) {
    return problemAt(path, `must be one of the machines m1 to m${machines}, or come with its "shard"`, name);
  }
  if (machines === undefined && (name.startsWith("m") || (name.startsWith("r") && ordinal > replicas))) {
    return problemAt(path, `must be one of the replicas r1 to r${replicas}`, name);
  }
  if (name.startsWith("c") && ordinal > cast.clients) {
    return problemAt(path, `must be one of the clients c1 to c${cast.clients}`, name);
  }
  return undefined;
}

function quorumsProblem(
  { replicas }: Cast,
  path: Path,
  given: Pick<ActionOf<"setQuorum">, "writeQuorum" | "readQuorum">,
): Problem {
  const key = (["writeQuorum", "readQuorum"] as const).find((name) => (given[name] ?? 0) > replicas);
  return key && problemAt([...path, key], `must be from 1 to ${replicas}, the number of replicas`, given[key]);
}

function clusterProblem(file: ScenarioFile, cast: Cast): Problem {
  const { leader, electionTimeout } = file.cluster ?? {};
  const { min } = LIMITS.timing;
  if (electionTimeout !== undefined && durationOf(electionTimeout[0]) < min) {
    return problemAt(["cluster", "electionTimeout", 0], `must be at least ${durationText(min)}`, electionTimeout[0]);
  }
  return (
    quorumsProblem(cast, ["cluster"], file.cluster ?? {}) ??
    memberProblem(cast, ["cluster", "leader"], leader) ??
    indexProblem(cast, ["cluster", "searchIndex"], file.cluster?.searchIndex?.replicas) ??
    regionsProblem(cast) ??
    narrowRegion(file, cast)
  );
}

/** The problem of a region with fewer replicas than W or R need, when only copies of one region count. */
function narrowRegion(file: ScenarioFile, { regions }: Cast): Problem {
  const { mode, leaderless, writeQuorum, readQuorum } = file.cluster ?? {};
  if (mode !== "leaderless" || leaderless?.quorumOf !== "region") return undefined;
  const [smallest] = [...regions].sort((a, b) => a.replicas.length - b.replicas.length);
  if (smallest === undefined) return undefined;
  const most = smallest.replicas.length;
  const range = `${most === 1 ? "1" : `from 1 to ${most}`}, the replicas of the region "${smallest.name}", where "quorumOf" is "region"`;
  const quorum = (key: string, value: number | undefined) => {
    if ((value ?? defaultQuorum(file)) <= most) return undefined;
    const what = value === undefined ? `is missing, and must be ${range}` : `must be ${range}`;
    return problemAt(["cluster", key], what, value);
  };
  return quorum("writeQuorum", writeQuorum) ?? quorum("readQuorum", readQuorum);
}

function regionsProblem(cast: Cast): Problem {
  const { regions } = cast;
  const seen = new Map<string, string>();
  return firstWrong(regions, ({ name, replicas }, at) => {
    if (regions.findIndex((other) => other.name === name) < at) {
      return problemAt(["cluster", "regions", at, "name"], "is the name of another region too", name);
    }
    return firstWrong(replicas, (replica, position) => {
      const path = ["cluster", "regions", at, "replicas", position];
      const other = seen.get(replica);
      if (other !== undefined)
        return problemAt(path, `must be in one region only, and is in "${other}" already`, replica);
      seen.set(replica, name);
      return memberProblem(cast, path, replica);
    });
  });
}

function networkProblem(network: NonNullable<ScenarioFile["network"]>, cast: Cast): Problem {
  const linkProblem = firstWrong(network.links ?? [], ({ from, to }, at) =>
    betweenProblem(cast, ["network", "links", at], from, to),
  );
  const isRegion = (name: string) => cast.regions.some((region) => region.name === name);
  return (
    linkProblem ??
    firstWrong(network.regions ?? [], ({ between }, at) =>
      firstWrong(between, (name, side) =>
        isRegion(name)
          ? undefined
          : problemAt(
              ["network", "regions", at, "between", side],
              `must be the name of a ${cast.machines === undefined ? "region" : "zone"}`,
              name,
            ),
      ),
    )
  );
}

function betweenProblem(cast: Cast, path: Path, from: string, to: string): Problem {
  const wrong = memberProblem(cast, [...path, "from"], from) ?? memberProblem(cast, [...path, "to"], to);
  if (wrong !== undefined) return wrong;
  if (from === to) return problemAt([...path, "to"], `must be somebody else than "from"`, to);
  if (from.startsWith("c") && to.startsWith("c"))
    return problemAt([...path, "to"], "must be a replica, since clients have no link", to);
  return undefined;
}

/** The problem of groups with too few brackets: each name alone would be a group, so that nobody reached anybody. */
function flatProblem({ regions }: Cast, path: Path, groups: ActionOf<"partition">["groups"]): Problem {
  const isMember = (group: unknown) => typeof group === "string" && !regions.some(({ name }) => name === group);
  if (groups.length < 2 || !groups.every(isMember)) return undefined;
  const [one, alone] = [JSON.stringify([groups]), JSON.stringify(groups.map((name) => [name]))];
  return problemAt(
    path,
    `needs more brackets: ${one} for one group, or ${alone} for one each; its value is ${VALUE}`,
    groups,
  );
}

function groupsProblem(cast: Cast, path: Path, groups: ActionOf<"partition">["groups"]): Problem {
  const flat = flatProblem(cast, path, groups);
  if (flat !== undefined) return flat;
  const seen = new Set<string>();
  const take = (where: Path, name: string): Problem => {
    if (!/^[rmc][1-9]\d*$/.test(name)) {
      const regions = cast.regions.map((region) => region.name);
      const near = nearestName(name, cast.machines === undefined ? /^[rc]/ : /^[mc]/, regions);
      return problemAt(where, `must be a replica, a client or a region, not ${VALUE}${near}`, name);
    }
    const unknown = memberProblem(cast, where, name);
    if (unknown !== undefined) return unknown;
    if (seen.has(name)) return problemAt(where, "must be in one group only, and is in two", name);
    seen.add(name);
    return undefined;
  };
  const takeName = (where: Path, name: string): Problem => {
    const region = cast.regions.find((candidate) => candidate.name === name);
    if (region === undefined) return take(where, name);
    return firstWrong(region.replicas, (replica) => take(where, replica));
  };
  return firstWrong(groups, (group, at) =>
    typeof group === "string"
      ? takeName([...path, at], group)
      : firstWrong(group, (name, position) => takeName([...path, at, position], name)),
  );
}

function clientsProblem(cast: Cast, path: Path, clients: ActionOf<"reembed">["clients"]): Problem {
  if (clients === undefined || cast.regions.some(({ name }) => name === clients)) return undefined;
  return firstWrong(typeof clients === "string" ? [clients] : clients, (name, at) => {
    const where = typeof clients === "string" ? path : [...path, at];
    return /^c[1-9]\d*$/.test(name)
      ? memberProblem(cast, where, name)
      : problemAt(where, "must be a client or the name of a region", name);
  });
}

function timingProblem(path: Path, action: ActionFile): Problem {
  const { at, every } = action;
  if (at === undefined && every === undefined) return problemAt([...path, "at"], "is missing");
  if (action.for !== undefined && inverseOf(action) === undefined) {
    return problemAt(
      [...path, "for"],
      `is for what can be undone, which "${action.do}" cannot; its value is ${VALUE}`,
      action.for,
    );
  }
  if (every === undefined || durationOf(every) > 0) return undefined;
  return problemAt([...path, "every"], "must be longer than nothing", every);
}

/** The problem of an action for a message, which needs either both ends of the link or the number of the message. */
function messageProblem(cast: Cast, path: Path, { from, to, flight }: ActionOf<"message">): Problem {
  if (flight !== undefined) return undefined;
  if (from === undefined) return problemAt([...path, "from"], "is missing");
  if (to === undefined) return problemAt([...path, "to"], "is missing");
  return betweenProblem(cast, path, from, to);
}

type Aimed = Pick<ActionOf<"crash">, "replica" | "machine" | "zone" | "label" | "was">;

/** The problem of an action for a whole zone. Only the file can tell which machines it has, so it has to name them all. */
function zoneProblem({ machines, regions }: Cast, path: Path, { zone, replica, machine }: Aimed): Problem {
  const where = [...path, "zone"];
  if (machines === undefined || regions.length === 0) {
    return problemAt(where, 'is for the machines of a store of shards with "zones"', zone);
  }
  if (replica !== undefined || machine !== undefined) return problemAt(where, 'stands in place of "machine"', zone);
  if (!regions.some(({ name }) => name === zone)) {
    return problemAt(where, `must be one of the zones ${regions.map(({ name }) => name).join(", ")}`, zone);
  }
  const joiner = replicaIds(machines)
    .map(machineName)
    .find((name) => !regions.some(({ replicas }) => replicas.includes(name)));
  return joiner === undefined
    ? undefined
    : problemAt(where, `needs a zone for ${joiner}, which joins: name it in "zones"`, zone);
}

/** The problem of an action's replica. "same" needs the label of an earlier action. */
function aimProblem(cast: Cast, path: Path, action: Aimed): Problem {
  if (action.zone !== undefined) return zoneProblem(cast, path, action);
  const { label, was } = action;
  const [key, other] =
    cast.machines === undefined ? (["replica", "machine"] as const) : (["machine", "replica"] as const);
  const { [key]: replica, [other]: strange } = action;
  if (strange !== undefined) {
    const why = key === "replica" ? "is for a store of shards, and not for one replica" : `must come with its "shard"`;
    return problemAt([...path, other], why, strange);
  }
  if (replica === undefined) return problemAt([...path, key], "is missing");
  const wasProblem = memberProblem(cast, [...path, "was"], was);
  if (wasProblem !== undefined) return wasProblem;
  if (replica !== "same") return memberProblem(cast, [...path, key], replica);
  if (label !== undefined) return undefined;
  const why = `is missing: "same" is whom an earlier action found, and both need the same label`;
  return problemAt([...path, "label"], why);
}

function indexProblem(cast: Cast, path: Path, replicas: readonly string[] | undefined): Problem {
  return firstWrong(replicas ?? [], (replica, at) => memberProblem(cast, [...path, "replicas", at], replica));
}

/** The problem of the key `leftOut`, which can list only settings that the action changes. */
function leftOutProblem(path: Path, action: ActionFile): Problem {
  if (!("leftOut" in action) || !Array.isArray(action.leftOut)) return undefined;
  const kind = action.do === "link" ? "setLink" : action.do === "gameDay" ? "setGameDay" : action.do;
  const keys: readonly string[] = partsOf({ kind }).map(partKey);
  if (keys.length === 0) return problemAt([...path, "leftOut"], "must be true or false", action.leftOut);
  return firstWrong(action.leftOut, (key, at) =>
    keys.includes(key) ? undefined : problemAt([...path, "leftOut", at], `must be one of ${keys.join(", ")}`, key),
  );
}

function verbProblem(cast: Cast, path: Path, action: ActionFile): Problem {
  switch (action.do) {
    case "cut":
    case "restore":
    case "link":
      return betweenProblem(cast, path, action.from, action.to);
    case "message":
      if (action.of !== undefined && !isMessageKind(action.of)) {
        return problemAt([...path, "of"], `must be one of ${MESSAGE_KINDS.join(", ")}`, action.of);
      }
      if (action.action === "delay" && action.by === undefined) return problemAt([...path, "by"], "is missing");
      return messageProblem(cast, path, action);
    case "partition":
      return groupsProblem(cast, [...path, "groups"], action.groups);
    case "setQuorum":
      return quorumsProblem(cast, path, action);
    case "reembed":
      return clientsProblem(cast, [...path, "clients"], action.clients);
    case "setSearchIndex":
      // In a store of shards, the names stand for the copies of each shard, not for machines.
      return indexProblem({ ...cast, machines: undefined }, path, action.replicas);
    case "write":
    case "delete":
      return memberProblem(cast, [...path, "client"], action.client) ?? memberProblem(cast, [...path, "to"], action.to);
    case "crash":
    case "restart":
    case "wipe":
    case "pause":
    case "resume":
    case "slow":
    case "refuseWrites":
    case "acceptWrites":
    case "clock":
    case "disk":
    case "distance":
    case "corrupt":
    case "promote":
    case "transfer":
    case "isolate":
    case "removeReplica":
    case "replaceReplica":
    case "forceNewCluster":
      return aimProblem(cast, path, action);
    case "setMembers":
      return setMembersProblem(path, action, cast.replicas);
    case "addReplica":
      return memberProblem({ ...cast, machines: undefined }, [...path, "beside"], action.beside);
    case "removeMachine":
      return cast.machines === undefined ? undefined : memberProblem(cast, [...path, "machine"], action.machine);
    case "retry":
    case "search":
      return memberProblem(cast, [...path, "client"], action.client);
    default:
      return undefined;
  }
}

function shardProblem({ shards }: ScenarioFile, path: Path, { shard, do: verb }: ActionFile): Problem {
  // The verb is checked before the names, since no name would make such an action right.
  const refusal = shards && NOT_IN_STORES.get(verb === "setMembers" ? "changeMembers" : verb);
  if (refusal !== undefined) return problemAt(path, refusal.replace(/\.$/, ""));
  if (shard === undefined) return undefined;
  if (shards === undefined) return problemAt([...path, "shard"], `is for a scenario with "shards"`, shard);
  const { count } = shardsOfFile(shards);
  if (shardNamed(shard) < count) return undefined;
  return problemAt([...path, "shard"], `must be one of the shards A to ${shardName(count - 1)}`, shard);
}

/** The highest number that a machine can have in this run, including machines that join later. */
function machinesIn({ actions = [] }: ScenarioFile, shards: ShardsFile): number {
  const joining = actions.filter((action) => action.do === "addMachine");
  const times = joining.map(({ every, times: most = MAX_REPLICAS }) => (every === undefined ? 1 : most));
  return Math.min(
    MAX_REPLICAS,
    times.reduce((sum, one) => sum + one, shardsOfFile(shards).machines),
  );
}

/** The first contradiction in a file whose keys and types are correct. */
export function meaningProblem(file: ScenarioFile): Problem {
  const cast: Cast = {
    replicas: replicaCountOf(file),
    clients: clientCountOf(file),
    regions: file.cluster?.regions ?? [],
  };
  const zones = Object.entries(file.shards?.zones ?? {}).map(([name, replicas]) => ({ name, replicas }));
  const whole = file.shards === undefined ? cast : { ...cast, machines: machinesIn(file, file.shards), regions: zones };
  // A store that heals gives numbers to new copies by itself.
  const highest = highestReplica(
    file.shards?.healAfter === undefined ? cast.replicas : MAX_REPLICAS,
    file.actions ?? [],
  );
  const ever = { ...whole, replicas: highest.ever };
  const castOf = (action: ActionFile): Cast => ({
    ...(action.shard === undefined ? whole : cast),
    replicas: action.do === "addReplica" || action.do === "setMembers" ? highest.before(action) : highest.at(action),
  });
  const actionProblem = (path: Path, action: ActionFile) =>
    shardProblem(file, path, action) ?? leftOutProblem(path, action) ?? verbProblem(castOf(action), path, action);
  const store = file.shards && { shards: shardsOfFile(file.shards).count, machines: machinesIn(file, file.shards) };
  const named = { replicas: ever.replicas, store };
  return (
    clusterProblem(file, cast) ??
    shardsProblem(file, cast.replicas) ??
    networkProblem(file.network ?? {}, whole) ??
    firstWrong(file.actions ?? [], (action, at) => {
      const path = ["actions", at];
      return timingProblem(path, action) ?? actionProblem(path, action);
    }) ??
    requirementsProblem(file.require ?? [], { ...named, expect: file.expect ?? [] }) ??
    puzzleProblem(file, named) ??
    scenesProblem((path, name) => memberProblem(ever, path, name), actionProblem, file)
  );
}
