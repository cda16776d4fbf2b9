/** The report on a run, one JSON object. docs/scenario-format.md has its schema. */

import { hashText } from "../base/hash.ts";
import { nameOf } from "../base/ids.ts";
import { toMillis, toSeconds, ZERO } from "../base/units.ts";
import type { Requirement } from "../data/scenarios/requirements.ts";
import { membershipOf, membersNow } from "../model/cluster/group.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import type { Member } from "../model/cluster/world.ts";
import { votersOf } from "../model/protocol/members.ts";
import { type Verdict, type VerdictName, WITHIN_REGIONS } from "../model/protocol/verdict.ts";
import type { Availability } from "../model/watch/availability.ts";
import type { RunLatencies } from "../model/watch/latencies.ts";
import { lossesOf, missingWrites } from "../model/watch/losses.ts";
import { lagOf, leadingMember, queueDepthOf } from "../model/watch/metrics.ts";
import { monitorOf } from "../model/watch/monitor.ts";
import type { Outcomes } from "../model/watch/outcomes.ts";
import type { ReadQuality } from "../model/watch/readQuality.ts";
import type { RecallProbe } from "../model/watch/recall.ts";
import type { ReplicaReport, Report, VerdictReport } from "./promised.ts";

/** The figure at a path such as `replicas.A.r1.lagSeconds`, where names may have dots; a list counts by its length. */
function figureAt(report: Report, path: string): number | undefined {
  let value: unknown = report;
  for (let rest = path; rest !== ""; ) {
    if (typeof value !== "object" || value === null) return undefined;
    const key = Object.keys(value).find((name) => `${rest}.`.startsWith(`${name}.`));
    if (key === undefined) return undefined;
    value = Reflect.get(value, key);
    rest = rest.slice(key.length + 1);
  }
  if (Array.isArray(value)) return value.length;
  return typeof value === "number" ? value : undefined;
}

const UNITS = { ms: " ms", s: " s", share: "", count: "" } as const;

/** One line about a requirement that is not met; undefined if it is met. A figure that the run lacks meets no limit. */
export function missedBy(report: Report, requirement: Requirement): string | undefined {
  if ("verdict" in requirement) {
    const { verdict: name } = requirement;
    const verdict = report.verdicts[name];
    if (verdict === undefined) return `${name} is required, and this cluster is not judged by it`;
    return verdict.holds ? undefined : `${name} is required and broke: ${verdict.message}`;
  }
  const { figure, unit, most = Number.POSITIVE_INFINITY, least = Number.NEGATIVE_INFINITY } = requirement;
  const value = figureAt(report, figure);
  const inWords = (limit: number) => `${limit}${UNITS[unit]}`;
  if (value === undefined) return `${figure} has a limit, and this run has no such figure`;
  if (value > most) return `${figure} is ${inWords(value)}, and must be at most ${inWords(most)}`;
  return value < least ? `${figure} is ${inWords(value)}, and must be at least ${inWords(least)}` : undefined;
}

/** The measurements for a report that are not part of the run's state. */
export interface Measured {
  readonly title: string;
  readonly wallSeconds: number;
  readonly latencies: RunLatencies;
  readonly readQuality: ReadQuality;
  readonly recall: RecallProbe;
  readonly outcomes: Outcomes;
  readonly availability: Availability;
}

function openWrites({ clients }: ClusterState): number {
  return clients.flatMap(({ open }) => open).filter(({ ask }) => ask.kind === "write").length;
}

/** Verdicts that are judged by reads of single items, and so hold if there were no reads. */
const BY_READS: ReadonlySet<VerdictName> = new Set([
  ...(["ReadYourWrites", "MonotonicReads", "FreshReads"] as const),
  ...WITHIN_REGIONS,
  "Linearizability",
]);

function verdictReport(verdict: Verdict, reads: number): VerdictReport {
  const { promised, withdrawnBy, brokenPromise, count, at, message } = verdict;
  const firstAt = at === undefined ? null : toSeconds(at);
  const told = { promised, holds: count === 0, brokenPromise, count, at: firstAt, message, withdrawnBy };
  return BY_READS.has(verdict.name) ? { ...told, reads } : told;
}

function replicaReport(state: ClusterState, leader: Member | undefined, member: Member): ReplicaReport {
  const { status } = member;
  return {
    alive: member.alive,
    ...(state.group && { membership: membershipOf(state, member.id) }),
    role: status.role,
    term: status.currentTerm,
    commitIndex: status.commitIndex,
    lastApplied: status.lastApplied,
    vectors: status.vectorCount,
    digest: hashText(status.digest),
    lagSeconds: toSeconds(lagOf(state, leader, member).lag),
    queueDepth: queueDepthOf(leader, member),
  };
}

function membersReport(state: ClusterState): Pick<Report, "members"> {
  if (state.group === undefined) return {};
  const members = membersNow(state);
  const { left, orders } = state.group;
  const [voters, learners] = [votersOf(members).map(nameOf), members.learners.map(nameOf)];
  return { members: { voters, learners, left: left.map(nameOf), openOrders: orders.length } };
}

/** The report on a cluster in its present state. `measured` has the measurements of the whole run. */
export function reportOn(state: ClusterState, measured: Measured): Report {
  const { counters, members } = state;
  const monitor = monitorOf(state);
  const { lastLeader } = monitor;
  const losses = lossesOf(state, monitor);
  const leader = leadingMember(state, lastLeader);
  const latencyMs = measured.latencies.report();
  return {
    title: measured.title,
    seed: state.config.seed,
    runHash: hashText(state.hash),
    virtualSeconds: toSeconds(state.now),
    wallSeconds: measured.wallSeconds,
    events: counters.eventsProcessed,
    term: Math.max(...members.map((member) => member.disk.currentTerm)),
    leaderChanges: counters.leaderChanges,
    // In whole milliseconds: a run over channels notices the end of an outage a microsecond later.
    unavailableSeconds: Math.round(toMillis(measured.availability.unavailable())) / 1_000,
    writes: {
      attempted: counters.writesAttempted,
      acknowledged: counters.writesAcknowledged,
      failed: counters.writesFailed,
      unknown: measured.outcomes.unknown,
      skipped: measured.outcomes.skippedWrites,
      open: openWrites(state),
      missing: missingWrites(state, monitor, counters.writesAcknowledged),
      lost: losses.count,
      rolledBack: counters.entriesRolledBack,
    },
    reads: {
      ...measured.readQuality.report(),
      empty: counters.searchesEmpty,
      unanswered: measured.outcomes.unanswered,
      skipped: measured.outcomes.skippedReads,
      askAgainAfterMs: toMillis(state.config.workload.askAgainAfter),
      visitTimeMs: toMillis(state.config.cluster.visitTime ?? ZERO),
    },
    recallAtK: measured.recall.report(),
    latencyMs,
    verdicts: Object.fromEntries(
      monitor
        .judged(state, losses)
        .map((verdict) => [verdict.name, verdictReport(verdict, latencyMs.client.read.count)]),
    ),
    replicas: Object.fromEntries(members.map((member) => [nameOf(member.id), replicaReport(state, leader, member)])),
    ...membersReport(state),
    messages: {
      sent: counters.messagesSent,
      delivered: counters.messagesDelivered,
      dropped: counters.messagesDropped,
    },
  };
}

/**
 * The exit code of `sim` for a run, and the reasons for it. 0: all is well. 1: a promise broke, or an expected break
 * did not happen. 3: only a requirement is not met.
 */
export interface Judgement {
  readonly exitCode: 0 | 1 | 3;
  readonly reasons: readonly string[];
}

/** Judges a run. Promised verdicts must hold, verdicts in `expect` must break, and requirements must be met. */
export function judge(report: Report, expect: readonly VerdictName[], require: readonly Requirement[] = []): Judgement {
  const reasons: string[] = [];
  for (const [name, { holds, brokenPromise, message }] of Object.entries(report.verdicts)) {
    const expected = expect.some((wanted) => wanted === name);
    if (expected && holds) reasons.push(`${name} was expected to break and held`);
    if (!expected && brokenPromise) reasons.push(`${name} was promised and broke: ${message}`);
  }
  const missed = require.flatMap((requirement) => missedBy(report, requirement) ?? []);
  const exitCode = reasons.length > 0 ? 1 : missed.length > 0 ? 3 : 0;
  return { exitCode, reasons: [...reasons, ...missed] };
}
