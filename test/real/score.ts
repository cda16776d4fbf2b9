// Prints today's simulated results beside the recordings. Usage: npx tsx test/real/score.ts [NAME…]
import { groupBy } from "../../src/base/groupBy.ts";
import { collectEvidenceOf, type EvidenceKind, groupByModel, listPredicted } from "./scoring/evidence.ts";
import { listRecordingNames, readRecording } from "./scoring/recording.ts";
import { alignRows, listScoreRows, listTotals } from "./scoring/scoreText.ts";

const KIND_TEXT: Readonly<Record<EvidenceKind, string>> = {
  prediction: "Predicted setups, with today's simulator",
  calibration: "Calibration",
  busy: "Calibration, from a busy machine",
  unscored: "Not scored",
};

const known = listRecordingNames();
const requested = process.argv.slice(2);
const unknown = requested.find((name) => !known.includes(name));
if (unknown !== undefined) {
  console.error(`Unknown recording "${unknown}". Choose from: ${known.join(", ")}.`);
  process.exit(2);
}

const evidence = (requested.length > 0 ? requested : known).flatMap((name) => {
  const cells = collectEvidenceOf(readRecording(name));
  const scores = cells.map(({ today }) => today);
  console.log(`${name}\n${listTotals(scores).join("\n")}\n${alignRows(listScoreRows(scores))}\n`);
  return cells;
});
for (const cells of groupBy(evidence, ({ kind }) => kind))
  console.log(`${KIND_TEXT[cells[0].kind]}. ${listTotals(cells.map(({ today }) => today)).join(" ")}`);
for (const { name, cells } of groupByModel(evidence))
  console.log(`Predictions of ${name}, as committed. ${listTotals(listPredicted(cells)).join(" ")}`);
