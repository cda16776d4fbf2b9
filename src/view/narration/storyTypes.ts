/** The data types of a story, which is the narration shown beside the stage, and of its buttons. */

import type { ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { UserCommand } from "../../model/protocol/commands.ts";
import type { ReplicationMode } from "../../model/protocol/config/config.ts";
import type { WhyQuestion } from "../../model/protocol/events/chronicle.ts";
import type { VerdictName } from "../../model/protocol/guarantees/verdict.ts";
import type { DiagramName } from "../../model/protocol/lessons/diagrams.ts";
import type { SkippableWait } from "../store/controller/countdowns.ts";
import type { ViewState } from "../store/viewStore.ts";

/** What a story button does. `view/controllers/storyActions.ts` performs it. */
export type StoryAction =
  /**
   * Sends commands as one undo step. `playsRealTime` then switches to real-time playback, and `playsSlowly` to slow
   * motion.
   */
  | {
      readonly kind: "sendCommands";
      readonly commands: readonly [UserCommand, ...UserCommand[]];
      readonly playsRealTime?: true;
      readonly playsSlowly?: true;
      /** The name of the undo step. */
      readonly name?: string;
      /** True if the commands name machines, whichever shard is shown. */
      readonly namesMachines?: true;
    }
  /** Changes the replication mode, replaying the run if necessary. */
  | { readonly kind: "setMode"; readonly mode: ReplicationMode }
  /** Replays the user's partition or crash at time `at` with a write quorum of `quorumSize`. */
  | { readonly kind: "replayWithQuorum"; readonly at: Micros; readonly quorumSize: number }
  /** Searches on `replicaId` for the product whose write was acknowledged in event `sequence`. */
  | { readonly kind: "search"; readonly replicaId: ReplicaId; readonly sequence: number }
  /** Closes the search panel and returns to the main story. */
  | { readonly kind: "closePanel" }
  | { readonly kind: "why"; readonly question: WhyQuestion }
  /** Jumps to where a guarantee was violated. */
  | { readonly kind: "showViolation"; readonly verdict: VerdictName }
  | { readonly kind: "open"; readonly dialog: "verdicts" | "lessons" }
  | { readonly kind: "compareRules" }
  | { readonly kind: "showDiagram"; readonly diagram: DiagramName }
  /** Partitions the network for three seconds while both sides update the same product. */
  | { readonly kind: "createConflict" }
  /** Shows one shard on the stage, or the overview if `shard` is undefined. */
  | { readonly kind: "showShard"; readonly shard: number | undefined }
  /** Advances the run to just after the countdown ends. */
  | { readonly kind: "skip"; readonly countdown: SkippableWait }
  /** Moves the playhead to `at`, and pauses there. */
  | { readonly kind: "seek"; readonly at: Micros }
  | { readonly kind: "showDrill" }
  | { readonly kind: "endScript" }
  | { readonly kind: "restart" }
  /** Lets the run continue. `rate` is a new playback speed, where 1 is real speed. */
  | { readonly kind: "play"; readonly rate?: number };

export interface StoryButton {
  readonly label: string;
  /** The keyboard shortcut with the same effect. */
  readonly key?: string;
  readonly action: StoryAction;
}

/** One story: what happened, why, and a question with a button to try something next. */
export interface Story {
  readonly headline: string;
  readonly reason: string;
  /** What came of the last command, which answers the previous story's question. It is shown with the reason. */
  readonly outcome?: string | undefined;
  /** The failed requests that this story accounts for. `failingClientStories.ts` replaces it while others fail. */
  readonly explainedFailures?:
    | "strayRequests" // Clients occasionally try a replica that is unavailable.
    | "someFailures" // A fault blocks some of the clients.
    | "writeOutage"
    | "allFailures";
  /** The part of the headline that names replicas with a backlog. It stays there while only some requests fail. */
  readonly backlogText?: string;
  /** A second button, which shows something that explains the reason. */
  readonly secondaryButton?: StoryButton;
  /** A link to the causes of a loss. Unlike the main button, it stays visible above every view. */
  readonly causesButton?: StoryButton;
  readonly question?: string;
  readonly button?: StoryButton;
  /** The replica that the story is about. A search starts from its client. */
  readonly subjectId?: ReplicaId;
  /** True when the logs on the stage show what the sentence says. Their cells then show term numbers. */
  readonly showsLogTerms?: true;
  /** The only replica that had the lost writes, which the stage marks. */
  readonly lossHolder?: ReplicaId;
  /** True if the sentence says that writes are at risk. The counters are then amber even before the first such write. */
  readonly warnsOfLoss?: true;
  /** True if the reason says how to prevent a loss. A run from the drill then ends with it. */
  readonly namesRemedy?: true;
  /** A line under the button: a side effect, or the reason why nothing needs to be done. */
  readonly note?: string;
  /** A link after the note: another way to continue. */
  readonly alternativeButton?: StoryButton;
}

/** The end of a story: a question with the button that answers it, or a note. */
export type StorySuggestion = Pick<Story, "question" | "button" | "subjectId" | "note" | "alternativeButton">;

export type StoryState = Pick<
  ViewState,
  | "replicas"
  | "clients"
  | "disconnectedLinks"
  | "config"
  | "eventFeed"
  | "droppedEventCount"
  | "virtualNow"
  | "runError"
  | "loadProgress"
  | "extent"
  | "counters"
  | "requests"
  | "doomedWrites"
  | "pendingLosses"
  | "searches"
  | "embedding"
  | "conflict"
  | "seenConflictAt"
  | "isPlaying"
  | "playbackRate"
  | "randomFaults"
  | "verdicts"
  | "query"
  | "comparison"
  | "lanes"
> &
  Partial<
    Pick<
      ViewState,
      | "awaitsTimeout"
      | "sharded"
      | "membership"
      | "groups"
      | "controller"
      | "metadata"
      | "modeResults"
      | "currentBranch"
      | "stranded"
    >
  >;
