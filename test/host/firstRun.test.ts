// Checks the properties for which the default run's seed was chosen.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { replay } from "../../src/model/history/replay.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import type { TimedCommand } from "../../src/model/protocol/commands.ts";
import { clientFiguresOf } from "../support/requestCounts.ts";

const products = datasetByName("products");

describe("the first run", () => {
  it("elects r1 in term 1 before opening, and keeps it as leader without faults", () => {
    const { state } = replay(defaultInputs(), products, seconds(125));
    expect(monitorOf(state).leaderships).toMatchObject([{ replicaId: 1, term: 1, to: undefined }]);
    expect(monitorOf(state).leaderships[0]?.from).toBeLessThan(FIRST_RUN_START_TIME);
    expect(state.replicas.map(({ status }) => status.currentTerm)).toEqual([1, 1, 1]);
    expect(clientFiguresOf(state)).toMatchObject({
      writes: { failed: 0, succeededLate: 0, skipped: 0 },
      searches: { skipped: 0 },
    });
    expect(monitorOf(state).requests.writeOutages.spans).toEqual([]);
    expect(monitorOf(state).lostWrites).toBe(0);
  });

  it.each([5, 5.7, 6.4, 7.1, 8.5, 9.9, 12])("quickly elects a leader in term 2 when r1 crashes at %d s", (at) => {
    const commands: TimedCommand[] = [{ at: seconds(at), command: { kind: "crash", replicaId: replicaId(1) } }];
    const { state } = replay({ ...defaultInputs(), commands }, products, seconds(at + 0.3));
    expect(monitorOf(state).leaderships.at(-1)).toMatchObject({ term: 2, to: undefined });
  });
});
