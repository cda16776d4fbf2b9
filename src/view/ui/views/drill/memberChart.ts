/** Lays out the picture of which replica or machine gave wrong answers when. */
import { formatCount, plural } from "../../../../base/formatText.ts";
import { type Micros, micros, minTime, seconds, toSeconds } from "../../../../base/units.ts";
import type { TrialSearches } from "../../../../drill/drillTypes.ts";
import { describeSpan } from "../../../../drill/searches/searchText.ts";
import type { MemberSpan } from "../../../../drill/searches/searchTypes.ts";
import type { TimeSpan } from "../../../../model/protocol/requests/causes.ts";
import { type BarPart, fractionOfAxis } from "./barParts.ts";

/** A larger cluster shows only the members that fared worst. */
const MAX_ROWS = 6;
/** How many characters fit along the axis on a phone. */
const AXIS_CHARACTERS = 50;
const LABEL_PADDING_CHARACTERS = 3;
/** The axis ends at this multiple of the last change's time, so that a long wait does not squeeze the fault. */
const AXIS_STRETCH = 3;
const MIN_AXIS_LENGTH = seconds(10);
const MAX_TICKS = 5;
const TICK_STEPS_SECONDS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1_800];

type ChartedRun = Pick<TrialSearches, "spans" | "faultAt" | "repairAt" | "endsAt" | "wrongSeconds">;

interface MemberRow {
  readonly title: string;
  readonly description: string;
  readonly parts: readonly BarPart[];
}

export interface MemberChart {
  readonly axis: TimeSpan;
  readonly rows: readonly MemberRow[];
  readonly ticks: readonly { readonly fraction: number; readonly text: string }[];
  /** A sentence about the members without a row. */
  readonly omittedText: string | undefined;
}

function countFlaws({ worstAnswer }: MemberSpan): number {
  return worstAnswer === undefined ? 0 : worstAnswer.missing + worstAnswer.deleted + worstAnswer.outdated;
}

function rankHarm(spans: readonly MemberSpan[]): number {
  const hasFailed = spans.some(({ state }) => state === "down" || state === "frozen" || state === "cutOff");
  return 2 * Math.max(...spans.map(countFlaws)) + Number(hasFailed);
}

function describeOmittedMembers(omittedMembers: readonly (readonly MemberSpan[])[], noun: string): string | undefined {
  if (omittedMembers.length === 0) return undefined;
  const wrongCount = omittedMembers.filter((spans) => spans.some(({ state }) => state === "wrong")).length;
  const members = plural(omittedMembers.length, `more ${noun}`);
  if (wrongCount === 0) return `${members} gave no wrong answers.`;
  return `${wrongCount === omittedMembers.length ? "" : `${formatCount(wrongCount)} of `}${members} also gave wrong answers.`;
}

function listTicks({ from, to }: TimeSpan): MemberChart["ticks"] {
  const length = toSeconds(micros(to - from));
  const step = TICK_STEPS_SECONDS.find((second) => second * MAX_TICKS >= length) ?? Math.ceil(length / MAX_TICKS);
  // A label at the very end would stick out of the picture.
  return Array.from({ length: Math.ceil((0.94 * length) / step) }, (_, index) => ({
    fraction: (index * step) / length,
    text: `${formatCount(index * step)} s`,
  }));
}

function describeRow(spans: readonly MemberSpan[], faultAt: Micros): string {
  const format = (at: Micros): string => `${Number(toSeconds(micros(at - faultAt)).toFixed(1))} s`;
  return spans
    .map(
      (span) => `${describeSpan(span)} from ${format(span.from)} ${span.to === null ? "on" : `to ${format(span.to)}`}.`,
    )
    .join(" ");
}

/** `noun` is "replica" or "machine". */
export function buildMemberChart(
  { spans, faultAt, repairAt, endsAt, wrongSeconds }: ChartedRun,
  noun: string,
): MemberChart {
  const names = [...new Set(spans.map(({ member }) => member))];
  const members = names.map((name) => spans.filter(({ member }) => member === name));
  const omittedMembers = members.toSorted((a, b) => rankHarm(b) - rankHarm(a)).slice(MAX_ROWS);
  const shownMembers = members.filter((member) => !omittedMembers.includes(member));
  const length = Math.max(
    MIN_AXIS_LENGTH,
    2 * (repairAt - faultAt),
    ...shownMembers.flat().map(({ from }) => AXIS_STRETCH * (from - faultAt)),
  );
  const end = micros(faultAt + length);
  // A run ends early once nothing can correct its answers, so its last states also hold after its end.
  const axis = { from: faultAt, to: wrongSeconds === null ? end : minTime(endsAt, end) };
  const toPart = (span: MemberSpan): BarPart => {
    const [time, text] = [{ from: span.from, to: span.to ?? axis.to }, describeSpan(span)];
    const doesLabelFit = fractionOfAxis(time, axis) * AXIS_CHARACTERS >= text.length + LABEL_PADDING_CHARACTERS;
    const neverRecovers = span.state === "wrong" && span.to === null && wrongSeconds === null;
    return {
      ...time,
      text,
      tone: neverRecovers ? "staysWrong" : span.state,
      textPosition: doesLabelFit ? "inside" : undefined,
    };
  };
  const explainedTones = new Set(
    shownMembers
      .flat()
      .map(toPart)
      .flatMap(({ tone, textPosition }) => (textPosition ? [tone] : [])),
  );
  const rows = shownMembers.map((memberSpans): MemberRow => {
    const worstSpan = memberSpans.reduce((a, b) => (countFlaws(b) > countFlaws(a) ? b : a));
    // Each tone is explained at least once, and so is each member's worst answer.
    const parts = memberSpans.map((span): BarPart => {
      const part = toPart(span);
      const isWorst = span === worstSpan && span.state === "wrong";
      const matchesWorst = span.state === "wrong" && part.tone === toPart(worstSpan).tone;
      if (part.textPosition !== undefined || (!isWorst && (matchesWorst || explainedTones.has(part.tone)))) return part;
      explainedTones.add(part.tone);
      return { ...part, textPosition: "below" };
    });
    return { title: worstSpan.member, description: describeRow(memberSpans, faultAt), parts };
  });
  return { axis, rows, ticks: listTicks(axis), omittedText: describeOmittedMembers(omittedMembers, noun) };
}
