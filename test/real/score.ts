// Prints the drill's predictions beside the recordings. Usage: npx tsx test/real/score.ts [NAME…]
import { listRecordingNames, readRecording } from "./scoring/recording.ts";
import { type CellScore, scoreRecording } from "./scoring/scoreRecording.ts";
import { alignRows, formatTotal, listScoreRows } from "./scoring/scoreText.ts";

const known = listRecordingNames();
const requested = process.argv.slice(2);
const unknown = requested.find((name) => !known.includes(name));
if (unknown !== undefined) {
  console.error(`Unknown recording "${unknown}". Choose from: ${known.join(", ")}.`);
  process.exit(2);
}

const scored: CellScore[] = [];
const unscored: CellScore[] = [];
for (const recording of (requested.length > 0 ? requested : known).map(readRecording)) {
  const scores = scoreRecording(recording);
  (recording.scored ? scored : unscored).push(...scores);
  console.log(`${recording.name}${recording.scored ? "" : " (not scored)"}: ${formatTotal(scores)}`);
  console.log(`${alignRows(listScoreRows(scores))}\n`);
}
if (unscored.length > 0) console.log(`Not scored: ${formatTotal(unscored)}`);
if (scored.length > 0) console.log(`Score: ${formatTotal(scored)}`);
