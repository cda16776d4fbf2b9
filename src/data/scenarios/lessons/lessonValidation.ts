/** Cross-validates a lesson's scenes: for example, that replicas exist and that placeholders are defined. */

import { seconds } from "../../../base/units.ts";
import { SHARDED_MEASURES } from "../../../model/protocol/lessons/lessonScenes.ts";
import { MAX_EXERCISE_ACTIONS, MAX_EXERCISE_SECONDS } from "../../classroom/limits.ts";
import { parseDuration } from "../../formats/duration.ts";
import type { ActionFile } from "../actions/actionSchema.ts";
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
import type { AskFile, MeasureFile, ReasonFile, SceneFile } from "./sceneSchema.ts";
import { validateWhatIf } from "./whatIfValidation.ts";

type Problem = ScenarioProblem | undefined;

type MemberProblem = (path: JsonPath, name: string | undefined) => Problem;

type ActionProblem = (path: JsonPath, action: ActionFile) => Problem;

const NAMES = /\{([^{}]*)\}/g;

/** Single-cluster measures that also work in a sharded cluster. */
const SUMMED_OVER_SHARDS: readonly MeasureFile["of"][] = ["saved", "lost", "kept"];

function shardedMeasureProblem(hasShards: boolean, path: JsonPath, { of }: MeasureFile): Problem {
  const isOfStore = SHARDED_MEASURES.some((one) => one === of);
  if (hasShards === isOfStore || (hasShards && SUMMED_OVER_SHARDS.includes(of))) return undefined;
  const message = hasShards
    ? `${VALUE_PLACEHOLDER} is not available in a sharded cluster`
    : `${VALUE_PLACEHOLDER} requires a scenario with "shards"`;
  return problemAt([...path, "of"], message, of);
}

function measureProblem(member: MemberProblem, path: JsonPath, measure: MeasureFile): Problem {
  if ("replica" in measure) return member([...path, "replica"], measure.replica);
  if ("client" in measure) return member([...path, "client"], measure.client);
  if (!("clients" in measure)) return undefined;
  return findFirstProblem(measure.clients ?? [], (name, at) => member([...path, "clients", at], name));
}

function answerProblem(member: MemberProblem, path: JsonPath, ask: AskFile): Problem {
  const tempting = [...path, "tempting"];
  const of = [...path, "measure", "of"];
  if (ask.kind === "choose" && ask.tempting > ask.choices.length) {
    return problemAt(tempting, `must be from 1 to ${ask.choices.length} (the number of a choice)`, ask.tempting);
  }
  if (ask.kind === "pick") {
    if (ask.measure.of !== "leader") return problemAt(of, 'must be "leader" in a "pick" question', ask.measure.of);
    return ask.tempting === "nobody" ? undefined : member(tempting, ask.tempting);
  }
  if (ask.kind !== "draw") return undefined;
  if (ask.measure.of !== "lag" && ask.measure.of !== "queue") {
    return problemAt(of, 'must be "lag" or "queue" in a "draw" question', ask.measure.of);
  }
  if (ask.measure.from === undefined && ask.measure.to === undefined) return undefined;
  return problemAt(
    [...path, "measure"],
    'cannot have "from" or "to" in a "draw" question. The curve always runs from the question to the answer.',
  );
}

/** Options of actions that make no sense for a button, whose actions happen once and immediately. */
const SCRIPT_ONLY_OPTIONS = ["at", "every", "times", "for", "script", "leftOut", "label", "was"] as const;

function buttonProblemAt(actionProblem: ActionProblem, path: JsonPath, actions: readonly ActionFile[] = []): Problem {
  return findFirstProblem(actions, (action, at) => {
    const key = SCRIPT_ONLY_OPTIONS.find((name) => Object.hasOwn(action, name));
    if (key !== undefined) {
      return problemAt(
        [...path, at, key],
        "is not allowed here, because a button acts immediately. Remove it.",
        valueAt(action, [key]),
      );
    }
    if ("replica" in action && action.replica !== undefined && !/^r\d/.test(action.replica)) {
      return problemAt([...path, at, "replica"], "must name a replica, such as r1", action.replica);
    }
    if ("machine" in action && action.machine !== undefined && !/^m\d/.test(action.machine)) {
      return problemAt([...path, at, "machine"], "must name a machine, such as m1", action.machine);
    }
    return actionProblem([...path, at], action);
  });
}

function guessProblem(member: MemberProblem, path: JsonPath, ask: AskFile, { guess }: ReasonFile): Problem {
  if (guess === undefined) return undefined;
  const isNamed = typeof guess === "string";
  if (ask.kind === "pick" && isNamed) return guess === "nobody" ? undefined : member(path, guess);
  if (ask.kind === "choose" && typeof guess === "number" && ask.choices[guess - 1] !== undefined) return undefined;
  if (ask.kind === "number" && !isNamed) return undefined;
  const forms = {
    choose: "must be the number of a choice, counting from 1",
    pick: 'must be a replica or "nobody"',
    number: "must be a number or a range [min, max]",
    draw: "is not allowed here, because the explanation applies to every curve. Remove it.",
  };
  return problemAt(path, forms[ask.kind], guess);
}

function unknownName(path: JsonPath, text: string, names: readonly string[]): Problem {
  const unknown = [...text.matchAll(NAMES)].map(([, name = ""]) => name).find((name) => !names.includes(name));
  if (unknown === undefined) return undefined;
  const known = names.includes("answer") ? 'neither "answer" nor' : "not";
  return problemAt(
    path,
    `{${unknown}} is ${known} defined in "provided". Define it, or remove it from ${VALUE_PLACEHOLDER}.`,
    text,
  );
}

/** Every measure of a scene, with its path. */
function measuresIn(path: JsonPath, { provided, ask }: SceneFile): readonly (readonly [JsonPath, MeasureFile])[] {
  const among = (place: JsonPath, conditions: SceneFile["provided"] = {}) =>
    Object.entries(conditions).map(
      ([name, { measure }]) => [[...place, "provided", name, "measure"], measure] as const,
    );
  if (ask === undefined) return among(path, provided);
  return [
    ...among(path, provided),
    [[...path, "ask", "measure"], ask.measure],
    ...among([...path, "ask"], ask.provided),
    ...(ask.drag?.results ?? []).map(
      ({ measure }, at) => [[...path, "ask", "drag", "results", at, "measure"], measure] as const,
    ),
    ...(ask.wrong ?? []).flatMap((reason, at) => among([...path, "ask", "wrong", at, "try"], reason.try?.provided)),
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

function askProblem(member: MemberProblem, action: ActionProblem, path: JsonPath, ask: AskFile): Problem {
  if (Object.hasOwn(ask.provided ?? {}, "answer")) {
    return problemAt(
      [...path, "provided", "answer"],
      "needs another name, because {answer} is reserved for the answer to the question",
    );
  }
  const names = ["answer", ...Object.keys(ask.provided ?? {})];
  let found =
    unknownName([...path, "after"], ask.after, names) ??
    member([...path, "look"], ask.look) ??
    answerProblem(member, path, ask) ??
    findFirstProblem(ask.drag?.numbers ?? [], ({ look }, at) =>
      member([...path, "drag", "numbers", at, "look"], look),
    ) ??
    (ask.drag && validateWhatIf(action, [...path, "drag"], ask.drag));
  for (const [at, reason] of (ask.wrong ?? []).entries()) {
    const place = [...path, "wrong", at];
    found ??=
      guessProblem(member, [...place, "guess"], ask, reason) ??
      unknownName([...place, "fact"], reason.fact, names) ??
      unknownName([...place, "cost"], reason.cost ?? "", names) ??
      member([...place, "look"], reason.look) ??
      trialProblem(action, [...place, "try"], reason.try);
  }
  return found;
}

function exerciseProblem(action: ActionProblem, path: JsonPath, turn: NonNullable<SceneFile["turn"]>): Problem {
  const { actions, measures } = turn;
  if (actions.length > MAX_EXERCISE_ACTIONS) {
    return problemAt([...path, "actions"], `must have at most ${MAX_EXERCISE_ACTIONS} entries`);
  }
  if (measures.length > 2 || measures[0]?.of === measures[1]?.of) {
    return problemAt([...path, "measures"], "must be two different measures");
  }
  const wrong = (["span", "outcomeAfter"] as const).find(
    (key) => parseDuration(turn[key]) < seconds(1) || parseDuration(turn[key]) > seconds(MAX_EXERCISE_SECONDS),
  );
  if (wrong !== undefined) {
    return problemAt([...path, wrong], `must be from 1s to ${MAX_EXERCISE_SECONDS}s`, turn[wrong]);
  }
  return findFirstProblem(actions, (one, at) => buttonProblemAt(action, [...path, "actions", at, "do"], one.do));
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
  return findFirstProblem(compare, (name, at) => member([...path, at], name));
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
  const ofScene = findFirstProblem(scenes, (scene, at) => {
    const { say, provided, look, figure, turn, ask } = scene;
    const path = ["scenes", at];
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
      findFirstProblem(measures, ([where, measure]) => measureProblem(member, where, measure)) ??
      (scene.picture === "ring" ? validateRingPicture([...path, "picture"], shards) : undefined) ??
      (turn && exerciseProblem(action, [...path, "turn"], turn)) ??
      whatIfPictureProblem([...path, "ask", "drag"], scene, shards !== undefined) ??
      (ask && askProblem(member, action, [...path, "ask"], ask)) ??
      findFirstProblem(measures, ([where, measure]) => shardedMeasureProblem(shards !== undefined, where, measure))
    );
  });
  return ofScene ?? buttonProblemAt(action, ["lesson", "firstStep"], lesson?.firstStep);
}
