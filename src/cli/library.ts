/** The public JavaScript API for Node and browsers: `import { drill, parseScenario, run } from "replicascope"`. */
import { formatList } from "../base/formatText.ts";
import { durationTextProblem, parseDuration } from "../data/formats/duration.ts";
import { parseScenarioText } from "../data/scenarios/parsing/scenarioText.ts";
import { checkScenario, compileScenario, type ScenarioResult } from "../data/scenarios/scenario.ts";
import { MAX_DRILL_SEEDS, planDrill } from "../drill/drillPlan.ts";
import { runTrial } from "../drill/runTrial.ts";
import { installFastestKernel } from "../host/kernel.ts";
import { createInThreadPool } from "../host/workerPool.ts";
import { installBundledWordVectors } from "./bundledWordVectors.ts";
import { buildDrillReport } from "./drill/drillReport.ts";
import { executeDrill, type SearchChoices } from "./drill/executeDrill.ts";
import { clustersOfScenarios, MAX_CLUSTERS } from "./drill/scenarioClusters.ts";
import { runScenario } from "./headless.ts";
import { HistoryRecorder } from "./historyRecorder.ts";
import { warnAboutOlderModel } from "./olderModel.ts";
import type { DrillOptions, DrillReport, HistoryLine, Run, RunChoices, Scenario, TraceLine } from "./publicTypes.ts";
import { createTraceObserver } from "./trace.ts";

export type * from "./publicTypes.ts";

installBundledWordVectors();

/** Thrown for an invalid scenario or run option. The one-line message names the option and its value. */
export class ScenarioError extends Error {
  override readonly name: string = "ScenarioError";
}

function unwrap<Value>(result: ScenarioResult<Value>): Value {
  if (result.ok) return result.value;
  throw new ScenarioError(result.problem);
}

/** The warnings about the text of each scenario that was parsed. The scenario itself stays plain data. */
const textWarnings = new WeakMap<Scenario, readonly string[]>();

/** Reads the text of a scenario file. Throws a `ScenarioError` if anything in it is wrong. */
export function parseScenario(text: string): Scenario {
  const parsed = parseScenarioText(text);
  if (!parsed.ok) throw new ScenarioError(parsed.problem);
  textWarnings.set(parsed.value, parsed.warnings);
  return parsed.value;
}

function validateSeed({ seed }: RunChoices): number | undefined {
  if (seed === undefined || (Number.isInteger(seed) && seed >= 0 && seed <= 0xffff_ffff)) return seed;
  throw new ScenarioError(`seed: must be a whole number from 0 to 4294967295, not ${JSON.stringify(seed)}`);
}

function parseUntil({ until }: RunChoices) {
  if (until === undefined) return undefined;
  const problem = durationTextProblem(until);
  if (problem === undefined) return parseDuration(until);
  throw new ScenarioError(`until: ${problem}, not ${JSON.stringify(until)}`);
}

/** Runs a scenario to its end. The same inputs give the same run. Throws a `ScenarioError` if anything is wrong. */
export function run(scenario: Scenario, choices: RunChoices = {}): Run {
  const file = checkScenario(scenario);
  if (!file.ok) throw new ScenarioError(file.problem);
  const inputs = unwrap(compileScenario(file.value, { seed: validateSeed(choices), until: parseUntil(choices) }));
  installFastestKernel();
  const { report, actionWarnings } = runScenario(inputs);
  let lines: Pick<Run, "trace" | "history"> | undefined;
  const recorded = () => {
    if (lines !== undefined) return lines;
    const trace: TraceLine[] = [];
    const history: HistoryLine[] = [];
    const observers = [
      createTraceObserver((line) => trace.push(JSON.parse(line))),
      new HistoryRecorder((line) => history.push(JSON.parse(line))).observer,
    ];
    runScenario(inputs, observers);
    lines = { trace, history };
    return lines;
  };
  return {
    report,
    warnings: [
      ...(textWarnings.get(scenario) ?? []),
      ...file.warnings,
      ...inputs.warnings,
      ...warnAboutOlderModel(inputs, report),
      ...actionWarnings,
    ],
    get trace() {
      return recorded().trace;
    },
    get history() {
      return recorded().history;
    },
  };
}

function validateDrillOptions(options: DrillOptions): SearchChoices & Pick<DrillOptions, "seeds"> {
  const { seeds, findLoss = false, diskLoss = false, suggest = false } = options;
  if (seeds !== undefined && (!Number.isInteger(seeds) || seeds < 1 || seeds > MAX_DRILL_SEEDS))
    throw new ScenarioError(`seeds: must be a whole number from 1 to ${MAX_DRILL_SEEDS}, not ${JSON.stringify(seeds)}`);
  for (const [name, value] of Object.entries({ findLoss, diskLoss, suggest })) {
    if (typeof value !== "boolean")
      throw new ScenarioError(`${name}: must be true or false, not ${JSON.stringify(value)}`);
  }
  return { seeds, findLoss, diskLoss, suggest };
}

/** An unknown option is no error, because a program may pass one object to several functions. */
function warnAboutUnknownOptions(options: DrillOptions, knownOptions: readonly string[]): readonly string[] {
  return Object.keys(options)
    .filter((name) => !knownOptions.includes(name))
    .map(
      (name) =>
        `drill() ignores the unknown option ${JSON.stringify(name)}. Its options are ${formatList(knownOptions)}. To enforce a limit, check the report's figures.`,
    );
}

/**
 * Runs the standard failures against the cluster of each scenario, in the calling thread. The result is the object that
 * `replicascope drill --json` prints. Rejects with a `ScenarioError` if anything is wrong.
 */
export async function drill(
  scenarios: Scenario | readonly Scenario[],
  options: DrillOptions = {},
): Promise<DrillReport> {
  const scenarioList = [scenarios].flat();
  if (scenarioList.length < 1 || scenarioList.length > MAX_CLUSTERS)
    throw new ScenarioError(`scenarios: must be a list of 1 to ${MAX_CLUSTERS} scenarios, not ${scenarioList.length}`);
  const files = scenarioList.map((scenario, index) => {
    const checkResult = checkScenario(scenario);
    if (checkResult.ok)
      return { file: checkResult.value, warnings: [...(textWarnings.get(scenario) ?? []), ...checkResult.warnings] };
    throw new ScenarioError(
      Array.isArray(scenarios) ? `scenarios[${index}]: ${checkResult.problem}` : checkResult.problem,
    );
  });
  const clusters = unwrap(clustersOfScenarios(files));
  const choices = validateDrillOptions(options);
  const optionWarnings = warnAboutUnknownOptions(options, Object.keys(choices));
  const clustersWithWarnings = clusters.map((cluster) => ({
    ...cluster,
    warnings: [...optionWarnings, ...cluster.warnings],
  }));
  installFastestKernel();
  const runner = createInThreadPool(runTrial);
  return buildDrillReport(await executeDrill(planDrill(clustersWithWarnings, choices.seeds), choices, runner));
}
