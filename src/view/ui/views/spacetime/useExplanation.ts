/** Asks the session the page's current question "why?". A later question replaces an earlier one. */
import { useEffect, useState } from "react";
import type { Explanation, WhyQuestion } from "../../../../model/protocol/events/chronicle.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

export interface WhyResult {
  readonly question: WhyQuestion;
  /** Undefined if no cause was found. */
  readonly explanation: Explanation | undefined;
}

/** Undefined without a question, and until its answer has arrived. */
export function useExplanation(): WhyResult | undefined {
  const services = useServices();
  const question = useViewState((state) => state.why);
  const [result, setResult] = useState<WhyResult>();
  useEffect(() => {
    if (question === undefined) return undefined;
    let isLate = false;
    void notifyOnError(services, () => services.session.query("why", question)).then((explanation) => {
      if (!isLate) setResult({ question, explanation });
    });
    return () => {
      isLate = true;
    };
  }, [services, question]);
  return result?.question === question ? result : undefined;
}
