/** Turns write outages into the bars of a timeline, with their labels and descriptions. */
import { capitalize, plural } from "../../../../base/formatText.ts";
import { formatClock, formatDuration } from "../../../../base/formatTime.ts";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import { selectDrillResult } from "../../../store/drillResult.ts";
import { formatList, formatNames } from "../../../store/format.ts";
import { hasOpenQuestion } from "../../../store/lessons/lessonProgress.ts";
import { NO_OUTAGES, type OutageHistory, type TimelineOutage } from "../../../store/requests/outageHistory.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { selectCellOutages } from "./cellOutages.ts";

/** More clients or shards than this are counted instead of named. */
const MAX_NAMES = 4;
/** The outages of more shards than this are described together. */
const MAX_SHARD_LINES = 8;

export interface OutageBar extends Pick<TimelineOutage, "from" | "to" | "figure" | "isSlow"> {
  /** For example " for c1" or " in shard A". Empty if the outage affects everyone. */
  readonly scope: string;
  /** True if the bar joins the outages of several shards, each of which may be shorter. */
  readonly isJoined?: true;
}

export interface OutageBars extends Pick<OutageHistory, "omittedCount" | "knownUntil"> {
  readonly overall: readonly OutageBar[];
  readonly byShard: readonly (readonly OutageBar[])[];
}

/** Many lessons ask whether writes continue, so outages stay hidden until the last question is answered. */
export function selectVisibleOutages(state: ViewState): OutageHistory {
  if (hasOpenQuestion(state)) return NO_OUTAGES;
  const result = state.preview === undefined ? selectDrillResult(state) : undefined;
  return result === undefined ? state.outages : selectCellOutages(state, result);
}

function nameClients({ clients, isOneWait }: TimelineOutage, clientCount: number): string {
  if (isOneWait) return ` seen by ${formatNames(clients)}`;
  if (clients.length >= clientCount) return "";
  return ` for ${clients.length > MAX_NAMES ? plural(clients.length, "client") : formatNames(clients)}`;
}

function listShards({ from, to, isOneWait }: TimelineOutage, byShard: OutageHistory["byShard"]): readonly string[] {
  const belongsToBar = (part: TimelineOutage) =>
    part.isOneWait === isOneWait && part.from >= from && (to === undefined || part.from < to);
  return byShard.flatMap((outages, shard) => (outages.some(belongsToBar) ? shardName(shard) : []));
}

function nameShards(names: readonly string[]): string {
  if (names.length === 0) return "";
  if (names.length > MAX_NAMES) return ` across ${names.length} shards`;
  return ` in ${names.length === 1 ? "shard" : "shards"} ${formatList(names)}`;
}

export function buildOutageBars(history: OutageHistory, clientCount: number): OutageBars {
  const toBar = (outage: TimelineOutage, shards: readonly string[]): OutageBar => ({
    from: outage.from,
    to: outage.to,
    ...(outage.figure !== undefined && { figure: outage.figure }),
    ...(outage.isSlow && { isSlow: true }),
    ...(shards.length > 1 && { isJoined: true }),
    scope: `${nameClients(outage, clientCount)}${nameShards(shards)}`,
  });
  return {
    ...history,
    overall: history.overall.map((outage) => toBar(outage, listShards(outage, history.byShard))),
    byShard: history.byShard.map((outages) => outages.map((outage) => toBar(outage, []))),
  };
}

/** An ongoing outage is measured up to `end`. */
function formatLength({ from, to, isJoined }: OutageBar, end: number): string {
  return `${formatDuration((to ?? end) - from)}${isJoined ? " overall" : ""}`;
}

/** A bar's labels, longest first. */
export function listOutageLabels(bar: OutageBar, end: number): readonly [string, ...string[]] {
  const { scope, figure, isSlow } = bar;
  const length = figure === "" ? "" : `, ${figure ?? formatLength(bar, end)}`;
  if (isSlow) return [`slow writes${scope}${length}`, "slow writes", "slow"];
  const brief = figure ? `outage${length}` : "write outage";
  return [`write outage${scope}${length}`, `outage${scope}${length}`, brief, figure || "outage"];
}

export function findOutageAt(bars: readonly OutageBar[], at: number, end: number): OutageBar | undefined {
  return bars.find(({ from, to }) => from <= at && at <= (to ?? end));
}

/** One line for each outage at the time `at`. `now` is the end of the run. */
export function describeOutagesAt(
  { overall, byShard, knownUntil }: OutageBars,
  at: number,
  now: number,
): readonly string[] {
  const end = knownUntil ?? now;
  const describe = (bars: readonly OutageBar[], prefix: string) => {
    const bar = findOutageAt(bars, at, end);
    if (bar === undefined) return [];
    const { from, to, scope, figure } = bar;
    const period = to === undefined ? `since ${formatClock(from)}` : `from ${formatClock(from)} to ${formatClock(to)}`;
    const subject = capitalize(`${prefix}${bar.isSlow ? "slow writes" : "write outage"}`);
    return [`${subject}${scope} ${period} (${figure || formatLength(bar, end)})`];
  };
  const lines = byShard.flatMap((bars, shard) => describe(bars, `Shard ${shardName(shard)}: `));
  return lines.length === 0 || lines.length > MAX_SHARD_LINES ? describe(overall, "") : lines;
}

export function describeOmittedOutages(omittedCount: number): string {
  return `${plural(omittedCount, "earlier outage")} not shown`;
}
