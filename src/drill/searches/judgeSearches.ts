/** Turns the records of a run into the drill's verdict on searches. It does not matter whether they are simulated or real. */
import { groupBy } from "../../base/groupBy.ts";
import { type Micros, micros, seconds, toSeconds } from "../../base/units.ts";
import type { SearchRecords } from "../../model/protocol/search/searchRecords.ts";
import { listMemberSpans, servesOthers } from "./memberSpans.ts";
import { judgeSearchOutage } from "./searchOutage.ts";
import type { SearchConditions, SearchVerdict } from "./searchTypes.ts";
import {
  countWrongItems,
  doReplicasDiffer,
  listWrongAnswers,
  pickExample,
  pickLargest,
  sumFlaws,
  type WrongAnswer,
} from "./wrongAnswers.ts";

/** 1 s plus the refresh interval, because a replica that has caught up still waits for its next refresh. */
export function findShortestStretch(grace: Micros): Micros {
  return micros(Math.max(0, grace - seconds(1)));
}

/** Clears the stretches of fewer than `length` flags. */
function dropBriefStretches(flags: readonly boolean[], length: number): readonly boolean[] {
  const keptFlags = [...flags];
  let start = 0;
  for (let end = 0; end <= flags.length; end += 1) {
    if (flags[end]) continue;
    if (end - start < length) keptFlags.fill(false, start, end);
    start = end + 1;
  }
  return keptFlags;
}

/** The worst answer that a search can get combines the worst replica of each shard. */
function combineWorstReplicas(answers: readonly WrongAnswer[]): readonly WrongAnswer[] {
  return groupBy(answers, ({ shard }) => String(shard)).flatMap((shardAnswers) => pickWorst(shardAnswers) ?? []);
}

/** The sides of a partition omit different shards, so only the omissions of one client add up. */
function splitByClient(
  answers: readonly WrongAnswer[],
  clients: readonly string[],
): readonly (readonly WrongAnswer[])[] {
  if (!answers.some(({ isOmitted }) => isOmitted)) return [answers];
  return clients.map((client) =>
    answers.filter(({ isOmitted, from }) => !isOmitted || !from.cutOffFrom.includes(client)),
  );
}

/** An omission lacks many items, but must not hide damage that remains, or that reaches more than isolated clients. */
function findWorstAnswer(
  wrongAnswersByProbe: readonly (readonly WrongAnswer[])[],
  { clients, isolatedClients }: SearchConditions,
  reachesOthers: boolean,
): readonly WrongAnswer[] {
  const countedClients = reachesOthers ? clients.filter((client) => !isolatedClients.includes(client)) : clients;
  const candidates = wrongAnswersByProbe.at(-1)?.some(({ isOmitted }) => !isOmitted)
    ? wrongAnswersByProbe.map((answers) => answers.filter(({ isOmitted }) => !isOmitted))
    : wrongAnswersByProbe.flatMap((answers) => splitByClient(answers, countedClients));
  return pickLargest(candidates.map(combineWorstReplicas), countWrongItems) ?? [];
}

function pickWorst(answers: readonly WrongAnswer[]): WrongAnswer | undefined {
  return pickLargest(answers, (answer) => countWrongItems([answer]));
}

/** Whatever is still wrong in the last probe counts as endless, so the probes must go on for as long as it can change. */
export function judgeSearches(records: SearchRecords, conditions: SearchConditions): SearchVerdict {
  const { probes, probeInterval, items, searches } = records;
  const { grace, repairAt } = conditions;
  const keepLasting = (flags: readonly boolean[]): readonly boolean[] =>
    dropBriefStretches(flags, findShortestStretch(grace) / probeInterval);
  const answersByProbe = probes.map((probe) => listWrongAnswers(records, probe, grace));
  const isWrong = keepLasting(answersByProbe.map(({ length }) => length > 0));
  const wrongAnswersByProbe = answersByProbe.map((answers, index) => (isWrong[index] ? answers : []));
  const reachesOthers = keepLasting(
    wrongAnswersByProbe.map((answers) => answers.some(({ from }) => servesOthers(from, conditions))),
  );
  const worstAnswers = findWorstAnswer(wrongAnswersByProbe, conditions, reachesOthers.includes(true));
  const onlyIsolated = worstAnswers.length > 0 && !reachesOthers.includes(true);
  // The worst moment can come just after the repair, when it no longer shows the isolation.
  const worstPart = pickWorst(
    onlyIsolated ? wrongAnswersByProbe.flat().filter(({ from }) => !servesOthers(from, conditions)) : worstAnswers,
  );
  // No single replica shows an omission, so its example is from its end, by when the clients have got such answers.
  const shownAnswer = worstPart?.isOmitted
    ? wrongAnswersByProbe.flat().findLast(({ isOmitted, shard }) => isOmitted && shard === worstPart.shard)
    : worstPart;
  const differs = keepLasting(probes.map((probe) => probe.at > repairAt && doReplicasDiffer(records, probe, grace)));
  const lastDiffering = probes[differs.lastIndexOf(true)];
  const agreedAt = lastDiffering === undefined ? repairAt : lastDiffering.at + probeInterval / 2;
  return {
    ...judgeSearchOutage(searches, conditions),
    wrongSeconds: isWrong.at(-1) ? null : toSeconds(micros(isWrong.filter(Boolean).length * probeInterval)),
    agreementSeconds: differs.at(-1) ? null : toSeconds(micros(agreedAt - repairAt)),
    worstAnswer: sumFlaws(worstAnswers, items.flat(), grace),
    onlyIsolated,
    graceSeconds: toSeconds(grace),
    spans: listMemberSpans(records, wrongAnswersByProbe, conditions),
    ...(shownAnswer && { example: pickExample(shownAnswer, grace) }),
  };
}
