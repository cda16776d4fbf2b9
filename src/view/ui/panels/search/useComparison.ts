import { useEffect } from "react";
import { errorWords } from "../../../../base/wording.ts";
import { showsShards } from "../../../store/shownShard.ts";
import { type AppServices, useServices, useView } from "../../appContext.ts";
import { pollWhenMoved } from "../../pollWhenMoved.ts";

/** Real time in milliseconds between two checks whether the answers may have changed. */
const INTERVAL = 500;

function keepAsking(services: AppServices, vector: Float32Array): () => void {
  const { session, store } = services;
  return pollWhenMoved(services, {
    interval: INTERVAL,
    ask: () => {
      const { config, searchK } = store.getState();
      return config === undefined ? undefined : session.ask("search", vector, searchK ?? config.workload.k);
    },
    onAnswer: (comparison) => store.setState({ comparison }),
    onProblem: (error) => {
      const problem = `The replicas could not be asked: ${errorWords(error)}`;
      store.setState(({ question }) => ({ question: { ...question, problem } }));
    },
  });
}

/** Repeats the present search after each change of the run, while its answers are visible. Only the page calls this. */
export function useSearchAnswers(): void {
  const services = useServices();
  const vector = useView((state) => state.question.vector);
  const runId = useView((state) => state.runId);
  const preview = useView((state) => state.preview);
  const searchK = useView((state) => state.searchK);
  const isSeen = useView(
    ({ failure, panel, picture, dialog, watched, ...shown }) =>
      failure === undefined &&
      !showsShards(shown) &&
      (panel === "search" || picture === "map" || dialog?.kind === "answers" || watched !== undefined),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run, or another k, is another answer to the same question
  useEffect(
    () => (vector === undefined || !isSeen ? undefined : keepAsking(services, vector)),
    [services, vector, isSeen, runId, preview, searchK],
  );
}
