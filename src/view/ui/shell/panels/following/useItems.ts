/** Loads the items for the dropdowns in the Write panel and the product page. */
import { useCallback, useEffect, useState } from "react";
import { errorMessage } from "../../../../../base/formatText.ts";
import type { Item } from "../../../../../model/protocol/item.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

export interface ItemList {
  readonly items: readonly Item[];
  readonly problem: string | undefined;
  readonly refresh: () => void;
}

/** The acknowledged items, sorted by name; empty unless `isListed`. `refresh` requests them again. */
export function useItems(isListed: boolean): ItemList {
  const { session } = useServices();
  const runId = useViewState((state) => state.runId);
  const [items, setItems] = useState<readonly Item[]>([]);
  const [problem, setProblem] = useState<string>();
  const load = useCallback(async () => {
    try {
      const listedItems = isListed ? await session.query("items") : [];
      setItems([...listedItems].sort((a, b) => a.payload.name.localeCompare(b.payload.name)));
      setProblem(undefined);
    } catch (error) {
      setItems([]);
      setProblem(`Could not list the items: ${errorMessage(error)}`);
    }
  }, [session, isListed]);
  const refresh = useCallback(() => void load(), [load]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run holds other items
  useEffect(refresh, [refresh, runId]);
  return { items, problem, refresh };
}
