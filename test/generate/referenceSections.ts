/** The parts of the reference pages that are generated from the code. The prose around them is edited by hand. */

import { formatList } from "../../src/base/formatText.ts";
import { groupBy } from "../../src/base/groupBy.ts";
import { CHECK_OPTIONS } from "../../src/cli/checkOptions.ts";
import { DRILL_OPTIONS } from "../../src/cli/drill/drillOptions.ts";
import { EXPERIMENT_OPTIONS, MERGE_OPTION } from "../../src/cli/experimentOptions.ts";
import type { Experiment } from "../../src/cli/experiments/experiment.ts";
import { experiments } from "../../src/cli/experiments/registry.ts";
import type { CliOptions } from "../../src/cli/help.ts";
import { MODEL_OPTIONS } from "../../src/cli/modelOptions.ts";
import { SEARCH_OPTIONS } from "../../src/cli/searchOptions.ts";
import { SERVE_OPTIONS } from "../../src/cli/serve.ts";
import { SIM_OPTIONS } from "../../src/cli/simOptions.ts";
import { buildGuaranteeTables, type GuaranteeGrid } from "../../src/data/comparison/guaranteeTables.ts";
import { formatMarkdownTable as formatTable } from "../../src/data/formats/markdown.ts";
import { OPTION_SECTIONS } from "../../src/data/scenarios/config/optionSections.ts";
import { VIOLATIONS_WITHOUT_RULE } from "../../src/model/checkers/ruleViolations.ts";
import { GLOSSARY_ROWS } from "../../src/view/ui/teaching/glossary/searchGlossary.ts";
import { REAL_OPTIONS } from "../real/command/realOptions.ts";
import { renderDatabasePages } from "./databasePages.ts";
import { renderFeatureMatrix } from "./featureMatrix.ts";
import { renderOptionTable } from "./optionTables.ts";
import { renderCatalog, renderFigures, renderLectures } from "./teachingSections.ts";

/** Markdown by section name. */
export type Sections = Readonly<Record<string, string>>;

function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The type of a flag's value, from its placeholder in the help text. */
function describeValue(placeholder: string | undefined): string {
  if (placeholder === undefined) return "switch";
  if (placeholder === "N") return "number";
  if (/^(FILES?|FOLDER|PATH)$/.test(placeholder)) return "path";
  if (/^(DURATION$|TIME$|\d)/.test(placeholder)) return "duration";
  return /^[a-z|]+$/.test(placeholder) ? "choice" : "string";
}

function renderOptions(options: CliOptions): string {
  return formatTable(
    ["Option", "Type", "Default", "Description"],
    Object.entries(options).map(([name, option]) => [
      option.value === undefined ? `\`--${name}\`` : `\`--${name} ${option.value}\``,
      describeValue(option.value),
      String(option.default ?? (option.value === undefined ? "off" : "none")),
      `${capitalize(option.description)}.`,
    ]),
  );
}

function renderExperiment({ name, description, flags, trialCount, example }: Experiment): string {
  return [
    `### ${name}`,
    `${description} By default, it runs ${trialCount.toLocaleString("en")} trials of each case.`,
    ...(Object.keys(flags).length === 0 ? [] : [renderOptions(flags)]),
    `\`\`\`sh\nnpx --no-install replicascope experiment ${name} ${example}\n\`\`\``,
  ].join("\n\n");
}

/** Defines each property once, however many tables have it. */
function renderProperties(grids: readonly GuaranteeGrid[]): string {
  const properties = groupBy(
    grids.flatMap(({ rows }) => rows),
    ({ name }) => name,
  );
  return formatTable(
    ["Property", "Meaning"],
    properties.map(([{ name, promise }]) => [`\`${name}\``, promise]),
  );
}

/** Properties that are guaranteed under the same settings share a row. */
function renderGuarantees({ columns, rows, note }: GuaranteeGrid): string {
  const table = formatTable(
    ["Properties", ...columns],
    groupBy(rows, ({ promised }) => promised.join()).map((same) => [
      same.map(({ name }) => `\`${name}\``).join(", "),
      ...same[0].promised.map((is) => (is ? "yes" : "no")),
    ]),
  );
  return note === "" ? table : `${table}\n\n${note}`;
}

function renderSafetyRules(): string {
  const table = formatTable(
    ["Rule", "What happens without it", "Main guarantee", "Also at risk"],
    VIOLATIONS_WITHOUT_RULE.map(({ rule, explanation, violates: [main, ...others] }) => [
      `\`${rule}\``,
      explanation,
      main,
      others.join(", "),
    ]),
  );
  const temporary = VIOLATIONS_WITHOUT_RULE.filter(({ isPermanent }) => !isPermanent).map(({ rule }) => `\`${rule}\``);
  return `${table}\n\nThe guarantees return when you switch ${formatList(temporary)} back on. Switching off any other rule voids them for the rest of the run.`;
}

const guarantees = buildGuaranteeTables();

/** The generated sections of each page, by its path from the repository's root. */
export const GENERATED_PAGES: Readonly<Record<string, Sections>> = {
  "docs/reference/cli.md": {
    serveOptions: renderOptions(SERVE_OPTIONS),
    simOptions: renderOptions(SIM_OPTIONS),
    drillOptions: renderOptions(DRILL_OPTIONS),
    experimentOptions: renderOptions({
      ...EXPERIMENT_OPTIONS,
      trials: { ...EXPERIMENT_OPTIONS.trials, default: "depends on the experiment" },
      merge: { ...MERGE_OPTION, value: "FILES" },
    }),
    experiments: experiments.map(renderExperiment).join("\n\n"),
    modelOptions: renderOptions(MODEL_OPTIONS),
    checkOptions: renderOptions(CHECK_OPTIONS),
    searchOptions: renderOptions(SEARCH_OPTIONS),
  },
  "docs/reference/scenario.md": Object.fromEntries(
    Object.entries(OPTION_SECTIONS).map(([path, shape]) => [path, renderOptionTable(shape)]),
  ),
  "docs/reference/guarantees.md": {
    properties: renderProperties([
      guarantees.modes,
      guarantees.reads,
      guarantees.controller,
      guarantees.leaderless,
      guarantees.regional,
    ]),
    modeGuarantees: renderGuarantees(guarantees.modes),
    readGuarantees: renderGuarantees(guarantees.reads),
    controllerGuarantees: renderGuarantees(guarantees.controller),
    leaderlessGuarantees: renderGuarantees(guarantees.leaderless),
    regionalGuarantees: renderGuarantees(guarantees.regional),
    voidingFaults: formatTable(
      ["Fault", "No longer guaranteed"],
      guarantees.faults.map(({ what, verdicts }) => [capitalize(what), verdicts.join(", ")]),
    ),
  },
  "docs/reference/safety-rules.md": {
    safetyRules: renderSafetyRules(),
  },
  ...renderDatabasePages(),
  "docs/concepts/limitations.md": { features: renderFeatureMatrix() },
  "docs/guides/teaching.md": { lectures: renderLectures(), figures: renderFigures(), catalog: renderCatalog() },
  "test/real/README.md": { options: renderOptions(REAL_OPTIONS) },

  "docs/reference/glossary.md": {
    glossary: formatTable(
      ["Term", "Meaning"],
      GLOSSARY_ROWS.filter(({ lesson }) => lesson === undefined).map(({ term, description }) => [term, description]),
    ),
  },
};

/** Replaces the text between each section's comments. Throws if the page has no place for a section. */
export function regenerateSections(page: string, sections: Sections): string {
  return Object.entries(sections).reduce((text, [name, content]) => {
    const opening = `<!-- generated: ${name} -->`;
    const start = text.indexOf(opening);
    const end = text.indexOf("<!-- end generated -->", start);
    if (start < 0 || end < 0) throw new Error(`Add ${opening} and <!-- end generated --> to the page.`);
    return `${text.slice(0, start)}${opening}\n\n${content}\n\n${text.slice(end)}`;
  }, page);
}
