/** Computes comparisons in a thread, which keeps its columns if only some columns of the request change. */
import { useCallback, useEffect, useRef, useState } from "react";
import { isSame } from "../../../base/equality.ts";
import { errorWords } from "../../../base/wording.ts";
import type { ComparedRun, ComparisonOrder, PerColumn, RunComparison } from "../../../model/protocol/comparison.ts";
import { useServices } from "../appContext.ts";
import { Playhead } from "./playhead.ts";

/** The results of a comparison, of which some may still be missing. */
export interface FoundComparison {
  readonly order: ComparisonOrder;
  /** The run of each column; undefined while it is being computed. */
  readonly runs: PerColumn<ComparedRun>;
  readonly playhead: Playhead;
}

/** The progress of a comparison. `share` is the computed part of it, from 0 to 1. */
export type ComparisonState =
  /** `found` has the results of the previous request that are still valid. */
  | { readonly kind: "computing"; readonly share: number; readonly found: FoundComparison | undefined }
  | { readonly kind: "cancelled" }
  | { readonly kind: "failed"; readonly message: string }
  | { readonly kind: "done"; readonly found: FoundComparison };

const BEGUN: ComparisonState = { kind: "computing", share: 0, found: undefined };

/** A thread that computes comparisons, with its last request. */
interface Thread {
  readonly comparison: RunComparison;
  readonly playhead: Playhead;
  order: ComparisonOrder;
}

/** True if two requests for a comparison have nothing different but their columns. */
function differInColumns(one: ComparisonOrder, other: ComparisonOrder): boolean {
  return one.kind === "settings" && other.kind === "settings" && isSame({ ...one, columns: other.columns }, other);
}

function end({ comparison, playhead }: Thread): void {
  playhead.pause();
  comparison.close();
}

/** Computes the comparison `order`, and returns its progress with functions to cancel and to start it again. */
export function useComparison(order: ComparisonOrder | undefined) {
  const { openComparison } = useServices();
  const [state, setState] = useState<ComparisonState>(BEGUN);
  const [isCancelled, setCancelled] = useState(false);
  const open = useRef<Thread>(undefined);
  const close = useCallback(() => {
    if (open.current !== undefined) end(open.current);
    open.current = undefined;
  }, []);
  useEffect(() => close, [close]);
  useEffect(() => {
    if (order === undefined || isCancelled) return close();
    let isOver = false;
    const fail = (comparison: RunComparison, error: unknown) => {
      // When a thread is closed, its pending requests fail. That is not an error.
      if (open.current?.comparison !== comparison) return;
      close();
      setState({ kind: "failed", message: errorWords(error) });
    };
    const begin = (): Thread => {
      const comparison = openComparison(order);
      const pictures: RunComparison["pictures"] = (at, motion) => comparison.pictures(at, motion);
      const onProblem = (error: unknown) => fail(comparison, error);
      return { comparison, order, playhead: new Playhead({ span: order, pictures, onProblem }) };
    };
    const known = async (thread: Thread): Promise<FoundComparison | undefined> => {
      if (thread.order === order || order.kind !== "settings") return undefined;
      thread.order = order;
      const runs = await thread.comparison.choose(order.columns);
      thread.playhead.forget();
      return runs.some((run) => run !== undefined) ? { order, runs, playhead: thread.playhead } : undefined;
    };
    const compute = async (thread: Thread) => {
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
    if (open.current !== undefined && !differInColumns(open.current.order, order)) close();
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
