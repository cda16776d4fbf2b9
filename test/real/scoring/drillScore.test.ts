// Holds the drill to the recordings. `npx tsx test/real/score.ts` prints every cell.
import { describe, expect, it } from "vitest";
import { listRecordingNames, readRecording } from "./recording.ts";
import { countAgreements, scoreRecording } from "./scoreRecording.ts";
import { formatTotal } from "./scoreText.ts";

const SCORED_CELLS = 78;
/** Raise this whenever the score rises. */
const MIN_AGREEING_CELLS = 64;

/** A frozen primary of Patroni 3.0.2 can wake up and overwrite the leader key. The model leaves this defect out. */
const EXCUSED_PROMISES = ["patroni leader-pause noLoss", "patroni-sync leader-pause noLoss"];

const recordings = listRecordingNames()
  .map(readRecording)
  .filter(({ scored }) => scored);

describe("the drill against real clusters", () => {
  for (const recording of recordings) {
    it(`promises nothing that ${recording.name} did not keep`, () => {
      const promises = scoreRecording(recording).flatMap(({ cell, falsePromises }) =>
        falsePromises.map((promise) => `${recording.name} ${cell.failure} ${promise}`),
      );
      expect(promises.filter((promise) => !EXCUSED_PROMISES.includes(promise))).toEqual([]);
    });
  }

  it(`agrees in at least ${MIN_AGREEING_CELLS} of ${SCORED_CELLS} cells`, () => {
    const scores = recordings.flatMap((recording) => scoreRecording(recording));
    expect(scores).toHaveLength(SCORED_CELLS);
    expect(countAgreements(scores), formatTotal(scores)).toBeGreaterThanOrEqual(MIN_AGREEING_CELLS);
  });
});
