/** Keeps the result of a session query up to date while the run plays, seeks or shows a what-if preview. */
import { useEffect, useState } from "react";
import { deepEqual } from "../../../../base/equality.ts";
import { errorMessage } from "../../../../base/formatText.ts";
import type { SessionReader } from "../../../../model/protocol/session.ts";
import { useServices, useViewState } from "./appContext.ts";
import { reportOutdated } from "./diagramLag.ts";
import { pollOnRunChange } from "./pollOnRunChange.ts";

const POLL_INTERVAL_MS = 100;

export interface RunQueryResult<Answer> {
  readonly answer?: Answer;
  readonly problem?: string;
}

type RunQuery<Answer> = (session: SessionReader) => Promise<Answer>;

interface RunQueryOptions {
  readonly intervalMs?: number;
  /** Returns the previous query's answer until the new one arrives. The answer must then include what was asked. */
  readonly keepsPrevious?: boolean;
}

interface LatestResult<Answer> {
  readonly runId: number;
  readonly query: RunQuery<Answer>;
  readonly result: RunQueryResult<Answer>;
}

/**
 * `query` must keep its identity between renders. The answer keeps its identity until its content changes. While it
 * belongs to another position of the run, the open diagram is marked as outdated.
 */
export function useRunQuery<Answer>(
  query: RunQuery<Answer>,
  { intervalMs = POLL_INTERVAL_MS, keepsPrevious = false }: RunQueryOptions = {},
): RunQueryResult<Answer> {
  const services = useServices();
  const runId = useViewState((state) => state.runId);
  const [latest, setLatest] = useState<LatestResult<Answer>>();
  useEffect(
    () =>
      pollOnRunChange(services, {
        interval: intervalMs,
        runQuery: () => query(services.session),
        onAnswer: (answer) =>
          setLatest((previous) => {
            const isSame =
              previous?.runId === runId && previous.query === query && deepEqual(previous.result, { answer });
            return isSame ? previous : { runId, query, result: { answer } };
          }),
        onProblem: (error) => setLatest({ runId, query, result: { problem: errorMessage(error) } }),
        onOutdated: reportOutdated,
      }),
    [services, query, intervalMs, runId],
  );
  if (latest?.runId !== runId) return {};
  return latest.query === query || (keepsPrevious && latest.result.problem === undefined) ? latest.result : {};
}
