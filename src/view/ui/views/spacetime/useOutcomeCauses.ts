/** Searches for the causes of the outcome that the page asks about, until the answer arrives or the question changes. */
import { useEffect, useState } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import { type CauseSearchState, NO_CAUSES_WITH_SHARDS } from "../../../../model/protocol/events/outcomeCauses.ts";
import { hasOpenQuestion, isUnanswered } from "../../../store/lessons/lessonProgress.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** `obstacle` says why there was no search, or why it failed. */
export type CausesResult = CauseSearchState & { readonly obstacle?: string };

function refuse(obstacle: string): CausesResult {
  return { isDone: true, causes: undefined, obstacle };
}

function whyNoSearch(state: ViewState): string | undefined {
  if (hasOpenQuestion(state) || isUnanswered(state.scenario?.suspendedLesson?.progress))
    return "The causes would give away an answer. They appear after the lesson's last question.";
  if (isPuzzleOpen(state)) return "Causes are not shown in a puzzle, because they could give away its solution.";
  return state.sharded === undefined ? undefined : NO_CAUSES_WITH_SHARDS;
}

/** Undefined unless the page asks about an outcome. */
export function useOutcomeCauses(): CausesResult | undefined {
  const { session } = useServices();
  const question = useViewState(({ why }) => (why?.kind === "outcome" ? why : undefined));
  const obstacle = useViewState(whyNoSearch);
  const [result, setResult] = useState<CausesResult>();
  // Looking further back in the chain of events asks about the same outcome.
  const { at, sequence } = question ?? {};
  useEffect(() => {
    if (at === undefined || sequence === undefined || obstacle !== undefined) return undefined;
    let isCancelled = false;
    const search = async (isNew: boolean): Promise<void> => {
      const next = await session
        .query("causes", { at, sequence }, isNew)
        .catch((error: unknown) => refuse(`The causes could not be tested: ${errorMessage(error)}`));
      if (isCancelled) return;
      setResult(next);
      if (!next.isDone) await search(false);
    };
    void search(true);
    return () => {
      isCancelled = true;
      setResult(undefined);
    };
  }, [session, at, sequence, obstacle]);
  if (question === undefined) return undefined;
  return obstacle === undefined ? (result ?? { isDone: false, replayCount: 0 }) : refuse(obstacle);
}
