/** The JSON document inside a link or an autosave: a scenario file and the state of the page. */

import * as z from "zod/mini";
import { micros } from "../../base/units.ts";
import { MODEL_VERSION } from "../../model/protocol/config.ts";
import type { Puzzle } from "../../model/protocol/puzzle.ts";
import { BRANCH_BOUND, type RunInputs } from "../../model/protocol/session.ts";
import { action } from "../scenarios/actionSchema.ts";
import { actionsOf } from "../scenarios/actionsOf.ts";
import { flag, manyOf, numberWithin, oneOf, recordOf, wholeWithin, words } from "../scenarios/checks.ts";
import { durationOf, durationText } from "../scenarios/duration.ts";
import { eraOfModel } from "../scenarios/era.ts";
import { firstProblem, problemText } from "../scenarios/problem.ts";
import { moveCount, puzzleKeys, puzzleOf, puzzleShape } from "../scenarios/puzzleFile.ts";
import { checkMeaning, type ScenarioResult } from "../scenarios/scenario.ts";
import { configParts, inputsDigest, inputsOf, scenarioOf } from "../scenarios/scenarioOf.ts";
import { lessonKeys, lessonPartOf } from "../scenarios/scenesFile.ts";
import { type ScenarioFile, scenario } from "../scenarios/schema.ts";

import { timeSpan } from "../scenarios/values.ts";
import { KEPT_STEPS, type KeptBranch, type KeptScene, type LinkResult, type RunContent } from "./content.ts";
import { withLessonMarked } from "./formerLesson.ts";

/** Version of the documents that are written; newer ones are refused. */
const DOCUMENT_VERSION = 1;

const branch = recordOf({
  name: words,
  /** The instant at which the branch was left. */
  at: timeSpan.check,
  /** Number of first actions that the branch shares with the open run. The `actions` of the branch follow. */
  shares: z.optional(wholeWithin(0, 1_000_000)),
  actions: z.optional(manyOf(action.check)),
  /** The whole branch, instead of `shares` and `actions`, when its configuration is not that of the open run. */
  run: z.optional(scenario),
});

const finite = numberWithin(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

/** The point at which a lesson was left. A missing guess is null, because JSON has no undefined. */
const keptScene = recordOf({
  at: wholeWithin(0, 10_000),
  step: oneOf(KEPT_STEPS),
  guesses: manyOf(z.nullable(z.union([finite, manyOf(finite)]))),
});

/** A puzzle. The run beside it stands at the playhead, so the puzzle has its own instants. */
const keptPuzzle = recordOf({
  title: z.optional(words),
  about: z.optional(words),
  ...puzzleShape,
  from: timeSpan.check,
  until: timeSpan.check,
  friend: z.optional(moveCount),
});

const document = recordOf({
  version: z.literal(DOCUMENT_VERSION),
  model: wholeWithin(1, 1_000_000),
  run: scenario,
  events: z.optional(wholeWithin(0, Number.MAX_SAFE_INTEGER)),
  reached: z.optional(timeSpan.check),
  hash: z.optional(z.string().check(z.regex(/^[0-9a-f]{16}$/, "must be a run hash"))),
  speed: numberWithin(0.001, 100),
  playing: z.optional(flag),
  lesson: z.optional(words),
  panel: z.optional(words),
  picture: z.optional(words),
  neighbours: z.optional(wholeWithin(1, 50)),
  branch: z.optional(words),
  branches: z.optional(manyOf(branch)),
  scene: z.optional(keptScene),
  within: z.optional(recordOf({ lesson: words, scene: keptScene })),
  puzzle: z.optional(keptPuzzle),
});

type LinkDocument = z.infer<typeof document>;
type BranchDocument = z.infer<typeof branch>;

function senseless(problem: string): LinkResult {
  return { ok: false, fault: "senseless", problem };
}

/** The problem of a run whose file contradicts itself, or whose vectors are not loaded. */
function unmade({ problem, wanted }: Extract<ScenarioResult<unknown>, { ok: false }>): LinkResult {
  return wanted === undefined ? senseless(problem) : { ok: false, fault: "data", problem, wanted };
}

function configText(inputs: RunInputs): string {
  return JSON.stringify(configParts(inputs.config));
}

/** Number of first actions that two runs have in common. */
function sharedCount(a: RunInputs, b: RunInputs): number {
  const [left, right] = [actionsOf(a.commands, a.config), actionsOf(b.commands, b.config)];
  const differs = left.findIndex((one, at) => JSON.stringify(one) !== JSON.stringify(right[at]));
  return differs < 0 ? left.length : differs;
}

function branchDocument({ name, inputs, at }: KeptBranch, open: RunInputs): BranchDocument {
  const left = { name, at: durationText(at) };
  if (configText(inputs) !== configText(open)) return { ...left, run: scenarioOf(inputs, { at, speed: 1 }) };
  const shares = sharedCount(open, inputs);
  return { ...left, shares, actions: actionsOf(inputs.commands.slice(shares), inputs.config) };
}

function sceneDocument({ at, step, guesses }: KeptScene): NonNullable<LinkDocument["scene"]> {
  return { at, step, guesses: guesses.map((guess) => (typeof guess === "object" ? [...guess] : (guess ?? null))) };
}

function sceneOf({ guesses, ...scene }: NonNullable<LinkDocument["scene"]>): KeptScene {
  return { ...scene, guesses: guesses.map((guess) => guess ?? undefined) };
}

function puzzleDocument(puzzle: Puzzle): z.infer<typeof keptPuzzle> {
  const { from, until, friend } = puzzle;
  return { ...puzzleKeys(puzzle), from: durationText(from), until: durationText(until), friend };
}

function puzzleIn(kept: z.infer<typeof keptPuzzle>): Puzzle | undefined {
  const puzzle = puzzleOf(kept, durationOf(kept.from), durationOf(kept.until));
  return puzzle && { ...puzzle, friend: kept.friend };
}

/** The JSON text of the document for `content`, as a link or an autosave contains it. */
export function documentText(content: RunContent): string {
  const { inputs, place, speed, playing, lesson, panel, picture, neighbours, branch: name, branches } = content;
  const { reached, chapter, scene, within, puzzle } = content;
  const whole: LinkDocument = {
    version: DOCUMENT_VERSION,
    model: inputs.modelVersion,
    run: {
      ...scenarioOf(inputs, { at: place.at, speed }),
      ...(chapter === undefined ? {} : lessonKeys(chapter, inputs.config.shards !== undefined)),
    },
    events: place.events,
    hash: place.hash,
    reached: reached === undefined ? undefined : durationText(reached),
    speed,
    playing: playing || undefined,
    lesson,
    panel,
    picture,
    neighbours,
    branch: name,
    branches: branches.length === 0 ? undefined : branches.map((kept) => branchDocument(kept, inputs)),
    scene: scene && sceneDocument(scene),
    within: within && { lesson: within.lesson, scene: sceneDocument(within.scene) },
    puzzle: puzzle && puzzleDocument(puzzle),
  };
  // This leaves out the keys without a value.
  return JSON.stringify(whole);
}

/** True when writing and reading this content gives exactly the same run. */
export function carriesExactly({ inputs, place, speed }: RunContent): boolean {
  const back = inputsOf(scenarioOf(inputs, { at: place.at, speed }));
  return back.ok && inputsDigest(back.value) === inputsDigest(inputs);
}

/** The inputs of a document's scenario, which lists every command by itself: repeated actions are refused. */
function runOf(file: ScenarioFile, { model, lesson }: LinkDocument): ScenarioResult<RunInputs> {
  const repeated = (file.actions ?? []).findIndex(({ every, for: lasts }) => (every ?? lasts) !== undefined);
  if (repeated >= 0) return { ok: false, problem: `actions[${repeated}]: must happen once` };
  const checked = checkMeaning(file, eraOfModel(model));
  const made = checked.ok ? inputsOf(checked.value) : checked;
  if (!made.ok) return made;
  const { config, commands } = made.value;
  return { ok: true, value: withLessonMarked({ modelVersion: model, config, commands }, lesson) };
}

function branchOf(kept: BranchDocument, found: LinkDocument): ScenarioResult<KeptBranch> {
  const { name, at, shares = 0, actions = [] } = kept;
  const { run } = found;
  const file = kept.run ?? { ...run, actions: [...(run.actions ?? []).slice(0, shares), ...actions] };
  const made = runOf(file, found);
  return made.ok ? { ok: true, value: { name, at: durationOf(at), inputs: made.value } } : made;
}

/** The problem of a document made by a newer version; undefined otherwise. */
function newerProblem(json: unknown): string | undefined {
  if (typeof json !== "object" || json === null) return undefined;
  if ("version" in json && typeof json.version === "number" && json.version > DOCUMENT_VERSION) {
    return `It was made by a newer Replicascope (format ${json.version}; this one reads ${DOCUMENT_VERSION}).`;
  }
  const model: unknown = "model" in json ? json.model : undefined;
  if (typeof model !== "number" || model <= MODEL_VERSION) return undefined;
  return `It was made by a newer Replicascope (model ${model}; this is ${MODEL_VERSION}), whose runs this one cannot tell.`;
}

function contentOf(found: LinkDocument): LinkResult {
  const inputs = runOf(found.run, found);
  if (!inputs.ok) return unmade(inputs);
  const puzzle = found.puzzle && puzzleIn(found.puzzle);
  if (puzzle !== undefined && (puzzle.goal.length === 0 || puzzle.until <= puzzle.from))
    return { ok: false, fault: "damaged", problem: "Its puzzle has no goal, or no time to reach it." };
  const branches: KeptBranch[] = [];
  for (const kept of (found.branches ?? []).slice(-BRANCH_BOUND)) {
    const made = branchOf(kept, found);
    if (!made.ok) return unmade(made);
    branches.push(made.value);
  }
  const { events, hash, speed, playing = false, lesson, panel, picture, neighbours, reached, scene, within } = found;
  const chapter = lessonPartOf(found.run);
  const at = found.run.view?.at;
  const place = { at: at === undefined ? micros(0) : durationOf(at), events, hash };
  return {
    ok: true,
    content: {
      inputs: inputs.value,
      place,
      ...(reached === undefined ? {} : { reached: durationOf(reached) }),
      speed,
      playing,
      lesson,
      panel,
      picture,
      ...(neighbours === undefined ? {} : { neighbours }),
      branch: found.branch,
      branches,
      ...(chapter === undefined ? {} : { chapter }),
      ...(scene === undefined ? {} : { scene: sceneOf(scene) }),
      ...(within === undefined ? {} : { within: { lesson: within.lesson, scene: sceneOf(within.scene) } }),
      ...(puzzle === undefined ? {} : { puzzle }),
    },
  };
}

/** The run that the text of a document describes, or the problem. Never throws. */
export function readDocument(text: string): LinkResult {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return { ok: false, fault: "damaged", problem: "What is inside cannot be read." };
  }
  const newer = newerProblem(json);
  if (newer !== undefined) return { ok: false, fault: "newer", problem: newer };
  const checked = document.safeParse(json, { reportInput: false });
  if (!checked.success) return senseless(problemText(firstProblem(json, checked.error.issues)));
  return contentOf(checked.data);
}
