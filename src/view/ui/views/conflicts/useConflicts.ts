/** Loads the write conflicts as they were at the end of the last partition, or the current ones during a partition. */
import { useEffect, useState } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import type { Conflicts } from "../../../../model/protocol/leaderless/conflict.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { pollOnRunChange } from "../../shared/hooks/pollOnRunChange.ts";

const POLL_INTERVAL_MS = 500;

interface AnsweredConflicts extends Conflicts {
  /** The label of the query that the search results answer. */
  readonly queryLabel: string | undefined;
}

/**
 * The run's conflicts, with details for item `chosenId`, or undefined while loading. Fetches once, so that the text does
 * not change while it is being read. During a partition, it polls until the first conflict appears, and again
 * after a seek to an earlier time.
 */
export function useConflicts(chosenId: string | undefined): AnsweredConflicts | undefined {
  const services = useServices();
  const [conflicts, setConflicts] = useState<AnsweredConflicts>();
  const query = useViewState((state) => state.query.vector);
  const queryLabel = useViewState(({ query }) => (query.vector === undefined ? undefined : query.label));
  const at = useViewState(({ conflict, disconnectedLinks }) =>
    disconnectedLinks.length > 0 ? undefined : conflict?.at,
  );
  const narratedId = useViewState(({ conflict, disconnectedLinks }) =>
    disconnectedLinks.length > 0 ? undefined : conflict?.id,
  );
  const isPartitioned = useViewState(({ disconnectedLinks }) => disconnectedLinks.length > 0);
  const [rewindCount, setRewindCount] = useState(0);
  const positionKey = useViewState(({ runId, extent }) => `${runId} ${extent.branch} ${rewindCount}`);
  // biome-ignore lint/correctness/useExhaustiveDependencies(positionKey): another branch or an earlier time may have other texts.
  useEffect(() => {
    let answeredAt = Number.POSITIVE_INFINITY;
    const getNow = (): number => services.store.getState().virtualNow;
    const stop = pollOnRunChange(services, {
      interval: POLL_INTERVAL_MS,
      runQuery: () =>
        getNow() < answeredAt
          ? services.session.query("conflicts", { at, id: chosenId, preferredId: narratedId, query })
          : undefined,
      onAnswer: (answer) => {
        setConflicts({ ...answer, queryLabel });
        answeredAt = answer.selected === undefined ? Number.POSITIVE_INFINITY : getNow();
        if (!isPartitioned) stop();
      },
      onProblem: (error) => {
        stop();
        services.store.getState().notify(`Could not read the disks: ${errorMessage(error)}`);
      },
    });
    // A conflict must not stay on the screen after a seek to before it was found.
    const unsubscribe = services.store.subscribe(({ virtualNow }) => {
      if (!isPartitioned || !Number.isFinite(answeredAt) || virtualNow >= answeredAt) return;
      answeredAt = Number.POSITIVE_INFINITY;
      setConflicts(undefined);
      setRewindCount((count) => count + 1);
    });
    return () => {
      stop();
      unsubscribe();
    };
  }, [services, at, chosenId, narratedId, query, queryLabel, positionKey, isPartitioned]);
  return conflicts;
}
