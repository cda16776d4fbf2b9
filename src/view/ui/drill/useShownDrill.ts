/** Lets a reload reopen the table for as long as the calling component is mounted. */
import { useEffect } from "react";
import { useStore } from "zustand";
import { saveShownDrill } from "../../storage/shownDrill.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { getDrillSession } from "./drillSession.ts";
import { buildDrillFragment } from "./shareDrill.ts";

export function useShownDrill(services: AppServices): void {
  const { table, searches } = useStore(getDrillSession(services).store);
  const fragment = table && buildDrillFragment(table.value, searches);
  useEffect(() => {
    if (fragment === undefined) return undefined;
    saveShownDrill(fragment);
    return () => saveShownDrill(undefined);
  }, [fragment]);
}
