// Renders the drill's scores against real clusters, for the validation page and the README.
import { max, median } from "d3";
import { present } from "../../src/base/assert.ts";
import { formatList } from "../../src/base/formatText.ts";
import { groupBy } from "../../src/base/groupBy.ts";
import { PRESETS } from "../../src/data/databases/presets.ts";
import { formatAssignments } from "../../src/data/databases/settings/settingTable.ts";
import { type Evidence, type EvidenceKind, listCalibrated, listPredicted, toScore } from "../real/scoring/evidence.ts";
import { type ExplainedCells, FITTED_CELLS, KNOWN_MISSES } from "../real/scoring/knownMisses.ts";
import { type CellScore, countAgreements, countOptimistic } from "../real/scoring/scoreRecording.ts";
import { formatFigures, formatVerdict } from "../real/scoring/scoreText.ts";
import { findTolerance } from "../real/scoring/scoringRule.ts";
import { formatTable } from "./markdownTable.ts";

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

function renderScores(evidence: readonly Evidence[]): string {
  const listScores = (cells: readonly Evidence[]): readonly string[] => [
    formatScore(listPredicted(cells)),
    formatScore(listCalibrated(cells.filter(({ kind }) => kind !== "busy"))),
    formatScore(listToday(cells, "busy")),
  ];
  const rows = PRESETS.flatMap((preset) => {
    const own = evidence.filter((cell) => cell.preset === preset);
    const recording = own.find((cell) => cell.recording.name.endsWith("-defaults"))?.recording;
    if (recording === undefined) return [];
    const servers = Object.entries(recording.servers).map((server) => server.join(" "));
    return [[`\`${preset.name}\``, servers.join(", "), `\`${recording.client}\``, ...listScores(own)]];
  });
  const never = PRESETS.filter((preset) => evidence.every((cell) => cell.preset !== preset));
  return [
    formatTable(
      ["Preset", "Servers", "Client", "Predictions", "Calibration", "Calibration on a busy machine"],
      [...rows, ["**All**", "", "", ...listScores(evidence).map((score) => `**${score}**`)]],
    ),
    `Today, ${describeMisses(listScored(evidence))} are optimistic: the real cluster stopped writes for longer, or lost writes. ${formatList(never.map(({ title }) => title))} were never run for real.`,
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

function renderPredictions(evidence: readonly Evidence[]): string {
  const cells = evidence.filter(({ kind }) => kind === "prediction");
  const scores = listPredicted(cells);
  const rows = groupBy(cells, ({ recording }) => recording.name).flatMap((own) =>
    own.map((cell, at) => {
      const score = present(cell.asPredicted, "a prediction");
      const verdict = score.misses.length === 0 ? formatVerdict(score) : `**${formatVerdict(score)}**`;
      return [
        at === 0 ? describeSetup(cell) : "",
        `\`${score.cell.failure}\``,
        formatFigures(score.predicted),
        formatFigures(score.real),
        verdict,
      ];
    }),
  );
  const [agreeing, all] = toScore(scores);
  const runs = scores.flatMap(({ cell, predicted: { outageRange } }) =>
    cell.runs.map(({ outageSeconds }) => outageSeconds >= outageRange.min && outageSeconds <= outageRange.max),
  );
  const narrow = scores.filter(
    ({ misses, predicted, real }) =>
      misses.length === 0 &&
      Math.abs(predicted.outageSeconds - real.outageSeconds) > 0.9 * findTolerance(real.outageSeconds),
  );
  const fitted = cells.filter(({ isFitted }) => isFitted);
  return [
    `**${agreeing} of ${all} predictions held (${Math.round((100 * agreeing) / all)}%).** Of those, ${narrow.length} held only narrowly, and used more than nine tenths of the tolerance for time. The median predicted range is ${median(scores, measureWidth)?.toFixed(1)} s wide, and the widest ${max(scores, measureWidth)?.toFixed(1)} s. A range covers only the seeds, and is not a confidence interval: ${runs.filter(Boolean).length} of the ${runs.length} real outages fell inside their range.`,
    formatTable(["Setup", "Failure", "Predicted", "Real, mean and range of three runs", "Verdict"], rows),
    ...(fitted.length === 0
      ? []
      : [
          `The model has since been fitted to ${fitted.length} of these cells. The verdicts above stay as they fell, and today's result for a fitted cell counts as calibration.`,
          renderExplained(FITTED_CELLS, evidence),
        ]),
  ].join("\n\n");
}

function renderExplained(groups: readonly ExplainedCells[], evidence: readonly Evidence[]): string {
  const renderGroup = ({ title, explanation, cells }: ExplainedCells): string => {
    const rows = cells.map((id) => {
      const { recording, today } = present(
        evidence.find((cell) => cell.id === id),
        `the cell ${id}`,
      );
      const name = `\`${recording.name}\`${recording.busyMachine ? " (busy machine)" : ""}`;
      return [
        name,
        id.slice(recording.name.length + 2),
        formatFigures(today.predicted),
        formatFigures(today.real),
        formatVerdict(today),
      ];
    });
    return `**${title}.** ${explanation}\n\n${formatTable(["Recording", "Failure", "Simulated", "Real", "Verdict"], rows)}`;
  };
  return groups.map(renderGroup).join("\n\n");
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
      scores: renderScores(evidence),
      predictions: renderPredictions(evidence),
      misses: renderExplained(KNOWN_MISSES, evidence),
    },
  };
}
