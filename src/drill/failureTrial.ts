/** Runs one standard failure with one seed, and measures what the clients saw. */

import { capitalize } from "../base/formatText.ts";
import { nameOf } from "../base/ids.ts";
import { addTime, type Micros, maxTime, toSeconds, ZERO } from "../base/units.ts";
import { type Hazard, mayLoseWrites } from "../data/comparison/dataLossRisk.ts";
import { isStuckWithoutLeader } from "../model/cluster/quorumHealth.ts";
import type { Run } from "../model/cluster/run.ts";
import { listWriteStalls } from "../model/observers/writes/writeStalls.ts";
import { hasLeader } from "../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { restartTimeOf } from "../model/protocol/config/effectiveConfig.ts";
import { groupConfigOf } from "../model/protocol/controller/controllerMembers.ts";
import type { Report } from "../model/protocol/report.ts";
import { measureCauses, type Outage } from "../model/report/causeMeter.ts";
import { type ClientReport, measureClients, readRequests } from "../model/report/clientMeter.ts";
import { measureInitialItems } from "../model/report/initialItemMeter.ts";
import { measureRun } from "../model/report/measureRun.ts";
import { configOfSetup } from "./clusterSetup.ts";
import {
  chooseExtendedLength,
  chooseFaultTime,
  chooseGrace,
  chooseStalenessLength,
  chooseView,
  MAX_AWAITED_RECOVERY,
} from "./drillTiming.ts";
import type { ClusterSetup, FailureTask, FailureTrial, TrialSearches } from "./drillTypes.ts";
import type { PlayedFailure } from "./failureScripts.ts";
import { FAILURES, nameFailure, restartsOnlyCopy } from "./failureTable.ts";
import { haveWritesStopped, judgeRequests } from "./judgeRequests.ts";
import { ScriptedRun } from "./scriptedRun.ts";
import { chooseRepairDelay } from "./searches/repairPhase.ts";
import { SearchTrial } from "./searches/searchTrial.ts";
import { presetOfSetup } from "./setupChanges.ts";

function readBaseline({ latencyMs, reads }: Report): NonNullable<FailureTrial["baseline"]> {
  return { writeLatencyMs: latencyMs.client.write.p50, staleAnswers: reads.stale, answers: reads.served };
}

/** Only the run without a failure pays for a full report, which has the latencies and the stale answers. */
function measure(
  run: Run,
  isBaseline: boolean,
): () => Pick<FailureTrial, "baseline"> & { readonly report: ClientReport } {
  if (!isBaseline) {
    const reportNow = measureClients(run);
    return () => ({ report: reportNow() });
  }
  const reportNow = measureRun(run, "");
  return () => {
    const { report } = reportNow(0);
    return { report, baseline: readBaseline(report) };
  };
}

function listRisks(setup: ClusterSetup, { cluster }: RunConfig, { hazards }: PlayedFailure): readonly Hazard[] {
  // Without `dropFollowerAfter`, an isolated leader is fenced, unlike in a database in which any replica takes writes.
  const isUnfenced =
    hazards.includes("isolation") &&
    cluster.controller?.dropFollowerAfter === undefined &&
    hasLeader(cluster) &&
    cluster.replicaCount > 1 &&
    presetOfSetup(setup)?.database.writeTopology === "anybody";
  return hazards.filter((hazard) => isUnfenced || mayLoseWrites(cluster, hazard));
}

/** No election can replace an only copy, so the one in which it regains its role is a part of its restart. */
function blameRestart(outage: Outage): Outage {
  return {
    ...outage,
    phases: outage.phases.map((phase) =>
      ["noReplica", "election", "controllerElection"].includes(phase.kind)
        ? { ...phase, kind: "replicaRestart", alongside: [] }
        : phase,
    ),
  };
}

interface FailureRun {
  readonly trial: FailureTrial;
  /** The length of the fault from which the trial's searches come. */
  readonly faultLength: Micros;
  /** When the writes would have had to end, so as not to overwrite any damage. */
  readonly maskedAt: readonly Micros[];
  /** True if some shard could not get a leader before the repair. Even a rebuild needs one, so waiting cannot help. */
  readonly wasStuck: boolean;
}

function runFailure(task: FailureTask, faultLength: Micros, writesEndAt?: Micros): FailureRun {
  const { setup, failure, zone, absence, leadsController, seed } = task;
  const script = new ScriptedRun(setup, seed);
  const { run, config } = script;
  const { play, victim, ending } = FAILURES[failure];
  const isBaseline = victim === "nothing";
  const finish = measure(run, isBaseline);
  const explain = measureCauses(run);
  const countItems = measureInitialItems(run);
  const searchTrial = new SearchTrial(script, task.isThorough);
  if (writesEndAt !== undefined) script.stopWritesAt(writesEndAt);
  script.wait(chooseFaultTime(config));
  const downtime = ending === "itself" ? restartTimeOf(config.cluster) : faultLength;
  if (!isBaseline) script.wait(chooseRepairDelay(script, addTime(script.now, downtime)));
  const faultAt = script.now;
  const wasHealthy = listWriteStalls(readRequests(run)).length === 0;
  searchTrial.startProbing();
  const playedFailure = play(script, { ...task, faultLength });
  const { about, repair, isolatedClients = [], warning } = playedFailure;
  const fault = { faultLength, isolatedClients };
  const isStopped = (): boolean => haveWritesStopped(readRequests(run), fault);
  const repairAt = script.now;
  const needsRepair = repair.length > 0 && isStopped();
  const wasStuck = run.clusters.some(({ state }) => isStuckWithoutLeader(state));
  script.act(...repair);
  script.settle(faultLength);
  const view = chooseView(faultAt, isBaseline ? ZERO : downtime);
  const ledGroup = groupConfigOf(config.cluster)?.runs;
  const secondName = hasLeader(config.cluster) ? "leader’s" : "second";
  const note = leadsController
    ? ` The ${victim === "both" ? secondName : "same"} machine also leads the ${ledGroup}.`
    : "";
  const { title } = nameFailure(failure, { hasLeader: hasLeader(config.cluster) });
  const pause = writesEndAt === undefined ? "" : " The writes end early, so that they cannot overwrite the damage.";
  const presentation = { title, about: `${capitalize(about)}${note}${pause}`, view };
  const conclude = (): Omit<FailureTrial, "searches"> => {
    const { report, baseline } = finish();
    const verdict = judgeRequests(readRequests(run), report, fault, needsRepair);
    const { outage, losses, obstacles } = explain((client) => !isolatedClients.includes(nameOf(client)));
    return {
      kind: "failure",
      failure,
      scenario: script.toScenario(presentation),
      ...(zone !== undefined && { zone }),
      ...(absence !== undefined && { absence }),
      ...(leadsController !== undefined && { leadsController, ledGroup }),
      faultLength,
      ...(repair.length > 0 && { repairAt }),
      isFinished: warning === undefined,
      ...verdict,
      initialItems: countItems(),
      ...(verdict.hasOutage && outage && { outage: restartsOnlyCopy(failure, config) ? blameRestart(outage) : outage }),
      risks: listRisks(setup, config, playedFailure),
      losses,
      obstacles,
      isolatedClients,
      ...(baseline && { baseline }),
      ...(warning !== undefined && { warning }),
    };
  };
  let trial = conclude();
  if (trial.recovery === "never" && !isBaseline && wasHealthy && writesEndAt === undefined) {
    // A replica may still be copying its data. If waiting does not help, the shorter run shows the same.
    script.waitWhile(isStopped, MAX_AWAITED_RECOVERY);
    if (!isStopped()) trial = conclude();
  }
  const verdict = searchTrial.conclude(trial, task.grace ?? chooseGrace(config));
  const searches = { ...verdict, scenario: script.toScenario(presentation) };
  const maskedAt = isBaseline ? [] : searchTrial.listMaskedTimes(searches);
  return { trial: { ...trial, searches }, faultLength, maskedAt, wasStuck };
}

function runExtended(task: FailureTask, length: Micros): FailureRun {
  const run = runFailure(task, length);
  const warning = `Recovery was slow, so the fault was extended to ${toSeconds(length)} s`;
  return { ...run, trial: { ...run.trial, warning } };
}

/** If only the repair ends an outage, a longer run checks whether it would have ended by itself. */
function awaitRecovery(task: FailureTask, run: FailureRun, length: Micros): FailureRun {
  const { trial, wasStuck } = run;
  const mayWritesResume = trial.recovery === "afterRepair" && !wasStuck;
  const maySearchesResume =
    trial.searches.recovery === "afterRepair" && (!wasStuck || trial.searches.causes.outage === "silentReplica");
  if (length <= trial.faultLength || !(mayWritesResume || maySearchesResume)) return run;
  const longerRun = runExtended(task, length);
  const { recovery, searches, warning } = longerRun.trial;
  if (mayWritesResume && recovery === "alone") return longerRun;
  if (!maySearchesResume || searches.recovery !== "alone") return run;
  return { ...longerRun, trial: { ...trial, searches, warning: `${warning} for searches` } };
}

/** If the same mechanism ends the damage in both runs, no write has hidden it, and only the traffic differs. */
function revealsDamage(repeat: TrialSearches, original: TrialSearches): boolean {
  return (["wrongSeconds", "agreementSeconds"] as const).some(
    (figure) =>
      (repeat[figure] ?? Infinity) > (original[figure] ?? Infinity) + repeat.graceSeconds &&
      (repeat[figure] === null || repeat.causes.ending !== original.causes.ending),
  );
}

/** Further runs check that a verdict depends neither on a short fault nor on writes that overwrite the damage. */
export function runFailureTrial(task: FailureTask): FailureTrial {
  const config = configOfSetup(task.setup);
  const restart = FAILURES[task.failure].ending === "restart" ? restartTimeOf(config.cluster) : ZERO;
  const firstRun = runFailure(task, maxTime(task.faultLength, restart));
  let run = awaitRecovery(task, firstRun, chooseExtendedLength(config, task.faultLength));
  const stalenessLength = chooseStalenessLength(config, task.faultLength);
  if (run.trial.searches.wrongUntilRepair !== undefined && stalenessLength > run.faultLength) {
    const longestRun = runExtended(task, stalenessLength);
    if (longestRun.trial.searches.wrongUntilRepair === undefined) run = longestRun;
  }
  const { trial, faultLength, maskedAt } = run;
  const maskedSearches = maskedAt
    .map((at) => runFailure(task, faultLength, at).trial.searches)
    .filter((searches) => revealsDamage(searches, trial.searches));
  return maskedSearches.length === 0 ? trial : { ...trial, maskedSearches };
}
