// Renders the drill's scores against real clusters, for each database's page, the validation page and the README.
import { max, median } from "d3";
import { present } from "../../src/base/assert.ts";
import { groupBy } from "../../src/base/groupBy.ts";
import { PRESETS } from "../../src/data/databases/presets.ts";
import { formatAssignments } from "../../src/data/databases/settings/settingTable.ts";
import { formatMarkdownTable as formatTable } from "../../src/data/markdown.ts";
import { type Evidence, type EvidenceKind, listCalibrated, listPredicted, toScore } from "../real/scoring/evidence.ts";
import { type ExplainedCells, FITTED_CELLS, KNOWN_MISSES } from "../real/scoring/knownMisses.ts";
import { type CellScore, countAgreements, countOptimistic } from "../real/scoring/scoreRecording.ts";
import { formatFigures, formatVerdict } from "../real/scoring/scoreText.ts";
import { findTolerance } from "../real/scoring/scoringRule.ts";
import { nameDatabasePage } from "./databasePages.ts";

function formatScore(scores: readonly CellScore[]): string {
  return scores.length === 0 ? "–" : toScore(scores).join(" of ");
}

function listToday(evidence: readonly Evidence[], kind: EvidenceKind): readonly CellScore[] {
  return evidence.filter((cell) => cell.kind === kind).map(({ today }) => today);
}

function listScored(evidence: readonly Evidence[]): readonly CellScore[] {
  return evidence.filter(({ kind }) => kind !== "unscored").map(({ today }) => today);
}

function describeMisses(scores: readonly CellScore[]): string {
  return `${countOptimistic(scores)} of the ${scores.length - countAgreements(scores)} misses`;
}

const SCORE_COLUMNS = ["Predictions", "Calibration", "Calibration on a busy machine"];

function listScores(cells: readonly Evidence[]): readonly string[] {
  return [
    formatScore(listPredicted(cells)),
    formatScore(listCalibrated(cells.filter(({ kind }) => kind !== "busy"))),
    formatScore(listToday(cells, "busy")),
  ];
}

function renderTotals(evidence: readonly Evidence[]): string {
  return [
    formatTable(SCORE_COLUMNS, [listScores(evidence).map((score) => `**${score}**`)]),
    `Today, ${describeMisses(listScored(evidence))} are optimistic: the real cluster stopped writes for longer, or lost writes.`,
    `Another ${listToday(evidence, "unscored").length} cells from the busy machine repeat a failure or vary a setting. They are not part of the score, and ${formatScore(listToday(evidence, "unscored"))} agree.`,
  ].join("\n\n");
}

function describeSetup({ preset, recording }: Evidence): string {
  const { settings, replicas } = recording.setup.cluster ?? {};
  const values = Object.fromEntries(
    Object.entries({ replicas, ...settings }).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, `${value}`]],
    ),
  );
  return `\`${preset.name}\` with ${formatAssignments(values).replaceAll(/[^ ,]+/g, "`$&`")}`;
}

function measureWidth({ predicted }: CellScore): number {
  return predicted.outageRange.max - predicted.outageRange.min;
}

function renderPredictionSummary(evidence: readonly Evidence[]): string {
  const scores = listPredicted(evidence);
  const runs = scores.flatMap(({ cell, predicted: { outageRange } }) =>
    cell.runs.map(({ outageSeconds }) => outageSeconds >= outageRange.min && outageSeconds <= outageRange.max),
  );
  const narrow = scores.filter(
    ({ misses, predicted, real }) =>
      misses.length === 0 &&
      Math.abs(predicted.outageSeconds - real.outageSeconds) > 0.9 * findTolerance(real.outageSeconds),
  );
  return `Of the predictions that held, ${narrow.length} held only narrowly, and used more than nine tenths of the tolerance for time. The median predicted range is ${median(scores, measureWidth)?.toFixed(1)} s wide, and the widest ${max(scores, measureWidth)?.toFixed(1)} s. A range covers only the seeds, and is not a confidence interval: ${runs.filter(Boolean).length} of the ${runs.length} real outages fell inside their range. The model has since been fitted to ${evidence.filter(({ isFitted }) => isFitted).length} of the predicted cells.`;
}

/** The table of one predicted setup. */
function renderPredictions(cells: readonly [Evidence, ...Evidence[]]): string {
  const rows = listPredicted(cells).map((score) => [
    `\`${score.cell.failure}\``,
    formatFigures(score.predicted),
    formatFigures(score.real),
    score.misses.length === 0 ? formatVerdict(score) : `**${formatVerdict(score)}**`,
  ]);
  const table = formatTable(["Failure", "Predicted", "Real, mean and range of three runs", "Verdict"], rows);
  return `The setup was ${describeSetup(cells[0])}.\n\n${table}`;
}

function selectCells({ cells }: ExplainedCells, evidence: readonly Evidence[]): readonly Evidence[] {
  return cells.flatMap((id) => evidence.filter((cell) => cell.id === id));
}

/** Each group that has cells in `evidence`, with a table of those cells. */
function renderExplained(groups: readonly ExplainedCells[], evidence: readonly Evidence[]): readonly string[] {
  return groups.flatMap((group) => {
    const rows = selectCells(group, evidence).map(({ id, recording, today }) => [
      `\`${recording.name}\`${recording.busyMachine ? " (busy machine)" : ""}`,
      id.slice(recording.name.length + 2),
      formatFigures(today.predicted),
      formatFigures(today.real),
      formatVerdict(today),
    ]);
    const table = formatTable(["Recording", "Failure", "Simulated", "Real", "Verdict"], rows);
    return rows.length === 0 ? [] : [`**${group.title}.** ${group.explanation}`, table];
  });
}

/** The score, the predictions and the misses of the database to which all `cells` belong. */
function renderDatabaseScore(cells: readonly Evidence[]): string {
  const { recording } = present(
    cells.find((cell) => cell.recording.name.endsWith("-defaults")),
    "a recording with the default settings",
  );
  const servers = Object.entries(recording.servers).map((server) => server.join(" "));
  const rows = PRESETS.flatMap((preset) => {
    const own = cells.filter((cell) => cell.preset === preset);
    return own.length === 0 ? [] : [[`\`${preset.name}\``, ...listScores(own)]];
  });
  const predicted = cells.filter(({ kind }) => kind === "prediction");
  return [
    "## Score against real servers",
    `The rig ran ${servers.join(", ")}, with the client \`${recording.client}\`. The table counts the cells, each one failure in one configuration, in which the drill agrees, and [Validation](../concepts/validation.md#the-failover-drill-against-real-clusters) gives the method.`,
    formatTable(["Preset", ...SCORE_COLUMNS], rows),
    "### Predictions",
    ...groupBy(predicted, (cell) => cell.recording.name).map(renderPredictions),
    ...renderExplained(FITTED_CELLS, cells),
    "### Where the drill is wrong",
    ...renderExplained(KNOWN_MISSES, cells),
  ].join("\n\n");
}

function groupByDatabase(evidence: readonly Evidence[]) {
  return groupBy(evidence, ({ preset }) => preset.database.name);
}

function renderMissIndex(evidence: readonly Evidence[]): string {
  const rows = groupByDatabase(evidence).map((cells) => {
    const { database } = cells[0].preset;
    const causes = KNOWN_MISSES.filter((group) => selectCells(group, cells).length > 0);
    return [
      `[${database.name}](../databases/${nameDatabasePage(database)}#where-the-drill-is-wrong)`,
      causes.map(({ title }) => `${title}.`).join(" "),
    ];
  });
  return formatTable(["Database", "Why the drill misses"], rows);
}

function renderHeadline(evidence: readonly Evidence[]): string {
  const calibrated = listCalibrated(evidence);
  return `We committed the drill's predictions for five setups with new timeouts, and then ran them on real Patroni, OpenSearch, etcd, MongoDB and Redis clusters: **${formatScore(listPredicted(evidence))} held.** The drill also agrees with ${formatScore(calibrated)} cases at settings to which it was fitted, including ${listToday(evidence, "busy").length} cases from a busy machine. Over both groups, ${describeMisses(listScored(evidence))} are optimistic.`;
}

/** The generated sections of each page, by its path from the repository's root. */
export function renderScorePages(
  evidence: readonly Evidence[],
): Readonly<Record<string, Readonly<Record<string, string>>>> {
  return {
    "README.md": { score: renderHeadline(evidence) },
    "docs/concepts/validation.md": {
      scores: renderTotals(evidence),
      predictions: renderPredictionSummary(evidence),
      misses: renderMissIndex(evidence),
    },
    ...Object.fromEntries(
      groupByDatabase(evidence).map((cells) => [
        `docs/databases/${nameDatabasePage(cells[0].preset.database)}`,
        { score: renderDatabaseScore(cells) },
      ]),
    ),
  };
}
