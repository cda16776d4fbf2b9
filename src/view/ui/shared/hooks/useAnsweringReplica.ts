import { useMemo } from "react";
import { keepIfEqual } from "../../../../base/equality.ts";
import type { ClientId } from "../../../../base/ids.ts";
import { predictRead, type ReadPrediction } from "../../../store/search/readPrediction.ts";
import { useServices, useViewState } from "./appContext.ts";

/** Returns the replica that would answer this client's search now under the read policy, and why. */
export function useAnsweringReplica(client: ClientId | undefined): ReadPrediction | undefined {
  const { frames } = useServices();
  const predictAnswer = useMemo(() => {
    let previous: ReadPrediction | undefined;
    return () => {
      const { latest } = frames;
      const answer = latest === undefined || client === undefined ? undefined : predictRead(latest, client);
      previous = keepIfEqual(previous, answer);
      return previous;
    };
  }, [frames, client]);
  return useViewState(predictAnswer);
}
