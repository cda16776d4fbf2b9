/** The dialogs that the page can open, and what each needs to know. */

import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ImportedDataset, RequiredDataset } from "../../../model/protocol/dataset.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import type { ShardedClusterSize } from "../../../model/protocol/shards/shardingCapacity.ts";
import type { LoadedScenario } from "../lessons/lessonState.ts";

/** A new run that is waiting for the user's confirmation in a dialog. */
export interface RunProposal {
  /** The requested replica count, which can also be reached through a membership change in the open run. */
  readonly replicaCount?: number | undefined;
  readonly sentence: string;
  readonly inputs: RunInputs;
  readonly at: Micros;
  readonly scenario?: LoadedScenario | undefined;
}

export interface VectorImportRequest {
  /** A loaded dataset whose texts are to be embedded with the model. */
  readonly textsOf?: ImportedDataset;
  /** The file that was dropped or chosen, or its address on this site. */
  readonly from?: File | string | { readonly folder: string };
  /** The vectors that a run needs before it can be opened. */
  readonly required?: RequiredVectors;
}

/** The vectors with which a run was made, and the function that opens the run with them. */
export interface RequiredVectors {
  /** The source of the run as the subject of a sentence: "This link". */
  readonly sourceName: string;
  readonly data: RequiredDataset;
  /** Opens the run with the vectors that were loaded. */
  readonly resume: (data: ImportedDataset) => Promise<void>;
}

/** The list of lost writes includes those that are at risk. */
export type WriteListName = "lost" | "failed";

/** The open dialog. There is never more than one. */
export type OpenDialog =
  | { readonly kind: "keys" }
  | { readonly kind: "about" }
  | { readonly kind: "palette" }
  /** `term` is the entry to look up. */
  | { readonly kind: "glossary"; readonly term?: string }
  | { readonly kind: "seed" }
  | { readonly kind: "partition" }
  | { readonly kind: "regions" }
  | { readonly kind: "machine"; readonly replicaId: ReplicaId }
  | { readonly kind: "gameDay" }
  | { readonly kind: "verdicts" }
  | { readonly kind: "writes"; readonly list: WriteListName }
  /** The settings of the cluster in the terms of real databases. */
  | { readonly kind: "databases" }
  /** The cluster form. `size` replaces the open run's numbers of shards and machines. */
  | { readonly kind: "cluster"; readonly size?: ShardedClusterSize }
  /** Measures the benefit of sharding. */
  | { readonly kind: "worth" }
  /** The editor for the logs from which a new run starts. */
  | { readonly kind: "logs" }
  | { readonly kind: "lessons" }
  /** The lesson editor. `first` is its initial action: add a scene at the playhead, or adopt the changes to the run. */
  | { readonly kind: "ownLesson"; readonly first?: "addScene" | "takeRun" }
  | { readonly kind: "values" }
  | { readonly kind: "branches" }
  | { readonly kind: "share" }
  /** The runs that are stored in this browser. */
  | { readonly kind: "runs" }
  | { readonly kind: "load"; readonly request?: VectorImportRequest }
  | { readonly kind: "newRun"; readonly change: RunProposal };
