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
  readonly order: ComparisonRequest;
  /** The run of each column; undefined while it is being computed. */
  readonly runs: PerColumn<ComparedRun>;
  readonly playhead: Playhead;
}

/** The progress of a comparison. `share` is the computed part of it, from 0 to 1. */
export type ComparisonState =
  /** `found` has the results of the previous request that are still valid. */
  | { readonly kind: "computing"; readonly share: number; readonly found: ComparisonResults | undefined }
  | { readonly kind: "cancelled" }
  | { readonly kind: "failed"; readonly message: string }
  | { readonly kind: "done"; readonly found: ComparisonResults };

const INITIAL_STATE: ComparisonState = { kind: "computing", share: 0, found: undefined };

/** A comparison worker and its latest request. */
interface ComparisonWorker {
  readonly comparison: RunComparison;
  readonly playhead: Playhead;
  order: ComparisonRequest;
}

function differOnlyInColumns(one: ComparisonRequest, other: ComparisonRequest): boolean {
  return one.kind === "settings" && other.kind === "settings" && deepEqual({ ...one, columns: other.columns }, other);
}

function closeWorker({ comparison, playhead }: ComparisonWorker): void {
  playhead.pause();
  comparison.close();
}

/** Computes the comparison `order`, and returns its progress with functions to cancel and to start it again. */
export function useRunComparison(order: ComparisonRequest | undefined) {
  const { openComparison } = useServices();
  const [state, setState] = useState<ComparisonState>(INITIAL_STATE);
  const [isCancelled, setCancelled] = useState(false);
  const open = useRef<ComparisonWorker>(undefined);
  const close = useCallback(() => {
    if (open.current !== undefined) closeWorker(open.current);
    open.current = undefined;
  }, []);
  useEffect(() => close, [close]);
  useEffect(() => {
    if (order === undefined || isCancelled) return close();
    let isOver = false;
    const fail = (comparison: RunComparison, error: unknown) => {
      // Closing a worker rejects its pending requests, which is expected.
      if (open.current?.comparison !== comparison) return;
      close();
      setState({ kind: "failed", message: errorMessage(error) });
    };
    const begin = (): ComparisonWorker => {
      const comparison = openComparison(order);
      const pictures: RunComparison["pictures"] = (at, motion) => comparison.pictures(at, motion);
      const onProblem = (error: unknown) => fail(comparison, error);
      return { comparison, order, playhead: new Playhead({ span: order, pictures, onProblem }) };
    };
    const known = async (thread: ComparisonWorker): Promise<ComparisonResults | undefined> => {
      if (thread.order === order || order.kind !== "settings") return undefined;
      thread.order = order;
      const runs = await thread.comparison.choose(order.columns);
      thread.playhead.forget();
      return runs.some((run) => run !== undefined) ? { order, runs, playhead: thread.playhead } : undefined;
    };
    const compute = async (thread: ComparisonWorker) => {
      const found = await known(thread);
      for (let share = 0; !isOver; ) {
        setState({ kind: "computing", share, found });
        const progress = await thread.comparison.advance();
        if (isOver) return;
        const { result: runs } = progress;
        if (runs !== undefined) return setState({ kind: "done", found: { order, runs, playhead: thread.playhead } });
        share = progress.share;
      }
    };
    if (open.current !== undefined && !differOnlyInColumns(open.current.order, order)) close();
    open.current ??= begin();
    const { current: thread } = open;
    compute(thread).catch((error: unknown) => fail(thread.comparison, error));
    return () => {
      isOver = true;
    };
  }, [order, isCancelled, openComparison, close]);
  const cancel = useCallback(() => {
    setCancelled(true);
    setState({ kind: "cancelled" });
  }, []);
  const again = useCallback(() => setCancelled(false), []);
  return { state, cancel, again };
}
