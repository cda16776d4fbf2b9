/** Adds to a run the observers that its report needs. */

import type { LocalCluster, Run } from "../cluster/run.ts";
import type { Report } from "../protocol/report.ts";
import { shardName } from "../protocol/shards.ts";
import { StoreRun } from "../shards/storeRun.ts";
import { Availability } from "../watch/availability.ts";
import { RunLatencies } from "../watch/latencies.ts";
import { monitorOf, type Readers } from "../watch/monitor.ts";
import { type Observer, together } from "../watch/observers.ts";
import { Outcomes } from "../watch/outcomes.ts";
import { ReadQuality } from "../watch/readQuality.ts";
import { RecallProbe } from "../watch/recall.ts";
import { reportOn } from "./clusterReport.ts";
import { Exposure } from "./exposure.ts";
import { OwnWrites } from "./ownWrites.ts";
import { Rivalry } from "./rivalry.ts";
import { latenciesOfStore, type MeasuredShard, reportOnStore, StoreCounts } from "./storeReport.ts";

/** The parts of the run's monitor that a report needs: the verdicts, but nothing that only the page shows. */
export const REPORTED: Readers = { verdicts: true, customers: false, view: false };

/** Reports on a run as it stands, any number of times. The model has no clock, so the caller says the real time. */
type Reporter<Result> = (wallSeconds: number) => Result;

interface Reported {
  readonly report: Report;
  readonly latencies: RunLatencies;
}

function measureCluster(
  run: LocalCluster,
  title: string,
  others: readonly Observer[],
): Reporter<Omit<MeasuredShard, "exposure">> {
  const { state } = run;
  monitorOf(state).endWaiting();
  const meters = {
    latencies: new RunLatencies(),
    readQuality: new ReadQuality(state),
    recall: new RecallProbe(state),
    outcomes: new Outcomes(),
    availability: new Availability(run),
    rivalry: new Rivalry(state),
    ownWrites: new OwnWrites(),
  };
  state.observer = together([...Object.values(meters).map(({ observer }) => observer), ...others]);
  return (wallSeconds) => ({ ...meters, report: reportOn(state, { ...meters, title, wallSeconds }) });
}

function measureStore({ store, clusters }: StoreRun, title: string, others: readonly Observer[]): Reporter<Reported> {
  const reporters = clusters.map((cluster, shard): Reporter<MeasuredShard> => {
    const own = others.flatMap((other) => other.ofShard?.(shard) ?? []);
    const exposure = new Exposure(cluster.state);
    const reportNow = measureCluster(cluster, `${title}, shard ${shardName(shard)}`, [exposure.observer, ...own]);
    return (wallSeconds) => ({ ...reportNow(wallSeconds), exposure });
  });
  const counts = new StoreCounts();
  store.onAnswer = (answer) => {
    counts.note(answer);
    for (const other of others) other.merged?.(answer);
  };
  store.onMove = (news) => {
    counts.moves[news.what] += 1;
    for (const other of others) other.moved?.(news);
  };
  store.onRebuild = (news) => {
    counts.noteRebuild(news);
    for (const other of others) other.rebuilt?.(news);
  };
  return (wallSeconds) => {
    store.settle();
    const shards = reporters.map((reportNow) => reportNow(wallSeconds));
    const report = reportOnStore(store, shards, counts, { title, wallSeconds });
    return { report, latencies: latenciesOfStore(shards, counts) };
  };
}

/** Begins to measure a run that has had no event yet, with `others` as additional observers. */
export function measureRun(run: Run, title: string, others: readonly Observer[] = []): Reporter<Reported> {
  return run instanceof StoreRun ? measureStore(run, title, others) : measureCluster(run, title, others);
}
