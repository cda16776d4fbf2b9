// Renders the drill's scores against real clusters, for the manual, the README and the pages in test/real/results.

import { max, median } from "d3";
import { assertDefined } from "../../src/base/assert.ts";
import { capitalize, formatList } from "../../src/base/formatText.ts";
import { groupBy } from "../../src/base/groupBy.ts";
import { PRESETS } from "../../src/data/databases/presets.ts";
import { formatMarkdownTable as formatTable } from "../../src/data/formats/markdown.ts";
import {
  type Evidence,
  type EvidenceKind,
  groupByModel,
  listCalibrated,
  listExplainedIds,
  listPredicted,
  type ModelPredictions,
  selectSide,
  toScore,
} from "../real/scoring/evidence.ts";
import { type ExplainedCells, FITTED_CELLS, KNOWN_MISSES } from "../real/scoring/knownMisses.ts";
import { describeOverrides } from "../real/scoring/overrides.ts";
import { nameCell } from "../real/scoring/recording.ts";
import { type CellScore, countAgreements, countOptimistic, type WriteScore } from "../real/scoring/scoreRecording.ts";
import { formatScore } from "../real/scoring/scoreText.ts";
import { findTolerance, SIDES, type Side } from "../real/scoring/scoringRule.ts";
import { nameDatabasePage, nameResultsPage } from "./databasePages.ts";
import { listOptions } from "./presetSections.ts";

function formatCount(scores: readonly CellScore[]): string {
  return scores.length === 0 ? "–" : toScore(scores).join(" of ");
}

function listToday(evidence: readonly Evidence[], kind: EvidenceKind): readonly CellScore[] {
  return evidence.filter((cell) => cell.kind === kind).map(({ today }) => today);
}

function listScored(evidence: readonly Evidence[]): readonly CellScore[] {
  return evidence.filter(({ kind }) => kind !== "unscored").map(({ today }) => today);
}

function hasMisses(evidence: readonly Evidence[]): boolean {
  return evidence.some(({ today }) => today.misses.length > 0);
}

function describeMisses(scores: readonly CellScore[]): string {
  return `${countOptimistic(scores)} of the ${scores.length - countAgreements(scores)} misses`;
}

const NO_MISSES = "The drill agrees in every recorded cell.";

function listScoreColumns(models: readonly ModelPredictions[]): readonly string[] {
  return ["Requests", ...models.map(({ name }) => `Predictions of ${name}`), "Calibration"];
}

/** One count for each model, of its predictions in `evidence`. */
function countByModel(models: readonly ModelPredictions[], evidence: readonly Evidence[]): readonly string[] {
  return models.map(({ cells }) => formatCount(listPredicted(cells.filter((cell) => evidence.includes(cell)))));
}

/** The writes, and then the searches if there are any. */
function groupBySide(evidence: readonly Evidence[]): readonly (readonly [Side, readonly Evidence[]])[] {
  return SIDES.map((side) => [side, selectSide(evidence, side)] as const).filter(([, cells]) => cells.length > 0);
}

function listTotalRows(evidence: readonly Evidence[]): readonly (readonly string[])[] {
  return groupBySide(evidence).map(([side, cells]) => [
    capitalize(side),
    ...countByModel(groupByModel(evidence), cells),
    formatCount(listCalibrated(cells.filter(({ kind }) => kind !== "busy"))),
    formatCount(listToday(cells, "busy")),
  ]);
}

function renderTotals(evidence: readonly Evidence[]): string {
  const warned = listScored(evidence).filter((score) => score.misses.length === 0 && score.falsePromises.length > 0);
  const predicted = groupByModel(evidence).flatMap(({ cells }) => cells);
  const misses = groupBySide(evidence).map(([side, cells]) => `${describeMisses(listScored(cells))} for ${side}`);
  return [
    formatTable(
      [...listScoreColumns(groupByModel(evidence)), "Calibration on a busy machine"],
      listTotalRows(evidence),
    ),
    `Today, ${formatList(misses)} are optimistic: the real cluster did worse than the drill says. Of the results that agree, ${warned.length} would make a false promise without the warning in their cell.`,
    `The model has since been fitted to ${predicted.filter(({ isFitted }) => isFitted).length || "none"} of the ${predicted.length} predicted results.`,
    `Another ${listToday(evidence, "unscored").length} cells from the busy machine repeat a failure or vary a setting. They are not part of the score, and ${formatCount(listToday(evidence, "unscored"))} agree.`,
  ].join("\n\n");
}

function describeSetup({ preset, recording }: Evidence): string {
  const { preset: _, settings, ...cluster } = recording.setup.cluster ?? {};
  const options = [{ ...recording.setup, cluster }, settings].flatMap((values) => listOptions("", values));
  const changes = [
    ...options.map((option) => `\`${option.replace(": ", "=").replaceAll('"', "")}\``),
    ...describeOverrides(recording.overrides),
  ];
  return `\`${preset.name}\` with ${formatList(changes) || "its defaults"}`;
}

function measureWidth({ predicted }: WriteScore): number {
  return predicted.outageRange.max - predicted.outageRange.min;
}

function summarizeWritePredictions(evidence: readonly Evidence[]): string {
  const scores = listPredicted(evidence).filter((score) => score.side === "writes");
  const runs = scores.flatMap(({ cell, predicted: { outageRange } }) =>
    cell.runs.map(({ outageSeconds }) => outageSeconds >= outageRange.min && outageSeconds <= outageRange.max),
  );
  const narrow = scores.filter(
    ({ misses, predicted, real }) =>
      misses.length === 0 &&
      Math.abs(predicted.outageSeconds - real.outageSeconds) > 0.9 * findTolerance(real.outageSeconds),
  );
  return `Of the predictions for writes that held, ${narrow.length || "none"} used more than nine tenths of the tolerance for time. The median predicted range is ${median(scores, measureWidth)?.toFixed(1)} s wide, and the widest ${max(scores, measureWidth)?.toFixed(1)} s. A range covers only the seeds, and is not a confidence interval: ${runs.filter(Boolean).length} of the ${runs.length} real outages fell inside their range.`;
}

function summarizeSearchPredictions(evidence: readonly Evidence[]): string {
  const scores = listPredicted(evidence).filter((score) => score.side === "searches");
  const timed = scores.filter(({ predicted }) => predicted.isTimerDriven);
  const withdrawn = scores.filter(({ predicted }) => predicted.isAgreementWithdrawn);
  const width = max(timed, ({ predicted: { wrong, disagreement } }) =>
    max([wrong, disagreement], ({ range }) => range.max - range.min),
  );
  const widest = width === undefined ? "" : `, which was up to ${width.toFixed(1)} s wide`;
  return `Of the ${scores.length} predictions for searches, ${timed.length} depended on a repair timer and had to match only the range of the seeds${widest}. In ${withdrawn.length}, a warning had withdrawn the agreement.`;
}

function renderPredictionSummary(evidence: readonly Evidence[]): string {
  const summarize = { writes: summarizeWritePredictions, searches: summarizeSearchPredictions };
  const describeFit = (cells: readonly Evidence[]): string =>
    `The model has since been fitted to ${cells.filter(({ isFitted }) => isFitted).length || "none"} of these cells.`;
  return groupByModel(evidence)
    .flatMap((model) => [
      `### ${capitalize(model.name)}`,
      ...groupBySide(model.cells).map(([side, cells]) => `${summarize[side](cells)} ${describeFit(cells)}`),
    ])
    .join("\n\n");
}

/** The table of one predicted setup. */
function renderPredictions(cells: readonly [Evidence, ...Evidence[]]): string {
  const rows = listPredicted(cells).map((score) => {
    const [predicted, real, verdict] = formatScore(score);
    return [nameCell(score.cell), score.side, predicted, real, score.misses.length === 0 ? verdict : `**${verdict}**`];
  });
  const table = formatTable(["Failure", "Requests", "Predicted", "Real, mean and range of the runs", "Verdict"], rows);
  return `The setup was ${describeSetup(cells[0])}.\n\n${table}`;
}

function selectCells(group: ExplainedCells, evidence: readonly Evidence[]): readonly Evidence[] {
  return listExplainedIds(group).flatMap((id) => evidence.filter((cell) => cell.id === id));
}

/** An explanation's anchors belong to the database's page in the manual. */
function linkToManual(explanation: string, evidence: readonly Evidence[]): string {
  const page = nameDatabasePage(assertDefined(evidence[0], "a cell").preset.database);
  return explanation.replaceAll("](#", `](../../../docs/databases/${page}#`);
}

/** Each group that has cells in `evidence`, with a table of those cells. */
function renderExplained(groups: readonly ExplainedCells[], evidence: readonly Evidence[]): readonly string[] {
  return groups.flatMap((group) => {
    const rows = selectCells(group, evidence).map(({ recording, today }) => [
      `\`${recording.name}\``,
      nameCell(today.cell),
      today.side,
      ...formatScore(today),
    ]);
    const table = formatTable(["Recording", "Failure", "Requests", "Simulated", "Real", "Verdict"], rows);
    return rows.length === 0 ? [] : [`**${group.title}.** ${linkToManual(group.explanation, evidence)}`, table];
  });
}

/** Every prediction, fitted cell and miss of the database to which all `cells` belong. */
function renderCells(cells: readonly Evidence[]): string {
  return [
    ...groupByModel(cells).flatMap((model) => [
      `## Predictions of ${model.name}`,
      ...groupBy(model.cells, (cell) => cell.recording.name).map(renderPredictions),
    ]),
    ...(cells.some(({ isFitted }) => isFitted) ? ["## Predicted cells that were fitted afterwards"] : []),
    ...renderExplained(FITTED_CELLS, cells),
    "## Where the drill is wrong",
    ...(hasMisses(cells) ? renderExplained(KNOWN_MISSES, cells) : [NO_MISSES]),
  ].join("\n\n");
}

function renderMissCauses(evidence: readonly Evidence[]): string {
  const rows = KNOWN_MISSES.flatMap((group) => {
    const scores = selectCells(group, evidence).map(({ today }) => today);
    return scores.length === 0 ? [] : [[`${group.title}.`, `${scores.length}`, `${countOptimistic(scores)}`]];
  });
  return formatTable(["Why the drill misses", "Misses", "Optimistic"], rows);
}

function describePredictedSetups(models: readonly ModelPredictions[]): string {
  const cells = models.flatMap((model) => model.cells);
  const fitted = cells.filter(({ isFitted }) => isFitted).length;
  const setups = `The predictions were for ${[...new Set(cells.map(describeSetup))].join("; ")}.`;
  return fitted === 0 ? setups : `${setups} The model has since been fitted to ${fitted} of their results.`;
}

/** The score and the causes of the misses of the database to which all `cells` belong. */
function renderDatabaseScore(cells: readonly Evidence[]): string {
  const {
    recording,
    preset: { database },
  } = assertDefined(
    cells.find((cell) => cell.recording.name.endsWith("-defaults")),
    "a recording with the default settings",
  );
  const servers = Object.entries(recording.servers).map((server) => server.join(" "));
  const models = groupByModel(cells);
  const rows = PRESETS.flatMap((preset) => {
    const own = cells.filter((cell) => cell.preset === preset);
    return groupBySide(own).map(([side, some]) => [
      `\`${preset.name}\``,
      capitalize(side),
      ...countByModel(models, some),
      formatCount(listCalibrated(some)),
    ]);
  });
  return [
    "## Score against real servers",
    `The rig ran ${servers.join(", ")}, with the client \`${recording.client}\`. The table counts the [cells in which the drill agrees](../concepts/validation.md#the-failover-drill-against-real-clusters), and \`${nameResultsPage(database)}\` has the details.`,
    formatTable(["Preset", ...listScoreColumns(models)], rows),
    ...(models.length === 0 ? [] : [describePredictedSetups(models)]),
    hasMisses(cells) ? renderMissCauses(cells) : NO_MISSES,
  ].join("\n\n");
}

function groupByDatabase(evidence: readonly Evidence[]) {
  return groupBy(evidence, ({ preset }) => preset.database.name);
}

function renderHeadline(evidence: readonly Evidence[]): string {
  const counts = groupByModel(evidence).map((model, at) => {
    const sides = groupBySide(model.cells).map(
      ([side, cells]) => `${formatCount(listPredicted(cells))} cases for ${side}`,
    );
    return at === 0
      ? `**The latest predictions held in ${formatList(sides)}.**`
      : `Predictions from earlier versions of the simulation held in ${formatList(sides)}.`;
  });
  return `After fitting the simulation to real databases, we committed its predictions for untried cases, and then ran those cases on real servers. ${counts.join(" ")}`;
}

/** The generated sections of each page, by its path from the repository's root. */
export function renderScorePages(
  evidence: readonly Evidence[],
): Readonly<Record<string, Readonly<Record<string, string>>>> {
  return {
    "README.md": { score: renderHeadline(evidence) },
    "docs/concepts/validation.md": {
      scores: renderTotals(evidence),
    },
    "test/real/results/README.md": { predictions: renderPredictionSummary(evidence) },
    ...Object.fromEntries(
      groupByDatabase(evidence).flatMap((cells) => {
        const { database } = cells[0].preset;
        return [
          [`docs/databases/${nameDatabasePage(database)}`, { score: renderDatabaseScore(cells) }],
          [nameResultsPage(database), { cells: renderCells(cells) }],
        ];
      }),
    ),
  };
}
