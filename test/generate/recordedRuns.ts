// Copies the figures of the real recordings into the source, where the drill shows them beside its own.
import { formatList } from "../../src/base/formatText.ts";
import { groupBy } from "../../src/base/groupBy.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { describeOverrides } from "../real/scoring/overrides.ts";
import { listRecordingNames, readRecording } from "../real/scoring/recording.ts";

export const RECORDED_RUNS = "src/drill/recordedRuns.json";

/** The failures in which a version has a defect that a later version's recording no longer shows. */
const FIXED_DEFECTS: Readonly<Record<string, readonly FailureId[]>> = {
  // See patroni-4-freeze.json.
  "Patroni 3.0.2": ["leader-pause"],
};

/** Every recording counts, whether or not it agrees with the drill. One line for each keeps the file short. */
export function renderRecordedRuns(): string {
  const lines = listRecordingNames()
    .map(readRecording)
    .map(({ setup, overrides, settings, servers, busyMachine, cells }) => {
      const failures = groupBy(cells, ({ failure }) => failure).map((same) => [
        same[0].failure,
        same.flatMap(({ runs }) =>
          runs.map(({ recovery, outageSeconds, lostInTime, searches }) => [
            recovery,
            Number(outageSeconds.toFixed(2)),
            lostInTime,
            ...(searches ? [[searches.recovery, searches.wrongSeconds, searches.unsearchableItems]] : []),
          ]),
        ),
      ]);
      // The drill groups runs by this text, so runs under other conditions get a sentence of their own.
      const limit = settings?.update_rate_limit;
      const conditions = formatList(
        describeOverrides({ ...(typeof limit === "number" && { updateRateLimit: limit }), ...overrides }),
      );
      const version = Object.entries(servers)[0]?.join(" ") ?? "";
      const fixed = FIXED_DEFECTS[version];
      const server = `${version}${conditions && ` with ${conditions}`}`;
      return JSON.stringify({ server, busyMachine, fixed, setup, failures: Object.fromEntries(failures) });
    });
  return `[\n${lines.join(",\n")}\n]\n`;
}
