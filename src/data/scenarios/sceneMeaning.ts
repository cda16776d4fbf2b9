/** Checks whether the values of a lesson fit together: replicas exist, and sentences use only known names. */
import { seconds } from "../../base/units.ts";
import { STORE_MEASURES } from "../../model/protocol/scene.ts";
import { LONGEST_TURN_SECONDS, MOST_TURN_ACTIONS } from "../class/limits.ts";
import type { ActionFile } from "./actionSchema.ts";
import { dragProblem } from "./dragMeaning.ts";
import { durationOf } from "./duration.ts";
import { firstWrong, type Path, problemAt, type ScenarioProblem, VALUE, valueAt } from "./problem.ts";
import type { AskFile, MeasureFile, ReasonFile, SceneFile } from "./sceneSchema.ts";
import type { ScenarioFile } from "./schema.ts";

type Problem = ScenarioProblem | undefined;

type MemberProblem = (path: Path, name: string | undefined) => Problem;

type ActionProblem = (path: Path, action: ActionFile) => Problem;

const NAMES = /\{([^{}]*)\}/g;

/** Measures of a cluster that a store of shards has too, as the sum over all shards. */
const ALSO_OF_STORES: readonly MeasureFile["of"][] = ["saved", "lost", "kept"];

function storeProblem(hasShards: boolean, path: Path, { of }: MeasureFile): Problem {
  const isOfStore = STORE_MEASURES.some((one) => one === of);
  if (hasShards === isOfStore || (hasShards && ALSO_OF_STORES.includes(of))) return undefined;
  const message = hasShards ? "is for one cluster, and this is a store of shards" : 'is for a scenario with "shards"';
  return problemAt([...path, "of"], message, of);
}

function measureProblem(member: MemberProblem, path: Path, measure: MeasureFile): Problem {
  if ("replica" in measure) return member([...path, "replica"], measure.replica);
  if ("client" in measure) return member([...path, "client"], measure.client);
  if (!("clients" in measure)) return undefined;
  return firstWrong(measure.clients ?? [], (name, at) => member([...path, "clients", at], name));
}

function answerProblem(member: MemberProblem, path: Path, ask: AskFile): Problem {
  const tempting = [...path, "tempting"];
  const of = [...path, "measure", "of"];
  if (ask.kind === "choose" && ask.tempting > ask.choices.length) {
    return problemAt(tempting, `must be from 1 to ${ask.choices.length}, the place of a choice`, ask.tempting);
  }
  if (ask.kind === "pick") {
    if (ask.measure.of !== "leader") return problemAt(of, 'must be "leader" where a replica is picked', ask.measure.of);
    return ask.tempting === "nobody" ? undefined : member(tempting, ask.tempting);
  }
  if (ask.kind !== "draw") return undefined;
  if (ask.measure.of !== "lag" && ask.measure.of !== "queue") {
    return problemAt(of, 'must be "lag" or "queue" where a curve is drawn', ask.measure.of);
  }
  if (ask.measure.from === undefined && ask.measure.to === undefined) return undefined;
  return problemAt(
    [...path, "measure"],
    'must have no "from" and no "to" where a curve is drawn: it covers the time from the stop to the reveal',
  );
}

/** Keys of actions that make no sense for a button, whose actions happen once and immediately. */
const OF_A_SCRIPT = ["at", "every", "times", "for", "script", "leftOut", "label", "was"] as const;

function buttonProblemAt(actionProblem: ActionProblem, path: Path, actions: readonly ActionFile[] = []): Problem {
  return firstWrong(actions, (action, at) => {
    const key = OF_A_SCRIPT.find((name) => Object.hasOwn(action, name));
    if (key !== undefined) {
      return problemAt([...path, at, key], "has no place here: a press does this at once", valueAt(action, [key]));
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

function guessProblem(member: MemberProblem, path: Path, ask: AskFile, { guess }: ReasonFile): Problem {
  if (guess === undefined) return undefined;
  const isNamed = typeof guess === "string";
  if (ask.kind === "pick" && isNamed) return guess === "nobody" ? undefined : member(path, guess);
  if (ask.kind === "choose" && typeof guess === "number" && ask.choices[guess - 1] !== undefined) return undefined;
  if (ask.kind === "number" && !isNamed) return undefined;
  const forms = {
    choose: "must be the place of a choice, from 1",
    pick: 'must be a replica or "nobody"',
    number: "must be a number, or the least and the most",
    draw: "has no place here: the reason is for every curve",
  };
  return problemAt(path, forms[ask.kind], guess);
}

function unknownName(path: Path, text: string, names: readonly string[]): Problem {
  const unknown = [...text.matchAll(NAMES)].map(([, name = ""]) => name).find((name) => !names.includes(name));
  if (unknown === undefined) return undefined;
  const known = names.includes("answer") ? 'neither "answer" nor' : "not";
  return problemAt(path, `names {${unknown}}, which is ${known} in "provided": ${VALUE}`, text);
}

/** Every measure of a scene, with its path. */
function measuresIn(path: Path, { provided, ask }: SceneFile): readonly (readonly [Path, MeasureFile])[] {
  const among = (place: Path, conditions: SceneFile["provided"] = {}) =>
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

function trialProblem(action: ActionProblem, path: Path, trial: ReasonFile["try"]): Problem {
  if (trial === undefined) return undefined;
  const { after, until, provided } = trial;
  if (after === undefined && (until ?? provided) !== undefined) {
    return problemAt([...path, "after"], 'is missing: "until" and "provided" are about this sentence');
  }
  return (
    unknownName([...path, "after"], after ?? "", Object.keys(provided ?? {})) ??
    buttonProblemAt(action, [...path, "do"], trial.do)
  );
}

function askProblem(member: MemberProblem, action: ActionProblem, path: Path, ask: AskFile): Problem {
  if (Object.hasOwn(ask.provided ?? {}, "answer")) {
    return problemAt([...path, "provided", "answer"], "needs another name: {answer} is the answer to the question");
  }
  const names = ["answer", ...Object.keys(ask.provided ?? {})];
  let found =
    unknownName([...path, "after"], ask.after, names) ??
    member([...path, "look"], ask.look) ??
    answerProblem(member, path, ask) ??
    firstWrong(ask.drag?.numbers ?? [], ({ look }, at) => member([...path, "drag", "numbers", at, "look"], look)) ??
    (ask.drag && dragProblem(action, [...path, "drag"], ask.drag));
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

function turnProblem(action: ActionProblem, path: Path, turn: NonNullable<SceneFile["turn"]>): Problem {
  const { actions, measures } = turn;
  if (actions.length > MOST_TURN_ACTIONS) {
    return problemAt([...path, "actions"], `must have at most ${MOST_TURN_ACTIONS} entries`);
  }
  if (measures.length > 2 || measures[0]?.of === measures[1]?.of) {
    return problemAt([...path, "measures"], "must be two different measures");
  }
  const wrong = (["span", "outcomeAfter"] as const).find(
    (key) => durationOf(turn[key]) < seconds(1) || durationOf(turn[key]) > seconds(LONGEST_TURN_SECONDS),
  );
  if (wrong !== undefined) {
    return problemAt([...path, wrong], `must be from 1s to ${LONGEST_TURN_SECONDS}s`, turn[wrong]);
  }
  return firstWrong(actions, (one, at) => buttonProblemAt(action, [...path, "actions", at, "do"], one.do));
}

/** The map of one cluster and the messages of a store cannot follow a number. */
function pictureOfDragProblem(path: Path, { ask, picture }: SceneFile, hasShards: boolean): Problem {
  if (hasShards && ask?.drag?.picture !== undefined)
    return problemAt([...path, "picture"], "is for one cluster, and this is a store of shards");
  if (hasShards || picture !== "map" || ask?.drag === undefined) return undefined;
  return problemAt(path, "has no place on the map of one cluster");
}

/** The first contradiction in a lesson whose keys and types are correct. */
export function scenesProblem(
  member: MemberProblem,
  action: ActionProblem,
  { lesson, scenes = [], shards }: Pick<ScenarioFile, "lesson" | "scenes" | "shards">,
): Problem {
  if (scenes.length > 0 && lesson === undefined) {
    return problemAt(["lesson"], "is missing: a scenario with scenes says what they are about");
  }
  const ofScene = firstWrong(scenes, (scene, at) => {
    const { say, provided, look, figure, turn, ask } = scene;
    const path = ["scenes", at];
    const measures = measuresIn(path, scene);
    return (
      member([...path, "look"], look) ??
      member([...path, "figure", "replica"], figure?.replica) ??
      // Braces are plain text in a sentence without conditions.
      (provided && unknownName([...path, "say"], say, Object.keys(provided))) ??
      firstWrong(measures, ([where, measure]) => measureProblem(member, where, measure)) ??
      (turn && shards && problemAt([...path, "turn"], "is for one cluster, and this is a store of shards")) ??
      (turn && turnProblem(action, [...path, "turn"], turn)) ??
      pictureOfDragProblem([...path, "ask", "drag"], scene, shards !== undefined) ??
      (ask && askProblem(member, action, [...path, "ask"], ask)) ??
      firstWrong(measures, ([where, measure]) => storeProblem(shards !== undefined, where, measure))
    );
  });
  return ofScene ?? buttonProblemAt(action, ["lesson", "firstStep"], lesson?.firstStep);
}
