/** The JSON document inside a link or an autosave: a scenario file and the state of the page. */

import * as z from "zod/mini";
import { type Micros, micros } from "../../base/units.ts";
import { MODEL_VERSION } from "../../model/protocol/config/config.ts";
import type { Puzzle } from "../../model/protocol/lessons/puzzle.ts";
import { MAX_BRANCHES, type RunInputs } from "../../model/protocol/session.ts";
import { parseDuration, serializeDuration } from "../formats/duration.ts";
import { CHOICE_ORDER, upgradeGuesses } from "../lessons/choiceOrder.ts";
import { actionCodec } from "../scenarios/actions/actionSchema.ts";
import { commandsToActions } from "../scenarios/actions/commandsToActions.ts";
import { encodeRunConfig, inputsDigest, runToScenario, scenarioToInputs } from "../scenarios/exportScenario.ts";
import { decodeLesson, encodeLesson } from "../scenarios/lessons/lessonFile.ts";
import { moveCount, puzzleFromFile, puzzleShape, puzzleToFile } from "../scenarios/lessons/puzzleFile.ts";
import {
  booleanSchema,
  integerWithin,
  listSchema,
  nonEmptyString,
  numberWithin,
  oneOf,
  runHash,
  strictRecord,
} from "../scenarios/parsing/validators.ts";
import { durationCodec } from "../scenarios/parsing/valueCodecs.ts";
import { checkScenarioSemantics, type ScenarioResult } from "../scenarios/scenario.ts";
import { type ScenarioFile, scenarioFileSchema } from "../scenarios/schema.ts";
import { upgradeRunDocument } from "../scenarios/upgrade/upgradeScenario.ts";
import { formatScenarioProblem, problemFromZodIssues } from "../scenarios/validation/scenarioProblem.ts";
import { markLegacyScript } from "./legacyScript.ts";
import {
  type LinkResult,
  type RunContent,
  SAVED_SCENE_STEPS,
  type SavedBranch,
  type SavedLessonProgress,
} from "./runContent.ts";
import { decodeModeSwitch, modeSwitchSchema } from "./savedModeSwitch.ts";
import { savedSelectionSchema } from "./savedSelection.ts";

/** Version of the documents that are written; newer ones are refused. */
const DOCUMENT_VERSION = 1;

const branch = strictRecord({
  name: nonEmptyString,
  /** The simulated time at which the user left the branch. */
  at: durationCodec.schema,
  reached: z.optional(durationCodec.schema),
  /** Length of the action prefix shared with the open run. The branch's own `actions` follow it. */
  shares: z.optional(integerWithin(0, 1_000_000)),
  actions: z.optional(listSchema(actionCodec.schema)),
  /** The whole branch, instead of `shares` and `actions`, when its configuration differs from the open run's. */
  run: z.optional(scenarioFileSchema),
  modeSwitch: z.optional(modeSwitchSchema),
});

const finite = numberWithin(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

/** The point at which a lesson was left. A missing guess is null, because JSON has no undefined. */
const savedScene = strictRecord({
  at: integerWithin(0, 10_000),
  step: oneOf(SAVED_SCENE_STEPS),
  guesses: listSchema(z.nullable(z.union([finite, listSchema(finite)]))),
});

/** A puzzle stores its own start and end, because the run's times record the playhead. */
const savedPuzzle = strictRecord({
  title: z.optional(nonEmptyString),
  about: z.optional(nonEmptyString),
  ...puzzleShape,
  from: durationCodec.schema,
  until: durationCodec.schema,
  friend: z.optional(moveCount),
});

const document = strictRecord({
  version: z.literal(DOCUMENT_VERSION),
  model: integerWithin(1, 1_000_000),
  run: scenarioFileSchema,
  events: z.optional(integerWithin(0, Number.MAX_SAFE_INTEGER)),
  reached: z.optional(durationCodec.schema),
  hash: z.optional(runHash),
  speed: numberWithin(0.001, 100),
  playing: z.optional(booleanSchema),
  lesson: z.optional(nonEmptyString),
  panel: z.optional(nonEmptyString),
  picture: z.optional(nonEmptyString),
  // A selection that cannot be read must not cost the user the run.
  selected: z.optional(z.catch(savedSelectionSchema, {})),
  neighbours: z.optional(integerWithin(1, 50)),
  branch: z.optional(nonEmptyString),
  modeSwitch: z.optional(modeSwitchSchema),
  branches: z.optional(listSchema(branch)),
  scene: z.optional(savedScene),
  within: z.optional(
    strictRecord({ lesson: nonEmptyString, scene: savedScene, choiceOrder: z.optional(z.literal(CHOICE_ORDER)) }),
  ),
  puzzle: z.optional(savedPuzzle),
});

type LinkDocument = z.infer<typeof document>;
type BranchDocument = z.infer<typeof branch>;

function invalidRun(problem: string): LinkResult {
  return { ok: false, fault: "senseless", problem };
}

/** Converts the error for an inconsistent scenario or for missing vectors. */
function toLinkError({ problem, missingDataset }: Extract<ScenarioResult<unknown>, { ok: false }>): LinkResult {
  return missingDataset === undefined ? invalidRun(problem) : { ok: false, fault: "data", problem, missingDataset };
}

function configText(inputs: RunInputs): string {
  return JSON.stringify(encodeRunConfig(inputs.config));
}

function commonPrefixLength(a: RunInputs, b: RunInputs): number {
  const [leftActions, rightActions] = [
    commandsToActions(a.commands, a.config),
    commandsToActions(b.commands, b.config),
  ];
  const mismatch = leftActions.findIndex(
    (action, index) => JSON.stringify(action) !== JSON.stringify(rightActions[index]),
  );
  return mismatch < 0 ? leftActions.length : mismatch;
}

/** The document names the model for all of its runs. */
function encodeRun(inputs: RunInputs, at: Micros, speed: number): ScenarioFile {
  return { ...runToScenario(inputs, { at, speed }), model: undefined };
}

function branchDocument(
  { name, inputs, at, end = at, modeSwitch }: SavedBranch,
  openInputs: RunInputs,
): BranchDocument {
  const header = {
    name,
    at: serializeDuration(at),
    reached: end > at ? serializeDuration(end) : undefined,
    modeSwitch,
  };
  if (configText(inputs) !== configText(openInputs)) return { ...header, run: encodeRun(inputs, at, 1) };
  const shares = commonPrefixLength(openInputs, inputs);
  return { ...header, shares, actions: commandsToActions(inputs.commands.slice(shares), inputs.config) };
}

function sceneDocument({ at, step, guesses }: SavedLessonProgress): NonNullable<LinkDocument["scene"]> {
  return { at, step, guesses: guesses.map((guess) => (typeof guess === "object" ? [...guess] : (guess ?? null))) };
}

function decodeScene({ guesses, ...scene }: NonNullable<LinkDocument["scene"]>): SavedLessonProgress {
  return { ...scene, guesses: guesses.map((guess) => guess ?? undefined) };
}

function decodeParentLesson({
  lesson,
  scene,
  choiceOrder,
}: NonNullable<LinkDocument["within"]>): RunContent["parentLesson"] {
  const savedProgress = decodeScene(scene);
  const guesses = choiceOrder === undefined ? upgradeGuesses(lesson, savedProgress.guesses) : savedProgress.guesses;
  return { lesson, scene: { ...savedProgress, guesses } };
}

function puzzleDocument(puzzle: Puzzle): z.infer<typeof savedPuzzle> {
  const { from, until, friend } = puzzle;
  return { ...puzzleToFile(puzzle), from: serializeDuration(from), until: serializeDuration(until), friend };
}

function decodePuzzle(savedFields: z.infer<typeof savedPuzzle>): Puzzle | undefined {
  const puzzle = puzzleFromFile(savedFields, parseDuration(savedFields.from), parseDuration(savedFields.until));
  return puzzle && { ...puzzle, friend: savedFields.friend };
}

/** The fields of a document that a scenario file has no options for. */
function encodePageState(content: RunContent) {
  const { inputs, isPlaying, lesson, panel, view, neighbours, branch: name, branches } = content;
  const { furthestAt, scene, parentLesson, puzzle } = content;
  return {
    reached: furthestAt === undefined ? undefined : serializeDuration(furthestAt),
    playing: isPlaying || undefined,
    lesson,
    panel,
    picture: view,
    selected: content.selected,
    neighbours,
    branch: name,
    modeSwitch: content.modeSwitch,
    branches: branches.length === 0 ? undefined : branches.map((entry) => branchDocument(entry, inputs)),
    scene: scene && sceneDocument(scene),
    within: parentLesson && {
      lesson: parentLesson.lesson,
      scene: sceneDocument(parentLesson.scene),
      choiceOrder: CHOICE_ORDER,
    },
    puzzle: puzzle && puzzleDocument(puzzle),
  } satisfies Partial<LinkDocument>;
}

export function serializeRunDocument(content: RunContent): string {
  const { inputs, moment, speed, lessonDefinition } = content;
  // JSON.stringify omits undefined properties.
  return JSON.stringify({
    version: DOCUMENT_VERSION,
    model: MODEL_VERSION,
    run: {
      ...encodeRun(inputs, moment.at, speed),
      ...(lessonDefinition && encodeLesson(lessonDefinition, inputs.config.shards !== undefined)),
    },
    events: moment.eventCount,
    hash: moment.hash,
    speed,
    ...encodePageState(content),
  } satisfies LinkDocument);
}

/** A scenario file that holds as much as a link. Running it on the command line gives the same run hash. */
export function encodeSharedFile(content: RunContent, title: string): ScenarioFile {
  const { inputs, moment, speed } = content;
  return { ...runToScenario(inputs, { title, ...moment, speed }), shared: encodePageState(content) };
}

/** True when writing and reading this content gives exactly the same run. */
export function roundTripsExactly({ inputs, moment, speed }: RunContent): boolean {
  const roundTrip = scenarioToInputs(runToScenario(inputs, { at: moment.at, speed }));
  return roundTrip.ok && inputsDigest(roundTrip.value) === inputsDigest(inputs);
}

/** The inputs of a document's scenario, which lists every command by itself: repeated actions are refused. */
function decodeRun(file: ScenarioFile, { model, lesson }: LinkDocument): ScenarioResult<RunInputs> {
  const repeatedIndex = (file.actions ?? []).findIndex(({ every, for: duration }) => (every ?? duration) !== undefined);
  if (repeatedIndex >= 0) return { ok: false, problem: `actions[${repeatedIndex}]: must happen once` };
  const checkedScenario = checkScenarioSemantics(file);
  const inputsResult = checkedScenario.ok ? scenarioToInputs(checkedScenario.value) : checkedScenario;
  if (!inputsResult.ok) return inputsResult;
  const { config, commands } = inputsResult.value;
  return { ok: true, value: markLegacyScript({ config, commands }, lesson, model) };
}

function decodeBranch(entry: BranchDocument, source: LinkDocument): ScenarioResult<SavedBranch> {
  const { name, at, reached, shares = 0, actions = [] } = entry;
  const { run } = source;
  const file = entry.run ?? { ...run, actions: [...(run.actions ?? []).slice(0, shares), ...actions] };
  const inputs = decodeRun(file, source);
  if (!inputs.ok) return inputs;
  const times = { at: parseDuration(at), ...(reached !== undefined && { end: parseDuration(reached) }) };
  return { ok: true, value: { name, ...times, inputs: inputs.value, ...decodeModeSwitch(entry.modeSwitch) } };
}

function newerVersionError(json: unknown): string | undefined {
  if (typeof json !== "object" || json === null) return undefined;
  if ("version" in json && typeof json.version === "number" && json.version > DOCUMENT_VERSION) {
    return `It was made by a newer Replicascope (format ${json.version}; this one reads ${DOCUMENT_VERSION}).`;
  }
  const model: unknown = "model" in json ? json.model : undefined;
  if (typeof model !== "number" || model <= MODEL_VERSION) return undefined;
  return `It was made by a newer Replicascope (model ${model}; this is ${MODEL_VERSION}), so this version cannot replay it.`;
}

function decodeContent(source: LinkDocument): LinkResult {
  const inputs = decodeRun(source.run, source);
  if (!inputs.ok) return toLinkError(inputs);
  const puzzle = source.puzzle && decodePuzzle(source.puzzle);
  if (puzzle !== undefined && (puzzle.goal.length === 0 || puzzle.until <= puzzle.from))
    return { ok: false, fault: "damaged", problem: "Its puzzle has no goal, or no time to reach it." };
  const branches: SavedBranch[] = [];
  for (const entry of (source.branches ?? []).slice(-MAX_BRANCHES)) {
    const branchResult = decodeBranch(entry, source);
    if (!branchResult.ok) return toLinkError(branchResult);
    branches.push(branchResult.value);
  }
  const { events, hash, speed, playing = false, lesson, panel, picture, neighbours, reached, scene, within } = source;
  const definition = decodeLesson(source.run);
  const timeText = source.run.view?.at;
  const position = { at: timeText === undefined ? micros(0) : parseDuration(timeText), eventCount: events, hash };
  return {
    ok: true,
    content: {
      inputs: inputs.value,
      moment: position,
      ...(source.model < MODEL_VERSION && { isFromOlderModel: true }),
      ...(reached === undefined ? {} : { furthestAt: parseDuration(reached) }),
      speed,
      isPlaying: playing,
      lesson,
      panel,
      view: picture,
      ...(source.selected === undefined ? {} : { selected: source.selected }),
      ...(neighbours === undefined ? {} : { neighbours }),
      branch: source.branch,
      ...decodeModeSwitch(source.modeSwitch),
      branches,
      ...(definition === undefined ? {} : { lessonDefinition: definition }),
      ...(scene === undefined ? {} : { scene: decodeScene(scene) }),
      ...(within === undefined ? {} : { parentLesson: decodeParentLesson(within) }),
      ...(puzzle === undefined ? {} : { puzzle }),
    },
  };
}

/** The run that the text of a document describes, or the problem. Never throws. */
export function parseRunDocument(text: string): LinkResult {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return { ok: false, fault: "damaged", problem: "Its contents cannot be read." };
  }
  return decodeDocument(json);
}

/** Reads a file from {@link encodeSharedFile} as the link with the same content. */
export function decodeSharedFile({ shared, model = MODEL_VERSION, events, hash, ...run }: ScenarioFile): LinkResult {
  const { at, speed = 1 } = run.view ?? {};
  // The event count and the hash describe the file's end, which an edit may have moved.
  const position = at === run.until && { events, hash };
  return decodeDocument({ ...shared, version: DOCUMENT_VERSION, model, run, speed, ...position });
}

function decodeDocument(json: unknown): LinkResult {
  const versionError = newerVersionError(json);
  if (versionError !== undefined) return { ok: false, fault: "newer", problem: versionError };
  const upgraded = upgradeRunDocument(json);
  if (!upgraded.ok) return invalidRun(upgraded.problem);
  const parsed = document.safeParse(upgraded.value, { reportInput: false });
  if (!parsed.success)
    return invalidRun(formatScenarioProblem(problemFromZodIssues(upgraded.value, parsed.error.issues)));
  return decodeContent(parsed.data);
}
