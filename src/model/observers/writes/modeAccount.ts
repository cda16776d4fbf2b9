/** Assigns each write to a replication mode, by the rules of {@link ModeCounts}. */

import { assertDefined } from "../../../base/assert.ts";
import { type Micros, ZERO } from "../../../base/units.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { ReplicationMode } from "../../protocol/config/config.ts";
import type { RequestId } from "../../protocol/replication/log.ts";
import { countFailures, type FailureStep, NO_FAILURES, type RequestEvent } from "../../protocol/requests/requests.ts";
import { type ModeCounts, type ModeFault, UNMATCHED_FAULT } from "../../protocol/writes/modeCounts.ts";
import { type DiscardedWrites, tallyEntries } from "../backups/discardedWrites.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import type { Losses } from "./lostWrites.ts";
import { hasInheritedFault } from "./modeFaults.ts";
import { tallyWrites, type WriteTally } from "./writeTally.ts";

interface ModeOutcomes {
  acknowledged: number;
  readonly failures: Record<FailureStep, number>;
  faults: readonly ModeFault[];
  /** True from a return to this mode until its next fault. */
  isResumed: boolean;
}

export interface ModeAccount {
  /** Oldest first. The limit on a run's commands bounds this list. */
  readonly periods: { readonly from: Micros; readonly mode: ReplicationMode }[];
  /** In the order of their last use. */
  readonly outcomes: Map<ReplicationMode, ModeOutcomes>;
  /** The acknowledgements that no client has received yet, with the mode in which their leader sent them. */
  readonly inFlight: Map<RequestId, ReplicationMode>;
}

export function createModeAccount(mode: ReplicationMode): ModeAccount {
  const account: ModeAccount = { periods: [], outcomes: new Map(), inFlight: new Map() };
  beginPeriod(account, ZERO, mode);
  return account;
}

function beginPeriod({ periods, outcomes }: ModeAccount, from: Micros, mode: ReplicationMode): void {
  const modeOutcomes = outcomes.get(mode) ?? {
    acknowledged: 0,
    failures: { ...NO_FAILURES },
    faults: [],
    isResumed: false,
  };
  modeOutcomes.isResumed = outcomes.has(mode);
  periods.push({ from, mode });
  outcomes.delete(mode);
  outcomes.set(mode, modeOutcomes);
}

function findModeAt({ periods }: ModeAccount, at: Micros): ReplicationMode {
  return assertDefined(
    periods.findLast(({ from }) => from <= at),
    "the mode at some time",
  ).mode;
}

function getOutcomes({ outcomes }: ModeAccount, mode: ReplicationMode): ModeOutcomes {
  return assertDefined(outcomes.get(mode), "a mode that the run has used");
}

/** A mode that has met more faults and repairs than this is not compared with another. */
const MAX_MODE_FAULTS = 30;

/** Call this after every command. `fault` describes the command, if it is one. */
export function recordModeCommand(
  { modes, lostTally }: Pick<ModeTracking, "modes" | "lostTally">,
  cluster: ClusterView,
  fault: ModeFault | undefined,
): void {
  const { mode } = cluster.config.cluster;
  const isSwitch = findModeAt(modes, cluster.now) !== mode;
  if (isSwitch) beginPeriod(modes, cluster.now, mode);
  const metFault = isSwitch && hasInheritedFault(cluster) ? UNMATCHED_FAULT : fault;
  if (metFault === undefined) return;
  const outcomes = getOutcomes(modes, mode);
  // The faults of an earlier period that cost nothing are not behind any count.
  const isUnharmed = outcomes.isResumed && countFailures(outcomes.failures) + lostTally[mode] === 0;
  const earlierFaults = isUnharmed ? [] : outcomes.faults;
  outcomes.faults = earlierFaults.length < MAX_MODE_FAULTS ? [...earlierFaults, metFault] : [UNMATCHED_FAULT];
  outcomes.isResumed = false;
}

/** Lost acknowledgements never arrive, so the oldest are forgotten. One that still arrives counts for the mode at that time. */
const MAX_ACKNOWLEDGEMENTS_IN_FLIGHT = 2_000;

export function recordSentAcknowledgement(
  { inFlight }: ModeAccount,
  requestId: RequestId,
  mode: ReplicationMode,
): void {
  inFlight.set(requestId, mode);
  if (inFlight.size > MAX_ACKNOWLEDGEMENTS_IN_FLIGHT) inFlight.delete(inFlight.keys().next().value ?? requestId);
}

/** Counts an acknowledgement that a client has received in time, and returns its mode. */
export function countAcknowledgement(
  account: ModeAccount,
  requestId: RequestId,
  at: Micros,
  isLate: boolean,
): ReplicationMode {
  const mode = account.inFlight.get(requestId) ?? findModeAt(account, at);
  account.inFlight.delete(requestId);
  if (!isLate) getOutcomes(account, mode).acknowledged += 1;
  return mode;
}

export function countFailedWrite(account: ModeAccount, { kind, step, startedAt }: RequestEvent): void {
  if (kind !== "writes" || step === "started" || step === "attempted" || step === "succeeded") return;
  const { failures } = getOutcomes(account, findModeAt(account, startedAt));
  if (step === "reopened" || step === "succeededLate") failures.unknown -= 1;
  if (step !== "reopened") failures[step] += 1;
}

interface ModeTracking {
  readonly modes: ModeAccount;
  readonly lostTally: WriteTally;
  readonly discarded: DiscardedWrites;
}

export function buildModeCounts(
  { modes, lostTally, discarded }: ModeTracking,
  losses: Losses,
  strandedWrites: readonly AcknowledgedWrite[],
): readonly ModeCounts[] {
  const recoveredTally = tallyEntries(discarded, discarded.recovered);
  const doomedTally = tallyWrites([...losses.doomed]);
  const pending = tallyWrites(losses.pending);
  const strandedTally = tallyWrites(strandedWrites);
  return [...modes.outcomes].map(([mode, { acknowledged, failures, faults }]) => ({
    mode,
    acknowledged,
    failures: { ...failures },
    faults,
    counters: { acknowledgedWritesLost: lostTally[mode], writesRecovered: recoveredTally[mode] },
    doomedWrites: doomedTally[mode],
    pendingLosses: pending[mode],
    stranded: { count: strandedTally[mode] },
  }));
}
