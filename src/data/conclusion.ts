/** The concluding sentence of a comparison: who came out ahead, by which numbers, and what they are worse at. */
import { majorityOf } from "../base/ids.ts";
import { count, list, withCapital } from "../base/wording.ts";
import type { ComparedSettings } from "../model/protocol/comparison.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../model/protocol/config.ts";
import { requiredCopies } from "../model/protocol/inForce.ts";
import {
  type ComparedWeight,
  type Contest,
  contest,
  type Difference,
  fewestSeeds,
  LOSSES,
  placed,
  type Risk,
  type RunOutcome,
  shareWords,
  WEIGHTS,
  type Weighed,
  weigh,
} from "./weighing.ts";

/** The name of a run for the sentence, in quotes when it contains commas, semicolons or brackets. */
function nameOf({ name }: RunOutcome): string {
  return /[,;()]/.test(name) ? `“${name}”` : name;
}

/** Number of runs up to which the sentence names each of them. */
const MOST_NAMED = 6;

function namesOf(runs: readonly RunOutcome[]): string {
  return runs.length > MOST_NAMED ? `the ${count(runs.length)} settings` : list(runs.map(nameOf));
}

/** The range of the runs' values in words: "61.0 ms to 63.1 ms", or only "63.1 ms" when they are equal. */
function rangeWords(weighed: readonly Weighed[], { words }: ComparedWeight): string {
  const values = weighed.map(({ value }) => value);
  const [low, high] = [words(Math.min(...values)), words(Math.max(...values))];
  return low === high ? low : `${low} to ${high}`;
}

/** The number of seeds with which a run lost acknowledged writes, as in " in 4"; empty for other measures. */
function seedsOf({ run: { seeds = [], lost } }: Weighed, weight: ComparedWeight): string {
  if (weight !== LOSSES || lost === 0 || seeds.length === 0) return "";
  return ` in ${count(seeds.filter((seed) => seed.lost > 0).length)}`;
}

function seedCount(seeds: number): string {
  return `${count(seeds)} ${seeds === 1 ? "seed" : "seeds"}`;
}

/** The value of a run that is behind, and how often: "quorum 49.0 ms, worse in 18 of 20 seeds and better in 1". */
function rivalWords(weighed: Weighed, weight: ComparedWeight): string {
  const { run, value, tally } = weighed;
  const told = `${nameOf(run)} ${weight.words(value)}${seedsOf(weighed, weight)}`;
  if (tally === undefined) return told;
  const better = tally.better === 0 ? "" : ` and better in ${count(tally.better)}`;
  return `${told}, worse in ${count(tally.worse)} of ${seedCount(run.seeds?.length ?? 1)}${better}`;
}

/** The part of the sentence on one measure: the result of the best runs, with those of other runs in brackets. */
function claimWords(best: readonly Weighed[], others: readonly Weighed[], weight: ComparedWeight): string {
  const [only, ...more] = best;
  const seeds = only === undefined || more.length > 0 ? "" : seedsOf(only, weight);
  const own = `${weight.claim(rangeWords(best, weight))}${seeds === "" ? "" : `${seeds} of ${seedCount(only?.run.seeds?.length ?? 1)}`}`;
  const named = others.map((other) => rivalWords(other, weight));
  const many = `${count(others.length)} others ${rangeWords(others, weight)}`;
  const separator = others.some(({ tally }) => tally !== undefined) ? "; " : ", ";
  return `${own} (${others.length > MOST_NAMED ? many : named.join(separator)})`;
}

/** The runs among `others` that are better in one measure than each of `some`, and those that are worse. */
function against(
  some: readonly RunOutcome[],
  others: readonly RunOutcome[],
  weight: ComparedWeight,
  { length }: readonly RunOutcome[],
) {
  const own = weigh(some, weight);
  const isBehind = (one: Weighed, other: Weighed) => placed(other, [one], weight, length).behind.length > 0;
  const theirs = own.length < some.length ? [] : weigh(others, weight);
  return {
    own,
    better: theirs.filter((other) => own.every((one) => isBehind(one, other))),
    worse: theirs.filter((other) => own.every((one) => isBehind(other, one))),
  };
}

/**
 * Claims that no reason tells: measures in which other runs are better than those ahead, and of the remaining speeds
 * those in which others are worse. Losses have their own words: who acknowledges nothing loses nothing either.
 */
function sides({ ahead, reasons }: Contest, runs: readonly RunOutcome[]) {
  const others = runs.filter((run) => !ahead.includes(run));
  const untold = WEIGHTS.filter((weight) => weight !== LOSSES && reasons.every((reason) => reason.weight !== weight));
  const compared = untold.map((weight) => ({ weight, ...against(ahead, others, weight, runs) }));
  return {
    gains: compared.flatMap(({ weight, own, better, worse }) =>
      weight.isCost && better.length === 0 && worse.length > 0 ? [claimWords(own, worse, weight)] : [],
    ),
    prices: compared.flatMap(({ weight, own, better }) => (better.length > 0 ? [claimWords(own, better, weight)] : [])),
  };
}

/** The fastest of runs of which none is ahead, each with the claims about its speed. */
function speeds(runs: readonly RunOutcome[]): readonly string[] {
  const claims = new Map<string, string[]>();
  for (const weight of WEIGHTS.filter(({ isCost }) => isCost)) {
    const [best, ...others] = weigh(runs, weight).toSorted((a, b) => a.value - b.value);
    if (best === undefined) continue;
    const rest = others.map(({ run }) => run);
    const { worse } = against([best.run], rest, weight, runs);
    if (worse.length === 0) continue;
    const name = nameOf(best.run);
    claims.set(name, [...(claims.get(name) ?? []), claimWords([best], worse, weight)]);
  }
  return [...claims].map(([name, own]) => `${name} is faster, with ${own.join(", ")}`);
}

/**
 * The failure that can destroy acknowledged writes, if any. With a leader, its loss is enough if fewer copies than a
 * majority acknowledge a write. Without one nothing is rolled back, but a write with one copy is lost with its disk.
 */
export function riskOf(settings: ComparedSettings, cluster: ClusterConfig): Risk {
  return RISKS[kindOfCluster(settings)](settings, cluster);
}

const RISKS: Readonly<Record<ClusterKind, typeof riskOf>> = {
  led: (settings, cluster) => {
    const degrades = settings.mode === "synchronous" && cluster.synchronousDegrades;
    const copies = degrades ? 1 : requiredCopies({ ...cluster, ...settings });
    return copies < majorityOf(cluster.replicaCount) ? "leader" : undefined;
  },
  leaderless: ({ writeQuorum }, { replicaCount }) => (writeQuorum === 1 && replicaCount > 1 ? "disk" : undefined),
};

function risks(ahead: readonly RunOutcome[]): readonly string[] {
  const words = (culprit: string, risk: Risk) => {
    const runs = ahead.filter((run) => run.lost === 0 && run.risk === risk);
    return runs.length === 0 ? [] : [`${culprit} can still lose what ${list(runs.map(nameOf))} acknowledged`];
  };
  return [...words("a leader that dies", "leader"), ...words("a disk that is lost", "disk")];
}

/** A single search that missed at least this share of the true neighbours is worth a warning. */
const MUCH = 0.5;

/** Faults of the runs ahead that no other run avoids: lost writes, and single searches that failed. */
function blemishes({ ahead, reasons, doubts }: Contest): readonly string[] {
  const isTold = [...reasons, ...doubts].some(({ weight }) => weight === LOSSES);
  const lost = weigh(ahead, LOSSES).filter(({ value }) => value > 0);
  const range = rangeWords(lost, LOSSES);
  const missed = ahead.filter(({ mostMissed }) => (mostMissed ?? 0) >= MUCH);
  const most = Math.max(...missed.map(({ mostMissed }) => mostMissed ?? 0));
  return [
    ...(isTold || lost.length === 0
      ? []
      : [
          `${namesOf(lost.map(({ run }) => run))}${lost.length === 1 ? "" : " each"} lost ${range} acknowledged ${range === "1" ? "write" : "writes"}`,
        ]),
    ...(missed.length === 0
      ? []
      : [`a search with ${namesOf(missed)} missed ${shareWords(most)} of the true neighbours`]),
  ];
}

/** The difference that the seeds are too few to confirm, and how many it takes at least. */
function doubtWords({ weight, best, behind }: Difference, runs: readonly RunOutcome[]): string {
  const rivals = namesOf(behind.map(({ run }) => run));
  const fewest = fewestSeeds(runs.length);
  const more = (best.run.seeds?.length ?? 0) < fewest ? `; it takes at least ${seedCount(fewest)}` : "";
  return `too few seeds to tell whether ${nameOf(best.run)} is better than ${rivals}, with ${claimWords([best], behind, weight)}${more}`;
}

/** The concluding sentence of a comparison of runs. `where` names the measured time span, as in "in this span". */
export function conclusion(runs: readonly RunOutcome[], where: string): string {
  const found = contest(runs);
  const { ahead, reasons, doubts } = found;
  const doubted = doubts.slice(0, 1).map((doubt) => doubtWords(doubt, runs));
  const end = [...blemishes(found), ...risks(ahead)];
  if (reasons.length > 0) {
    const { gains, prices } = sides(found, runs);
    const by = reasons.map(({ weight, behind }) => claimWords(weigh(ahead, weight), behind, weight));
    const faster = gains.length === 0 ? [] : [`faster: ${gains.join(", ")}`];
    const price = prices.length === 0 ? [] : [`the price is ${list(prices)}`];
    const verdict = `${namesOf(ahead)} ${ahead.length === 1 ? "comes" : "come"} out ahead ${where}, with ${by.join(", ")}`;
    return `${[verdict, ...faster, ...price, ...doubted, ...end].join("; ")}.`;
  }
  const [verdict = `No difference between ${namesOf(ahead)} counts ${where}`] = doubted;
  return `${[withCapital(verdict), ...speeds(runs), ...end].join("; ")}.`;
}
