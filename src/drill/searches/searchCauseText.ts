/** Says why a run's searches failed or were wrong, with the names of the database's own settings. */

import { capitalize } from "../../base/formatText.ts";
import { toSeconds, ZERO } from "../../base/units.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { leaderlessConfigOf, onlyLeaderAnswers } from "../../model/protocol/config/effectiveConfig.ts";
import { shardName } from "../../model/protocol/shards/shards.ts";
import { stateReason, type TrialExplanation } from "../causeText.ts";
import type { Reason } from "../causeWording.ts";
import { configOfSetup } from "../clusterSetup.ts";
import type { DrillColumn, FailureTrial } from "../drillTypes.ts";
import { presetOfSetup } from "../setupChanges.ts";
import { listFindings, toRanges } from "./cellSearches.ts";
import type { SearchEnding, SearchOutageCause, WrongAnswerCause } from "./searchTypes.ts";

/** Each follows the length of the outage. */
export const OUTAGE_REMARKS: Readonly<Record<SearchOutageCause, string>> = {
  noLeader: "without a working leader",
  tooFewReplicas: "with too few replicas",
  noneInSync: "without a replica in sync",
  silentReplica: "while a client waits for a failed replica",
  startingReplica: "while a replica waits for the metadata’s leader",
  stuckConnection: "while a client stays with the former leader",
  slowAnswers: "because answers come too late",
};

const OUTAGE_REASONS: Readonly<Record<SearchOutageCause, (config: RunConfig) => Reason>> = {
  noLeader: ({ cluster }) => ({
    clause: `the clients could reach no working leader, and ${onlyLeaderAnswers(cluster.readPolicy) ? "only the leader answers their searches" : "their searches depend on one"}`,
    options: ["cluster.readPolicy"],
  }),
  tooFewReplicas: ({ cluster, shards }) => ({
    clause:
      cluster.replicaCount === 1
        ? `the only copy of ${shards ? "some shard" : "the data"} was unavailable, so nothing could answer for it`
        : `the clients could not reach enough running replicas${shards ? " of some shard" : ""} to answer a search`,
    options: ["cluster.replicas"],
  }),
  noneInSync: () => ({ clause: "the remaining replicas were not in sync, so they refused searches" }),
  silentReplica: () => ({
    clause: "a client’s searches waited for a failed replica, although another replica could have answered",
  }),
  startingReplica: () => ({
    clause:
      "a replica could not finish starting without the metadata’s leader, and failed the searches that reached it",
  }),
  stuckConnection: () => ({
    clause: "there was a working leader, but a client kept sending its searches to the former leader",
    options: ["cluster.controller.client"],
  }),
  slowAnswers: ({ workload }) => ({
    clause: `every replica was running, but some searches got no complete answer within ${toSeconds(workload.clientTimeout)} s`,
  }),
};

/** Each follows the name of a replica or a machine. */
const WRONG_ANSWER_CLAUSES: Readonly<Record<Exclude<WrongAnswerCause, "omittedShard">, string>> = {
  cutOff: "was cut off from new writes, but kept answering searches",
  missedWrites: "missed some writes, and answered searches without them",
  emptyDisk: "returned with an empty disk, and answered searches without its data",
  awaitsLeader: "answered searches while it had no leader from which to learn of the newest writes",
  formerLeader: "still believed that it led, and answered searches without its successor’s writes",
};

function describeRepairDelay(cluster: RunConfig["cluster"]): string {
  const { repairDelay } = leaderlessConfigOf(cluster);
  return repairDelay ? `, skipping the writes of the last ${toSeconds(repairDelay)} s` : "";
}

const ENDING_REASONS: Readonly<Record<SearchEnding, (config: RunConfig) => Reason>> = {
  log: () => ({ clause: "the leader’s log then ended the difference" }),
  demotion: () => ({ clause: "the difference ended when the former leader stepped down" }),
  hints: ({ cluster }) => {
    const { hintInterval } = leaderlessConfigOf(cluster);
    const rounds = hintInterval ? `, which are sent only every ${toSeconds(hintInterval)} s` : "";
    return {
      clause: `other replicas then delivered the writes that they had kept as hints${rounds}`,
      options: ["cluster.leaderless.hintedHandoff"],
    };
  },
  antiEntropy: ({ cluster }) => ({
    clause: `the difference lasted until a background repair, which each replica starts every ${toSeconds(leaderlessConfigOf(cluster).antiEntropyInterval)} s${describeRepairDelay(cluster)}`,
    options: ["cluster.leaderless.antiEntropy"],
  }),
  overwritten: () => ({
    clause: "the difference ended only because later requests happened to concern the same items",
  }),
  shardReturned: () => ({
    clause: "the answers were complete again once a replica of the shard was back",
    options: ["cluster.replicas"],
  }),
  repairOff: () => ({
    clause: "nothing copies the missing data, because background repair is off",
    options: ["cluster.leaderless.antiEntropy"],
  }),
  hintsLost: () => ({
    clause: "no hint was left for some writes, so you must run a repair yourself, because background repair is off",
    options: ["cluster.leaderless.antiEntropy"],
  }),
  allCopiesGone: () => ({ clause: "no replica that takes searches has the right data any more" }),
  manualRepair: () => ({
    clause: "the simulated replicas repair themselves, but real ones may differ until you step in",
  }),
  repairTooSlow: ({ cluster }) => {
    const clause = "the replicas still differed five minutes after the fault had ended";
    if (hasLeader(cluster)) return { clause };
    const interval = toSeconds(leaderlessConfigOf(cluster).antiEntropyInterval);
    return {
      clause: `${clause}, with a background repair every ${interval} s${describeRepairDelay(cluster)}`,
      options: ["cluster.leaderless.antiEntropyInterval"],
    };
  },
};

function describeWrongAnswers(
  { searches: { causes, example }, initialItems }: FailureTrial,
  { shards }: RunConfig,
): string {
  if (causes.wrong === undefined || example === undefined)
    return "the replicas gave different answers, because only some had writes that were unacknowledged or later lost";
  if (causes.wrong === "omittedShard") {
    const endingNote = causes.ending === "shardReturned" ? "" : "; afterwards, some replicas lacked writes";
    return `after ${toSeconds(shards?.omitAfter ?? ZERO)} s without a reachable replica of shard ${shardName(example.shard)}, searches left that shard out and reported no error${endingNote}`;
  }
  const hasLostData = initialItems.lost > 0 && causes.wrong !== "emptyDisk";
  const clause = hasLostData ? "lost its data, and answered searches without it" : WRONG_ANSWER_CLAUSES[causes.wrong];
  return `the ${shards ? "machine" : "replica"} ${example.member} ${clause}`;
}

function listReasons(trial: FailureTrial, config: RunConfig): readonly Reason[] {
  const { outage, ending } = trial.searches.causes;
  const finding = listFindings(toRanges(trial.searches))[0]?.finding;
  if (outage && (finding === "fails" || finding === "failsUntilRepair" || finding === "neverResumes"))
    return [OUTAGE_REASONS[outage](config)];
  if (ending && finding === "realDiffer") return [ENDING_REASONS[ending](config)];
  return ending ? [{ clause: describeWrongAnswers(trial, config) }, ENDING_REASONS[ending](config)] : [];
}

/** The cause of the run's worst finding on searches, and the options that it blames. */
export function blameSearches(
  trial: FailureTrial,
  { setup, testedSetup }: DrillColumn,
): Pick<TrialExplanation, "cause" | "blamed"> {
  const sentences = listReasons(trial, configOfSetup(testedSetup)).map((reason) =>
    stateReason("searches", reason, presetOfSetup(setup)),
  );
  return {
    cause: sentences.map(({ text }) => `${capitalize(text)}.`).join(" ") || undefined,
    blamed: sentences.flatMap(({ blamed }) => blamed),
  };
}

export function explainSearches(trial: FailureTrial, column: DrillColumn): string | undefined {
  return blameSearches(trial, column).cause;
}
