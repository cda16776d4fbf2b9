/** Compares latencies, losses and wrong answers of one scenario under every combination of some settings. */
import { present } from "../../base/assert.ts";
import { feedText, hashText, newHash } from "../../base/hash.ts";
import { count } from "../../base/wording.ts";
import { conclusion } from "../../data/conclusion.ts";
import { compileScenario, type Scenario } from "../../data/scenarios/scenario.ts";
import type { ScenarioFile } from "../../data/scenarios/schema.ts";
import { InputError } from "../ending.ts";
import { findScenarioFile } from "../findScenario.ts";
import { comparedSummary, comparedTrial, outcomeOf } from "./comparedTrials.ts";
import type { Experiment, ExperimentReport, Flags, OpenedExperiment, ReportedCase, Trial } from "./experiment.ts";
import { combinationsOf, type SweptSetting, settingText, withSettings } from "./settings.ts";

/** Largest number of combinations of settings: a longer table would be of no use. */
const MOST_COMBINATIONS = 1_000;

function scenarioOf(file: ScenarioFile, seed: number): Scenario {
  // The actions were written for the scenario's own settings. Actions that do not fit the tried settings are left out.
  const compiled = compileScenario(file, { seed, leavesOut: true });
  if (!compiled.ok) throw new InputError(compiled.problem);
  return compiled.value;
}

function reportedCase(label: string, settings: readonly SweptSetting[]): ReportedCase {
  return {
    label,
    settings: settings.map(({ key, value }) => [key, typeof value === "number" ? value : settingText(value)]),
    summarise: comparedSummary,
  };
}

type Combinations = readonly (readonly SweptSetting[])[];

/** The name of a combination: the settings in which it differs from others; undefined if it differs in none. */
function nameOf(settings: readonly SweptSetting[], all: Combinations): string | undefined {
  const differing = settings.filter(({ value }, at) => all.some((other) => other[at]?.value !== value));
  const words = differing.map(({ key, value }) => `${key}=${settingText(value)}`);
  return words.length === 0 ? undefined : words.join(" ");
}

/** Keys of settings that change nothing in any run, such as the write quorum if writes wait for no quorum. */
function idleKeys(all: Combinations, trials: readonly (readonly Trial[])[]): readonly string[] {
  const texts = trials.map((own) => JSON.stringify(own));
  const keys = all[0]?.map(({ key }) => key) ?? [];
  return keys.filter((_, at) => {
    const others = all.map((settings) => JSON.stringify(settings.filter((_, position) => position !== at)));
    const found = new Set(others.map((other, position) => `${other} ${texts[position]}`));
    const different = new Set(others).size;
    return different < all.length && found.size === different;
  });
}

/** The concluding sentence of a comparison. It names settings that change nothing only once, and ignores them. */
function conclusionOf(all: Combinations, trials: readonly (readonly Trial[])[]): string {
  const idle = idleKeys(all, trials);
  const telling = all.map((settings) => settings.filter(({ key }) => !idle.includes(key)));
  const byName = new Map(trials.map((own, at) => [nameOf(telling[at] ?? [], telling) ?? "", own]));
  const note = idle.length === 0 ? "" : `; ${idle.join(" and ")} made no difference in any run`;
  if (byName.size < 2 && idle.length > 0) return `All settings give the same runs${note}.`;
  if (byName.size < 2) return "There is nothing to compare: --set gives a key several values.";
  const seeds = trials[0]?.length ?? 0;
  const where = `over ${count(seeds)} ${seeds === 1 ? "seed" : "seeds"}`;
  const sentence = conclusion(
    [...byName].map(([name, own]) => outcomeOf(name, own)),
    where,
  );
  return sentence.replace(/\.$/, `${note}.`);
}

function tell(name: string, combinations: Combinations): ExperimentReport {
  return {
    cases: combinations.map((settings) => reportedCase(nameOf(settings, combinations) ?? name, settings)),
    conclude: (trials) => conclusionOf(combinations, trials),
  };
}

/** The scenario as text. A file of vectors counts by its digest, so that its path may differ. */
function inputsText(file: ScenarioFile): string {
  const { workload } = file;
  if (typeof workload?.dataset !== "object") return JSON.stringify(file);
  return JSON.stringify({ ...file, workload: { ...workload, dataset: workload.dataset.digest } });
}

const MOST_WARNINGS = 20;

/** Each warning once, with the settings that it is about unless it is about `all` combinations. */
function warningsAbout(warned: ReadonlyMap<string, readonly string[]>, all: number): readonly string[] {
  return [...warned].slice(0, MOST_WARNINGS).map(([warning, [first, ...others]]) => {
    if (others.length + 1 === all) return warning;
    return `with ${first}${others.length === 0 ? "" : ` and ${others.length} more`}: ${warning}`;
  });
}

async function open(name: string | undefined, combinations: Combinations): Promise<OpenedExperiment> {
  if (name === undefined) throw new InputError("compare: no scenario is given, as in compare two-am");
  const found = await findScenarioFile(name);
  if (!found.ok) throw new InputError(`${name}: ${found.problem}`);
  const whole = compileScenario(found.value);
  if (!whole.ok) throw new InputError(`${name}: ${whole.problem}`);
  const inputs = newHash();
  const { cases: told, ...telling } = tell(name, combinations);
  const warned = new Map<string, readonly string[]>();
  const cases = combinations.map((settings, at) => {
    const changed = withSettings(found.value, settings);
    if (!changed.ok) throw new InputError(`${name} with these settings: ${changed.problem}`);
    // This call refuses settings that do not fit together before any trial runs.
    for (const warning of new Set(scenarioOf(changed.value, 0).warnings)) {
      warned.set(warning, [...(warned.get(warning) ?? []), present(told[at], "a case").label]);
    }
    feedText(inputs, inputsText(changed.value));
    return { ...present(told[at], "a case"), trial: (seed: number) => comparedTrial(scenarioOf(changed.value, seed)) };
  });
  const warnings = [...found.warnings, ...warningsAbout(warned, cases.length)];
  return { ...telling, cases, inputs: hashText(inputs), warnings };
}

/** All combinations of the values in the `--set` flags. The text `set` has one line for each flag. */
function combinationsIn({ set = "" }: Flags): Combinations {
  return combinationsOf(set === "" ? [] : set.split("\n"), MOST_COMBINATIONS);
}

export const compare: Experiment = {
  name: "compare",
  about: "a scenario under every combination of settings: latencies, losses, stale reads, recall, unavailable seconds",
  subject: "SCENARIO",
  flags: {
    set: {
      value: "KEY=A,B",
      about: "a key of the scenario file and the values to try, as in cluster.writeQuorum=1,2,3; as often as needed",
      repeats: true,
    },
  },
  trials: 20,
  open: (flags, subject) => open(subject, combinationsIn(flags)),
  tell: (flags, subject = "") => tell(subject, combinationsIn(flags)),
};
