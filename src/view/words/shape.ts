/** The parts of a story, and the effects of its buttons, as plain data. */
import type { Address, ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { WhyQuestion } from "../../model/protocol/chronicle.ts";
import type { PersonalCommand } from "../../model/protocol/commands.ts";
import type { ReplicationMode } from "../../model/protocol/config.ts";
import type { VerdictName } from "../../model/protocol/verdict.ts";
import type { ViewState } from "../store/viewStore.ts";

/** The effect of a story's button. `view/page/steps.ts` carries it out. */
export type StoryAction =
  /** Gives commands, which a single undo takes back. The run then plays at real speed, or slowly, if a flag says so. */
  | {
      readonly kind: "give";
      readonly commands: readonly [PersonalCommand, ...PersonalCommand[]];
      readonly isReal?: true;
      readonly isSlow?: true;
    }
  /** Changes to another kind of store. If the open run cannot do that, a new run repeats its commands there. */
  | { readonly kind: "choose"; readonly mode: ReplicationMode }
  /** Repeats the person's cut or kill of the instant `at`, with every write waiting for `copies` copies. */
  | { readonly kind: "again"; readonly at: Micros; readonly copies: number }
  /** Searches on `replicaId` for items like the product that other servers saved in the event number `sequence`. */
  | { readonly kind: "search"; readonly replicaId: ReplicaId; readonly sequence: number }
  /** Shows the answer of `server` in a shop's open window; undefined means the server that the shop itself asks. */
  | { readonly kind: "ask"; readonly server: ReplicaId | undefined }
  /** Closes the window of a shop, so that the story of the run is told again. */
  | { readonly kind: "closeWindow" }
  | { readonly kind: "why"; readonly question: WhyQuestion }
  /** Shows the instant at which a promise was broken. */
  | { readonly kind: "showBreak"; readonly verdict: VerdictName }
  | { readonly kind: "open"; readonly dialog: "verdicts" | "lessons" | "answers" }
  | { readonly kind: "compareRules" }
  /** Cuts the network for three seconds, while each side writes another text for one shoe. */
  | { readonly kind: "writeTwice" }
  /** Shows one shard of a store on the stage, or all shards if `shard` is undefined. */
  | { readonly kind: "showShard"; readonly shard: number | undefined }
  | { readonly kind: "endScript" }
  | { readonly kind: "restart" }
  /** Lets the run go on. `rate` is a new playback speed, where 1 is real speed. */
  | { readonly kind: "play"; readonly rate?: number };

/** A button of a story. */
export interface Step {
  readonly label: string;
  /** The keyboard shortcut with the same effect. */
  readonly key?: string;
  readonly action: StoryAction;
}

/** Something in the past that a story still mentions, so that the stage continues to draw it. */
export interface Trace {
  /** The sides of a cut that has ended. */
  readonly cut?: readonly (readonly Address[])[];
  /** Number of saved changes that are gone, and the only server that had them. */
  readonly gone?: { readonly from: ReplicaId; readonly count: number };
}

/** One story: what happened, why, and a question with a button to try something next. */
export interface Story {
  readonly sentence: string;
  readonly reason: string;
  /** A second button, which shows something that explains the reason. */
  readonly more?: Step;
  readonly question?: string;
  readonly step?: Step;
  /** The server that the story asks about. A search opens the window of the shop beside it. */
  readonly about?: ReplicaId;
  /** True when the logs on the stage show what the sentence says. They are then drawn larger. */
  readonly readsLogs?: true;
  readonly trace?: Trace;
  /** A line under the button: a side effect, or the reason why nothing needs to be done. */
  readonly note?: string;
  /** A link after the note: another way to go on. */
  readonly otherStep?: Step;
}

/** The end of a story: a question with the button that answers it, or a note. */
export type Next = Pick<Story, "question" | "step" | "about" | "note">;

/** The parts of the view's state from which stories are made. */
export type StoryFacts = Pick<
  ViewState,
  | "replicas"
  | "clients"
  | "cuts"
  | "config"
  | "feed"
  | "failure"
  | "opening"
  | "travelled"
  | "counters"
  | "doomedWrites"
  | "searches"
  | "embedding"
  | "conflict"
  | "seenConflict"
  | "playing"
  | "playbackRate"
  | "gameDay"
  | "verdicts"
  | "question"
  | "comparison"
  | "lanes"
> &
  Partial<Pick<ViewState, "store" | "group">>;
