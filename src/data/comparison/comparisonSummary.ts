/** Writes the conclusion of a comparison: the winner if there is one, and the best cases on each concern. */
import { formatCount, formatList } from "../../base/formatText.ts";
import { type Group, groupBy } from "../../base/groupBy.ts";
import { formatMetricShare } from "../formats/metricText.ts";
import {
  acknowledgedNothing,
  answeredNothing,
  CONCERNS,
  type ComparedCase,
  type ComparisonFigures,
  type Concern,
} from "./comparisonConcerns.ts";
import {
  type Difference,
  findTradeOffs,
  isClearlyBehind,
  listUnbeaten,
  minSeedsForSignificance,
  type TradeOffs,
} from "./tradeOffs.ts";

export interface Conclusion {
  readonly verdict: string;
  /** The concerns about which there is something to say, the most important first. */
  readonly findings: readonly { readonly concern: Concern; readonly sentences: readonly string[] }[];
}

export interface ConclusionWording {
  /** What a column is, as in "case". */
  readonly noun: string;
  /** What was measured, as in "over 20 seeds". */
  readonly scope: string;
  /** True if a table beside the sentences marks the best values, so that only secondary measures need figures. */
  readonly isBesideTable?: boolean;
}

type Cases = readonly ComparedCase[];

interface Context extends ConclusionWording, TradeOffs {
  readonly cases: Cases;
  /** True if no difference can be significant. The verdict then says so once for all findings. */
  readonly lacksSeeds: boolean;
}

const MAX_NAMED_CASES = 6;
/** A single search that missed at least this share of the true neighbours is worth a warning. */
const NOTABLE_MISSED_SHARE = 0.5;

function listNames(subset: Cases): string {
  const names = subset.slice(0, MAX_NAMED_CASES).map(({ name }) => name);
  return formatList(
    subset.length > names.length ? [...names, `${formatCount(subset.length - names.length)} more`] : names,
  );
}

/** Names cases at the start of a sentence whose verb is the same in the singular and the plural. */
function nameSubject(subset: Cases, { cases, noun }: Context): string {
  return subset.length === cases.length ? `Every ${noun}` : listNames(subset);
}

/** For example "61.0 ms to 63.1 ms", or only "63.1 ms" if the values are equal. */
function formatRange(
  subset: Cases,
  key: keyof ComparisonFigures | "mostMissed" | "recovered" | "stalled",
  format: (value: number) => string,
): string {
  const values = subset.flatMap((comparedCase) => comparedCase[key] ?? []);
  const [low, high] = [format(Math.min(...values)), format(Math.max(...values))];
  return low === high ? low : `${low} to ${high}`;
}

function describeLead(
  { measure: { key, format, superlative, isSecondary }, bestCases, worseCases, uncertain }: Difference,
  context: Context,
): string {
  const leadText = bestCases.every((comparedCase) => comparedCase[key] === 0)
    ? superlative.replace("the fewest", "no")
    : superlative;
  if (context.isBesideTable && !isSecondary) return leadText;
  const ownRange = leadText === superlative ? `${formatRange(bestCases, key, format)}, ` : "";
  const rivalText = worseCases.length === 1 && context.cases.length > 2 ? ` for ${listNames(worseCases)}` : "";
  const doubtedLead = uncertain.length === worseCases.length ? "this" : `the lead over ${listNames(uncertain)}`;
  const doubtText = context.lacksSeeds || uncertain.length === 0 ? "" : `; ${doubtedLead} could be chance`;
  return `${leadText} (${ownRange}against ${formatRange(worseCases, key, format)}${rivalText}${doubtText})`;
}

/** One sentence for measures that have the same best cases. */
function describeBest(differences: Group<Difference>, context: Context): string {
  const [{ bestCases }] = differences;
  const leadTexts = differences.map((difference) => describeLead(difference, context));
  const otherCases = context.cases.filter((comparedCase) => !bestCases.includes(comparedCase));
  if (bestCases.length > MAX_NAMED_CASES && otherCases.length <= MAX_NAMED_CASES) {
    return `Apart from ${listNames(otherCases)}, all have ${formatList(leadTexts)}.`;
  }
  return `${listNames(bestCases)} ${bestCases.length === 1 ? "has" : "have"} ${formatList(leadTexts)}.`;
}

/** Qualifies a lead that was measured only on the requests that a case did not fail. */
function describeOmittedRequests(differences: readonly Difference[]): readonly string[] {
  return (["failedWrites", "failedReads"] as const).flatMap((key) => {
    const flatteredCases = [
      ...new Set(
        differences.filter(({ measure }) => measure.omits === key).flatMap((difference) => difference.flatteredCases),
      ),
    ];
    if (flatteredCases.length === 0) return [];
    const requests = key === "failedWrites" ? "writes were unsuccessful" : "reads and searches failed";
    return [
      `However, ${formatRange(flatteredCases, key, formatMetricShare)} of ${requests} with ${listNames(flatteredCases)}.`,
    ];
  });
}

/** A secondary measure is mentioned if nothing else in its concern differs, or if it is the reason why a case does not win. */
function selectMentioned({ cases, differences }: Context): readonly Difference[] {
  const primary = differences.filter(({ measure }) => !measure.isSecondary);
  const contenders = listUnbeaten(cases, primary);
  return differences.filter(
    ({ measure, worseCases }) =>
      !measure.isSecondary ||
      primary.every((otherDifference) => otherDifference.measure.concern !== measure.concern) ||
      worseCases.some((comparedCase) => contenders.includes(comparedCase)),
  );
}

/** A sentence about the cases that pass `test`, or nothing if there are none. */
function describeCases(
  context: Context,
  test: (comparedCase: ComparedCase) => boolean,
  predicate: (subset: Cases) => string,
): readonly string[] {
  const matchingCases = context.cases.filter(test);
  return matchingCases.length === 0 ? [] : [`${nameSubject(matchingCases, context)} ${predicate(matchingCases)}.`];
}

/** A loss must be reported even if it is the same in every case. */
function describeEqualLosses({ cases, noun }: Context): readonly string[] {
  return (["lost", "discarded"] as const).flatMap((key) => {
    const count = cases[0]?.[key] ?? 0;
    if (count === 0 || cases.some((comparedCase) => comparedCase[key] !== count)) return [];
    return [`Every ${noun} ${key} ${formatCount(count)} acknowledged ${count === 1 ? "write" : "writes"}.`];
  });
}

function describeLateLosses({ cases }: Context): readonly string[] {
  const casesWithLateLosses = cases.filter(({ lostAfterTimeout }) => lostAfterTimeout > 0);
  if (casesWithLateLosses.length === 0) return [];
  const counts = casesWithLateLosses
    .slice(0, MAX_NAMED_CASES)
    .map(
      ({ name, lost, recovered, lostAfterTimeout }) =>
        `${formatCount(lostAfterTimeout)} of ${formatCount(lost + recovered)} with ${name}`,
    );
  const overflowNote = casesWithLateLosses.length > counts.length ? ["more in other columns"] : [];
  return [`Some lost writes were acknowledged only after their timeout: ${formatList([...counts, ...overflowNote])}.`];
}

/** What a reader must know about a concern, whether or not the cases differ on it. */
const CAVEATS: Readonly<Partial<Record<Concern, (context: Context) => readonly string[]>>> = {
  Durability: (context) => [
    ...describeEqualLosses(context),
    ...describeCases(
      context,
      ({ recovered }) => recovered > 0,
      (subset) =>
        `also lost writes that a restore brought back (${formatRange(subset, "recovered", formatCount)}), which are not counted`,
    ),
    ...describeCases(context, acknowledgedNothing, () => "acknowledged no writes at all"),
    ...describeLateLosses(context),
    ...["leader", "disk"].flatMap((culprit) =>
      describeCases(
        context,
        ({ lost, recovered, risk }) => lost + recovered === 0 && risk === culprit,
        () => `lost nothing here, but can lose acknowledged writes if a ${culprit} fails`,
      ),
    ),
  ],
  Availability: (context) => [
    ...describeCases(
      context,
      ({ stalled }) => stalled > 0,
      (subset) =>
        `left ${formatRange(subset, "stalled", formatCount)} requests waiting at the end, which count as unsuccessful`,
    ),
    ...describeCases(context, answeredNothing, () => "answered no reads or searches at all"),
  ],
  "Answer quality": (context) =>
    describeCases(
      context,
      ({ mostMissed }) => (mostMissed ?? 0) >= NOTABLE_MISSED_SHARE,
      (subset) =>
        `missed ${formatRange(subset, "mostMissed", formatMetricShare)} of the true neighbours in the worst search`,
    ),
};

/** The verdict is often read alone, so it must not recommend unsafe settings without a warning. */
function qualifyWin(winners: Cases): string {
  if (winners.some(({ lost }) => lost > 0)) return "but still lost acknowledged writes";
  if (winners.some(({ discarded }) => discarded > 0)) return "but still discarded acknowledged writes";
  if (winners.every(acknowledgedNothing)) return "but acknowledged no writes";
  const risky = winners.filter(({ risk }) => risk !== undefined);
  if (risky.length === 0) return "and no worse on any concern";
  return `but ${risky.length < winners.length ? `${listNames(risky)} ` : ""}can lose acknowledged writes`;
}

function describeVerdict({ cases, differences, winners, noun, scope, lacksSeeds }: Context): string {
  if (winners.length > 0) {
    return `${listNames(winners)} ${winners.length === 1 ? "is" : "are"} best ${scope}, ${qualifyWin(winners)}.`;
  }
  if (differences.length === 0) return `No ${noun} is measurably better than another ${scope}.`;
  if (cases.every((comparedCase) => isClearlyBehind(comparedCase, differences)))
    return `No ${noun} is best on every concern ${scope}.`;
  const advice = ` Any difference could be chance: use at least ${minSeedsForSignificance(cases.length)} seeds.`;
  return `No ${noun} is clearly best ${scope}.${lacksSeeds ? advice : ""}`;
}

export function concludeComparison(cases: Cases, wording: ConclusionWording): Conclusion {
  const seeds = cases[0]?.figuresBySeed;
  const lacksSeeds = seeds !== undefined && seeds.length < minSeedsForSignificance(cases.length);
  const context = { ...wording, ...findTradeOffs(cases), cases, lacksSeeds };
  const mentionedDifferences = selectMentioned(context);
  const findings = CONCERNS.map((concern) => {
    const ofConcern = mentionedDifferences.filter(({ measure }) => measure.concern === concern);
    const groups = groupBy(ofConcern, ({ bestCases }) =>
      bestCases.map((comparedCase) => cases.indexOf(comparedCase)).join(),
    );
    const sentences = [
      ...groups.map((group) => describeBest(group, context)),
      ...describeOmittedRequests(ofConcern),
      ...(CAVEATS[concern]?.(context) ?? []),
    ];
    return { concern, sentences };
  });
  return { verdict: describeVerdict(context), findings: findings.filter(({ sentences }) => sentences.length > 0) };
}

/** One line of plain text for each concern. */
export function formatFindings({ findings }: Conclusion): readonly string[] {
  return findings.map(({ concern, sentences }) => `${concern}: ${sentences.join(" ")}`);
}
