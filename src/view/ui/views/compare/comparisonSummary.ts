/** Sentences that summarise a comparison: lost writes, active faults and the overall conclusion. */

import { capitalize } from "../../../../base/formatText.ts";
import { type Address, isClient, isReplica } from "../../../../base/ids.ts";
import { type Micros, timeBetween, toMillis } from "../../../../base/units.ts";
import {
  acknowledgedNothing,
  type ComparedCase,
  type ComparisonFigures,
  computeShare,
} from "../../../../data/comparison/comparisonConcerns.ts";
import { type Conclusion, concludeComparison } from "../../../../data/comparison/comparisonSummary.ts";
import { dataLossRisk } from "../../../../data/comparison/dataLossRisk.ts";
import { findTradeOffs } from "../../../../data/comparison/tradeOffs.ts";
import type { ComparedRun, ComparisonRequest, PerColumn } from "../../../../model/protocol/comparison.ts";
import { conditionOf } from "../../../../model/protocol/controller/controllerMembers.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { countUnsuccessful } from "../../../../model/protocol/requests/requests.ts";
import { formatReplicaCount, formatWriteCount, isOrAre } from "../../../narration/storyPhrases.ts";
import { describeControllerFault } from "../../../store/controller/controllerStatusText.ts";
import { formatCount, formatList, formatNames } from "../../../store/format.ts";
import { filterVoters } from "../../../store/membership/membershipView.ts";
import { includesFault } from "./ownFaults.ts";
import type { NamedRun } from "./runNames.ts";

/** Says how many acknowledged writes each run lost. */
export function summarizeLostWrites(runs: readonly NamedRun[]): string {
  const losers = runs.filter(({ run }) => run.measures.lost > 0);
  const [first, ...otherLosers] = losers;
  if (first === undefined) return "No cluster lost an acknowledged write.";
  const losslessRuns = runs.filter((run) => !losers.includes(run));
  const [firstLossless] = losslessRuns;
  const losslessParts =
    firstLossless === undefined ? [] : [`${losslessRuns.length === 1 ? firstLossless.title : "the others"} none`];
  const counts = otherLosers.map(({ title, run }) => `${title} ${formatCount(run.measures.lost)}`);
  return `${first.title} lost ${formatWriteCount(first.run.measures.lost, "acknowledged")}${[...counts, ...losslessParts].map((part) => `, ${part}`).join("")}.`;
}

/** Alternative descriptions of a run's active fault, most specific first. Empty if there is no fault. */
function describeFaults({ groups, ...frame }: Frame): readonly string[] {
  const replicas = filterVoters(frame.replicas);
  const downIds = replicas.filter(({ alive }) => !alive).map(({ replicaId }) => replicaId);
  if (downIds.length > 0)
    return [formatNames(downIds), capitalize(formatReplicaCount(downIds.length))].map(
      (names) => `${names} ${isOrAre(downIds)} down.`,
    );
  const condition = frame.controller === undefined ? "up" : conditionOf(frame.controller);
  if (condition !== "up") return [`The controller ${describeControllerFault(condition)}.`];
  const listed = new Set(groups.flat());
  const rest = replicas.map(({ replicaId }) => replicaId).filter((id) => !listed.has(id));
  const [side = [], otherSide = [], ...furtherSides] = [...groups, rest]
    .filter((members) => replicasOf(members).length > 0)
    .sort((a, b) => replicasOf(a).length - replicasOf(b).length);
  const isolatedIds = replicasOf(side);
  if (otherSide.length === 0) return frame.controller?.connected.length === 0 ? ["The controller is isolated."] : [];
  // Name the isolated side only if there are exactly two sides and one is smaller.
  if (furtherSides.length > 0 || isolatedIds.length === replicasOf(otherSide).length) return [PARTITION_TEXT];
  const clientCount = side.filter(isClient).length;
  const clientSuffix = clientCount === 0 ? "" : clientCount === 1 ? " with a client" : " with clients";
  return [`${formatNames(isolatedIds)} ${isOrAre(isolatedIds)} isolated${clientSuffix}.`, PARTITION_TEXT];
}

const PARTITION_TEXT = "The network is partitioned.";

function replicasOf(side: readonly Address[]): readonly Address[] {
  return side.filter(isReplica);
}

/** The most exact sentence about faults that is true of all compared runs; undefined if there is nothing to say. */
export function describeSharedFault(request: ComparisonRequest, pictures: PerColumn<Frame>): string | undefined {
  const frames = pictures.filter((frame) => frame !== undefined);
  const [first = [], ...otherFaults] = frames.map(describeFaults);
  const sharedFault = first.find((text) => otherFaults.every((faults) => faults.includes(text)));
  if (sharedFault !== undefined) return sharedFault;
  if ([first, ...otherFaults].some(({ length }) => length > 0)) return "The faults differ between clusters.";
  const now = frames[0]?.virtualNow ?? request.from;
  const isRecovered =
    request.kind === "settings" &&
    request.inputs.commands.some(({ at, command }) => {
      const { kind } = command.kind === "aimed" ? command.verb : command;
      return kind === "restart" && at >= request.from && at <= now;
    });
  return isRecovered ? "All replicas are up." : undefined;
}

/** A write that had already waited this long when the comparison began is worth a note. */
const LONG_WAIT_MS = 1_000;

/** True if the run acknowledged a write that was sent well before `from`. */
function acknowledgedBacklog({ points }: ComparedRun, from: Micros): boolean {
  return points.some(
    ({ at, writeMs }) => writeMs !== null && writeMs - toMillis(timeBetween(from, at)) >= LONG_WAIT_MS,
  );
}

/** Names the runs that acknowledged writes sent well before the comparison began. Empty if none did. */
export function describeBacklogWrites(runs: readonly NamedRun[], from: Micros): string {
  const runTitles = runs.filter(({ run }) => acknowledgedBacklog(run, from)).map(({ title }) => title);
  return runTitles.length === 0
    ? ""
    : `${formatList(runTitles)} also acknowledged writes that clients had sent earlier.`;
}

/** Describes the faults and losses that the open run already has when a comparison starts at the playhead. */
export function describeStartingState(frame: Frame): readonly string[] {
  const [fault] = describeFaults(frame);
  const pastTense = fault?.replace(" is ", " was ").replace(" are ", " were ").replace(/^The /, "the ");
  return [
    ...(pastTense === undefined ? [] : [`The comparison began while ${pastTense}`]),
    ...(frame.doomedWrites > 0 ? ["Writes lost before then are not counted."] : []),
  ];
}

function toComparedCase({ title, run: { settings, voterCount, inputs, measures } }: NamedRun): ComparedCase {
  const { acknowledged, answers, lost, lostAfterTimeout, discarded, missing, recall, clients } = measures;
  const { recovered, stalledWrites, stalledReads } = measures;
  const { writes, reads, searches } = clients;
  return {
    // The name of a branch can contain punctuation, which would blur a list of names.
    name: /[,;()]/.test(title) ? `“${title}”` : title,
    ...{ acknowledged, answerCount: answers, recovered, lostAfterTimeout, discarded, missing },
    lost: lost - recovered,
    stalled: stalledWrites + stalledReads,
    failedWrites: computeShare(countUnsuccessful(writes) + stalledWrites, writes.requests),
    failedReads: computeShare(
      countUnsuccessful(reads) + countUnsuccessful(searches) + stalledReads,
      reads.requests + searches.requests,
    ),
    writeOutage: clients.longestWriteOutageSeconds,
    readOutage: Math.max(clients.longestReadOutageSeconds, clients.longestSearchOutageSeconds),
    stale: computeShare(measures.stale, answers),
    missedByReplicas: recall === null ? null : 1 - recall,
    writeP50: measures.clientWriteP50,
    writeP99: measures.clientWriteP99,
    readP50: measures.clientReadP50,
    readP99: measures.clientReadP99,
    risk: dataLossRisk(settings, { ...inputs.config.cluster, replicaCount: voterCount }),
  };
}

/** Requests from before the period count if they had an outcome in it. */
function isIdle({ run: { measures } }: NamedRun): boolean {
  const { clients, acknowledged, answers, failed, unknown, lost, discarded, missing } = measures;
  const requestCount = clients.writes.requests + clients.reads.requests + clients.searches.requests;
  return [requestCount, acknowledged, answers, failed, unknown, lost, discarded, missing].every((count) => !count);
}

/** Replaces the verdict if there are no requests, or no fault, without which the least durable mode always wins. */
export function describeMissingEvidence(runs: readonly NamedRun[], request: ComparisonRequest): string | undefined {
  if (runs.length > 0 && runs.every(isIdle))
    return "No requests were sent in this period. To get some, turn on “Other traffic” in the Write panel before you cause a failure.";
  if (includesFault(request)) return undefined;
  const subject = request.kind === "runs" ? "Neither branch has a failure" : "Your run has no failure";
  return `${subject} in this period, so this shows what replication costs, but not what it protects.`;
}

/** The conclusion about the compared runs, which agrees with the numbers in the table. */
export function concludeRuns(runs: readonly NamedRun[], request: ComparisonRequest): Conclusion {
  const doModesDiffer = new Set(runs.map(({ run }) => run.settings.mode)).size === runs.length;
  const noun = request.kind === "runs" ? "branch" : doModesDiffer ? "mode" : "configuration";
  const cases = runs.map(toComparedCase);
  const { verdict, findings } = concludeComparison(cases, { noun, scope: "in this period", isBesideTable: true });
  return { verdict: describeMissingEvidence(runs, request) ?? verdict, findings };
}

/**
 * The positions of the best runs on each measure that differs. A run that acknowledged nothing earns no mark for
 * losing nothing, nor does a run that failed many requests for the latency or freshness of the rest.
 */
export function findBestPositions(runs: readonly NamedRun[]): ReadonlyMap<keyof ComparisonFigures, readonly number[]> {
  const cases = runs.map(toComparedCase);
  return new Map(
    findTradeOffs(cases).differences.map(({ measure, bestCases, flatteredCases }) => [
      measure.key,
      bestCases
        .filter((candidate) => measure.concern !== "Durability" || !acknowledgedNothing(candidate))
        .filter((candidate) => !flatteredCases.includes(candidate))
        .map((entry) => cases.indexOf(entry)),
    ]),
  );
}

/** Answers "Who loses what?" with the lost writes, and with what a count of zero would hide. */
export function describeWhoLostWhat(runs: readonly NamedRun[]): string {
  const cases = runs.map(toComparedCase);
  const [idleCases, discardingCases] = [
    cases.filter(acknowledgedNothing),
    cases.filter(({ discarded }) => discarded > 0),
  ];
  const listNames = (list: readonly ComparedCase[]): string => formatList(list.map(({ name }) => name));
  const sentences = [summarizeLostWrites(runs)];
  const recoveringCases = cases.filter(({ recovered }) => recovered > 0);
  if (recoveringCases.length > 0) sentences.push(`${listNames(recoveringCases)} recovered lost writes from a backup.`);
  if (discardingCases.length > 0) sentences.push(`${listNames(discardingCases)} discarded writes in a restore.`);
  const outage = findTradeOffs(cases).differences.find(({ measure }) => measure.key === "writeOutage");
  if (idleCases.length > 0) sentences.push(`${listNames(idleCases)} acknowledged no writes at all.`);
  else if (outage !== undefined) {
    const { exceeds, format } = outage.measure;
    const longest = Math.max(...outage.worseCases.map(({ writeOutage }) => writeOutage));
    const worstCases = outage.worseCases.filter(({ writeOutage }) => !exceeds(longest, writeOutage));
    sentences.push(
      `${listNames(worstCases)} had a write outage of ${worstCases.length > 1 ? "up to " : ""}${format(longest)}.`,
    );
  }
  return sentences.join(" ");
}
