import { useEffect, useState } from "react";
import { deepEqual } from "../../../../base/equality.ts";
import { listGreyTerms } from "../../drawing/figures/termHues.ts";
import { useServices } from "../../shared/hooks/appContext.ts";

/** The terms whose log entries are grey on the stage. Causes a render only when they change. */
export function useGreyTerms(): readonly number[] {
  const { frames } = useServices();
  const [terms, setTerms] = useState<readonly number[]>([]);
  useEffect(() => {
    let previous: readonly number[] = [];
    return frames.subscribe((frame) => {
      const next = listGreyTerms(frame);
      if (!deepEqual(previous, next)) setTerms(next);
      previous = next;
    });
  }, [frames]);
  return terms;
}
