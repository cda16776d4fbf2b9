/** What real clusters did in the drill's failures. `npm run docs:generate` copies the figures from the recordings. */
import * as z from "zod/mini";
import { deepEqual } from "../../base/equality.ts";
import { formatCount, plural } from "../../base/formatText.ts";
import { groupBy } from "../../base/groupBy.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { formatRange } from "./cellResult.ts";
import { checkSetup } from "./clusterSetup.ts";
import { formatOutage } from "./drillText.ts";
import type { CellResult, ClusterSetup, Range } from "./drillTypes.ts";
import type { FailureId } from "./failures.ts";
import recordings from "./recordedRuns.json" with { type: "json" };
import { configWithoutVectors } from "./setupChanges.ts";

/** Each run is its recovery, its outage in seconds, and its lost writes. */
const runsSchema = z.array(z.tuple([z.enum(["alone", "afterRepair", "never"]), z.number(), z.number()]));

type RecordedRuns = z.infer<typeof runsSchema>;

/** A real pause below this length is the machine's noise. */
const LEAST_OUTAGE_SECONDS = 0.2;

function findRange(values: readonly number[]): Range {
  return { min: Math.min(...values), max: Math.max(...values) };
}

function describeRuns(runs: RecordedRuns): string {
  const outcomes = groupBy(runs, ([recovery]) => recovery).map((same) => {
    const [[recovery]] = same;
    if (recovery !== "alone") return recovery === "never" ? "writes did not resume" : "writes stopped until the repair";
    const outage = findRange(same.map(([, seconds]) => seconds));
    return outage.max < LEAST_OUTAGE_SECONDS
      ? "writes did not stop"
      : `writes stopped for ${formatRange(outage, formatOutage)} s`;
  });
  const lost = findRange(runs.map(([, , writes]) => writes));
  return `${outcomes.join(" or ")}, and ${lost.max === 0 ? "none were" : `${formatRange(lost, formatCount)} ${lost.max === 1 ? "was" : "were"}`} lost`;
}

let configs: readonly (RunConfig | undefined)[] | undefined;

/** The recordings of this failure with exactly this setup, however it is spelled. */
function findRecordings(setup: ClusterSetup, failure: FailureId): Readonly<typeof recordings> {
  configs ??= recordings.map((recording) => {
    const checked = checkSetup(recording.setup);
    return checked.ok ? configWithoutVectors(checked.value) : undefined;
  });
  const config = configWithoutVectors(setup);
  return recordings.filter(({ failures }, at) => failure in failures && deepEqual(configs?.[at], config));
}

function listRuns(some: Readonly<typeof recordings>, failure: FailureId): RecordedRuns {
  return some.flatMap(({ failures }) => runsSchema.parse(Reflect.get(failures, failure)));
}

function isLossMissed(runs: RecordedRuns, { lostWrites }: CellResult): boolean {
  return lostWrites.max === 0 && runs.some(([, , lost]) => lost > 0);
}

/** One sentence for each version of the server that was recorded. */
export function describeRecordedRuns(setup: ClusterSetup, result: CellResult): readonly string[] {
  const { failure } = result.worst;
  return groupBy(findRecordings(setup, failure), ({ server }) => server).map((same) => {
    const runs = listRuns(same, failure);
    const busy = listRuns(
      same.filter(({ busyMachine }) => busyMachine),
      failure,
    ).length;
    const load = busy === 0 ? "" : `${busy < runs.length ? `, ${busy} of them` : ""} on a busy machine`;
    const miss = isLossMissed(runs, result) ? " The simulation misses that loss." : "";
    return `On real servers (${same[0].server}, ${plural(runs.length, "run")}${load}), ${describeRuns(runs)}.${miss}`;
  });
}
