/** Stores the clusters of the user's latest drills, each table as its link. */
import * as z from "zod/mini";
import { trySetLocalItem } from "./safeLocalStorage.ts";
import { loadStoredJson } from "./storedJson.ts";

const STORAGE_KEY = "replicascope-drills";

const MAX_TABLES = 5;

const tableSchema = z.object({ names: z.array(z.string()), fragment: z.string() });

type StoredTable = z.infer<typeof tableSchema>;

/** The newest first. */
export function loadDrillTables(): readonly StoredTable[] {
  return loadStoredJson(STORAGE_KEY, z.array(tableSchema)) ?? [];
}

/** Stores `table` instead of the table that it was edited from. Returns false if the browser refuses. */
export function storeDrillTable(table: StoredTable, editedFrom: string | undefined): boolean {
  const others = loadDrillTables().filter(({ fragment }) => fragment !== table.fragment && fragment !== editedFrom);
  return trySetLocalItem(STORAGE_KEY, JSON.stringify([table, ...others].slice(0, MAX_TABLES)));
}
