/** The concerns on which configurations are compared, their measures, and how large a difference must be to count. */
import { formatCount } from "../../base/formatText.ts";
import { computeOrdinaryWaitSeconds } from "../../model/protocol/requests/stalledRequests.ts";
import { formatFileSize } from "../formats/fileSize.ts";
import { formatLatencyMs, formatMetricSeconds, formatMetricShare } from "../formats/metricText.ts";
import type { DataLossRisk } from "./dataLossRisk.ts";

/** The most important first. */
export const CONCERNS = ["Durability", "Availability", "Answer quality", "Latency", "Redundancy and cost"] as const;

export type Concern = (typeof CONCERNS)[number];

/** The measurements of one run, or of several runs with the same settings. Lower is better, and null is not measured. */
export interface ComparisonFigures {
  /** Numbers of acknowledged writes. `lost` leaves out those that a restore has brought back. */
  readonly lost: number;
  readonly discarded: number;
  readonly missing: number;
  /** Shares of the requests that timed out, were refused or skipped, or stalled. Reads include searches throughout. */
  readonly failedWrites: number | null;
  readonly failedReads: number | null;
  /** The longest outages that a client saw, in seconds. */
  readonly writeOutage: number;
  readonly readOutage: number;
  /** A share of the answers. */
  readonly stale: number | null;
  /** Latency as clients see it, in milliseconds. */
  readonly writeP50: number | null;
  readonly writeP99: number | null;
  readonly readP50: number | null;
  readonly readP99: number | null;
  /** The median of searches alone, if clients read single items too. */
  readonly searchP50?: number | null;
  /** Without shards: the share of the true neighbours that running replicas missed in test queries. */
  readonly missedByReplicas?: number | null;
  /** With shards: the shares of answers that lacked a shard, of true neighbours missed, and of the data searched. */
  readonly partial?: number | null;
  readonly missed?: number | null;
  readonly searched?: number | null;
  /** With shards: seconds in which some shard lacked a replica, or was at most one failure away from stopping. */
  readonly underreplicated?: number | null;
  readonly exposure?: number | null;
  readonly bytesCopied?: number | null;
}

/** One column of a comparison. */
export interface ComparedCase extends ComparisonFigures {
  readonly name: string;
  readonly acknowledged: number;
  readonly answerCount: number;
  /** Lost writes that were acknowledged only after their timeout. */
  readonly lostAfterTimeout: number;
  /** Lost writes that a restore has brought back. */
  readonly recovered: number;
  /** Requests that were still waiting at the end. */
  readonly stalled: number;
  readonly risk: DataLossRisk;
  /** With shards: the largest share of the true neighbours that one search missed. */
  readonly mostMissed?: number | null;
  /** In the same order for every case. Absent for a single run, which gets no significance test. */
  readonly figuresBySeed?: readonly ComparisonFigures[];
}

export function computeShare(part: number, total: number): number | null {
  return total === 0 ? null : part / total;
}

/** True if clients tried to write, and no write was acknowledged. */
export function acknowledgedNothing({ acknowledged, failedWrites }: ComparedCase): boolean {
  return acknowledged === 0 && failedWrites !== null;
}

/** True if clients tried to read or search, and got no answer. */
export function answeredNothing({ answerCount, failedReads }: ComparedCase): boolean {
  return answerCount === 0 && failedReads !== null;
}

interface Scale {
  readonly format: (value: number) => string;
  /** True if `value` is above `rival` by enough to count. */
  readonly exceeds: (value: number, rival: number) => boolean;
}

/** Elections and the network vary between runs, so a difference within this share of the larger value is a tie. */
const RELATIVE_TOLERANCE = 0.1;
const PERCENTAGE_POINT = 0.01;

function createScale(format: Scale["format"], tolerance: number): Scale {
  return {
    format,
    exceeds: (value, rival) => value - rival > Math.max(tolerance, RELATIVE_TOLERANCE * value),
  };
}

/** A single acknowledged write matters. */
const WRITES: Scale = { format: formatCount, exceeds: (value, rival) => value > rival };
/** Either tolerance suffices, so that 0.5% is worse than none, and 99% is worse than 90%. */
const REQUEST_SHARE: Scale = {
  format: formatMetricShare,
  exceeds: (value, rival) => value - rival > Math.min(PERCENTAGE_POINT, RELATIVE_TOLERANCE * value),
};
const DATA_SHARE = createScale(formatMetricShare, PERCENTAGE_POINT);
const MISSED_SHARE = createScale((missedShare) => formatMetricShare(1 - missedShare), PERCENTAGE_POINT);
const SECONDS = createScale(formatMetricSeconds, 0.05);
const MILLISECONDS = createScale(formatLatencyMs, 1);
const BYTES = createScale((bytes) => formatFileSize(Math.round(bytes)), 1_000);

export interface Measure extends Scale {
  readonly key: keyof ComparisonFigures;
  readonly concern: Concern;
  /** What the best cases have, as in "the shortest write outage". */
  readonly superlative: string;
  /** A secondary measure counts like any other, but the conclusion mentions it only if it adds something. */
  readonly isSecondary?: true;
  /** The failed requests that the measure leaves out. Failing many of them can make a case look good. */
  readonly omits?: "failedWrites" | "failedReads";
  /** True if a case's value is no deficit, however it compares. */
  readonly isHarmless?: (figures: ComparisonFigures) => boolean;
}

/** Without failures, an "outage" of about one request's latency is only that latency. */
function hasNoWriteOutage({ failedWrites, writeOutage, writeP50 }: ComparisonFigures): boolean {
  return !failedWrites && writeOutage <= computeOrdinaryWaitSeconds(writeP50);
}

function hasNoReadOutage({ failedReads, readOutage, readP50, searchP50 }: ComparisonFigures): boolean {
  return !failedReads && readOutage <= computeOrdinaryWaitSeconds(Math.max(readP50 ?? 0, searchP50 ?? 0));
}

type MeasureRow = readonly [
  keyof ComparisonFigures,
  string,
  Scale,
  Pick<Measure, "isSecondary" | "omits" | "isHarmless">?,
];

const MEASURES_BY_CONCERN: Readonly<Record<Concern, readonly MeasureRow[]>> = {
  Durability: [
    ["lost", "the fewest lost writes", WRITES],
    ["discarded", "the fewest discarded writes", WRITES],
    ["missing", "the fewest missing writes", WRITES, { isSecondary: true }],
  ],
  Availability: [
    ["failedWrites", "the fewest unsuccessful writes", REQUEST_SHARE],
    ["writeOutage", "the shortest write outage", SECONDS, { isHarmless: hasNoWriteOutage }],
    ["failedReads", "the fewest failed reads or searches", REQUEST_SHARE],
    ["readOutage", "the shortest read or search outage", SECONDS, { isHarmless: hasNoReadOutage, isSecondary: true }],
    ["partial", "the fewest partial answers", REQUEST_SHARE, { omits: "failedReads" }],
  ],
  "Answer quality": [
    ["stale", "the fewest stale answers", REQUEST_SHARE, { omits: "failedReads" }],
    ["missed", "the highest recall", MISSED_SHARE, { omits: "failedReads" }],
    ["missedByReplicas", "the highest recall", MISSED_SHARE, { isSecondary: true }],
  ],
  Latency: [
    ["writeP50", "the lowest median write latency", MILLISECONDS, { omits: "failedWrites" }],
    ["readP50", "the lowest median read and search latency", MILLISECONDS, { omits: "failedReads" }],
    ["searchP50", "the lowest median search latency", MILLISECONDS, { omits: "failedReads", isSecondary: true }],
    ["writeP99", "the lowest p99 write latency", MILLISECONDS, { omits: "failedWrites", isSecondary: true }],
    ["readP99", "the lowest p99 read and search latency", MILLISECONDS, { omits: "failedReads", isSecondary: true }],
  ],
  "Redundancy and cost": [
    ["underreplicated", "the least time under-replicated", SECONDS],
    ["exposure", "the shortest exposure", SECONDS, { isSecondary: true }],
    ["searched", "the least data searched", DATA_SHARE],
    ["bytesCopied", "the fewest bytes copied", BYTES, { omits: "failedWrites" }],
  ],
};

export const MEASURES: readonly Measure[] = CONCERNS.flatMap((concern) =>
  MEASURES_BY_CONCERN[concern].map(([key, superlative, scale, flags]) => ({
    key,
    concern,
    superlative,
    ...scale,
    ...flags,
  })),
);
