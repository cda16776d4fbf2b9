/** Tests a lesson for `sim --scenes`: prints its texts and questions with the run's answers, and tries other seeds. */
import { type Micros, toSeconds } from "../base/units.ts";
import { datasetByName } from "../data/dataset.ts";
import { afterWords, answerWords, faultsOf, isSameAnswer, sayFaults, sayWords } from "../data/scenarios/answers.ts";
import { allChoices, startingChoice } from "../data/scenarios/dragChoices.ts";
import { draggedInputs, measuringScenes, questionWords, resultSentence } from "../data/scenarios/dragRuns.ts";
import type { Scenario } from "../data/scenarios/scenario.ts";
import { type ToldRun, trialRun } from "../data/scenarios/trial.ts";
import {
  gaugingOf,
  outcomeSentences,
  placeTurn,
  pressedInputs,
  pressWords,
  samplePresses,
} from "../data/scenarios/turnRuns.ts";
import { planScenes } from "../model/history/scenePlan.ts";
import { turnOutcome } from "../model/history/turnOutcome.ts";
import { MODEL_VERSION } from "../model/protocol/config.ts";
import type { PlannedScene, Scene, SceneAnswer, SceneQuestion } from "../model/protocol/scene.ts";
import type { RunInputs } from "../model/protocol/session.ts";
// Lessons about shards need the code of stores.
import "../model/shards/storeRun.ts";

/** Seeds with which a lesson is tested, besides its own. */
export const TRIED_SEEDS: readonly number[] = Array.from({ length: 20 }, (_, at) => at + 1);

function runOf({ config, commands, scenes, until }: Scenario): ToldRun {
  return { inputs: { modelVersion: MODEL_VERSION, config, commands }, scenes, until };
}

function planOf({ inputs, scenes, until }: ToldRun): readonly PlannedScene[] {
  return planScenes(inputs, datasetByName(inputs.config.workload.dataset), scenes, until);
}

function momentWords(at: Micros | undefined): string {
  return at === undefined ? "never" : `${toSeconds(at).toFixed(3)} s`;
}

function questionLines(question: SceneQuestion, answer: SceneAnswer | undefined): readonly string[] {
  if (answer === undefined) return [`    ${question.words}`, "    no answer"];
  return [
    `    ${question.words}`,
    `    ${momentWords(answer.reveal)}: ${answerWords(question, answer)}`,
    `    ${afterWords(question, answer)}`,
  ];
}

/** Sentences about one scene's faults in one run, such as a question without a right answer. */
function faultsIn(scene: Scene, planned: PlannedScene | undefined): readonly string[] {
  if (planned?.at === undefined) return ["its time never comes"];
  return [...sayFaults(scene, planned), ...(scene.ask === undefined ? [] : faultsOf(scene.ask, planned.answer))];
}

/** The outcome of each change that tries out a wrong guess about the scene's question, with its faults. */
function trialsIn(run: ToldRun, scene: Scene, planned: PlannedScene | undefined) {
  // Several guesses may share one change.
  const trials = new Map(scene.ask?.wrong?.map(({ trial }) => [JSON.stringify(trial), trial]));
  return [...trials.values()].flatMap((trial) => {
    const changed = trial && planned?.at !== undefined ? trialRun(run, scene, planned.at, trial) : undefined;
    const outcome = changed?.scenes.at(-1);
    if (trial === undefined || changed === undefined || outcome === undefined) return [];
    const found = planOf(changed).at(-1);
    return {
      line: `    Try “${trial.say}”. ${momentWords(found?.at)}: ${sayWords(outcome, found)}`,
      faults: faultsIn(outcome, found).map((fault) => `in “${trial.say}” ${fault}`),
    };
  });
}

/** The outcome of each action of the scene's turn, pressed early and late, with the faults of the turn. */
function turnIn({ inputs }: ToldRun, { turn, ask }: Scene, planned: PlannedScene | undefined) {
  if (turn === undefined || planned?.at === undefined) return { lines: [], faults: [] };
  if (ask !== undefined) return { lines: [], faults: ["its question takes the place of its turn"] };
  const placed = placeTurn(inputs, turn, planned.at);
  const dataset = datasetByName(inputs.config.workload.dataset);
  const tried = samplePresses(placed, 2).map((press) => {
    const { readings } = turnOutcome(pressedInputs(placed, press), dataset, gaugingOf(placed));
    return { press, words: outcomeSentences(placed, readings.at(-1) ?? []) };
  });
  const idle = turn.actions.filter((_, action) =>
    tried.every(({ press, words }) => press.action !== action || words === tried.at(-1)?.words),
  );
  return {
    lines: [`    ${turn.task}`, ...tried.map(({ press, words }) => `    ${pressWords(placed, press)}. ${words}`)],
    faults: idle.map(({ say }) => `“${say}” changes neither measure of the turn`),
  };
}

/** The answer of the question's drag for each choice of values, with the faults of the drag. */
function dragIn(run: ToldRun, { ask }: Scene, planned: PlannedScene | undefined) {
  const { drag } = ask ?? {};
  if (ask === undefined || drag === undefined || planned?.at === undefined) return { lines: [], faults: [] };
  const scenes = measuringScenes(drag, planned.at, drag.until ?? ask.until);
  const answerIn = (inputs: RunInputs) => {
    const { at, provided = [] } = planOf({ ...run, inputs, scenes }).at(-1) ?? {};
    return { words: resultSentence(drag, provided), comes: at !== undefined && !provided.some(Number.isNaN) };
  };
  const tried = allChoices(drag.numbers).map((choice) => ({
    question: questionWords(drag, choice),
    ...answerIn(draggedInputs(run.inputs, drag, choice, run.until)),
  }));
  const start = tried.find(({ question }) => question === questionWords(drag, startingChoice(drag.numbers)));
  const own = answerIn(run.inputs).words;
  return {
    lines: tried.map(({ question, words }) => `    Drag: ${question} ${words}`),
    faults: [
      ...(drag.without ?? [])
        .filter((left) => !run.inputs.commands.some(({ at }) => at === left))
        .map((left) => `its drag leaves out the actions at ${momentWords(left)}, and there are none`),
      ...tried.flatMap(({ question, comes }) => (comes ? [] : [`“${question}” has a result that never comes`])),
      ...(start?.words === own ? [] : [`its drag starts with “${start?.words}”, and its own run says “${own}”`]),
      ...(tried.some(({ words }) => words !== own) ? [] : ["no value of its drag changes a result"]),
    ],
  };
}

/** The plan of a lesson in one run, and for each scene its lines and its faults. */
function played(lesson: Scenario, hasDrags: boolean) {
  const run = runOf(lesson);
  const plan = planOf(run);
  const scenes = run.scenes.map((scene, at) => {
    const planned = plan[at];
    const trials = trialsIn(run, scene, planned);
    const turn = turnIn(run, scene, planned);
    const drag = hasDrags ? dragIn(run, scene, planned) : { lines: [], faults: [] };
    const lines = [
      `${at + 1}. ${momentWords(planned?.at)}: ${sayWords(scene, planned)}`,
      ...(scene.ask === undefined ? [] : questionLines(scene.ask, planned?.answer)),
      ...trials.map(({ line }) => line),
      ...drag.lines,
      ...turn.lines,
    ];
    const faults = [...faultsIn(scene, planned), ...[...trials, drag, turn].flatMap((one) => one.faults)];
    return { scene, lines, faults };
  });
  return { plan, scenes };
}

/** A sentence if another seed answers the scene's question differently than the lesson's own seed; empty if not. */
function changeOf({ ask }: Scene, own: SceneAnswer | undefined, other: SceneAnswer | undefined): readonly string[] {
  if (ask === undefined || own === undefined || other === undefined) return [];
  if (Number.isNaN(own.value) || Number.isNaN(other.value) || isSameAnswer(ask, own, other)) return [];
  return [`the answer is ${answerWords(ask, other)}, and ${answerWords(ask, own)} with its own seed`];
}

/** Tests a lesson. `plan` and `lines` are its scenes with its own seed, `faults` sentences about problems with any of the seeds. */
export function tryLesson(own: Scenario, others: readonly Scenario[]) {
  const { plan, scenes } = played(own, true);
  const faults = scenes.flatMap((one, at) => one.faults.map((fault) => `scene ${at + 1}: ${fault}`));
  for (const other of others) {
    const { seed } = other.config;
    if (seed === own.config.seed) continue;
    // A drag says whatever its runs give, so other seeds cannot make it false.
    const tried = played(other, false);
    for (const [at, one] of tried.scenes.entries()) {
      const found = [...one.faults, ...changeOf(one.scene, plan[at]?.answer, tried.plan[at]?.answer)];
      faults.push(...found.map((fault) => `scene ${at + 1}, seed ${seed}: ${fault}`));
    }
  }
  return { plan, lines: scenes.flatMap(({ lines }) => lines), faults };
}
