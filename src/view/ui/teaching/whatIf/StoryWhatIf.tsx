/**
 * After writes are lost, lets the user drag the write quorum to see whether waiting for more replicas would have
 * helped.
 */
import { useEffect } from "react";
import type { Micros } from "../../../../base/units.ts";
import { startWhatIf } from "../../../controllers/lessons/whatIfPreviews.ts";
import { createQuorumWhatIf } from "../../../controllers/replication/quorumReplay.ts";
import { countLostWrites } from "../../../store/writes/lostWrites.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useRealRunView } from "./useRealRunView.ts";
import { WhatIfPrompt } from "./WhatIfPrompt.tsx";

interface StoryWhatIfProps {
  /** The time of the partition or crash that caused the loss. */
  readonly causeAt: Micros;
  /** The fallback question, shown if no what-if value can be offered. */
  readonly question: string | undefined;
}

export default function StoryWhatIf({ causeAt, question }: StoryWhatIfProps) {
  const services = useServices();
  const lostCount = useRealRunView((state) => (state.preview === undefined ? countLostWrites(state).total : undefined));
  const isAvailable = useViewState(({ whatIf }) => whatIf !== undefined);
  // Renew the offer after each loss, because the previews end there. Never base an offer on a preview's own state.
  useEffect(() => {
    const offer = lostCount === undefined ? undefined : createQuorumWhatIf(services.store.getState(), causeAt);
    return offer && startWhatIf(services, offer);
  }, [services, causeAt, lostCount]);
  return isAvailable ? <WhatIfPrompt /> : <p className="steps-question strong balanced">{question}</p>;
}
