/** Runs one standard failure with one seed, and measures what the clients saw. */
import { capitalize } from "../../base/formatText.ts";
import { nameOf } from "../../base/ids.ts";
import { later, type Micros, toSeconds, ZERO } from "../../base/units.ts";
import { isStuckWithoutLeader } from "../../model/cluster/quorumHealth.ts";
import type { Run } from "../../model/cluster/run.ts";
import { listWriteStalls } from "../../model/observers/writeStalls.ts";
import { restartTimeOf } from "../../model/protocol/effectiveConfig.ts";
import type { Report } from "../../model/protocol/report.ts";
import { measureCauses } from "../../model/report/causeMeter.ts";
import { type ClientReport, measureClients, readRequests } from "../../model/report/clientMeter.ts";
import { measureRun } from "../../model/report/measureRun.ts";
import { configOfSetup } from "./clusterSetup.ts";
import { chooseExtendedLength, chooseFaultTime, chooseView, MAX_AWAITED_RECOVERY } from "./drillTiming.ts";
import type { FailureTask, FailureTrial } from "./drillTypes.ts";
import { FAILURE_SCRIPTS } from "./failureScripts.ts";
import { FAILURE_TITLES, type FailureId } from "./failures.ts";
import { haveWritesStopped, judgeRequests } from "./judgeRequests.ts";
import { ScriptedRun } from "./scriptedRun.ts";

/** These failures end with the restart of a replica, so they last at least as long as a restart. */
const ENDED_BY_RESTART: readonly FailureId[] = ["leader-crash", "zone-outage", "disk-loss"];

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

interface FailureRun {
  readonly trial: FailureTrial;
  /** True if some shard could not get a leader before the repair. Even a rebuild needs one, so waiting cannot help. */
  readonly wasStuck: boolean;
}

function runFailure(task: FailureTask, faultLength: Micros): FailureRun {
  const { setup, failure, zone, absence, leadsController, seed } = task;
  const script = new ScriptedRun(setup, seed);
  const { run, config } = script;
  const finish = measure(run, failure === "none");
  const explain = measureCauses(run);
  const faultAt = chooseFaultTime(config);
  script.wait(faultAt);
  const wasHealthy = listWriteStalls(readRequests(run)).length === 0;
  const { about, repair, isolatedClients = [], warning } = FAILURE_SCRIPTS[failure](script, { ...task, faultLength });
  const fault = { faultLength, isolatedClients };
  const isStopped = (): boolean => haveWritesStopped(readRequests(run), fault);
  const repairAt = script.now;
  const needsRepair = repair.length > 0 && isStopped();
  const wasStuck = run.clusters.some(({ state }) => isStuckWithoutLeader(state));
  script.act(...repair);
  script.settle(faultLength);
  const isRestart = failure === "rolling-restart" || failure === "leader-restart";
  const shown = isRestart ? restartTimeOf(config.cluster) : faultLength;
  const view = chooseView(faultAt, failure === "none" ? ZERO : shown);
  const note = leadsController
    ? ` The ${failure === "follower-then-leader" ? "leader’s" : "same"} machine also leads the controller.`
    : "";
  const conclude = (): FailureTrial => {
    const { report, baseline } = finish();
    const verdict = judgeRequests(readRequests(run), report, fault, needsRepair);
    const { outage, losses } = explain((client) => !isolatedClients.includes(nameOf(client)));
    return {
      kind: "failure",
      failure,
      scenario: script.toScenario({ title: FAILURE_TITLES[failure], about: `${capitalize(about)}${note}`, view }),
      ...(zone !== undefined && { zone }),
      ...(absence !== undefined && { absence }),
      ...(leadsController !== undefined && { leadsController }),
      faultLength,
      ...(repair.length > 0 && { repairAt }),
      isFinished: warning === undefined,
      ...verdict,
      ...(verdict.hasOutage && outage && { outage }),
      losses,
      isolatedClients,
      ...(baseline && { baseline }),
      ...(warning !== undefined && { warning }),
    };
  };
  const trial = conclude();
  if (trial.recovery !== "never" || failure === "none" || !wasHealthy) return { trial, wasStuck };
  // A replica may still be copying its data. If waiting does not help, the shorter run shows the same.
  script.waitWhile(isStopped, MAX_AWAITED_RECOVERY);
  return { trial: isStopped() ? trial : conclude(), wasStuck };
}

/** If writes resume only with the repair, a second run checks whether they would have resumed by themselves later. */
export function runFailureTrial(task: FailureTask): FailureTrial {
  const config = configOfSetup(task.setup);
  const restart = ENDED_BY_RESTART.includes(task.failure) ? restartTimeOf(config.cluster) : ZERO;
  const { trial, wasStuck } = runFailure(task, later(task.faultLength, restart));
  const extended = chooseExtendedLength(config, task.faultLength);
  if (trial.recovery !== "afterRepair" || wasStuck || extended <= trial.faultLength) return trial;
  const longer = runFailure(task, extended).trial;
  const warning = `Recovery was slow, so the fault was extended to ${toSeconds(extended)} s`;
  return longer.recovery === "alone" ? { ...longer, warning } : trial;
}
