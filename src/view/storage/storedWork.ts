/** The records of the runs and imports in IndexedDB. */
import type { HashText } from "../../base/hash.ts";
import type { Micros } from "../../base/units.ts";

export interface RunDetails {
  /** Digest of the inputs of the run and its branches. The playhead and the view do not count. */
  readonly digest: HashText;
  /** False if the user has changed nothing, as in the default run or a lesson. */
  readonly isOwn: boolean;
  /** The cluster, the data and the last action, in one line. */
  readonly description: string;
}

export interface StoredRun {
  /** Unique among the stored runs. The autosave of a tab's open run has the tab's id. */
  readonly id: string;
  /** A named run was saved explicitly by the user. */
  readonly kind: "auto" | "named";
  readonly name: string;
  /** Time of saving in wall-clock milliseconds since 1970. */
  readonly savedAt: number;
  readonly seed: number;
  /** The playhead position. */
  readonly at: Micros;
  /** The number of commands. */
  readonly actions: number;
  /** The content as a JSON document; see `data/link`. */
  readonly text: string;
  /** Releases before 0.10.0 stored none. */
  readonly details?: RunDetails | undefined;
}

export type DetailedRun = StoredRun & { readonly details: RunDetails };

/** What can be read about an import without loading its vectors. */
export interface StoredImport {
  readonly digest: HashText;
  /** Time of saving in wall-clock milliseconds since 1970. */
  readonly savedAt: number;
  readonly file: string;
  readonly rows: number;
  readonly dimension: number;
}

export function newestFirst(a: { readonly savedAt: number }, b: { readonly savedAt: number }): number {
  return b.savedAt - a.savedAt;
}
