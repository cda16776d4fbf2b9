/** Scenes of a lesson: texts and questions for instants at which the run stops. Answers are computed from the run. */
import type { Address, ClientId, ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { ReplicationMode } from "./config.ts";
import type { DatasetName } from "./dataset.ts";
import type { RunInputs, Sought } from "./session.ts";
import type { TurnMeasure } from "./turn.ts";

/** The kinds of facts that a scene can wait for. */
export const AWAITED = ["election", "leader", "lost", "broken", "turn"] as const satisfies readonly Sought[];

/**
 * Numbers that only a store of shards has: searches that every asked shard answered, and all others; the slowest search
 * in milliseconds; the mean share of the true nearest items that were found, in per cent; shards without a leader at
 * the end; shards that saved no write; copies that moved to another machine.
 */
export const STORE_MEASURES = ["whole", "partial", "slowestSearch", "recall", "unled", "stopped", "moves"] as const;

/** A time in a lesson: an instant, or the next fact of a kind after the previous scene or the scene's own stop. */
export type SceneTime = Micros | { readonly next: (typeof AWAITED)[number] };

/** One number computed from the run, by default over the time from the stop until the answer is shown. */
export type Measure = {
  readonly from?: SceneTime | undefined;
  readonly to?: SceneTime | undefined;
} & (
  | { readonly of: "copies" } // Replicas that have the first write when its client hears that it is saved.
  | { readonly of: "writeTime" } // Median time in milliseconds from a write's request to its acknowledgement.
  | { readonly of: "lag" | "queue"; readonly replica: ReplicaId } // The highest value: lag in seconds, queue in entries.
  | { readonly of: "lagAtEnd"; readonly replica: ReplicaId } // Seconds of lag at the end.
  | { readonly of: "lacks"; readonly replica: ReplicaId } // Log entries that the replica lacks at the end; in a cluster without a leader, items.
  | { readonly of: "leader" } // The number of the replica that leads at the end; 0 for nobody.
  | { readonly of: "saved"; readonly clients?: readonly ClientId[] | undefined } // Writes that these clients heard to be saved.
  | { readonly of: "refused" } // Writes that ended without "saved": the client got a refusal, or gave up waiting.
  | { readonly of: "served" } // Clients that had at least one write acknowledged.
  | { readonly of: "lost" | "kept" } // Acknowledged writes that are lost or about to be lost when the answer is shown; "kept": all others.
  | { readonly of: "downAtSave" } // Replicas that were down when the last write was saved.
  | { readonly of: "voters" | "learners" } // Members with and without a vote at the end, by the last committed configuration.
  | { readonly of: "leaders" } // Leaders that saved a write; a replica counts once for each of its terms.
  | { readonly of: "elections" } // Elections that a replica won.
  | { readonly of: "pause" } // The longest time in milliseconds in which no write was acknowledged.
  | { readonly of: "pauses"; readonly longerThan: Micros } // Number of such times that are longer than this.
  | { readonly of: "unanswered" | "emptyAnswers" | "answers" | "wrongAnswers"; readonly client: ClientId } // Searches of this client by their outcome.
  | { readonly of: "found"; readonly client: ClientId } // Items in the answer to the client's last search; 0 without an answer.
  | { readonly of: "searchTime"; readonly client: ClientId } // Milliseconds from the client's last search to its answer.
  | { readonly of: "place"; readonly client: ClientId; readonly id: string } // Position of the item in the answer to the client's last search, from 1; 0 if it is missing.
  | { readonly of: (typeof STORE_MEASURES)[number] } // Numbers of a store of shards.
);

/** Numbers from `low` to `high`, both included. */
export interface NumberRange {
  readonly low: number;
  readonly high: number;
}

/** One of the answers to choose from. It is right if the measured number lies in the range `is`. */
export interface Choice {
  readonly say: string;
  readonly is: NumberRange;
}

/** A condition for a sentence: `measure` lies in `is`. The number replaces `name` in that text. */
export interface Provided {
  readonly name: string;
  readonly measure: Measure;
  readonly is: NumberRange;
}

/** A person's guess: the position of a choice, a replica's number, another number, or values of a curve. */
export type Guess = number | readonly number[];

/** The form in which a question is answered. `tempting` is the wrong answer that most people give. */
export type AnswerKind =
  /** The person chooses an answer; `tempting` is the position of the usual wrong choice, from 0. */
  | { readonly kind: "choose"; readonly choices: readonly Choice[]; readonly tempting: number }
  /** The person picks a replica; `tempting` is the number of the usual wrong choice, or 0 for no replica. */
  | { readonly kind: "pick"; readonly tempting: number }
  /** The person gives a number, which is right if it differs from the answer by at most `near`. */
  | {
      readonly kind: "number";
      readonly scale: NumberRange;
      readonly unit: string;
      readonly near: number;
      readonly tempting: number;
    }
  /** The person draws a curve over the time until the answer is shown; `tempting` has values at equal distances. */
  | { readonly kind: "draw"; readonly highest: number; readonly near: number; readonly tempting: readonly number[] };

/** Commands that one press of a button gives, all at once. They have the form of actions in a scenario file. */
export type FileActions = readonly Readonly<Record<string, unknown>>[];

/** A change of the run that tries out a wrong guess, from the instant of the question on. */
export interface GuessTrial {
  readonly say: string;
  readonly actions: FileActions;
  /** The sentence about the outcome. Without it the changed run is a free one, and does not stop. */
  readonly after?: string | undefined;
  /** The instant of the outcome; undefined: that of the question's answer. */
  readonly until?: SceneTime | undefined;
  /** Conditions under which `after` is true. */
  readonly provided?: readonly Provided[] | undefined;
}

/** The explanation why a guess is wrong, with a way to see it. */
export interface GuessReason {
  /** The wrong guesses that this reason explains, by number or by position. Every range includes a drawn curve. */
  readonly guesses: NumberRange;
  /** One thing that the picture shows now, and would not show if the guess were right. */
  readonly fact: string;
  /** The price that the cluster would pay if the run did as the guess says; may be empty. */
  readonly cost: string;
  /** The replica or client at which the fact is visible. */
  readonly look?: Address | undefined;
  readonly trial?: GuessTrial | undefined;
}

/** A number in a sentence that a person can drag through a few values. */
export interface NumberToDrag {
  readonly name: string;
  /** The name of the number for screen readers. */
  readonly label: string;
  readonly unit: string;
  /** The values in rising order, and the one among them that the run has by itself. */
  readonly values: readonly number[];
  readonly start: number;
  /** Other names whose values go along with this number: each has one for each of `values`. */
  readonly with?: Readonly<Record<string, readonly (number | string)[]>> | undefined;
  /** The replica beside which the picture has the number too. */
  readonly look?: ReplicaId | undefined;
}

/** A number that each run of a drag is measured for. */
export interface DragResult {
  readonly name: string;
  readonly measure: Measure;
  /** Words in place of the values 0, 1, 2...; the last stands for all higher ones too. */
  readonly words?: readonly string[] | undefined;
}

/** A question with numbers that can be dragged, and the sentence that answers it for each of their values. */
export interface Drag {
  /** The question. The name of each number stands in it, in braces. */
  readonly say: string;
  readonly numbers: readonly NumberToDrag[];
  /** The answer. The names of the results stand in it, in braces. */
  readonly after: string;
  readonly results: readonly DragResult[];
  /** "messages": the write and the search over time, in place of the stage. */
  readonly picture?: "messages" | undefined;
}

/** A drag in a lesson, with the change that its numbers make in the lesson's script. */
export interface SceneDrag extends Drag {
  /** Actions with times, in which the names of the numbers stand for their values. */
  readonly actions: FileActions;
  /** Instants whose actions the script leaves out. */
  readonly without?: readonly Micros[] | undefined;
  /** The instant of the outcome; undefined: that of the question's answer. */
  readonly until?: SceneTime | undefined;
}

export type SceneQuestion = AnswerKind & {
  readonly words: string;
  readonly hint: string;
  readonly measure: Measure;
  /** The reason why most people give the tempting answer, for the lecturer. */
  readonly because: string;
  /** Explanations of wrong guesses; the first explanation that fits a guess is shown. */
  readonly wrong?: readonly GuessReason[] | undefined;
  /** The instant at which the answer is shown. */
  readonly until: SceneTime;
  /** The sentence after the answer. `{answer}` and the names in `provided` are replaced by their numbers. */
  readonly after: string;
  /** The replica or client at which the answer is visible. */
  readonly look?: Address | undefined;
  readonly provided: readonly Provided[];
  /** Another replication mode that is offered after the answer, with the same script. */
  readonly again?: ReplicationMode | undefined;
  /** Numbers that can be dragged after the answer. */
  readonly drag?: SceneDrag | undefined;
};

/** A number that the page shows in large print throughout a scene: a count since the run began, or a present value. */
export interface SceneFigure {
  readonly of: "saved" | "lost" | "lag" | "queue" | "writeTime";
  /** The replica whose lag or queue is shown; undefined: the longest of all. */
  readonly replica?: ReplicaId | undefined;
  readonly label: string;
}

/** The shop that the phones of a class show. */
export interface SceneCustomers {
  /** The search with which the shop opens. */
  readonly search: string;
  /** True if each phone may order once. An order is a write, so it changes the run. */
  readonly orders?: boolean | undefined;
}

/** A decision that each phone of a class takes in a run of its own. */
export interface SceneTurn {
  readonly task: string;
  readonly actions: readonly { readonly say: string; readonly actions: FileActions }[];
  /** The time from the stop in which one may press, and the time from its end until the outcome. */
  readonly span: Micros;
  readonly outcomeAfter: Micros;
  /** Two measures, counted from the stop. The projector draws the first upwards and the second to the right. */
  readonly measures: readonly TurnMeasure[];
}

export interface Scene {
  readonly at: SceneTime;
  /** The sentence at the stop. The names in `provided` are replaced by their numbers. */
  readonly say: string;
  /** Conditions under which `say` is true. Their measures cover the time since the previous stop or answer. */
  readonly provided?: readonly Provided[] | undefined;
  /** The replica to which the scene draws attention. */
  readonly look?: ReplicaId | undefined;
  /**
   * The picture that is shown instead of the cluster. "twoSearches": the shards, with an earlier search beside the last.
   * "messages": those since the previous scene's stop, over time.
   */
  readonly picture?: "map" | "twoSearches" | "messages" | undefined;
  /** The id of the item that the map points at. */
  readonly item?: string | undefined;
  /** Speed until this scene's answer, or until the next scene, in virtual seconds per second of real time. */
  readonly speed: number;
  /** The number that this scene is about; undefined if no number is shown. */
  readonly figure?: SceneFigure | undefined;
  /** The shop on the phones of a class, from this stop to the next. A question on the phones comes first. */
  readonly customers?: SceneCustomers | undefined;
  /** The decision that a presentation hands to the class at this stop. A question takes its place. */
  readonly turn?: SceneTurn | undefined;
  /** Notes for the lecturer alone. */
  readonly notes: string;
  readonly ask?: SceneQuestion | undefined;
}

/** Facts about a lesson, as the gallery shows them. */
export interface LessonFacts {
  readonly chapter?: number | undefined;
  readonly question: string;
  readonly minutes: number;
  /** The minutes of the course's lecture at which the lesson begins and ends. */
  readonly lecture?: NumberRange | undefined;
  /** One sentence to remember, and one thing to try. */
  readonly takeHome: string;
  readonly tryThis: string;
  /** Commands that do the first step of `tryThis`; undefined if the person does it. */
  readonly firstStep?: FileActions | undefined;
  /** The place at which the run of `tryThis` begins; undefined for the last question. */
  readonly tryFrom?: "question" | "end" | undefined;
  /** The name of a lesson that asks the same question about another run. */
  readonly another?: string | undefined;
}

/** The answer to a scene's question, computed from the run. */
export interface SceneAnswer {
  readonly reveal: Micros;
  readonly value: number;
  /** Curves only: values at equal distances from the stop to the reveal. */
  readonly curve: readonly number[];
  /** Values of the question's `provided` measures, in their order. */
  readonly provided: readonly number[];
}

/** The instant and the answer of a scene in one run; both are undefined if the time of the scene never comes. */
export interface PlannedScene {
  readonly at: Micros | undefined;
  readonly answer: SceneAnswer | undefined;
  /** Values of the scene's own `provided` measures, in their order; absent if it has none. */
  readonly provided?: readonly number[] | undefined;
}

/** The part of an `AbortSignal` that tells a computation when its result is no longer wanted. */
export interface GivenUp {
  addEventListener(type: "abort", listener: () => void): void;
}

/** Computes the instants and answers of a run's scenes. Rejects when `givenUp` is aborted. */
export type PlanScenes = (
  inputs: RunInputs,
  scenes: readonly Scene[],
  until: Micros,
  givenUp?: GivenUp,
) => Promise<readonly PlannedScene[]>;

/** Calls `work` with a function that plans the scenes of many runs on one data set. Rejects when `givenUp` is aborted. */
export type PlanMany = (
  dataset: DatasetName,
  work: (plan: PlanScenes) => Promise<void>,
  givenUp: GivenUp,
) => Promise<void>;
