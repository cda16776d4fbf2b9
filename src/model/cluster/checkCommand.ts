/** Finds the reasons why a command is impossible at this instant. A form shows them beside the field that is wrong. */
import { type Address, isClient, nameOf } from "../../base/ids.ts";
import { enteredProblem } from "../client/entered.ts";
import { linkKey } from "../network/network.ts";
import type { Command, WriteDraft } from "../protocol/commands.ts";
import type { RequestId } from "../protocol/log.ts";
import { faultProblem, isFault } from "./faults.ts";
import { clusterNow } from "./group.ts";
import { impossibleProblem } from "./impossible.ts";
import { hasItem } from "./items.ts";
import { orderProblem } from "./orders.ts";
import { memberProblem, type Problem, problem } from "./problems.ts";
import { type World, writeToRepeat } from "./world.ts";

function flightProblem(state: World, { flight }: Extract<Command, { kind: "message" }>): Problem {
  const isUnderWay = state.queue.unordered().some((queued) => queued.kind === "message" && queued.id === flight);
  return isUnderWay ? undefined : problem("flight", "That message is not under way any more.");
}

function linkProblem(state: World, from: Address, to: Address): Problem {
  if (state.network.links.has(linkKey(from, to))) return undefined;
  return (
    memberProblem(state, "from", from) ??
    memberProblem(state, "to", to) ??
    problem("to", `${nameOf(from)} and ${nameOf(to)} have no link.`)
  );
}

function partitionProblem(state: World, groups: readonly (readonly Address[])[]): Problem {
  const seen = new Set<Address>();
  for (const member of groups.flat()) {
    if (seen.has(member)) return problem("groups", `${nameOf(member)} is in two groups.`);
    seen.add(member);
    const unknown = memberProblem(state, "groups", member);
    if (unknown !== undefined) return unknown;
  }
  return groups.length === 0 ? problem("groups", "A partition needs at least one group.") : undefined;
}

/** The problem that the data set lacks an item, perhaps because its file is now read differently. */
function missingProblem(id: string): Problem {
  return problem("id", `The data set has no item “${id}”.`);
}

function draftProblem(state: World, draft: WriteDraft): Problem {
  if (draft.kind === "delete") {
    return hasItem(state.items, state.workload.catalogue, draft.id)
      ? undefined
      : problem("id", `There is no acknowledged item “${draft.id}” to delete.`);
  }
  if (draft.values.length === 0) return missingProblem(draft.id);
  const wrong = enteredProblem(state, draft.values);
  return wrong === undefined ? undefined : problem("vector", wrong);
}

function retryProblem(state: World, requestId: RequestId): Problem {
  const write = writeToRepeat(state, requestId);
  if (write?.outcome === "unknown") return undefined;
  return problem("requestId", "Only a write whose outcome is unknown can be sent again.");
}

/** Words that say, for each region without a client, how many clients would give it one: client n is near replica n. */
function clientlessWords({ config: { cluster, workload } }: World): string {
  const words = cluster.regions.flatMap(({ name, replicas }) => {
    const first = Math.min(...replicas);
    return first <= workload.clients
      ? []
      : [` No client stands in ${name}: set “clients” to ${first} or more, and c${first} does.`];
  });
  return words.join("");
}

function reembedProblem(state: World, { clients }: Extract<Command, { kind: "reembed" }>): Problem {
  if (clients.length === 0) {
    return problem("clients", `Name at least one client that changes to the other model.${clientlessWords(state)}`);
  }
  for (const client of clients) {
    if (!isClient(client)) return problem("clients", `${nameOf(client)} is not a client.`);
    const unknown = memberProblem(state, "clients", client);
    if (unknown !== undefined) return unknown;
    if (state.workload.secondModel.includes(client)) {
      return problem("clients", `${nameOf(client)} uses the second embedding model already.`);
    }
  }
  return undefined;
}

function searchProblem(state: World, { client, values, missing }: Extract<Command, { kind: "search" }>): Problem {
  if (missing !== undefined) return missingProblem(missing);
  const wrong = enteredProblem(state, values);
  return memberProblem(state, "client", client) ?? (wrong === undefined ? undefined : problem("vector", wrong));
}

function indexedProblem(state: World, { index }: Extract<Command, { kind: "setSearchIndex" }>): Problem {
  if (index === undefined || index.replicas === "all") return undefined;
  return index.replicas.map((id) => memberProblem(state, "replicas", id)).find((wrong) => wrong !== undefined);
}

function haveChanged({ group }: World): boolean {
  return group !== undefined && (group.committed !== undefined || group.orders.some(({ kind }) => kind === "members"));
}

/** The reason why `command` cannot be carried out, either in any run like this one or only now; undefined if it can. */
export function commandProblem(state: World, command: Command): Problem {
  const config = state.group === undefined ? state.config : { ...state.config, cluster: clusterNow(state) };
  return impossibleProblem(config, command) ?? momentaryProblem(state, command);
}

function momentaryProblem(state: World, command: Command): Problem {
  if (isFault(command)) return faultProblem(state, command);
  switch (command.kind) {
    case "message":
      return flightProblem(state, command);
    case "partition":
      return partitionProblem(state, command.groups);
    case "cut":
    case "restore":
    case "setLink":
      return linkProblem(state, command.from, command.to);
    case "write":
      return isClient(command.client)
        ? (memberProblem(state, "client", command.client) ??
            (command.to === undefined ? undefined : memberProblem(state, "to", command.to)) ??
            draftProblem(state, command.draft))
        : problem("client", `${nameOf(command.client)} is not a client.`);
    case "search":
      return searchProblem(state, command);
    case "retry":
      return retryProblem(state, command.requestId);
    case "reembed":
      return reembedProblem(state, command);
    case "addReplica":
    case "changeMembers":
    case "restartAll":
    case "cancelOrder":
      return orderProblem(state, command);
    case "setLeaderless":
      return command.settings.quorumOf === "region" && haveChanged(state)
        ? problem("quorumOf", "Quorums count the replicas of all regions once members have changed.")
        : undefined;
    case "setMembership":
      return state.group === undefined || command.changeCounts === (state.config.cluster.changeCounts ?? "written")
        ? undefined
        : problem(
            "changeCounts",
            "The way in which a change counts is fixed from the first order on. Begin a new run.",
          );
    case "setSearchIndex":
      return indexedProblem(state, command);
    default:
      return undefined;
  }
}
