/** The report on a cluster, one JSON object. docs/scenario-format.md has its schema. */

import { hashText } from "../../base/hash.ts";
import { nameOf } from "../../base/ids.ts";
import { toMillis, toSeconds, ZERO } from "../../base/units.ts";
import { membershipOf, membersNow } from "../cluster/group.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { Member } from "../cluster/world.ts";
import { votersOf } from "../protocol/members.ts";
import type { ReplicaReport, Report, VerdictReport } from "../protocol/report.ts";
import { type Verdict, type VerdictName, WITHIN_REGIONS } from "../protocol/verdict.ts";
import type { Availability } from "../watch/availability.ts";
import type { RunLatencies } from "../watch/latencies.ts";
import { lossesOf, missingWrites } from "../watch/losses.ts";
import { lagOf, leadingMember, queueDepthOf } from "../watch/metrics.ts";
import { monitorOf } from "../watch/monitor.ts";
import type { Outcomes } from "../watch/outcomes.ts";
import type { ReadQuality } from "../watch/readQuality.ts";
import type { RecallProbe } from "../watch/recall.ts";
import type { OwnWrites } from "./ownWrites.ts";
import type { Rivalry } from "./rivalry.ts";

/** The measurements for a report that are not part of the run's state. */
export interface Measured {
  readonly title: string;
  readonly wallSeconds: number;
  readonly latencies: RunLatencies;
  readonly readQuality: ReadQuality;
  readonly recall: RecallProbe;
  readonly outcomes: Outcomes;
  readonly availability: Availability;
  readonly rivalry: Rivalry;
  readonly ownWrites: OwnWrites;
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

function replicaReport(state: ClusterState, leader: Member | undefined, member: Member, own: OwnWrites): ReplicaReport {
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
    ownWritesFound: own.foundAt(member.id),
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
    twoLeadersSeconds: Math.round(toMillis(measured.rivalry.time())) / 1_000,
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
    replicas: Object.fromEntries(
      members.map((member) => [nameOf(member.id), replicaReport(state, leader, member, measured.ownWrites)]),
    ),
    ...membersReport(state),
    messages: {
      sent: counters.messagesSent,
      delivered: counters.messagesDelivered,
      dropped: counters.messagesDropped,
    },
  };
}
