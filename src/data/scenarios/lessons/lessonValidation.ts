/** Cross-validates a lesson's scenes: for example, that replicas exist and that placeholders are defined. */

import { seconds } from "../../../base/units.ts";
import { SHARDED_MEASURES } from "../../../model/protocol/lessons/lessonScenes.ts";
import { MAX_EXERCISE_ACTIONS, MAX_EXERCISE_SECONDS } from "../../classroom/limits.ts";
import { parseDuration } from "../../formats/duration.ts";
import type { EncodedAction } from "../actions/actionSchema.ts";
import type { ScenarioFile } from "../schema.ts";
import {
  findFirstProblem,
  type JsonPath,
  problemAt,
  type ScenarioProblem,
  VALUE_PLACEHOLDER,
  valueAt,
} from "../validation/scenarioProblem.ts";
import { validateRingPicture } from "./ringPictureValidation.ts";
import { findSceneFeatureProblem } from "./sceneFeatures.ts";
import type { MeasureFile, QuestionFile, ReasonFile, SceneFile } from "./sceneSchema.ts";
import { validateWhatIf } from "./whatIfValidation.ts";

type Problem = ScenarioProblem | undefined;

type MemberProblem = (path: JsonPath, name: string | undefined) => Problem;

type ActionProblem = (path: JsonPath, action: EncodedAction) => Problem;

const NAMES = /\{([^{}]*)\}/g;

/** Single-cluster measures that also work in a sharded cluster. */
const SUMMED_OVER_SHARDS: readonly MeasureFile["of"][] = ["saved", "lost", "kept"];

function shardedMeasureProblem(hasShards: boolean, path: JsonPath, { of }: MeasureFile): Problem {
  const isShardedMeasure = SHARDED_MEASURES.some((measure) => measure === of);
  if (hasShards === isShardedMeasure || (hasShards && SUMMED_OVER_SHARDS.includes(of))) return undefined;
  const message = hasShards
    ? `${VALUE_PLACEHOLDER} is not available in a sharded cluster`
    : `${VALUE_PLACEHOLDER} requires a scenario with "shards"`;
  return problemAt([...path, "of"], message, of);
}

function measureProblem(member: MemberProblem, path: JsonPath, measure: MeasureFile): Problem {
  if ("replica" in measure) return member([...path, "replica"], measure.replica);
  if ("client" in measure) return member([...path, "client"], measure.client);
  if (!("clients" in measure)) return undefined;
  return findFirstProblem(measure.clients ?? [], (name, index) => member([...path, "clients", index], name));
}

function answerProblem(member: MemberProblem, path: JsonPath, question: QuestionFile): Problem {
  const temptingPath = [...path, "tempting"];
  const measurePath = [...path, "measure", "of"];
  if (question.kind === "choose" && question.tempting > question.choices.length) {
    return problemAt(
      temptingPath,
      `must be from 1 to ${question.choices.length} (the number of a choice)`,
      question.tempting,
    );
  }
  if (question.kind === "pick") {
    if (question.measure.of !== "leader")
      return problemAt(measurePath, 'must be "leader" in a "pick" question', question.measure.of);
    return question.tempting === "nobody" ? undefined : member(temptingPath, question.tempting);
  }
  if (question.kind !== "draw") return undefined;
  if (question.measure.of !== "lag" && question.measure.of !== "queue") {
    return problemAt(measurePath, 'must be "lag" or "queue" in a "draw" question', question.measure.of);
  }
  if (question.measure.from === undefined && question.measure.to === undefined) return undefined;
  return problemAt(
    [...path, "measure"],
    'cannot have "from" or "to" in a "draw" question. The curve always runs from the question to the answer.',
  );
}

/** Options of actions that make no sense for a button, whose actions happen once and immediately. */
const SCRIPT_ONLY_OPTIONS = ["at", "every", "times", "for", "script", "leftOut", "label", "was"] as const;

function buttonProblemAt(
  actionProblem: ActionProblem,
  path: JsonPath,
  actions: readonly EncodedAction[] = [],
): Problem {
  return findFirstProblem(actions, (action, index) => {
    const key = SCRIPT_ONLY_OPTIONS.find((name) => Object.hasOwn(action, name));
    if (key !== undefined) {
      return problemAt(
        [...path, index, key],
        "is not allowed here, because a button acts immediately. Remove it.",
        valueAt(action, [key]),
      );
    }
    if ("replica" in action && action.replica !== undefined && !/^r\d/.test(action.replica)) {
      return problemAt([...path, index, "replica"], "must name a replica, such as r1", action.replica);
    }
    if ("machine" in action && action.machine !== undefined && !/^m\d/.test(action.machine)) {
      return problemAt([...path, index, "machine"], "must name a machine, such as m1", action.machine);
    }
    return actionProblem([...path, index], action);
  });
}

function guessProblem(member: MemberProblem, path: JsonPath, question: QuestionFile, { guess }: ReasonFile): Problem {
  if (guess === undefined) return undefined;
  const isNamed = typeof guess === "string";
  if (question.kind === "pick" && isNamed) return guess === "nobody" ? undefined : member(path, guess);
  if (question.kind === "choose" && typeof guess === "number" && question.choices[guess - 1] !== undefined)
    return undefined;
  if (question.kind === "number" && !isNamed) return undefined;
  const forms = {
    choose: "must be the number of a choice, counting from 1",
    pick: 'must be a replica or "nobody"',
    number: "must be a number or a range [min, max]",
    draw: "is not allowed here, because the explanation applies to every curve. Remove it.",
  };
  return problemAt(path, forms[question.kind], guess);
}

function unknownName(path: JsonPath, text: string, names: readonly string[]): Problem {
  const unknown = [...text.matchAll(NAMES)].map(([, name = ""]) => name).find((name) => !names.includes(name));
  if (unknown === undefined) return undefined;
  const negation = names.includes("answer") ? 'neither "answer" nor' : "not";
  return problemAt(
    path,
    `{${unknown}} is ${negation} defined in "provided". Define it, or remove it from ${VALUE_PLACEHOLDER}.`,
    text,
  );
}

/** Every measure of a scene, with its path. */
function measuresIn(path: JsonPath, { provided, ask }: SceneFile): readonly (readonly [JsonPath, MeasureFile])[] {
  const measuresOf = (conditionsPath: JsonPath, conditions: SceneFile["provided"] = {}) =>
    Object.entries(conditions).map(
      ([name, { measure }]) => [[...conditionsPath, "provided", name, "measure"], measure] as const,
    );
  if (ask === undefined) return measuresOf(path, provided);
  return [
    ...measuresOf(path, provided),
    [[...path, "ask", "measure"], ask.measure],
    ...measuresOf([...path, "ask"], ask.provided),
    ...(ask.drag?.results ?? []).map(
      ({ measure }, index) => [[...path, "ask", "drag", "results", index, "measure"], measure] as const,
    ),
    ...(ask.wrong ?? []).flatMap((reason, index) =>
      measuresOf([...path, "ask", "wrong", index, "try"], reason.try?.provided),
    ),
  ];
}

function trialProblem(action: ActionProblem, path: JsonPath, trial: ReasonFile["try"]): Problem {
  if (trial === undefined) return undefined;
  const { after, until, provided } = trial;
  if (after === undefined && (until ?? provided) !== undefined) {
    return problemAt([...path, "after"], 'is missing. Add it, or remove "until" and "provided".');
  }
  return (
    unknownName([...path, "after"], after ?? "", Object.keys(provided ?? {})) ??
    buttonProblemAt(action, [...path, "do"], trial.do)
  );
}

function askProblem(member: MemberProblem, action: ActionProblem, path: JsonPath, question: QuestionFile): Problem {
  if (Object.hasOwn(question.provided ?? {}, "answer")) {
    return problemAt(
      [...path, "provided", "answer"],
      "needs another name, because {answer} is reserved for the answer to the question",
    );
  }
  const names = ["answer", ...Object.keys(question.provided ?? {})];
  let problem =
    unknownName([...path, "after"], question.after, names) ??
    member([...path, "look"], question.look) ??
    answerProblem(member, path, question) ??
    findFirstProblem(question.drag?.numbers ?? [], ({ look }, index) =>
      member([...path, "drag", "numbers", index, "look"], look),
    ) ??
    (question.drag && validateWhatIf(action, [...path, "drag"], question.drag));
  for (const [index, reason] of (question.wrong ?? []).entries()) {
    const reasonPath = [...path, "wrong", index];
    problem ??=
      guessProblem(member, [...reasonPath, "guess"], question, reason) ??
      unknownName([...reasonPath, "fact"], reason.fact, names) ??
      unknownName([...reasonPath, "cost"], reason.cost ?? "", names) ??
      member([...reasonPath, "look"], reason.look) ??
      trialProblem(action, [...reasonPath, "try"], reason.try);
  }
  return problem;
}

function exerciseProblem(action: ActionProblem, path: JsonPath, exercise: NonNullable<SceneFile["turn"]>): Problem {
  const { actions, measures } = exercise;
  if (actions.length > MAX_EXERCISE_ACTIONS) {
    return problemAt([...path, "actions"], `must have at most ${MAX_EXERCISE_ACTIONS} entries`);
  }
  if (measures.length > 2 || measures[0]?.of === measures[1]?.of) {
    return problemAt([...path, "measures"], "must be two different measures");
  }
  const invalidKey = (["span", "outcomeAfter"] as const).find(
    (key) => parseDuration(exercise[key]) < seconds(1) || parseDuration(exercise[key]) > seconds(MAX_EXERCISE_SECONDS),
  );
  if (invalidKey !== undefined) {
    return problemAt([...path, invalidKey], `must be from 1s to ${MAX_EXERCISE_SECONDS}s`, exercise[invalidKey]);
  }
  return findFirstProblem(actions, (button, index) =>
    buttonProblemAt(action, [...path, "actions", index, "do"], button.do),
  );
}

function virtualNodesProblem(path: JsonPath, { picture, virtualNodes }: SceneFile): Problem {
  if (picture === "ring" || virtualNodes === undefined) return undefined;
  return problemAt([...path, "virtualNodes"], 'applies only to the hash ring. Set picture to "ring".');
}

function historyItemProblem(path: JsonPath, { picture, item }: SceneFile): Problem {
  if (picture !== "history" || item !== undefined) return undefined;
  return problemAt([...path, "item"], 'is missing. The picture "history" needs the id of a product, such as "p-082".');
}

function comparisonProblem(
  member: MemberProblem,
  path: JsonPath,
  { picture, compare, copiedIndex }: SceneFile,
  { shards, actions = [] }: Pick<ScenarioFile, "shards" | "actions">,
): Problem {
  if (compare === undefined)
    return copiedIndex
      ? problemAt(path, 'is missing. copiedIndex needs two replicas, such as ["r1", "r2"].')
      : undefined;
  if (picture !== "map") return problemAt(path, 'applies only to the embedding map. Set picture to "map".');
  if (shards !== undefined) return problemAt(path, "is not available in a sharded cluster. Remove it.");
  if (!actions.some((action) => action.do === "search" && action.text !== undefined)) {
    return problemAt(path, 'needs a search to show. Add an action "search" with a "text".');
  }
  return findFirstProblem(compare, (name, index) => member([...path, index], name));
}

/** What-if values cannot update an unsharded cluster's map, unless the map compares two replicas. */
function whatIfPictureProblem(path: JsonPath, { ask, picture, compare }: SceneFile, hasShards: boolean): Problem {
  if (hasShards || picture !== "map" || compare !== undefined || ask?.drag === undefined) return undefined;
  return problemAt(path, "cannot be used with the map of an unsharded cluster. Choose another picture.");
}

/** The first contradiction in a lesson whose options and types are correct. */
export function validateLessonScenes(
  member: MemberProblem,
  action: ActionProblem,
  file: Pick<ScenarioFile, "lesson" | "scenes" | "shards" | "cluster" | "actions">,
): Problem {
  const { lesson, scenes = [], shards, cluster } = file;
  if (scenes.length > 0 && lesson === undefined) {
    return problemAt(["lesson"], "is missing. A scenario with scenes must describe its lesson.");
  }
  const sceneProblem = findFirstProblem(scenes, (scene, index) => {
    const { say, provided, look, figure, turn, ask } = scene;
    const path = ["scenes", index];
    const measures = measuresIn(path, scene);
    return (
      member([...path, "look"], look) ??
      findSceneFeatureProblem(path, scene, measures, { cluster, shards }) ??
      historyItemProblem(path, scene) ??
      virtualNodesProblem(path, scene) ??
      comparisonProblem(member, [...path, "compare"], scene, file) ??
      member([...path, "figure", "replica"], figure?.replica) ??
      // Braces are plain text in a sentence without conditions.
      (provided && unknownName([...path, "say"], say, Object.keys(provided))) ??
      findFirstProblem(measures, ([measurePath, measure]) => measureProblem(member, measurePath, measure)) ??
      (scene.picture === "ring" ? validateRingPicture([...path, "picture"], shards) : undefined) ??
      (turn && exerciseProblem(action, [...path, "turn"], turn)) ??
      whatIfPictureProblem([...path, "ask", "drag"], scene, shards !== undefined) ??
      (ask && askProblem(member, action, [...path, "ask"], ask)) ??
      findFirstProblem(measures, ([measurePath, measure]) =>
        shardedMeasureProblem(shards !== undefined, measurePath, measure),
      )
    );
  });
  return sceneProblem ?? buttonProblemAt(action, ["lesson", "firstStep"], lesson?.firstStep);
}
