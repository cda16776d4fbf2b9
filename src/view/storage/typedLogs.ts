/** Stores what the user has typed into the log editor. It is kept as text, because it need not be valid. */
import * as z from "zod/mini";
import { deepEqual } from "../../base/equality.ts";
import { trySetLocalItem } from "./safeLocalStorage.ts";
import { loadStoredJson } from "./storedJson.ts";

const STORAGE_KEY = "replicascope-typed-logs";

export const MAX_EARLIER_LOGS = 20;

const rowSchema = z.object({
  /** The row's name in the pasted exercise, such as "S1". It may be empty. */
  label: z.string(),
  terms: z.string(),
  currentTerm: z.string(),
  votedFor: z.string(),
  commitIndex: z.string(),
  isDown: z.boolean(),
});

/** `firstIndex` is the log index of the first term in each row. */
const draftSchema = z.object({ rows: z.array(rowSchema).check(z.minLength(1)), firstIndex: z.string() });

const typedLogsSchema = z.object({
  /** What the editor opens with. */
  unfinished: z.optional(draftSchema),
  /** The drafts that were started or replaced, newest first. A run itself has neither labels nor a first index. */
  earlier: z.array(draftSchema),
});

export type DraftRow = Readonly<z.infer<typeof rowSchema>>;
export type LogDraft = Readonly<z.infer<typeof draftSchema>>;
type TypedLogs = z.infer<typeof typedLogsSchema>;

/** What the browser has refused to store. It lasts as long as the page. */
let unsaved: TypedLogs | undefined;

export function loadTypedLogs(): TypedLogs {
  return unsaved ?? loadStoredJson(STORAGE_KEY, typedLogsSchema) ?? { earlier: [] };
}

export function hasUnsavedLogs(): boolean {
  return unsaved !== undefined;
}

/**
 * Stores `draft` as the unfinished draft. The previous one, which may be another tab's, joins the earlier drafts,
 * unless `draft` was made by editing it (`editedFrom`).
 */
export function storeUnfinishedLogs(draft: LogDraft | undefined, editedFrom?: LogDraft): void {
  const { unfinished, earlier } = loadTypedLogs();
  if (draft === undefined && unfinished === undefined) return;
  const kept =
    unfinished === undefined || deepEqual(unfinished, editedFrom)
      ? earlier
      : [unfinished, ...earlier.filter((other) => !deepEqual(other, unfinished))];
  const logs = { unfinished: draft, earlier: kept.slice(0, MAX_EARLIER_LOGS) };
  unsaved = trySetLocalItem(STORAGE_KEY, JSON.stringify(logs)) ? undefined : logs;
}
