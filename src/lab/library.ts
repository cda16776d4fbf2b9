/** The library for programs: `import { parseScenario, run } from "replicascope"`, in Node and in browsers. */
import { durationOf, durationTextProblem } from "../data/scenarios/duration.ts";
import { checkScenario, compileScenario, type ScenarioResult } from "../data/scenarios/scenario.ts";
import { scenarioInText } from "../data/scenarios/scenarioText.ts";
import { installFastestKernel } from "../host/kernel.ts";
import { runScenario } from "./headless.ts";
import { History } from "./history.ts";
import type { HistoryLine, Run, RunChoices, Scenario, TraceLine } from "./promised.ts";
import { traceTo } from "./trace.ts";
import { loadWords } from "./withWords.ts";

export type * from "./promised.ts";

loadWords();

/** An error for a scenario or a choice that is wrong: one line with the key and its value. */
export class ScenarioError extends Error {
  override readonly name: string = "ScenarioError";
}

function valueIn<Value>(result: ScenarioResult<Value>): Value {
  if (result.ok) return result.value;
  throw new ScenarioError(result.problem);
}

/** The warnings about the text of each scenario that was parsed. The scenario itself stays plain data. */
const textWarnings = new WeakMap<Scenario, readonly string[]>();

/** Reads the text of a scenario file. Throws a `ScenarioError` if anything in it is wrong. */
export function parseScenario(text: string): Scenario {
  const read = scenarioInText(text);
  if (!read.ok) throw new ScenarioError(read.problem);
  textWarnings.set(read.value, read.warnings);
  return read.value;
}

function seedIn({ seed }: RunChoices): number | undefined {
  if (seed === undefined || (Number.isInteger(seed) && seed >= 0 && seed <= 0xffff_ffff)) return seed;
  throw new ScenarioError(`seed: must be a whole number from 0 to 4294967295, not ${JSON.stringify(seed)}`);
}

function untilIn({ until }: RunChoices) {
  if (until === undefined) return undefined;
  const problem = durationTextProblem(until);
  if (problem === undefined) return durationOf(until);
  throw new ScenarioError(`until: ${problem}, not ${JSON.stringify(until)}`);
}

/** Runs a scenario to its end. The same inputs give the same run. Throws a `ScenarioError` if anything is wrong. */
export function run(scenario: Scenario, choices: RunChoices = {}): Run {
  const file = valueIn(checkScenario(scenario));
  const inputs = valueIn(compileScenario(file, { seed: seedIn(choices), until: untilIn(choices) }));
  installFastestKernel();
  const { report, leftOut } = runScenario(inputs);
  let lines: Pick<Run, "trace" | "history"> | undefined;
  const recorded = () => {
    if (lines !== undefined) return lines;
    const trace: TraceLine[] = [];
    const history: HistoryLine[] = [];
    const observers = [
      traceTo((line) => trace.push(JSON.parse(line))),
      new History((line) => history.push(JSON.parse(line))).observer,
    ];
    runScenario(inputs, observers);
    lines = { trace, history };
    return lines;
  };
  return {
    report,
    warnings: [...(textWarnings.get(scenario) ?? []), ...inputs.warnings, ...leftOut],
    get trace() {
      return recorded().trace;
    },
    get history() {
      return recorded().history;
    },
  };
}
