import { useMemo } from "react";
import { keepIfEqual } from "../../base/equality.ts";
import type { ClientId } from "../../base/ids.ts";
import { type PolicyAnswer, policyAnswer } from "../store/policyAnswer.ts";
import { useServices, useView } from "./appContext.ts";

/** The replica that would answer a search of `client` now, and why; undefined without a client or a frame. */
export function usePolicyAnswer(client: ClientId | undefined): PolicyAnswer | undefined {
  const { frames } = useServices();
  const answerNow = useMemo(() => {
    let known: PolicyAnswer | undefined;
    return () => {
      const { latest } = frames;
      const answer = latest === undefined || client === undefined ? undefined : policyAnswer(latest, client);
      known = keepIfEqual(known, answer);
      return known;
    };
  }, [frames, client]);
  return useView(answerNow);
}
