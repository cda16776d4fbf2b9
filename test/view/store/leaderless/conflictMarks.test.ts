// Both writes of a conflict are labelled on the timeline.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { seconds } from "../../../../src/base/units.ts";
import { conflictsIn } from "../../../../src/model/observers/leaderless/conflictOutcomes.ts";
import { addConflictMarks } from "../../../../src/view/store/leaderless/conflictMarks.ts";
import { EMPTY_LANES } from "../../../../src/view/store/timeline/timeSeries.ts";
import { runPartitionedWorkload } from "../../../support/divergedClusters.ts";

it("marks each write once", () => {
  const run = runPartitionedWorkload(1, "lastWrite");
  const { id, texts } = assertDefined(conflictsIn(run.state).selected, "a conflict");
  const [earlier, later] = texts;
  if (earlier === undefined || later === undefined) throw new Error("two texts are expected");
  const conflict = { at: seconds(60), since: seconds(1), id, count: 2, texts: [earlier, later] } as const;
  const feed = texts.map(({ client, version }, at) => ({
    at: seconds(at + 2),
    sequence: at,
    source: "client" as const,
    clientId: client,
    fact: {
      ...{ kind: "writeAcknowledged" as const, requestId: at, latency: seconds(0), version },
      operation: { kind: "delete" as const, id },
    },
  }));
  const marked = addConflictMarks(EMPTY_LANES, conflict, feed);
  expect(marked.marks.map(({ at, kind, label }) => ({ at, kind, label }))).toEqual(
    texts.map(({ payload }, at) => ({ at: seconds(at + 2), kind: "text", label: payload.name })),
  );
  expect(addConflictMarks(marked, conflict, feed)).toBe(marked);
});
