/** Writes the one-sentence summary of a comparison: which configuration won, on which metrics, and at what cost. */

import { capitalize, formatCount, formatList } from "../base/formatText.ts";
import type { ComparedSettings } from "../model/protocol/comparison.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../model/protocol/config.ts";
import { acknowledgesOnMajority } from "../model/protocol/quorumRules.ts";
import {
  compareWithBest,
  type DataLossRisk,
  formatMetricShare,
  LOST_WRITES_METRIC,
  type MetricDifference,
  minSeedsForSignificance,
  RANKING_METRICS,
  type RankingMetric,
  type RunOutcome,
  type RunRanking,
  rankRuns,
  type ScoredRun,
  scoreRuns,
} from "./runRanking.ts";

/** The name of a run for the sentence, in quotes when it contains commas, semicolons or brackets. */
function nameOf({ name }: RunOutcome): string {
  return /[,;()]/.test(name) ? `“${name}”` : name;
}

/** Number of runs up to which the sentence names each of them. */
const MAX_NAMED_RUNS = 6;

function namesOf(runs: readonly RunOutcome[]): string {
  return runs.length > MAX_NAMED_RUNS ? `the ${formatCount(runs.length)} settings` : formatList(runs.map(nameOf));
}

/** The range of the runs' values in words: "61.0 ms to 63.1 ms", or only "63.1 ms" when they are equal. */
function formatRange(weighed: readonly ScoredRun[], { words }: RankingMetric): string {
  const values = weighed.map(({ value }) => value);
  const [low, high] = [words(Math.min(...values)), words(Math.max(...values))];
  return low === high ? low : `${low} to ${high}`;
}

/** The number of seeds with which a run lost acknowledged writes, as in " in 4"; empty for other measures. */
function formatLossSeeds({ run: { seeds = [], lost } }: ScoredRun, weight: RankingMetric): string {
  if (weight !== LOST_WRITES_METRIC || lost === 0 || seeds.length === 0) return "";
  return ` in ${formatCount(seeds.filter((seed) => seed.lost > 0).length)}`;
}

function seedCount(seeds: number): string {
  return `${formatCount(seeds)} ${seeds === 1 ? "seed" : "seeds"}`;
}

/** The value of a run that is behind, and how often: "quorum 49.0 ms, worse in 18 of 20 seeds and better in 1". */
function describeRival(weighed: ScoredRun, weight: RankingMetric): string {
  const { run, value, tally } = weighed;
  const told = `${nameOf(run)} ${weight.words(value)}${formatLossSeeds(weighed, weight)}`;
  if (tally === undefined) return told;
  const better = tally.better === 0 ? "" : ` and better in ${formatCount(tally.better)}`;
  return `${told}, worse in ${formatCount(tally.worse)} of ${seedCount(run.seeds?.length ?? 1)}${better}`;
}

/** The part of the sentence on one measure: the result of the best runs, with other runs' results in brackets. */
function describeMetric(best: readonly ScoredRun[], others: readonly ScoredRun[], weight: RankingMetric): string {
  const [only, ...more] = best;
  const seeds = only === undefined || more.length > 0 ? "" : formatLossSeeds(only, weight);
  const own = `${weight.claim(formatRange(best, weight))}${seeds === "" ? "" : `${seeds} of ${seedCount(only?.run.seeds?.length ?? 1)}`}`;
  const named = others.map((other) => describeRival(other, weight));
  const many = `${formatCount(others.length)} others ${formatRange(others, weight)}`;
  const separator = others.some(({ tally }) => tally !== undefined) ? "; " : ", ";
  return `${own} (${others.length > MAX_NAMED_RUNS ? many : named.join(separator)})`;
}

/** The runs among `others` that are better in one measure than each of `some`, and those that are worse. */
function splitByMetric(
  some: readonly RunOutcome[],
  others: readonly RunOutcome[],
  weight: RankingMetric,
  { length }: readonly RunOutcome[],
) {
  const own = scoreRuns(some, weight);
  const isBehind = (one: ScoredRun, other: ScoredRun) =>
    compareWithBest(other, [one], weight, length).behind.length > 0;
  const theirs = own.length < some.length ? [] : scoreRuns(others, weight);
  return {
    own,
    better: theirs.filter((other) => own.every((one) => isBehind(one, other))),
    worse: theirs.filter((other) => own.every((one) => isBehind(other, one))),
  };
}

/**
 * Describes metrics that did not decide the ranking: where the winners are worse, and where they are also faster. Lost
 * writes are handled separately, because a run that acknowledges nothing also loses nothing.
 */
function describeTradeOffs({ ahead, reasons }: RunRanking, runs: readonly RunOutcome[]) {
  const others = runs.filter((run) => !ahead.includes(run));
  const untold = RANKING_METRICS.filter(
    (weight) => weight !== LOST_WRITES_METRIC && reasons.every((reason) => reason.weight !== weight),
  );
  const compared = untold.map((weight) => ({ weight, ...splitByMetric(ahead, others, weight, runs) }));
  return {
    gains: compared.flatMap(({ weight, own, better, worse }) =>
      weight.isCost && better.length === 0 && worse.length > 0 ? [describeMetric(own, worse, weight)] : [],
    ),
    prices: compared.flatMap(({ weight, own, better }) =>
      better.length > 0 ? [describeMetric(own, better, weight)] : [],
    ),
  };
}

/** Describes which runs are fastest when there is no overall winner. */
function describeFastest(runs: readonly RunOutcome[]): readonly string[] {
  const claims = new Map<string, string[]>();
  for (const weight of RANKING_METRICS.filter(({ isCost }) => isCost)) {
    const [best, ...others] = scoreRuns(runs, weight).toSorted((a, b) => a.value - b.value);
    if (best === undefined) continue;
    const rest = others.map(({ run }) => run);
    const { worse } = splitByMetric([best.run], rest, weight, runs);
    if (worse.length === 0) continue;
    const name = nameOf(best.run);
    claims.set(name, [...(claims.get(name) ?? []), describeMetric([best], worse, weight)]);
  }
  return [...claims].map(([name, own]) => `${name} is faster, with ${own.join(", ")}`);
}

/**
 * Returns the single failure that can lose acknowledged writes, if any. Losing the leader is enough when the write
 * quorum is below a majority. A leaderless cluster never rolls back, but with W = 1 a write is lost with its disk.
 */
export function dataLossRisk(settings: ComparedSettings, cluster: ClusterConfig): DataLossRisk {
  return RISKS[kindOfCluster(settings)](settings, cluster);
}

const RISKS: Readonly<Record<ClusterKind, typeof dataLossRisk>> = {
  led: (settings, cluster) => (acknowledgesOnMajority({ ...cluster, ...settings }) ? undefined : "leader"),
  leaderless: ({ writeQuorum }, { replicaCount }) => (writeQuorum === 1 && replicaCount > 1 ? "disk" : undefined),
};

function describeRisks(ahead: readonly RunOutcome[]): readonly string[] {
  const words = (culprit: string, risk: DataLossRisk) => {
    const runs = ahead.filter((run) => run.lost === 0 && run.risk === risk);
    return runs.length === 0
      ? []
      : [`${culprit} can still lose writes acknowledged under ${formatList(runs.map(nameOf))}`];
  };
  return [...words("a leader crash", "leader"), ...words("a disk failure", "disk")];
}

/** A single search that missed at least this share of the true neighbours is worth a warning. */
const MISSED_SHARE_WARNING_THRESHOLD = 0.5;

/** Describes weaknesses of the winners: lost writes, and individual searches with poor recall. */
function describeCaveats({ ahead, reasons, doubts }: RunRanking): readonly string[] {
  const isTold = [...reasons, ...doubts].some(({ weight }) => weight === LOST_WRITES_METRIC);
  const lost = scoreRuns(ahead, LOST_WRITES_METRIC).filter(({ value }) => value > 0);
  const range = formatRange(lost, LOST_WRITES_METRIC);
  const missed = ahead.filter(({ mostMissed }) => (mostMissed ?? 0) >= MISSED_SHARE_WARNING_THRESHOLD);
  const most = Math.max(...missed.map(({ mostMissed }) => mostMissed ?? 0));
  return [
    ...(isTold || lost.length === 0
      ? []
      : [
          `${namesOf(lost.map(({ run }) => run))}${lost.length === 1 ? "" : " each"} lost ${range} acknowledged ${range === "1" ? "write" : "writes"}`,
        ]),
    ...(missed.length === 0
      ? []
      : [`a search with ${namesOf(missed)} missed ${formatMetricShare(most)} of the true neighbours`]),
  ];
}

/** Describes a difference that is not statistically significant, and the minimum number of seeds needed. */
function describeInconclusive({ weight, best, behind }: MetricDifference, runs: readonly RunOutcome[]): string {
  const rivals = namesOf(behind.map(({ run }) => run));
  const fewest = minSeedsForSignificance(runs.length);
  const more = (best.run.seeds?.length ?? 0) < fewest ? `; use at least ${seedCount(fewest)}` : "";
  return `too few seeds to tell whether ${nameOf(best.run)} is better than ${rivals}, with ${describeMetric([best], behind, weight)}${more}`;
}

/** The concluding sentence of a comparison of runs. `where` names the measured time span, as in "in this span". */
export function summarizeComparison(runs: readonly RunOutcome[], where: string): string {
  const found = rankRuns(runs);
  const { ahead, reasons, doubts } = found;
  const doubted = doubts.slice(0, 1).map((doubt) => describeInconclusive(doubt, runs));
  const end = [...describeCaveats(found), ...describeRisks(ahead)];
  if (reasons.length > 0) {
    const { gains, prices } = describeTradeOffs(found, runs);
    const by = reasons.map(({ weight, behind }) => describeMetric(scoreRuns(ahead, weight), behind, weight));
    const faster = gains.length === 0 ? [] : [`faster: ${gains.join(", ")}`];
    const price = prices.length === 0 ? [] : [`the trade-off is ${formatList(prices)}`];
    const verdict = `${namesOf(ahead)} ${ahead.length === 1 ? "comes" : "come"} out ahead ${where}, with ${by.join(", ")}`;
    return `${[verdict, ...faster, ...price, ...doubted, ...end].join("; ")}.`;
  }
  const [verdict = `No significant difference between ${namesOf(ahead)} ${where}`] = doubted;
  return `${[capitalize(verdict), ...describeFastest(runs), ...end].join("; ")}.`;
}
