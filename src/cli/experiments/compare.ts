/** Compares latencies, losses and wrong answers of one scenario under every combination of some settings. */
import { assertDefined } from "../../base/assert.ts";
import { formatCount, formatList } from "../../base/formatText.ts";
import { createHash, feedText, hashText } from "../../base/hash.ts";
import { type Conclusion, concludeComparison, formatFindings } from "../../data/comparison/comparisonSummary.ts";
import { formatSweptValue, type SweptSetting } from "../../data/scenarios/config/applySettings.ts";
import { scenarioDataFile } from "../../data/scenarios/requiredDataFile.ts";
import { compileScenario, type Scenario } from "../../data/scenarios/scenario.ts";
import type { ScenarioFile } from "../../data/scenarios/schema.ts";
import { InputError } from "../exit.ts";
import { findScenarioFile } from "../findScenario.ts";
import { buildComparedCase, CLIENT_FIELDS, runComparisonTrial, summariseComparison } from "./comparisonMetrics.ts";
import { buildComparisonTable } from "./comparisonTable.ts";
import { type CaseWarning, collectCaseWarnings, formatCaseWarnings } from "./comparisonWarnings.ts";
import type {
  Experiment,
  ExperimentFlags,
  ExperimentReporter,
  PreparedExperiment,
  ReportedCase,
  ResultTable,
  Trial,
} from "./experiment.ts";
import { applySweptSettings, expandCombinations } from "./parameterSweep.ts";
import { type ShortOption, shortenOptions } from "./shortLabels.ts";

/** Maximum number of combinations of settings: a longer table would be of no use. */
const MAX_COMBINATIONS = 1_000;

function compileForSeed(file: ScenarioFile, seed: number): Scenario {
  // The actions were written for the scenario's own settings. A run ignores those that do not fit, with a warning.
  const compiled = compileScenario(file, { seed, leavesOut: true });
  if (!compiled.ok) throw new InputError(compiled.problem);
  return compiled.value;
}

function reportedCase(label: string, settings: readonly SweptSetting[]): ReportedCase {
  return {
    label,
    settings: settings.map(({ key, value }) => [key, typeof value === "number" ? value : formatSweptValue(value)]),
    summarise: summariseComparison,
  };
}

type Combinations = readonly (readonly SweptSetting[])[];

/** Labels a combination with the options that vary. Returns undefined if none does. */
function labelCombination(settings: readonly SweptSetting[], combinations: Combinations): string | undefined {
  const varied = settings.filter(({ value }, index) =>
    combinations.some((combination) => combination[index]?.value !== value),
  );
  const labels = varied.map(({ key, value }) => `${key}=${formatSweptValue(value)}`);
  return labels.length === 0 ? undefined : labels.join(" ");
}

/** Finds options that made no difference in any run, such as the write quorum in asynchronous mode. */
function findIneffectiveOptions(combinations: Combinations, trials: readonly (readonly Trial[])[]): readonly string[] {
  const texts = trials.map((runs) => JSON.stringify(runs));
  const keys = combinations[0]?.map(({ key }) => key) ?? [];
  return keys.filter((_, index) => {
    const otherSettings = combinations.map((settings) =>
      JSON.stringify(settings.filter((_, position) => position !== index)),
    );
    const outcomes = new Set(otherSettings.map((settingsText, position) => `${settingsText} ${texts[position]}`));
    const different = new Set(otherSettings).size;
    return different < combinations.length && outcomes.size === different;
  });
}

/** Names the cases after `options`. Those that made no difference are mentioned once, and their cases are merged. */
function conclude(
  combinations: Combinations,
  trials: readonly (readonly Trial[])[],
  options: readonly ShortOption[],
): Conclusion {
  const unused = findIneffectiveOptions(combinations, trials);
  const effective = options.filter(({ key }) => !unused.includes(key));
  const byLabel = new Map(
    trials.map((runs, index) => [effective.map(({ name, values }) => `${name}=${values[index]}`).join(" "), runs]),
  );
  const notes = unused.length === 0 ? [] : [`Changing ${formatList(unused)} made no difference in any run.`];
  if (byLabel.size < 2) {
    return {
      verdict: notes[0] ?? "There is nothing to compare. Use --set to give an option several values.",
      findings: [],
    };
  }
  const seeds = trials[0]?.length ?? 0;
  const { verdict, findings } = concludeComparison(
    [...byLabel].map(([label, runs]) => buildComparedCase(`"${label}"`, runs)),
    { noun: "case", scope: `over ${formatCount(seeds)} ${seeds === 1 ? "seed" : "seeds"}` },
  );
  return { verdict: [verdict, ...notes].join(" "), findings };
}

/** The conclusion for JSON and CSV: one paragraph, with the full names and values of the options. */
function writeConclusion(combinations: Combinations, trials: readonly (readonly Trial[])[]): string {
  const options = shortenOptions(combinations).map(({ key }) => {
    const values = combinations.map((settings) =>
      formatSweptValue(settings.find((setting) => setting.key === key)?.value),
    );
    return { key, name: key, values, notes: [] };
  });
  const conclusion = conclude(combinations, trials, options);
  return [conclusion.verdict, ...formatFindings(conclusion)].join(" ");
}

function tabulate(combinations: Combinations, trials: readonly (readonly Trial[])[]): ResultTable {
  const options = shortenOptions(combinations);
  return buildComparisonTable(options, trials, conclude(combinations, trials, options));
}

function createReporter(name: string, combinations: Combinations): ExperimentReporter {
  const cases = combinations.map((settings) =>
    reportedCase(labelCombination(settings, combinations) ?? name, settings),
  );
  return {
    cases,
    listRunWarnings: (trials) =>
      formatCaseWarnings(
        cases.flatMap(({ label }, index) => collectCaseWarnings(label, trials[index] ?? [])),
        cases.length,
      ),
    trailingFields: CLIENT_FIELDS,
    conclude: (trials) => writeConclusion(combinations, trials),
    tabulate: (trials) => tabulate(combinations, trials),
  };
}

/** Identifies a vector file by its digest, so that its path may differ between machines. */
function serialiseInputs(file: ScenarioFile): string {
  const { workload } = file;
  if (typeof workload?.dataset !== "object") return JSON.stringify(file);
  return JSON.stringify({ ...file, workload: { ...workload, dataset: workload.dataset.digest } });
}

/** The file is loaded before the settings apply, so every case would silently run with the same vectors. */
function checkSameTexts(original: ScenarioFile, changed: ScenarioFile): void {
  const [originalData, changedData] = [scenarioDataFile(original), scenarioDataFile(changed)];
  for (const key of ["embedder", "textColumn"] as const) {
    if (changedData !== undefined && changedData[key] !== originalData?.[key])
      throw new InputError(`--set cannot change workload.dataset.${key}. Write one scenario for each value.`);
  }
}

async function open(name: string | undefined, combinations: Combinations): Promise<PreparedExperiment> {
  if (name === undefined)
    throw new InputError("compare: no scenario is given. Name a file or a built-in scenario, as in compare two-am");
  const scenarioFile = await findScenarioFile(name);
  if (!scenarioFile.ok) throw new InputError(`${name}: ${scenarioFile.problem}`);
  const compiled = compileScenario(scenarioFile.value);
  if (!compiled.ok) throw new InputError(`${name}: ${compiled.problem}`);
  const inputs = createHash();
  const { cases: reportedCases, ...reporter } = createReporter(name, combinations);
  const caseWarnings: CaseWarning[] = [];
  const cases = combinations.map((settings, index) => {
    const changed = applySweptSettings(scenarioFile.value, settings);
    if (!changed.ok) throw new InputError(`${name} with these settings: ${changed.problem}`);
    checkSameTexts(scenarioFile.value, changed.value);
    // Compiling here rejects incompatible settings before any trial runs.
    for (const warning of new Set([...changed.warnings, ...compileForSeed(changed.value, 0).warnings])) {
      caseWarnings.push({ label: assertDefined(reportedCases[index], "a case").label, text: warning });
    }
    feedText(inputs, serialiseInputs(changed.value));
    return {
      ...assertDefined(reportedCases[index], "a case"),
      trial: (seed: number) => runComparisonTrial(compileForSeed(changed.value, seed)),
    };
  });
  const warnings = [...scenarioFile.warnings, ...formatCaseWarnings(caseWarnings, cases.length)];
  return { ...reporter, cases, inputs: hashText(inputs), warnings };
}

/** All combinations of the values in the `--set` flags. The text `set` has one line for each flag. */
function parseCombinations({ set = "" }: ExperimentFlags): Combinations {
  return expandCombinations(set === "" ? [] : set.split("\n"), MAX_COMBINATIONS);
}

export const compareExperiment: Experiment = {
  name: "compare",
  description: "Runs a scenario under every combination of the options that you set, and compares the results.",
  details: [
    "SCENARIO is a scenario file or the name of a built-in scenario. Every combination runs with the same seeds.",
    "A case wins only if it is no worse on lost writes, failed requests, outages, stale answers and latency. Otherwise the conclusion names the best cases on each concern; the price of machines is not considered.",
    "If you set shards.machines, or set shards.zones to a number, the machines are spread evenly over the zones.",
  ].join(" "),
  example: 'cluster.json --set "shards.zones=2,3" --set "shards.machines=6,9" --seeds 8',
  subject: "SCENARIO",
  flags: {
    set: {
      value: "OPTION=A,B",
      description:
        "a scenario option or database setting, and the values to try, such as cluster.writeQuorum=1,2,3; can be repeated",
      isRepeatable: true,
    },
  },
  trialCount: 20,
  open: (flags, subject) => open(subject, parseCombinations(flags)),
  createReporter: (flags, subject = "") => createReporter(subject, parseCombinations(flags)),
};
