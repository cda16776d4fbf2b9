/**
 * Loads the conflicts for the comparison of rules: those at the end of the last cut, or the present ones during a cut.
 */
import { useEffect, useState } from "react";
import { errorWords } from "../../../base/wording.ts";
import type { Conflicts } from "../../../model/protocol/conflict.ts";
import { useServices, useView } from "../appContext.ts";
import { pollWhenMoved } from "../pollWhenMoved.ts";

/** Real time in milliseconds between two questions whether a cut has led to a conflict. */
const INTERVAL = 500;

/**
 * The conflicts of the run, with details of the item `chosen`; undefined until they are known. The session is asked
 * only once, because a text must not change while somebody reads it, but during a cut until there is a conflict.
 */
export function useConflicts(chosen: string | undefined): Conflicts | undefined {
  const services = useServices();
  const [conflicts, setConflicts] = useState<Conflicts>();
  const query = useView((state) => state.question.vector);
  const at = useView(({ conflict, cuts }) => (cuts.length > 0 ? undefined : conflict?.at));
  const told = useView(({ conflict, cuts }) => (cuts.length > 0 ? undefined : conflict?.id));
  const isCut = useView(({ cuts }) => cuts.length > 0);
  const place = useView(({ runId, travelled }) => `${runId} ${travelled.branch}`);
  // biome-ignore lint/correctness/useExhaustiveDependencies(place): another branch may have other texts.
  useEffect(() => {
    const stop = pollWhenMoved(services, {
      interval: INTERVAL,
      ask: () => services.session.ask("conflicts", { at, id: chosen, told, query }),
      onAnswer: (found) => {
        setConflicts(found);
        if (!isCut || found.shown !== undefined) stop();
      },
      onProblem: (error) => {
        stop();
        services.store.getState().notify(`The disks could not be looked at: ${errorWords(error)}`);
      },
    });
    return stop;
  }, [services, at, chosen, told, query, place, isCut]);
  return conflicts;
}
