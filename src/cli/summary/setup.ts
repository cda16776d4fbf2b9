/** The part of a summary that restates the scenario: its cluster, workload and actions. */

import { formatList } from "../../base/formatText.ts";
import { parseDuration } from "../../data/formats/duration.ts";
import type { EncodedAction } from "../../data/scenarios/actions/actionSchema.ts";
import { hasController, hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import type { FoundScenario } from "../findScenario.ts";
import { abbreviateText } from "../histories/abbreviate.ts";
import type { LabelledText } from "../textLayout.ts";
import { countOfNoun } from "./quantities.ts";

const MAX_ACTIONS = 6;
const MAX_ACTION_CHARACTERS = 80;

function describeCluster({ cluster, shards }: RunConfig): string {
  const { mode, writeQuorum, readQuorum } = cluster;
  const replicas = countOfNoun(cluster.replicaCount, "replica");
  const zones = shards?.zones === undefined ? "" : ` in ${countOfNoun(shards.zones.length, "zone")}`;
  const size =
    shards === undefined
      ? replicas
      : `${countOfNoun(shards.count, "shard")} of ${replicas} on ${countOfNoun(shards.machines, "machine")}${zones}`;
  const quorumKind = cluster.leaderless?.sloppyQuorum ? "sloppy" : "strict";
  const standIns = cluster.standIns ? `, ${countOfNoun(cluster.standIns, "stand-in")}, ${quorumKind} quorum` : "";
  if (!hasLeader(cluster)) return `${size}, leaderless (W=${writeQuorum}, R=${readQuorum})${standIns}`;
  const controller = hasController(cluster) ? " with a controller" : "";
  return `${size}${controller}, ${mode === "quorum" ? `write quorum ${writeQuorum}` : mode}, read policy "${cluster.readPolicy}"`;
}

function describeWorkload({ workload }: RunConfig): string {
  const rates = [
    ...(workload.writesPerSecond > 0 ? [`${countOfNoun(workload.writesPerSecond, "write")}/s`] : []),
    ...(workload.readsPerSecond > 0 ? [`${countOfNoun(workload.readsPerSecond, "read")}/s`] : []),
    ...(workload.searchesPerSecond > 0 ? [`${countOfNoun(workload.searchesPerSecond, "search", "searches")}/s`] : []),
  ];
  return `${countOfNoun(workload.clients, "client")}, ${formatList(rates) || "no background traffic"}`;
}

/** Uses the file's own words, so that the reader can find the action there: "at 5s: crash (zone a)". */
function describeAction({ at, every, do: verb, ...options }: EncodedAction): string {
  const timing = [...(at === undefined ? [] : [`at ${at}`]), ...(every === undefined ? [] : [`every ${every}`])];
  const details = Object.entries(options)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name} ${JSON.stringify(value).replaceAll('"', "")}`);
  const description = details.length === 0 ? verb : `${verb} (${details.join(", ")})`;
  return abbreviateText(`${timing.join(", ")}: ${description}`, MAX_ACTION_CHARACTERS);
}

function describeActions({ actions, commands, until }: FoundScenario): readonly string[] {
  const startOf = ({ at, every }: EncodedAction): number => parseDuration(at ?? every ?? "0s");
  const includesEnd = commands.at(-1)?.at === until;
  const dueActions = actions
    .filter((action) => startOf(action) < until || (includesEnd && startOf(action) === until))
    .toSorted((a, b) => startOf(a) - startOf(b));
  if (dueActions.length === 0) return ["none"];
  if (dueActions.length <= MAX_ACTIONS) return dueActions.map(describeAction);
  const shownActions = dueActions.slice(0, MAX_ACTIONS - 1).map(describeAction);
  return [...shownActions, `and ${countOfNoun(dueActions.length - shownActions.length, "more action")}`];
}

/** The settings at the start of the run, and the actions that were due before it ended. */
export function summarizeSetup(scenario: FoundScenario): readonly LabelledText[] {
  return [
    ["Cluster", [describeCluster(scenario.config)]],
    ["Workload", [describeWorkload(scenario.config)]],
    ["Actions", describeActions(scenario)],
  ];
}
