import { useCallback, useEffect, useRef, useState } from "react";
import type { Micros } from "../../../../base/units.ts";
import type { SessionReader } from "../../../../model/protocol/session.ts";
import type { WriteList, WriteListQuestion } from "../../../../model/protocol/writes/writeList.ts";
import { type RunQueryResult, useRunQuery } from "../../shared/hooks/useRunQuery.ts";

/** The session replays for this long at a time, so a long replay shows its progress and ends when the list closes. */
const REPLAY_BUDGET_MS = 250;

/** The writes as of the playhead. `reachedAt` is how far an unfinished replay has got. */
export function useWriteList({
  shard,
  omittedClients,
}: WriteListQuestion): RunQueryResult<WriteList> & { readonly reachedAt: Micros | undefined } {
  const [reachedAt, setReachedAt] = useState<Micros>();
  const isOpen = useRef(true);
  useEffect(() => {
    isOpen.current = true;
    return () => {
      isOpen.current = false;
    };
  }, []);
  const fetchList = useCallback(
    async (session: SessionReader): Promise<WriteList> => {
      for (;;) {
        const list = await session.query("writeList", { shard, omittedClients, budgetMs: REPLAY_BUDGET_MS });
        setReachedAt(list.reachedAt);
        if (list.reachedAt === undefined || !isOpen.current) return list;
      }
    },
    [shard, omittedClients],
  );
  return { ...useRunQuery(fetchList), reachedAt };
}
