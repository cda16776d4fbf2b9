/** Polls the session for the report on index recall. */
import { useEffect, useState } from "react";
import type { IndexReport } from "../../../../../model/protocol/search/indexReports.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { pollOnRunChange } from "../../../shared/hooks/pollOnRunChange.ts";

const BASE_INTERVAL_MS = 1_000;
/** The report scans every item for each query, so polling slows by one base interval per this many items. */
const ITEMS_PER_INTERVAL = 5_000;
const MAX_INTERVAL_FACTOR = 20;

/** Real time in milliseconds between two requests for the report, when the largest replica has this number of items. */
export function reportInterval(items: number): number {
  return BASE_INTERVAL_MS * Math.min(MAX_INTERVAL_FACTOR, Math.max(1, Math.ceil(items / ITEMS_PER_INTERVAL)));
}

/** The newest report on the search index, requested again when the run has changed. */
export function useIndexReport(): IndexReport | undefined {
  const services = useServices();
  const interval = useViewState(({ replicas }) =>
    reportInterval(Math.max(0, ...replicas.map((replica) => replica.vectorCount))),
  );
  const subject = useViewState(({ runId, sharded, config }) =>
    JSON.stringify([runId, sharded?.selectedShard, config?.cluster.searchIndex]),
  );
  const [latest, setLatest] = useState<{ readonly subject: string; readonly report: IndexReport }>();
  useEffect(
    () =>
      pollOnRunChange(services, {
        interval,
        runQuery: () => {
          const { runError, indexProgress } = services.store.getState();
          return runError === undefined && indexProgress === undefined
            ? services.session.query("indexReport")
            : undefined;
        },
        onAnswer: (report) => setLatest({ subject, report }),
        // An error that has stopped the run is shown by the banner on the stage.
        onProblem: () => undefined,
      }),
    [services, interval, subject],
  );
  return latest?.subject === subject ? latest.report : undefined;
}
