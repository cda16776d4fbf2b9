/** Turns one of the drill's trials into what the stage needs to agree with the table. */
import { present } from "../../../base/assert.ts";
import { plural } from "../../../base/formatText.ts";
import { clientIds, nameOf } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import { explainTrial, type TrialExplanation } from "../../../data/drill/causeText.ts";
import { configOfSetup } from "../../../data/drill/clusterSetup.ts";
import { describeTrial, formatOutage } from "../../../data/drill/drillText.ts";
import type { DrillColumn, FailureTrial } from "../../../data/drill/drillTypes.ts";
import { parseDuration } from "../../../data/scenarios/duration.ts";
import type { ScenarioFile } from "../../../data/scenarios/schema.ts";
import { shardName } from "../../../model/protocol/shards.ts";
import { formatDuration } from "../../layout/timeFormat.ts";
import type { CellOutage, DrillResult } from "../../store/drillResult.ts";
import { listMoments } from "./drillMoments.ts";

function findEnd({ until }: ScenarioFile): Micros {
  return parseDuration(present(until, "the end of a drill's run"));
}

function describeOutage({ recovery, hasOutage, isFinished, figures }: FailureTrial): string {
  if (recovery === "never") return "Writes did not resume.";
  if (recovery === "afterRepair") return "Writes stopped until the repair.";
  if (hasOutage) return `Writes stopped for up to ${formatOutage(figures.writeOutageSeconds)} s.`;
  return isFinished ? "There was no outage." : "The test did not finish.";
}

function describeLosses({ figures: { lostInTime, lostAfterTimeout } }: FailureTrial): string {
  if (lostInTime > 0) return `${plural(lostInTime, "write was", "writes were")} lost.`;
  if (lostAfterTimeout > 0) return `${plural(lostAfterTimeout, "late write was", "late writes were")} lost.`;
  return "Nothing was lost.";
}

function findCellOutage(trial: FailureTrial, { phases }: TrialExplanation): CellOutage | undefined {
  const { outage, figures, scenario } = trial;
  const [first, last] = [phases[0], phases.at(-1)];
  const { workload, shards } = configOfSetup(scenario);
  const client = clientIds(workload.clients).find((id) => nameOf(id) === outage?.client);
  if (outage === undefined || client === undefined || first === undefined || last === undefined) return undefined;
  const figure = `${formatOutage(figures.writeOutageSeconds)} s`;
  const subject = `${outage.client}’s ${figure} outage${shards === undefined ? "" : ` in shard ${shardName(outage.shard)}`}`;
  return {
    client,
    shard: outage.shard,
    from: first.from,
    to: last.to,
    figure,
    phases: phases.map(({ from, to, seconds, label }) => ({
      to,
      text: `Current phase of ${subject}: ${seconds < 0.1 ? formatDuration(to - from) : `${formatOutage(seconds)} s`} ${label}.`,
    })),
  };
}

export function createCellResult(trial: FailureTrial, column: DrillColumn): DrillResult {
  const { scenario, isolatedClients, recovery } = trial;
  const explanation = explainTrial(trial, column);
  const endsAt = findEnd(scenario);
  return {
    summary: describeTrial(trial),
    cause: explanation.cause,
    headline: `${describeOutage(trial)} ${describeLosses(trial)}`,
    outage: findCellOutage(trial, explanation),
    isolatedClients,
    moments: listMoments(scenario, endsAt, explanation.phases, recovery === "never"),
    endsAt,
  };
}

/** For a run of which only the script and one sentence are known. */
export function createScenarioResult(scenario: ScenarioFile, summary: string): DrillResult {
  const endsAt = findEnd(scenario);
  const moments = listMoments(scenario, endsAt);
  return { summary, cause: undefined, headline: summary, outage: undefined, isolatedClients: [], moments, endsAt };
}
