/** What real clusters did in the drill's failures. `npm run docs:generate` copies the figures from the recordings. */
import * as z from "zod/mini";
import { deepEqual } from "../../base/equality.ts";
import { formatCount, plural } from "../../base/formatText.ts";
import { groupBy } from "../../base/groupBy.ts";
import { checkSetup } from "./clusterSetup.ts";
import { formatOutage, formatRange } from "./drillText.ts";
import type { CellResult, ClusterSetup, Range } from "./drillTypes.ts";
import recordings from "./recordedRuns.json" with { type: "json" };
import { configWithoutVectors, presetOfSetup } from "./setupChanges.ts";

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

/** One sentence for each version of the server that was recorded in this failure, with exactly this setup. */
export function describeRecordedRuns(
  setup: ClusterSetup,
  { worst: { failure }, lostWrites }: CellResult,
): readonly string[] {
  const { database } = presetOfSetup(setup) ?? {};
  const config = configWithoutVectors(setup);
  const matching = recordings.filter((recording) => {
    const recorded = database && failure in recording.failures ? checkSetup(recording.setup) : undefined;
    return (
      recorded?.ok &&
      presetOfSetup(recorded.value)?.database === database &&
      deepEqual(configWithoutVectors(recorded.value), config)
    );
  });
  return groupBy(matching, ({ server }) => server).map((same) => {
    const listRuns = (some: Readonly<typeof matching>): RecordedRuns =>
      some.flatMap(({ failures }) => runsSchema.parse(Reflect.get(failures, failure)));
    const [runs, busy] = [listRuns(same), listRuns(same.filter(({ busyMachine }) => busyMachine)).length];
    const load = busy === 0 ? "" : `${busy < runs.length ? `, ${busy} of them` : ""} on a busy machine`;
    const source = `${same[0].server}, ${plural(runs.length, "run")}${load}`;
    const isMissed = lostWrites.max === 0 && runs.some(([, , lost]) => lost > 0);
    return `On real servers (${source}), ${describeRuns(runs)}.${isMissed ? " The simulation misses that loss." : ""}`;
  });
}
