/** Keeps the result of a session query up to date while the run plays, seeks or shows a what-if preview. */
import { useEffect, useState } from "react";
import { deepEqual } from "../../../../base/equality.ts";
import { errorMessage } from "../../../../base/formatText.ts";
import type { ClusterSession } from "../../../../model/protocol/session.ts";
import { useServices, useView } from "./appContext.ts";
import { reportOutdated } from "./diagramLag.ts";
import { pollOnRunChange } from "./pollOnRunChange.ts";

const POLL_INTERVAL_MS = 100;

export interface RunQueryResult<Answer> {
  readonly answer?: Answer;
  readonly problem?: string;
}

/**
 * `query` must keep its identity between renders. The answer keeps its identity until its content changes. While it
 * belongs to another position of the run, the open diagram is marked as outdated.
 */
export function useRunQuery<Answer>(
  query: (session: ClusterSession) => Promise<Answer>,
  intervalMs: number = POLL_INTERVAL_MS,
): RunQueryResult<Answer> {
  const services = useServices();
  const runId = useView((state) => state.runId);
  const [latest, setLatest] = useState<RunQueryResult<Answer> & { readonly runId: number }>();
  useEffect(
    () =>
      pollOnRunChange(services, {
        interval: intervalMs,
        ask: () => query(services.session),
        onAnswer: (answer) => setLatest((known) => (deepEqual(known, { runId, answer }) ? known : { runId, answer })),
        onProblem: (error) => setLatest({ runId, problem: errorMessage(error) }),
        onOutdated: reportOutdated,
      }),
    [services, query, intervalMs, runId],
  );
  return latest?.runId === runId ? latest : {};
}
