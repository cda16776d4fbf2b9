/** Computes a comparison in a worker. When the user edits some columns, the results of the others are reused. */
import { useCallback, useEffect, useRef, useState } from "react";
import { deepEqual } from "../../../../base/equality.ts";
import { errorMessage } from "../../../../base/formatText.ts";
import type {
  ComparedRun,
  ComparisonRequest,
  PerColumn,
  RunComparison,
} from "../../../../model/protocol/comparison.ts";
import { useServices } from "../../shared/hooks/appContext.ts";
import { Playhead } from "./playhead.ts";

/** The results of a comparison, of which some may still be missing. */
export interface ComparisonResults {
  readonly request: ComparisonRequest;
  /** The run of each column; undefined while it is being computed. */
  readonly runs: PerColumn<ComparedRun>;
  readonly playhead: Playhead;
}

/** The progress of a comparison. `share` is the computed part of it, from 0 to 1. */
export type ComparisonState =
  /** `results` has the results of the previous request that are still valid. */
  | { readonly kind: "computing"; readonly share: number; readonly results: ComparisonResults | undefined }
  | { readonly kind: "cancelled" }
  | { readonly kind: "failed"; readonly message: string }
  | { readonly kind: "done"; readonly results: ComparisonResults };

const INITIAL_STATE: ComparisonState = { kind: "computing", share: 0, results: undefined };

interface ComparisonWorker {
  readonly comparison: RunComparison;
  readonly playhead: Playhead;
  request: ComparisonRequest;
}

function differOnlyInColumns(a: ComparisonRequest, b: ComparisonRequest): boolean {
  return a.kind === "settings" && b.kind === "settings" && deepEqual({ ...a, columns: b.columns }, b);
}

function closeWorker({ comparison, playhead }: ComparisonWorker): void {
  playhead.pause();
  comparison.close();
}

/** Computes the comparison `request`, and returns its progress with functions to cancel and to start it again. */
export function useRunComparison(request: ComparisonRequest | undefined) {
  const { openComparison } = useServices();
  const [state, setState] = useState<ComparisonState>(INITIAL_STATE);
  const [isCancelled, setCancelled] = useState(false);
  const workerRef = useRef<ComparisonWorker>(undefined);
  const close = useCallback(() => {
    if (workerRef.current !== undefined) closeWorker(workerRef.current);
    workerRef.current = undefined;
  }, []);
  useEffect(() => close, [close]);
  useEffect(() => {
    if (request === undefined || isCancelled) return close();
    let isOver = false;
    const fail = (comparison: RunComparison, error: unknown) => {
      // Closing a worker rejects its pending requests, which is expected.
      if (workerRef.current?.comparison !== comparison) return;
      close();
      setState({ kind: "failed", message: errorMessage(error) });
    };
    const begin = (): ComparisonWorker => {
      const comparison = openComparison(request);
      const computeFrames: RunComparison["pictures"] = (at, motion) => comparison.pictures(at, motion);
      const computePoints: RunComparison["points"] = (column, question) => comparison.points(column, question);
      const onProblem = (error: unknown) => fail(comparison, error);
      return {
        comparison,
        request,
        playhead: new Playhead({ span: request, computeFrames, computePoints, onProblem }),
      };
    };
    const readResults = async (thread: ComparisonWorker): Promise<ComparisonResults | undefined> => {
      if (thread.request === request || request.kind !== "settings") return undefined;
      thread.request = request;
      const runs = await thread.comparison.choose(request.columns);
      thread.playhead.clearFrames();
      return runs.some((run) => run !== undefined) ? { request, runs, playhead: thread.playhead } : undefined;
    };
    const compute = async (thread: ComparisonWorker) => {
      const results = await readResults(thread);
      for (let share = 0; !isOver;) {
        setState({ kind: "computing", share, results });
        const progress = await thread.comparison.advance();
        if (isOver) return;
        const { result: runs } = progress;
        if (runs !== undefined)
          return setState({ kind: "done", results: { request, runs, playhead: thread.playhead } });
        share = progress.fractionDone;
      }
    };
    if (workerRef.current !== undefined && !differOnlyInColumns(workerRef.current.request, request)) close();
    workerRef.current ??= begin();
    const { current: thread } = workerRef;
    compute(thread).catch((error: unknown) => fail(thread.comparison, error));
    return () => {
      isOver = true;
    };
  }, [request, isCancelled, openComparison, close]);
  const cancel = useCallback(() => {
    setCancelled(true);
    setState({ kind: "cancelled" });
  }, []);
  const retry = useCallback(() => setCancelled(false), []);
  return { state, cancel, retry };
}
