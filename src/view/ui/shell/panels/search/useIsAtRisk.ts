import { useShallow } from "zustand/react/shallow";
import { classifyLosses } from "../../../../store/lostWrites.ts";
import { useView } from "../../../shared/hooks/appContext.ts";

/** Returns a test for an item with the mark "lost": true if its write still awaits the rollback. */
export function useIsAtRisk(): (id: string) => boolean {
  const gone = useView(
    useShallow((state) =>
      classifyLosses(state).pending === 0
        ? undefined
        : state.feed.flatMap(({ fact }) => (fact.kind === "writeLost" ? [fact.id] : [])),
    ),
  );
  return (id) => gone !== undefined && !gone.includes(id);
}
