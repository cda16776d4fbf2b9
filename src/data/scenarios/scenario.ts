/** The entrance to this folder: the content of a scenario file becomes the inputs of a run, or a line on its problem. */
import { type Micros, micros, millis, seconds, ZERO } from "../../base/units.ts";
import { withAdjustedScript } from "../../model/history/script.ts";
import type { TimedCommand } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import type { WantedData } from "../../model/protocol/dataset.ts";
import type { Puzzle } from "../../model/protocol/puzzle.ts";
import type { Requirement } from "../../model/protocol/requirement.ts";
import type { LessonFacts, Scene } from "../../model/protocol/scene.ts";
import type { VerdictName } from "../../model/protocol/verdict.ts";
import { buttonProblem } from "./buttons.ts";
import { commandsOf } from "./commandsOf.ts";
import { configOf } from "./configOf.ts";
import { untilOf } from "./defaults.ts";
import { durationOf, durationText } from "./duration.ts";
import { type Era, eraOfFile, withFormerMeaning } from "./era.ts";
import { meaningProblem } from "./meaning.ts";
import { firstProblem, problemText } from "./problem.ts";
import { puzzleOf } from "./puzzleFile.ts";
import { requirementsOf } from "./requirements.ts";
import { lesson as lessonForm, scene } from "./sceneSchema.ts";
import { SCENARIO_FORMAT, SCENARIO_VERSION, type ScenarioFile, scenario as schema } from "./schema.ts";
import { wantedData, wantedWords } from "./wantedData.ts";
import { scenarioWarnings } from "./warnings.ts";

export interface ScenarioRun {
  readonly title: string;
  readonly about: string;
  readonly config: RunConfig;
  /** Commands in order of time. The last ones are before `until`, or at `until` if the file is `inclusive`. */
  readonly commands: readonly TimedCommand[];
  /** Verdicts that must break. */
  readonly expect: readonly VerdictName[];
  readonly until: Micros;
  /** Number of events at the end of the run, when it ends between two events of the same instant `until`. */
  readonly events?: number | undefined;
  /** The instant at which the app opens the run, and the playback speed in virtual seconds per real second. */
  readonly view: { readonly at: Micros; readonly speed: number };
}

export interface Scenario extends ScenarioRun {
  /** Requirements that count even if the cluster does not promise them. */
  readonly require: readonly Requirement[];
  readonly lesson: LessonFacts | undefined;
  readonly scenes: readonly Scene[];
  /** Undefined for a scenario without a goal. The commands of the run include the solution. */
  readonly puzzle: Puzzle | undefined;
  /** One sentence for each thing in the file that does not do what it seems to. */
  readonly warnings: readonly string[];
}

/** Choices that replace those in the file. */
export interface ScenarioChoices {
  readonly seed?: number | undefined;
  readonly until?: Micros | undefined;
  /** True to leave out actions that no run could carry out, as in experiments, instead of refusing the file. */
  readonly leavesOut?: boolean | undefined;
  /** True for a run that the page plays on after its end: faults that last until then end in their time. */
  readonly goesOn?: boolean | undefined;
}

/** A value, or one line with the path and value of the wrong key. */
export type ScenarioResult<Value> =
  | { readonly ok: true; readonly value: Value }
  /** `wanted` is set when the file is correct, but a file of vectors has to be opened first. */
  | { readonly ok: false; readonly problem: string; readonly wanted?: WantedData };

function failed(problem: string): { readonly ok: false; readonly problem: string } {
  return { ok: false, problem };
}

/** The problem of a file with a newer version, which may also have unknown keys. */
function newerVersion(file: unknown): string | undefined {
  if (typeof file !== "object" || file === null || !("format" in file) || !("version" in file)) return undefined;
  const { format, version } = file;
  if (format !== SCENARIO_FORMAT || typeof version !== "number" || version <= SCENARIO_VERSION) return undefined;
  return `version: is newer than ${SCENARIO_VERSION}, the newest that this Replicascope reads: ${version}`;
}

/**
 * Checks a parsed scenario file. Keys that are missing because the file is older than they are get their former
 * meaning. `era` says whether that is so; without it the file itself decides.
 */
export function checkScenario(file: unknown, era?: Era): ScenarioResult<ScenarioFile> {
  const newer = newerVersion(file);
  if (newer !== undefined) return failed(newer);
  const checked = schema.safeParse(file, { reportInput: false });
  if (!checked.success) return failed(problemText(firstProblem(file, checked.error.issues)));
  return checkMeaning(checked.data, era);
}

/** Checks a scenario file whose keys and types are already known to be correct. */
export function checkMeaning(file: ScenarioFile, era?: Era): ScenarioResult<ScenarioFile> {
  const problem = meaningProblem(file);
  if (problem !== undefined) return failed(problemText(problem));
  return { ok: true, value: withFormerMeaning(file, era ?? eraOfFile(file)) };
}

/** The instant and speed of the app's first view: by default shortly before the first action, at normal speed. */
function viewOf({ view, actions = [] }: ScenarioFile): Scenario["view"] {
  let first = LATEST_VIEW;
  for (const { at } of actions) {
    const time = at === undefined ? ZERO : durationOf(at);
    if (time > ZERO && time < first) first = time;
  }
  const before = micros(Math.max(0, first - millis(1_500)));
  return { at: view?.at === undefined ? before : durationOf(view.at), speed: view?.speed ?? 1 };
}

/** The instant that stands for a first action that is later or missing: the app then opens the run at 5 s, as usual. */
const LATEST_VIEW = seconds(6.5);

/** Makes the run of a checked file. */
export function compileScenario(file: ScenarioFile, choices: ScenarioChoices = {}): ScenarioResult<Scenario> {
  const wanted = wantedData(file);
  if (wanted !== undefined) return { ok: false, problem: wantedWords(wanted), wanted };
  const config = configOf(file, choices.seed);
  const until = choices.until ?? untilOf(file);
  const { inclusive = false } = file;
  // Only the app writes `inclusive`. Saved runs must always open, so impossible actions in them are left out.
  const { leavesOut = inclusive, goesOn } = choices;
  const made = commandsOf(file.actions ?? [], config, { until, inclusive, leavesOut, goesOn });
  if (!made.ok) return failed(problemText(made.problem));
  const pressed = leavesOut ? undefined : buttonProblem(file, config);
  if (pressed !== undefined) return failed(problemText(pressed));
  const { title = "", about = "", expect = [] } = file;
  const view = viewOf(file);
  // The file counts the events up to its own end, so the number is wrong for any other end.
  const events = choices.until === undefined ? file.events : undefined;
  const commands = withAdjustedScript({ config, commands: made.commands });
  const scenes = (file.scenes ?? []).map(scene.read);
  const lesson = file.lesson && lessonForm.read(file.lesson);
  const require = requirementsOf(file.require ?? []);
  const puzzle = puzzleOf(file, view.at, until);
  if (puzzle !== undefined && until <= view.at) {
    return failed(`until: must be later than view.at, where a puzzle waits for its moves: ${durationText(view.at)}`);
  }
  const warnings = scenarioWarnings(file, { config, commands, until, goesOn });
  const run = { title, about, config, commands, expect, require, until, events, view };
  return { ok: true, value: { ...run, lesson, scenes, puzzle, warnings } };
}
